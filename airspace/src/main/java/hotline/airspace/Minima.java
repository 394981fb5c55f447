package hotline.airspace;

/**
 * The distances that two flights are to keep: one of the two is enough. They lose separation when
 * they are nearer than both at one instant; exactly at a minimum they still have it.
 *
 * @param horizontalMm above 0, up to 1,000 km
 * @param verticalFeet above 0, up to 2³¹ − 1
 * @param datumMarginFeet the margin taken off a vertical distance between heights of different
 *     datums, 0 to {@link HeightBand#DATUM_MARGIN_MAX_FEET}
 */
public record Minima(long horizontalMm, long verticalFeet, long datumMarginFeet) {
  private static final long HORIZONTAL_MAX_MM = 1_000_000_000L;
  private static final long VERTICAL_MAX_FEET = Integer.MAX_VALUE;

  /** Refuses figures out of range. */
  public Minima {
    if (horizontalMm < 1 || horizontalMm > HORIZONTAL_MAX_MM) {
      throw new IllegalArgumentException(
          "give a horizontal minimum of 1 to %d mm, not %d"
              .formatted(HORIZONTAL_MAX_MM, horizontalMm));
    }
    if (verticalFeet < 1 || verticalFeet > VERTICAL_MAX_FEET) {
      throw new IllegalArgumentException(
          "give a vertical minimum of 1 to %d ft, not %d"
              .formatted(VERTICAL_MAX_FEET, verticalFeet));
    }
    if (datumMarginFeet < 0 || datumMarginFeet > HeightBand.DATUM_MARGIN_MAX_FEET) {
      throw new IllegalArgumentException(
          "give a margin between datums of 0 to %d ft, not %d"
              .formatted(HeightBand.DATUM_MARGIN_MAX_FEET, datumMarginFeet));
    }
  }

  /** For heights of one datum. */
  public Minima(long horizontalMm, long verticalFeet) {
    this(horizontalMm, verticalFeet, 0);
  }

  /** Whether two that are so far apart at one instant have lost separation. */
  public boolean areLost(double apartMm, double apartFeet) {
    return apartMm < horizontalMm && apartFeet < verticalFeet;
  }

  /** How near that is: the greater share of a minimum, below 1 if separation is lost. */
  public double share(double apartMm, double apartFeet) {
    return Math.max(apartMm / horizontalMm, apartFeet / verticalFeet);
  }

  /** The larger of both in each direction. */
  public Minima larger(Minima other) {
    return new Minima(
        Math.max(horizontalMm, other.horizontalMm),
        Math.max(verticalFeet, other.verticalFeet),
        Math.max(datumMarginFeet, other.datumMarginFeet));
  }

  /** These with a margin, as far as minima go. */
  public Minima widened(double metres, double feet) {
    return new Minima(
        Math.min(HORIZONTAL_MAX_MM, horizontalMm + (long) Math.ceil(1000 * metres)),
        Math.min(VERTICAL_MAX_FEET, verticalFeet + (long) Math.ceil(feet)),
        datumMarginFeet);
  }
}
