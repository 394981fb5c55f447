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
  private static final int REGISTER_BITS = 56;
  private static final int SPEED_MAX_KNOTS = 700;
  private static final int WIND_MAX_KNOTS = 250;
  private static final double ROLL_RESOLUTION_DEGREES = 45.0 / 256;
  private static final double ROLL_MAX_DEGREES = 50;
  private static final double TRACK_RESOLUTION_DEGREES = 90.0 / 512;

  /** Decodes the 56 bits of a reply, or returns null if they may belong to another register. */
  static @Nullable TurnReport tryDecode(long bits) {
    boolean complete =
        isBitSet(bits, 0)
            && isBitSet(bits, 11)
            && isBitSet(bits, 23)
            && isBitSet(bits, 34)
            && isBitSet(bits, 45);
    if (!complete || couldBeHeadingReport(bits)) {
      return null;
    }
    double roll = signedField(bits, 1, 10) * ROLL_RESOLUTION_DEGREES;
    int ground = 2 * unsignedField(bits, 24, 10);
    int air = 2 * unsignedField(bits, 46, 10);
    boolean plausible =
        Math.abs(roll) <= ROLL_MAX_DEGREES
            && ground > 0
            && ground <= SPEED_MAX_KNOTS
            && air > 0
            && air <= SPEED_MAX_KNOTS
            && Math.abs(ground - air) <= WIND_MAX_KNOTS;
    double track = signedField(bits, 12, 11) * TRACK_RESOLUTION_DEGREES;
    return plausible ? new TurnReport(ground, track < 0 ? track + 360 : track) : null;
  }

  /**
   * Returns whether the reply is plausible as register 6,0: heading, airspeed, Mach number and two
   * vertical rates.
   */
  private static boolean couldBeHeadingReport(long bits) {
    int airspeed = unsignedField(bits, 13, 10);
    double mach = unsignedField(bits, 24, 10) * 2.048 / 512;
    boolean plausible =
        isBitSet(bits, 12) && airspeed > 0 && airspeed <= 500 && mach > 0 && mach <= 1;
    return plausible
        && Math.abs(32 * signedField(bits, 35, 10)) <= 6_000
        && Math.abs(32 * signedField(bits, 46, 10)) <= 6_000;
  }

  private static boolean isBitSet(long bits, int position) {
    return unsignedField(bits, position, 1) == 1;
  }

  private static int unsignedField(long bits, int from, int count) {
    return (int) (bits >> (REGISTER_BITS - from - count)) & ((1 << count) - 1);
  }

  private static int signedField(long bits, int from, int count) {
    return unsignedField(bits, from, count) << (Integer.SIZE - count) >> (Integer.SIZE - count);
  }
}
