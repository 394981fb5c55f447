package hotline.simulator.sky;

import static hotline.simulator.sky.Scene.ALERT;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.EncounterViews;
import hotline.api.view.traffic.EncounterViews.EncounterKind;
import hotline.testkit.GateTest;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Scenes that compare the log of encounters with what was flown. */
@GateTest
class LogScenesTest {
  @AutoClose private final Scene scene = new Scene();

  @Test
  void plainPassIsLoggedWithItsDistanceWarningTimeAndAlarms() {
    scene.set("alerts", Map.of("sound", "all"));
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

  @Test
  void silentLossOfSeparationIsLoggedWithoutAnAlarm() {
    scene.aircraft("ONE", 0, 0).flies(0, 300, 15_000);
    scene.aircraft("OTHER", 2, 10).flies(180, 300, 15_300);
    scene.playUntil(110);
    var entry = scene.log(EncounterKind.ALERT).getFirst();
    assertThat(entry.findings()).containsExactly(EncounterViews.EncounterFinding.INFRINGED);
    assertThat(entry.alarms()).isZero();
    assertThat(entry.closestMm()).isBetween(19 * 185_200L, 21 * 185_200L);
  }

  @Test
  void jammedStrangerIsLoggedAtItsReportedDistance() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000);
    var other = scene.aircraft("OTHER", 0, 24).flies(180, 300, 15_000);
    other.at(20).hasIntegrity(false).at(30).turnsTo(90, -3);
    scene.north.launches(ours);
    scene.playUntil(190);
    assertThat(scene.log(EncounterKind.ALERT).getFirst().closestMm())
        .isGreaterThan(Math.round((ours.leastDistanceNm(other, 190) - 1) * 1_852e3));
  }

  @Test
  void passOverheadDoesNotHideALaterNearCollision() {
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 200, 20_000));
    var other = scene.aircraft("OTHER", 1, 0).flies(0, 200, 20_700).at(20).driftsEast(-90);
    other.at(100).driftsEast(0).heightTo(20_000).at(120).driftsEast(90).at(156).driftsEast(-90);
    scene.playUntil(220);
    var entry = scene.log(EncounterKind.ALERT).getFirst();
    assertThat(entry.closestFt()).isLessThan(200);
    assertThat(entry.closestMm()).isLessThan(400_000);
  }

  @Test
  void diveThroughOurPositionIsLoggedAsOneInfringement() {
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 250, 14_000));
    scene
        .aircraft("OTHER", 0, -4.4)
        .flies(0, 450, 30_000)
        .seenBy(SceneFeed.RADAR)
        .at(40)
        .heightTo(8_000, 24_000);
    scene.playUntil(150);
    var entry = scene.log(EncounterKind.ALERT).getFirst();
    assertThat(entry.findings()).contains(EncounterViews.EncounterFinding.INFRINGED);
    assertThat(entry.closestFt()).isLessThan(800);
    assertThat(scene.log(EncounterKind.AREA)).hasSize(1);
    assertThat(
            scene
                .north
                .api()
                .encounters()
                .encounterLog("", "", "", false, "", 0, 10)
                .totals()
                .warning()
                .count())
        .isEqualTo(1);
  }
}
