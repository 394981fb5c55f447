package hotline.traffic.watch;

/**
 * An actual loss of separation between two recorded flights, at instants for which both have a row.
 *
 * @param first the flight whose name sorts first
 * @param second the other flight
 * @param firstUs the first such instant, in µs since 1970 UTC
 * @param lastUs the last such instant; consecutive ones are at most {@link #GAP_US} apart
 * @param closestMm the minimum horizontal distance at these instants
 * @param closestFt the minimum vertical distance at these instants
 */
public record PairLoss(
    Flight first, Flight second, long firstUs, long lastUs, long closestMm, long closestFt) {
  /** A gap longer than this between rows inside the minima starts a new loss. */
  public static final long GAP_US = 60_000_000;
}
