package hotline.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hotline.planner.BruteForceOracle.ConflictPair;
import hotline.planner.Resolution.FlightMove;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compares the planner with {@link BruteForceOracle} on random problems. */
class PlannerPropertiesTest {
  private static void forEachSeed(LongConsumer property) {
    Suite.selectSeeds(120, 200)
        .forEach(seed -> {
          try {
            property.accept(seed);
          } catch (AssertionError failed) {
            throw new AssertionError("-Dseed=" + seed + ": " + failed.getMessage(), failed);
          }
        });
  }

  @GateTest
  @Test
  void resolutionObeysRulesAndReportsAllRemainingConflicts() {
    forEachSeed(seed -> {
      PlanningProblem<String> problem = RandomProblems.randomProblem(Chance.of(seed), 10, 8);
      BruteForceOracle oracle = new BruteForceOracle(problem);
      Resolution<String> resolution = Planner.resolve(problem);
      Map<String, Displacement> moves = resolution.displacements();

      assertThat(oracle.newConflicts(moves)).as("%s", moves).isEmpty();
      Set<ConflictPair> before = oracle.conflictsWithOthers(Map.of());
      Set<ConflictPair> after = oracle.conflictsWithOthers(moves);
      assertThat(resolution.conflictsBefore()).isEqualTo(before.size());
      assertThat(resolution.remaining())
          .map(each -> new ConflictPair(each.flight(), each.other()))
          .containsExactlyInAnyOrderElementsOf(after);
      before.removeAll(after);
      assertThat(
              resolution.moves().stream()
                  .flatMap(move ->
                      move.resolves().stream()
                          .map(other -> new ConflictPair(move.flight(), other))))
          .containsExactlyInAnyOrderElementsOf(before);
      assertThat(resolution.moves().stream().mapToLong(FlightMove::cost).sum())
          .isEqualTo(oracle.outcomeOf(moves).cost());
      for (FlightMove<String> move : resolution.moves()) {
        OwnFlight<String> flight = problem.own().get(problem.indexOfOwnFlight(move.flight()));
        assertThat(oracle.permittedMoves(flight)).contains(move.displacement());
        assertThat(move.totalDisplacement()).isEqualTo(flight.offset().plus(move.displacement()));
        List<String> inTheWay =
            oracle.newConflicts(Map.of(move.flight(), move.displacement())).stream()
                .filter(pair -> pair.own().equals(move.flight()))
                .map(ConflictPair::other)
                .toList();
        if (problem.limits().stepFeet() % 5 == 0) {
          assertThat(move.requires()).containsExactlyInAnyOrderElementsOf(inTheWay);
        } else {
          // The allowance for rounding to millimetres can add a flight that is only just clear.
          assertThat(move.requires()).containsAll(inTheWay);
        }
      }
      assertThat(Planner.check(problem, moves)).isEmpty();
      assertThat(Planner.resolve(problem)).isEqualTo(resolution);
    });
  }

  @GateTest
  @Test
  void marginsBetweenOwnFlightsCreateNoConflictAndLeaveNoneThatOneMoveResolves() {
    forEachSeed(seed -> {
      PlanningProblem<String> problem =
          withUsableMovesOnly(RandomProblems.randomProblemWithoutRounding(Chance.of(seed), 10, 8));
      BruteForceOracle oracle = new BruteForceOracle(problem);
      Map<String, Displacement> moves = Planner.resolve(problem).displacements();
      assertThat(oracle.newConflicts(moves)).as("%s", moves).isEmpty();
      assertThat(Planner.check(problem, moves)).isEmpty();

      OwnFlight<String> first = problem.own().getFirst();
      int fewest =
          oracle.permittedMoves(first).stream()
              .map(move -> Map.of(first.id(), move))
              .filter(move -> Planner.check(problem, move).isEmpty())
              .mapToInt(move -> oracle.conflictsWithOthers(move).size())
              .reduce(oracle.conflictsWithOthers(Map.of()).size(), Math::min);
      assertThat(
              oracle.conflictsWithOthers(Planner.resolveOne(problem, first.id()).displacements()))
          .hasSize(fewest);
    });
  }

  private static PlanningProblem<String> withUsableMovesOnly(PlanningProblem<String> problem) {
    long any = MoveConstraints.UNLIMITED_FEET;
    var usable = new MoveConstraints(any, any, true, OptionalLong.empty());
    return new PlanningProblem<>(
        problem.own().stream()
            .map(each ->
                new OwnFlight<>(
                    each.id(),
                    each.volumes(),
                    each.offset(),
                    each.levelLocked(),
                    each.timeLocked(),
                    usable))
            .toList(),
        problem.others(),
        problem.minima(),
        problem.limits(),
        problem.nowUs(),
        problem.restrictions());
  }

  @GateTest
  @Test
  void smallProblemsAreSolvedWithFewestConflictsAndNearOptimalCost() {
    LongSummaryStatistics excessCost = new LongSummaryStatistics();
    forEachSeed(seed -> {
      PlanningProblem<String> problem =
          RandomProblems.randomProblemWithoutRounding(Chance.of(seed), 3, 5);
      BruteForceOracle oracle = new BruteForceOracle(problem);
      BruteForceOracle.Outcome found = oracle.outcomeOf(Planner.resolve(problem).displacements());
      BruteForceOracle.Outcome optimum = oracle.bestOutcome(problem.own(), Map.of());
      assertThat(found.conflictCount()).isEqualTo(optimum.conflictCount());
      excessCost.accept(found.cost() - optimum.cost());
    });
    // The search is a heuristic. The cheapest possible move costs 11 points.
    assertThat(excessCost.getMin()).isNotNegative();
    assertThat(excessCost.getAverage()).isLessThan(0.5);
  }

  @GateTest
  @Test
  void resolveOneFindsTheBestMoveAndMovesNoOtherFlight() {
    forEachSeed(seed -> {
      PlanningProblem<String> problem =
          RandomProblems.randomProblemWithoutRounding(Chance.of(seed), 5, 8);
      BruteForceOracle oracle = new BruteForceOracle(problem);
      OwnFlight<String> flight = problem.own().get(2);
      Map<String, Displacement> moves = Planner.resolveOne(problem, flight.id()).displacements();
      assertThat(moves.keySet()).isSubsetOf(flight.id());
      assertThat(oracle.newConflicts(moves)).isEmpty();
      assertThat(oracle.outcomeOf(moves)).isEqualTo(oracle.bestOutcome(List.of(flight), Map.of()));
    });
  }

  @GateTest
  @Test
  void lateTakeOffsCostNoConflictAndAreCountedLikeTheOracleCountsThem() {
    forEachSeed(seed -> {
      PlanningProblem<String> drawn =
          RandomProblems.randomProblemWithoutRounding(Chance.of(seed), 3, 5);
      MoveLimits limits = drawn.limits();
      var inMinutes =
          new MoveLimits(
              limits.stepFeet(), limits.limitFeet(), RandomProblems.MINUTE_US, limits.limitUs());
      var problem =
          new PlanningProblem<>(
              drawn.own(),
              drawn.others(),
              drawn.minima(),
              inMinutes,
              drawn.nowUs(),
              drawn.restrictions());
      BruteForceOracle oracle = new BruteForceOracle(problem);
      Resolution<String> plan =
          Planner.resolve(problem.withLateTakeOffs(id -> id.startsWith("own")));
      assertThat(oracle.newConflicts(plan.displacements())).isEmpty();
      assertThat(plan.remaining()).hasSameSizeAs(Planner.resolve(problem).remaining());
      double expected = 0;
      for (int minutes = 0; minutes <= 10; minutes++) {
        Map<String, Displacement> late = new HashMap<>(plan.displacements());
        var delay = new Displacement(0, minutes * RandomProblems.MINUTE_US);
        problem.own().forEach(each -> late.merge(each.id(), delay, Displacement::plus));
        expected += oracle.conflictsWithOthers(late).size() / 11.0;
      }
      assertThat(plan.expectedAfter()).isCloseTo(expected, within(1e-9));
    });
  }

  @Test
  void checkRejectsExactlyTheForbiddenMovesAndTheNewConflicts() {
    forEachSeed(seed -> {
      Chance chance = Chance.of(seed);
      PlanningProblem<String> problem = RandomProblems.randomProblem(chance, 6, 4);
      BruteForceOracle oracle = new BruteForceOracle(problem);
      Map<String, Displacement> chosen = new HashMap<>();
      Map<String, Displacement> permitted = new HashMap<>();
      for (OwnFlight<String> flight : problem.own()) {
        Displacement move =
            new Displacement(
                chance.between(-2, 3) * problem.limits().stepFeet(),
                chance.between(-2, 3) * problem.limits().stepUs());
        if (!chance.oneIn(4) && !move.equals(Displacement.NONE)) {
          chosen.put(flight.id(), move);
          if (oracle.permittedMoves(flight).contains(move)) {
            permitted.put(flight.id(), move);
          }
        }
      }
      Map<Boolean, List<Rejection<String>>> byRule =
          Planner.check(problem, chosen).stream()
              .collect(Collectors.partitioningBy(each -> each.other() == null));

      assertThat(byRule.get(true))
          .map(Rejection::flight)
          .containsExactlyInAnyOrderElementsOf(
              chosen.keySet().stream().filter(id -> !permitted.containsKey(id)).toList());
      assertThat(byRule.get(false))
          .map(each -> new ConflictPair(each.flight(), String.valueOf(each.other())))
          .containsExactlyInAnyOrderElementsOf(
              oracle.newConflicts(permitted).stream()
                  .filter(pair -> permitted.containsKey(pair.own()))
                  .toList());
    });
  }
}
