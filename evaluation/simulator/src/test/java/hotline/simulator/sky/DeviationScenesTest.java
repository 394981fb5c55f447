package hotline.simulator.sky;

import static hotline.api.view.StripViews.StripState.AIRBORNE;
import static hotline.simulator.sky.SceneArea.circle;

import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

/** Scenes in which our aircraft are checked against their declared blocks. */
@GateTest
class DeviationScenesTest extends OwnAircraftScenes {
  @Test
  void wingmanWhoClimbsOutAfterTheLeaderHasStrayedSounds() {
    scene.north.launches(
        circle(10).between(10_000, 16_000),
        scene.aircraft("HAWK1", 0, 8).flies(0, 300, 15_000),
        scene.aircraft("HAWK2", 0, -5).flies(0, 120, 15_000).at(30).heightTo(20_000));
    scene.playUntil(120);
    scene.mustHaveSounded(20, 120, "OFF_PLAN.*HAWK1");
    scene.mustHaveSounded(45, 120, "OFF_PLAN.*HAWK2");
  }

  @Test
  void leavingAnAmendedBlockSoundsAgain() {
    var ours = cruising("HAWK1", 0);
    scene.north.launches(circle(2), ours);
    scene.playUntil(55);
    scene.north.amends(ours, circle(10));
    scene.playUntil(90);
    scene.assertListed("OFF_PLAN").isEmpty();
    scene.playUntil(160);
    scene.assertSounds(0, 160, "OFF_PLAN").hasSize(2);
  }

  @Test
  void deviationInHeightStaysListedWhenTheHeightIsLost() {
    scene.north.launches(
        circle(60).between(10_000, 16_000),
        cruising("HAWK1", 0).heightTo(19_000).at(65).sendsHeight(false));
    scene.playUntil(60);
    scene.mustList("OFF_PLAN");
    scene.playUntil(180);
    scene.mustList("OFF_PLAN");
  }

  @Test
  void declaringTheNextSortieInFlightIsSilent() {
    var ours = cruising("HAWK1", 0);
    scene.north.launches(ours);
    scene.playUntil(10);
    scene.north.declares(circle(5).around(40, 0).from(3_000).until(4_000), ours);
    scene.playUntil(80);
    assertStates(AIRBORNE);
    scene.assertSounds().isEmpty();
    scene.assertListed("FLIGHT_STATE_DUE").isEmpty();
  }

  @Test
  void deviationStaysListedAfterARestart() {
    scene.north.launches(circle(2), cruising("HAWK1", 0));
    scene.playUntil(60);
    scene.restartNorth();
    for (int second = 62; second < 90; second++) {
      scene.playUntil(second);
      scene.mustList("OFF_PLAN");
    }
  }
}
