package hotline.node.scenario.notice;

import static hotline.node.scenario.PlannerFixture.EAST_POSITION;
import static hotline.node.scenario.PlannerFixture.WEST_POSITION;
import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.query.TodoApi.ListedItem;
import hotline.api.request.ArrangementRequest;
import hotline.api.request.ArrangementRequest.Step;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.request.TodoRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.ArrangementViews.Arrangement;
import hotline.api.view.ArrangementViews.ArrangementDraft;
import hotline.api.view.ArrangementViews.ArrangementForm;
import hotline.api.view.ArrangementViews.ArrangementState;
import hotline.api.view.Certainty;
import hotline.api.view.DisputeGround;
import hotline.api.view.FlightViews;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PlanViews.PlannedMove;
import hotline.api.view.PlanViews.RemainingConflict;
import hotline.api.view.casefile.StatisticViews.FlightOutcomes;
import hotline.node.scenario.PlannerFixture;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.text.Languages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests arrangements on two real nodes. North's block is at FL100-200 from minute 10 to 70, and
 * South's at FL120-180 from minute 12 to 60.
 */
@GateTest
class ArrangementsTest {
  private TwoNodes line;
  private PlannerFixture flights;
  private String hawk;
  private String orlan;

  @BeforeEach
  void declareAConflict(@TempDir Path folder) throws IOException {
    line = new TwoNodes(folder).start().agreeOnTerms();
    flights = new PlannerFixture(line);
    hawk =
        flights.declareFlight(
            line.north(), flights.blockNotice("HAWK1", WEST_POSITION, 100, 200, 10, 70));
    orlan =
        flights.declareFlight(
            line.south(), flights.blockNotice("ORLAN1", WEST_POSITION, 120, 180, 12, 60));
    flights.awaitConflicts(1);
    awaitDraft(NORTH);
    awaitDraft(SOUTH);
  }

  @AfterEach
  void stopNodes() throws IOException {
    line.close();
  }

  @Test
  void agreedConflictIsListedInSilenceAndOutlastsALateTakeOffAndARestart() throws IOException {
    String id = propose(NORTH, "FL160", "FL150");
    awaitBoth(each -> each.proposal() != null);
    assertThat(conflict(SOUTH).awaitsOurAgreement()).isTrue();
    assertThat(items(SOUTH))
        .filteredOn(ListedItem::sounding)
        .extracting(ListedItem::kind)
        .containsExactly(ItemKind.CONFLICT);
    assertThat(message(SOUTH, id).text())
        .doesNotContain("HAWK1")
        .contains(conflict(NORTH).ownReference() + " stays at or above FL160");

    assertSucceeded(line.south().submit(new ArrangementRequest.Decide(id, Step.AGREE)));
    awaitBoth(Conflict::arranged);
    assertThat(arrangement(NORTH).instruction()).hasToString("maintain flight level 160 or above");
    assertThat(arrangement(SOUTH).instruction()).hasToString("maintain flight level 150 or below");
    assertThat(Languages.BUILT_IN.get("ru").format(arrangement(SOUTH).method()))
        .contains("FL160 или выше");
    assertThat(conflict(SOUTH).toBeAnsweredHere()).isFalse();
    String reminder =
        items(NORTH).stream()
            .filter(each -> each.kind() == ItemKind.ARRANGEMENT_FOR_PILOT)
            .findAny()
            .orElseThrow()
            .id();
    assertSucceeded(
        line.north().submit(new TodoRequest.AcknowledgeItems(List.of(reminder), "duty", "")));

    assertSucceeded(line.north().submit(new NoticeRequest.Retime(hawk, 120, null)));
    awaitSilently(() ->
        List.of(NORTH, SOUTH).stream()
            .allMatch(party -> conflict(party).toMove().equals(NORTH) && hasDraft(party)));
    line.stop(NORTH);
    line.start(NORTH);
    awaitSilently(() -> hasDraft(NORTH));

    assertThat(conflict(NORTH).arranged()).isTrue();
    assertThat(conflict(NORTH).messageId()).as("a request to move the retimed flight").isNull();
    assertThat(items(NORTH))
        .extracting(ListedItem::kind)
        .contains(ItemKind.DISTANT_CONFLICT)
        .doesNotContain(ItemKind.ARRANGEMENT_FOR_PILOT, ItemKind.ANSWER);
    assertThat(items(SOUTH)).extracting(ListedItem::kind).contains(ItemKind.ARRANGEMENT_FOR_PILOT);
  }

  @Test
  void figuresMustKeepTheMinimaAndNarrowBothFlights() {
    assertThat(submitLevels(NORTH, "FL155", "FL150").sentence().toString())
        .contains("at least 1000 ft");
    assertThat(submitLevels(NORTH, "FL210", "FL150").sentence().toString())
        .startsWith("Your flight cannot");
    assertThat(submitLevels(NORTH, "FL160", "FL110").sentence().toString())
        .startsWith("The flight of South cannot");
    assertThat(submitLevels(NORTH, "FL170", "15000 ft AMSL").sentence().toString())
        .contains("4000 ft");
    assertThat(submitLevels(NORTH, "FL170", "500 ft AGL").code()).isEqualTo("not-understood");
    assertThat(line.north().submit(words("Hawk1 stays west")).sentence().toString())
        .contains("call sign HAWK1");
    assertThat(conflict(NORTH).proposal()).isNull();

    ArrangementDraft draft =
        line.north().conflicts().arrangementDraft(conflict(NORTH).name()).orElseThrow();
    assertSucceeded(
        submitLevels(NORTH, requireNonNull(draft.ownLevel()), requireNonNull(draft.otherLevel())));
    String id =
        idOf(
            line.north()
                .submit(
                    new ArrangementRequest.Propose(
                        conflict(NORTH).name(),
                        ArrangementForm.TIMES,
                        null,
                        null,
                        String.valueOf(draft.ownTime()),
                        String.valueOf(draft.otherTime()),
                        null)));
    agree(SOUTH, id);
    assertThat(arrangement(NORTH).instruction().toString()).startsWith("leave this area by");
    assertThat(arrangement(SOUTH).instruction().toString())
        .startsWith("do not enter this area before");
  }

  @Test
  void amendmentOfTheLevelEndsItForGood() {
    agree(SOUTH, propose(NORTH, "FL160", "FL150"));

    assertSucceeded(
        line.south().submit(new NoticeRequest.Shift(orlan, 500L, 0L, null, null, null)));
    awaitEnd("amended other than in time");
    line.waitUntil(
        () ->
            line.south().messages().messages(20).stream()
                .anyMatch(each -> String.valueOf(each.text()).startsWith("ARRANGEMENT ENDED")),
        "the end is recorded");
    assertSucceeded(
        line.south().submit(new NoticeRequest.Shift(orlan, -500L, 0L, null, null, null)));
    line.waitUntil(
        () -> line.findNotice(line.north(), orlan).version() == 3 && hasDraft(NORTH),
        "the flight is back at its level");

    awaitEnd("amended other than in time");
    assertThat(items(NORTH)).extracting(ListedItem::kind).doesNotContain(ItemKind.TEXT);
  }

  @Test
  void conflictThatLeavesThePeriodEndsIt() {
    agree(SOUTH, idOf(line.north().submit(words("North stays west, South east."))));
    assertThat(arrangement(SOUTH).method().toString()).contains("Only the officers");

    assertSucceeded(line.north().submit(new NoticeRequest.Retime(hawk, 600, null)));
    assertSucceeded(line.south().submit(new NoticeRequest.Retime(orlan, 1_200, null)));

    awaitEnd("left the agreed period");
  }

  @Test
  void flightThatLeavesItsPlanEndsIt() {
    agree(SOUTH, propose(NORTH, "FL160", "FL150"));

    assertSucceeded(
        line.south().submit(new NoticeRequest.ChangeState(orlan, NoticeStatus.NONCONFORMING)));

    awaitEnd("left its plan");
  }

  @Test
  void officersEndTakesEffectAndSoundsWithoutTheHost() {
    String id = propose(SOUTH, "FL150", "FL160");
    agree(NORTH, id);
    assertSucceeded(line.north().submit(new RecordRequest.Sequencer(false)));

    assertSucceeded(line.south().submit(new ArrangementRequest.Decide(id, Step.END)));

    awaitEnd("an officer");
    assertThat(arrangement(NORTH).endedBy()).isEqualTo(SOUTH);
    assertThat(items(NORTH))
        .filteredOn(ListedItem::sounding)
        .extracting(ListedItem::kind)
        .contains(ItemKind.WARNING);
  }

  @Test
  void withheldVolumesOfAnAmendmentSoundAfterTheGrace() {
    agree(SOUTH, propose(NORTH, "FL160", "FL150"));
    line.unreachableTargets.put("south DETAILS", true);

    assertSucceeded(line.south().submit(new NoticeRequest.Retime(orlan, 60, null)));
    line.waitUntil(
        () -> conflict(NORTH).certainty() == Certainty.POSSIBLE, "North has the amendment");
    line.advanceClockMinutes(1);

    assertThat(arrangement(NORTH).state()).isEqualTo(ArrangementState.UNCHECKED);
    assertThat(sounds(NORTH)).isTrue();
  }

  @Test
  void onlyATimelyAffirmOfTheLatestProposalCounts() {
    String roger = propose(NORTH, "FL160", "FL150");
    answer(SOUTH, roger, AnswerWord.ROGER);
    awaitBoth(
        each -> each.proposal() != null && each.proposal().state() == ArrangementState.DECLINED);

    String replaced = propose(NORTH, "FL170", "FL150");
    String latest = propose(SOUTH, "FL140", "FL150");
    assertThat(line.south().submit(new ArrangementRequest.Decide(replaced, Step.AGREE)).code())
        .isEqualTo("not-arrangeable");
    assertThat(line.south().submit(new ArrangementRequest.Decide(latest, Step.AGREE)).done())
        .as("agreeing with oneself")
        .isFalse();
    answer(SOUTH, replaced, AnswerWord.AFFIRM);
    awaitEnd("too late");

    line.advanceClockMinutes(31);
    assertThat(requireNonNull(conflict(NORTH).proposal()).state())
        .isEqualTo(ArrangementState.LAPSED);
    assertThat(items(NORTH)).extracting(ListedItem::kind).doesNotContain(ItemKind.QUESTION);
    answer(NORTH, latest, AnswerWord.AFFIRM);
    awaitBoth(each -> each.proposal() == null);
    awaitEnd("too late");
    assertThat(outcomes(NORTH).arranged()).isZero();
  }

  @Test
  void proposalThatExceedsItsConflictIsAnOrdinaryQuestion() {
    String id =
        imitate(
            NORTH,
            propose(NORTH, "FL160", "FL150"),
            text -> text.replaceFirst("within \\d+ NM", "within 90 NM"));
    line.waitUntil(
        () -> items(SOUTH).stream().anyMatch(each -> each.kind() == ItemKind.QUESTION),
        "South is asked");
    assertThat(conflict(SOUTH).awaitsOurAgreement()).isFalse();

    answer(SOUTH, id, AnswerWord.AFFIRM);

    awaitEnd("does not fit");
  }

  @Test
  void wordingThatPresentsTheOtherPartysFlightAsOwnArrangesNothing() {
    String genuine = propose(NORTH, "FL160", "FL150");
    String id = imitate(SOUTH, genuine, UnaryOperator.identity());
    answer(NORTH, id, AnswerWord.AFFIRM);

    assertThat(conflict(NORTH).arrangement()).isNull();
    assertThat(requireNonNull(conflict(NORTH).proposal()).id()).isEqualTo(genuine);
    assertThat(outcomes(NORTH).arranged()).isZero();
  }

  @Test
  void statisticsCountEachPairOnceWithItsLatestResult() {
    assertSucceeded(line.south().submit(new NoticeRequest.Retime(orlan, 60, null)));
    line.waitUntil(
        () ->
            outcomes(SOUTH).overtaken() == 0
                && line.findNotice(line.north(), orlan).version() == 2
                && conflict(SOUTH).toBeAnsweredHere(),
        "South is asked again");
    assertSucceeded(line.north().submit(new NoticeRequest.Retime(hawk, 60, null)));
    line.waitUntil(() -> conflict(NORTH).toBeAnsweredHere(), "North is asked");
    assertThat(outcomes(SOUTH)).isEqualTo(new FlightOutcomes(0, 0, 0, 0, 1, 0));

    answer(NORTH, requireNonNull(conflict(NORTH).messageId()), AnswerWord.UNABLE);
    line.waitUntil(() -> conflict(SOUTH).asksThisPartyToMove(), "South is asked instead");
    answer(
        SOUTH, requireNonNull(conflict(SOUTH).conflictMessageIdForThisParty()), AnswerWord.WILCO);
    assertSucceeded(
        line.north().submit(new NoticeRequest.ChangeState(hawk, NoticeStatus.ACTIVATED)));
    for (String reason : List.of("Too large.", "Still too large.")) {
      assertSucceeded(
          line.north().submit(new NoticeRequest.Dispute(orlan, DisputeGround.CONDITION, reason)));
    }
    assertThat(outcomes(NORTH)).isEqualTo(new FlightOutcomes(1, 0, 1, 0, 0, 0));
    assertThat(outcomes(SOUTH)).isEqualTo(new FlightOutcomes(0, 1, 0, 0, 0, 1));

    agree(SOUTH, propose(NORTH, "FL160", "FL150"));
    assertThat(outcomes(NORTH)).isEqualTo(new FlightOutcomes(1, 0, 0, 1, 0, 0));
    assertThat(outcomes(SOUTH)).isEqualTo(new FlightOutcomes(0, 0, 0, 1, 0, 1));
    assertThat(line.south().lineStatistics().statistics().weeks())
        .isEqualTo(line.north().lineStatistics().statistics().weeks());
  }

  @Test
  void readyShowsTheAgreementAndAnEarlyTakeOffKeepsIt() {
    agree(SOUTH, propose(NORTH, "FL160", "FL150"));

    TakeOffAnswer answer = ready(NORTH, hawk);
    assertThat(answer.result()).isEqualTo(TakeOffResult.ARRANGED);
    assertThat(answer.cautions().toString()).contains("North stays at or above FL160");
    assertSucceeded(
        line.north().submit(new NoticeRequest.AcceptTakeOff(hawk, TakeOffChoice.NOW, answer.id())));

    awaitSilently(() ->
        line.findNotice(line.south(), hawk).state() == NoticeStatus.ACTIVATED
            && hasDraft(NORTH)
            && hasDraft(SOUTH));
    assertThat(line.findNotice(line.south(), hawk).version()).isEqualTo(2);
    assertThat(conflict(NORTH).arranged() && conflict(SOUTH).arranged()).isTrue();
  }

  @Test
  void readyDoesNotCallATakeOffArrangedThatWouldEndTheArrangementOrMeetAThirdFlight() {
    agree(SOUTH, propose(NORTH, "FL160", "FL150"));
    var _ =
        flights.declareFlight(
            line.south(), flights.blockNotice("THIRD", WEST_POSITION, 190, 220, 20, 50));
    line.waitUntil(
        () -> line.north().conflicts().conflicts(false).size() == 2, "the third flight conflicts");
    assertThat(ready(NORTH, hawk).result())
        .isNotIn(TakeOffResult.ARRANGED, TakeOffResult.NO_KNOWN_CONFLICT);

    // South's block would then last until minute 78, and North's delayed one until minute 80.
    assertSucceeded(line.north().submit(new NoticeRequest.Retime(hawk, 600, null)));
    awaitDraft(SOUTH);
    line.advanceClockMinutes(30);
    assertThat(ready(SOUTH, orlan).result())
        .isNotIn(TakeOffResult.ARRANGED, TakeOffResult.NO_KNOWN_CONFLICT);
  }

  @Test
  void plannerLeavesAnArrangedFlightWhereItIs() {
    assertSucceeded(
        line.south().submit(flights.blockNotice("LOW", EAST_POSITION, 200, 220, 100, 130)));
    assertSucceeded(
        line.north().submit(flights.blockNotice("HIGH", EAST_POSITION, 220, 240, 100, 130)));
    flights.awaitConflicts(2);
    assertThat(flights.createPlan(line.north(), false).moves())
        .extracting(PlannedMove::label)
        .containsExactly("HIGH");
    String reference = line.north().conflicts().conflicts(false).getLast().reference();
    line.waitUntil(
        () -> line.south().conflicts().arrangementDraft(reference).isPresent(),
        "South knows the flights");
    String id =
        idOf(
            line.north()
                .submit(
                    new ArrangementRequest.Propose(
                        reference, ArrangementForm.LEVELS, "FL230", "FL210", null, null, null)));
    answer(SOUTH, id, AnswerWord.AFFIRM);
    line.waitUntil(
        () -> line.north().conflicts().conflicts(false).getLast().arranged(), "it is arranged");

    var plan = flights.createPlan(line.north(), false);

    assertThat(plan.moves()).isEmpty();
    assertThat(plan.remaining()).extracting(RemainingConflict::ownEntity).containsExactly(hawk);
  }

  private TakeOffAnswer ready(String party, String flight) {
    assertSucceeded(line.api(party).submit(new NoticeRequest.Ready(flight)));
    return requireNonNull(line.api(party).departures().takeOff(flight).orElseThrow().answer());
  }

  private Conflict conflict(String party) {
    return line.api(party).conflicts().conflicts(false).getFirst();
  }

  private Arrangement arrangement(String party) {
    return requireNonNull(conflict(party).arrangement());
  }

  private List<ListedItem> items(String party) {
    return line.api(party).todo().todoItems();
  }

  private boolean sounds(String party) {
    return items(party).stream()
        .anyMatch(each -> each.kind() == ItemKind.CONFLICT && each.sounding());
  }

  private Message message(String party, String id) {
    line.waitUntil(
        () ->
            line.api(party).messages().message(id).filter(each -> each.index() != null).isPresent(),
        "the message arrives");
    return line.api(party).messages().message(id).orElseThrow();
  }

  /** Returns a party's figures, as the host has them. Both flights may start in different weeks. */
  private FlightOutcomes outcomes(String party) {
    return line.north().lineStatistics().statistics().weeks().stream()
        .filter(each -> each.party().equals(party) && each.notices() > 0)
        .map(each -> requireNonNull(each.flown()))
        .findFirst()
        .orElseThrow();
  }

  private boolean hasDraft(String party) {
    LineApi api = line.api(party);
    return api.conflicts().conflicts(false).stream()
        .anyMatch(each -> api.conflicts().arrangementDraft(each.reference()).isPresent());
  }

  private void awaitDraft(String party) {
    line.waitUntil(() -> hasDraft(party), "the flights are fully compared");
  }

  private void awaitBoth(Predicate<Conflict> condition) {
    line.waitUntil(
        () -> condition.test(conflict(NORTH)) && condition.test(conflict(SOUTH)),
        "both nodes show it");
  }

  private void awaitSilently(BooleanSupplier condition) {
    line.waitUntil(
        () -> {
          boolean isMet = condition.getAsBoolean();
          assertThat(sounds(NORTH) || sounds(SOUTH)).as("a conflict sounds").isFalse();
          return isMet;
        },
        "the flights are compared again");
  }

  private void awaitEnd(String why) {
    awaitBoth(
        each -> each.arrangement() != null && each.arrangement().state() == ArrangementState.ENDED);
    for (String party : List.of(NORTH, SOUTH)) {
      assertThat(String.valueOf(arrangement(party).why())).contains(why);
      assertThat(sounds(party)).as("it sounds at " + party).isTrue();
    }
  }

  private Reply submitLevels(String party, String own, String other) {
    return line.api(party)
        .submit(
            new ArrangementRequest.Propose(
                conflict(party).reference(), ArrangementForm.LEVELS, own, other, null, null, null));
  }

  private ArrangementRequest.Propose words(String text) {
    return new ArrangementRequest.Propose(
        conflict(NORTH).reference(), ArrangementForm.WORDS, null, null, null, null, text);
  }

  private String propose(String party, String own, String other) {
    awaitDraft(party);
    return idOf(submitLevels(party, own, other));
  }

  private static String idOf(Reply reply) {
    return requireNonNull(assertSucceeded(reply).id());
  }

  private void agree(String party, String id) {
    var _ = message(party, id);
    assertSucceeded(line.api(party).submit(new ArrangementRequest.Decide(id, Step.AGREE)));
    awaitBoth(Conflict::arranged);
  }

  private void answer(String party, String id, AnswerWord word) {
    var _ = message(party, id);
    assertSucceeded(line.api(party).submit(new MessageRequest.Answer(id, word, null)));
  }

  /** Sends a copy of a proposal as a typed question, with a changed text. */
  private String imitate(String sender, String proposal, UnaryOperator<String> change) {
    Message original = message(sender, proposal);
    return idOf(
        line.api(sender)
            .submit(
                new MessageRequest.Send(
                    MessageKind.QUERY,
                    List.of(sender.equals(NORTH) ? SOUTH : NORTH),
                    change.apply(requireNonNull(original.text())),
                    "en",
                    FlightViews.toTypedPosition(requireNonNull(original.place())),
                    null,
                    null,
                    List.of(hawk, orlan),
                    null)));
  }
}
