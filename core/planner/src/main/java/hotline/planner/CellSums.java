package hotline.planner;

import java.util.Arrays;

/**
 * Sums weights over the cells of a grid. A weight is recorded only at the two ends of its range, so
 * adding it takes the same time for any range. This class is not thread-safe.
 */
final class CellSums {
  private final int firstLevel;
  private final int lastLevel;
  private final int firstTime;
  private final int lastTime;

  /** The difference between the sum of each cell and that of the cell before it. */
  private final long[] differences;

  CellSums(MoveGrid grid) {
    firstLevel = grid.levelSteps().first();
    lastLevel = grid.levelSteps().last();
    firstTime = grid.timeSteps().first();
    lastTime = grid.timeSteps().last();
    differences = new long[grid.cellCount() + 1];
  }

  /** Adds a weight to a range of time steps at one level. Cells outside the grid are ignored. */
  void add(int level, int fromTime, int toTime, long weight) {
    if (level >= firstLevel && level <= lastLevel && fromTime <= lastTime && toTime >= firstTime) {
      int row = (level - firstLevel) * (lastTime - firstTime + 1) - firstTime;
      differences[row + Math.max(fromTime, firstTime)] += weight;
      differences[row + Math.min(toTime, lastTime) + 1] -= weight;
    }
  }

  /** Writes the sum of each cell into {@code sumByCell}, and starts again from zero. */
  void drainTo(long[] sumByCell) {
    long sum = 0;
    for (int cell = 0; cell < differences.length - 1; cell++) {
      sum += differences[cell];
      sumByCell[cell] = sum;
    }
    Arrays.fill(differences, 0);
  }
}
