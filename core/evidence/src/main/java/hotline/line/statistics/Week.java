package hotline.line.statistics;

import java.time.LocalDate;

/**
 * An ISO 8601 week in UTC, from Monday to Sunday.
 *
 * @param number the week's number, where 0 is the week of 1 January 1970 and -1 is {@link
 *     #OUT_OF_RANGE}
 */
public record Week(int number) implements Comparable<Week> {
  /**
   * A placeholder for all weeks that are more than a year before, or twenty years after, the
   * founding of the line. Such weeks result from a wrong clock or a wrong time in a breach claim.
   */
  public static final Week OUT_OF_RANGE = new Week(-1);

  private static final long DAY_US = 86_400_000_000L;
  private static final int DAYS_PER_WEEK = 7;

  /** The number of days from the Monday of week 0 to 1 January 1970, which was a Thursday. */
  private static final int EPOCH_DAYS_AFTER_MONDAY = 3;

  /** Returns the week that contains a non-negative time, in microseconds since 1970 UTC. */
  public static Week of(long timeUs) {
    return new Week((int) ((timeUs / DAY_US + EPOCH_DAYS_AFTER_MONDAY) / DAYS_PER_WEEK));
  }

  /**
   * Returns the start of the week, in µs since 1970 UTC. For week 0, which began in 1969, returns
   * the start of 1970.
   */
  public long startUs() {
    return Math.max(0, ((long) number * DAYS_PER_WEEK - EPOCH_DAYS_AFTER_MONDAY) * DAY_US);
  }

  /** Returns the end of the week (the start of the next), in µs since 1970 UTC. */
  public long endUs() {
    return ((number + 1L) * DAYS_PER_WEEK - EPOCH_DAYS_AFTER_MONDAY) * DAY_US;
  }

  @Override
  public int compareTo(Week other) {
    return Integer.compare(number, other.number);
  }

  /**
   * Returns the ISO 8601 form, such as {@code 2026-W47}, or {@code outside} for {@link
   * #OUT_OF_RANGE}.
   */
  @Override
  public String toString() {
    if (equals(OUT_OF_RANGE)) {
      return "outside";
    }
    // In ISO 8601, a week belongs to the year that contains its Thursday.
    LocalDate thursday = LocalDate.ofEpochDay((long) number * DAYS_PER_WEEK);
    return "%04d-W%02d"
        .formatted(thursday.getYear(), (thursday.getDayOfYear() - 1) / DAYS_PER_WEEK + 1);
  }
}
