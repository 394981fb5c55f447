package hotline.simulator.sky;

import static hotline.api.view.StripViews.StripState.AIRBORNE;
import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;

import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

/** Scenes in which it is hard to tell whether our aircraft is on the ground. */
@GateTest
class GroundScenesTest extends OwnAircraftScenes {

  @Test
  void lowDepartureThatVanishesOutboundSounds() {
    var ours = scene.aircraft("HAWK1", 0, 0).isParked();
    ours.at(10).onGround(false).speedTo(130).heightTo(2_000, 2_000);
    ours.at(90).heightTo(1_975, 200).at(130).vanishes();
    scene.north.launches(ours);
    scene.playUntil(210);
    scene.mustHaveSounded(130, 210, "OWN_AIRCRAFT_LOST");
  }

  @Test
  void landingAndTaxiingWithoutAGroundFlagIsSilent() {
    var ours = circuit().at(40).heightTo(500, 800).at(110).speedTo(10).turns(0);
    scene.north.launches(ours.at(180).speedTo(0).at(200).vanishes());
    scene.playUntil(280);
    scene.assertSounds().isEmpty();
  }

  @Test
  void stationaryRadarTrackAwayFromAnyAirfieldMayBeAHover() {
    var ours = scene.aircraft("HAWK1", 0, 0).isParked().seenBy(RADAR).at(40).vanishes();
    scene.north.declares(circle(20), ours);
    scene.north.entersSquawk(ours);
    scene.playUntil(120);
    scene.mustHaveSounded(40, 120, "OWN_AIRCRAFT_LOST");
  }

  @Test
  void falseGroundFlagDoesNotLandAHoverThatARadarShows() {
    scene.north.launches(
        scene
            .aircraft("HAWK1", 0, 0)
            .flies(0, 30, 6_000)
            .seenBy(ADSB, RADAR)
            .at(40)
            .onGround(true)
            .at(80)
            .vanishes());
    scene.playUntil(78);
    assertStates(AIRBORNE);
    scene.playUntil(160);
    scene.mustHaveSounded(80, 160, "OWN_AIRCRAFT_LOST");
  }

  @Test
  void secondTakeOffThatLeavesCoverageOnTheRunwayOffersNoEnd() {
    scene.north.launches(landing().at(60).speedTo(150, 6).at(84).vanishes());
    scene.playUntil(200);
    scene.assertListed("FLIGHT_STATE_DUE").isEmpty();
  }

  @Test
  void aircraftThatIsParkedOutsideItsBlockDoesNotDeviate() {
    var ours =
        scene
            .aircraft("HAWK1", 0, 0)
            .isParked()
            .seenBy(ADSB, RADAR)
            .at(30)
            .seenBy(RADAR)
            .at(120)
            .vanishes();
    scene.north.launches(circle(5).around(20, 0), ours);
    scene.playUntil(200);
    scene.assertSounds().isEmpty();
  }
}
