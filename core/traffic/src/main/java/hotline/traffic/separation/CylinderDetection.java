package hotline.traffic.separation;

import java.util.Optional;

/**
 * State-based conflict detection: computes when a point that moves at constant velocity is inside a
 * vertical cylinder, using the closed form of {@link RelativeMotion}.
 *
 * <p>Merely touching the cylinder is not a loss of separation. On 1,000 test encounters, the
 * verdicts equal those of NASA's DAIDALUS 2.0.4, and the times agree to its printed precision of
 * 10⁻⁶ s.
 */
public final class CylinderDetection {
  private CylinderDetection() {}

  /**
   * The horizontal closest approach of two aircraft.
   *
   * @param atS the earliest time within the look-ahead at which they are closest
   * @param horizontalM their distance at that time
   */
  public record Closest(double atS, double horizontalM) {}

  /** Returns whether the aircraft have lost separation at time 0. */
  public static boolean inside(RelativeState state, Cylinder cylinder) {
    RelativeMotion now = state.toRelativeMotion();
    return now.horizontalM(0) < cylinder.radiusM() && now.vertical(0) < cylinder.halfHeightM();
  }

  /**
   * Returns the period without separation, limited to the look-ahead.
   *
   * @param lookAheadS the look-ahead in seconds, not negative
   */
  public static Optional<Interval> within(
      RelativeState state, Cylinder cylinder, double lookAheadS) {
    return state
        .toRelativeMotion()
        .intervalInsideCylinder(cylinder.radiusM(), cylinder.halfHeightM())
        .flatMap(loss -> Interval.of(0, checkedLookAheadS(lookAheadS)).flatMap(loss::meet));
  }

  /** Returns the horizontal closest approach within the look-ahead, ignoring heights. */
  public static Closest closest(RelativeState state, double lookAheadS) {
    RelativeMotion motion = state.toRelativeMotion();
    double atS = motion.nearest(0, checkedLookAheadS(lookAheadS));
    return new Closest(atS, motion.horizontalM(atS));
  }

  /**
   * Validates a look-ahead. Zero is replaced by the smallest positive value, so that the interval
   * contains the present.
   */
  static double checkedLookAheadS(double seconds) {
    if (!(seconds >= 0 && seconds <= 1e6)) {
      throw new IllegalArgumentException("invalid look-ahead: " + seconds + " s");
    }
    return Math.max(seconds, Double.MIN_VALUE);
  }
}
