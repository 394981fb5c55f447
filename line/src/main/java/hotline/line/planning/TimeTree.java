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
final class TimeTree {
  private final long[] startsUs;
  private final long[] endsUs;
  private final long[] latestUs;
  private final int[] places;

  TimeTree(List<TimeInterval> intervals) {
    int count = intervals.size();
    Integer[] order = new Integer[count];
    Arrays.setAll(order, i -> i);
    Arrays.sort(
        order, (a, b) -> Long.compare(intervals.get(a).startUs(), intervals.get(b).startUs()));
    startsUs = new long[count];
    endsUs = new long[count];
    places = new int[count];
    latestUs = new long[Math.max(1, 4 * count)];
    for (int i = 0; i < count; i++) {
      places[i] = order[i];
      startsUs[i] = intervals.get(places[i]).startUs();
      endsUs[i] = intervals.get(places[i]).endUs();
    }
    if (count > 0) {
      fill(1, 0, count);
    }
  }

  /**
   * Passes the list index of each strictly overlapping interval to {@code visitor}, in order of
   * start time, until it returns true.
   *
   * @return whether {@code visitor} returned true
   */
  boolean overlapping(TimeInterval query, IntPredicate visitor) {
    return places.length > 0 && visit(1, 0, places.length, query, visitor);
  }

  private long fill(int node, int from, int until) {
    if (until - from == 1) {
      latestUs[node] = endsUs[from];
    } else {
      int middle = (from + until) >>> 1;
      latestUs[node] = Math.max(fill(2 * node, from, middle), fill(2 * node + 1, middle, until));
    }
    return latestUs[node];
  }

  private boolean visit(int node, int from, int until, TimeInterval query, IntPredicate visitor) {
    if (latestUs[node] <= query.startUs() || startsUs[from] >= query.endUs()) {
      return false;
    }
    if (until - from == 1) {
      return visitor.test(places[from]);
    }
    int middle = (from + until) >>> 1;
    return visit(2 * node, from, middle, query, visitor)
        || visit(2 * node + 1, middle, until, query, visitor);
  }
}
