package hotline.planner;

/**
 * Revises the chosen moves so that they leave time between a party's own flights, without resolving
 * fewer conflicts. A move that only just clears an own flight is unsafe if either takes off late,
 * and the node lists no conflicts within a party.
 */
final class OwnFlightMargins {
  /**
   * The delay that two own flights should be able to absorb without a conflict. Flights that were
   * declared closer together only keep the margin that they have.
   */
  private static final long MARGIN_US = 600_000_000;

  /** The cost that is added to a move for each margin that it infringes. */
  private static final long LOST_MARGIN_COST = 30;

  private static final int PASSES_MAX = 20;

  private final SearchSpace<?> space;
  private final EjectionChainSearch search;

  OwnFlightMargins(SearchSpace<?> space, EjectionChainSearch search) {
    this.space = space;
    this.search = search;
  }

  /**
   * Revises one flight at a time until none has a better move. The passes are bounded, because the
   * margin of two sorties depends on their levels, so that revisions can undo each other.
   */
  void reviseAll() {
    boolean isRevised = true;
    for (int pass = 0; isRevised && pass < PASSES_MAX; pass++) {
      isRevised = false;
      for (int flight = 0; flight < space.groupCount(); flight++) {
        isRevised |= revise(flight);
      }
    }
  }

  /**
   * Revises the move of one flight while all others keep theirs, and returns whether it changed.
   */
  boolean revise(int flight) {
    FlightOptions options = space.optionsOf(flight);
    int chosen = search.chosenCell(flight);
    if (options.score(chosen) == 0 || !options.hasUsableMovesOnly()) {
      return false;
    }
    long[] penalties = penaltiesOf(flight);
    int best = options.findCheapestPermittedCell(penalties);
    // A flight never moves merely to restore a margin, because every move must be told to a pilot.
    long trafficScoreMax =
        options.trafficScore(chosen) - (chosen == options.grid().noMoveCell() ? 1 : 0);
    boolean isBetter =
        best >= 0
            && options.trafficScore(best) <= trafficScoreMax
            && (!options.endsAtOpposedLevel(best) || options.endsAtOpposedLevel(chosen))
            && options.score(best) + penalties[best] < options.score(chosen) + penalties[chosen];
    if (isBetter) {
      search.choose(flight, best);
    }
    return isBetter;
  }

  /**
   * Returns the penalty of each move. A conflict with an own flight excludes the move, and an
   * infringed margin adds to its cost.
   */
  private long[] penaltiesOf(int flight) {
    MoveGrid grid = space.gridOf(flight);
    var sums = new CellSums(grid);
    for (Neighbour other : space.neighboursOf(flight)) {
      MoveGrid otherGrid = space.gridOf(other.flightIndex());
      int cell = search.chosenCell(other.flightIndex());
      int level = otherGrid.levelStepOf(cell);
      int time = otherGrid.timeStepOf(cell);
      ConflictTable table = other.tableAt(level);
      table.addWeightToConflictingCells(sums, level, time, FlightOptions.EXCLUDED_MOVE_SCORE);
      table
          .widenedInTime(Math.toIntExact(MARGIN_US / grid.stepUs()))
          .addWeightToConflictingCells(sums, level, time, LOST_MARGIN_COST);
    }
    long[] penalties = new long[grid.cellCount()];
    sums.drainTo(penalties);
    return penalties;
  }
}
