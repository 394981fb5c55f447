package hotline.simulator.sky;

import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;

import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

/** Scenes in which our aircraft squawk an emergency. */
@GateTest
class EmergencyScenesTest extends OwnAircraftScenes {
  @Test
  void emergencyThatReturnsSoundsAgain() {
    scene.north.launches(
        cruising("HAWK1", 0).at(10).squawks("7700").at(30).squawks("2002").at(100).squawks("7700"));
    scene.playUntil(120);
    scene.assertSounds(0, 120, "EMERGENCY").hasSize(2);
  }

  @Test
  void emergencyStaysListedWhenOnlyAPrimaryRadarRemains() {
    scene.north.launches(
        cruising("HAWK1", 0)
            .seenBy(ADSB, RADAR)
            .at(30)
            .squawks("7700")
            .at(50)
            .seenBy(RADAR)
            .squawks("")
            .sendsHeight(false));
    scene.playUntil(240);
    scene.mustList("EMERGENCY");
  }

  @Test
  void emergencyEndsWithTheShutdownAfterLanding() {
    scene.north.launches(landing().at(3).squawks("7700").at(55).vanishes());
    scene.playUntil(140);
    scene.mustHaveSoundedOnly("EMERGENCY");
    scene.assertListed("EMERGENCY|LOST").isEmpty();
  }

  @Test
  void emergenciesOfTwoMembersBothSoundAndSurviveARestart() {
    scene.north.launches(
        cruising("HAWK1", 0).at(10).squawks("7700"), cruising("HAWK2", 1).at(20).squawks("7700"));
    scene.playUntil(35);
    scene.assertSounds(0, 35, "EMERGENCY").hasSize(2);
    scene.restartNorth();
    scene.playUntil(55);
    scene.assertListed("EMERGENCY").hasSize(2);
  }
}
