package hotline.safetynet.flight;

import hotline.airspace.Position;
import hotline.flight.Sortie;
import java.util.Comparator;
import java.util.Optional;

/**
 * A landing that a sortie declares before its last leg. The flight continues afterwards, so neither
 * the landing nor the loss of the track calls for the officer.
 *
 * @param startUs the earliest time of the landing, in µs since 1970 UTC
 * @param endUs the latest time of the next take-off
 */
record GroundStop(long startUs, long endUs) {
  /** How near to the place of a declared landing an aircraft must be. */
  static final long RANGE_MM = 5 * 1_852_000;

  /** How long an aircraft may fly below the coverage before the landing. */
  private static final long APPROACH_US = 120_000_000;

  /** How long after the take-off the aircraft must be seen again. */
  private static final long DEPARTURE_US = 300_000_000;

  /**
   * Returns the stop that a landing belongs to. Of several declared landings at that place, the
   * nearest in time applies, so the last landing of the sortie is never a stop.
   */
  static Optional<GroundStop> at(Position position, long utcUs, Sortie sortie) {
    return sortie.legs().stream()
        .skip(1)
        .filter(leg -> leg.isOnGround() && leg.place().distanceMm(position) <= RANGE_MM)
        .min(Comparator.comparingLong(leg -> Math.max(leg.startUs() - utcUs, utcUs - leg.endUs())))
        .filter(leg -> !leg.equals(sortie.legs().getLast()))
        .map(leg ->
            new GroundStop(
                leg.startUs() - sortie.marginAtEndUs(sortie.legs().indexOf(leg)),
                leg.endUs() + sortie.assumptions().timeMarginUs()));
  }

  /** Returns whether an aircraft whose track ends at the given time may have landed here. */
  boolean explainsLossAt(long utcUs) {
    return startUs - APPROACH_US <= utcUs && utcUs < endUs;
  }

  /** Returns whether the aircraft should have been seen to depart by the given time. */
  boolean isOverAt(long utcUs) {
    return utcUs >= endUs + DEPARTURE_US;
  }
}
