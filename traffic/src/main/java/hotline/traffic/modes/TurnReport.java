package hotline.traffic.modes;

import org.jspecify.annotations.Nullable;

/**
 * A track and turn report, register 5,0 (ICAO Doc 9871). A Comm-B reply does not identify its
 * register, so the register must be inferred.
 *
 * <p>A wrong guess would produce a wrong velocity. The report is therefore accepted only if all
 * five values are present and consistent, and the reply is implausible as register 6,0 (heading and
 * speed).
 *
 * @param knots the ground speed, in steps of 2
 * @param trackDegrees the ground track, clockwise from true north, from 0 to below 360
 */
public record TurnReport(int knots, double trackDegrees) implements ModeS.Content {
  private static final int SIZE = 56;
  private static final int KNOTS_LIMIT = 700;
  private static final int WIND_LIMIT = 250;
  private static final double ROLL_STEP = 45.0 / 256;
  private static final double ROLL_LIMIT = 50;
  private static final double ANGLE_STEP = 90.0 / 512;

  /** Decodes the 56 bits of a reply, or returns null if they may belong to another register. */
  static @Nullable TurnReport find(long bits) {
    boolean complete =
        isSet(bits, 0) && isSet(bits, 11) && isSet(bits, 23) && isSet(bits, 34) && isSet(bits, 45);
    if (!complete || isHeadingReport(bits)) {
      return null;
    }
    double roll = signed(bits, 1, 10) * ROLL_STEP;
    int ground = 2 * field(bits, 24, 10);
    int air = 2 * field(bits, 46, 10);
    boolean plausible =
        Math.abs(roll) <= ROLL_LIMIT
            && ground > 0
            && ground <= KNOTS_LIMIT
            && air > 0
            && air <= KNOTS_LIMIT
            && Math.abs(ground - air) <= WIND_LIMIT;
    double track = signed(bits, 12, 11) * ANGLE_STEP;
    return plausible ? new TurnReport(ground, track < 0 ? track + 360 : track) : null;
  }

  /**
   * Returns whether the reply is plausible as register 6,0: heading, airspeed, Mach number and two
   * vertical rates.
   */
  private static boolean isHeadingReport(long bits) {
    int airspeed = field(bits, 13, 10);
    double mach = field(bits, 24, 10) * 2.048 / 512;
    boolean plausible = isSet(bits, 12) && airspeed > 0 && airspeed <= 500 && mach > 0 && mach <= 1;
    return plausible
        && Math.abs(32 * signed(bits, 35, 10)) <= 6_000
        && Math.abs(32 * signed(bits, 46, 10)) <= 6_000;
  }

  private static boolean isSet(long bits, int position) {
    return field(bits, position, 1) == 1;
  }

  private static int field(long bits, int from, int count) {
    return (int) (bits >> (SIZE - from - count)) & ((1 << count) - 1);
  }

  private static int signed(long bits, int from, int count) {
    return field(bits, from, count) << (Integer.SIZE - count) >> (Integer.SIZE - count);
  }
}
