package hotline.planner;

/** A range of whole steps on one axis, with both ends included. It is empty if first > last. */
record StepRange(int first, int last) {
  /** Returns the steps n within {@code bounds} for which low < n × step < high. */
  static StepRange strictlyBetween(long low, long high, long step, StepRange bounds) {
    return new StepRange(
        Math.clamp(Math.floorDiv(low, step) + 1, bounds.first, bounds.last + 1),
        Math.clamp(Math.ceilDiv(high, step) - 1, bounds.first - 1, bounds.last));
  }

  /** Returns the range of a − b, for every a in this range and b in the other. */
  StepRange minus(StepRange other) {
    return new StepRange(first - other.last, last - other.first);
  }

  boolean isEmpty() {
    return first > last;
  }

  int size() {
    return last - first + 1;
  }
}
