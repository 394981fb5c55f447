package hotline.simulator.sky;

import static hotline.simulator.sky.Scene.ALERT;
import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.EncounterViews.EncounterFinding;
import hotline.api.view.traffic.EncounterViews.EncounterKind;
import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Scenes that check whether and how early an ordinary encounter sounds, and how it is logged. */
@GateTest
class WarningTimeScenesTest {
  @AutoClose private final Scene scene = new Scene();

  /** Adds our aircraft, which flies north from the origin. */
  private SceneAircraft ours(int knots, int feet) {
    scene.set("aircraft", Map.of("ours", List.of("HAWK1")));
    return scene.aircraft("HAWK1", 0, 0).flies(0, knots, feet);
  }

  /** Plays the scene, after checking that the script brings the pair as close as intended. */
  private void playUntilWithin(SceneAircraft ours, SceneAircraft other, double nm, int endS) {
    assertThat(ours.leastDistanceNm(other, endS)).as("the scripted miss").isLessThan(nm);
    scene.playUntil(endS);
  }

  private LoggedEncounter entry() {
    return scene.log(EncounterKind.ALERT).getFirst();
  }

  @Test
  void crossingAtLowLevelSoundsAMinuteAhead() {
    var ours = ours(300, 1_000);
    var other = scene.aircraft("OTHER", 10, 10).flies(270, 300, 1_000);
    playUntilWithin(ours, other, 0.1, 125);
    scene.mustHaveSounded(1, 60, ALERT);
    scene.assertSounds().hasSizeLessThanOrEqualTo(3);
  }

  @Test
  void jetTowardsAHoveringHelicopterSoundsAMinuteAhead() {
    var ours = ours(0, 800);
    var other = scene.aircraft("OTHER", 0, 12).flies(180, 480, 800);
    playUntilWithin(ours, other, 0.1, 95);
    scene.mustHaveSounded(1, 30, ALERT);
  }

  @Test
  void descentOntoOursSoundsAMinuteAhead() {
    var ours = ours(300, 8_000);
    var other = scene.aircraft("OTHER", 0, 20).flies(180, 300, 16_000);
    other.heightTo(4_000, 4_000);
    playUntilWithin(ours, other, 0.1, 125);
    scene.mustHaveSounded(1, 60, ALERT);
  }

  @Test
  void climberThatLevelsOffAtOurLevelSoundsHalfAMinuteAhead() {
    var ours = ours(300, 10_000);
    var other = scene.aircraft("OTHER", 0, 20).flies(180, 300, 5_000);
    other.heightTo(10_000, 3_000);
    playUntilWithin(ours, other, 0.1, 125);
    scene.mustHaveSounded(1, 90, ALERT);
  }

  @Test
  void fastClimberThatLevelsOffAtOurLevelSoundsHalfAMinuteAhead() {
    var ours = ours(300, 12_000);
    var other = scene.aircraft("OTHER", 0, 20).flies(180, 300, 4_000);
    other.heightTo(12_000, 4_800);
    playUntilWithin(ours, other, 0.1, 125);
    scene.mustHaveSounded(1, 90, ALERT);
  }

  @Test
  void levelOffAThousandFeetBelowSoundsAtMostOnce() {
    ours(300, 10_000);
    var other = scene.aircraft("OTHER", 0, 20).flies(180, 300, 7_000);
    other.heightTo(9_000, 1_500);
    scene.playUntil(130);
    scene.assertSounds().hasSizeLessThanOrEqualTo(1);
  }

  @Test
  void standardTurnOntoOursSoundsHalfAMinuteAhead() {
    var ours = ours(240, 5_000);
    var other = scene.aircraft("OTHER", 2.546, 8).flies(0, 240, 5_000);
    other.at(30).turnsTo(180, -3);
    playUntilWithin(ours, other, 0.1, 125);
    scene.mustHaveSounded(1, 90, ALERT);
  }

  @Test
  void baseTurnOntoOursSoundsHalfAMinuteAhead() {
    var ours = ours(180, 3_000);
    var other = scene.aircraft("OTHER", 1.955, 9.455).flies(180, 180, 3_000);
    other.at(60).turnsTo(270, 3);
    playUntilWithin(ours, other, 0.1, 115);
    scene.mustHaveSounded(1, 80, ALERT);
  }

  @Test
  void shadowerThatTurnsInSoundsPromptly() {
    var ours = ours(300, 8_000);
    var other = scene.aircraft("OTHER", 2, 0).flies(0, 300, 8_000);
    other.at(40).driftsEast(-120);
    playUntilWithin(ours, other, 0.1, 105);
    scene.mustHaveSounded(40, 48, ALERT);
  }

  @Test
  void collisionCourseThatReturnsAfterAvoidanceSoundsAgain() {
    var ours = ours(120, 5_000);
    var other = scene.aircraft("OTHER", 0, 10).flies(180, 120, 5_300);
    other.at(30).driftsEast(42).at(95).driftsEast(-50);
    playUntilWithin(ours, other, 0.1, 155);
    scene.mustHaveSounded(96, 125, ALERT);
  }

  @Test
  void escortThatSlidesOverOursSoundsAgain() {
    var ours = ours(250, 8_000);
    var other = scene.aircraft("OTHER", 0.9, 0).flies(0, 250, 8_250);
    other.at(100).driftsEast(-45);
    playUntilWithin(ours, other, 0.1, 180);
    scene.mustHaveSounded(101, 160, ALERT);
  }

  @Test
  void secondPassOfAnAircraftThatCirclesOurHelicopterSounds() {
    var ours = ours(0, 2_000);
    var other = scene.aircraft("OTHER", 0, 2).flies(180, 100, 2_250);
    other.at(72).turns(3);
    scene.playUntil(200);
    scene.mustHaveSounded(130, 180, ALERT);
    assertThat(ours.leastDistanceNm(other, 200)).isLessThan(0.1);
  }

  @Test
  void strangerThatReturnsFromAGapOnACollisionCourseSounds() {
    var ours = ours(300, 8_000);
    var other = scene.aircraft("OTHER", 2.5, 20).flies(180, 300, 8_000);
    other.at(40).vanishes().at(45).driftsEast(-120).at(70).seenBy(ADSB);
    playUntilWithin(ours, other, 0.1, 125);
    scene.mustHaveSounded(70, 76, ALERT);
  }

  @Test
  void lossOfOursInASilentAlertSounds() {
    var ours = ours(300, 8_000);
    scene.aircraft("OTHER", 2.5, 20).flies(180, 300, 8_000);
    ours.at(60).vanishes();
    scene.playUntil(140);
    scene.mustHaveSounded(61, 130, "OWN_AIRCRAFT_LOST.*HAWK1");
  }

  @Test
  void lossOfAShadowerSounds() {
    ours(300, 8_000);
    var other = scene.aircraft("OTHER", 2, 0).flies(0, 300, 8_000);
    other.at(30).vanishes();
    scene.playUntil(100);
    scene.mustHaveSounded(31, 100, "CONTACT_LOST.*OTHER");
  }

  @Test
  void lossOfAStrangerThatIsTurningBackSounds() {
    var ours = ours(120, 3_000);
    var other = scene.aircraft("OTHER", 1.7, 0).flies(60, 180, 3_000);
    other.at(10).turnsTo(300, -3).at(25).vanishes();
    playUntilWithin(ours, other, 1.0, 110);
    scene.mustHaveSounded(1, 25, ALERT + " HAWK1 and OTHER");
    scene.mustHaveSounded(26, 85, "CONTACT_LOST.*OTHER");
  }

  @Test
  void lossOfAStrangerThatWasLastSeenApproachingSounds() {
    ours(300, 8_000);
    var other = scene.aircraft("OTHER", 2, 20).flies(180, 300, 8_000);
    other.at(102).vanishes();
    scene.playUntil(180);
    scene.mustHaveSounded(103, 180, "CONTACT_LOST.*OTHER");
  }

  @Test
  void strangerThatLosesItsHeightAndDescendsSounds() {
    var ours = ours(300, 8_000);
    var other = scene.aircraft("OTHER", 0, 20).flies(180, 300, 10_000);
    other.at(30).sendsHeight(false).heightTo(8_000);
    playUntilWithin(ours, other, 0.1, 125);
    scene.mustHaveSounded(31, 90, ALERT);
  }

  @Test
  void falseVerticalRateHidesNoCollision() {
    var ours = ours(300, 8_000);
    var other = scene.aircraft("OTHER", 0, 20).flies(180, 300, 12_000);
    other.heightTo(4_000, 2_000).claimsVerticalRate(0);
    playUntilWithin(ours, other, 0.1, 125);
    scene.mustHaveSounded(1, 60, ALERT);
  }

  @Test
  void jammedStrangerThatMissesWidelyIsListedInSilence() {
    ours(300, 8_000);
    var other = scene.aircraft("OTHER", 2, 20).flies(180, 300, 8_000);
    other.at(10).hasIntegrity(false);
    scene.playUntil(100);
    scene.mustList(ALERT);
    scene.assertSounds().isEmpty();
  }

  @Test
  void wideMissInTwoFeedsIsSilent() {
    var ours = ours(300, 8_000);
    var other = scene.aircraft("OTHER", 2.5, 20).flies(180, 300, 8_000);
    ours.seenBy(ADSB, RADAR);
    other.seenBy(ADSB, RADAR);
    scene.playUntil(160);
    scene.assertSounds().isEmpty();
  }

  @Test
  void shortGapInAWideMissIsSilent() {
    ours(300, 8_000);
    var other = scene.aircraft("OTHER", 2.5, 20).flies(180, 300, 8_000);
    other.at(50).vanishes().at(62).seenBy(ADSB);
    scene.playUntil(160);
    scene.assertSounds().isEmpty();
  }

  @Test
  void overflightAtAThousandFeetIsSilent() {
    ours(300, 8_000);
    scene.aircraft("OTHER", 0, 10).flies(180, 300, 9_000);
    scene.playUntil(80);
    scene.assertSounds().isEmpty();
  }

  @Test
  void restartKeepsAShadowerSilent() {
    ours(300, 8_000);
    scene.aircraft("OTHER", 2, 0).flies(0, 300, 8_000);
    scene.playUntil(30);
    scene.restartNorth();
    scene.playUntil(80);
    scene.mustNotHaveSounded(1, 80, ALERT);
  }

  @Test
  void restartHidesNoCollisionCourse() {
    var ours = ours(300, 8_000);
    var other = scene.aircraft("OTHER", 2, 0).flies(0, 300, 8_000);
    other.at(40).driftsEast(-120);
    scene.playUntil(38);
    scene.restartNorth();
    playUntilWithin(ours, other, 0.1, 105);
    scene.mustHaveSounded(40, 55, ALERT);
  }

  @Test
  void membersHeadOnSound() {
    var ours = ours(300, 8_000);
    var other = scene.aircraft("HAWK2", 0, 15).flies(180, 300, 8_000);
    scene.north.launches(ours, other);
    playUntilWithin(ours, other, 0.1, 95);
    scene.mustHaveSounded(50, 62, ALERT);
  }

  @Test
  void membersHeadOnSoundIfRadarShowsOneOfThem() {
    var ours = ours(300, 8_000);
    var other = scene.aircraft("HAWK2", 0, 20).flies(180, 300, 8_000);
    other.seenBy(ADSB, RADAR).hasRadarError(0.15).at(30).seenBy(RADAR);
    scene.north.launches(ours, other);
    playUntilWithin(ours, other, 0.1, 125);
    scene.mustHaveSounded(1, 95, ALERT);
  }

  @Test
  void membersHeadOnSoundIfOneReportsBySatellite() {
    var ours = ours(120, 3_000);
    var other = scene.aircraft("HAWK2", 0.3, 10).flies(180, 120, 3_000);
    other.reportsBySatellite(0, 60, 5).at(122).driftsEast(-39);
    scene.north.launches(ours, other);
    playUntilWithin(ours, other, 0.1, 155);
    scene.mustHaveSounded(1, 145, ALERT);
  }

  @Test
  void memberThatDescendsOntoItsLeaderSounds() {
    var ours = ours(300, 8_000);
    var other = scene.aircraft("HAWK2", 0, -0.02).flies(0, 300, 11_000);
    other.at(20).heightTo(6_000, 4_000);
    scene.north.launches(ours, other);
    playUntilWithin(ours, other, 0.1, 75);
    scene.mustHaveSounded(20, 60, ALERT);
  }

  @Test
  void secondApproachToTheLineSoundsHalfAMinuteAhead() {
    scene.agreeOnRiver();
    var ours = scene.aircraft("HAWK1", -4.1, 0).flies(90, 180, 8_000);
    ours.at(60).turnsTo(270, 3).at(220).turnsTo(90, 3);
    scene.north.launches(circle(30).around(-30.05, -2), ours);
    scene.playUntil(410);
    scene.mustHaveSounded(395, 410, "PROXIMITY .*HAWK1 has crossed");
    scene.mustHaveSounded(270, 372, "PROXIMITY .*HAWK1.*River");
  }

  @Test
  void entryIntoOurBlockLongAfterAnAlertSounds() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 0, 3_000);
    var other = scene.aircraft("OTHER", 3.3, 3.5).flies(0, 0, 3_000);
    other.seenBy(RADAR).at(120).driftsEast(-60);
    scene.north.launches(circle(4), ours);
    scene.playUntil(240);
    scene.mustList("^PROXIMITY");
    scene.mustHaveSounded(121, 240, "PROXIMITY .*HAWK1.*radar/2");
  }

  @Test
  void passOutsideSmallMinimaIsLoggedAtItsDistance() {
    scene.set("separation", Map.of("minima", "0.5nm,250ft"));
    ours(300, 3_000);
    scene.aircraft("OTHER", 0.05, 10).flies(180, 300, 3_300);
    scene.playUntil(110);
    assertThat(entry().findings()).doesNotContain(EncounterFinding.INFRINGED);
    assertThat(entry().closestMm()).isBetween(50_000L, 150_000L);
  }

  @Test
  void soundAfterASilentLossIsLoggedWithoutWarningTime() {
    ours(300, 8_000);
    var other = scene.aircraft("OTHER", 2, 0).flies(0, 300, 8_000);
    other.at(60).driftsEast(-120);
    scene.playUntil(130);
    assertThat(entry().warningS()).isIn(null, 0L);
    assertThat(entry().alarms()).isEqualTo(scene.sounds(0, 130, ALERT).size());
    assertThat(entry().acknowledgedS()).isBetween(0L, 2L);
  }

  @Test
  void membersHeadOnSoundIfTheirRadarErrorsDiffer() {
    var ours = ours(300, 8_000);
    var other = scene.aircraft("HAWK2", 0, 20).flies(180, 300, 8_000);
    other.seenBy(ADSB, RADAR).hasRadarError(0.25).at(30).seenBy(RADAR);
    scene.north.launches(ours, other);
    playUntilWithin(ours, other, 0.1, 125);
    scene.mustHaveSounded(1, 95, ALERT);
  }

  @Test
  void turnOntoOursSoundsDuringTheTurn() {
    var ours = ours(240, 5_000);
    var other = scene.aircraft("OTHER", 2.546, 8).flies(0, 240, 5_000);
    other.at(30).turnsTo(180, -3);
    playUntilWithin(ours, other, 0.1, 125);
    scene.mustHaveSounded(30, 70, ALERT);
  }

  @Test
  void trailSoundsAtMostOnceForEachSlowing() {
    ours(140, 3_000);
    var other = scene.aircraft("OTHER", 0, 2).flies(0, 140, 3_000);
    other.at(20).speedTo(110).at(45).speedTo(170).at(70).speedTo(140);
    other.at(100).speedTo(110).at(125).speedTo(170).at(150).speedTo(140);
    other.at(180).speedTo(110).at(205).speedTo(170);
    scene.playUntil(230);
    scene.assertSounds().hasSizeLessThanOrEqualTo(3);
  }
}
