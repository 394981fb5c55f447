package hotline.line.statistics;

import java.util.Comparator;

/**
 * Where something was, as coarsely as figures need it.
 *
 * @param name of the zone or the point; empty for nowhere
 */
public record CountedPlace(Sort sort, String name) implements Comparable<CountedPlace> {
  /** Not said, or nothing is near that has a name. */
  public static final CountedPlace NOWHERE = new CountedPlace(Sort.NOWHERE, "");

  private static final Comparator<CountedPlace> ORDER =
      Comparator.comparing(CountedPlace::sort).thenComparing(CountedPlace::name);

  /** The type of the place. */
  public enum Sort {
    /** A zone of the terms that were in force. */
    ZONE,
    /** In no zone; the reference point of those terms that is nearest. */
    NEAR,
    NOWHERE
  }

  @Override
  public int compareTo(CountedPlace other) {
    return ORDER.compare(this, other);
  }
}
