package hotline.traffic.watch;

/**
 * The closest approach of two aircraft if both continue at constant velocity.
 *
 * @param atUs when they are horizontally closest within the look-ahead, in µs since 1970 UTC
 * @param horizontalMm their horizontal distance at that time
 * @param verticalFt their vertical distance at that time
 */
public record Approach(long atUs, long horizontalMm, int verticalFt) {
  /**
   * A near collision is defined by 500 ft and 100 ft, so a foot of height weighs as much as five
   * across.
   */
  static final double METRES_PER_VERTICAL_FT = 5 * 0.3048;

  /** Combines both distances into one measure of how near the aircraft come to a collision. */
  public double weightedDistanceM() {
    return Math.hypot(horizontalMm / 1e3, verticalFt * METRES_PER_VERTICAL_FT);
  }
}
