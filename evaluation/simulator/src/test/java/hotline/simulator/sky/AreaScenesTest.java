package hotline.simulator.sky;

import static hotline.simulator.sky.SceneArea.circle;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.EncounterViews.EncounterKind;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenes at keep-outs and agreed lines. */
@GateTest
class AreaScenesTest {
  @AutoClose private final Scene scene = new Scene();

  @Test
  void strangerThatHeadsIntoOurKeepOutSoundsAMinuteAhead() {
    scene.aircraft("OTHER", -12, 0).flies(90, 300, 15_000);
    scene.north.closes(circle(5));
    scene.playUntil(35);
    scene.mustHaveSounded(15, 35, "PROXIMITY .*keep-out: OTHER");
  }

  @Test
  void strangerThatVanishesInOurKeepOutIsALostContact() {
    scene.aircraft("OTHER", -6, 0).flies(90, 120, 900).at(60).vanishes();
    scene.north.closes(circle(5));
    scene.playUntil(170);
    scene.mustHaveSounded(61, 170, "CONTACT_LOST");
  }

  @Test
  void crossingAndReturningSoundsTwiceAndIsLoggedTwice() {
    scene.agreeOnRiver();
    scene.north.launches(
        circle(19.5).around(-20, 0),
        scene.aircraft("HAWK1", -7, 0).flies(90, 300, 15_000).at(110).turnsTo(270, 3));
    scene.playUntil(260);
    scene.assertSounds(0, 260, "River").hasSize(2);
    assertThat(scene.log(EncounterKind.CROSSING)).hasSize(2);
    scene.assertListed("River.*HAWK1|HAWK1.*River").isEmpty();
  }

  @Test
  void ourAircraftWithoutHeightIsWarnedOfAKeepOut() {
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).sendsHeight(false));
    scene.south.closes(circle(5).around(0, 12));
    scene.playUntil(60);
    scene.mustHaveSounded(0, 60, "PROXIMITY");
  }

  @Test
  void ourJammedAircraftIsWarnedOfAKeepOut() {
    scene.north.launches(
        scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).at(10).hasIntegrity(false));
    scene.south.closes(circle(5).around(0, 12));
    scene.playUntil(60);
    scene.mustHaveSounded(0, 60, "PROXIMITY");
  }

  @Test
  void aircraftAcrossTheLineStaysListedAfterARestart() {
    scene.agreeOnRiver();
    scene.north.launches(
        circle(19.5).around(-20, 0), scene.aircraft("HAWK1", -4, 0).flies(90, 150, 15_000));
    scene.playUntil(300);
    scene.restartNorth();
    scene.playUntil(470);
    scene.mustList("has crossed River");
  }

  /** The aircraft crosses at 96 s, and its warning begins at 36 s. The feed returns at 130 s. */
  @ParameterizedTest
  @ValueSource(ints = {25, 80})
  void crossingDuringARestartSoundsAndIsLogged(int restartS) {
    scene.agreeOnRiver();
    scene.set("aircraft", Map.of("ours", List.of("HAWK1")));
    scene.aircraft("HAWK1", -4, 0).flies(90, 150, 15_000);
    scene.playUntil(restartS);

    scene.restartNorth();
    scene.playWithout(SceneFeed.ADSB, 130);
    scene.playUntil(145);

    scene.mustHaveSounded(130, 145, "PROXIMITY .*HAWK1 has crossed River");
    assertThat(scene.log(EncounterKind.CROSSING)).hasSize(1);
  }

  @Test
  void soundThatWaitsForItsRationSurvivesARestart() {
    scene.aircraft("FIRST", -1.5, 0).flies(90, 480, 15_000);
    scene.aircraft("SECOND", 0, -2.5).flies(0, 480, 3_000).vanishes().at(12).seenBy(SceneFeed.ADSB);
    scene.north.closes(circle(1));
    scene.playUntil(55);
    scene.mustNotHaveSounded(12, 55, "");
    assertThat(scene.north.api().proximity().proximityWarnings(true))
        .allMatch(each -> each.state() == AlertState.PAST);
    scene.restartNorth();
    scene.playUntil(90);
    scene.mustHaveSounded(55, 90, "PROXIMITY.*SECOND");
  }
}
