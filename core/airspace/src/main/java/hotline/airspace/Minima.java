package hotline.airspace;

/**
 * The separation minima between two flights. Maintaining either distance is sufficient: separation
 * is lost only when the flights are closer than both at the same instant. A distance exactly equal
 * to a minimum is not a loss of separation.
 *
 * @param horizontalMm the horizontal minimum in millimetres, above 0 and at most 1,000 km
 * @param verticalFeet the vertical minimum in feet, from 1 to 2³¹ − 1
 * @param datumMarginFeet the margin subtracted from the vertical distance between heights in
 *     different datums, 0 to {@link HeightBand#DATUM_MARGIN_MAX_FEET}
 */
public record Minima(long horizontalMm, long verticalFeet, long datumMarginFeet) {
  /** How much closer a pass may become, as a share of the minima, and still be the same. */
  private static final double CLOSER_SHARE_MAX = 0.5;

  private static final long HORIZONTAL_MAX_MM = 1_000_000_000L;
  private static final long VERTICAL_MAX_FEET = Integer.MAX_VALUE;

  /** Rejects values that are out of range. */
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

  /** Creates minima without a datum margin, for heights in a single datum. */
  public Minima(long horizontalMm, long verticalFeet) {
    this(horizontalMm, verticalFeet, 0);
  }

  /** Returns whether two aircraft at the given distances have lost separation. */
  public boolean areLost(double horizontalDistanceMm, double verticalDistanceFeet) {
    return horizontalDistanceMm < horizontalMm && verticalDistanceFeet < verticalFeet;
  }

  /**
   * Divides the horizontal and the vertical distance by their respective minima, and returns the
   * greater ratio. A value below 1 means that separation is lost.
   */
  public double share(double horizontalDistanceMm, double verticalDistanceFeet) {
    return Math.max(horizontalDistanceMm / horizontalMm, verticalDistanceFeet / verticalFeet);
  }

  /**
   * Returns whether a pass has become much closer, given its {@link #share} now and before. It has
   * if it no longer keeps the minima, or has lost more than half of them.
   */
  public static boolean isMuchCloser(double share, double shareBefore) {
    return share < 1 && (shareBefore >= 1 || shareBefore - share > CLOSER_SHARE_MAX);
  }

  /** Returns the component-wise maximum of these minima and {@code other}. */
  public Minima larger(Minima other) {
    return new Minima(
        Math.max(horizontalMm, other.horizontalMm),
        Math.max(verticalFeet, other.verticalFeet),
        Math.max(datumMarginFeet, other.datumMarginFeet));
  }

  /** Returns these minima increased by the given distances, capped at the largest valid values. */
  public Minima widened(double metres, double feet) {
    return new Minima(
        Math.min(HORIZONTAL_MAX_MM, horizontalMm + (long) Math.ceil(1000 * metres)),
        Math.min(VERTICAL_MAX_FEET, verticalFeet + (long) Math.ceil(feet)),
        datumMarginFeet);
  }
}
