package hotline.simulator.sky;

import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.RADAR;
import static hotline.simulator.sky.SceneFeed.SOUTH;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.EncounterViews.EncounterKind;
import hotline.testkit.GateTest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenes of both parties: dangers that must sound, flights that must be quiet, and advice. */
@GateTest
class SharedSkyScenesTest extends TwoPartyScenes {
  /** Nobody sees South's transport, which flies its declared route. Ours meets it at 240 s. */
  @Test
  void ourStandingAircraftMeetsAnUnseenTransportOnItsRoute() {
    standingList("HAWK1");
    scene.reaching("HAWK1", 0, 20, 240, a -> a.flies(90, 300, 15_000));
    var theirs = scene.aircraft("CANDID1", 0, 0).flies(0, 300, 15_000).vanishes();
    scene.south.launchesOnRoute(600, theirs);
    mustSound(1, 210, "PROXIMITY .*South.*HAWK1");
  }

  /** Our flight was ended early, but its aircraft still flies. South's reports stop at 90 s. */
  @Test
  void southsReportsStopAfterOurFlightWasEndedInTheAir() {
    var ours = meeting("HAWK1", 260, a -> a.flies(0, 200, 9_000));
    var theirs = meeting("BEAR1", 260, a -> a.flies(180, 300, 9_000).seenBy(SOUTH));
    scene.north.launches(circle(20).between(8_000, 10_000), ours);
    scene.south.launches(elsewhere(), theirs);
    scene.playUntil(60);
    scene.north.ends(ours);
    scene.playUntil(90);
    scene.playWithout(SOUTH, 260);
    scene.mustHaveSounded(90, 230, "POSITIONS_MISSING.*No longer reported");
  }

  /** We have closed an area for firing. South's jet, which only South reports, enters at 150 s. */
  @Test
  void reportedJetHeadsIntoOurKeepOut() {
    var theirs = scene.reaching("BEAR1", 5, 0, 150, a -> a.flies(270, 360, 8_000).seenBy(SOUTH));
    scene.south.launches(elsewhere(), theirs);
    scene.north.closes(circle(5).between(0, 20_000));
    mustSound(60, 160, "REPORTED_ALERT.*our keep-out.*South");
  }

  /** South's three fly stepped down by 450 ft. The leader clears ours, and the third does not. */
  @Test
  void lowestOfSouthsSteppedFormationMeetsOurs() {
    var ours = meeting("HAWK1", 180, a -> a.flies(0, 250, 12_000));
    var lead = scene.reaching("BEAR1", 0, -0.6, 180, a -> a.flies(180, 350, 12_950).seenBy(SOUTH));
    var two = scene.reaching("BEAR2", 0, -0.3, 180, a -> a.flies(180, 350, 12_500).seenBy(SOUTH));
    var three = meeting("BEAR3", 180, a -> a.flies(180, 350, 12_050).seenBy(SOUTH));
    scene.north.launches(circle(15).between(11_800, 12_200), ours);
    scene.south.launches(elsewhere(), lead, two, three);
    mustSound(1, 150, "POSITIONS_MISSING.*HAWK1");
  }

  /**
   * South's positions have been incomplete since a distant pair split up. The wingman of a second
   * pair leaves his leader at 200 s, and descends into ours at 320 s.
   */
  @Test
  void secondWingmanSplitsOffAfterIncompletePositionsWereAcknowledged() {
    var ours = meeting("HAWK1", 320, a -> a.flies(0, 150, 9_000));
    var farLead = scene.aircraft("FROG1", 80, 80).flies(0, 200, 9_000).seenBy(SOUTH);
    var farWing = scene.aircraft("FROG2", 83, 80).flies(0, 200, 9_000).seenBy(SOUTH);
    var lead = scene.reaching("BEAR1", 0.2, 0, 320, a -> a.flies(180, 300, 15_000).seenBy(SOUTH));
    var wing =
        meeting(
            "BEAR2",
            320,
            a -> a.flies(180, 300, 15_000).seenBy(SOUTH).at(200).heightTo(9_000, 4_000));
    scene.north.launches(circle(15).between(8_000, 10_000), ours);
    scene.south.launches(elsewhere(), farLead, farWing);
    scene.south.launches(elsewhere().around(-90, 90), lead, wing);
    mustSound(200, 290, "POSITIONS_MISSING.*HAWK1");
  }

  /** No sensor sees our drone. A jet without a transponder enters its block at 150 s. */
  @Test
  void primaryOnlyJetEntersTheBlockOfOurUnseenDrone() {
    var ours = scene.aircraft("SCAN1", -0.3, 0).flies(0, 60, 6_000).turns(3).vanishes();
    scene.reaching(
        "BEAR1",
        3,
        0,
        150,
        a -> a.flies(270, 400, 6_000).seenBy(RADAR).squawks("").sendsHeight(false));
    scene.north.launches(circle(3).between(0, 8_000), ours);
    mustSound(1, 150, "PROXIMITY .*SCAN1");
  }

  /** Each orbits at FL200 in its own block. The blocks are 6 NM apart, so nothing conflicts. */
  @Test
  void orbitsInNeighbouringBlocksSoundAtMostOnce() {
    var ours = scene.aircraft("VIPER1", -12.2, 0).flies(0, 360, 20_000).turns(1.5);
    var theirs = scene.aircraft("BEAR1", 12.2, 0).flies(0, 360, 20_000).turns(-1.5).seenBy(SOUTH);
    scene.north.launches(circle(5).around(-8.4, 0).between(19_000, 21_000), ours);
    scene.south.launches(circle(5).around(8.4, 0).between(19_000, 21_000), theirs);
    soundsAtMost(1, 600);
  }

  /** South's pair practises crossing turns in its own block, 45 NM from ours, under our radar. */
  @Test
  void southsTrainingPairFarAwaySoundsAtMostOnce() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 200, 9_000).turns(1.5);
    var lead = scene.aircraft("BEAR1", 44.5, -12).flies(0, 300, 18_000).seenBy(SOUTH, RADAR);
    var wing = scene.aircraft("BEAR2", 45.5, -12).flies(0, 300, 18_300).seenBy(SOUTH, RADAR);
    for (int s = 40; s < 300; s += 140) {
      lead.at(s).turnsTo(25, 5).at(s + 28).turnsTo(0, -5);
      wing.at(s).turnsTo(335, -5).at(s + 28).turnsTo(0, 5);
      lead.at(s + 70).turnsTo(335, -5).at(s + 98).turnsTo(0, 5);
      wing.at(s + 70).turnsTo(25, 5).at(s + 98).turnsTo(0, -5);
    }
    scene.north.launches(circle(8).between(8_000, 10_000), ours);
    scene.south.launches(circle(18).around(45, 0).between(15_000, 22_000), lead, wing);
    soundsAtMost(1, 320);
  }

  /** South's pair opens to a tactical spread of 2 NM inside its block, 50 NM from ours. */
  @Test
  void southsTacticalSpreadFarAwayIsSilent() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 200, 9_000).turns(1.5);
    var lead = scene.aircraft("BEAR1", 50, -12).flies(0, 360, 20_000).seenBy(SOUTH);
    var wing = scene.aircraft("BEAR2", 50.3, -12).flies(0, 360, 20_000).seenBy(SOUTH);
    wing.at(40).turnsTo(20, 3).at(90).turnsTo(0, -3);
    scene.north.launches(circle(10).between(8_000, 10_000), ours);
    scene.south.launches(circle(20).around(50, 0).between(18_000, 22_000), lead, wing);
    soundsAtMost(0, 240);
  }

  /** Our helicopter follows South's to a shared pad at 3 NM. South's lands normally at 100 s. */
  @Test
  void southsNormalLandingAheadOfOursIsNoLostContact() {
    standingList("UNO1");
    var theirs = scene.aircraft("HIP1", 0, -2).flies(0, 80, 1_400).seenBy(SOUTH);
    theirs.heightTo(500, 550).at(80).speedTo(0, 4).at(100).onGround(true);
    scene.aircraft("UNO1", 0, -5.5).flies(0, 80, 1_400).at(60).heightTo(700, 300);
    scene.south.launches(elsewhere(), theirs);
    scene.playUntil(190);
    scene.mustNotHaveSounded(100, 190, "LOST");
  }

  /** Our distant radar shows South's orbiting jet 0.9 NM from where South reports it. */
  @Test
  void southsJetInABiasedRadarRaisesNoAlertAgainstItself() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 200, 9_000).turns(1.5);
    var theirs = scene.aircraft("BEAR1", 45, 0).flies(0, 300, 18_000).turns(2);
    theirs.seenBy(SOUTH, RADAR).hasRadarError(0.9);
    scene.north.launches(circle(8).between(8_000, 10_000), ours);
    scene.south.launches(circle(12).around(45, 0).between(15_000, 22_000), theirs);
    soundsAtMost(0, 360);
  }

  /** A member of the tanker's flight overtakes by 40 kt, and climbs the last 1,000 ft. */
  @ParameterizedTest
  @ValueSource(ints = {1_000, 2_000})
  void memberThatJoinsOurTankerFromBelowIsSilent(int climbFpm) {
    var tanker = scene.aircraft("SHELL1", 0, 0).flies(0, 300, 22_000);
    var jet = scene.aircraft("VIPER1", 0, -1.05).flies(0, 340, 21_000);
    jet.at(85 - 57_000 / climbFpm).heightTo(21_950, climbFpm).at(85).speedTo(300, 4);
    scene.north.launches(circle(60).between(20_000, 24_000), tanker, jet);
    soundsAtMost(0, 120);
  }

  /**
   * On its second lap, South's jet rolls out towards ours, which rolls out too. They meet at 384 s.
   */
  @Test
  void secondLapThatBecomesACollisionCourseSounds() {
    standingList("VIPER1");
    scene.aircraft("VIPER1", -12.2, 0).flies(0, 360, 20_000).turns(1.5).at(300).turns(0);
    var theirs = scene.aircraft("BEAR1", 12.2, 0).flies(0, 360, 20_000).turns(-1.5).seenBy(SOUTH);
    theirs.at(300).turns(0);
    scene.south.launches(elsewhere(), theirs);
    mustSound(280, 320, ALERT);
  }

  /** South's split pair passes 4,000 ft above our unseen drone's block from 100 s. */
  @Test
  void incompletePositionsSoundNearTheFlightOfOurUnseenDrone() {
    var ours = scene.aircraft("SCAN1", 0, 0).flies(0, 60, 6_000).vanishes();
    var lead = scene.aircraft("BEAR1", 30, 0).flies(270, 400, 12_000).seenBy(SOUTH);
    var wing = scene.aircraft("BEAR2", 30, 3).flies(270, 400, 12_000).seenBy(SOUTH);
    scene.north.launches(circle(3).between(0, 8_000), ours);
    scene.south.launches(elsewhere(), lead, wing);
    scene.playUntil(150);
    scene.assertSounds(90, 150, "POSITIONS_MISSING.*incomplete.*SCAN1").hasSize(1);
    scene.mustHaveSoundedOnly("POSITIONS_MISSING.*SCAN1");
  }

  @Test
  void primaryOnlyJetThatLeavesTheBlockOfOurUnseenDroneIsNoLostContact() {
    var ours = scene.aircraft("SCAN1", 0, 0).flies(0, 60, 6_000).vanishes();
    scene
        .aircraft("BEAR1", 4, 0)
        .flies(270, 400, 6_000)
        .seenBy(RADAR)
        .squawks("")
        .sendsHeight(false);
    scene.north.launches(circle(2).between(0, 8_000), ours);
    scene.playUntil(90);
    scene.mustHaveSounded(1, 30, "^PROXIMITY");
    scene.assertListed("LOST").isEmpty();
  }

  /** The preview of a keep-out shows no reported aircraft, so the officer has not seen this one. */
  @Test
  void reportedAircraftSoundsIfItIsInsideOurKeepOutWhenThatIsSent() {
    scene.south.launches(
        elsewhere(), scene.aircraft("HIP1", 0, 0).flies(0, 60, 2_000).seenBy(SOUTH));
    scene.playUntil(15);
    scene.north.closes(circle(5));
    mustSound(15, 25, "REPORTED_ALERT.*inside our keep-out.*South");
    assertThat(scene.log(EncounterKind.REPORTED_AREA).getFirst().area())
        .isEqualTo("north KEEP OUT");
  }

  /** South's helicopter descends as if to land, but its receiver merely loses it at 40 s. */
  @Test
  void reportedAircraftThatSouthLosesInADescentIsALostContact() {
    standingList("UNO1");
    var theirs = scene.aircraft("HIP1", 0, -2).flies(0, 80, 1_400).seenBy(SOUTH);
    theirs.heightTo(500, 550).at(40).vanishes();
    scene.aircraft("UNO1", 0, -5.5).flies(0, 80, 1_400);
    scene.south.launches(elsewhere(), theirs);
    mustSound(41, 125, "LOST");
  }

  /** A right turn would take ours across the river, 1 NM away. The card must say so. */
  @Test
  void adviceDoesNotTurnOursAcrossTheRiverUnannounced() {
    scene.agreeOnRiver();
    standingList("HAWK1");
    scene.reaching("BEAR1", -1, 0, 150, a -> a.flies(180, 300, 20_000));
    var ours = scene.reaching("HAWK1", -1, 0, 150, a -> a.flies(0, 300, 20_000));
    scene.playUntil(70);
    var alerts = scene.north.api().alerts();
    var card = alerts.alert(alerts.alerts(false).getFirst().number()).orElseThrow();
    assertThat(card.coordinated().stream().flatMap(each -> Stream.ofNullable(each.advice())))
        .filteredOn(each -> each.aircraft().equals(ours.address()))
        .singleElement()
        .matches(
            each -> each.words().toString().contains("RIGHT") == each.lines().contains("River"));
    assertThat(card.advice())
        .filteredOn(each -> !each.lines().isEmpty())
        .singleElement()
        .satisfies(each -> {
          assertThat(each.aircraft()).isEqualTo(ours.address());
          assertThat(each.words().toString()).contains("RIGHT");
          assertThat(each.lines()).containsExactly("River");
        });
  }
}
