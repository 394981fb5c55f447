package hotline.node.scenario.notice;

import static hotline.node.scenario.PlannerFixture.WEST_POSITION;
import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.util.Objects.requireNonNull;

import hotline.api.Reply;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoApi.ListedItem;
import hotline.api.request.ArrangementRequest;
import hotline.api.request.ArrangementRequest.Step;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.request.TodoRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.ArrangementViews.Arrangement;
import hotline.api.view.ArrangementViews.ArrangementForm;
import hotline.api.view.ArrangementViews.ArrangementState;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.NoticeStatus;
import hotline.node.scenario.PlannerFixture;
import hotline.node.scenario.TwoNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two real nodes with a conflict, and the steps with which their officers arrange it. North's block
 * is at FL100-200 from minute 10 to 70, and South's at FL120-180 from minute 12 to 60.
 */
abstract class ArrangementScenario {
  static final List<String> PARTIES = List.of(NORTH, SOUTH);

  TwoNodes line;
  PlannerFixture flights;
  String hawk;
  String orlan;

  @BeforeEach
  void declareAConflict(@TempDir Path folder) throws IOException {
    line = new TwoNodes(folder).start().agreeOnTerms();
    flights = new PlannerFixture(line);
    hawk =
        flights.declareFlight(
            line.north(), flights.blockNotice("HAWK1", WEST_POSITION, 100, 200, 10, 70));
    orlan = declareForSouth("ORLAN1", 120, 180, 12, 60);
  }

  @AfterEach
  void stopNodes() throws IOException {
    line.close();
  }

  String declareForSouth(String label, int floor, int ceiling, int start, int end) {
    String flight =
        flights.declareFlight(
            line.south(), flights.blockNotice(label, WEST_POSITION, floor, ceiling, start, end));
    awaitComparison(flight);
    return flight;
  }

  void changeState(String party, String flight, NoticeStatus state) {
    submit(party, new NoticeRequest.ChangeState(flight, state));
    line.waitUntil(
        () ->
            PARTIES.stream()
                .allMatch(each -> line.findNotice(line.api(each), flight).state() == state),
        "both nodes have the state");
  }

  void submit(String party, Request request) {
    assertSucceeded(line.api(party).submit(request));
  }

  Optional<Conflict> findConflict(String party, String southFlight) {
    return line.api(party).conflicts().conflicts(false).stream()
        .filter(each -> List.of(each.ownEntity(), each.otherEntity()).contains(southFlight))
        .findFirst();
  }

  Conflict conflict(String party, String southFlight) {
    return findConflict(party, southFlight).orElseThrow();
  }

  Arrangement arrangement(String party) {
    return requireNonNull(conflict(party, orlan).arrangement());
  }

  List<ListedItem> items(String party) {
    return line.api(party).todo().todoItems();
  }

  void acknowledge(String party, ItemKind kind) {
    List<String> ids =
        items(party).stream().filter(each -> each.kind() == kind).map(ListedItem::id).toList();
    submit(party, new TodoRequest.AcknowledgeItems(ids, "duty", ""));
  }

  void awaitComparison(String southFlight) {
    for (String party : PARTIES) {
      line.waitUntil(
          () ->
              findConflict(party, southFlight)
                  .flatMap(each -> line.api(party).conflicts().arrangementDraft(each.reference()))
                  .isPresent(),
          "the flights are fully compared");
    }
  }

  void awaitNoConflict() {
    line.waitUntil(
        () -> PARTIES.stream().allMatch(party -> findConflict(party, orlan).isEmpty()),
        "the conflict is cleared");
  }

  void awaitBoth(String southFlight, Predicate<Conflict> condition) {
    line.waitUntil(
        () ->
            PARTIES.stream()
                .allMatch(party -> findConflict(party, southFlight).filter(condition).isPresent()),
        "both nodes show it");
  }

  void awaitSound(String party, ItemKind kind) {
    line.waitUntil(
        () -> items(party).stream().anyMatch(each -> each.kind() == kind && each.sounding()),
        kind + " sounds at " + party);
  }

  void awaitEnd(String southFlight) {
    awaitBoth(
        southFlight,
        each -> each.arrangement() != null && each.arrangement().state() == ArrangementState.ENDED);
    PARTIES.forEach(party -> awaitSound(party, ItemKind.CONFLICT));
  }

  Reply levels(String party, String southFlight, String own, String other) {
    String reference = conflict(party, southFlight).reference();
    return line.api(party)
        .submit(
            new ArrangementRequest.Propose(
                reference, ArrangementForm.LEVELS, own, other, null, null, null));
  }

  /** Proposes that North leaves and South enters, each some minutes from now. */
  Reply times(int leftBy, int notBefore) {
    var now = line.clock.instant().truncatedTo(ChronoUnit.SECONDS);
    return line.north()
        .submit(
            new ArrangementRequest.Propose(
                conflict(NORTH, orlan).reference(),
                ArrangementForm.TIMES,
                null,
                null,
                now.plus(leftBy, ChronoUnit.MINUTES).toString(),
                now.plus(notBefore, ChronoUnit.MINUTES).toString(),
                null));
  }

  /** Arranges that North stays at or above FL160 and South at or below FL150. */
  String arrangeLevels() {
    String id = idOf(levels(NORTH, orlan, "FL160", "FL150"));
    agree(SOUTH, orlan, id);
    return id;
  }

  static String idOf(Reply reply) {
    return requireNonNull(assertSucceeded(reply).id());
  }

  void agree(String party, String southFlight, String id) {
    awaitRecorded(party, id);
    submit(party, new ArrangementRequest.Decide(id, Step.AGREE));
    awaitBoth(
        southFlight, each -> each.arranged() && requireNonNull(each.arrangement()).id().equals(id));
  }

  void answer(String party, String id, AnswerWord word, @Nullable String remark) {
    awaitRecorded(party, id);
    submit(party, new MessageRequest.Answer(id, word, remark));
  }

  void awaitRecorded(String party, String id) {
    line.waitUntil(
        () ->
            line.api(party).messages().message(id).filter(each -> each.index() != null).isPresent(),
        "the message arrives");
  }
}
