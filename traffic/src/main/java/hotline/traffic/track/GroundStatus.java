package hotline.traffic.track;

import org.jspecify.annotations.Nullable;

/**
 * Decides whether the flag "on the ground" of one source is stuck.
 *
 * <p>An aircraft on the ground is faster than it taxis only while it takes off or lands. It then
 * accelerates or brakes, and soon runs out of runway. A high speed that is steady or lasts long
 * therefore means flight, whatever the elevation of the airfield is. This class is not thread-safe.
 */
final class GroundStatus {
  static final double TAXI_MAX_KNOTS = 45;

  private static final double STEADY_TOLERANCE_KNOTS = 8;
  private static final long STEADY_US = 20_000_000;
  private static final long GROUND_ROLL_MAX_US = 75_000_000;

  /** How long after touchdown an aircraft may keep its speed of approach. */
  private static final long TOUCHDOWN_US = 25_000_000;

  private static final double GROUND_ROLL_MAX_KNOTS = 250;

  /** Above the highest airfield, a lower speed suffices to disregard the flag. */
  private static final double AIRFIELD_ELEVATION_MAX_FT = 16_000;

  private static final double HIGH_FLIGHT_MIN_KNOTS = 200;

  /** An aircraft that has moved up there without the flag cannot land without descending. */
  private static final int HIGH_POSITIONS_NEEDED = 20;

  private static final double HIGH_DRIFT_MIN_KNOTS = 10;

  final TimedValue flag = new TimedValue();
  private long flaggedSinceUs;
  private long lastPositionUs = Long.MIN_VALUE / 2;
  private long fastSinceUs;
  private long steadySinceUs;
  private double steadyKnots;
  private double lastKnots;
  private int highPositions;
  private boolean isStuck;

  void updateFlag(@Nullable Boolean onGround, long timeUs) {
    if (onGround != null) {
      if (!isFlagged(timeUs)) {
        flaggedSinceUs = timeUs;
        isStuck = false;
      }
      flag.update(onGround ? 1 : 0, timeUs);
    }
  }

  private boolean isFlagged(long timeUs) {
    return flag.orNaN(timeUs) == 1;
  }

  /** Records the pressure altitude and the ground speed at a new position; NaN if unknown. */
  void updatePosition(double pressureFt, double knots, long timeUs) {
    lastKnots = knots;
    if (!(pressureFt > AIRFIELD_ELEVATION_MAX_FT)) {
      highPositions = 0;
    } else if (!isFlagged(timeUs) && knots >= HIGH_DRIFT_MIN_KNOTS) {
      highPositions = Math.min(highPositions + 1, HIGH_POSITIONS_NEEDED);
    }
    boolean isSlow = !(knots >= TAXI_MAX_KNOTS);
    boolean restarts = isSlow || timeUs - lastPositionUs > Tracks.LOST_US;
    lastPositionUs = timeUs;
    if (restarts) {
      fastSinceUs = timeUs;
      isStuck = false;
    }
    if (restarts || !(Math.abs(knots - steadyKnots) <= STEADY_TOLERANCE_KNOTS)) {
      steadySinceUs = timeUs;
      steadyKnots = knots;
    }
    long flaggedUs = timeUs - Math.max(flaggedSinceUs, fastSinceUs);
    isStuck |= flaggedUs >= (isSteady() ? TOUCHDOWN_US : GROUND_ROLL_MAX_US);
  }

  private boolean isSteady() {
    return lastPositionUs - steadySinceUs >= STEADY_US;
  }

  /** Returns whether the aircraft reports a height and moves in a way that proves flight. */
  boolean isFlying(ReportedValues values, long timeUs) {
    long heightUs = Math.max(values.pressureFt.timeUs(), values.geometricFt.timeUs());
    if (heightUs < flaggedSinceUs) {
      return false;
    }
    double knots = Double.isNaN(values.knots(timeUs)) ? lastKnots : values.knots(timeUs);
    boolean isHigh = values.pressureFt.orNaN(timeUs) > AIRFIELD_ELEVATION_MAX_FT;
    return isStuck
        || isSteady()
        || highPositions == HIGH_POSITIONS_NEEDED
        || knots > (isHigh ? HIGH_FLIGHT_MIN_KNOTS : GROUND_ROLL_MAX_KNOTS);
  }
}
