package hotline.line.statistics;

import java.util.Comparator;

/**
 * A zone or reference point under which statistics are grouped.
 *
 * @param name the name of the zone or point; empty for {@code NOWHERE}
 */
public record CountedPlace(Sort sort, String name) implements Comparable<CountedPlace> {
  /**
   * The place for a flight or breach that has no position, or that matches no zone or reference
   * point of the terms.
   */
  public static final CountedPlace NOWHERE = new CountedPlace(Sort.NOWHERE, "");

  private static final Comparator<CountedPlace> ORDER =
      Comparator.comparing(CountedPlace::sort).thenComparing(CountedPlace::name);

  /** Whether a place in the statistics is a zone, the vicinity of a reference point, or unknown. */
  public enum Sort {
    /** The place is a zone, as defined in the terms that were in force at the time. */
    ZONE,
    /**
     * The place is the nearest reference point in the terms. This is used for positions outside all
     * zones.
     */
    NEAR,
    NOWHERE
  }

  @Override
  public int compareTo(CountedPlace other) {
    return ORDER.compare(this, other);
  }
}
