package hotline.simulator.sky;

import static hotline.api.view.StripViews.StripState.AIRBORNE;
import static hotline.api.view.StripViews.StripState.NOT_SEEN;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;
import static hotline.simulator.sky.SceneFeed.SECOND_RADAR;

import hotline.api.request.StripRequest;
import hotline.api.request.TrafficRequest;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Scenes in which one of our aircraft disappears from a feed. */
@GateTest
class AircraftLossScenesTest extends OwnAircraftScenes {
  @Test
  void secondLossSoundsAgain() {
    scene.north.launches(
        cruising("HAWK1", 0).at(10).vanishes().at(90).seenBy(ADSB).at(110).vanishes());
    scene.playUntil(105);
    scene.assertListed("OWN_AIRCRAFT_LOST").isEmpty();
    scene.playUntil(190);
    scene.assertSounds(0, 190, "OWN_AIRCRAFT_LOST").hasSize(2);
  }

  @Test
  void wingmanWhoTakesOverTheSquawkDoesNotHideTheLeadersLoss() {
    var leader = cruising("HAWK1", 0).at(30).vanishes();
    scene.north.launches(leader, cruising("HAWK2", 1).at(40).squawks(leader.squawk()));
    scene.north.entersCallsignAndSquawk(leader);
    scene.playUntil(110);
    scene.mustList("OWN_AIRCRAFT_LOST.*HAWK1");
  }

  @Test
  void memberWhoIsRemovedInFlightStillSoundsWhenLost() {
    var leader = cruising("HAWK1", 0);
    scene.north.launches(leader, cruising("HAWK2", 10).at(30).vanishes());
    scene.playUntil(15);
    scene.north.submits(
        new TrafficRequest.FlownBy(
            scene.north.flightId(leader), "HAWK1", null, null, null, List.of()));
    scene.playUntil(110);
    scene.mustHaveSounded(30, 110, "OWN_AIRCRAFT_LOST.*HAWK2");
  }

  @Test
  void steepDescentAtTheAirfieldSounds() {
    scene.north.launches(circuit().at(70).heightTo(500, 4_000).at(88).vanishes());
    scene.playUntil(165);
    scene.mustHaveSounded(88, 165, "OWN_AIRCRAFT_LOST");
  }

  @Test
  void goAroundThatVanishesSounds() {
    scene.north.launches(
        circuit().at(60).heightTo(500, 800).at(100).heightTo(3_000, 1_500).at(115).vanishes());
    scene.playUntil(190);
    scene.mustHaveSounded(115, 190, "OWN_AIRCRAFT_LOST");
  }

  @Test
  void stoppingTheOnlyFeedKeepsTheAircraftListed() {
    scene.north.launches(cruising("HAWK1", 0).at(20).vanishes());
    scene.playUntil(20);
    scene.north.submits(new TrafficRequest.RunFeed("adsb", false));
    scene.playUntil(110);
    assertStates(NOT_SEEN);
    scene.mustList("HAWK1");
  }

  @Test
  void changeOfCallsignInFlightKeepsTheWatch() {
    var ours = cruising("HAWK1", 0).at(30).vanishes();
    scene.north.launches(ours);
    scene.playUntil(15);
    scene.north.submits(
        new TrafficRequest.FlownBy(scene.north.flightId(ours), "HAWK9", null, null, null));
    scene.playUntil(110);
    scene.mustHaveSounded(30, 110, "OWN_AIRCRAFT_LOST.*HAWK1");
  }

  @Test
  void releasedAircraftThatReappearsInItsFlightIsWatchedAgain() {
    scene.north.launches(
        cruising("HAWK1", 0).at(10).vanishes().at(100).seenBy(ADSB).at(120).vanishes());
    scene.playUntil(85);
    scene.north.submits(
        new StripRequest.Release(List.of(strips().getFirst().number()), "duty", "Ann"));
    scene.playUntil(200);
    scene.mustHaveSounded(120, 200, "OWN_AIRCRAFT_LOST");
  }

  @Test
  void gapThatEndsInTwoRadarsIsSilent() {
    scene.north.launches(cruising("HAWK1", 0).at(20).vanishes().at(45).seenBy(RADAR, SECOND_RADAR));
    scene.playUntil(120);
    assertStates(AIRBORNE);
    scene.assertSounds().isEmpty();
  }

  @Test
  void pairThatPassesFromAdsbToARadarKeepsBothStrips() {
    scene.north.launches(
        cruising("HAWK1", 0).at(20).seenBy(RADAR),
        cruising("HAWK2", 0.3).at(20).seenBy(RADAR).at(90).vanishes());
    scene.playUntil(170);
    scene.mustHaveSoundedOnly("OWN_AIRCRAFT_LOST.*HAWK2");
  }

  @Test
  void levelDepartureThatVanishesOutboundSounds() {
    var ours = scene.aircraft("HAWK1", 0, 0).isParked();
    ours.at(10).onGround(false).speedTo(130).heightTo(2_000, 2_000).at(130).vanishes();
    scene.north.launches(ours);
    scene.playUntil(210);
    scene.mustHaveSounded(130, 210, "OWN_AIRCRAFT_LOST");
  }
}
