package hotline.simulator.sky;

import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.SATELLITE;

import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

/** Scenes in which a satellite tracker is the only remaining source for our aircraft. */
@GateTest
class SparseReportScenesTest extends OwnAircraftScenes {

  @Test
  void leavingAdsbCoverageWithATrackerIsSilent() {
    scene.north.launches(tracker(120, 0).seenBy(ADSB, SATELLITE).at(140).seenBy(SATELLITE));
    scene.playUntil(380);
    scene.assertSounds().isEmpty();
  }

  @Test
  void emergencyOfATrackerSoundsOnceAndStaysListed() {
    scene.north.launches(tracker(120, 20).at(100).squawks("7700"));
    scene.playUntil(400);
    scene.mustHaveSounded(140, 160, "EMERGENCY");
    scene.mustList("EMERGENCY");
    scene.mustHaveSoundedOnly("OWN_AIRCRAFT_EMERGENCY.*HAWK1");
  }

  @Test
  void emergencyThatATrackerReportsJustBeforeItsLossIsNamed() {
    scene.north.launches(tracker(120, 0).at(100).squawks("7700").at(130).vanishes());
    scene.playUntil(500);
    scene.mustHaveSounded(120, 500, "EMERGENCY");
  }

  @Test
  void aircraftThatHasLeftAdsbCoverageIsCheckedByItsTracker() {
    scene.north.launches(tracker(120, 0).seenBy(ADSB, SATELLITE).at(140).seenBy(SATELLITE));
    scene.aircraft("OTHER", 0, 16).flies(180, 120, 8_900).vanishes().at(170).seenBy(ADSB);
    scene.playUntil(200);
    scene.mustHaveSounded(170, 200, Scene.ALERT);
  }
}
