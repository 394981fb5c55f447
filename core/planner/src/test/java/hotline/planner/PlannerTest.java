package hotline.planner;

import static hotline.planner.RandomProblems.MINUTE_US;
import static hotline.planner.RandomProblems.NOW_US;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.planner.MoveRestrictions.Permission;
import hotline.planner.Resolution.FlightMove;
import hotline.planner.Resolution.RemainingConflict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the planner with blocks that share one footprint. Heights are flight levels, and times are
 * minutes from now.
 */
class PlannerTest {
  private static final MoveLimits MOVE_LIMITS =
      new MoveLimits(500, 2_000, MINUTE_US, 10 * MINUTE_US);

  private static List<FlightVolume> blockVolumes(int floor, int ceiling, int start, int end) {
    return List.of(
        new FlightVolume(
            new Volume(
                new Circle(Position.ofDegrees(47.4, 8.5), 18_520_000),
                new HeightBand(Datum.STANDARD_PRESSURE, 100L * floor, 100L * ceiling),
                new TimeInterval(NOW_US + start * MINUTE_US, NOW_US + end * MINUTE_US)),
            null));
  }

  private static OwnFlight<String> ownFlight(
      String id, int floor, int ceiling, int start, int end) {
    return new OwnFlight<>(id, blockVolumes(floor, ceiling, start, end));
  }

  private static OwnFlight<String> withBothLocks(OwnFlight<String> flight) {
    return new OwnFlight<>(flight.id(), flight.volumes(), flight.offset(), true, true);
  }

  private static OtherFlight<String> otherPartyFlight(
      String id, int floor, int ceiling, int start, int end) {
    return new OtherFlight<>(id, blockVolumes(floor, ceiling, start, end));
  }

  private static PlanningProblem<String> planningProblem(
      List<OwnFlight<String>> own, List<OtherFlight<String>> others) {
    return planningProblem(own, others, MOVE_LIMITS, MoveRestrictions.none());
  }

  private static PlanningProblem<String> planningProblem(
      List<OwnFlight<String>> own,
      List<OtherFlight<String>> others,
      MoveLimits limits,
      MoveRestrictions<String> restrictions) {
    return new PlanningProblem<>(own, others, RandomProblems.MINIMA, limits, NOW_US, restrictions);
  }

  private static Map<String, Displacement> plannedMoves(PlanningProblem<String> problem) {
    return Planner.resolve(problem).displacements();
  }

  private static List<Obstacle> remainingConflictReasons(PlanningProblem<String> problem) {
    return Planner.resolve(problem).remaining().stream().map(RemainingConflict::reason).toList();
  }

  @Test
  void movedBlockKeepsTheVerticalMinimum() {
    var own = List.of(ownFlight("a", 180, 220, 60, 120));
    var others = List.of(otherPartyFlight("x", 100, 200, 60, 120));
    assertThat(remainingConflictReasons(planningProblem(own, others)))
        .containsExactly(Obstacle.LIMITS);
    assertThat(
            plannedMoves(
                planningProblem(
                    own, others, MOVE_LIMITS.withDoubledLimits(), MoveRestrictions.none())))
        .isEqualTo(Map.of("a", new Displacement(3_000, 0)));
  }

  @Test
  void moveLeavesRoomForLateTakeOffs() {
    var flight =
        new OwnFlight<>("a", blockVolumes(200, 210, 60, 120), Displacement.NONE, true, false);
    var problem =
        planningProblem(List.of(flight), List.of(otherPartyFlight("x", 200, 210, 30, 61)));
    assertThat(plannedMoves(problem)).isEqualTo(Map.of("a", new Displacement(0, MINUTE_US)));

    Resolution<String> late = Planner.resolve(problem.withLateTakeOffs(_ -> true));

    // Of the 121 pairs of delays, 66 do not make up the minute, and one takes away nine minutes.
    assertThat(late.displacements()).isEqualTo(Map.of("a", new Displacement(0, 10 * MINUTE_US)));
    assertThat(late.expectedBefore()).isCloseTo(66.0 / 121, within(1e-9));
    assertThat(late.expectedAfter()).isCloseTo(1.0 / 121, within(1e-9));
    // The other flight has left, so a delay of the own one can only help.
    assertThat(plannedMoves(problem.withLateTakeOffs("a"::equals)))
        .isEqualTo(plannedMoves(problem));
  }

  @Test
  void flightDoesNotMoveToMakeAConflictLessCertain() {
    var flight =
        new OwnFlight<>("a", blockVolumes(200, 210, 60, 120), Displacement.NONE, true, false);
    var problem =
        planningProblem(List.of(flight), List.of(otherPartyFlight("x", 200, 210, 30, 72)));
    assertThat(plannedMoves(problem.withLateTakeOffs(_ -> true))).isEmpty();
  }

  @Test
  void moveAvoidsTheLevelsOfOwnFlights() {
    var others = List.of(otherPartyFlight("x", 200, 210, 60, 120));
    OwnFlight<String> flight = ownFlight("a", 200, 210, 60, 120);
    assertThat(
            plannedMoves(
                planningProblem(List.of(flight, ownFlight("b", 220, 240, 60, 120)), others)))
        .isEqualTo(Map.of("a", new Displacement(-2_000, 0)));
    assertThat(
            plannedMoves(
                planningProblem(List.of(flight, ownFlight("b", 170, 190, 60, 120)), others)))
        .isEqualTo(Map.of("a", new Displacement(2_000, 0)));
  }

  @Test
  void climbIsPreferredToAnEqualDescent() {
    var problem =
        planningProblem(
            List.of(ownFlight("a", 100, 110, 60, 120)),
            List.of(otherPartyFlight("x", 100, 110, 60, 120)));
    assertThat(plannedMoves(problem)).isEqualTo(Map.of("a", new Displacement(2_000, 0)));
  }

  @Test
  void moveChangesLevelAndTimeTogether() {
    var others =
        List.of(otherPartyFlight("x", 100, 200, 0, 200), otherPartyFlight("y", 100, 400, 0, 63));
    assertThat(plannedMoves(planningProblem(List.of(ownFlight("a", 200, 210, 60, 120)), others)))
        .isEqualTo(Map.of("a", new Displacement(1_000, 3 * MINUTE_US)));
  }

  @Test
  void wholeFlightLevelIsPreferredToASmallerHalfLevel() {
    var problem =
        planningProblem(
            List.of(ownFlight("a", 205, 215, 60, 120)),
            List.of(otherPartyFlight("x", 100, 200, 60, 120)));
    assertThat(plannedMoves(problem)).isEqualTo(Map.of("a", new Displacement(1_000, 0)));
  }

  @Test
  void conflictFreeFlightMovesToMakeRoomAndThatMoveIsRequired() {
    var problem =
        planningProblem(
            List.of(ownFlight("a", 200, 210, 60, 120), ownFlight("b", 220, 230, 60, 120)),
            List.of(otherPartyFlight("x", 100, 200, 60, 120)));
    Displacement up = new Displacement(1_000, 0);
    assertThat(Planner.resolve(problem).moves())
        .containsExactly(
            new FlightMove<>("a", up, up, 14, List.of("x"), List.of("b")),
            new FlightMove<>("b", up, up, 14, List.of(), List.of()));
    assertThat(Planner.check(problem, Map.of("a", up)))
        .containsExactly(new Rejection<>("a", Obstacle.OWN_FLIGHTS, "b"));
    assertThat(Planner.resolveOne(problem, "a").remaining())
        .containsExactly(new RemainingConflict<>("a", "x", Obstacle.OWN_FLIGHTS));
  }

  /** Returns a flight that flies 15 NM east in two minutes at FL300, inside a wide volume. */
  private static OwnFlight<String> ownFlightWithPath(String id, int start) {
    Position from = Position.ofDegrees(47.4, 8.5);
    Volume volume = blockVolumes(295, 305, start - 1, start + 3).getFirst().volume();
    FlightPath path =
        new FlightPath(
            List.of(
                new PathPoint(NOW_US + start * MINUTE_US, from, 30_000),
                new PathPoint(
                    NOW_US + (start + 2) * MINUTE_US, from.toward(90_000, 27_780_000), 30_000)),
            Datum.STANDARD_PRESSURE);
    return new OwnFlight<>(id, List.of(new FlightVolume(volume, path)));
  }

  @Test
  void aircraftInTrailIsNotDelayedOntoTheNextOne() {
    var problem =
        planningProblem(
            List.of(ownFlightWithPath("a", 60), withBothLocks(ownFlightWithPath("b", 62))),
            List.of(otherPartyFlight("x", 0, 400, 0, 61)));
    assertThat(Planner.check(problem, Map.of("a", new Displacement(0, 2 * MINUTE_US))))
        .containsExactly(new Rejection<>("a", Obstacle.OWN_FLIGHTS, "b"));
    assertThat(plannedMoves(problem)).isEqualTo(Map.of("a", new Displacement(0, 3 * MINUTE_US)));
  }

  @Test
  void alreadyConflictingOwnBlocksEitherMoveTogetherOrSeparate() {
    var own = List.of(ownFlight("a", 200, 210, 60, 120), ownFlight("b", 215, 240, 60, 120));
    assertThat(
            plannedMoves(planningProblem(own, List.of(otherPartyFlight("x", 200, 204, 60, 120)))))
        .isEqualTo(Map.of("a", new Displacement(-2_000, 0)));
    var fromBelow = planningProblem(own, List.of(otherPartyFlight("x", 100, 200, 60, 120)));
    Displacement up = new Displacement(1_000, 0);
    assertThat(plannedMoves(fromBelow)).isEqualTo(Map.of("a", up, "b", up));
    assertThat(Planner.check(fromBelow, Map.of("a", up)))
        .containsExactly(new Rejection<>("a", Obstacle.OWN_FLIGHTS, "b"));
  }

  @Test
  void moveLimitsAreMeasuredFromOriginallyEnteredFlight() {
    var moved =
        new OwnFlight<>(
            "a", blockVolumes(200, 210, 60, 120), new Displacement(1_500, 0), false, false);
    assertThat(
            remainingConflictReasons(
                planningProblem(List.of(moved), List.of(otherPartyFlight("x", 100, 200, 60, 120)))))
        .containsExactly(Obstacle.LIMITS);
    assertThat(
            plannedMoves(
                planningProblem(List.of(moved), List.of(otherPartyFlight("x", 190, 300, 60, 120)))))
        .isEqualTo(Map.of("a", new Displacement(-3_500, 0)));
  }

  @Test
  void flightIsNotMovedBelowGround() {
    assertThat(
            remainingConflictReasons(
                planningProblem(
                    List.of(ownFlight("a", 5, 20, 60, 120)),
                    List.of(otherPartyFlight("x", 20, 90, 60, 120)))))
        .containsExactly(Obstacle.LIMITS);
  }

  @Test
  void flightIsNotRescheduledWhileUnderWayOrIntoThePast() {
    assertThat(
            remainingConflictReasons(
                planningProblem(
                    List.of(ownFlight("a", 200, 210, -1, 30)),
                    List.of(otherPartyFlight("x", 0, 400, -9, 1)))))
        .containsExactly(Obstacle.UNDER_WAY);
    assertThat(
            remainingConflictReasons(
                planningProblem(
                    List.of(ownFlight("a", 200, 210, 1, 30)),
                    List.of(otherPartyFlight("x", 0, 400, 28, 90)))))
        .containsExactly(Obstacle.UNDER_WAY);
  }

  @Test
  void remainingConflictReportsTheObstacle() {
    OwnFlight<String> flight = ownFlight("a", 200, 210, 60, 120);
    OtherFlight<String> below = otherPartyFlight("x", 100, 200, 60, 120);
    assertThat(
            remainingConflictReasons(
                planningProblem(List.of(withBothLocks(flight)), List.of(below))))
        .containsExactly(Obstacle.LOCKED);
    assertThat(
            remainingConflictReasons(
                planningProblem(
                    List.of(flight, withBothLocks(ownFlight("b", 220, 230, 60, 120))),
                    List.of(below))))
        .containsExactly(Obstacle.OWN_FLIGHTS);
    assertThat(
            remainingConflictReasons(
                planningProblem(
                    List.of(flight), List.of(below, otherPartyFlight("y", 220, 300, 60, 120)))))
        .containsExactly(Obstacle.OTHER_FLIGHTS);
    assertThat(
            remainingConflictReasons(
                planningProblem(
                    List.of(flight), List.of(below), MOVE_LIMITS, (_, _) -> Permission.FORBIDDEN)))
        .containsExactly(Obstacle.FORBIDDEN);
  }

  @Test
  void unknownAirspaceIsReportedInPreferenceToOtherObstacles() {
    var problem =
        planningProblem(
            List.of(ownFlight("a", 200, 210, 60, 120)),
            List.of(otherPartyFlight("x", 100, 200, 60, 120)),
            MOVE_LIMITS,
            (_, move) ->
                move.equals(new Displacement(2_000, MINUTE_US))
                    ? Permission.NOT_KNOWN
                    : Permission.FORBIDDEN);
    assertThat(remainingConflictReasons(problem)).containsExactly(Obstacle.NOT_KNOWN);
  }

  @Test
  void plannerReachesMoveLimitsEvenWithVeryFineSteps() {
    MoveLimits fine = new MoveLimits(10, 2_000, 3_000_000, 10 * MINUTE_US);
    var problem =
        planningProblem(
            List.of(ownFlight("a", 200, 210, 60, 120)),
            List.of(
                otherPartyFlight("x", 100, 210, 0, 200), otherPartyFlight("y", 100, 400, 0, 70)),
            fine,
            MoveRestrictions.none());
    assertThat(plannedMoves(problem))
        .isEqualTo(Map.of("a", new Displacement(2_000, 10 * MINUTE_US)));
  }

  @Test
  void invalidInputIsRejected() {
    var own = List.of(ownFlight("a", 200, 210, 60, 120));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> planningProblem(own, List.of(otherPartyFlight("a", 100, 200, 60, 120))))
        .withMessageContaining("given twice");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Planner.resolveOne(planningProblem(own, List.of()), "b"));
    assertThatIllegalArgumentException().isThrownBy(() -> new MoveLimits(0, 0, 1, 1));
    assertThat(
            Planner.check(
                planningProblem(own, List.of()), Map.of("a", new Displacement(0, Long.MIN_VALUE))))
        .containsExactly(new Rejection<>("a", Obstacle.LIMITS, null));
  }
}
