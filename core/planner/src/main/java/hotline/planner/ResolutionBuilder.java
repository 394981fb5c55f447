package hotline.planner;

import hotline.planner.FlightOptions.PotentialConflict;
import hotline.planner.Resolution.FlightMove;
import hotline.planner.Resolution.RemainingConflict;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Describes the result of a search, and finds the reason for each conflict that remains. */
final class ResolutionBuilder<K> {
  /**
   * The order of preference for reporting obstacles. Those that the officer can most easily remove
   * come first.
   */
  private static final List<Obstacle> OBSTACLE_PRECEDENCE =
      List.of(
          Obstacle.NOT_KNOWN,
          Obstacle.ALLOCATED,
          Obstacle.LOCKED,
          Obstacle.UNDER_WAY,
          Obstacle.FORBIDDEN,
          Obstacle.OWN_FLIGHTS,
          Obstacle.OTHER_FLIGHTS);

  private final PlanningProblem<K> problem;
  private final SearchSpace<K> space;
  private final EjectionChainSearch search;
  private final List<FlightMove<K>> moves = new ArrayList<>();
  private final List<RemainingConflict<K>> remainingConflicts = new ArrayList<>();
  private int initialConflictCount;
  private double expectedBefore;
  private double expectedAfter;

  ResolutionBuilder(PlanningProblem<K> problem, SearchSpace<K> space, EjectionChainSearch search) {
    this.problem = problem;
    this.space = space;
    this.search = search;
  }

  /** Adds the move and the remaining conflicts of one own flight. */
  void addFlightResult(int index) {
    OwnFlight<K> flight = problem.own().get(index);
    int group = space.groupOf(index);
    FlightOptions options = space.optionsOf(group);
    MoveGrid grid = options.grid();
    int cell = search.chosenCell(group);
    expectedBefore += options.expectedConflictsOf(index, grid.noMoveCell());
    expectedAfter += options.expectedConflictsOf(index, cell);
    List<K> resolvedFlights = new ArrayList<>();
    for (PotentialConflict conflict : options.existingConflicts()) {
      if (conflict.ownIndex() != index) {
        continue;
      }
      initialConflictCount++;
      K other = problem.others().get(conflict.otherIndex()).id();
      if (conflict.table().isConflictAt(grid.levelStepOf(cell), grid.timeStepOf(cell))) {
        remainingConflicts.add(
            new RemainingConflict<>(flight.id(), other, findReasonForConflict(group, conflict)));
      } else {
        resolvedFlights.add(other);
      }
    }
    if (cell != grid.noMoveCell()) {
      Displacement displacement = grid.displacementOf(cell);
      int cost = space.rulesOf(index).moveCost(displacement);
      moves.add(
          new FlightMove<>(
              flight.id(),
              displacement,
              flight.offset().plus(displacement),
              cost,
              resolvedFlights,
              flightsThatMustAlsoMove(index, cell)));
    }
  }

  Resolution<K> build() {
    return new Resolution<>(
        moves, remainingConflicts, initialConflictCount, expectedBefore, expectedAfter);
  }

  private List<K> flightsThatMustAlsoMove(int index, int cell) {
    int group = space.groupOf(index);
    Stream<Integer> inTheWay =
        space.neighboursOf(group).stream()
            .filter(other ->
                search.areInConflict(
                    group, cell, other, space.gridOf(other.flightIndex()).noMoveCell()))
            .map(Neighbour::flightIndex);
    return Stream.concat(inTheWay, Stream.of(group))
        .distinct()
        .flatMap(each -> space.flightsOf(each).stream())
        .filter(other -> other != index)
        .map(other -> problem.own().get(other).id())
        .toList();
  }

  /**
   * Returns the reason why a conflict remains, by examining every move within the limits that would
   * resolve it. If such a move is clear of all traffic, the reason is the rule that forbids it.
   * Otherwise the reason is the traffic that blocks the permitted moves or, if no move is
   * permitted, the rule that forbids them.
   */
  private Obstacle findReasonForConflict(int group, PotentialConflict conflict) {
    FlightOptions options = space.optionsOf(group);
    MoveGrid grid = options.grid();
    long trafficNow = options.trafficScore(search.chosenCell(group));
    Set<Obstacle> ofClearMoves = EnumSet.noneOf(Obstacle.class);
    Set<Obstacle> ofPermittedMoves = EnumSet.noneOf(Obstacle.class);
    Set<Obstacle> ofOtherMoves = EnumSet.noneOf(Obstacle.class);
    for (int cell = 0; cell < grid.cellCount(); cell++) {
      Optional<Obstacle> rule = options.findObstacle(grid.displacementOf(cell));
      if (conflict.table().isConflictAt(grid.levelStepOf(cell), grid.timeStepOf(cell))
          || rule.equals(Optional.of(Obstacle.LIMITS))) {
        continue;
      }
      Optional<Obstacle> traffic =
          options.trafficScore(cell) >= trafficNow
              ? Optional.of(Obstacle.OTHER_FLIGHTS)
              : search.isClearOfOwnFlights(group, cell)
                  ? Optional.empty()
                  : Optional.of(Obstacle.OWN_FLIGHTS);
      if (traffic.isEmpty()) {
        (rule.isPresent() ? rule : options.checkRestriction(cell)).ifPresent(ofClearMoves::add);
      } else if (rule.isEmpty()) {
        ofPermittedMoves.add(traffic.get());
      } else {
        ofOtherMoves.add(rule.get());
      }
    }
    return highestPrecedenceObstacle(ofClearMoves)
        .or(() -> highestPrecedenceObstacle(ofPermittedMoves))
        .or(() -> highestPrecedenceObstacle(ofOtherMoves))
        .orElse(Obstacle.LIMITS);
  }

  private static Optional<Obstacle> highestPrecedenceObstacle(Set<Obstacle> obstacles) {
    return OBSTACLE_PRECEDENCE.stream().filter(obstacles::contains).findFirst();
  }
}
