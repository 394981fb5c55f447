package hotline.planner;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The candidate moves of one own flight, or of a group of linked ones, scored against the other
 * parties' flights. Those flights do not move, so the scores are computed once. A lower score is
 * better.
 */
final class FlightOptions {
  /** The score of one unresolved conflict. It exceeds the cost of any single move. */
  static final long UNRESOLVED_CONFLICT_SCORE = MoveRules.MOVE_COST_MAX + 1;

  /** Scores from this value upward mark moves that must not be chosen. */
  static final long EXCLUDED_MOVE_SCORE = 1L << 44;

  /**
   * An own and another party's flight, by their indexes in the problem, and the moves under which
   * they conflict.
   *
   * @param chanceByDelay the chance of each delay of the own flight relative to the other, in steps
   */
  record PotentialConflict(
      int ownIndex, int otherIndex, ConflictTable table, Map<Integer, Double> chanceByDelay) {
    /** Returns the chance that the flights conflict after a move and their delays. */
    double chanceAfter(int level, int time) {
      return chanceByDelay.entrySet().stream()
          .filter(each -> table.isConflictAt(level, time + each.getKey()))
          .mapToDouble(Map.Entry::getValue)
          .sum();
    }
  }

  /** The weight of a certain conflict, in which chances are summed as whole numbers. */
  private static final long CERTAINTY = 1_000_000;

  private final List<MoveRules> rules;
  private final MoveGrid grid;
  private final Function<Displacement, Optional<Obstacle>> restrictions;
  private final List<PotentialConflict> potentialConflicts;
  private final List<PotentialConflict> existingConflicts = new ArrayList<>();
  private final long[] trafficScoreByCell;
  private final long[] scoreByCell;
  private final boolean[] restrictionCheckedByCell;
  private final @Nullable Obstacle[] restrictionByCell;
  private long minPossibleScore = -1;

  FlightOptions(
      List<MoveRules> rules,
      MoveGrid grid,
      List<PotentialConflict> others,
      Function<Displacement, Optional<Obstacle>> restrictions) {
    this.rules = rules;
    this.grid = grid;
    this.restrictions = restrictions;
    potentialConflicts = others;
    trafficScoreByCell = new long[grid.cellCount()];
    CellSums sums = new CellSums(grid);
    for (PotentialConflict other : others) {
      boolean existing = other.table().isConflictAt(0, 0);
      if (existing) {
        existingConflicts.add(other);
      }
      other
          .table()
          .addWeightToConflictingCells(
              sums, 0, 0, existing ? UNRESOLVED_CONFLICT_SCORE : EXCLUDED_MOVE_SCORE);
    }
    sums.drainTo(trafficScoreByCell);
    double[] nearMisses = sumNearMisses(others, grid);
    scoreByCell = new long[grid.cellCount()];
    for (int cell = 0; cell < scoreByCell.length; cell++) {
      Displacement move = grid.displacementOf(cell);
      scoreByCell[cell] =
          findObstacle(move).isPresent()
              ? EXCLUDED_MOVE_SCORE
              : trafficScoreByCell[cell]
                  + Math.min(
                      MoveRules.MOVE_COST_MAX,
                      LateTakeOffs.costOf(nearMisses[cell])
                          + rules.stream().mapToInt(each -> each.moveCost(move)).sum());
    }
    restrictionCheckedByCell = new boolean[grid.cellCount()];
    restrictionCheckedByCell[grid.noMoveCell()] = true;
    restrictionByCell = new Obstacle[grid.cellCount()];
  }

  /**
   * Returns, for each move, the number of conflicts that delays are expected to add. A pair that
   * conflicts as planned is left out, or flights would move only to make a conflict less certain.
   */
  private static double[] sumNearMisses(List<PotentialConflict> others, MoveGrid grid) {
    double[] expected = new double[grid.cellCount()];
    long[] ofPair = new long[expected.length];
    var sums = new CellSums(grid);
    for (PotentialConflict other : others) {
      if (other.chanceByDelay().size() > 1) {
        other.table().addWeightToConflictingCells(sums, 0, 0, -2 * CERTAINTY);
        other
            .chanceByDelay()
            .forEach((delay, chance) ->
                other
                    .table()
                    .addWeightToConflictingCells(sums, 0, -delay, Math.round(CERTAINTY * chance)));
        sums.drainTo(ofPair);
        for (int cell = 0; cell < expected.length; cell++) {
          expected[cell] += (double) Math.max(0, ofPair[cell]) / CERTAINTY;
        }
      }
    }
    return expected;
  }

  /** Returns the number of conflicts that one of the flights must expect after a move. */
  double expectedConflictsOf(int ownIndex, int cell) {
    return potentialConflicts.stream()
        .filter(each -> each.ownIndex() == ownIndex)
        .mapToDouble(each -> each.chanceAfter(grid.levelStepOf(cell), grid.timeStepOf(cell)))
        .sum();
  }

  /** Returns the first rule that a move breaks for any of the flights. */
  Optional<Obstacle> findObstacle(Displacement move) {
    return rules.stream()
        .flatMap(each -> each.findObstacle(move).stream())
        .min(Comparator.naturalOrder());
  }

  /** See {@link MoveConstraints#usableMovesOnly}. */
  boolean hasUsableMovesOnly() {
    return rules.stream().allMatch(each -> each.flight().constraints().usableMovesOnly());
  }

  MoveGrid grid() {
    return grid;
  }

  boolean endsAtOpposedLevel(int cell) {
    return rules.stream().anyMatch(each -> each.endsAtOpposedLevel(grid.displacementOf(cell)));
  }

  /** Returns the conflicts that the flight has if it does not move. */
  List<PotentialConflict> existingConflicts() {
    return existingConflicts;
  }

  /**
   * Returns the score of a move. The caller's restrictions are reflected only after {@link
   * #checkRestriction} has been called for that cell.
   */
  long score(int cell) {
    return scoreByCell[cell];
  }

  /** Returns the part of the score that is due to other parties' flights. */
  long trafficScore(int cell) {
    return trafficScoreByCell[cell];
  }

  /** Returns the lowest score of any permitted move, ignoring the party's other flights. */
  long minPossibleScore() {
    if (minPossibleScore < 0) {
      minPossibleScore = scoreByCell[findCheapestPermittedCell(new long[scoreByCell.length])];
    }
    return minPossibleScore;
  }

  /**
   * Returns the restriction that prevents a move, if there is one, and excludes such a move from
   * later searches.
   */
  Optional<Obstacle> checkRestriction(int cell) {
    if (!restrictionCheckedByCell[cell]) {
      restrictionCheckedByCell[cell] = true;
      restrictionByCell[cell] = restrictions.apply(grid.displacementOf(cell)).orElse(null);
      if (restrictionByCell[cell] != null) {
        scoreByCell[cell] = EXCLUDED_MOVE_SCORE;
      }
    }
    return Optional.ofNullable(restrictionByCell[cell]);
  }

  /** Returns the permitted cell with the least sum of score and penalty, or -1 if there is none. */
  int findCheapestPermittedCell(long[] penalties) {
    while (true) {
      int best = -1;
      long minTotal = EXCLUDED_MOVE_SCORE;
      // Ties go to the highest move, because the terrain is unknown, and then to the latest.
      for (int cell = scoreByCell.length - 1; cell >= 0; cell--) {
        if (scoreByCell[cell] + penalties[cell] < minTotal) {
          minTotal = scoreByCell[cell] + penalties[cell];
          best = cell;
        }
      }
      if (best < 0 || checkRestriction(best).isEmpty()) {
        return best;
      }
    }
  }
}
