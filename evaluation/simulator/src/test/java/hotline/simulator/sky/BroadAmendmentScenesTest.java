package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightObstacle;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.node.succession.CarryOver.OpenFlight;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Amends, moves and copies a broad flight on a node whose default is exact. */
@GateTest
class BroadAmendmentScenesTest extends OwnAircraftScenes {
  private static final int START_S = 7_500;

  @Test
  void amendmentOfTheLevelKeepsThePeriodOfMovedBlocks() {
    String flight = declare(route(null, 15_000, START_S).toBuilder().broad(true).build());
    scene.north.submits(new NoticeRequest.Shift(flight, null, 360L, null));
    FlightViews.Volume moved = own(flight).volumes().getFirst();
    scene.restartNorth();
    scene.north.submits(route(flight, 19_000, START_S + 360));

    assertThat(own(flight).volumes())
        .allMatch(each -> each.start().equals(moved.start()) && each.end().equals(moved.end()));
  }

  @Test
  void clientThatRaisesTheBlocksDoesNotTurnThemIntoTheRoute() {
    String flight = declare(route(null, 15_000, START_S).toBuilder().broad(true).build());
    FlightViews.Notice before = own(flight);
    List<NoticeRequest.Volume> raised =
        OpenFlight.declarationOf(before).volumes().stream()
            .map(each ->
                new NoticeRequest.Volume(
                    each.outline(), null, "FL185", "FL195", each.start(), each.end(), null))
            .toList();
    scene.north.submits(
        NoticeRequest.Declare.builder("transit")
            .entity(flight)
            .label("HAWK1")
            .volumes(raised)
            .build());

    assertThat(own(flight).cellTokens()).isEqualTo(before.cellTokens());
    assertThat(Objects.requireNonNull(own(flight).broad()).privateVolumes())
        .as("the route has moved with the blocks, or is reported as lost")
        .allMatch(each -> each.path() != null);
  }

  @Test
  void movedFlightIsCopiedWithTheSameBlocksAndRoute() {
    String flight = declare(route(null, 15_000, START_S).toBuilder().broad(true).build());
    scene.north.submits(new NoticeRequest.Shift(flight, 1_000L, 360L, null));

    assertIsCopiedUnchanged(flight);
  }

  @Test
  void climbingFlightIsCopiedWithTheSameBlocksAndRoute() {
    String flight = declare(route(null, 15_000, 0).toBuilder().broad(true).build());
    scene.north.submits(new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED));
    scene.north.submits(new NoticeRequest.Shift(flight, 2_000L, null, null, null, true));
    scene.restartNorth();

    assertIsCopiedUnchanged(flight);
  }

  @Test
  void latestChoiceOutlastsMovesAndRestarts() {
    String flight = declare(route(null, 15_000, START_S));
    scene.north.submits(route(flight, 15_000, START_S).toBuilder().broad(true).build());
    scene.north.submits(new NoticeRequest.Shift(flight, 1_000L, null, null));
    scene.restartNorth();
    scene.north.submits(route(flight, 19_000, START_S));
    assertThat(own(flight).volumes()).allMatch(each -> each.path() == null);

    scene.north.submits(new NoticeRequest.MakeExact(flight, null, null));
    scene.restartNorth();
    scene.north.submits(route(flight, 21_000, START_S));
    assertThat(own(flight).broad()).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"above", "after"})
  void choiceClearsAnObstacleOfTheBlocksOnceItIsEntered(String direction) {
    declareForSouth(SceneArea.circle(2).around(24, 20).between(14_300, 15_700), 7_200, 8_000);
    String flight = declare(route(null, 15_000, START_S).toBuilder().broad(true).build());
    scene.playUntil(0);
    FlightObstacle.Choice choice =
        scene.north.api().guidance().obstacles(flight).getFirst().choices().stream()
            .filter(each -> each.direction().equals(direction))
            .findFirst()
            .orElseThrow();
    scene.north.submits(route(flight, 15_000 + choice.verticalFeet(), START_S + choice.seconds()));
    scene.playUntil(10);

    assertThat(own(flight).broad()).isNotNull();
    assertThat(own(flight).conflicts()).isZero();
  }

  @Test
  void landedFlightIsSilentAMinuteAfterItsBlocks() {
    scene.set("disclosure", "broad");
    SceneAircraft ours = landing();
    scene.north.declares(SceneArea.circle(5).from(590).until(700), ours);
    // The move makes the blocks end after five minutes, which shortens the scene.
    scene.north.submits(new NoticeRequest.Shift(scene.north.flightId(ours), null, -600L, null));
    scene.north.changesState(ours, NoticeStatus.ACTIVATED);
    declareForSouth(SceneArea.circle(2).around(20, 20), 900, 1_400);
    scene.playUntil(350);

    scene.mustList("BROAD_FLIGHT_DUE");
    scene.assertSounds().isEmpty();
  }

  private void assertIsCopiedUnchanged(String flight) {
    FlightViews.Notice copy = own(declare(OpenFlight.declarationOf(own(flight))));
    assertThat(copy.volumes()).isEqualTo(own(flight).volumes());
    assertThat(copy.broad()).isNotNull().isEqualTo(own(flight).broad());
  }

  private NoticeRequest.Declare route(@Nullable String amended, long feet, long startS) {
    var route =
        new NoticeRequest.Route(
            List.of(SceneArea.place(8, 10).typedPlace(), SceneArea.place(8, 50).typedPlace()),
            feet + " ft STD",
            null,
            null,
            scene.zero().plusSeconds(startS).toString(),
            scene.zero().plusSeconds(startS + 480).toString(),
            null);
    return NoticeRequest.Declare.builder("transit")
        .entity(amended)
        .label("HAWK1")
        .route(route)
        .build();
  }

  /** Declares a flight of North, and returns its id. */
  private String declare(NoticeRequest.Declare request) {
    List<String> known = ownFlights();
    scene.north.submits(request);
    return ownFlights().stream().filter(each -> !known.contains(each)).findFirst().orElseThrow();
  }

  private void declareForSouth(SceneArea area, int startS, int endS) {
    var volume = area.from(startS).until(endS).toVolume(scene.zero());
    scene.south.submits(
        NoticeRequest.Declare.builder("transit").volumes(List.of(volume)).broad(false).build());
  }

  private List<String> ownFlights() {
    return scene.north.api().notices().notices(false).stream()
        .filter(FlightViews.Notice::own)
        .map(FlightViews.Notice::entity)
        .toList();
  }

  private FlightViews.Notice own(String flight) {
    return scene.north.api().notices().notice(flight).orElseThrow();
  }
}
