package hotline.simulator.sky;

import static hotline.simulator.sky.Scene.ALERT;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;
import static hotline.simulator.sky.SceneFeed.SECOND_RADAR;
import static hotline.simulator.sky.SceneFeed.SLOW_RADAR;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Scenes in which one aircraft must be one track, and two must be two. */
@GateTest
class TrackScenesTest {
  @AutoClose private final Scene scene = new Scene();

  /** Lets a fighter turn at 5 g, climb and dive. */
  private static SceneAircraft turnsHard(SceneAircraft fighter) {
    fighter.flies(0, 450, 20_000).at(40).turns(12).at(70).turns(-12).heightTo(26_000, 12_000);
    return fighter.at(100).turns(0).at(120).turns(14).heightTo(12_000, 20_000).at(160).turns(0);
  }

  @Test
  void hoverThatARadarDropsAndRenumbersIsSilent() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 100, 1_500).seenBy(ADSB, RADAR);
    ours.at(30).speedTo(0, 3).at(90).seenBy(ADSB);
    ours.at(180).speedTo(100).at(195).seenBy(ADSB, RADAR).hasTrackNumber(3_001);
    scene.north.launches(ours);
    scene.playUntil(300);
    scene.assertSounds().isEmpty();
  }

  @Test
  void hardTurnsInAdsbAndARadarAreSilent() {
    scene.north.launches(turnsHard(scene.aircraft("HAWK1", 0, 0).seenBy(ADSB, RADAR)));
    scene.playUntil(260);
    scene.assertSounds().isEmpty();
  }

  @Test
  void hardTurnsOfAStrangerInTwoRadarsAreSilent() {
    turnsHard(scene.aircraft("OTHER", 0, 0).seenBy(RADAR, SLOW_RADAR).squawks("7000"));
    scene.playUntil(260);
    scene.assertSounds().isEmpty();
  }

  @Test
  void overlappingCoverageIsSilent() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000);
    ours.at(30).seenBy(ADSB, RADAR).at(60).seenBy(RADAR);
    ours.at(110).seenBy(RADAR, SECOND_RADAR).at(140).seenBy(SECOND_RADAR);
    scene.north.launches(ours);
    scene.playUntil(220);
    scene.assertSounds().isEmpty();
  }

  @Test
  void radarsThatDisagreeRaiseNoAlert() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 250, 15_000).seenBy(RADAR).hasRadarError(0.4);
    ours.at(40).seenBy(RADAR, SECOND_RADAR);
    scene.north.launches(ours);
    scene.north.entersSquawk(ours);
    scene.playUntil(150);
    scene.mustNotHaveSounded(0, 150, ALERT);
  }

  @Test
  void lostTracksExpireWithoutEndingTheirDangers() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).at(30).vanishes();
    var other = scene.aircraft("OTHER", 0, 16).flies(180, 300, 15_000).at(30).vanishes();
    var jammed = scene.aircraft("JAMMED", 90, 0).flies(0, 300, 30_000).at(30).sendsPosition(false);
    scene.north.launches(ours);
    scene.playUntil(680);
    assertThat(trackIds()).contains(other.address());
    var listed = scene.listedKinds();
    scene.playUntil(720);
    assertThat(trackIds())
        .contains(ours.address(), jammed.address())
        .doesNotContain(other.address());
    assertThat(scene.listedKinds()).isEqualTo(listed);
    assertThat(scene.north.api().alerts().alert(1).orElseThrow().alert().contactLost()).isNotNull();
    scene.mustNotHaveSounded(150, 720, "");
  }

  private List<String> trackIds() {
    return scene.north.api().traffic().tracks(100).stream().map(each -> each.id()).toList();
  }
}
