package hotline.simulator.sky;

import static hotline.simulator.sky.Scene.ALERT;
import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;
import static hotline.simulator.sky.SceneFeed.SLOW_RADAR;
import static hotline.simulator.sky.SceneFeed.SOUTH;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.AlertState;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Scenes in which a pass must sound in time although something obscures it, and must then sound
 * only when it becomes worse.
 */
@GateTest
class PassingScenesTest extends OwnAircraftScenes {
  private SceneAircraft ours(int knots, int feet) {
    scene.set("aircraft", Map.of("ours", List.of("HAWK1")));
    return scene.aircraft("HAWK1", 0, 0).flies(0, knots, feet);
  }

  /** Adds a stranger that passes abeam at 60 s, if our aircraft flies at 300 kt. */
  private SceneAircraft opposite(double missNm, int feet) {
    return scene.aircraft("OTHER", missNm, 10).flies(180, 300, feet);
  }

  /** Checks that the script brings the pair together, and that its alert sounds in a period. */
  private void mustWarn(SceneAircraft ours, SceneAircraft other, int fromS, int toS, int passS) {
    assertThat(ours.leastDistanceNm(other, passS + 5)).as("the scripted miss").isLessThan(0.2);
    scene.playUntil(toS);
    scene.mustHaveSounded(fromS, toS, ALERT);
  }

  /**
   * Checks that a pass has sounded, and that nothing sounds from a given second onwards. The
   * officer reads the alert's card, because the node reviews only advice that it has shown.
   */
  private void mustFallSilent(int fromS, int endS) {
    for (int second = 1; second <= endS; second++) {
      scene.playUntil(second);
      var alerts = scene.north.api().alerts();
      alerts.alerts(false).forEach(each -> assertThat(alerts.alert(each.number())).isPresent());
    }
    scene.mustHaveSounded(1, fromS - 1, ALERT);
    scene.mustNotHaveSounded(fromS, endS, "");
  }

  @Test
  void jetTowardsOurHoverWithoutAHeightSounds() {
    mustWarn(
        ours(0, 1_500).sendsHeight(false),
        scene.aircraft("OTHER", 0, 6).flies(180, 300, 1_500),
        1,
        40,
        72);
  }

  @Test
  void jetTowardsOursThatHasLostItsHeightAndSlowedSounds() {
    var ours = ours(60, 1_500).at(5).sendsHeight(false).speedTo(20);
    var other = scene.aircraft("OTHER", 0, 14).flies(180, 300, 1_500).vanishes();
    mustWarn(ours, other.at(80).seenBy(ADSB), 80, 100, 156);
  }

  @Test
  void helicopterThatHasLostItsHeightAndHoversOnOurTrackSounds() {
    var other = scene.aircraft("OTHER", 0, 15).flies(0, 60, 1_500);
    other.at(5).sendsHeight(false).speedTo(0);
    mustWarn(ours(300, 1_500), other, 1, 125, 182);
  }

  @Test
  void primaryTrackThatTurnsOntoOursSoundsDuringTheTurn() {
    var other = scene.aircraft("OTHER", 2.546, 8).flies(0, 240, 5_000).seenBy(RADAR);
    other.squawks("").sendsHeight(false).at(30).turnsTo(180, -3);
    mustWarn(ours(240, 5_000), other, 30, 75, 120);
  }

  @Test
  void twoAircraftWithoutAHeightSound() {
    mustWarn(ours(300, 3_000).sendsHeight(false), opposite(0, 3_000).sendsHeight(false), 1, 15, 60);
  }

  @Test
  void collisionCourseWithoutAHeightSoundsTwoMinutesAhead() {
    var other = scene.aircraft("OTHER", 0, 22).flies(180, 300, 3_000).sendsHeight(false);
    mustWarn(ours(300, 3_000), other, 1, 15, 132);
  }

  @Test
  void ourTrackerWithoutAHeightThatTurnsBetweenReportsSounds() {
    var ours = ours(120, 3_000).sendsHeight(false).reportsBySatellite(0, 120, 2);
    ours.at(125).turnsTo(30, 3);
    mustWarn(ours, scene.aircraft("OTHER", 1.8, 15.3).flies(180, 120, 3_000), 1, 205, 238);
  }

  /** The aircraft pass at 60 s. They are 1.5 NM apart at 68 s, and 5 NM apart at 90 s. */
  @ParameterizedTest
  @ValueSource(ints = {50, 66, 74})
  void restartDoesNotShortenAnAlertWithoutAHeight(int restartS) {
    ours(300, 3_000);
    opposite(0.5, 3_000).sendsHeight(false);
    scene.playUntil(restartS);
    scene.restartNorth();
    scene.playUntil(86);
    assertThat(scene.north.api().alerts().alerts(false))
        .singleElement()
        .matches(each -> each.state() != AlertState.PAST, "is open");
    scene.playUntil(110);
    assertThat(scene.north.api().alerts().alerts(true))
        .allMatch(each -> each.state() == AlertState.PAST && each.contactLost() == null);
  }

  @Test
  void ourHoverWithoutAHeightIsNotAlertedAgainstClutter() {
    ours(0, 1_500).sendsHeight(false);
    var clutter = scene.aircraft("OTHER", 1.2, 0).flies(0, 10, 500).seenBy(RADAR);
    clutter.squawks("").sendsHeight(false);
    scene.playUntil(40);
    scene.mustNotHaveSounded(1, 40, ALERT);
  }

  @Test
  void ourTurnOntoABalloonSoundsHalfAMinuteAhead() {
    var ours = ours(120, 2_000).at(10).turnsTo(90, 3);
    mustWarn(ours, scene.aircraft("OTHER", 2.3, 0.97).flies(0, 0, 2_000), 1, 60, 90);
  }

  @Test
  void ourVerticalClimbIntoCrossingTrafficSounds() {
    var ours = ours(0, 600).at(15).heightTo(2_500, 1_500);
    mustWarn(ours, scene.aircraft("OTHER", 0, 3).flies(180, 120, 2_500), 15, 45, 90);
  }

  @Test
  void supersonicHeadOnSoundsAMinuteAhead() {
    mustWarn(ours(700, 15_000), scene.aircraft("OTHER", 0, 35).flies(180, 700, 15_000), 1, 30, 90);
  }

  @Test
  void descendingTurnInASlowRadarSoundsHalfAMinuteAhead() {
    var other = scene.aircraft("OTHER", 2.546, 8).flies(0, 240, 8_000).seenBy(SLOW_RADAR);
    other.at(30).turnsTo(180, -3).heightTo(5_000, 2_000);
    mustWarn(ours(240, 5_000), other, 30, 90, 120);
  }

  @Test
  void strangerWhosePositionJumpsAwayBeforeItsAlertSounds() {
    ours(300, 8_000);
    var other = scene.aircraft("OTHER", 0, 25).flies(180, 300, 8_000);
    other.at(10).vanishes().driftsEast(72_000).at(11).driftsEast(0).seenBy(ADSB);
    scene.playUntil(95);
    scene.mustHaveSounded(11, 95, "SEPARATION_LOSS HAWK1 and OTHER");
  }

  @Test
  void wingmanOfAnAcknowledgedStrangerThatBreaksTowardsOursSounds() {
    opposite(1.2, 8_000);
    var wingman = scene.aircraft("SECOND", 1.4, 10).flies(180, 300, 8_000);
    wingman.at(35).driftsEast(-200);
    mustWarn(ours(300, 8_000), wingman, 36, 42, 60);
  }

  @Test
  void acknowledgedStrangerThatTurnsOntoOurWingmanSounds() {
    var wingman = cruising("HAWK2", -0.8);
    var other = opposite(1.2, 15_000).at(36).driftsEast(-300);
    scene.north.launches(cruising("HAWK1", 0), wingman);
    mustWarn(wingman, other, 37, 43, 60);
  }

  @Test
  void escortSoundsWhenTheAircraftBesideItIsDeclaredAsOurs() {
    var ours = cruising("HAWK1", 0);
    cruising("OTHER", 0.3);
    scene.playUntil(30);
    scene.north.launches(circle(60).from(30), ours);
    scene.playUntil(50);
    scene.mustHaveSounded(30, 50, ALERT);
  }

  @Test
  void strangerThatWasLostMovingAwayAndReturnsFromBehindSounds() {
    var other = scene.aircraft("OTHER", 0, -2.5).flies(0, 80, 3_000);
    other.at(10).vanishes().at(40).speedTo(300, 10).at(62).seenBy(ADSB);
    mustWarn(ours(120, 3_000), other, 62, 68, 112);
  }

  @Test
  void parallelApproachThatOvershootsItsCentreLineSoundsAgain() {
    var other = scene.aircraft("OTHER", 0.7, 0).flies(0, 150, 4_000).heightTo(1_000, 800);
    other.at(30).turnsTo(-20, -3);
    mustWarn(ours(150, 4_000).heightTo(1_000, 800), other, 31, 52, 83);
  }

  @Test
  void alertDoesNotSilenceTheSameStrangersEntryIntoOurKeepOut() {
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 300, 8_000));
    opposite(1.2, 8_000);
    scene.north.closes(circle(1).around(2, 2));
    scene.playUntil(100);
    scene.mustHaveSounded(20, 100, "PROXIMITY .*keep-out.*OTHER");
  }

  @Test
  void aircraftThatSouthReportsAndWeSeeSoundsAheadAndAtTheLoss() {
    var other = scene.aircraft("BEAR1", 3, 15).flies(180, 300, 15_000).seenBy(ADSB, SOUTH);
    scene.north.launches(cruising("HAWK1", 0));
    scene.south.launches(other);
    scene.playUntil(100);
    scene.assertSounds(0, 100, "SEPARATION|REPORTED_ALERT").hasSize(2);
  }

  @Test
  void headOnPassIsSilentOnceTheCollisionIsImminent() {
    ours(300, 8_000);
    opposite(0.05, 8_200);
    mustFallSilent(36, 100);
  }

  @Test
  void crossingIsSilentAfterTheLoss() {
    ours(300, 8_000);
    scene.aircraft("OTHER", 5, 6).flies(270, 300, 8_000);
    mustFallSilent(30, 115);
  }

  @Test
  void overtakingIsSilentAfterItsFirstSound() {
    ours(120, 3_000);
    scene.aircraft("OTHER", 0.6, -2).flies(0, 250, 3_000);
    mustFallSilent(10, 100);
  }

  @Test
  void passAtHeightInARadarIsSilentAfterTheLoss() {
    ours(300, 25_000);
    opposite(2, 25_000).seenBy(RADAR);
    mustFallSilent(40, 100);
  }

  @Test
  void passOfAPrimaryTrackIsSilentAfterItsFirstSounds() {
    ours(300, 3_000);
    opposite(0.6, 3_000).seenBy(RADAR).squawks("").sendsHeight(false);
    mustFallSilent(40, 100);
  }

  @Test
  void climbThroughOurLevelIsSilentAroundThePass() {
    ours(300, 8_000);
    opposite(0.7, 6_000).heightTo(12_000, 2_000);
    mustFallSilent(45, 100);
  }

  @Test
  void avoidingTurnAndReturnToCourseAreSilentAfterTheLoss() {
    ours(300, 8_000).at(15).turnsTo(60, 3).at(75).turnsTo(0, -3);
    opposite(0, 8_000);
    mustFallSilent(42, 110);
  }

  @Test
  void avoidingClimbAndReturnToLevelAreSilent() {
    ours(300, 8_000).at(5).heightTo(9_500).at(85).heightTo(8_000);
    opposite(0.5, 8_000);
    mustFallSilent(10, 110);
  }

  @Test
  void ourTurnAwayAfterThePassIsSilent() {
    ours(150, 3_000).at(40).turnsTo(180, -3);
    scene.aircraft("OTHER", 1.2, 3).flies(180, 150, 3_000);
    mustFallSilent(10, 100);
  }

  @Test
  void strangersThatCrossSoundOnce() {
    scene.aircraft("ONE", 0, 0).flies(0, 300, 8_000);
    scene.aircraft("OTHER", 5, 5.3).flies(270, 300, 8_000);
    mustFallSilent(10, 90);
  }

  @Test
  void ourOrbitAboveAnAcknowledgedHelicopterIsSilent() {
    ours(80, 2_600).turns(3);
    scene.aircraft("OTHER", 0.42, 0).flies(0, 0, 2_000);
    mustFallSilent(10, 150);
  }

  @Test
  void turnBeyondTheAdviceWithAnEscortInTrailSoundsOnceForTheNewAdvice() {
    // Ours is added last, which gives it the higher address, and thus priority for turns.
    scene.aircraft("OTHER", 0, -0.7).flies(0, 250, 8_000).at(30).turnsTo(120, 1.5);
    SceneAircraft ours = ours(250, 8_000).at(20).turnsTo(120, 1.5);
    scene.playUntil(5);
    assertThat(scene.adviceFor(ours)).singleElement().asString().startsWith("TURN RIGHT 60");
    mustFallSilent(75, 140);
    scene.mustNotHaveSounded(10, 59, "");
    scene.assertSounds(60, 74, ALERT).hasSize(1);
  }
}
