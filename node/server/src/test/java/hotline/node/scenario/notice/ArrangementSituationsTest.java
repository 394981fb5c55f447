package hotline.node.scenario.notice;

import static hotline.node.scenario.PlannerFixture.WEST_POSITION;
import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.query.TodoApi.ListedItem;
import hotline.api.request.ArrangementRequest;
import hotline.api.request.ArrangementRequest.Step;
import hotline.api.request.DeclarationBuilder;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.StatusRequest;
import hotline.api.request.TermsRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.ArrangementViews.ArrangementForm;
import hotline.api.view.ArrangementViews.ArrangementState;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.line.terms.SeparationTerms;
import hotline.line.terms.Terms;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that an arrangement silences its conflict only while both pilots can keep to it. */
@GateTest
class ArrangementSituationsTest extends ArrangementScenario {
  @Test
  void amendmentThatClearsTheConflictAndIsUndoneDoesNotReviveIt() {
    arrangeLevels();
    shiftOutOfTheConflictAndBack(240, 300, 12, 60);
    awaitEnd(orlan);
  }

  @Test
  @LongTest
  void delayThatClearsTheConflictAndIsUndoneKeepsIt() {
    arrangeLevels();
    shiftOutOfTheConflictAndBack(120, 180, 130, 178);
    awaitBoth(orlan, Conflict::arranged);
  }

  @Test
  void levelsThatContradictAnotherArrangementOfTheFlightAreRefused() {
    String third = declareForSouth("THIRD", 130, 200, 12, 60);
    arrangeLevels();

    assertThat(levels(NORTH, third, "FL130", "FL190").done()).isFalse();
    assertThat(levels(SOUTH, third, "FL190", "FL130").done()).isFalse();
  }

  @Test
  void ofTwoContradictoryProposalsOnlyTheFirstToBeAgreedHolds() {
    String third = declareForSouth("THIRD", 130, 200, 12, 60);
    String below = idOf(levels(SOUTH, third, "FL190", "FL130"));
    arrangeLevels();

    answer(NORTH, below, AnswerWord.AFFIRM, null);

    awaitEnd(third);
    awaitBoth(orlan, Conflict::arranged);
  }

  @Test
  @LongTest
  void flightCanPassBetweenTwoOthers() {
    String third = declareForSouth("THIRD", 130, 200, 12, 60);
    arrangeLevels();

    agree(SOUTH, third, idOf(levels(NORTH, third, "FL180", "FL190")));

    awaitBoth(orlan, Conflict::arranged);
  }

  @Test
  @LongTest
  void thirdFlightSoundsBesideAnArrangedOne() {
    arrangeLevels();
    String third = declareForSouth("THIRD", 170, 200, 12, 60);

    assertThat(conflict(NORTH, third).arrangement()).isNull();
    PARTIES.forEach(party -> awaitSound(party, ItemKind.CONFLICT));
  }

  @Test
  void aircraftThatIsAlreadyInThePlaceCannotPromiseToEnterLater() {
    line.advanceClockMinutes(15);
    changeState(NORTH, hawk, NoticeStatus.ACTIVATED);
    changeState(SOUTH, orlan, NoticeStatus.ACTIVATED);

    String reference = conflict(NORTH, orlan).reference();
    assertThat(line.north().conflicts().arrangementDraft(reference).orElseThrow().ownTime())
        .isNull();
    assertThat(times(20, 22).done()).isFalse();
  }

  @Test
  void takeOffIntoThePlaceBeforeTheAgreedTimeEndsIt() {
    agree(SOUTH, orlan, idOf(times(35, 37)));
    line.advanceClockMinutes(12);

    changeState(SOUTH, orlan, NoticeStatus.ACTIVATED);

    awaitEnd(orlan);
  }

  @Test
  void readyDoesNotSendTheWaitingFlightIntoThePlace() {
    agree(SOUTH, orlan, idOf(times(35, 37)));
    line.advanceClockMinutes(12);

    submit(SOUTH, new NoticeRequest.Ready(orlan));

    assertThat(
            requireNonNull(line.south().departures().takeOff(orlan).orElseThrow().answer())
                .result())
        .isNotIn(TakeOffResult.ARRANGED, TakeOffResult.NO_KNOWN_CONFLICT);
  }

  @Test
  void takeOffsInTheAgreedOrderKeepIt() {
    agree(SOUTH, orlan, idOf(times(35, 37)));
    line.advanceClockMinutes(10);
    changeState(NORTH, hawk, NoticeStatus.ACTIVATED);
    line.advanceClockMinutes(28);
    changeState(SOUTH, orlan, NoticeStatus.ACTIVATED);

    awaitBoth(orlan, Conflict::arranged);
  }

  @Test
  void timesCannotBeAgreedOnceTheFirstFlightShouldHaveLeft() {
    String id = idOf(times(15, 17));
    line.advanceClockMinutes(20);

    answer(SOUTH, id, AnswerWord.AFFIRM, null);

    awaitEnd(orlan);
  }

  @Test
  @LongTest
  void firstFlightThatIsDelayedBeyondItsTimeEndsIt() {
    agree(SOUTH, orlan, idOf(times(15, 17)));
    submit(NORTH, new NoticeRequest.Retime(hawk, 480, null));
    awaitEnd(orlan);
  }

  @Test
  void remarkOfAnAffirmIsListed() {
    String id = idOf(levels(NORTH, orlan, "FL160", "FL150"));

    answer(SOUTH, id, AnswerWord.AFFIRM, "Only for the first ten minutes.");

    awaitBoth(orlan, Conflict::arranged);
    assertThat(items(NORTH)).extracting(ListedItem::kind).contains(ItemKind.ANSWER);
  }

  @Test
  void agreementSoundsInTheProposingRoomUntilItsAirbornePilotIsTold() {
    changeState(NORTH, hawk, NoticeStatus.ACTIVATED);
    changeState(SOUTH, orlan, NoticeStatus.ACTIVATED);
    arrangeLevels();

    awaitSound(NORTH, ItemKind.ARRANGEMENT_FOR_PILOT);
    acknowledge(NORTH, ItemKind.ARRANGEMENT_FOR_PILOT);

    for (String party : PARTIES) {
      assertThat(items(party))
          .noneMatch(each -> each.kind() == ItemKind.ARRANGEMENT_FOR_PILOT && each.sounding());
    }
  }

  @Test
  @LongTest
  void standbyArrangesNothingAndLeavesTheProposalOpen() {
    String id = idOf(levels(NORTH, orlan, "FL160", "FL150"));
    answer(SOUTH, id, AnswerWord.STANDBY, null);

    assertThat(conflict(NORTH, orlan).arranged()).isFalse();
    agree(SOUTH, orlan, id);
  }

  @Test
  @LongTest
  void newFiguresRemindBothRoomsAgain() {
    arrangeLevels();
    PARTIES.forEach(party -> acknowledge(party, ItemKind.ARRANGEMENT_FOR_PILOT));

    agree(NORTH, orlan, idOf(levels(SOUTH, orlan, "FL170", "FL130")));

    assertThat(arrangement(NORTH).instruction()).hasToString("maintain flight level 130 or below");
    for (String party : PARTIES) {
      assertThat(items(party))
          .extracting(ListedItem::kind)
          .containsOnlyOnce(ItemKind.ARRANGEMENT_FOR_PILOT);
    }
  }

  @Test
  @LongTest
  void declinedNewFiguresLeaveTheOldOnesInEffect() {
    String first = arrangeLevels();
    String second = idOf(levels(SOUTH, orlan, "FL170", "FL130"));
    awaitSound(NORTH, ItemKind.CONFLICT);

    submit(NORTH, new ArrangementRequest.Decide(second, Step.DECLINE));

    awaitBoth(
        orlan,
        each -> each.proposal() != null && each.proposal().state() == ArrangementState.DECLINED);
    assertThat(arrangement(SOUTH).id()).isEqualTo(first);
    awaitBoth(orlan, Conflict::arranged);
  }

  @Test
  @LongTest
  void endSoundsAlthoughTheConflictWasAcknowledgedAndCanBeArrangedAgain() {
    awaitSound(SOUTH, ItemKind.CONFLICT);
    acknowledge(SOUTH, ItemKind.CONFLICT);
    submit(NORTH, new ArrangementRequest.Decide(arrangeLevels(), Step.END));
    awaitEnd(orlan);

    String _ = arrangeLevels();
  }

  @Test
  @LongTest
  void endDuringASuspensionSounds() {
    String id = arrangeLevels();
    submit(NORTH, new StatusRequest.State(PartyState.SUSPENDED, null, null, "Near pass."));

    submit(SOUTH, new ArrangementRequest.Decide(id, Step.END));

    awaitEnd(orlan);
    awaitSound(NORTH, ItemKind.WARNING);
  }

  @Test
  @LongTest
  void flightThatReturnsToItsPlanDoesNotReviveIt() {
    arrangeLevels();
    changeState(SOUTH, orlan, NoticeStatus.ACTIVATED);
    changeState(SOUTH, orlan, NoticeStatus.NONCONFORMING);
    line.waitUntil(
        () ->
            line.north().messages().messages(20).stream()
                .anyMatch(each -> String.valueOf(each.text()).startsWith("ARRANGEMENT ENDED")),
        "the end is recorded");
    changeState(SOUTH, orlan, NoticeStatus.ACTIVATED);

    awaitEnd(orlan);
  }

  @Test
  @LongTest
  void nodeThatWasStoppedLearnsOfAnAmendment() throws IOException {
    arrangeLevels();
    line.stop(SOUTH);
    submit(NORTH, new NoticeRequest.Shift(hawk, -1_000L, 0L, null));
    line.start(SOUTH);

    awaitEnd(orlan);
  }

  @Test
  @LongTest
  void unrecordedEndOutlastsARestart() throws IOException {
    String id = arrangeLevels();
    submit(NORTH, new RecordRequest.Sequencer(false));
    submit(NORTH, new ArrangementRequest.Decide(id, Step.END));
    awaitEnd(orlan);

    line.stop(SOUTH);
    line.start(SOUTH);

    awaitEnd(orlan);
  }

  @Test
  @LongTest
  void amendmentWhileAProposalWaitsPreventsItsAgreement() {
    String id = idOf(levels(NORTH, orlan, "FL160", "FL150"));
    submit(NORTH, new NoticeRequest.Shift(hawk, -1_000L, 0L, null));
    awaitBoth(
        orlan,
        each -> each.proposal() != null && each.proposal().state() == ArrangementState.UNFIT);

    assertThat(line.south().submit(new ArrangementRequest.Decide(id, Step.AGREE)).done()).isFalse();
  }

  @Test
  @LongTest
  void flightThatIsCancelledAndDeclaredAgainIsNotArranged() {
    arrangeLevels();
    submit(SOUTH, new NoticeRequest.ChangeState(orlan, NoticeStatus.ENDED));
    awaitNoConflict();
    assertThat(items(NORTH))
        .extracting(ListedItem::kind)
        .doesNotContain(ItemKind.ARRANGEMENT_FOR_PILOT);

    String again = declareForSouth("ORLAN2", 120, 180, 12, 60);

    assertThat(conflict(NORTH, again).arrangement()).isNull();
  }

  @Test
  @LongTest
  void typedTextThatEndsItMakesTheConflictSound() {
    String text =
        "ARRANGEMENT ENDED: it was agreed too late. Tell your pilot. [" + arrangeLevels() + "]";

    submit(
        SOUTH,
        new MessageRequest.Send(
            MessageKind.TEXT, List.of(NORTH), text, "en", null, null, null, List.of(), null));

    awaitEnd(orlan);
  }

  @Test
  @LongTest
  void termsThatRaiseTheVerticalMinimumEndIt() throws IOException {
    arrangeLevels();
    var minima = new SeparationTerms(9_260_000, 2_000, 0, 0, 0, 3_000);
    Terms next = line.defaultTerms().draftSuccessor().set(SeparationTerms.CLAUSE, minima).build();

    submit(NORTH, new TermsRequest.Propose(next.encode()));
    line.waitUntil(() -> line.south().terms().currentTerms().size() == 2, "South has the terms");
    submit(SOUTH, new TermsRequest.Decide(next.hash().hex(), TermsRequest.Verb.SIGN, ""));

    awaitEnd(orlan);
  }

  @Test
  @LongTest
  void figuresOfABroadFlightDoNotDependOnItsRouteButAChangeOfRouteEndsIt() {
    submit(NORTH, new NoticeRequest.ChangeState(hawk, NoticeStatus.ENDED));
    awaitNoConflict();
    String broad = flights.declareFlight(line.north(), broadRoute("47.05 N 6.1 E").build());
    awaitComparison(orlan);
    String reference = conflict(NORTH, orlan).reference();
    assertThat(line.north().conflicts().arrangementDraft(reference).orElseThrow().region())
        .isEqualTo(line.south().conflicts().arrangementDraft(reference).orElseThrow().region());
    var words =
        new ArrangementRequest.Propose(
            reference, ArrangementForm.WORDS, null, null, null, null, "North stays east.");
    agree(SOUTH, orlan, idOf(line.north().submit(words)));

    submit(NORTH, broadRoute("47.1 N 6.1 E").entity(broad).build());

    awaitEnd(orlan);
  }

  @Test
  @LongTest
  void volumesThatAreWithheldASecondTimeSoundAgain() {
    arrangeLevels();
    for (int round = 0; round < 2; round++) {
      line.unreachableTargets.put("south DETAILS", true);
      submit(SOUTH, new NoticeRequest.Retime(orlan, round == 0 ? 60 : -60, null));
      line.waitUntil(
          () -> conflict(NORTH, orlan).certainty() == Certainty.POSSIBLE, "North is in doubt");
      line.advanceClockMinutes(1);
      awaitSound(NORTH, ItemKind.CONFLICT);
      acknowledge(NORTH, ItemKind.CONFLICT);

      line.unreachableTargets.clear();
      awaitComparison(orlan);
      awaitBoth(orlan, Conflict::arranged);
      assertThat(items(NORTH)).extracting(ListedItem::kind).doesNotContain(ItemKind.CONFLICT);
    }
  }

  private DeclarationBuilder broadRoute(String start) {
    var now = line.clock.instant().truncatedTo(ChronoUnit.MINUTES);
    var route =
        new NoticeRequest.Route(
            List.of(start, "47.2 N 6.3 E"),
            "FL150",
            null,
            null,
            now.plus(20, ChronoUnit.MINUTES).toString(),
            now.plus(30, ChronoUnit.MINUTES).toString(),
            null);
    return NoticeRequest.Declare.builder("transit").label("HAWK2").route(route).broad(true);
  }

  private void shiftOutOfTheConflictAndBack(int floor, int ceiling, int start, int end) {
    amendSouth(floor, ceiling, start, end);
    awaitNoConflict();
    amendSouth(120, 180, 12, 60);
    awaitComparison(orlan);
  }

  private void amendSouth(int floor, int ceiling, int start, int end) {
    var flight = flights.blockNotice("ORLAN1", WEST_POSITION, floor, ceiling, start, end);
    submit(SOUTH, flight.toBuilder().entity(orlan).build());
  }
}
