package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.StripViews.AircraftStrip;
import hotline.node.succession.CarryOver;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Ordinary sorties of broad flights. A scene that is also played with an exact flight shows that
 * being broad neither hides a danger nor adds a sound.
 */
@GateTest
class BroadSortieScenesTest extends OwnAircraftScenes {
  private static final SceneArea AREA = SceneArea.circle(5).around(10, 10).between(14_000, 16_000);

  @BeforeEach
  void declareBroadly() {
    scene.set("disclosure", "broad");
  }

  @Test
  void activationWithTheBlocksIsSilentWhileTheAircraftIsNotSeenYet() {
    var ours = scene.aircraft("HAWK1", 10, 10).flies(0, 0, 15_000).vanishes();
    ours.at(420).flies(0, 300, 15_000).turns(3).seenBy(SceneFeed.ADSB);
    scene.north.launches(AREA.from(420).until(800), ours);
    scene.playUntil(450);

    scene.assertSounds().isEmpty();
  }

  @Test
  void activationWithTheBlocksIsSilentWhileTheAircraftIsOnItsWay() {
    var ours = scene.aircraft("HAWK1", 10, -8).flies(0, 300, 15_000).at(200).turns(3);
    scene.north.launches(AREA.from(180).until(800), ours);
    scene.playUntil(220);

    scene.assertSounds().isEmpty();
    assertThat(scene.north.proposals()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"exact", "broad"})
  void aircraftThatDepartsAfterItsRouteHasEndedSounds(String disclosure) {
    scene.set("disclosure", disclosure);
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 0, 15_000).vanishes();
    ours.at(130).flies(0, 300, 15_000).seenBy(SceneFeed.ADSB).at(140).heightTo(19_000);
    scene.north.launchesOnRoute(120, ours);
    scene.playUntil(240);

    scene.mustHaveSounded(130, 240, "OFF_PLAN.*HAWK1");
    assertThat(scene.north.proposals()).containsExactly(NoticeStatus.NONCONFORMING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"exact", "broad"})
  void deviationOutlastsARestartAfterTheEndOfTheRoute(String disclosure) {
    scene.set("disclosure", disclosure);
    scene.north.launchesOnRoute(150, cruising("HAWK1", 0).at(10).heightTo(19_000));
    scene.playUntil(120);
    assertThat(scene.north.proposals()).containsExactly(NoticeStatus.NONCONFORMING);

    scene.restartNorth();
    scene.playUntil(190);
    scene.mustList("OFF_PLAN.*HAWK1");
    assertThat(scene.north.proposals()).containsExactly(NoticeStatus.NONCONFORMING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"exact", "broad"})
  void deviationOutlastsAMomentOfJamming(String disclosure) {
    scene.set("disclosure", disclosure);
    var ours = cruising("HAWK1", 0).at(10).heightTo(19_000);
    scene.north.launchesOnRoute(150, ours.at(120).hasIntegrity(false).at(130).hasIntegrity(true));
    scene.playUntil(260);

    scene.mustList("OFF_PLAN.*HAWK1");
    assertThat(scene.north.proposals()).containsExactly(NoticeStatus.NONCONFORMING);
  }

  @Test
  void leavingTheBlocksSoundsAlthoughTheRouteIsLost() {
    var ours = scene.aircraft("HAWK1", 10, 10).flies(0, 300, 15_000).turns(3);
    scene.north.launches(AREA.from(0).until(800), ours.at(30).heightTo(19_000));
    String flight = scene.north.flightId(ours);
    List<NoticeRequest.Volume> blocks = CarryOver.OpenFlight.declarationOf(notice(ours)).volumes();
    scene.north.submits(
        NoticeRequest.Declare.builder("transit")
            .entity(flight)
            .label("HAWK1")
            .volumes(blocks)
            .build()
            .asBlocksAround(List.of()));
    assertThat(notice(ours).flownVolumes()).isEqualTo(notice(ours).volumes());
    scene.playUntil(140);

    scene.mustHaveSounded(30, 140, "OFF_PLAN.*HAWK1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"exact", "broad"})
  void endIsProposedForALandedFlightThatWasReportedOffItsPlan(String disclosure) {
    scene.set("disclosure", disclosure);
    SceneAircraft ours = landing();
    scene.north.declares(SceneArea.circle(5).from(590).until(700), ours);
    // The move makes the blocks end after five minutes, which shortens the scene.
    scene.north.submits(new NoticeRequest.Shift(scene.north.flightId(ours), null, -600L, null));
    scene.north.changesState(ours, NoticeStatus.ACTIVATED);
    scene.north.changesState(ours, NoticeStatus.NONCONFORMING);
    scene.playUntil(310);

    scene.mustList("FLIGHT_STATE_DUE|BROAD_FLIGHT_DUE");
  }

  @Test
  void leavingTheLevelSoundsAndProposesAReport() {
    scene.north.launchesOnRoute(290, cruising("HAWK1", 0).at(10).heightTo(18_000));
    scene.playUntil(100);

    scene.assertSounds(0, 100, "OFF_PLAN.*HAWK1").hasSize(1);
    assertThat(scene.north.proposals()).containsExactly(NoticeStatus.NONCONFORMING);
  }

  @Test
  void automaticReportIsSentOnlyOnceTheBlocksAreLeft() {
    scene.set("conformance", Map.of("raise", "say"));
    SceneAircraft ours = cruising("HAWK1", 0).at(5).turnsTo(90, 3).at(100).heightTo(19_000);
    scene.north.launchesOnRoute(290, ours);
    scene.playUntil(100);
    scene.mustHaveSounded(0, 100, "OFF_PLAN.*HAWK1");
    assertThat(notice(ours).state()).isEqualTo(NoticeStatus.ACTIVATED);

    scene.playUntil(170);
    assertThat(notice(ours).state()).isEqualTo(NoticeStatus.NONCONFORMING);
  }

  @Test
  void stayingInAnAreaAfterItsTimeSoundsWithoutAReport() {
    var ours = scene.aircraft("HAWK1", 10, 10).flies(0, 300, 15_000).turns(3);
    scene.north.launches(AREA.until(40), ours);
    scene.playUntil(160);

    scene.mustHaveSounded(40, 160, "OFF_PLAN.*HAWK1");
    assertThat(scene.north.proposals()).isEmpty();
  }

  @Test
  void memberThatLeavesTheRouteSoundsWithoutAReport() {
    var member = cruising("HAWK2", 0.3).at(10).turnsTo(90, 3);
    scene.north.launchesOnRoute(290, cruising("HAWK1", 0), member);
    scene.playUntil(150);

    scene.mustHaveSounded(10, 150, "OFF_PLAN.*HAWK2");
    assertThat(scene.north.proposals()).isEmpty();
  }

  @Test
  void strangerSoundsInTheAreaAndNotElsewhereInTheBlocks() {
    var ours = scene.aircraft("HAWK1", 10, 10).flies(0, 300, 15_000).vanishes();
    var _ = scene.aircraft("ASIDE", 24, 2).flies(0, 300, 15_000);
    var _ = scene.aircraft("ENTERS", 10, 23).flies(180, 300, 15_000);
    scene.north.launches(AREA.until(800), ours);
    scene.playUntil(110);

    scene.assertListed("ASIDE").isEmpty();
    scene.mustNotHaveSounded(0, 110, "ASIDE");
    scene.mustList("ENTERS");
  }

  @Test
  void lossOnTheRouteSounds() {
    scene.north.launchesOnRoute(290, cruising("HAWK1", 0).at(20).vanishes());
    scene.playUntil(130);

    scene.mustHaveSounded(20, 130, "OWN_AIRCRAFT_LOST.*HAWK1");
    assertThat(scene.north.proposals()).containsExactly(NoticeStatus.CONTINGENT);
  }

  @Test
  void lossAtTheEndOfTheRouteIsSilent() {
    scene.north.launchesOnRoute(60, cruising("HAWK1", 0).at(60).vanishes());
    scene.playUntil(180);

    scene.assertSounds().isEmpty();
    assertThat(scene.north.proposals()).isEmpty();
  }

  @Test
  void climbAfterAMoveIsSilentAndThePilotIsTold() {
    SceneAircraft ours = cruising("HAWK1", 0).at(60).heightTo(17_000, 1_500);
    scene.north.launchesOnRoute(290, ours);
    scene.playUntil(10);
    scene.north.submits(
        new NoticeRequest.Shift(scene.north.flightId(ours), 2_000L, null, null, null, true));
    assertThat(scene.north.api().guidance().pilotInstructions())
        .singleElement()
        .satisfies(each -> assertThat(each.words().toString()).contains("FL170"));
    scene.playUntil(160);

    scene.mustNotHaveSounded(0, 160, "OFF_PLAN");
    assertThat(scene.north.proposals()).isEmpty();
  }

  @Test
  void pilotIsToldOnlyOfAKeepOutOnTheRoute() {
    scene.north.launchesOnRoute(290, cruising("HAWK1", 0));
    scene.south.closes(SceneArea.circle(3).around(-20, -20));
    String onRoute = scene.south.closes(SceneArea.circle(3).around(0, 20));
    scene.playUntil(20);

    assertThat(scene.north.api().guidance().pilotInstructions())
        .extracting(each -> each.keepOut())
        .containsExactly(onRoute);
  }

  @Test
  void nextFlightOfTheAircraftIsOfferedWhileTheBlocksOfTheLastStillRun() {
    SceneAircraft ours = cruising("HAWK1", 0);
    scene.north.launchesOnRoute(30, ours);
    var next = SceneArea.circle(10).around(0, 18).between(14_000, 16_000).from(110).until(600);
    scene.north.submits(
        NoticeRequest.Declare.builder("transit")
            .label("HAWK1")
            .volumes(List.of(next.toVolume(scene.zero())))
            .broad(false)
            .build());
    scene.playUntil(150);

    assertThat(strips()).extracting(AircraftStrip::offer).containsExactly(NoticeStatus.ACTIVATED);
  }

  private FlightViews.Notice notice(SceneAircraft leader) {
    return scene.north.api().notices().notice(scene.north.flightId(leader)).orElseThrow();
  }
}
