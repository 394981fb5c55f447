package hotline.simulator.sky;

import static hotline.api.view.StripViews.StripState.AIRBORNE;
import static hotline.api.view.StripViews.StripState.LANDED;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;
import static hotline.simulator.sky.SceneFeed.SATELLITE;

import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

/** Scenes in which a slow aircraft of ours is flagged as on the ground, rightly or wrongly. */
@GateTest
class GroundFlagScenesTest extends OwnAircraftScenes {
  private SceneAircraft helicopter(int knots, int feet) {
    return scene.aircraft("HAWK1", 0, 0).flies(0, knots, feet);
  }

  @Test
  void flagInALowHoverWithoutADescentDoesNotHideTheLoss() {
    scene.north.launches(helicopter(60, 1_500).speedTo(5).at(20).onGround(true).at(50).vanishes());
    scene.playUntil(125);
    scene.mustHaveSounded(50, 125, "OWN_AIRCRAFT_LOST");
  }

  @Test
  void flaggedLowHoverThatARadarShowsIsWarnedOfAStranger() {
    scene.north.launches(
        helicopter(60, 1_500).seenBy(ADSB, RADAR).speedTo(0).at(20).onGround(true));
    scene.aircraft("OTHER", 0, 7).flies(180, 240, 1_500).vanishes().at(40).seenBy(ADSB);
    scene.playUntil(75);
    scene.mustHaveSounded(40, 75, Scene.ALERT);
    scene.assertListed("FLIGHT_STATE_DUE").isEmpty();
  }

  @Test
  void flagThatAppearsWhileSlowingToAHoverLandsNothing() {
    scene.north.launches(helicopter(90, 5_000).at(10).speedTo(5, 3).at(20).onGround(true));
    scene.playUntil(60);
    assertStates(AIRBORNE);
  }

  @Test
  void flagInAJammedHoverLandsNothing() {
    scene.north.launches(
        helicopter(60, 5_000).speedTo(5).at(15).hasIntegrity(false).at(40).onGround(true));
    scene.playUntil(70);
    assertStates(AIRBORNE);
  }

  @Test
  void restartDoesNotLandAFlaggedHover() {
    scene.north.launches(helicopter(60, 5_000).speedTo(5).at(20).onGround(true));
    scene.playUntil(40);
    scene.restartNorth();
    scene.playUntil(60);
    assertStates(AIRBORNE);
  }

  @Test
  void verticalClimbThatARadarShowsIsATakeOffDespiteAStuckFlag() {
    var ours = scene.aircraft("HAWK1", 0, 0).isParked().seenBy(ADSB, RADAR);
    scene.north.launches(ours.at(30).speedTo(20).heightTo(2_000, 1_500));
    scene.playUntil(110);
    assertStates(AIRBORNE);
  }

  @Test
  void landingInAFieldAfterALongHoverIsSilent() {
    var ours = helicopter(60, 1_500).speedTo(0).heightTo(1_200, 900);
    scene.north.launches(ours.at(90).onGround(true).at(100).vanishes());
    scene.playUntil(175);
    assertStates(LANDED);
    scene.assertSounds().isEmpty();
  }

  @Test
  void landingOnAMountainIsSilent() {
    var ours = helicopter(60, 7_400).speedTo(0).heightTo(7_000, 900);
    scene.north.launches(ours.at(35).onGround(true).at(65).vanishes());
    scene.playUntil(140);
    assertStates(LANDED);
    scene.assertSounds().isEmpty();
  }

  @Test
  void shutdownRightAfterAMountainLandingIsSilent() {
    var ours = helicopter(60, 7_400).speedTo(0).heightTo(7_000, 900);
    scene.north.launches(ours.at(35).onGround(true).at(43).vanishes());
    scene.playUntil(120);
    scene.assertSounds().isEmpty();
  }

  @Test
  void hopAcrossTheAirfieldEndsInALanding() {
    var ours = scene.aircraft("HAWK1", 0, 0).isParked();
    ours.at(10).onGround(false).speedTo(25).heightTo(600, 600).at(40).speedTo(0).heightTo(500);
    scene.north.launches(ours.at(55).onGround(true));
    scene.playUntil(65);
    assertStates(LANDED);
    scene.assertSounds().isEmpty();
  }

  @Test
  void droneThatVanishesLowBesideItsLaunchSiteSounds() {
    var ours = scene.aircraft("HAWK1", 0, 0).isParked();
    ours.at(10).onGround(false).speedTo(25).heightTo(750, 600).at(60).vanishes();
    scene.north.launches(ours);
    scene.playUntil(135);
    scene.mustHaveSounded(60, 135, "OWN_AIRCRAFT_LOST");
  }

  @Test
  void lateReportFromTheGroundDoesNotLandADepartureThatHasVanished() {
    var ours = scene.aircraft("HAWK1", 0, 0).isParked().reportsBySatellite(5, 180, 60);
    ours.seenBy(ADSB, SATELLITE).at(10).onGround(false).speedTo(120).heightTo(3_000);
    scene.north.launches(ours.at(40).vanishes());
    scene.playUntil(130);
    scene.mustHaveSounded(40, 130, "OWN_AIRCRAFT_LOST");
    scene.assertListed("FLIGHT_STATE_DUE").isEmpty();
  }

  @Test
  void lateReportFromTheApproachIsNoSecondTakeOff() {
    var ours = landing().at(0).reportsBySatellite(5, 180, 70).seenBy(ADSB, SATELLITE);
    scene.north.launches(ours.at(50).vanishes());
    scene.playUntil(140);
    assertStates(LANDED);
    scene.assertSounds().isEmpty();
  }
}
