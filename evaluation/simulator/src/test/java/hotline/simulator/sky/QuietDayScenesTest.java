package hotline.simulator.sky;

import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;
import static hotline.simulator.sky.SceneFeed.SLOW_RADAR;
import static hotline.simulator.sky.SceneFeed.SOUTH;

import hotline.testkit.GateTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ordinary flying beside another party, in which little or nothing may sound. */
@GateTest
class QuietDayScenesTest extends TwoPartyScenes {
  @BeforeEach
  void countTheBackstopsSoundsToo() {
    scene.includeBackstop();
  }

  /** A member joins our tanker from 1,000 ft below, with 40 kt of overtake. */
  @Test
  void joinOfAMemberDoesNotSoundTheBackstop() {
    var tanker = scene.aircraft("SHELL1", 0, 0).flies(0, 300, 22_000);
    var jet = scene.aircraft("VIPER1", 0, -1).flies(0, 340, 21_000);
    jet.at(20).heightTo(21_950, 1_000).at(76).speedTo(300, 2);
    scene.north.launches(circle(60).between(20_000, 24_000), tanker, jet);
    scene.playUntil(110);
    scene.mustNotHaveSounded(1, 110, "BACKSTOP");
  }

  /** Both parties orbit over one town, in blocks that are properly stacked. */
  @Test
  void stackedOrbitsOfBothPartiesAreSilent() {
    var ours = scene.aircraft("VIPER1", -3, 0).flies(0, 350, 25_000).turns(1.5).seenBy(ADSB, RADAR);
    var theirs =
        scene.aircraft("BEAR1", 3, 0).flies(0, 320, 21_000).turns(-1.2).seenBy(SOUTH, RADAR);
    scene.north.launches(circle(20).between(24_000, 26_000), ours);
    scene.south.launches(circle(20).between(20_000, 22_000), theirs);
    soundsAtMost(0, 480);
  }

  /** A receiver with its own flight joins 1,000 ft below the tanker, and then climbs to it. */
  @Test
  void plannedJoinWithOurTankerSoundsAtMostTwice() {
    var tanker = scene.aircraft("SHELL1", 0, 0).flies(0, 300, 22_000);
    var jet = scene.aircraft("VIPER1", 0, -3).flies(0, 360, 21_000);
    jet.at(150).speedTo(312, 2).at(200).heightTo(21_950, 1_000).at(235).speedTo(300, 1);
    scene.north.launches(circle(60).between(20_000, 24_000), tanker);
    scene.north.launches(circle(60).between(20_000, 24_000), jet);
    soundsAtMost(2, 400);
  }

  /** South's transport sinks out of its receiver's coverage on final approach, 40 NM from ours. */
  @Test
  void southsLandingFarAwayIsSilent() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 200, 9_000).turns(1.5);
    var theirs = scene.aircraft("CANDID1", 40, 0).flies(0, 140, 2_500).seenBy(SOUTH);
    theirs.heightTo(500, 750).at(160).onGround(true).speedTo(0).at(220).vanishes();
    scene.north.launches(circle(10).between(8_000, 10_000), ours);
    scene.south.launches(circle(12).around(40, 0).between(0, 5_000), theirs);
    soundsAtMost(0, 330);
  }

  /** South activates its flight before the crew switches on, and departs 40 NM from ours. */
  @Test
  void southsDepartureFarAwayIsSilent() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 200, 9_000).turns(1.5);
    var theirs = scene.aircraft("CANDID1", 40, 0).isParked().vanishes();
    theirs.at(120).seenBy(SOUTH).at(150).speedTo(160, 4).at(185).onGround(false);
    theirs.heightTo(4_000, 2_000);
    scene.north.launches(circle(10).between(8_000, 10_000), ours);
    scene.south.launches(circle(12).around(40, 0).between(0, 5_000), theirs);
    soundsAtMost(0, 300);
  }

  /** Hills hide our helicopter for 20 s of every minute, and nobody else flies. */
  @Test
  void briefTerrainMaskingSoundsAtMostOnce() {
    var ours = scene.aircraft("DUSTOFF1", 0, -6).flies(0, 120, 1_200);
    for (int s = 30; s < 400; s += 60) {
      ours.at(s).vanishes().at(s + 20).seenBy(ADSB);
    }
    scene.north.launches(circle(15).between(0, 3_000), ours);
    soundsAtMost(1, 400);
  }

  /** One flight works a fire: a spotter orbits 1,500 ft above two helicopters in a circuit. */
  @Test
  void fireStackOfOneFlightIsSilent() {
    var spotter = scene.aircraft("BIRDDOG1", -1.2, 0).flies(0, 120, 3_500).turns(1.6);
    var one = scene.aircraft("HELI1", -0.6, 0).flies(0, 70, 2_000).turns(1.9);
    var two = scene.aircraft("HELI2", 0.6, 0).flies(180, 70, 2_000).turns(1.9);
    scene.north.launches(circle(5).between(0, 5_000), spotter, one, two);
    soundsAtMost(0, 420);
  }

  /** Three of our fire aircraft are on the standing list, and orbit 1,000 ft apart. */
  @Test
  void fireStackOfTheStandingListIsSilent() {
    standingList("BIRDDOG1", "TANKER1", "HELI1");
    scene.aircraft("BIRDDOG1", -1.2, 0).flies(0, 120, 4_000).turns(1.6);
    scene.aircraft("TANKER1", 1.6, 0).flies(0, 150, 3_000).turns(-1.5);
    scene.aircraft("HELI1", -0.5, 0).flies(0, 70, 2_000).turns(2.2);
    soundsAtMost(0, 420);
  }

  /** Our helicopter dips its bucket three times, and is below coverage for 40 s each time. */
  @Test
  void bucketCircuitsBelowCoverageSoundAtMostOnce() {
    var ours = scene.aircraft("HELI1", 0, 0).flies(0, 70, 1_300).turns(2);
    for (int s = 20; s < 500; s += 180) {
      ours.at(s).heightTo(550, 900).at(s + 25).speedTo(0, 3).at(s + 40).vanishes();
      ours.at(s + 70).heightTo(1_300, 900).speedTo(70, 3).at(s + 80).seenBy(ADSB);
    }
    scene.north.launches(circle(6).between(0, 3_000), ours);
    soundsAtMost(1, 520);
  }

  /** Our relief flight lands 7 NM behind South's transport, on a shared runway. */
  @Test
  void landingBehindSouthOnASharedRunwayIsSilent() {
    standingList("UNO1");
    var theirs = scene.aircraft("CANDID1", 0, -4).flies(0, 140, 1_780).seenBy(ADSB, SOUTH);
    theirs.heightTo(500, 750).at(103).onGround(true).speedTo(15, 4).at(140).turnsTo(90, 10);
    theirs.at(200).speedTo(0);
    var ours = scene.aircraft("UNO1", 0, -11).flies(0, 140, 4_030).heightTo(500, 750);
    ours.at(283).onGround(true).speedTo(0, 4);
    scene.south.launches(elsewhere(), theirs);
    soundsAtMost(0, 350);
  }

  /** Our helicopter lands in a village, shuts down for two minutes, and departs. */
  @Test
  void reliefStopInAVillageIsSilent() {
    var ours = scene.aircraft("UNO2", 0, -3).flies(0, 100, 2_500);
    ours.at(30).heightTo(1_400, 700).at(100).speedTo(0, 4).at(130).onGround(true);
    ours.at(160).vanishes().at(280).seenBy(ADSB).at(310).onGround(false).heightTo(2_500, 700);
    ours.speedTo(100, 2);
    scene.north.launches(circle(15).between(0, 5_000), ours);
    soundsAtMost(0, 400);
  }

  /** Our radar and South both show South's jet in hard turns, 25 NM from ours. */
  @Test
  void southsAerobaticsInRadarAndReportsAreSilent() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 200, 9_000).turns(1.5).seenBy(ADSB, RADAR);
    var theirs = scene.aircraft("BEAR1", 30, 0).flies(0, 400, 15_000).seenBy(SOUTH, RADAR);
    theirs.at(30).turns(9).at(70).turns(-9).heightTo(20_000, 10_000).at(120).turns(0);
    theirs.at(140).turns(8).heightTo(12_000, 12_000).at(220).turns(-5);
    scene.north.launches(circle(8).between(8_000, 10_000), ours);
    scene.south.launches(circle(14).around(30, 0).between(10_000, 25_000), theirs);
    soundsAtMost(0, 300);
  }

  /** The parties pass on opposite courses, 1,000 ft apart, in every feed at once. */
  @Test
  void oppositeTrafficAtTheNextLevelIsSilent() {
    standingList("HAWK1");
    meeting("HAWK1", 150, a -> a.flies(0, 250, 15_000).seenBy(ADSB, RADAR, SLOW_RADAR));
    var theirs =
        meeting("BEAR1", 150, a -> a.flies(180, 350, 16_000).seenBy(SOUTH, RADAR, SLOW_RADAR));
    scene.south.launches(elsewhere(), theirs);
    soundsAtMost(0, 220);
  }

  /** Our pair of helicopters weaves at 0.2 NM on an escort, as members of one flight. */
  @Test
  void weavingHelicopterEscortIsSilent() {
    var lead = scene.aircraft("DUSTOFF1", 0, -6).flies(0, 110, 1_000);
    var wing = scene.aircraft("GUN1", 0.2, -6.25).flies(0, 116, 1_200);
    for (int s = 20; s < 330; s += 80) {
      wing.at(s).turnsTo(338, -5).at(s + 40).turnsTo(22, 5);
    }
    scene.north.launches(circle(15).between(0, 3_000), lead, wing);
    soundsAtMost(0, 330);
  }

  /** Only a slow radar of its own shows South its jet, so each position is up to 12 s old. */
  @Test
  void southsSparsePositionsSoundAtMostThreeTimesInAWidePass() {
    standingList("HAWK1");
    meeting("HAWK1", 200, a -> a.flies(0, 200, 12_000));
    var theirs = scene.reaching("BEAR1", 3, 0, 200, a -> a.flies(180, 250, 12_000).seenBy(SOUTH));
    for (int s = 1; s < 300; s += 12) {
      theirs.at(s).vanishes().at(s + 11).seenBy(SOUTH);
    }
    scene.south.launches(elsewhere(), theirs);
    soundsAtMost(3, 300);
  }
}
