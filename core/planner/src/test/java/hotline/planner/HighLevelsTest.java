package hotline.planner;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.DeclaredVolume;
import hotline.airspace.HeightBand;
import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.testkit.Chance;
import hotline.testkit.LongTest;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests plans around FL410 and at the edge of a zone, where a move can change the minima. */
class HighLevelsTest {
  static LongStream seeds() {
    return Chance.seeds();
  }

  @LongTest
  @ParameterizedTest
  @MethodSource("seeds")
  void planCreatesNoConflictAndListsExactlyThoseThatRemain(long seed) {
    PlanningProblem<String> problem = problemAroundFl410(Chance.of(seed), false);
    assertCreatesNoConflict(problem, Planner.resolve(problem));
  }

  @LongTest
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void briefPlanIsJustAsSafe(long seed) {
    PlanningProblem<String> problem = problemAroundFl410(Chance.of(seed), false);
    assertCreatesNoConflict(problem, Planner.resolveBriefly(problem));
  }

  @LongTest
  @ParameterizedTest
  @MethodSource("seeds")
  void planThroughTheFloorOrCeilingOfAZoneCreatesNoConflict(long seed) {
    PlanningProblem<String> problem = problemAroundFl410(Chance.of(seed), true);

    assertCreatesNoConflict(problem, Planner.resolve(problem));
  }

  /** Two own flights are 300 ft apart, which is enough only below the zone's ceiling. */
  @Test
  void flightsThatLeaveAZoneTogetherGetTheGeneralMinimum() {
    Cells cells = Cells.covering(new Circle(Position.ofDegrees(47, 8), 50_000_000), 12, 16);
    var zone =
        new AgreedMinima.Zone(
            "Low", cells, new Minima(926_000, 250), AgreedMinima.Zone.NO_FLOOR, 20_000);
    PlanningProblem<String> problem =
        new PlanningProblem<>(
            List.of(
                new OwnFlight<>("lower", block(19_000, 19_100)),
                new OwnFlight<>("upper", block(19_400, 19_500))),
            List.of(new OtherFlight<>("other", block(10_000, 19_900))),
            AgreedMinima.of(new Minima(9_260_000, 1_000), List.of(zone)),
            new MoveLimits(500, 4_000, 60_000_000, 0),
            0,
            MoveRestrictions.none());

    Resolution<String> plan = Planner.resolve(problem);

    assertCreatesNoConflict(problem, plan);
    assertThat(plan.moves()).isNotEmpty();
  }

  /**
   * Two own flights are 1,000 ft apart, and both can climb over a block. That would take them above
   * FL410, where they need 2,000 ft, so the search has to take back its first result.
   */
  @Test
  void flightsThatClimbTogetherAboveFl410GetTheLargerMinimum() {
    PlanningProblem<String> problem =
        new PlanningProblem<>(
            List.of(
                new OwnFlight<>("lower", block(39_000, 39_100)),
                new OwnFlight<>("upper", block(40_100, 40_200))),
            List.of(new OtherFlight<>("other", block(30_000, 39_500))),
            AgreedMinima.of(new Minima(9_260_000, 1_000), List.of()),
            new MoveLimits(500, 4_000, 60_000_000, 0),
            0,
            MoveRestrictions.none());
    Resolution<String> plan = Planner.resolve(problem);
    assertCreatesNoConflict(problem, plan);
    assertThat(plan.moves()).isNotEmpty();
  }

  private static List<FlightVolume> block(long floorFeet, long ceilingFeet) {
    return List.of(
        new FlightVolume(
            new Volume(
                new Circle(Position.ofDegrees(47, 8), 5_000_000),
                new HeightBand(Datum.STANDARD_PRESSURE, floorFeet, ceilingFeet),
                new TimeInterval(3_600_000_000L, 7_200_000_000L)),
            null));
  }

  private static void assertCreatesNoConflict(
      PlanningProblem<String> problem, Resolution<String> plan) {
    Map<String, Displacement> moves = plan.displacements();
    assertThat(Planner.check(problem, moves)).isEmpty();

    int before = 0;
    int after = 0;
    for (OwnFlight<String> flight : problem.own()) {
      for (OtherFlight<String> other : problem.others()) {
        before += conflict(flight.volumes(), other.volumes(), problem) ? 1 : 0;
        after += conflict(moved(flight, moves), other.volumes(), problem) ? 1 : 0;
      }
      for (OwnFlight<String> other : problem.own()) {
        assertThat(
                conflict(moved(flight, moves), moved(other, moves), problem)
                    && !conflict(flight.volumes(), other.volumes(), problem))
            .as("%s and %s are newly in conflict", flight.id(), other.id())
            .isFalse();
      }
    }
    assertThat(plan.conflictsBefore()).isEqualTo(before);
    assertThat(plan.remaining()).hasSize(after);
  }

  private static PlanningProblem<String> problemAroundFl410(Chance chance, boolean hasLevels) {
    PlanningProblem<String> low = RandomProblems.randomProblemWithoutRounding(chance, 5, 4);
    Displacement up = new Displacement(37_500, 0);
    Position somewhere =
        FlightGeometry.of(low.own().getFirst().volumes(), low.minima())
            .parts()
            .getFirst()
            .protectedBy(low.minima().general())
            .centre();
    var zone =
        new AgreedMinima.Zone(
            "Zone",
            Cells.covering(new Circle(somewhere, chance.between(1_000_000, 30_000_000)), 12, 16),
            new Minima(chance.pick(List.of(2_000_000L, 15_000_000L)), 500 * chance.between(1, 3)));
    if (hasLevels) {
      long floorFeet = 37_500 + 500 * chance.between(0, 10);
      zone =
          new AgreedMinima.Zone(
              zone.title(),
              Cells.covering(new Circle(somewhere, 200_000_000), 12, 16),
              zone.minima(),
              floorFeet,
              floorFeet + 500 * chance.between(1, 8));
    }
    return new PlanningProblem<>(
        low.own().stream()
            .map(each -> new OwnFlight<>(each.id(), MoveValidator.applyMove(each.volumes(), up)))
            .toList(),
        low.others().stream()
            .map(each -> new OtherFlight<>(each.id(), MoveValidator.applyMove(each.volumes(), up)))
            .toList(),
        AgreedMinima.of(low.minima().general(), List.of(zone)),
        low.limits(),
        low.nowUs(),
        MoveRestrictions.none());
  }

  private static List<FlightVolume> moved(
      OwnFlight<String> flight, Map<String, Displacement> moves) {
    return MoveValidator.applyMove(
        flight.volumes(), moves.getOrDefault(flight.id(), Displacement.NONE));
  }

  private static boolean conflict(
      List<FlightVolume> some, List<FlightVolume> others, PlanningProblem<String> problem) {
    return some.stream()
        .map(each -> new DeclaredVolume(each.volume(), each.path(), problem.minima()))
        .anyMatch(one ->
            others.stream()
                .anyMatch(each ->
                    one.conflictsWith(
                        new DeclaredVolume(each.volume(), each.path(), problem.minima()))));
  }
}
