package hotline.planner;

import hotline.airspace.Datum;
import hotline.airspace.Minima;
import hotline.airspace.ProtectedVolume;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The relative moves under which two flights are in conflict. A relative move is the first flight's
 * move minus the second's, in steps. Ground tracks never change, so this table replaces all
 * geometry during the search.
 */
final class ConflictTable {
  static final ConflictTable EMPTY = new ConflictTable(new int[0]);

  /**
   * The conflicting moves as ranges. Each range takes three elements: the level step, the first
   * time step and the last time step.
   */
  private final int[] conflictRanges;

  private ConflictTable(int[] conflictRanges) {
    this.conflictRanges = conflictRanges;
  }

  /**
   * Computes the table for all relative moves in {@code relativeGrid}.
   *
   * @param bothFlightsMayMove whether the second flight may move too
   */
  static ConflictTable of(
      FlightGeometry first,
      FlightGeometry second,
      MoveGrid relativeGrid,
      boolean bothFlightsMayMove) {
    BitSet cells = new BitSet();
    for (FlightGeometry.Part a : first.parts()) {
      for (FlightGeometry.Part b : second.parts()) {
        if (!a.boundingBall().intersects(b.boundingBall())) {
          continue;
        }
        StepRange times = a.conflictingTimeSteps(b, relativeGrid);
        if (times.isEmpty()) {
          continue;
        }
        // The minima depend on the level, so each run of levels with the same minima is separate.
        for (int to = relativeGrid.levelSteps().last(), from;
            to >= relativeGrid.levelSteps().first();
            to = from - 1) {
          Minima minima = a.minimaWith(b, to * relativeGrid.stepFeet(), bothFlightsMayMove);
          from = firstLevelOfRun(a, b, to, minima, relativeGrid, bothFlightsMayMove);
          ProtectedVolume.Part one = a.protectedBy(minima);
          ProtectedVolume.Part other = b.protectedBy(minima);
          StepRange levels =
              conflictingLevelSteps(
                  one, other, new StepRange(from, to), relativeGrid.stepFeet(), bothFlightsMayMove);
          // The horizontal test is by far the most expensive, so it comes last.
          if (!areAllCellsSet(cells, levels, times, relativeGrid)
              && one.overlapsHorizontally(other)) {
            for (int level = levels.first(); level <= levels.last(); level++) {
              cells.set(
                  relativeGrid.cellAt(level, times.first()),
                  relativeGrid.cellAt(level, times.last()) + 1);
            }
          }
        }
      }
    }
    return of(cells, relativeGrid);
  }

  /**
   * Joins tables that each have only the level step 0.
   *
   * @param otherLevel the level step of the second flight, to which the result is relative
   * @param rows the table for each level step of the first flight
   */
  static ConflictTable ofRows(StepRange levels, int otherLevel, IntFunction<ConflictTable> rows) {
    IntStream.Builder ranges = IntStream.builder();
    for (int level = levels.first(); level <= levels.last(); level++) {
      int[] row = rows.apply(level).conflictRanges;
      for (int i = 0; i < row.length; i += 3) {
        ranges.add(level - otherLevel).add(row[i + 1]).add(row[i + 2]);
      }
    }
    return new ConflictTable(ranges.build().toArray());
  }

  /** Returns the lowest level step from which the minima are the same up to step {@code last}. */
  private static int firstLevelOfRun(
      FlightGeometry.Part a,
      FlightGeometry.Part b,
      int last,
      Minima minima,
      MoveGrid grid,
      boolean bothFlightsMayMove) {
    IntPredicate hasSameMinima =
        step -> a.minimaWith(b, step * grid.stepFeet(), bothFlightsMayMove).equals(minima);
    int lowest = grid.levelSteps().first();
    // Away from a zone's floor and ceiling, the minima never shrink with height.
    if (!a.volume().nearsZoneWithLevels() && hasSameMinima.test(lowest)) {
      return lowest;
    }
    int first = last;
    while (first > lowest && hasSameMinima.test(first - 1)) {
      first--;
    }
    return first;
  }

  /** Returns the table of the given cells of {@code relativeGrid}. */
  static ConflictTable of(BitSet cells, MoveGrid relativeGrid) {
    return cells.isEmpty() ? EMPTY : new ConflictTable(encodeRanges(cells, relativeGrid));
  }

  /**
   * Returns the relative changes of level under which two parts share a height.
   *
   * @param bothFlightsMayMove whether the other part may move too. Moves in a metric datum are
   *     rounded to millimetres, so the difference of two moves is then known only to a millimetre
   */
  private static StepRange conflictingLevelSteps(
      ProtectedVolume.Part part,
      ProtectedVolume.Part other,
      StepRange levels,
      long stepFeet,
      boolean bothFlightsMayMove) {
    Datum datum = part.datum();
    boolean rounded =
        stepFeet * Datum.TENTHS_OF_MM_PER_FOOT % 10 != 0
            && !(datum.isInFeet() && other.datum().isInFeet());
    int first = Integer.MAX_VALUE;
    int last = Integer.MIN_VALUE;
    for (int level = levels.first(); level <= levels.last(); level++) {
      long heightChange = new Displacement(level * stepFeet, 0).heightChangeIn(datum);
      long tenths = heightChange * (datum.isInFeet() ? Datum.TENTHS_OF_MM_PER_FOOT : 10);
      boolean sameRounding = level == 0 && datum == other.datum();
      long roundingAllowance = rounded && bothFlightsMayMove && !sameRounding ? 10 : 0;
      if (part.overlapsVertically(other, tenths - roundingAllowance)
          || part.overlapsVertically(other, tenths + roundingAllowance)) {
        first = Math.min(first, level);
        last = level;
      }
    }
    return new StepRange(first, last);
  }

  private static boolean areAllCellsSet(
      BitSet cells, StepRange levels, StepRange times, MoveGrid grid) {
    for (int level = levels.first(); level <= levels.last(); level++) {
      if (cells.nextClearBit(grid.cellAt(level, times.first()))
          <= grid.cellAt(level, times.last())) {
        return false;
      }
    }
    return true;
  }

  private static int[] encodeRanges(BitSet cells, MoveGrid grid) {
    int[] runs = new int[3 * cells.cardinality()];
    int length = 0;
    for (int first = cells.nextSetBit(0); first >= 0; ) {
      int level = grid.levelStepOf(first);
      int last =
          Math.min(cells.nextClearBit(first) - 1, grid.cellAt(level, grid.timeSteps().last()));
      runs[length++] = level;
      runs[length++] = grid.timeStepOf(first);
      runs[length++] = grid.timeStepOf(last);
      first = cells.nextSetBit(last + 1);
    }
    return Arrays.copyOf(runs, length);
  }

  /**
   * Returns the cells at which the flights conflict. The argument must be the grid for which this
   * table was computed.
   */
  BitSet conflictingCells(MoveGrid relativeGrid) {
    BitSet cells = new BitSet();
    for (int i = 0; i < conflictRanges.length; i += 3) {
      cells.set(
          relativeGrid.cellAt(conflictRanges[i], conflictRanges[i + 1]),
          relativeGrid.cellAt(conflictRanges[i], conflictRanges[i + 2]) + 1);
    }
    return cells;
  }

  /** Returns the table with the two flights exchanged. */
  ConflictTable withFlightsSwapped() {
    int[] swappedRanges = new int[conflictRanges.length];
    for (int i = 0; i < conflictRanges.length; i += 3) {
      swappedRanges[i] = -conflictRanges[i];
      swappedRanges[i + 1] = -conflictRanges[i + 2];
      swappedRanges[i + 2] = -conflictRanges[i + 1];
    }
    return new ConflictTable(swappedRanges);
  }

  /**
   * Returns a table in which each conflict begins earlier and ends later by the same number of
   * steps. That number is at most {@code stepsMax}, and is small enough that the flights do not
   * conflict if neither moves. The ranges of the result may overlap, so a weight may be added to a
   * cell more than once.
   */
  ConflictTable widenedInTime(int stepsMax) {
    int steps = stepsMax;
    for (int i = 0; i < conflictRanges.length; i += 3) {
      if (conflictRanges[i] == 0) {
        steps = Math.clamp(Math.max(conflictRanges[i + 1], -conflictRanges[i + 2]) - 1L, 0, steps);
      }
    }
    int[] widened = conflictRanges.clone();
    for (int i = 0; i < widened.length; i += 3) {
      widened[i + 1] -= steps;
      widened[i + 2] += steps;
    }
    return new ConflictTable(widened);
  }

  boolean isEmpty() {
    return conflictRanges.length == 0;
  }

  /** Returns whether the flights are in conflict under the given relative move. */
  boolean isConflictAt(int level, int time) {
    for (int i = 0; i < conflictRanges.length; i += 3) {
      if (conflictRanges[i] == level
          && conflictRanges[i + 1] <= time
          && time <= conflictRanges[i + 2]) {
        return true;
      }
    }
    return false;
  }

  /**
   * Adds {@code weight} to every cell of the first flight's grid that is in conflict with the
   * second flight after the second has made the given move.
   */
  void addWeightToConflictingCells(CellSums sums, int otherLevel, int otherTime, long weight) {
    for (int i = 0; i < conflictRanges.length; i += 3) {
      sums.add(
          conflictRanges[i] + otherLevel,
          conflictRanges[i + 1] + otherTime,
          conflictRanges[i + 2] + otherTime,
          weight);
    }
  }
}
