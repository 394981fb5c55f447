package hotline.simulator.sky;

import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.ADSB;

import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

/** Scenes in which the satellite navigation of our aircraft comes and goes. */
@GateTest
class JammingScenesTest extends OwnAircraftScenes {
  /**
   * Adds an aircraft that lacks integrity from 10 s, a position from 130 s, and integrity from 270
   * s.
   */
  private SceneAircraft jammed() {
    var ours = cruising("HAWK1", 0).at(10).hasIntegrity(false).at(30).hasIntegrity(true);
    return ours.at(130)
        .sendsPosition(false)
        .at(160)
        .sendsPosition(true)
        .at(270)
        .hasIntegrity(false);
  }

  @Test
  void intermittentJammingSoundsOnceAndIsListedWhileItLasts() {
    scene.north.launches(jammed());
    scene.playUntil(120);
    scene.assertListed("UNRELIABLE").isEmpty();
    scene.playUntil(290);
    scene.mustList("UNRELIABLE.*HAWK1");
    scene.mustHaveSoundedOnly("UNRELIABLE_TRAFFIC.*HAWK1");
  }

  @Test
  void strayingEmergencyAndVanishingEachSoundAgain() {
    scene.north.launches(circle(25), jammed().at(360).squawks("7700").at(380).vanishes());
    scene.playUntil(450);
    scene.mustHaveSounded(290, 360, "OFF_PLAN");
    scene.mustHaveSounded(360, 370, "EMERGENCY");
    scene.mustHaveSounded(380, 450, "OWN_AIRCRAFT_EMERGENCY.*HAWK1");
    scene.mustList("OWN_AIRCRAFT_LOST");
  }

  @Test
  void jammingOfASecondAircraftSounds() {
    scene.north.launches(jammed(), cruising("HAWK2", 20).at(280).hasIntegrity(false));
    scene.playUntil(300);
    scene.mustHaveSounded(280, 300, "UNRELIABLE.*HAWK2");
  }

  @Test
  void repliesWithoutAPositionNeitherEndNorRepeatALoss() {
    scene.north.launches(
        cruising("HAWK1", 0)
            .at(20)
            .vanishes()
            .at(100)
            .sendsPosition(false)
            .seenBy(ADSB)
            .at(130)
            .vanishes());
    scene.playUntil(125);
    scene.mustList("OWN_AIRCRAFT_LOST");
    scene.playUntil(210);
    scene.mustHaveSoundedOnly("OWN_AIRCRAFT_LOST.*HAWK1");
  }
}
