package hotline.planner;

import hotline.planner.FlightOptions.PotentialConflict;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A problem translated into grids and conflict tables. The search moves groups, each of which is a
 * single flight or a set of {@linkplain PlanningProblem#linked linked} ones. Flights are identified
 * by their index in the problem. Tables are computed on first use, so flights that stay out of the
 * search cost little.
 */
final class SearchSpace<K> {
  private final PlanningProblem<K> problem;
  private final MoveClearance<K> clearance;
  private final List<MoveRules> rulesByFlight = new ArrayList<>();
  private final List<List<Integer>> flightsByGroup = new ArrayList<>();
  private final List<Integer> groupByFlight = new ArrayList<>();
  private final List<MoveGrid> gridByGroup = new ArrayList<>();
  private final List<KnownFlight> otherPartyFlights = new ArrayList<>();
  private final @Nullable FlightOptions[] optionsByGroup;
  private final List<List<Neighbour>> neighboursByGroup = new ArrayList<>();
  private final boolean[] neighboursComputed;

  private record KnownFlight(int index, FlightGeometry geometry, boolean mayBeLate) {}

  SearchSpace(PlanningProblem<K> problem) {
    this.problem = problem;
    clearance = new MoveClearance<>(problem);
    Map<K, Integer> groupByLeader = new HashMap<>();
    for (OwnFlight<K> flight : problem.own()) {
      int index = rulesByFlight.size();
      OwnGeometry geometry = clearance.ownGeometryOf(flight);
      rulesByFlight.add(new MoveRules(flight, geometry, problem.limits(), problem.nowUs()));
      int group =
          groupByLeader.computeIfAbsent(problem.groupOf(flight.id()).getFirst(), _ -> groupCount());
      if (group == groupCount()) {
        flightsByGroup.add(new ArrayList<>());
        gridByGroup.add(MoveGrid.of(problem.limits(), flight.offset()));
        neighboursByGroup.add(new ArrayList<>());
      }
      flightsByGroup.get(group).add(index);
      groupByFlight.add(group);
    }
    for (int i = 0; i < problem.others().size(); i++) {
      List<FlightVolume> volumes = problem.others().get(i).volumes();
      if (!volumes.isEmpty()) {
        otherPartyFlights.add(
            new KnownFlight(
                i,
                FlightGeometry.of(volumes, problem.minima()),
                problem.mayBeLate().test(problem.others().get(i).id())));
      }
    }
    optionsByGroup = new FlightOptions[groupCount()];
    neighboursComputed = new boolean[groupCount()];
  }

  int groupCount() {
    return flightsByGroup.size();
  }

  int groupOf(int flight) {
    return groupByFlight.get(flight);
  }

  List<Integer> flightsOf(int group) {
    return flightsByGroup.get(group);
  }

  MoveRules rulesOf(int flight) {
    return rulesByFlight.get(flight);
  }

  MoveGrid gridOf(int group) {
    return gridByGroup.get(group);
  }

  boolean canMove(int group) {
    return flightsOf(group).stream().map(this::rulesOf).allMatch(MoveRules::canMove);
  }

  MoveClearance<K> clearance() {
    return clearance;
  }

  /** Excludes a change of a flight's level, and all larger ones in the same direction. */
  void excludeChangesFrom(int flight, long feet) {
    MoveRules rules = rulesByFlight.get(flight);
    rulesByFlight.set(
        flight,
        new MoveRules(
            rules.flight().withoutChangesFrom(feet),
            rules.geometry(),
            problem.limits(),
            problem.nowUs()));
    optionsByGroup[groupOf(flight)] = null;
  }

  FlightOptions optionsOf(int group) {
    FlightOptions cachedOptions = optionsByGroup[group];
    if (cachedOptions == null) {
      List<Integer> flights = flightsOf(group);
      cachedOptions =
          new FlightOptions(
              flights.stream().map(this::rulesOf).toList(),
              gridOf(group),
              flights.stream().flatMap(each -> encountersOf(each, gridOf(group)).stream()).toList(),
              move ->
                  flights.stream()
                      .map(problem.own()::get)
                      .flatMap(own ->
                          findRestriction(problem, own.id(), move)
                              .or(() -> clearance.findObstacle(own, move))
                              .stream())
                      .findFirst());
      optionsByGroup[group] = cachedOptions;
    }
    return cachedOptions;
  }

  private List<PotentialConflict> encountersOf(int flight, MoveGrid moves) {
    MoveRules rules = rulesOf(flight);
    boolean mayBeLate = problem.mayBeLate().test(problem.own().get(flight).id());
    List<PotentialConflict> encounters = new ArrayList<>();
    for (KnownFlight other : otherPartyFlights) {
      MoveGrid grid =
          mayBeLate || other.mayBeLate() ? moves.widenedBy(LateTakeOffs.DELAY_MAX_US) : moves;
      // A piece that becomes a climb gains the minima around its whole footprint, so the present
      // geometry does not bound that of a rebuilt flight.
      if (rules.geometry().isRebuilt()
          || rules.geometry().declared().mayConflictWith(other.geometry(), grid)) {
        ConflictTable table = tableOf(rules, other.geometry(), grid);
        if (!table.isEmpty()) {
          encounters.add(
              new PotentialConflict(
                  flight,
                  other.index(),
                  table,
                  LateTakeOffs.chanceByStep(mayBeLate, other.mayBeLate(), grid.stepUs())));
        }
      }
    }
    return encounters;
  }

  private static ConflictTable tableOf(MoveRules rules, FlightGeometry other, MoveGrid grid) {
    if (!rules.geometry().isRebuilt()) {
      return ConflictTable.of(rules.geometry().declared(), other, grid, false);
    }
    return ConflictTable.ofRows(
        grid.levelSteps(),
        0,
        level ->
            rules
                .geometryAfterChangeOf(level * grid.stepFeet())
                .map(OwnGeometry::declared)
                .filter(rebuilt -> rebuilt.mayConflictWith(other, grid))
                .map(rebuilt -> ConflictTable.of(rebuilt, other, grid.withoutLevels(), false))
                .orElse(ConflictTable.EMPTY));
  }

  /**
   * Returns the party's other flights that could conflict with the given group, each with the
   * relative moves that must be avoided. See {@link #forbiddenMoves} for flights that already
   * conflict.
   */
  List<Neighbour> neighboursOf(int group) {
    if (!neighboursComputed[group]) {
      neighboursComputed[group] = true;
      for (int other = 0; other < rulesByFlight.size(); other++) {
        // If the other group's neighbours have been computed, this pair is already in both lists.
        if (!neighboursComputed[groupOf(other)]) {
          for (int flight : flightsOf(group)) {
            addNeighbourPair(flight, other);
          }
        }
      }
    }
    return neighboursByGroup.get(group);
  }

  private void addNeighbourPair(int first, int second) {
    if (problem.mayMeet().test(problem.own().get(first).id(), problem.own().get(second).id())) {
      return;
    }
    OwnGeometry one = rulesOf(first).geometry();
    OwnGeometry other = rulesOf(second).geometry();
    MoveGrid firstGrid = gridOf(groupOf(first));
    MoveGrid secondGrid = gridOf(groupOf(second));
    MoveGrid relativeGrid = firstGrid.relativeTo(secondGrid);
    if (one.isRebuilt() || other.isRebuilt()) {
      if (one.flown().mayCoincideWith(other.flown(), relativeGrid)) {
        var pair = new RebuiltPair(rulesOf(first), firstGrid, rulesOf(second), secondGrid);
        addNeighbour(first, second, pair::tableOfFirst);
        addNeighbour(second, first, pair::tableOfSecond);
      }
    } else if (one.flown().mayConflictWith(other.flown(), relativeGrid)) {
      ConflictTable conflicts = ConflictTable.of(one.flown(), other.flown(), relativeGrid, true);
      ConflictTable table =
          conflicts.isConflictAt(0, 0)
              ? forbiddenMoves(first, second, conflicts, relativeGrid)
              : conflicts;
      if (!table.isEmpty()) {
        ConflictTable swapped = table.withFlightsSwapped();
        addNeighbour(first, second, _ -> table);
        addNeighbour(second, first, _ -> swapped);
      }
    }
  }

  private void addNeighbour(int flight, int other, IntFunction<ConflictTable> tables) {
    neighboursByGroup.get(groupOf(flight)).add(new Neighbour(groupOf(other), tables));
  }

  /**
   * Returns the relative moves that are forbidden for two own flights whose volumes already
   * conflict. Their aircraft may nevertheless be separated, and a move must not reduce that
   * separation. If both flights have paths, {@link PathSpacing} decides. Otherwise they must either
   * make the same move or end the conflict.
   */
  private ConflictTable forbiddenMoves(
      int first, int second, ConflictTable conflicts, MoveGrid relativeGrid) {
    List<FlightVolume> a = problem.own().get(first).volumes();
    List<FlightVolume> b = problem.own().get(second).volumes();
    // The conflict table includes an allowance for rounding, so it may also list flights that are
    // only just clear.
    FlightGeometry one = rulesByFlight.get(first).geometry().flown();
    FlightGeometry other = rulesByFlight.get(second).geometry().flown();
    BitSet cells =
        one.conflictsWith(other) && PathSpacing.bothHavePathsThroughout(a, b)
            ? new PathSpacing(a, b, one.largestMinimaWith(other)).violatingCells(relativeGrid)
            : conflicts.conflictingCells(relativeGrid);
    cells.clear(relativeGrid.noMoveCell());
    return ConflictTable.of(cells, relativeGrid);
  }

  /** Returns the caller's restriction that prevents a move, or empty if the move is allowed. */
  static <K> Optional<Obstacle> findRestriction(
      PlanningProblem<K> problem, K flight, Displacement move) {
    return switch (problem.restrictions().permissionToMove(flight, move)) {
      case ALLOWED -> Optional.empty();
      case FORBIDDEN -> Optional.of(Obstacle.FORBIDDEN);
      case OCCUPIED -> Optional.of(Obstacle.OTHER_FLIGHTS);
      case TOO_LOW -> Optional.of(Obstacle.LIMITS);
      case OCCUPIED_BY_OWN -> Optional.of(Obstacle.OWN_FLIGHTS);
      case ALLOCATED -> Optional.of(Obstacle.ALLOCATED);
      case NOT_KNOWN -> Optional.of(Obstacle.NOT_KNOWN);
    };
  }
}
