package hotline.simulator.sky;

import static hotline.simulator.sky.Scene.ALERT;

import hotline.testkit.GateTest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Scenes with aircraft that report by satellite, minutes apart. */
@GateTest
class SlowSourceScenesTest {
  @AutoClose private final Scene scene = new Scene();

  @Test
  void trackersInStepAlert() {
    scene.aircraft("STEP1", -6.67, 0).flies(90, 120, 8_900).reportsBySatellite(2, 120, 0);
    scene.aircraft("STEP2", 6.67, 0).flies(270, 120, 8_900).reportsBySatellite(2, 120, 0);
    scene.playUntil(200);
    scene.mustHaveSounded(0, 140, ALERT);
  }
}
