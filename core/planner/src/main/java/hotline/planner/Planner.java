package hotline.planner;

import hotline.planner.EjectionChainSearch.Effort;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.IntStream;

/**
 * Plans the moves of one party's flights against the known volumes of the other parties.
 *
 * <p>The planner first minimises the number of remaining conflicts, and then the total cost of the
 * moves, which includes that of the conflicts that {@link LateTakeOffs} may bring. It then accepts
 * a costlier move if that leaves more time between own flights. No move creates a conflict between
 * two flights that have none now. Two own flights that are already in conflict are left to their
 * party, but no move makes their aircraft lose a separation that they have. An airborne flight
 * changes its level only if the way there is clear. A broad flight is compared with other parties
 * as its blocks, and with its own party as its route.
 *
 * <p>This class is thread-safe.
 */
public final class Planner {
  private Planner() {}

  /** Plans all own flights together. A flight without a conflict may move to make room. */
  public static <K> Resolution<K> resolve(PlanningProblem<K> problem) {
    return search(problem, Effort.FULL);
  }

  /**
   * Plans like {@link #resolve}, with a tenth of the search. The result is just as safe, but may
   * leave more conflicts. It shows which flights are in each other's way.
   */
  public static <K> Resolution<K> resolveBriefly(PlanningProblem<K> problem) {
    return search(problem, Effort.BRIEF);
  }

  /**
   * The search checks a change of level against the other flights as they are now. If another move
   * of the plan gets in its way, that change is excluded, and the search continues. Each repetition
   * excludes at least one more change, so the repetitions end. All but the first are brief.
   */
  private static <K> Resolution<K> search(PlanningProblem<K> problem, Effort effort) {
    SearchSpace<K> space = new SearchSpace<>(problem);
    EjectionChainSearch search = new EjectionChainSearch(space);
    search.optimiseAll(effort);
    for (Effort next = effort; ; next = Effort.BRIEF) {
      new OwnFlightMargins(space, search).reviseAll();
      Map<K, Displacement> moves = chosenMoves(problem, space, search);
      List<Rejection<K>> blocked = space.clearance().findBlockedLevelChanges(moves);
      if (blocked.isEmpty()) {
        break;
      }
      for (Rejection<K> each : blocked) {
        int flight = problem.indexOfOwnFlight(each.flight());
        space.excludeChangesFrom(flight, Objects.requireNonNull(moves.get(each.flight())).feet());
        search.withdrawMove(space.groupOf(flight));
      }
      search.optimiseAll(next);
    }
    ResolutionBuilder<K> builder = new ResolutionBuilder<>(problem, space, search);
    for (int flight = 0; flight < problem.own().size(); flight++) {
      builder.addFlightResult(flight);
    }
    return builder.build();
  }

  /** Returns the moves that the search has chosen so far, omitting the flights that do not move. */
  private static <K> Map<K, Displacement> chosenMoves(
      PlanningProblem<K> problem, SearchSpace<K> space, EjectionChainSearch search) {
    Map<K, Displacement> moves = new LinkedHashMap<>();
    for (int flight = 0; flight < problem.own().size(); flight++) {
      MoveGrid grid = space.gridOf(space.groupOf(flight));
      int cell = search.chosenCell(space.groupOf(flight));
      if (cell != grid.noMoveCell()) {
        moves.put(problem.own().get(flight).id(), grid.displacementOf(cell));
      }
    }
    return moves;
  }

  /**
   * Finds the best move of one own flight by trying every move, while all other flights are left
   * unchanged. The result lists only the moves and the remaining conflicts of this flight and of
   * those that are linked to it.
   *
   * @throws IllegalArgumentException if {@code flight} is not an own flight
   */
  public static <K> Resolution<K> resolveOne(PlanningProblem<K> problem, K flight) {
    int index = problem.indexOfOwnFlight(flight);
    SearchSpace<K> space = new SearchSpace<>(problem);
    EjectionChainSearch search = new EjectionChainSearch(space);
    int group = space.groupOf(index);
    search.tryImproveFlight(group);
    new OwnFlightMargins(space, search).revise(group);
    ResolutionBuilder<K> builder = new ResolutionBuilder<>(problem, space, search);
    space.flightsOf(group).forEach(builder::addFlightResult);
    return builder.build();
  }

  /**
   * Checks moves that are to be applied together, such as the part of a resolution that the officer
   * has chosen. The problem may be newer than the one from which the moves were planned. The check
   * compares the moved volumes directly, and does not use the tables of the search.
   *
   * @param moves for each moved flight, the change from its current level and time
   * @return every broken rule and every new conflict; empty if the moves may be applied. After
   *     dropping rejected moves, check the rest again, because they may depend on the dropped ones
   * @throws IllegalArgumentException if a key of {@code moves} is not an own flight
   */
  public static <K> List<Rejection<K>> check(
      PlanningProblem<K> problem, Map<K, Displacement> moves) {
    return MoveValidator.findRejections(problem, moves);
  }

  /**
   * Returns the moves that the limits, locks and constraints of an own flight allow, each with its
   * cost. The cheapest is first, beginning with no move. Neither the traffic nor the restrictions
   * are considered.
   *
   * @throws IllegalArgumentException if {@code flight} is not an own flight
   */
  public static <K> SequencedMap<Displacement, Integer> movesWithinLimits(
      PlanningProblem<K> problem, K flight) {
    OwnFlight<K> own = problem.own().get(problem.indexOfOwnFlight(flight));
    var rules =
        new MoveRules(
            own, OwnGeometry.of(own, problem.minima()), problem.limits(), problem.nowUs());
    MoveGrid grid = MoveGrid.of(problem.limits(), own.offset());
    SequencedMap<Displacement, Integer> costs = new LinkedHashMap<>();
    IntStream.range(0, grid.cellCount())
        .mapToObj(grid::displacementOf)
        .filter(move -> rules.findObstacle(move).isEmpty())
        .sorted(Comparator.comparingInt(rules::moveCost))
        .forEachOrdered(move -> costs.put(move, rules.moveCost(move)));
    return costs;
  }

  /**
   * Returns whether a change of level takes each leg of an own flight to a cruising level for its
   * direction.
   *
   * @throws IllegalArgumentException if {@code flight} is not an own flight
   */
  public static <K> boolean endsAtCruisingLevels(
      PlanningProblem<K> problem, K flight, Displacement move) {
    CruisingLegs legs = cruisingLegsOf(problem, flight);
    return legs.existAfter(move.feet()) && !legs.isAnyOpposedAfter(move);
  }

  private static <K> CruisingLegs cruisingLegsOf(PlanningProblem<K> problem, K flight) {
    OwnFlight<K> own = problem.own().get(problem.indexOfOwnFlight(flight));
    return CruisingLegs.of(own, problem.limits().stepFeet(), problem.minima());
  }

  /**
   * Returns whether a move gives a leg of an own flight a level for the opposite direction. The
   * planner proposes such a move only as a last resort, and the officer must be told.
   *
   * @throws IllegalArgumentException if {@code flight} is not an own flight
   */
  public static <K> boolean endsAtOpposedLevel(
      PlanningProblem<K> problem, K flight, Displacement move) {
    return cruisingLegsOf(problem, flight).isAnyOpposedAfter(move);
  }
}
