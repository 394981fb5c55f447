package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TakeOffApi;
import hotline.api.request.FlightChange;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.NoticeRequest.ChangeInFlight;
import hotline.api.request.PlanRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.node.peer.PeerEndpoints;
import hotline.simulator.world.Machine;
import hotline.simulator.world.SimClock;
import hotline.testkit.GateTest;
import hotline.testkit.PreciseRoutes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Plays one day twice, with different routes in the same blocks, and compares every byte that South
 * receives from North. The simulation is deterministic, so any difference depends on a route.
 */
@GateTest
class TwoDaysTest {
  /** A route, with places in NM from the origin, and times in seconds after midnight. */
  private record Route(int startS, int endS, List<Integer> places) {
    NoticeRequest.Declare declare(String label, String level) {
      List<String> points = new ArrayList<>();
      for (int i = 0; i < places.size(); i += 2) {
        points.add(SceneArea.place(places.get(i), places.get(i + 1)).typedPlace());
      }
      return NoticeRequest.Declare.builder("transit")
          .label(label)
          .route(
              new NoticeRequest.Route(
                  points, level, null, null, timeAt(startS), timeAt(endS), null))
          .build();
    }
  }

  /** A sortie from a base to an orbit and back. Its places are those two, as in {@link Route}. */
  private record Patrol(
      int startS, List<Integer> places, int knots, int stayMinutes, int radiusNm) {
    NoticeRequest.Declare declare(String label) {
      String base = SceneArea.place(places.get(0), places.get(1)).typedPlace();
      String orbit = SceneArea.place(places.get(2), places.get(3)).typedPlace();
      String text =
          "%s [take off 500 ft, %d kt, rate 4000 ft/min] to %s [FL200, stay %d min, radius %d NM] to %s [land 500 ft]"
              .formatted(base, knots, orbit, stayMinutes, radiusNm, base);
      return NoticeRequest.Declare.builder("transit")
          .label(label)
          .route(
              new NoticeRequest.Route(List.of(text), null, null, null, timeAt(startS), null, null))
          .build();
    }
  }

  /**
   * North's secrets on one day.
   *
   * @param flown the route of the flight whose aircraft is seen
   * @param aircraft creates that aircraft
   * @param planned the route of a later flight, which South's flights and keep-out obstruct
   * @param amended the route to which that flight is amended
   * @param neighbour the route of another of North's flights in the same blocks
   * @param patrol a sortie with legs, which is moved
   * @param delayed the route of a flight that is not seen, and for which Ready is pressed
   * @param readyS the seconds at which that happens, before and after its blocks are activated
   */
  private record Secrets(
      Route flown,
      Function<Scene, SceneAircraft> aircraft,
      Route planned,
      Route amended,
      Route neighbour,
      Patrol patrol,
      Route delayed,
      List<Integer> readyS) {}

  /**
   * The aircraft leaves its route, and the later routes meet each other and all of South's areas.
   */
  private static final Secrets NORTHBOUND =
      new Secrets(
          new Route(150, 630, List.of(8, 10, 8, 50)),
          scene ->
              scene
                  .aircraft("HAWK1", 8, 0)
                  .flies(0, 300, 15_000)
                  .at(300)
                  .turnsTo(60, 3)
                  .at(420)
                  .turnsTo(0, -3)
                  .at(620)
                  .turns(6),
          new Route(7_320, 7_880, List.of(7, 8, 7, 52)),
          new Route(7_400, 7_890, List.of(7, 8, 14, 30, 7, 52)),
          new Route(7_320, 7_880, List.of(7, 52, 7, 8)),
          new Patrol(7_330, List.of(9, 10, 9, 104), 240, 20, 5),
          new Route(180, 360, List.of(8, 20, 8, 35)),
          List.of(130, 260, 490));

  /** The aircraft keeps to its route, and the later routes meet nothing. */
  private static final Secrets SOUTHBOUND =
      new Secrets(
          new Route(210, 690, List.of(20, 50, 20, 10)),
          scene -> scene.aircraft("HAWK1", 20, 65).flies(180, 300, 15_000).at(640).turns(6),
          new Route(7_640, 7_920, List.of(22, 40, 21, 36, 22, 30, 21, 26, 22, 20)),
          new Route(7_330, 7_500, List.of(22, 24, 22, 36)),
          new Route(7_320, 7_480, List.of(22, 35, 22, 25)),
          new Patrol(7_400, List.of(19, 11, 18, 106), 250, 23, 8),
          new Route(400, 560, List.of(21, 35, 21, 22)),
          List.of(310, 550));

  @Test
  void southReceivesTheSameBytesOnBothDays() {
    Day first = Day.play(NORTHBOUND);
    Day second = Day.play(SOUTHBOUND);

    assertThat(second.received).containsExactlyElementsOf(first.received);
    assertThat(first.received)
        .anyMatch(each -> each.contains("north asks DETAILS"))
        .anyMatch(each -> each.contains("north answers DETAILS"));
    assertThat(second.patrolRoute).isNotEqualTo(first.patrolRoute);
    assertThat(first.patrolBlocks.stream().map(each -> each.band()).distinct())
        .as("the squares of the sortie have levels of their own")
        .hasSizeGreaterThan(1);
    assertThat(first.reportedStates)
        .containsExactly(
            NoticeStatus.ACTIVATED, NoticeStatus.ACTIVATED, NoticeStatus.ENDED, NoticeStatus.ENDED);
    assertThat(first.takeOffs)
        .hasSize(3)
        .doesNotHaveDuplicates()
        .doesNotContainAnyElementsOf(second.takeOffs);
    assertThat(first.takeOffResults).doesNotContainAnyElementsOf(second.takeOffResults);
    assertThat(first.listed)
        .as("North itself knows the difference")
        .contains(ItemKind.OWN_AIRCRAFT_OFF_PLAN);
    assertThat(second.listed).doesNotContain(ItemKind.OWN_AIRCRAFT_OFF_PLAN);
  }

  @Test
  void changesInFlightRevealNothingAboutWhereTheAircraftIs() {
    assertThat(versionsAfterChanges(Map.of()))
        .as("the margin leaves open where the aircraft turns, so only the stay fits the blocks")
        .containsExactly(1, 2, 3, 4);
    assertThat(versionsAfterChanges(PreciseRoutes.VALUES))
        .as("only the climb leaves the blocks of a precise flight")
        .containsExactly(1, 2, 2, 2);
  }

  private static List<Integer> versionsAfterChanges(Map<String, String> tolerances) {
    Day first = Day.change(new Patrol(-3_000, List.of(13, 19, 13, 104), 120, 30, 2), tolerances);
    Day second = Day.change(new Patrol(-2_950, List.of(15, 21, 16, 106), 122, 33, 3), tolerances);

    assertThat(second.received).containsExactlyElementsOf(first.received);
    assertThat(second.patrolRoute).isNotEqualTo(first.patrolRoute);
    return first.versions;
  }

  private static String timeAt(int second) {
    return SimClock.SIMULATION_START.plusSeconds(second).toString();
  }

  /** One day, on which North's officer makes the same choices whatever the routes are. */
  private static final class Day {
    private final Scene scene;
    private final List<String> received = new ArrayList<>();
    private final List<NoticeStatus> reportedStates = new ArrayList<>();
    private final List<FlightViews.Volume> patrolRoute = new ArrayList<>();
    private final List<FlightViews.Volume> patrolBlocks = new ArrayList<>();
    private final List<TakeOffApi.TakeOffResult> takeOffResults = new ArrayList<>();
    private final List<Instant> takeOffs = new ArrayList<>();
    private final List<Integer> versions = new ArrayList<>();
    private final Set<ItemKind> listed = EnumSet.noneOf(ItemKind.class);

    private Day(Scene scene) {
      this.scene = scene;
    }

    static Day play(Secrets secrets) {
      try (var scene = new Scene()) {
        scene.set("disclosure", "broad");
        scene.set(PreciseRoutes.SECTION, Map.of());
        var _ = secrets.aircraft().apply(scene);
        var day = new Day(scene);
        scene.sky().observe(day::record);
        day.planAgainstSouth(secrets);
        day.fly(secrets.readyS());
        return day;
      }
    }

    /** Makes all four changes to a patrol that is in its orbit. */
    static Day change(Patrol patrol, Map<String, String> tolerances) {
      try (var scene = new Scene()) {
        scene.set("disclosure", "broad");
        scene.set(PreciseRoutes.SECTION, tolerances);
        var day = new Day(scene);
        scene.sky().observe(day::record);
        scene.north.submits(patrol.declare("HAWK4"));
        scene.south.submits(
            day.forSouth(SceneArea.circle(2).around(9, 104).between(23_000, 23_100), 0));
        String flight = day.flightId("HAWK4");
        scene.north.submits(new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED));
        scene.north.submits(new NoticeRequest.CorrectTakeOff(flight, timeAt(patrol.startS)));
        String field = SceneArea.place(14, 16).typedPlace();
        day.change(60, new ChangeInFlight(flight, FlightChange.STAY, null, null, 1L, null));
        day.change(120, new ChangeInFlight(flight, FlightChange.LEVEL, "FL240", true, null, null));
        day.change(400, new ChangeInFlight(flight, FlightChange.LEAVE));
        day.change(500, new ChangeInFlight(flight, FlightChange.DIVERT, null, null, null, field));
        day.patrolRoute.addAll(
            scene.north.api().notices().notice(flight).orElseThrow().flownVolumes());
        return day;
      }
    }

    private void change(int second, ChangeInFlight change) {
      scene.playUntil(second);
      scene.north.submits(change);
      scene.north.submits(
          new NoticeRequest.AcceptTakeOff(change.entity(), TakeOffChoice.NOW, null));
      versions.add(scene.north.api().notices().notice(change.entity()).orElseThrow().version());
    }

    private void record(
        Machine caller,
        Machine receiver,
        PeerEndpoints.Call call,
        byte[] request,
        PeerEndpoints.PeerReply reply) {
      boolean isNorth = caller.party().equals("north");
      received.add(
          "%s north %s %s %s"
              .formatted(
                  caller.clock().instant(),
                  isNorth ? "asks" : "answers",
                  call,
                  isNorth
                      ? HexFormat.of().formatHex(request)
                      : reply.status() + " " + HexFormat.of().formatHex(reply.body())));
    }

    private void planAgainstSouth(Secrets secrets) {
      LineApi north = scene.north.api();
      scene.north.submits(secrets.flown().declare("HAWK1", "FL150"));
      scene.north.submits(secrets.delayed().declare("HAWK5", "FL100"));
      scene.south.submits(forSouth(SceneArea.circle(2).around(7, 30).between(9_900, 10_100), 0));
      declareForSouth(SceneArea.circle(2).around(7, 30).between(25_000, 25_100));
      NoticeRequest.Declare planned = secrets.planned().declare("HAWK2", "FL250");
      assertThat(north.flightChecks().checkFlight(planned).free()).isFalse();
      scene.north.submits(planned);
      scene.north.submits(secrets.neighbour().declare("HAWK3", "FL250"));
      var _ = scene.south.api().flightChecks().checkFlight(forSouth(SceneArea.circle(90), 0));
      declareForSouth(SceneArea.circle(2).around(7, 45).between(25_000, 25_100));
      declareForSouth(SceneArea.circle(2).around(7, 15).between(27_500, 27_600));
      scene.south.closes(
          SceneArea.circle(3).around(7, 20).between(20_000, 30_000).from(7_000).until(9_000));
      scene.playUntil(20);

      String flight = flightId("HAWK2");
      var _ = north.planner().findMoves(flight);
      assertThat(north.noticePreviews().previewExact(flight)).isPresent();
      scene.north.submits(new PlanRequest.Resolve(true));
      scene.playUntil(40);
      scene.north.submits(new NoticeRequest.Shift(flight, -2_000L, null, null));
      NoticeRequest.Declare amended = secrets.amended().declare("HAWK2", "FL230");
      scene.north.submits(
          NoticeRequest.Declare.builder("transit")
              .entity(flight)
              .label("HAWK2")
              .route(amended.route())
              .build());
      scene.north.submits(new NoticeRequest.Shift(flight, null, 180L, null));
      scene.south.submits(
          MessageRequest.Send.readBack(
              flight, SceneArea.place(7, 30).typedPlace(), "FL220", "FL240"));
      scene.north.submits(secrets.patrol().declare("HAWK4"));
      declareForSouth(SceneArea.circle(2).around(9, 75).between(21_900, 22_100));
      scene.north.submits(new NoticeRequest.Shift(flightId("HAWK4"), 2_000L, 120L, null));
      var _ = scene.south.api().flightChecks().checkFlight(forSouth(SceneArea.circle(90), 0));
      scene.playUntil(60);
      FlightViews.Notice movedPatrol = north.notices().notice(flightId("HAWK4")).orElseThrow();
      patrolRoute.addAll(movedPatrol.flownVolumes());
      patrolBlocks.addAll(movedPatrol.volumes());
      scene.restartNorth();
    }

    private NoticeRequest.Declare forSouth(SceneArea area, int startS) {
      return NoticeRequest.Declare.builder("transit")
          .volumes(List.of(area.from(startS).until(9_000).toVolume(SimClock.SIMULATION_START)))
          .broad(false)
          .build();
    }

    private void declareForSouth(SceneArea area) {
      scene.south.submits(forSouth(area, 7_200));
    }

    /** Checks the delayed flight, and accepts the first option that stays inside its blocks. */
    private void pressReady() {
      String flight = flightId("HAWK5");
      var _ = scene.sky().submit("north", new NoticeRequest.Ready(flight));
      TakeOffApi.TakeOffAnswer answer =
          Objects.requireNonNull(
              scene.north.api().departures().takeOff(flight).orElseThrow().answer());
      TakeOffApi.TakeOffOption option =
          answer.options().stream()
              .filter(each -> !each.amends())
              .findFirst()
              .orElseThrow(() -> new AssertionError("every option amends the blocks: " + answer));
      var _ =
          scene
              .sky()
              .submit("north", new NoticeRequest.AcceptTakeOff(flight, option.choice(), null));
      takeOffResults.add(answer.result());
      takeOffs.add(
          scene
              .north
              .api()
              .notices()
              .notice(flight)
              .orElseThrow()
              .flownVolumes()
              .getFirst()
              .start());
    }

    private String flightId(String label) {
      return scene.north.api().notices().notices(false).stream()
          .filter(each -> label.equals(each.label()))
          .findFirst()
          .orElseThrow()
          .entity();
    }

    /**
     * Plays the first quarter of an hour, with an officer who reports every state that is proposed.
     */
    private void fly(List<Integer> readyS) {
      for (int second = 130; second <= 930; second += 10) {
        scene.playUntil(second);
        if (readyS.contains(second)) {
          pressReady();
        }
        listed.addAll(scene.listedKinds());
        LineApi north = scene.north.api();
        Map<String, NoticeStatus> proposed = new TreeMap<>();
        north
            .flightAttention()
            .broadFlightsDue()
            .forEach(each -> proposed.put(each.entity(), each.next()));
        north.ownAircraft().conformance().stream()
            .filter(each -> each.proposal() != null)
            .forEach(each -> proposed.put(each.entity(), Objects.requireNonNull(each.proposal())));
        proposed.forEach((flight, state) -> {
          reportedStates.add(state);
          scene.north.submits(new NoticeRequest.ChangeState(flight, state));
        });
      }
    }
  }
}
