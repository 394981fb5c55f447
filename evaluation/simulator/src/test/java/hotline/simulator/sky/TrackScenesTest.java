package hotline.simulator.sky;

import static hotline.simulator.sky.Scene.ALERT;
import static hotline.simulator.sky.SceneArea.circle;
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

  @Test
  void hardTurnsInAdsbAndASlowRadarAreSilent() {
    scene.north.launches(turnsHard(scene.aircraft("HAWK1", 0, 0).seenBy(ADSB, SLOW_RADAR)));
    scene.playUntil(260);
    scene.assertSounds().isEmpty();
  }

  @Test
  void newRadarNumberBesideAdsbIsSilent() {
    scene.north.launches(
        scene
            .aircraft("HAWK1", 0, 0)
            .flies(0, 300, 15_000)
            .seenBy(ADSB, RADAR)
            .at(50)
            .hasTrackNumber(3_003));
    scene.playUntil(200);
    scene.assertSounds().isEmpty();
  }

  @Test
  void escortThatARadarFirstShowsAlongsideIsASecondAircraft() {
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 200, 20_000));
    var escort = scene.aircraft("OTHER", 0.4, 0).flies(0, 200, 20_000).squawks("").vanishes();
    escort.at(70).seenBy(RADAR).at(130).driftsEast(-60).at(154).driftsEast(0);
    scene.playUntil(150);
    scene.mustHaveSounded(70, 150, "SEPARATION_LOSS HAWK1 and radar/2");
  }

  @Test
  void descentIsForeseenWhateverVerticalRateIsReported() {
    scene.north.launches(
        circle(30).between(11_800, 12_200),
        scene.aircraft("HAWK1", 0, -12.5).flies(0, 300, 12_000));
    scene.aircraft("OTHER", 0, 12.5).flies(180, 300, 19_500).heightTo(5_000).claimsVerticalRate(0);
    scene.playUntil(105);
    scene.mustHaveSounded(0, 105, ALERT);
  }

  @Test
  void strangerKeepsItsTrackAndItsAlertWhenItsOnlyRadarRenumbersIt() {
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000));
    scene
        .aircraft("OTHER", 0, 26)
        .flies(180, 300, 15_000)
        .seenBy(RADAR)
        .at(80)
        .hasTrackNumber(3_005);
    scene.playUntil(150);
    assertThat(scene.north.api().alerts().alerts(true)).hasSize(1);
    scene.mustNotHaveSounded(80, 150, "CONTACT_LOST|PREDICTED");
  }

  @Test
  void escortThatTheRadarShowsBesideOurTrackIsNotTakenForANewNumber() {
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 200, 20_000).seenBy(ADSB, RADAR));
    scene
        .aircraft("OTHER", 0.1, 0)
        .flies(0, 200, 20_000)
        .squawks("2002")
        .vanishes()
        .at(40)
        .seenBy(RADAR);
    scene.playUntil(50);
    assertThat(trackIds()).contains("a10001", "radar/2");
  }
}
