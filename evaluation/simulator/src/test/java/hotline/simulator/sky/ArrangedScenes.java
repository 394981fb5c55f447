package hotline.simulator.sky;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TodoApi.ListedItem;
import hotline.api.request.ArrangementRequest;
import hotline.api.request.ArrangementRequest.Step;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.ArrangementViews.ArrangementDraft;
import hotline.api.view.ArrangementViews.ArrangementForm;
import hotline.api.view.FlightViews;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.NoticeStatus;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;

/**
 * The common parts of the scenes in which the officers arrange a conflict between North's HAWK1 and
 * South's ORLAN1.
 */
abstract class ArrangedScenes {
  /** The pattern of an alert between two aircraft, whether a feed or South has reported it. */
  static final String ALERT = TwoPartyScenes.ALERT;

  static final String BREACH = "^OWN_AIRCRAFT_OFF_ARRANGEMENT";

  /** The block that both flights declare, unless a scene says otherwise. */
  static final SceneArea BLOCK = SceneArea.circle(30).between(10_000, 20_000);

  @AutoClose final Scene scene = new Scene();

  String hawk = "";
  String orlan = "";

  /** Declares and activates both flights in {@link #BLOCK}. */
  void launchBoth() {
    declareBoth(BLOCK, BLOCK);
    activate(scene.north, hawk);
    activate(scene.south, orlan);
  }

  void declareBoth(SceneArea north, SceneArea south) {
    declareBoth(block("HAWK1", north), block("ORLAN1", south));
  }

  void declareBoth(NoticeRequest.Declare north, NoticeRequest.Declare south) {
    hawk = declare(scene.north, north);
    orlan = declare(scene.south, south);
  }

  NoticeRequest.Declare block(String label, SceneArea area) {
    return NoticeRequest.Declare.builder("transit")
        .label(label)
        .volumes(List.of(area.toVolume(scene.zero())))
        .build();
  }

  /** Returns a route at FL150 and 300 kt, which passes the origin after 20 NM. */
  NoticeRequest.Declare crossing(String label, boolean isNorthbound, int startS) {
    List<String> points =
        isNorthbound ? List.of(place(0, -20), place(0, 20)) : List.of(place(-20, 0), place(20, 0));
    var route =
        new NoticeRequest.Route(
            points, "FL150", null, null, at(startS).toString(), at(startS + 480).toString(), null);
    return NoticeRequest.Declare.builder("transit").label(label).route(route).build();
  }

  /** Returns a sortie that holds over the origin for an hour, from 480 s after its take-off. */
  NoticeRequest.Declare patrol(int takeOffS) {
    String legs =
        "%s [take off 500 ft, 300 kt, rate 6000 ft/min] to %s [FL140-180, stay 60 min, 8 NM] to %s [land 500 ft]"
            .formatted(place(0, -40), place(0, 0), place(0, -40));
    var route =
        new NoticeRequest.Route(
            List.of(legs), null, null, null, at(takeOffS).toString(), null, null);
    return NoticeRequest.Declare.builder("transit").label("HAWK1").route(route).build();
  }

  String declare(SceneOfficer officer, NoticeRequest.Declare flight) {
    officer.submits(flight);
    return officer.api().notices().notices(false).stream()
        .filter(each -> each.own() && requireNonNull(flight.label()).equals(each.label()))
        .map(FlightViews.Notice::entity)
        .findFirst()
        .orElseThrow();
  }

  void activate(SceneOfficer officer, String flight) {
    officer.submits(new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED));
  }

  /** Returns the conflict of ORLAN1, as one room sees it. */
  Conflict conflict(SceneOfficer officer) {
    return officer.api().conflicts().conflicts(false).stream()
        .filter(each -> List.of(each.ownEntity(), each.otherEntity()).contains(orlan))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the figures of North's form, once the nodes have compared the flights. */
  ArrangementDraft draft() {
    play(3);
    return scene
        .north
        .api()
        .conflicts()
        .arrangementDraft(conflict(scene.north).reference())
        .orElseThrow();
  }

  ArrangementRequest.Propose levels(String north, String south) {
    var _ = draft();
    return new ArrangementRequest.Propose(
        conflict(scene.north).reference(), ArrangementForm.LEVELS, north, south, null, null, null);
  }

  ArrangementRequest.Propose times(int northS, int southS) {
    var _ = draft();
    return new ArrangementRequest.Propose(
        conflict(scene.north).reference(),
        ArrangementForm.TIMES,
        null,
        null,
        at(northS).toString(),
        at(southS).toString(),
        null);
  }

  ArrangementRequest.Propose words(String text) {
    var _ = draft();
    return new ArrangementRequest.Propose(
        conflict(scene.north).reference(), ArrangementForm.WORDS, null, null, null, null, text);
  }

  String propose(ArrangementRequest.Propose proposal) {
    String id = requireNonNull(scene.north.submits(proposal).id());
    play(1);
    return id;
  }

  /** Lets North propose and South agree, and returns the arrangement's id. */
  String arrange(ArrangementRequest.Propose proposal) {
    String id = propose(proposal);
    scene.south.submits(new ArrangementRequest.Decide(id, Step.AGREE));
    play(1);
    assertArranged(true);
    return id;
  }

  /** Arranges that North stays at or above FL160, and South at or below FL150. */
  String arrangeLevels() {
    return arrange(levels("FL160", "FL150"));
  }

  void assertArranged(boolean expected) {
    assertThat(conflict(scene.north).arranged()).as("arranged at North").isEqualTo(expected);
    assertThat(conflict(scene.south).arranged()).as("arranged at South").isEqualTo(expected);
  }

  /** Lets North and then South answer UNABLE. Only South's answer may sound from the given time. */
  void mustSoundOnlyWhenNeitherCanMove(int fromS) {
    scene.playUntil(fromS + 30);
    answerUnable(scene.north, conflict(scene.north).messageId());
    scene.playUntil(fromS + 35);
    answerUnable(scene.south, conflict(scene.south).counterMessageId());
    scene.playUntil(fromS + 40);

    scene.mustNotHaveSounded(fromS, fromS + 35, "^CONFLICT ");
    scene.mustHaveSounded(fromS + 36, fromS + 40, "^CONFLICT ");
  }

  void answerUnable(SceneOfficer officer, @Nullable String request) {
    officer.submits(new MessageRequest.Answer(requireNonNull(request), AnswerWord.UNABLE, ""));
    play(3);
  }

  /** Returns the kinds that sound in South's room, whose officer acknowledges nothing. */
  List<ItemKind> soundingAtSouth() {
    return scene.south.api().todo().todoItems().stream()
        .filter(ListedItem::sounding)
        .map(ListedItem::kind)
        .toList();
  }

  TakeOffAnswer ready() {
    scene.north.submits(new NoticeRequest.Ready(hawk));
    return answer();
  }

  /** Returns the answer of HAWK1's latest check, once South has had time to reply. */
  TakeOffAnswer answer() {
    play(3);
    return requireNonNull(scene.north.api().departures().takeOff(hawk).orElseThrow().answer());
  }

  void play(int seconds) {
    for (int i = 0; i < seconds; i++) {
      scene.playOneSecond();
    }
  }

  Instant at(int second) {
    return scene.zero().plusSeconds(second);
  }

  static String place(double x, double y) {
    return SceneArea.place(x, y).typedPlace();
  }
}
