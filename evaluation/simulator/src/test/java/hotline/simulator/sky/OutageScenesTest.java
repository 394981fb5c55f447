package hotline.simulator.sky;

import static hotline.api.view.StripViews.StripState.AIRBORNE;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;

import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

/** Scenes in which a feed or the node fails while our aircraft fly. */
@GateTest
class OutageScenesTest extends OwnAircraftScenes {
  @Test
  void aircraftThatDoesNotReturnWithItsFeedSoundsOnItsOwn() {
    scene.north.launches(cruising("HAWK1", 0), cruising("HAWK2", 10).at(40).vanishes());
    scene.playUntil(15);
    scene.playWithout(ADSB, 100);
    scene.mustHaveSoundedOnly("OWN_AIRCRAFT_LOST.*HAWK2");
    scene.playUntil(180);
    scene
        .assertSounds(101, 180, "")
        .singleElement()
        .matches(each -> each.matches("OWN_AIRCRAFT_LOST.*HAWK2"));
  }

  @Test
  void aircraftThatDoesNotReturnAfterAnOutageAndARestartSoundsOnItsOwn() {
    scene.north.launches(cruising("HAWK1", 0), cruising("HAWK2", 10).at(40).vanishes());
    scene.playUntil(15);
    scene.playWithout(ADSB, 90);
    scene.restartNorth();
    scene.playUntil(165);
    scene
        .assertSounds(110, 165, "")
        .singleElement()
        .matches(each -> each.matches("OWN_AIRCRAFT_LOST.*HAWK2"));
  }

  @Test
  void aircraftThatReturnWithTheirFeedAreSilent() {
    scene.north.launches(
        cruising("HAWK1", 0), cruising("HAWK2", 10).at(90).vanishes().at(125).seenBy(ADSB));
    scene.playUntil(15);
    scene.playWithout(ADSB, 100);
    scene.playUntil(170);
    assertStates(AIRBORNE, AIRBORNE);
    scene.mustNotHaveSounded(101, 170, "");
  }

  @Test
  void aircraftInAnAlertThatDoesNotReturnWithItsFeedSoundsOnItsOwn() {
    scene.north.launches(cruising("HAWK1", 0).at(40).vanishes());
    scene.aircraft("OTHER", 0, 12).flies(180, 300, 15_000);
    scene.playUntil(25);
    scene.playWithout(ADSB, 100);
    scene.playUntil(180);
    scene.mustHaveSounded(101, 180, "OWN_AIRCRAFT_LOST");
  }

  @Test
  void failureOfTheFeedDuringAnApproachIsNoPresumedLanding() {
    scene.north.launches(circuit().at(70).heightTo(500, 800));
    scene.playUntil(120);
    scene.playWithout(ADSB, 200);
    scene.assertListed("EXPECTED_LOSSES").isEmpty();
    scene.mustList("OWN_AIRCRAFT_LOST");
  }

  @Test
  void failureOfOneOfTwoFeedsLosesNoAircraft() {
    scene.north.launches(cruising("HAWK1", 0).seenBy(ADSB, RADAR));
    scene.playUntil(30);
    scene.playWithout(ADSB, 110);
    assertStates(AIRBORNE);
    scene.mustNotHaveSounded(0, 110, "HAWK1");
  }

  @Test
  void emergencyThatBeginsDuringAnOutageSoundsWhenTheFeedReturns() {
    var ours = cruising("HAWK1", 0).at(50).squawks("7700");
    scene.north.launches(ours);
    scene.playUntil(15);
    scene.north.ends(ours);
    scene.playWithout(ADSB, 100);
    scene.playUntil(110);
    scene.mustHaveSounded(100, 110, "EMERGENCY");
  }

  @Test
  void emergencyStaysListedAfterARestartUntilACodeIsReceived() {
    scene.north.launches(
        cruising("HAWK1", 0).at(10).squawks("7700").at(25).squawks("").at(50).squawks("2002"));
    scene.playUntil(25);
    scene.restartNorth();
    scene.playUntil(48);
    scene.mustList("EMERGENCY");
    scene.playUntil(70);
    scene.assertListed("EMERGENCY").isEmpty();
  }

  @Test
  void formationWhoseFlightHasEndedIsSilentAfterARestart() {
    var leader = cruising("HAWK1", 0);
    scene.north.launches(leader, cruising("HAWK2", 0.3));
    scene.playUntil(15);
    scene.north.ends(leader);
    scene.playUntil(30);
    scene.restartNorth();
    scene.playUntil(70);
    scene.assertSounds().isEmpty();
  }

  @Test
  void approachThatEndsJustBeforeARestartInAnEmergencyIsNoPresumedLanding() {
    scene.north.launches(
        circuit().at(70).heightTo(500, 800).at(100).squawks("7700").at(130).vanishes());
    scene.playUntil(140);
    scene.restartNorth();
    scene.playUntil(215);
    scene.assertListed("EXPECTED_LOSSES").isEmpty();
    scene.mustList("OWN_AIRCRAFT_LOST");
  }
}
