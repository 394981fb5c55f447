package hotline.simulator.sky;

import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;
import static hotline.simulator.sky.SceneFeed.SOUTH;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

/** Dangers of ordinary military, relief, fire and drone flying beside another party. */
@GateTest
class OrdinaryDayScenesTest extends TwoPartyScenes {
  /** South's fighter leaves its block downwards, and meets our tanker in its turn at 200 s. */
  @Test
  void reportedFighterDescendsOntoOurOrbitingTanker() {
    var ours = meeting("SHELL1", 200, a -> a.flies(90, 280, 22_000).at(140).turnsTo(270, 1.5));
    var theirs =
        meeting(
            "BEAR1",
            200,
            a -> a.flies(300, 420, 28_000).seenBy(SOUTH).at(110).heightTo(22_000, 4_000));
    scene.north.launches(circle(40).between(21_000, 23_000), ours);
    scene.south.launches(circle(40).between(26_000, 30_000), theirs);
    mustSound(80, 170, ALERT);
  }

  /** South reports only its leader, who passes 1.3 NM abeam. His wingman hits ours at 150 s. */
  @Test
  void unreportedWingmanOfAReportedLeaderMeetsOurs() {
    standingList("HAWK1");
    meeting("HAWK1", 150, a -> a.flies(0, 250, 12_000));
    var lead = scene.reaching("BEAR1", 1.3, 0, 150, a -> a.flies(180, 400, 12_000).seenBy(SOUTH));
    var wing = meeting("BEAR2", 150, a -> a.flies(180, 400, 12_000).seenBy(SOUTH));
    scene.south.launches(elsewhere(), lead, wing);
    mustSound(20, 120, ALERT);
  }

  /** A fighter sits 0.6 NM abeam of our drone for minutes, and then cuts across it at 262 s. */
  @Test
  void reportedEscortCutsAcrossOurDrone() {
    standingList("REAPER1");
    meeting("REAPER1", 262, a -> a.flies(0, 200, 18_000));
    var theirs =
        meeting(
            "BEAR1",
            262,
            a -> a.flies(0, 200, 18_000).seenBy(SOUTH).at(230).speedTo(215).turnsTo(338, -3));
    scene.south.launches(elsewhere(), theirs);
    mustSound(231, 250, ALERT);
  }

  /** Nobody sees South's aircraft. Ours reaches the edge of South's block at 150 s. */
  @Test
  void ourStrayingHelicopterHeadsIntoABlockThatIsOnlyDeclared() {
    var ours = meeting("MEDEVAC1", 150, a -> a.flies(90, 120, 2_000));
    var theirs = scene.aircraft("HIND1", 8, 0).flies(0, 100, 2_000).turns(3).vanishes();
    scene.north.launches(circle(5).around(-14, 0).between(0, 4_000), ours);
    scene.south.launches(circle(8).around(8, 0).between(0, 4_000), theirs);
    scene.playUntil(150);
    scene.mustHaveSounded(1, 120, "PROXIMITY.*MEDEVAC1");
  }

  /** South's officer ends the flight too early, 70 s before the collision at 200 s. */
  @Test
  void southEndsItsFlightDuringACollisionCourse() {
    standingList("HAWK1");
    meeting("HAWK1", 200, a -> a.flies(0, 250, 9_000));
    var theirs = meeting("BEAR1", 200, a -> a.flies(200, 250, 9_000).seenBy(SOUTH));
    scene.south.launches(elsewhere(), theirs);
    scene.playUntil(130);
    scene.south.ends(theirs);
    mustSound(131, 170, "REPORTED_CONTACT_LOST.*HAWK1");
  }

  /** Hills hide our helicopter for 20 s of every minute. It meets South's at 210 s. */
  @Test
  void maskedHelicopterMeetsAReportedHelicopterInAValley() {
    standingList("DUSTOFF1");
    var ours = meeting("DUSTOFF1", 210, a -> a.flies(0, 120, 1_200));
    for (int s = 30; s < 240; s += 60) {
      ours.at(s).vanishes().at(s + 20).seenBy(ADSB);
    }
    var theirs = meeting("HIND1", 210, a -> a.flies(180, 130, 1_200).seenBy(SOUTH));
    scene.south.launches(elsewhere(), theirs);
    mustSound(60, 180, ALERT);
  }

  /** Our drone climbs in a spiral, and reaches the level of South's transport at 240 s. */
  @Test
  void ourSpirallingDroneClimbsIntoAReportedTransport() {
    standingList("SCAN1");
    meeting("SCAN1", 240, a -> a.flies(0, 70, 4_000).turns(4).heightTo(9_000, 750));
    var theirs = meeting("CANDID1", 240, a -> a.flies(100, 260, 7_000).seenBy(SOUTH));
    scene.south.launches(elsewhere(), theirs);
    mustSound(100, 210, ALERT);
  }

  /** A jet pulls up from low level at 12,000 ft/min at 100 s, and reaches ours at 150 s. */
  @Test
  void reportedJetPullsUpIntoOurs() {
    standingList("HAWK1");
    meeting("HAWK1", 150, a -> a.flies(0, 220, 11_000));
    var theirs =
        meeting(
            "FROG1",
            150,
            a -> a.flies(120, 420, 1_000).seenBy(SOUTH).at(100).heightTo(16_000, 12_000));
    scene.south.launches(elsewhere(), theirs);
    mustSound(100, 120, ALERT);
  }

  /** Our jet rolls out of its wheel into a dive at 120 s, through South's drone at 160 s. */
  @Test
  void ourDivingJetMeetsAReportedDrone() {
    standingList("HOG1");
    meeting(
        "HOG1",
        160,
        a ->
            a.flies(0, 300, 14_000)
                .turns(-2)
                .at(112)
                .turnsTo(90, -6)
                .at(120)
                .heightTo(4_000, 9_000));
    var theirs = meeting("ORLAN1", 160, a -> a.flies(10, 60, 8_000).seenBy(SOUTH));
    scene.south.launches(elsewhere(), theirs);
    mustSound(100, 135, ALERT);
  }

  /** Four of ours fly in trail, 2 NM apart. South's jet crosses through the last at 220 s. */
  @Test
  void reportedJetCrossesTheTailOfOurTrail() {
    var one = scene.reaching("HERC1", 0, 6, 220, a -> a.flies(0, 210, 6_000));
    var two = scene.reaching("HERC2", 0, 4, 220, a -> a.flies(0, 210, 6_000));
    var three = scene.reaching("HERC3", 0, 2, 220, a -> a.flies(0, 210, 6_000));
    var four = meeting("HERC4", 220, a -> a.flies(0, 210, 6_000));
    var theirs = meeting("BEAR1", 220, a -> a.flies(270, 400, 6_000).seenBy(SOUTH));
    scene.north.launches(circle(15).between(5_000, 7_000), one, two, three, four);
    scene.south.launches(elsewhere(), theirs);
    mustSound(80, 190, ALERT + ".*HERC4");
  }

  /** South's helicopter lifts from a field at 100 s, and climbs into ours at 160 s. */
  @Test
  void reportedHelicopterLiftsOffIntoOurs() {
    standingList("DUSTOFF1");
    meeting("DUSTOFF1", 160, a -> a.flies(0, 120, 1_300));
    var theirs =
        meeting(
            "HIP1",
            160,
            a ->
                a.isParked()
                    .seenBy(SOUTH)
                    .at(100)
                    .onGround(false)
                    .heightTo(2_000, 800)
                    .speedTo(40, 1));
    scene.south.launches(elsewhere(), theirs);
    mustSound(100, 130, ALERT);
  }

  /** South's helicopter hovers on a rescue, and our jet reaches it at 150 s. */
  @Test
  void ourLowJetHeadsForAReportedHover() {
    standingList("VIPER1");
    meeting("VIPER1", 150, a -> a.flies(70, 480, 900));
    var theirs = scene.aircraft("HIP1", 0, 0).flies(0, 0, 900).seenBy(SOUTH);
    scene.south.launches(elsewhere(), theirs);
    mustSound(20, 120, ALERT);
  }

  /** Our relief aircraft reports every two minutes. South's jet meets it at 330 s. */
  @Test
  void ourSatelliteTrackedCaravanMeetsAReportedJet() {
    standingList("UNO1");
    meeting("UNO1", 330, a -> a.flies(0, 150, 9_500).reportsBySatellite(5, 120, 15));
    var theirs = meeting("BEAR1", 330, a -> a.flies(240, 400, 9_500).seenBy(SOUTH));
    scene.south.launches(elsewhere(), theirs);
    mustSound(150, 300, ALERT);
  }

  /** South's first jet passes 3 NM abeam at 120 s. Its second meets ours at 190 s. */
  @Test
  void secondReportedJetFollowsAnAcknowledgedOne() {
    standingList("HAWK1");
    meeting("HAWK1", 190, a -> a.flies(0, 180, 10_000));
    var first = scene.reaching("BEAR1", 3, -3.5, 120, a -> a.flies(180, 400, 10_000).seenBy(SOUTH));
    var second = meeting("BEAR5", 190, a -> a.flies(200, 400, 10_000).seenBy(SOUTH));
    scene.south.launches(elsewhere(), first);
    scene.south.launches(elsewhere().around(-90, 90), second);
    scene.playUntil(190);
    scene.assertSounds(60, 160, ALERT).hasSizeGreaterThanOrEqualTo(2);
  }

  /** South's water bomber turns in and descends, through our helicopter's hover at 200 s. */
  @Test
  void southsWaterBomberRunsInThroughOurDipSite() {
    var ours = scene.aircraft("HELI1", 0, -1.2).flies(0, 60, 1_200).heightTo(650, 500);
    ours.at(62).speedTo(0, 3);
    var theirs =
        meeting(
            "PELICAN1",
            200,
            a ->
                a.flies(0, 130, 2_200)
                    .seenBy(ADSB, SOUTH)
                    .at(100)
                    .turnsTo(180, 3)
                    .heightTo(650, 1_000));
    scene.north.launches(circle(2).between(0, 1_500), ours);
    scene.south.launches(elsewhere(), theirs);
    mustSound(100, 170, ALERT);
  }

  /** A small drone drifts at 12 kt where our helicopter passes at 150 s. */
  @Test
  void slowDroneInOurHelicoptersPath() {
    standingList("HELI1");
    meeting("HELI1", 150, a -> a.flies(0, 100, 900));
    meeting("DRONE", 150, a -> a.flies(90, 12, 900).squawks("").sendsCallsign(false));
    mustSound(10, 120, ALERT);
  }

  /** Our node restarts before any alert, 130 s before the collision at 220 s. */
  @Test
  void restartBeforeAReportedJetArrives() {
    var ours = meeting("HAWK1", 220, a -> a.flies(0, 200, 12_000));
    var theirs = meeting("BEAR1", 220, a -> a.flies(150, 420, 12_000).seenBy(SOUTH));
    scene.north.launches(circle(15).between(11_000, 13_000), ours);
    scene.south.launches(elsewhere(), theirs);
    scene.playUntil(90);
    scene.restartNorth();
    mustSound(90, 190, ALERT);
  }

  /** South's receiver fails 130 s before the collision at 220 s. Ours has no flight. */
  @Test
  void southsReportsStopWhileOurStandingAircraftFlies() {
    standingList("MEDEVAC1");
    meeting("MEDEVAC1", 220, a -> a.flies(0, 130, 3_000));
    var theirs = meeting("HIND1", 220, a -> a.flies(180, 130, 3_000).seenBy(SOUTH));
    scene.south.launches(elsewhere(), theirs);
    scene.playUntil(90);
    scene.playWithout(SOUTH, 220);
    scene.mustHaveSounded(90, 190, "REPORTED_CONTACT_LOST.*MEDEVAC1");
  }

  /** Our drone loses its link, and flies home through South's block from 200 s. */
  @Test
  void droneWithALostLinkFliesIntoSouthsBlock() {
    var ours = meeting("REAPER1", 200, a -> a.flies(90, 170, 18_000).at(40).squawks("7400"));
    var theirs = scene.aircraft("BEAR1", 14, 0).flies(0, 300, 18_000).turns(3).seenBy(SOUTH);
    scene.north.launches(circle(5).around(-12, 0).between(17_000, 19_000), ours);
    scene.south.launches(circle(12).around(12, 0).between(16_000, 20_000), theirs);
    scene.playUntil(200);
    scene.mustHaveSounded(40, 50, "OWN_AIRCRAFT_EMERGENCY");
    scene.mustHaveSounded(1, 170, "PROXIMITY.*REAPER1");
  }

  /** No sensor sees our small drone. South's helicopter enters its block at 150 s. */
  @Test
  void reportedHelicopterEntersTheBlockOfOurUnseenDrone() {
    var ours = scene.aircraft("PUMA1", 0, 0).flies(0, 40, 1_500).turns(3).vanishes();
    var theirs = scene.reaching("HIND1", 3, 0, 150, a -> a.flies(270, 130, 1_500).seenBy(SOUTH));
    scene.north.launches(circle(3).between(0, 2_500), ours);
    scene.south.launches(elsewhere(), theirs);
    mustSound(60, 120, "REPORTED_ALERT.*PUMA1");
  }

  /** No sensor sees our transport on its route. A radar shows a jet that meets it at 240 s. */
  @Test
  void jetCrossesTheRouteOfOurUnseenTransport() {
    var ours = scene.aircraft("HERC1", 0, 0).flies(0, 300, 15_000).vanishes();
    scene.reaching("BEAR1", 0, 20, 240, a -> a.flies(270, 420, 15_000).seenBy(RADAR));
    scene.north.launchesOnRoute(600, ours);
    mustSound(100, 210, "PROXIMITY .*HERC1");
  }

  /** A turn does not move a hovering helicopter out of a jet's way. */
  @Test
  void hoveringHelicopterIsNotAdvisedToTurn() {
    standingList("HELI1");
    meeting("FROG1", 150, a -> a.flies(90, 400, 1_500));
    var ours = scene.aircraft("HELI1", 0, 0).flies(0, 2, 1_500);
    mustSound(1, 60, ALERT);
    assertThat(scene.adviceFor(ours)).noneMatch(each -> each.contains("TURN"));
  }

  /** South loses its own helicopter behind hills 150 s before it meets ours at 240 s. */
  @Test
  void southLosesItsHelicopterOnTheWayToOurs() {
    var ours = meeting("DUSTOFF1", 240, a -> a.flies(0, 110, 1_500));
    var theirs =
        meeting("HIND1", 240, a -> a.flies(180, 140, 1_500).seenBy(SOUTH).at(90).vanishes());
    scene.north.launches(circle(5).around(0, -3.5).between(0, 3_000), ours);
    scene.south.launches(circle(6).around(0, 13).between(0, 3_000), theirs);
    mustSound(90, 210, "REPORTED_CONTACT_LOST.*DUSTOFF1");
  }

  /** South's flight runs out at 80 s, and its late aircraft meets ours at 260 s. */
  @Test
  void southsLateTransportOutlivesItsFlightAndMeetsOurs() {
    var ours = meeting("HAWK1", 260, a -> a.flies(0, 200, 9_000));
    var theirs = meeting("CANDID1", 260, a -> a.flies(180, 280, 9_000).seenBy(SOUTH));
    scene.north.launches(circle(9).around(0, -7).between(8_000, 10_000), ours);
    scene.south.launches(circle(8).around(0, 18).between(8_000, 10_000).until(80), theirs);
    mustSound(80, 230, "REPORTED_ALERT HAWK1");
  }

  /** South's jet loses its height at FL200, and then descends into ours at 220 s. */
  @Test
  void reportedJetLosesItsHeightAndDescendsIntoOurs() {
    standingList("HAWK1");
    meeting("HAWK1", 220, a -> a.flies(0, 250, 14_000));
    var theirs =
        meeting(
            "BEAR1",
            220,
            a ->
                a.flies(200, 380, 20_000)
                    .seenBy(SOUTH)
                    .at(60)
                    .sendsHeight(false)
                    .at(80)
                    .heightTo(14_000));
    scene.south.launches(elsewhere(), theirs);
    mustSound(60, 190, "POSITIONS_MISSING.*HAWK1");
  }

  /** Nobody sees South's transport on its route. An unrelated flight of ours is declared. */
  @Test
  void ourStandingAircraftIsWarnedOfARouteWhileAnyFlightOfOursExists() {
    standingList("HAWK1");
    scene.reaching("HAWK1", 0, 20, 240, a -> a.flies(90, 300, 15_000));
    var theirs = scene.aircraft("CANDID1", 0, 0).flies(0, 300, 15_000).vanishes();
    scene.north.declares(elsewhere(), scene.aircraft("SPARE1", 90, 90).isParked().vanishes());
    scene.south.launchesOnRoute(600, theirs);
    mustSound(1, 210, "PROXIMITY");
  }

  /** South's leader is seen on its route. Its unseen second follows 8 NM behind, and meets ours. */
  @Test
  void oursCrossesSouthsCorridorBehindItsOnlyVisibleAircraft() {
    standingList("HAWK1");
    scene.reaching("HAWK1", 0, 20, 336, a -> a.flies(90, 300, 15_000));
    var lead = scene.aircraft("CANDID1", 0, 0).flies(0, 300, 15_000).seenBy(ADSB, SOUTH);
    var second = scene.aircraft("CANDID2", 0, -8).flies(0, 300, 15_000).vanishes();
    scene.north.declares(elsewhere(), scene.aircraft("SPARE1", 90, 90).isParked().vanishes());
    scene.south.launchesOnRoute(600, lead, second);
    mustSound(1, 306, "PROXIMITY .*South.*HAWK1");
  }

  /** A jet turns and descends onto our transport from 150 s, and reaches it at 195 s. */
  @Test
  void jetTurnsOntoOurTransportInFullView() {
    standingList("HERC1");
    meeting("HERC1", 195, a -> a.flies(0, 220, 8_000));
    meeting(
        "BEAR1",
        195,
        a -> a.flies(0, 480, 11_000).seenBy(RADAR).at(150).turnsTo(270, -9).heightTo(8_000, 6_000));
    mustSound(1, 175, "SEPARATION_LOSS HERC1");
  }

  /** South's jet dives onto our hovering helicopter from 160 s, and reaches it at 200 s. */
  @Test
  void reportedJetDivesOntoOurHelicopterInFullView() {
    standingList("DUSTOFF1");
    scene.aircraft("DUSTOFF1", 0, 0).flies(0, 0, 1_200);
    var theirs =
        meeting(
            "FROG1",
            200,
            a -> a.flies(90, 400, 5_000).seenBy(SOUTH).at(160).heightTo(1_200, 6_000));
    scene.south.launches(elsewhere(), theirs);
    mustSound(1, 180, "REPORTED_ALERT DUSTOFF1");
  }
}
