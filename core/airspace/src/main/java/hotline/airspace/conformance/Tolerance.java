package hotline.airspace.conformance;

/**
 * How far outside its volumes an aircraft may be before it counts as nonconforming. The tolerance
 * allows for navigation error and jitter in the data. All values are positive, so that a deviation
 * can be expressed as a multiple of them.
 *
 * @param horizontalMm the horizontal tolerance, from 1 mm to 1,000 km
 * @param verticalFeet the vertical tolerance, from 1 to 100,000 ft
 * @param timeUs the time allowed before a volume's start and after its end, from 1 µs to one day
 */
public record Tolerance(long horizontalMm, long verticalFeet, long timeUs) {
  private static final long HORIZONTAL_MAX_MM = 1_000_000_000L;
  private static final long VERTICAL_MAX_FEET = 100_000;
  private static final long TIME_MAX_US = 86_400_000_000L;

  /** Rejects values that are out of range. */
  public Tolerance {
    if (horizontalMm < 1
        || horizontalMm > HORIZONTAL_MAX_MM
        || verticalFeet < 1
        || verticalFeet > VERTICAL_MAX_FEET
        || timeUs < 1
        || timeUs > TIME_MAX_US) {
      throw new IllegalArgumentException(
          "the tolerance must be 1 mm to 1,000 km horizontally, 1 to 100,000 ft vertically, and 1"
              + " microsecond to 1 day in time");
    }
  }

  /**
   * Divides the horizontal, vertical and time deviations by their respective tolerances, and
   * returns the largest ratio. A value above 1 means that the tolerance is exceeded.
   */
  double maxDeviationRatio(
      long horizontalDeviationMm, long verticalDeviationFeet, long timeDeviationUs) {
    return Math.max(
        (double) horizontalDeviationMm / horizontalMm,
        Math.max((double) verticalDeviationFeet / verticalFeet, (double) timeDeviationUs / timeUs));
  }
}
