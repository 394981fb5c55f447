package hotline.simulator.sky;

import static hotline.simulator.sky.Scene.ALERT;
import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;
import static hotline.simulator.sky.SceneFeed.SECOND_RADAR;
import static hotline.simulator.sky.SceneFeed.SLOW_RADAR;
import static hotline.simulator.sky.SceneFeed.SOUTH;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Scenes in which a close pass could sound late, or a safe one could sound needlessly. */
@GateTest
class ClosePassScenesTest extends OwnAircraftScenes {
  private SceneAircraft ours(int knots, int feet) {
    scene.set("aircraft", Map.of("ours", List.of("HAWK1")));
    return scene.aircraft("HAWK1", 0, 0).flies(0, knots, feet);
  }

  /** Adds a stranger that passes abeam at 90 s, if our aircraft flies at 300 kt. */
  private SceneAircraft opposite(double missNm, int feet) {
    return scene.aircraft("OTHER", missNm, 15).flies(180, 300, feet);
  }

  /** Checks that the script brings the pair together, and that its alert sounds in a period. */
  private void mustWarn(SceneAircraft ours, SceneAircraft other, int fromS, int toS, int passS) {
    assertThat(ours.leastDistanceNm(other, passS + 5)).as("the scripted miss").isLessThan(0.2);
    scene.playUntil(passS);
    scene.mustHaveSounded(fromS, toS, ALERT);
  }

  private void soundsAtMost(int count, int endS) {
    scene.playUntil(endS);
    scene.assertSounds().hasSizeLessThanOrEqualTo(count);
  }

  @Test
  void strangerWithOurCallsignIsNoMember() {
    var ours = cruising("HAWK1", 0);
    var other =
        scene.aircraft("HAWK1", 0.1, 20).flies(180, 300, 15_300).vanishes().at(15).seenBy(ADSB);
    scene.north.launches(ours, cruising("HAWK2", -20));
    mustWarn(ours, other, 15, 60, 120);
  }

  @Test
  void radarTrackWithOurSquawkIsNoMember() {
    var ours = cruising("HAWK1", 0).seenBy(RADAR);
    var other = opposite(0, 15_300).squawks("2002").vanishes().at(15).seenBy(RADAR);
    scene.north.launches(ours, cruising("HAWK2", -20));
    scene.north.entersSquawk(ours);
    mustWarn(ours, other, 15, 35, 90);
  }

  @Test
  void twoAircraftOfTheStandingListAreNoMembers() {
    scene.set("aircraft", Map.of("ours", List.of("HAWK1", "OTHER")));
    mustWarn(cruising("HAWK1", 0), opposite(0, 15_300), 1, 30, 90);
  }

  @Test
  void formerWingmanInHisOwnFlightIsNoMember() {
    var ours = cruising("HAWK1", 0);
    var other = scene.aircraft("HAWK2", 0, 25).flies(180, 300, 15_300);
    scene.north.launches(ours, other);
    scene.playUntil(10);
    scene.north.ends(ours);
    scene.north.launches(circle(60).from(15), ours);
    scene.north.launches(circle(60).from(15), other);
    mustWarn(ours, other, 10, 90, 150);
  }

  @Test
  void membersOfALaterFlightAreNoMembersYet() {
    var ours = cruising("HAWK1", 0);
    var other = opposite(0, 15_300);
    scene.north.launches(ours);
    scene.north.launches(other);
    scene.north.declares(circle(60).from(14_400).until(18_000), ours, other);
    mustWarn(ours, other, 1, 30, 90);
  }

  @Test
  void secondJammedStrangerSoundsPromptly() {
    ours(300, 8_000);
    scene.aircraft("FIRST", 1.2, 10).flies(180, 300, 8_000).at(3).hasIntegrity(false);
    opposite(0, 8_000).vanishes().at(25).seenBy(ADSB).at(27).hasIntegrity(false);
    scene.playUntil(90);
    scene.mustHaveSounded(25, 35, ALERT + ".*OTHER");
  }

  @Test
  void secondReportedAircraftSoundsPromptly() {
    var ours = cruising("HAWK1", 0);
    var other = opposite(0, 15_000).vanishes().at(25).seenBy(SOUTH);
    scene.north.launches(ours);
    scene.south.launches(scene.aircraft("BEAR1", 3, 14).flies(180, 300, 15_000).seenBy(SOUTH));
    scene.south.launches(other);
    scene.playUntil(40);
    scene.mustHaveSounded(25, 40, "REPORTED_ALERT.*too close");
  }

  @Test
  void jetWithAStuckGroundFlagSounds() {
    mustWarn(ours(300, 3_000), opposite(0, 3_000).onGround(true), 1, 30, 90);
  }

  @Test
  void lightAircraftWhoseGroundFlagSticksInFlightSounds() {
    mustWarn(
        ours(110, 3_000),
        scene.aircraft("OTHER", 0, 9).flies(180, 90, 3_000).at(10).onGround(true),
        1,
        102,
        162);
  }

  @Test
  void ourHoverWithAFalseGroundFlagIsWarned() {
    var ours = ours(60, 3_000).speedTo(0).at(15).onGround(true).at(0).seenBy(ADSB, RADAR);
    mustWarn(
        ours,
        scene.aircraft("OTHER", 0, 10).flies(180, 300, 3_000).vanishes().at(40).seenBy(ADSB),
        40,
        60,
        120);
  }

  @Test
  void climbFromDirectlyBelowSounds() {
    mustWarn(
        ours(250, 8_000),
        scene.aircraft("OTHER", 0, 0).flies(0, 250, 6_000).at(20).heightTo(9_000, 1_500),
        20,
        40,
        100);
  }

  @Test
  void levelBustSoundsPromptly() {
    mustWarn(ours(300, 8_000), opposite(0, 9_000).at(50).heightTo(8_000, 1_500), 50, 60, 90);
  }

  @Test
  void diveToOurLevelInASlowRadarSounds() {
    mustWarn(
        ours(300, 3_000), opposite(0, 11_000).seenBy(SLOW_RADAR).heightTo(3_000, 6_000), 1, 60, 90);
  }

  @Test
  void accelerationFromTrailSounds() {
    mustWarn(
        ours(250, 8_000),
        scene.aircraft("OTHER", 0, -3).flies(0, 250, 8_000).at(20).speedTo(450),
        20,
        45,
        94);
  }

  @Test
  void radarTrackThatOvertakesWithTheVfrCodeSounds() {
    mustWarn(
        ours(100, 3_000).squawks("7000"),
        scene.aircraft("OTHER", 0, -0.6).flies(0, 125, 3_000).squawks("7000").seenBy(RADAR),
        1,
        50,
        86);
  }

  @Test
  void primaryTrackThatAppearsBehindOursSounds() {
    mustWarn(
        ours(100, 3_000),
        scene
            .aircraft("OTHER", 0, -0.8)
            .flies(0, 130, 3_000)
            .squawks("")
            .sendsHeight(false)
            .vanishes()
            .at(20)
            .seenBy(RADAR),
        20,
        65,
        96);
  }

  @Test
  void imminentCollisionSoundsAgainAfterOursHasChangedFeeds() {
    mustWarn(ours(300, 8_000).at(30).seenBy(RADAR), opposite(0, 8_000), 55, 70, 90);
  }

  @Test
  void strangerThatLosesItsPositionOnACollisionCourseSounds() {
    ours(300, 8_000);
    scene.aircraft("OTHER", 0, 25).flies(180, 300, 8_000).at(15).sendsPosition(false);
    scene.playUntil(150);
    scene.mustHaveSounded(1, 90, "CONTACT_LOST.*OTHER");
  }

  @Test
  void holdingAThousandFeetApartIsSilent() {
    ours(220, 8_000).turns(3);
    scene.aircraft("OTHER", 2, 0).flies(0, 220, 9_000).turns(-3);
    soundsAtMost(0, 130);
  }

  @Test
  void steadyEscortOnRadarDoesNotKeepSounding() {
    ours(250, 8_000);
    scene.aircraft("OTHER", 0.4, 0).flies(0, 250, 8_000).seenBy(RADAR);
    soundsAtMost(2, 200);
  }

  @Test
  void steadyMembersOnRadarAreSilent() {
    scene.north.launches(
        cruising("HAWK1", 0).at(15).seenBy(RADAR),
        cruising("HAWK2", 0.3).at(15).seenBy(SECOND_RADAR));
    soundsAtMost(0, 150);
  }

  /** Launches three aircraft in echelon, which a stranger passes head-on at a little over 1 NM. */
  private void passOurFormationIn(SceneArea block) {
    scene.north.launches(
        block,
        cruising("HAWK1", 0),
        scene.aircraft("HAWK2", -0.1, -0.4).flies(0, 300, 15_000),
        scene.aircraft("HAWK3", -0.2, -0.8).flies(0, 300, 15_000));
    scene.aircraft("OTHER", 1.15, 17).flies(180, 300, 15_000);
  }

  /** The alerts take the place of the area's sound, and the last member's comes 2 s later. */
  @Test
  void intruderThatPassesOurFormationSoundsAsItsAlertsAreRaised() {
    passOurFormationIn(SceneArea.circle(60));
    scene.playUntil(70);
    scene.assertSounds(0, 10, ALERT).hasSizeBetween(1, 2);
    scene.mustNotHaveSounded(0, 10, "^PROXIMITY");
    scene.mustNotHaveSounded(11, 70, "");
  }

  @Test
  void strangerThatPassesOurFormationSoundsOnceAheadAndForEachLoss() {
    passOurFormationIn(SceneArea.circle(3).around(-40, 0));
    scene.playUntil(115);
    scene.assertSounds(0, 70, ALERT).hasSize(1);
    scene.assertSounds(71, 115, ALERT).hasSizeBetween(1, 3);
  }

  @Test
  void overflightOfATaxiingAircraftIsSilent() {
    ours(140, 900);
    scene.aircraft("OTHER", 0.2, 2).isParked().speedTo(15).seenBy(ADSB, RADAR);
    soundsAtMost(0, 70);
  }

  @Test
  void overflightOfATakeOffRunIsSilent() {
    ours(250, 12_000);
    scene
        .aircraft("OTHER", 0, 3)
        .isParked()
        .at(5)
        .speedTo(165)
        .at(38)
        .onGround(false)
        .heightTo(3_000);
    soundsAtMost(0, 70);
  }
}
