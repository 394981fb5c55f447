package hotline.traffic.watch;

import java.util.Comparator;

/**
 * Identifies two flights of a recording by their indices.
 *
 * @param first the index of the flight whose name sorts first
 * @param second the index of the other flight
 */
record FlightIndexPair(int first, int second) implements Comparable<FlightIndexPair> {
  private static final Comparator<FlightIndexPair> PAIR_ORDER =
      Comparator.comparingInt(FlightIndexPair::first).thenComparingInt(FlightIndexPair::second);

  @Override
  public int compareTo(FlightIndexPair other) {
    return PAIR_ORDER.compare(this, other);
  }
}
