package hotline.traffic.track;

import hotline.traffic.report.AircraftLimits;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the flag "on the ground" of one source is stuck.
 *
 * <p>An aircraft on the ground is faster than it taxis only while it takes off or lands. It then
 * accelerates or brakes, and soon runs out of runway. A high speed that is steady or lasts long
 * therefore means flight, whatever the elevation of the airfield is. The positions must confirm the
 * speed, because receivers often repeat the last one after a landing. This class is not
 * thread-safe.
 */
final class GroundStatus {
  static final double TAXI_MAX_KNOTS = 45;

  private static final double STEADY_TOLERANCE_KNOTS = 8;
  private static final long STEADY_US = 20_000_000;
  private static final long GROUND_ROLL_MAX_US = 75_000_000;

  /** How long an aircraft must be flagged in steady flight before the flag counts as stuck. */
  private static final long STUCK_US = 25_000_000;

  /** The period over which the positions must show at least a share of the reported speed. */
  private static final long CONFIRMATION_US = 4_000_000;

  private static final double CONFIRMATION_SHARE = 0.5;
  private static final double STUCK_CONFIRMATION_SHARE = 0.1;

  private static final double GROUND_ROLL_MAX_KNOTS = 250;

  /** Above the highest airfield, a lower speed suffices to disregard the flag. */
  private static final double AIRFIELD_ELEVATION_MAX_FT = 16_000;

  private static final double HIGH_FLIGHT_MIN_KNOTS = 200;

  /** An aircraft that has moved up there without the flag cannot land without descending. */
  private static final int HIGH_POSITIONS_NEEDED = 20;

  private static final double HIGH_DRIFT_MIN_KNOTS = 10;

  /**
   * The duration of a landing run. A ground flag that appears after a descent is believed for this
   * long even if the aircraft does not slow down, unless it keeps descending.
   */
  private static final long ROLL_OUT_US = 45_000_000;

  private static final long FLARE_US = 40_000_000;
  private static final double LEVEL_TOLERANCE_FT = 100;

  private static final double DESCENT_AFTER_FLAG_FT = 300;

  final TimedValue flag = new TimedValue();
  private long flaggedSinceUs;
  private double flaggedAtFt = Double.NaN;
  private long lastPositionUs = Long.MIN_VALUE / 2;
  private long fastSinceUs;
  private long steadySinceUs;
  private double steadyKnots;
  private long descendedUs = Long.MIN_VALUE / 2;
  private long rollOutUntilUs = Long.MIN_VALUE;
  private double levelFt = Double.NaN;
  private long movedSinceUs;
  private double movedM;
  private double lastKnots;

  /** The speed of a confirmed flight without descent, until it ends; otherwise NaN. */
  private double cruiseKnots = Double.NaN;

  private int highPositions;
  private boolean isStuck;

  void updateFlag(@Nullable Boolean onGround, long timeUs) {
    if (onGround == null) {
      return;
    }
    if (onGround && !isFlagged(timeUs)) {
      flaggedSinceUs = timeUs;
      flaggedAtFt = levelFt;
      isStuck = false;
      rollOutUntilUs = timeUs - descendedUs < FLARE_US ? timeUs + ROLL_OUT_US : rollOutUntilUs;
    }
    flag.update(onGround ? 1 : 0, timeUs);
  }

  private boolean isFlagged(long timeUs) {
    return flag.orNaN(timeUs) == 1;
  }

  /**
   * Records a position, even a repeated one. Unknown values are NaN.
   *
   * @param stepM the distance from the previous position
   */
  void updatePosition(double stepM, double pressureFt, double knots, long timeUs) {
    updateHeight(pressureFt, knots, timeUs);
    updateCruise(stepM, pressureFt, knots, timeUs);
    boolean restarts =
        contradictsSpeed(stepM, knots, timeUs)
            || !(knots >= TAXI_MAX_KNOTS)
            || timeUs - lastPositionUs > Tracks.LOST_US;
    lastKnots = knots;
    lastPositionUs = timeUs;
    if (restarts) {
      fastSinceUs = timeUs;
      flaggedAtFt = Double.NaN;
      isStuck = false;
    }
    if (restarts || !(Math.abs(knots - steadyKnots) <= STEADY_TOLERANCE_KNOTS)) {
      steadySinceUs = timeUs;
      steadyKnots = knots;
    }
    long flaggedUs = timeUs - Math.max(flaggedSinceUs, fastSinceUs);
    isStuck |=
        flaggedUs >= (isSteady() ? STUCK_US : GROUND_ROLL_MAX_US)
            || flaggedAtFt - pressureFt > DESCENT_AFTER_FLAG_FT;
  }

  private void updateHeight(double pressureFt, double knots, long timeUs) {
    if (Double.isNaN(levelFt) || Math.abs(pressureFt - levelFt) > LEVEL_TOLERANCE_FT) {
      descendedUs = pressureFt < levelFt ? timeUs : descendedUs;
      levelFt = pressureFt;
    }
    if (!(pressureFt > AIRFIELD_ELEVATION_MAX_FT)) {
      highPositions = 0;
    } else if (!isFlagged(timeUs) && knots >= HIGH_DRIFT_MIN_KNOTS) {
      highPositions = Math.min(highPositions + 1, HIGH_POSITIONS_NEEDED);
    }
  }

  /**
   * An aircraft cannot land without descending or slowing down, so its flight continues even if a
   * false position no longer confirms the speed. A gap or a frozen position may hide a landing.
   */
  private void updateCruise(double stepM, double pressureFt, double knots, long timeUs) {
    boolean isFrozen = timeUs - movedSinceUs >= CONFIRMATION_US && movedM + stepM == 0;
    if (isFrozen
        || Double.isNaN(pressureFt)
        || timeUs - lastPositionUs > Tracks.HELD_US
        || timeUs - descendedUs < GROUND_ROLL_MAX_US) {
      cruiseKnots = Double.NaN;
    } else if (!(Math.abs(knots - cruiseKnots) <= STEADY_TOLERANCE_KNOTS)) {
      cruiseKnots = lastPositionUs - steadySinceUs >= ROLL_OUT_US ? steadyKnots : Double.NaN;
    }
  }

  /** Returns whether the aircraft has moved much less than its speed says. */
  private boolean contradictsSpeed(double stepM, double knots, long timeUs) {
    movedM += stepM;
    if (timeUs - movedSinceUs < CONFIRMATION_US) {
      return false;
    }
    double expectedM = knots * AircraftLimits.MPS_PER_KNOT * (timeUs - movedSinceUs) / 1e6;
    boolean isSlower =
        movedM < (isStuck ? STUCK_CONFIRMATION_SHARE : CONFIRMATION_SHARE) * expectedM;
    movedSinceUs = timeUs;
    movedM = 0;
    return isSlower;
  }

  private boolean isSteady() {
    return lastPositionUs - steadySinceUs >= STEADY_US && lastPositionUs > rollOutUntilUs;
  }

  /**
   * Returns whether the aircraft moves in a way that proves flight. Receivers omit the height of a
   * flagged aircraft, and its speed then counts only as far as its positions confirm it.
   */
  boolean isFlying(ReportedValues values, long timeUs) {
    boolean hasHeight =
        Math.max(values.pressureFt.timeUs(), values.geometricFt.timeUs()) >= flaggedSinceUs;
    double knots =
        !hasHeight || Double.isNaN(values.knots(timeUs)) ? lastKnots : values.knots(timeUs);
    boolean isHigh = values.pressureFt.orNaN(timeUs) > AIRFIELD_ELEVATION_MAX_FT;
    return (hasHeight || lastPositionUs - fastSinceUs >= 2 * CONFIRMATION_US)
        && (isStuck
            || isSteady()
            || Math.abs(knots - cruiseKnots) <= STEADY_TOLERANCE_KNOTS
            || highPositions == HIGH_POSITIONS_NEEDED
            || knots > (isHigh ? HIGH_FLIGHT_MIN_KNOTS : GROUND_ROLL_MAX_KNOTS));
  }

  /**
   * Returns the speed of a flagged aircraft. Its positions overrule the reported speed if they show
   * taxiing, because a receiver may repeat the speed of the landing, and if they show a speed that
   * is impossible on the ground. Unknown values are NaN.
   */
  static double judgeKnots(double reported, double derived) {
    boolean isOverruled =
        reported < TAXI_MAX_KNOTS ? derived > GROUND_ROLL_MAX_KNOTS : derived < TAXI_MAX_KNOTS;
    return isOverruled || Double.isNaN(reported) ? derived : reported;
  }
}
