package hotline.simulator.sky;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.request.ArrangementRequest;
import hotline.api.request.IncidentRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.view.ArrangementViews.ArrangementDraft;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.testkit.GateTest;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Flies aircraft that keep to, break or are late for what their officers have arranged. */
@GateTest
class ArrangedTrafficScenesTest extends ArrangedScenes {
  private static final int MEETING_S = 200;

  @Test
  void aircraftThatKeepTheirLevelsPassWithoutAnAlert() {
    var _ = ours(16_000);
    var _ = theirs(15_000);
    launchBoth();
    arrangeLevels();
    scene.playUntil(240);

    // The node cannot know that the intruder is the arranged aircraft, or that it will stay level.
    scene.assertSounds(10, 240, "").hasSize(1);
    scene.mustHaveSounded(10, MEETING_S - 60, "^PROXIMITY .*our flight HAWK1 .*ORLAN1");
    assertArranged(true);
  }

  @Test
  void theirClimbThroughTheAgreedLevelRaisesAnAlert() {
    var _ = ours(16_000);
    theirs(15_000).at(100).heightTo(16_000, 1_500);
    launchBoth();
    arrangeLevels();
    scene.playUntil(170);

    scene.mustHaveSounded(100, 170, ALERT);
  }

  @Test
  void ourDescentTowardsAnAircraftThatOnlySouthSeesRaisesAnAlert() {
    ours(16_000).at(100).heightTo(15_000, 1_500);
    var _ = theirs(15_000).seenBy(SceneFeed.SOUTH);
    launchBoth();
    arrangeLevels();
    scene.playUntil(170);

    scene.mustHaveSounded(100, 170, ALERT);
  }

  @Test
  void agreementDoesNotEndAnOpenAlert() {
    var _ = ours(15_000);
    var _ = theirs(15_000);
    launchBoth();
    scene.playUntil(160);
    scene.mustList(ALERT);

    arrangeLevels();

    scene.mustList(ALERT);
  }

  @Test
  void wordsDoNotSilenceTheAlert() {
    var _ = ours(15_000);
    var _ = theirs(15_000);
    launchBoth();
    arrange(words("North stays west, and South east."));
    scene.playUntil(150);

    scene.mustHaveSounded(10, 150, ALERT);
  }

  @Test
  void wingmanAtTheOtherPartysLevelRaisesAnAlert() {
    var _ = ours(16_000);
    var _ = scene.reaching("HAWK2", 0.5, 0, MEETING_S, each -> each.flies(0, 300, 15_200));
    var _ = theirs(15_000);
    declareBoth(
        block("HAWK1", BLOCK).toBuilder().members(List.of("HAWK2")).build(),
        block("ORLAN1", BLOCK));
    activate(scene.north, hawk);
    activate(scene.south, orlan);
    arrangeLevels();
    scene.playUntil(160);

    scene.mustHaveSounded(10, 160, ALERT);
  }

  @Test
  void restartKeepsTheArrangementAndTheAlerts() {
    var _ = ours(16_000);
    theirs(15_000).at(120).heightTo(16_000);
    launchBoth();
    arrangeLevels();
    scene.playUntil(40);
    scene.restartNorth();
    scene.playUntil(180);

    assertArranged(true);
    scene.mustNotHaveSounded(20, 180, "^(CONFLICT|ARRANGEMENT)");
    scene.mustHaveSounded(120, 180, ALERT);
  }

  @Test
  void alertSoundsAfterSouthHasEndedAFlightThatStillFlies() {
    var _ = ours(16_000);
    theirs(15_000).at(100).heightTo(16_000);
    launchBoth();
    arrangeLevels();
    scene.south.submits(new NoticeRequest.ChangeState(orlan, NoticeStatus.ENDED));
    scene.playUntil(170);

    scene.mustHaveSounded(100, 170, ALERT);
  }

  @Test
  void alertSoundsDuringASuspension() {
    var _ = ours(16_000);
    theirs(15_000).at(100).heightTo(16_000);
    launchBoth();
    arrangeLevels();
    scene.south.submits(new StatusRequest.State(PartyState.SUSPENDED, null, null, "Near pass."));
    scene.playUntil(170);

    scene.mustHaveSounded(100, 170, ALERT);
  }

  @Test
  void entryIntoTheOtherFlightsBlockStillSounds() {
    var _ = scene.aircraft("HAWK1", 0, -28).flies(0, 300, 18_000);
    declareBoth(BLOCK, SceneArea.circle(8).between(10_000, 20_000));
    activate(scene.north, hawk);
    activate(scene.south, orlan);
    arrangeLevels();
    scene.playUntil(300);

    scene.mustHaveSounded(10, 300, "^PROXIMITY");
  }

  @Test
  void keepOutOverAnArrangedFlightSounds() {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 16_000).turns(3);
    launchBoth();
    arrangeLevels();
    scene.playUntil(20);

    var _ = scene.south.closes(SceneArea.circle(10).from(20));
    scene.playUntil(60);

    scene.mustHaveSounded(20, 60, "^PROXIMITY .*keep-out");
  }

  @Test
  void lossOfOurTrackSounds() {
    ours(16_000).at(60).vanishes();
    var _ = theirs(15_000);
    launchBoth();
    arrangeLevels();
    scene.playUntil(180);

    scene.mustHaveSounded(60, 180, "^OWN_AIRCRAFT_LOST");
  }

  @Test
  void climbOutOfOurBlockSoundsAndItsReportEndsTheArrangement() {
    ours(19_000).at(30).heightTo(24_000);
    launchBoth();
    arrangeLevels();
    scene.playUntil(150);
    scene.mustHaveSounded(30, 150, "^OWN_AIRCRAFT_OFF_PLAN");

    scene.north.submits(new NoticeRequest.ChangeState(hawk, NoticeStatus.NONCONFORMING));
    play(3);

    assertArranged(false);
    assertThat(soundingAtSouth()).contains(ItemKind.CONFLICT);
  }

  @Test
  void takeOffBeforeTheAgreedTimeWithoutAnActivationSounds() {
    scene
        .aircraft("HAWK1", 0, 0)
        .isParked()
        .at(40)
        .onGround(false)
        .flies(0, 250, 9_000)
        .heightTo(15_000)
        .turns(3);
    declareBoth(BLOCK, BLOCK);
    activate(scene.south, orlan);
    arrange(times(900, 840));
    scene.playUntil(70);

    scene.mustHaveSounded(40, 70, "^PROXIMITY");
  }

  @Test
  void delaySoundsIfOurAircraftWasToCrossFirst() {
    // HAWK1 should pass the origin at 240 s, but will pass it at 390 s, behind ORLAN1.
    var _ = scene.reaching("HAWK1", 0, 0, 390, each -> each.flies(0, 300, 15_000));
    declareBoth(crossing("HAWK1", true, 0), crossing("ORLAN1", false, 100));
    activate(scene.north, hawk);
    arrange(words("North crosses first, and South passes behind."));
    scene.playUntil(200);

    scene.mustHaveSounded(10, 200, "^FOLLOWED_FLIGHT");
  }

  @Test
  void slowingDownSoundsIfOurAircraftWasToCrossFirst() {
    var _ = scene.aircraft("HAWK1", 0, -20).flies(0, 300, 15_000).at(30).speedTo(130);
    declareBoth(crossing("HAWK1", true, 0), crossing("ORLAN1", false, 90));
    activate(scene.north, hawk);
    activate(scene.south, orlan);
    arrange(words("North crosses first, and South passes behind."));
    scene.playUntil(180);

    scene.mustHaveSounded(30, 180, "^FOLLOWED_FLIGHT");
  }

  @Test
  void ourAircraftAtTheLevelsThatWereGivenToAnUnseenFlightSounds() {
    ours(16_000).at(60).heightTo(14_000);
    launchBoth();
    arrangeLevels();
    scene.playUntil(240);

    scene.mustHaveSounded(60, 240, BREACH);
  }

  @Test
  void breachStaysInOurRoomAndEndsWhenTheAircraftIsBackAtItsLevel() {
    var hawk1 = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 14_000).turns(3);
    hawk1.at(160).heightTo(16_000, 2_000);
    launchBoth();
    arrangeLevels();
    scene.playUntil(190);
    assertThat(conflict(scene.north).breachesArrangement()).isTrue();
    assertThat(conflict(scene.south).breachesArrangement()).isFalse();
    scene.playUntil(240);

    // The officers agreed shortly before second 0, and the pilot has two minutes from then.
    scene.assertSounds(10, 240, "").hasSize(1);
    scene.mustHaveSounded(100, 160, BREACH);
    scene.assertListed(BREACH).isEmpty();
    assertThat(conflict(scene.north).breachesArrangement()).isFalse();
    assertArranged(true);
  }

  @Test
  void breachOutlastsALostTrackAndARestartAndEndsWhenTheAircraftIsSeenAtItsLevel() {
    var hawk1 = circlingBelowItsLevel("HAWK1", 0);
    hawk1.at(150).vanishes();
    hawk1.at(160).heightTo(16_000, 2_000);
    hawk1.at(260).seenBy(SceneFeed.ADSB);
    launchBoth();
    arrangeLevels();
    scene.playUntil(150);
    Instant since = breachedSince();
    scene.playUntil(220);
    scene.assertSounds(150, 220, "").as("the loss sounds once").hasSize(1);

    scene.restartNorth();
    scene.playUntil(255);
    scene.mustList(BREACH);
    assertThat(breachedSince()).isEqualTo(since);

    scene.playUntil(280);
    scene.assertListed(BREACH).isEmpty();
    assertThat(conflict(scene.north).breachesArrangement()).isFalse();
  }

  @Test
  void breachThatContinuesAcrossARestartKeepsItsTimeAndEndsWithTheArrangement() {
    var _ = circlingBelowItsLevel("HAWK1", 0);
    launchBoth();
    String id = arrangeLevels();
    scene.playUntil(150);
    Instant since = breachedSince();

    scene.restartNorth();
    scene.playUntil(180);
    assertThat(breachedSince()).isEqualTo(since);
    scene.assertSounds(150, 180, BREACH + "|^CONFLICT").hasSize(1);
    assertThat(scene.north.api().ownAircraft().stripsNeedingAttention().dangers())
        .singleElement()
        .satisfies(each -> assertThat(each.words().toString()).contains("Tell your pilot", "160"));

    scene.north.submits(new ArrangementRequest.Decide(id, ArrangementRequest.Step.END));
    play(3);
    scene.assertListed(BREACH).isEmpty();
  }

  @Test
  void formationThatBreaksAnArrangementSoundsOnce() {
    var _ = circlingBelowItsLevel("HAWK1", 0);
    var _ = circlingBelowItsLevel("HAWK2", 0.5);
    declareBoth(
        block("HAWK1", BLOCK).toBuilder().members(List.of("HAWK2")).build(),
        block("ORLAN1", BLOCK));
    activate(scene.north, hawk);
    arrangeLevels();
    scene.playUntil(160);

    scene.assertListed(BREACH).hasSize(2);
    scene.assertSounds(10, 160, BREACH).hasSize(1);
  }

  private SceneAircraft circlingBelowItsLevel(String callsign, double x) {
    return scene.aircraft(callsign, x, 0).flies(0, 300, 14_000).turns(3);
  }

  private Instant breachedSince() {
    return requireNonNull(requireNonNull(conflict(scene.north).arrangement()).breachedSince());
  }

  @Test
  void aircraftThatClimbsSlowlyToItsAgreedLevelDoesNotSound() {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 12_000).turns(3).heightTo(16_000, 1_000);
    launchBoth();
    arrangeLevels();
    scene.playUntil(270);

    scene.mustNotHaveSounded(10, 270, "");
  }

  @Test
  void ourAircraftThatStaysBeyondItsTimeSoundsWhenAnUnseenFlightEnters() {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).turns(3);
    declareBoth(BLOCK, BLOCK.from(60));
    activate(scene.north, hawk);
    arrange(times(120, 180));
    scene.playUntil(180);
    activate(scene.south, orlan);
    scene.playUntil(300);

    scene.mustHaveSounded(100, 300, BREACH);
  }

  @Test
  void incidentFromAnAlertRefersToAnArrangementOfHalfAnHourBefore() {
    var _ = scene.reaching("HAWK1", 0, 0, 1_900, each -> each.flies(0, 50, 15_000));
    var _ = scene.reaching("ORLAN1", 0, 0, 1_900, each -> each.flies(180, 50, 15_000));
    launchBoth();
    String id = arrangeLevels();
    scene.playUntil(1_890);
    long alert = scene.north.api().alerts().alerts(false).getFirst().number();

    scene.north.submits(new IncidentRequest.OpenFrom(alert, null));
    play(5);

    var incidents = scene.north.api().incidents();
    String reference = incidents.allIncidents().getFirst().reference();
    assertThat(incidents.incident(reference).orElseThrow().refers()).contains(id);
  }

  @Test
  void formDoesNotSendTrackedAircraftThroughEachOthersLevels() {
    var _ = ours(12_000);
    var _ = theirs(18_000);
    launchBoth();
    scene.playUntil(20);
    ArrangementDraft draft = draft();

    assertThat(requireNonNull(draft.ownLevel())).isLessThan(requireNonNull(draft.otherLevel()));
  }

  private SceneAircraft ours(int feet) {
    return scene.reaching("HAWK1", 0, 0, MEETING_S, each -> each.flies(0, 300, feet));
  }

  private SceneAircraft theirs(int feet) {
    return scene.reaching("ORLAN1", 0, 0, MEETING_S, each -> each.flies(180, 300, feet));
  }
}
