package hotline.traffic.report;

import java.util.Optional;

/**
 * The physical limits of an aircraft. A value beyond these limits is garbled, and is treated as not
 * known.
 */
public final class AircraftLimits {
  /** The maximum ground speed, in metres per second. */
  public static final double FASTEST_MPS = 600;

  private static final int MIN_HEIGHT_FT = -2_000;
  private static final int MAX_HEIGHT_FT = 60_000;

  /**
   * The maximum vertical rate. It is below the 32,640 ft/min that a transponder sends when all bits
   * of the rate are set.
   */
  private static final int MAX_VERTICAL_RATE_FPM = 30_000;

  public static final double MPS_PER_KNOT = 1852 / 3600.0;
  public static final double KNOTS_PER_MPS = 3600 / 1852.0;

  private AircraftLimits() {}

  /** The value of a report that exceeds its limit. The rest of the report is still used. */
  public enum Excess implements Reason {
    IMPOSSIBLE_HEIGHT,
    IMPOSSIBLE_RATE,
    IMPOSSIBLE_SPEED
  }

  /** Returns whether the height is plausible for an aircraft. */
  public static boolean isHeight(double feet) {
    return feet >= MIN_HEIGHT_FT && feet <= MAX_HEIGHT_FT;
  }

  /** Returns whether the vertical rate is plausible for an aircraft. */
  public static boolean isRate(double feetPerMinute) {
    return Math.abs(feetPerMinute) <= MAX_VERTICAL_RATE_FPM;
  }

  /** Returns whether the ground speed is plausible for an aircraft. */
  public static boolean isSpeed(double knots) {
    return knots >= 0 && knots * 1852 / 3600 <= FASTEST_MPS;
  }

  /** Returns the first limit that the report exceeds, if any. */
  public static Optional<Excess> excess(TargetReport report) {
    if ((report.pressureFt() != null && !isHeight(report.pressureFt()))
        || (report.geometricFt() != null && !isHeight(report.geometricFt()))) {
      return Optional.of(Excess.IMPOSSIBLE_HEIGHT);
    }
    if (report.climbFpm() != null && !isRate(report.climbFpm())) {
      return Optional.of(Excess.IMPOSSIBLE_RATE);
    }
    if (report.speedMilliknots() != null && !isSpeed(report.speedMilliknots() / 1000.0)) {
      return Optional.of(Excess.IMPOSSIBLE_SPEED);
    }
    return Optional.empty();
  }
}
