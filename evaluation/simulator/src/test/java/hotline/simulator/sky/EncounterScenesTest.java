package hotline.simulator.sky;

import static hotline.simulator.sky.Scene.ALERT;
import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.RADAR;
import static hotline.simulator.sky.SceneFeed.SLOW_RADAR;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.WatchRequest;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Scenes in which two aircraft come close. */
@GateTest
class EncounterScenesTest {
  @AutoClose private final Scene scene = new Scene();

  @Test
  void takeOffIntoTrafficAlertsWithin15Seconds() {
    var ours =
        scene
            .aircraft("HAWK1", 0, 0)
            .isParked()
            .at(15)
            .speedTo(220, 6)
            .at(40)
            .onGround(false)
            .heightTo(2_500);
    scene.aircraft("OTHER", 0, 9).flies(180, 180, 2_500);
    scene.north.launches(ours);
    scene.playUntil(130);
    scene.mustHaveSounded(15, 55, ALERT);
  }

  @Test
  void landingEndsAnAlertWithoutALostContact() {
    scene.set("alerts", Map.of("sound", "all"));
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 140, 1_100).heightTo(500, 800);
    ours.at(45).onGround(true).speedTo(12, 4);
    scene.aircraft("OTHER", 3, 2).flies(0, 60, 1_000);
    scene.north.launches(ours);
    scene.playUntil(170);
    scene.mustHaveSounded(0, 30, ALERT);
    scene.mustNotHaveSounded(45, 170, "");
  }

  @Test
  void jetThatHeadsForOurHoveringHelicopterAlerts() {
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 0, 1_500));
    scene.aircraft("OTHER", 0, 14).flies(180, 420, 1_500);
    scene.playUntil(150);
    scene.mustHaveSounded(0, 40, ALERT);
  }

  @Test
  void alertAcrossFeedsOutlastsAMissedScan() {
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000));
    scene
        .aircraft("OTHER", 0, 22)
        .flies(180, 300, 15_000)
        .seenBy(SLOW_RADAR)
        .at(50)
        .vanishes()
        .at(62)
        .seenBy(SLOW_RADAR);
    scene.playUntil(170);
    scene.mustHaveSounded(0, 40, ALERT);
    scene.mustNotHaveSounded(0, 170, "CONTACT_LOST");
  }

  @Test
  void secondAttackOfAFighterSounds() {
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 200, 20_000));
    scene.aircraft("OTHER", 1.6, 12).flies(180, 450, 20_000).seenBy(RADAR).at(85).turnsTo(0, 9);
    scene.playUntil(140);
    scene.mustHaveSounded(88, 140, ALERT);
  }

  @Test
  void steepDiveAlertsBeforeItReachesOurLevel() {
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 250, 14_000));
    scene
        .aircraft("OTHER", 0, -4.4)
        .flies(0, 450, 30_000)
        .seenBy(RADAR)
        .at(40)
        .heightTo(8_000, 24_000);
    scene.playUntil(70);
    scene.mustHaveSounded(40, 70, ALERT);
  }

  @Test
  void amendmentDuringAnAlertIsSilent() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000);
    scene.aircraft("OTHER", 0, 22).flies(180, 300, 15_000);
    scene.north.launches(ours);
    scene.playUntil(45);
    scene.north.amends(ours, circle(55));
    scene.playUntil(150);
    scene.mustNotHaveSounded(45, 60, "");
    scene.mustHaveSounded(95, 115, ALERT);
  }

  @Test
  void resolutionAdvisoryWithholdsAdvice() {
    var ours =
        scene.aircraft("HAWK1", 0, 0).flies(0, 300, 25_000).at(70).hasResolutionAdvisory(true);
    scene.aircraft("OTHER", 0, 22).flies(180, 300, 25_000);
    scene.north.launches(ours);
    scene.playUntil(50);
    assertThat(scene.adviceFor(ours)).isNotEmpty();
    scene.playUntil(90);
    assertThat(scene.adviceFor(ours)).isEmpty();
  }

  @Test
  void acknowledgedAlertStaysListedAndSoundsAgainAfterAHandover() {
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000));
    scene.aircraft("OTHER", 0, 26).flies(180, 300, 15_000);
    scene.north.submits(new WatchRequest.Take("duty", "Duty officer"));
    scene.playUntil(70);
    scene.north.submits(new WatchRequest.HandOver("duty", "Relief", List.of()));
    scene.playUntil(75);
    scene.mustList(ALERT + ".*HAWK1");
    scene.north.submits(new WatchRequest.Take("duty", "Relief"));
    scene.playUntil(140);
    scene.mustHaveSounded(120, 140, ALERT);
  }

  @Test
  void alertSoundsWithoutAManoeuvreIfAdviceIsOff() {
    scene.set("alerts", Map.of("advice", "off"));
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 25_000);
    scene.aircraft("OTHER", 0, 20).flies(180, 300, 25_000);
    scene.north.launches(ours);
    scene.playUntil(60);
    scene.mustHaveSounded(0, 50, ALERT);
    assertThat(scene.adviceFor(ours)).isEmpty();
  }
}
