package hotline.simulator.sky;

import static hotline.api.view.StripViews.StripState.AIRBORNE;
import static hotline.api.view.StripViews.StripState.LANDED;
import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.StripViews.AircraftStrip;
import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

/** Scenes in which several tracks fit one of our aircraft, or its track changes. */
@GateTest
class SuccessionScenesTest extends OwnAircraftScenes {

  @Test
  void leaderWhoVanishesBesideAWingmanWithTheSameSquawkSounds() {
    var leader = cruising("HAWK1", 0).seenBy(RADAR).at(60).vanishes();
    cruising("HAWK2", 1.5).seenBy(RADAR).squawks(leader.squawk());
    scene.north.launches(leader);
    scene.north.entersSquawk(leader);
    scene.playUntil(55);
    assertThat(strips()).filteredOn(each -> each.state() == AIRBORNE).hasSize(2);
    scene.playUntil(160);
    scene.mustHaveSounded(60, 160, "LOST");
  }

  @Test
  void strangerThatWasSeenAllAlongWithOurSquawkDoesNotEndOurLoss() {
    var ours = cruising("HAWK1", 0).at(30).vanishes();
    scene.aircraft("OTHER", 20, 0).flies(0, 300, 31_000).seenBy(RADAR).squawks(ours.squawk());
    scene.north.launches(ours);
    scene.playUntil(240);
    scene.mustHaveSounded(30, 100, "OWN_AIRCRAFT_LOST");
    assertThat(strips()).extracting(AircraftStrip::track).containsExactly(ours.address());
    scene.mustList("OWN_AIRCRAFT_LOST.*HAWK1");
  }

  @Test
  void squawkOfALandedAircraftDoesNotMakeAnAirlinerOurs() {
    var ours = landing().at(50).vanishes();
    scene
        .aircraft("OTHER", 15, -15)
        .flies(0, 420, 33_000)
        .seenBy(RADAR)
        .at(170)
        .squawks(ours.squawk());
    scene.north.launches(ours);
    scene.playUntil(60);
    scene.north.ends(ours);
    scene.playUntil(200);
    assertStates(LANDED);
  }

  @Test
  void spareAircraftAfterAPresumedLandingIsCheckedAgainstTheBlock() {
    scene.north.launches(circle(6), circuit().at(40).heightTo(500, 800).at(90).vanishes());
    scene
        .aircraft("HAWK1", 0, 0)
        .isParked()
        .vanishes()
        .at(160)
        .onGround(false)
        .flies(0, 300, 2_000)
        .seenBy(ADSB);
    scene.playUntil(290);
    scene.mustHaveSounded(200, 290, "OFF_PLAN");
  }

  @Test
  void emergencyAfterARadarGapIsOurs() {
    var ours =
        cruising("HAWK1", 0)
            .seenBy(RADAR)
            .at(30)
            .vanishes()
            .at(55)
            .seenBy(RADAR)
            .hasTrackNumber(3_002)
            .squawks("7700");
    scene.north.launches(ours);
    scene.north.entersSquawk(ours);
    scene.playUntil(130);
    scene.mustHaveSounded(55, 130, "EMERGENCY");
  }

  @Test
  void aircraftInAnEmergencyIsFollowedFromAdsbToARadar() {
    scene.north.launches(
        cruising("HAWK1", 0).at(15).squawks("7700").at(40).vanishes().at(60).seenBy(RADAR));
    scene.south.closes(circle(5).around(0, 22.5));
    scene.playUntil(230);
    scene.mustHaveSounded(100, 230, "^PROXIMITY");
  }

  @Test
  void nearbyStrangerWithOurSquawkDoesNotSilenceOurLoss() {
    var ours = cruising("HAWK1", 0).at(30).vanishes();
    scene.aircraft("OTHER", 8, 0).flies(0, 300, 31_000).seenBy(RADAR).squawks(ours.squawk());
    scene.north.launches(ours);
    scene.playUntil(130);
    scene.mustHaveSounded(30, 130, "OWN_AIRCRAFT_LOST");
  }

  @Test
  void pairWithOneCallsignThatLeavesItsBlockSounds() {
    cruising("HAWK1", 1);
    scene.north.launches(circle(3), cruising("HAWK1", 0));
    scene.playUntil(120);
    scene.mustHaveSounded(30, 120, "OFF_PLAN");
  }
}
