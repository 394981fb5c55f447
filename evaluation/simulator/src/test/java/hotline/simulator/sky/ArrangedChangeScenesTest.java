package hotline.simulator.sky;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.ArrangementRequest;
import hotline.api.request.ArrangementRequest.Step;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.NoticeRequest.ChangeInFlight;
import hotline.api.request.StatusRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.PartyState;
import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

/** Presses Ready for an arranged flight, and changes it in flight. */
@GateTest
class ArrangedChangeScenesTest extends ArrangedScenes {
  private static final String ENDS = "This ends what was agreed with South";

  /** A block that only the stay of {@link #patrol} meets. */
  private static final SceneArea BESIDE_THE_STAY =
      SceneArea.circle(3).around(0, 10).between(12_000, 16_000).until(600);

  @Test
  void sortieThatTakesOffTwoMinutesLateKeepsIt() {
    declareBoth(patrol(0), block("ORLAN1", BESIDE_THE_STAY.from(1_800).until(2_400)));
    arrange(levels("FL170", "FL160"));
    scene.playUntil(120);

    TakeOffAnswer answer = ready();
    scene.north.submits(new NoticeRequest.AcceptTakeOff(hawk, TakeOffChoice.NOW, answer.id()));
    scene.playUntil(160);

    assertThat(answer.result()).isEqualTo(TakeOffResult.ARRANGED);
    assertArranged(true);
    scene.mustNotHaveSounded(10, 160, "^CONFLICT ");
  }

  @Test
  void readyQuotesTheWordsForALateTakeOff() {
    declareBoth(crossing("HAWK1", true, 60), crossing("ORLAN1", false, 130));
    arrange(words("North crosses first, and South passes behind."));
    scene.playUntil(130);

    TakeOffAnswer answer = ready();

    assertThat(answer.cautions().toString()).contains("North crosses first");
  }

  @Test
  void readyWarnsWhileTheFirstAircraftIsStillSeenInThePlace() {
    var _ =
        scene
            .aircraft("ORLAN1", 0, 0)
            .flies(0, 300, 15_000)
            .turns(3)
            .seenBy(SceneFeed.ADSB, SceneFeed.SOUTH);
    declareBoth(BLOCK.from(180), BLOCK);
    activate(scene.south, orlan);
    arrange(times(180, 120));
    scene.playUntil(200);

    TakeOffAnswer answer = ready();

    // The agreement itself is the first caution.
    assertThat(answer)
        .matches(
            each -> each.result() != TakeOffResult.ARRANGED || each.cautions().size() > 1, "warns");
    assertThat(answer.cautions().toString()).contains("an aircraft is still seen there");
  }

  @Test
  void readyDoesNotSayThatABroadRouteKeepsTimesThatItBreaks() {
    declareBoth(
        crossing("HAWK1", true, 240).toBuilder().broad(true).build(),
        block("ORLAN1", BLOCK.from(120)));
    arrange(times(300, 360));
    scene.playUntil(240);

    TakeOffAnswer answer = ready();

    assertThat(answer.reasons().toString()).doesNotContain("keeps the agreement");
    assertThat(answer.cautions().toString()).contains("does not keep to the agreement");
    assertArranged(true);
  }

  @Test
  void activationOfABroadFlightWhenItsBlocksBeginKeepsTheTimes() {
    declareBoth(
        crossing("HAWK1", true, 360).toBuilder().broad(true).build(),
        block("ORLAN1", SceneArea.circle(60).between(10_000, 20_000)));
    activate(scene.south, orlan);
    arrange(times(330, 270));
    scene.playUntil(20);

    activate(scene.north, hawk);
    play(5);

    assertArranged(true);
  }

  @Test
  void checkOfADescentBelowTheAgreedLevelFindsAConflict() {
    holdAboveSouth();

    scene.north.submits(new ChangeInFlight(hawk, FlightChange.LEVEL, "FL140", false, null, null));
    TakeOffAnswer answer = answer();

    assertThat(answer.result()).isNotIn(TakeOffResult.NO_KNOWN_CONFLICT, TakeOffResult.ARRANGED);
  }

  @Test
  void previewShowsAConflictAsArrangedOnlyIfTheChangeKeepsTheArrangement() {
    holdAboveSouth();

    assertThat(previewIsArranged(new ChangeInFlight(hawk, FlightChange.STAY, null, null, 3L, null)))
        .isTrue();
    assertThat(
            previewIsArranged(
                new ChangeInFlight(hawk, FlightChange.LEVEL, "FL140", false, null, null)))
        .isFalse();
  }

  private boolean previewIsArranged(ChangeInFlight change) {
    scene.north.submits(change);
    var outlook = scene.north.api().outlooks().outlookAfterChange(hawk, answer().id());
    return outlook.orElseThrow().picture().obstacles().getFirst().isArranged();
  }

  @Test
  void checkOfLeavingTheStayMentionsTheArrangementThatItEnds() {
    holdAboveSouth();

    scene.north.submits(new ChangeInFlight(hawk, FlightChange.LEAVE));

    assertThat(answer().toString()).containsPattern("(?i)arrange|agree");
  }

  @Test
  void changeIntoTheOtherFlightsLevelsEndsItAndSoundsInBothRooms() {
    holdAboveSouth();

    make(new ChangeInFlight(hawk, FlightChange.LEVEL, "FL140", false, null, null));
    scene.playUntil(60);

    assertArranged(false);
    scene.mustHaveSounded(20, 60, "^CONFLICT ");
    assertThat(soundingAtSouth()).contains(ItemKind.CONFLICT);
  }

  @Test
  void broadFlightThatChangesLevelWithinItsBlocksEndsIt() {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 17_000).turns(3);
    declareBoth(patrol(-1_500).toBuilder().broad(true).build(), block("ORLAN1", BESIDE_THE_STAY));
    activate(scene.north, hawk);
    activate(scene.south, orlan);
    arrange(levels("FL170", "FL160"));
    scene.playUntil(20);

    TakeOffAnswer answer =
        make(new ChangeInFlight(hawk, FlightChange.LEVEL, "FL150", false, null, null));
    scene.playUntil(90);

    assertThat(answer.cautions().toString()).contains(ENDS, "at or above FL170");
    assertArranged(false);
    assertThat(requireNonNull(conflict(scene.south).arrangement()).endedBy()).isEqualTo("north");
    assertThat(soundingAtSouth()).contains(ItemKind.CONFLICT);
  }

  @Test
  void broadFlightThatChangesLevelWithdrawsItsProposal() {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 17_000).turns(3);
    declareBoth(patrol(-1_500).toBuilder().broad(true).build(), block("ORLAN1", BESIDE_THE_STAY));
    activate(scene.north, hawk);
    String id = propose(levels("FL170", "FL160"));
    scene.playUntil(20);

    make(new ChangeInFlight(hawk, FlightChange.LEVEL, "FL150", false, null, null));
    play(5);
    var _ = scene.south.api().submit(new ArrangementRequest.Decide(id, Step.AGREE));
    play(5);

    assertArranged(false);
  }

  @Test
  void checkOfAnAmendmentSaysThatItEndsIt() {
    declareBoth(BLOCK.from(300), BLOCK.from(300));
    arrangeLevels();

    assertThat(checkAmendment(BLOCK.from(300).between(10_000, 19_000))).contains(ENDS);
    assertThat(checkAmendment(BLOCK.from(360))).doesNotContain(ENDS);
  }

  private String checkAmendment(SceneArea area) {
    var amendment = block("HAWK1", area).toBuilder().entity(hawk).build();
    return scene.north.api().flightChecks().checkFlight(amendment).summary().toString();
  }

  @Test
  void changeOfLevelDuringASuspensionEndsIt() {
    holdAboveSouth();
    scene.south.submits(new StatusRequest.State(PartyState.SUSPENDED, null, null, "Near pass."));
    play(2);

    make(new ChangeInFlight(hawk, FlightChange.LEVEL, "FL140", false, null, null));
    scene.playUntil(90);

    assertArranged(false);
    scene.mustHaveSounded(20, 90, "^CONFLICT ");
  }

  @Test
  void longerStayWithinThePeriodKeepsIt() {
    holdAboveSouth();

    make(new ChangeInFlight(hawk, FlightChange.STAY, null, null, 3L, null));
    scene.playUntil(60);

    assertArranged(true);
  }

  @Test
  void longerStayBeyondThePeriodEndsIt() {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 17_000).turns(3);
    declareBoth(patrol(-3_800), block("ORLAN1", BESIDE_THE_STAY.until(2_700)));
    activate(scene.north, hawk);
    activate(scene.south, orlan);
    arrange(words("North stays above."));
    scene.playUntil(20);

    scene.north.submits(new ChangeInFlight(hawk, FlightChange.STAY, null, null, 25L, null));
    TakeOffAnswer answer = answer();
    scene.north.submits(new NoticeRequest.AcceptTakeOff(hawk, TakeOffChoice.NOW, answer.id()));
    scene.playUntil(60);

    assertArranged(false);
    assertThat(answer.result()).isNotIn(TakeOffResult.NO_KNOWN_CONFLICT, TakeOffResult.ARRANGED);
  }

  @Test
  void aircraftThatOverstaysSounds() {
    // The stay should have ended at second 60.
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 17_000).turns(3);
    declareBoth(patrol(-4_020), block("ORLAN1", BESIDE_THE_STAY.until(2_700)));
    activate(scene.north, hawk);
    activate(scene.south, orlan);
    arrange(words("North stays above."));
    scene.playUntil(300);

    scene.mustHaveSounded(60, 300, "^LATE_FLIGHT");
  }

  /** Lets HAWK1 hold at FL170, which it has agreed to keep above South's block. */
  private void holdAboveSouth() {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 17_000).turns(3);
    declareBoth(patrol(-1_500), block("ORLAN1", BESIDE_THE_STAY));
    activate(scene.north, hawk);
    activate(scene.south, orlan);
    arrange(levels("FL170", "FL160"));
    scene.playUntil(20);
  }

  /** Makes a change at once, and returns the answer that the officer was shown. */
  private TakeOffAnswer make(ChangeInFlight change) {
    scene.north.submits(change);
    TakeOffAnswer answer = answer();
    scene.north.submits(new NoticeRequest.AcceptTakeOff(hawk, TakeOffChoice.NOW, answer.id()));
    return answer;
  }
}
