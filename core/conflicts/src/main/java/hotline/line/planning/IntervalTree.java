package hotline.line.planning;

import hotline.airspace.TimeInterval;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * An interval tree that finds the intervals overlapping a given one. Intervals are sorted by start,
 * and each tree node stores the latest end below it, so that a query skips subtrees that cannot
 * match.
 */
final class IntervalTree {
  private final long[] startsUs;
  private final long[] endsUs;
  private final long[] subtreeLatestEndUs;
  private final int[] originalIndices;

  IntervalTree(List<TimeInterval> intervals) {
    int count = intervals.size();
    Integer[] order = new Integer[count];
    Arrays.setAll(order, i -> i);
    Arrays.sort(
        order, (a, b) -> Long.compare(intervals.get(a).startUs(), intervals.get(b).startUs()));
    startsUs = new long[count];
    endsUs = new long[count];
    originalIndices = new int[count];
    subtreeLatestEndUs = new long[Math.max(1, 4 * count)];
    for (int i = 0; i < count; i++) {
      originalIndices[i] = order[i];
      startsUs[i] = intervals.get(originalIndices[i]).startUs();
      endsUs[i] = intervals.get(originalIndices[i]).endUs();
    }
    if (count > 0) {
      computeSubtreeLatestEndUs(1, 0, count);
    }
  }

  /**
   * Passes the list index of each strictly overlapping interval to {@code visitor}, in order of
   * start time, until it returns true.
   *
   * @return whether {@code visitor} returned true
   */
  boolean visitOverlapping(TimeInterval query, IntPredicate visitor) {
    return originalIndices.length > 0 && visitSubtree(1, 0, originalIndices.length, query, visitor);
  }

  private long computeSubtreeLatestEndUs(int node, int from, int until) {
    if (until - from == 1) {
      subtreeLatestEndUs[node] = endsUs[from];
    } else {
      int middle = (from + until) >>> 1;
      subtreeLatestEndUs[node] =
          Math.max(
              computeSubtreeLatestEndUs(2 * node, from, middle),
              computeSubtreeLatestEndUs(2 * node + 1, middle, until));
    }
    return subtreeLatestEndUs[node];
  }

  private boolean visitSubtree(
      int node, int from, int until, TimeInterval query, IntPredicate visitor) {
    if (subtreeLatestEndUs[node] <= query.startUs() || startsUs[from] >= query.endUs()) {
      return false;
    }
    if (until - from == 1) {
      return visitor.test(originalIndices[from]);
    }
    int middle = (from + until) >>> 1;
    return visitSubtree(2 * node, from, middle, query, visitor)
        || visitSubtree(2 * node + 1, middle, until, query, visitor);
  }
}
