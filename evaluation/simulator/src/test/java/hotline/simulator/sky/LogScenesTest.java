package hotline.simulator.sky;

import static hotline.simulator.sky.Scene.ALERT;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.EncounterViews.EncounterKind;
import hotline.testkit.GateTest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Scenes that compare the log of encounters with what was flown. */
@GateTest
class LogScenesTest {
  @AutoClose private final Scene scene = new Scene();

  @Test
  void plainPassIsLoggedWithItsDistanceWarningTimeAndAlarms() {
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000));
    scene.aircraft("OTHER", 2, 20).flies(180, 300, 15_300);
    scene.playUntil(170);
    var entry = scene.log(EncounterKind.ALERT).getFirst();
    var sounds = scene.sounds(0, 170, ALERT);
    assertThat(entry.closestMm()).isBetween(19 * 185_200L, 21 * 185_200L);
    // Separation is lost at 92.5 s.
    assertThat(entry.warningS())
        .isBetween(88L - sounds.getFirst().second(), 97L - sounds.getFirst().second());
    assertThat(entry.alarms()).isEqualTo(sounds.size());
  }
}
