package hotline.simulator.sky;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;

/** The common parts of the scenes in which our aircraft meet those of South. */
abstract class TwoPartyScenes {
  /** An alert between two aircraft, whether a feed or South has reported the other one. */
  static final String ALERT = "^((PREDICTED_)?SEPARATION_LOSS|REPORTED_ALERT)";

  @AutoClose final Scene scene = new Scene();

  /** Adds an aircraft that passes the origin at the given second. */
  SceneAircraft meeting(String callsign, int second, Consumer<SceneAircraft> script) {
    return scene.reaching(callsign, 0, 0, second, script);
  }

  void standingList(String... identifiers) {
    scene.set("aircraft", Map.of("ours", List.of(identifiers)));
  }

  /** Returns a block that is far from everything else in a scene. */
  static SceneArea elsewhere() {
    return SceneArea.circle(10).around(90, 90);
  }

  /** Plays until a second, by which a matching item must have sounded since another. */
  void mustSound(int fromS, int byS, String pattern) {
    scene.playUntil(byS);
    if (scene.sounds(fromS, byS, pattern).isEmpty()) {
      // The message then shows how late the sound comes.
      scene.playUntil(byS + 35);
    }
    scene.mustHaveSounded(fromS, byS, pattern);
  }

  void soundsAtMost(int count, int untilS) {
    scene.playUntil(untilS);
    scene.assertSounds().hasSizeLessThanOrEqualTo(count);
  }
}
