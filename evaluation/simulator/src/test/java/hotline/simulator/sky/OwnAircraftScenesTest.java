package hotline.simulator.sky;

import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.RADAR;

import hotline.testkit.GateTest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Scenes in which one of our aircraft is lost, strays or is in trouble. */
@GateTest
class OwnAircraftScenesTest {
  @AutoClose private final Scene scene = new Scene();

  @Test
  void vanishingInFlightSoundsOnce() {
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).at(40).vanishes());
    scene.playUntil(130);
    scene.mustHaveSoundedOnly("OWN_AIRCRAFT_LOST.*HAWK1");
    scene.mustHaveSounded(40, 130, "OWN_AIRCRAFT_LOST.*HAWK1");
  }

  @Test
  void vanishingWingmanSounds() {
    scene.north.launches(
        scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000),
        scene.aircraft("HAWK2", 0.5, 0).flies(0, 300, 15_000).at(30).vanishes());
    scene.playUntil(170);
    scene.mustHaveSounded(30, 170, "OWN_AIRCRAFT_LOST.*HAWK2");
  }

  @Test
  void emergencyThatVanishesNearTheEndOfItsFlightSounds() {
    scene.north.launches(
        circle(60).until(160),
        scene
            .aircraft("HAWK1", 0, 0)
            .flies(0, 300, 15_000)
            .at(20)
            .squawks("7700")
            .at(60)
            .vanishes());
    scene.playUntil(200);
    scene.mustHaveSounded(20, 40, "EMERGENCY");
    scene.mustHaveSounded(60, 200, "OWN_AIRCRAFT_EMERGENCY.*HAWK1");
  }

  @Test
  void changeOfTheIdentifyingSquawkSounds() {
    var ours =
        scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).seenBy(RADAR).at(50).squawks("6543");
    scene.north.launches(ours);
    scene.north.entersSquawk(ours);
    scene.playUntil(170);
    scene.mustHaveSounded(50, 170, "UNRELIABLE_TRAFFIC.*radar/1");
  }

  @Test
  void everyNewEmergencyCodeSounds() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).seenBy(RADAR);
    ours.at(30).squawks("7600").at(60).squawks("7700").at(90).squawks(ours.squawk());
    ours.at(130).squawks("7700");
    scene.north.launches(ours);
    scene.north.entersSquawk(ours);
    scene.playUntil(170);
    scene.assertSounds().hasSize(3).allMatch(each -> each.matches("EMERGENCY"));
  }

  @Test
  void takeOffWithoutAPositionSounds() {
    var ours = scene.aircraft("HAWK1", 0, 0).isParked().sendsPosition(false);
    ours.at(10).speedTo(300).at(40).onGround(false).heightTo(9_000);
    scene.north.launches(ours);
    scene.playUntil(170);
    scene.mustHaveSounded(40, 170, "UNRELIABLE_TRAFFIC.*HAWK1");
  }

  @Test
  void vanishingJustBeforeARestartSounds() {
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 200, 15_000).at(285).vanishes());
    scene.playUntil(300);
    scene.restartNorth();
    scene.playUntil(480);
    scene.mustHaveSounded(300, 480, "OWN_AIRCRAFT_LOST.*HAWK1");
  }
}
