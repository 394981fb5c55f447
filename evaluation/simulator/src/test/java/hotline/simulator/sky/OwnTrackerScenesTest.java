package hotline.simulator.sky;

import static hotline.api.view.StripViews.StripState.AIRBORNE;
import static hotline.api.view.StripViews.StripState.LANDED;
import static hotline.simulator.sky.SceneArea.circle;

import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

/** Scenes in which our aircraft reports by satellite. */
@GateTest
class OwnTrackerScenesTest extends OwnAircraftScenes {
  @Test
  void reportsEveryThreeMinutesAreSilent() {
    scene.north.launches(tracker(180, 20));
    scene.playUntil(420);
    assertStates(AIRBORNE);
    scene.assertSounds().isEmpty();
  }

  @Test
  void trackerThatFallsSilentSoundsOnce() {
    scene.north.launches(tracker(120, 0).at(130).vanishes());
    scene.playUntil(500);
    scene.mustHaveSoundedOnly("OWN_AIRCRAFT_LOST");
  }

  @Test
  void trackerIsWarnedOfAKeepOutBeforeItEnters() {
    scene.north.launches(tracker(120, 20));
    scene.south.closes(circle(3).around(0, 10.5));
    scene.playUntil(210);
    scene.mustHaveSounded(0, 210, "^PROXIMITY");
  }

  @Test
  void trackerThatLeavesItsBlockSounds() {
    scene.north.launches(circle(2), tracker(120, 20));
    scene.playUntil(280);
    scene.mustHaveSounded(60, 280, "OFF_PLAN");
  }

  @Test
  void restartBetweenTwoReportsIsSilent() {
    scene.north.launches(tracker(120, 0));
    scene.playUntil(130);
    scene.restartNorth();
    scene.playUntil(260);
    assertStates(AIRBORNE);
    scene.assertSounds().isEmpty();
  }

  @Test
  void trackerThatReportsOnceFromTheGroundHasLanded() {
    scene.north.launches(
        tracker(120, 0)
            .flies(0, 100, 2_000)
            .at(100)
            .heightTo(500, 800)
            .at(200)
            .speedTo(0)
            .at(225)
            .onGround(true)
            .at(260)
            .vanishes());
    scene.playUntil(620);
    scene.assertSounds().isEmpty();
    assertStates(LANDED);
  }
}
