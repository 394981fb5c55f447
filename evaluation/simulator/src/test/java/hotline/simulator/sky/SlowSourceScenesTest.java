package hotline.simulator.sky;

import static hotline.simulator.sky.Scene.ALERT;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @Test
  void alertOfTrackersOutOfStepBeginsInTimeAndEnds() {
    scene.north.launches(
        scene.aircraft("HAWK1", -6.67, 0).flies(90, 120, 8_900).reportsBySatellite(2, 120, 0));
    scene.aircraft("OTHER", 6.67, 0).flies(270, 120, 8_900).reportsBySatellite(62, 120, 0);
    scene.playUntil(600);
    scene.mustHaveSounded(0, 140, ALERT);
    scene.mustNotHaveSounded(200, 600, "SEPARATION|CONTACT");
    scene.assertListed(ALERT).isEmpty();
  }

  @Test
  void lateTrackerAlertsAgainstOurAircraft() {
    scene.north.launches(scene.aircraft("HAWK1", -6.67, 0).flies(90, 120, 8_900));
    scene.aircraft("OTHER", 6.67, 0).flies(270, 120, 8_900).reportsBySatellite(2, 120, 20);
    scene.playUntil(200);
    scene.mustHaveSounded(0, 140, ALERT);
  }

  @Test
  void alertStatesTheAgeGivesNoManoeuvreAndSendsNothing() {
    scene.set("alerts", Map.of("warn", "automatic"));
    var ours = scene.aircraft("HAWK1", -4, 0).flies(90, 120, 8_900);
    scene.aircraft("OTHER", 4, 0).flies(270, 120, 8_900).reportsBySatellite(2, 120, 0);
    scene.north.launches(ours);
    for (int second : List.of(12, 60, 125)) {
      scene.playUntil(second);
      var detail = scene.north.api().alerts().alert(1).orElseThrow();
      assertThat(detail.advice()).isEmpty();
      assertThat(scene.adviceFor(ours)).isEmpty();
      assertThat(detail.alert().life().warned()).isNull();
      if (second == 60) {
        assertThat(detail.coordinated().getFirst().caution())
            .asString()
            .containsPattern("position of OTHER is 5[78] s old");
      }
    }
  }

  @Test
  void turnBetweenTwoReportsIsCoveredByTheUncertainty() {
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 120, 8_900));
    var other = scene.aircraft("OTHER", 6.5, 0).flies(0, 120, 8_900).reportsBySatellite(2, 140, 0);
    other.at(5).turnsTo(330, -3);
    scene.playUntil(140);
    scene.mustHaveSounded(30, 120, ALERT);
  }

  @ParameterizedTest
  @CsvSource({"4, 1", "6.5, 1", "9, 0"})
  void parallelTrackerDoesNotSoundAtEveryReport(double apartNm, int sounds) {
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 120, 8_900));
    scene.aircraft("OTHER", apartNm, 0).flies(0, 120, 8_900).reportsBySatellite(2, 120, 0);
    scene.playUntil(400);
    scene.assertSounds(0, 400, "SEPARATION|CONTACT|UNRELIABLE").hasSize(sounds);
  }
}
