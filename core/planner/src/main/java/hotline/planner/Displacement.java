package hotline.planner;

import hotline.airspace.Datum;

/**
 * A change of a whole flight's level and time. The ground track does not change.
 *
 * @param feet the change of level; positive is up
 * @param us the change of time in microseconds; positive is later
 */
public record Displacement(long feet, long us) {
  /** No change. */
  public static final Displacement NONE = new Displacement(0, 0);

  /** Returns the sum of the two displacements. */
  public Displacement plus(Displacement other) {
    return new Displacement(Math.addExact(feet, other.feet), Math.addExact(us, other.us));
  }

  /** Returns the change of level in the datum's unit, rounded to the nearest unit. */
  public long heightChangeIn(Datum datum) {
    return datum.isInFeet()
        ? feet
        : Math.floorDiv(Math.multiplyExact(feet, Datum.TENTHS_OF_MM_PER_FOOT) + 5, 10L);
  }
}
