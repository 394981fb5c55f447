package hotline.planner;

import hotline.planner.FlightOptions.PotentialConflict;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A problem translated into grids and conflict tables. Flights are identified by their index in the
 * problem. Tables are computed on first use, so flights that stay out of the search cost little.
 */
final class SearchSpace<K> {
  private final PlanningProblem<K> problem;
  private final MoveClearance<K> clearance;
  private final List<MoveRules> rulesByFlight = new ArrayList<>();
  private final List<MoveGrid> gridByFlight = new ArrayList<>();
  private final List<KnownFlight> otherPartyFlights = new ArrayList<>();
  private final @Nullable FlightOptions[] optionsByFlight;
  private final List<List<Neighbour>> neighboursByFlight = new ArrayList<>();
  private final boolean[] neighboursComputed;

  private record KnownFlight(int index, FlightGeometry geometry) {}

  SearchSpace(PlanningProblem<K> problem) {
    this.problem = problem;
    clearance = new MoveClearance<>(problem);
    for (OwnFlight<K> flight : problem.own()) {
      OwnGeometry geometry = clearance.ownGeometryOf(flight);
      rulesByFlight.add(new MoveRules(flight, geometry, problem.limits(), problem.nowUs()));
      gridByFlight.add(MoveGrid.of(problem.limits(), flight.offset()));
      neighboursByFlight.add(new ArrayList<>());
    }
    for (int i = 0; i < problem.others().size(); i++) {
      List<FlightVolume> volumes = problem.others().get(i).volumes();
      if (!volumes.isEmpty()) {
        otherPartyFlights.add(new KnownFlight(i, FlightGeometry.of(volumes, problem.minima())));
      }
    }
    optionsByFlight = new FlightOptions[ownFlightCount()];
    neighboursComputed = new boolean[ownFlightCount()];
  }

  /** Returns the number of own flights. */
  int ownFlightCount() {
    return rulesByFlight.size();
  }

  MoveGrid gridOf(int flight) {
    return gridByFlight.get(flight);
  }

  boolean canMove(int flight) {
    return rulesByFlight.get(flight).canMove();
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
    optionsByFlight[flight] = null;
  }

  FlightOptions optionsOf(int flight) {
    FlightOptions cachedOptions = optionsByFlight[flight];
    if (cachedOptions == null) {
      List<PotentialConflict> encounters = encountersOf(rulesByFlight.get(flight), gridOf(flight));
      OwnFlight<K> own = problem.own().get(flight);
      cachedOptions =
          new FlightOptions(
              rulesByFlight.get(flight),
              gridOf(flight),
              encounters,
              move ->
                  findRestriction(problem, own.id(), move)
                      .or(() -> clearance.findObstacle(own, move)));
      optionsByFlight[flight] = cachedOptions;
    }
    return cachedOptions;
  }

  private List<PotentialConflict> encountersOf(MoveRules rules, MoveGrid grid) {
    List<PotentialConflict> encounters = new ArrayList<>();
    for (KnownFlight other : otherPartyFlights) {
      // A piece that becomes a climb gains the minima around its whole footprint, so the present
      // geometry does not bound that of a rebuilt flight.
      if (rules.geometry().isRebuilt()
          || rules.geometry().declared().mayConflictWith(other.geometry(), grid)) {
        encounters.add(
            new PotentialConflict(other.index(), tableOf(rules, other.geometry(), grid)));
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
   * Returns the party's other flights that could conflict with the given flight, each with the
   * relative moves that must be avoided. See {@link #forbiddenMoves} for flights that already
   * conflict.
   */
  List<Neighbour> neighboursOf(int flight) {
    if (!neighboursComputed[flight]) {
      neighboursComputed[flight] = true;
      for (int other = 0; other < ownFlightCount(); other++) {
        // If the other flight's neighbours have been computed, this pair is already in both lists.
        if (!neighboursComputed[other]) {
          addNeighbourPair(flight, other);
        }
      }
    }
    return neighboursByFlight.get(flight);
  }

  private void addNeighbourPair(int first, int second) {
    MoveRules one = rulesByFlight.get(first);
    MoveRules other = rulesByFlight.get(second);
    if (!one.geometry().isRebuilt() && !other.geometry().isRebuilt()) {
      addRigidPair(first, second);
    } else if (one.geometry()
        .flown()
        .mayCoincideWith(other.geometry().flown(), gridOf(first).relativeTo(gridOf(second)))) {
      var pair = new RebuiltPair(one, gridOf(first), other, gridOf(second));
      neighboursByFlight.get(first).add(new Neighbour(second, pair::tableOfFirst));
      neighboursByFlight.get(second).add(new Neighbour(first, pair::tableOfSecond));
    }
  }

  private void addRigidPair(int first, int second) {
    FlightGeometry a = rulesByFlight.get(first).geometry().flown();
    FlightGeometry b = rulesByFlight.get(second).geometry().flown();
    if (!a.boundingBall().intersects(b.boundingBall())) {
      return;
    }
    MoveGrid relativeGrid = gridOf(first).relativeTo(gridOf(second));
    if (a.mayConflictWith(b, relativeGrid)) {
      ConflictTable conflicts = ConflictTable.of(a, b, relativeGrid, true);
      ConflictTable table =
          conflicts.isConflictAt(0, 0)
              ? forbiddenMoves(first, second, conflicts, relativeGrid)
              : conflicts;
      if (!table.isEmpty()) {
        ConflictTable swapped = table.withFlightsSwapped();
        neighboursByFlight.get(first).add(new Neighbour(second, _ -> table));
        neighboursByFlight.get(second).add(new Neighbour(first, _ -> swapped));
      }
    }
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
      case NOT_KNOWN -> Optional.of(Obstacle.NOT_KNOWN);
    };
  }
}
