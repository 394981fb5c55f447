package hotline.airspace;

/**
 * The state of two flights at the instant when they are closest, relative to the separation minima.
 *
 * <p>The distances are measured between the two reported positions, so they are never below the
 * true minimum. They exceed it by less than {@link #ERROR_BOUND_MM} at short range, and by a small
 * fraction of the distance beyond that; {@link ClosestApproachSearch} derives the bounds.
 *
 * @param timeUs the instant in UTC, to the nearest microsecond
 * @param horizontalMm the distance over the ground, rounded down
 * @param verticalFeet the vertical distance in feet, rounded down; if the datums differ, it is
 *     reduced by the datum margin of the minima
 * @param positionOfA the position of the first flight at that instant
 * @param positionOfB the position of the second flight at that instant
 * @param datumsDiffer whether the datum margin was subtracted; this must be shown with the result
 */
public record ClosestApproach(
    long timeUs,
    long horizontalMm,
    long verticalFeet,
    Position positionOfA,
    Position positionOfB,
    boolean datumsDiffer) {
  /**
   * The maximum error of the horizontal distance at closest approach, in millimetres, for distances
   * below 50 km.
   */
  public static final long ERROR_BOUND_MM = 200;

  /**
   * Returns whether both the horizontal and the vertical distance are below the separation minima.
   */
  public boolean inside(Minima minima) {
    return minima.areLost((double) horizontalMm, (double) verticalFeet);
  }
}
