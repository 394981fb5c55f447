package hotline.traffic.modes;

import org.jspecify.annotations.Nullable;

/**
 * Decodes the airborne velocity message, type code 19 (DO-260B 2.2.3.2.6), and the ground speed of
 * surface position messages.
 */
final class VelocityDecoder {
  /**
   * The segments of the ground movement scale: first code, speed at that code, and knots per step.
   */
  private static final double[][] GROUND_SPEED_SCALE = {
    {2, 0.125, 0.125}, {9, 1, 0.25}, {13, 2, 0.5}, {39, 15, 1}, {94, 70, 2}, {109, 100, 5}
  };

  private static final int STOPPED_MOVEMENT_CODE = 1;
  private static final int MAX_MOVEMENT_CODE = 124;

  private VelocityDecoder() {}

  /**
   * Decodes a ground movement code to the lower end of its range in knots (DO-260B table 2-20), or
   * to NaN if no speed is reported.
   */
  static double decodeGroundSpeedKnots(int code) {
    if (code < STOPPED_MOVEMENT_CODE || code > MAX_MOVEMENT_CODE) {
      return Double.NaN;
    }
    double knots = 0;
    for (double[] steps : GROUND_SPEED_SCALE) {
      if (code >= steps[0]) {
        knots = steps[1] + (code - steps[0]) * steps[2];
      }
    }
    return knots;
  }

  static ModeS.Content decodeAirborneVelocity(long message) {
    int subtype = (int) (message >> 48 & 7);
    if (subtype < 1 || subtype > 4) {
      return new ModeS.Other();
    }
    double knots = Double.NaN;
    double track = Double.NaN;
    if (subtype <= 2) {
      int step = subtype == 2 ? 4 : 1;
      int east = signedField(message, 42, 10, step);
      int north = signedField(message, 31, 10, step);
      boolean hasSpeed = (message >> 32 & 0x3ff) != 0 && (message >> 21 & 0x3ff) != 0;
      if (hasSpeed) {
        knots = Math.hypot(east, north);
        track = knots == 0 ? Double.NaN : trackAngleDegrees(east, north);
      }
    }
    return new ModeS.Velocity(
        knots,
        track,
        verticalRateFpm(message),
        (message >> 20 & 1) == 0,
        geometricDifferenceFt(message));
  }

  /** Decodes a sign bit at {@code signBit}, followed by a magnitude that is offset by 1. */
  private static int signedField(long message, int signBit, int bits, int step) {
    int count = (int) (message >> (signBit - bits) & (1 << bits) - 1) - 1;
    return (message >> signBit & 1) == 0 ? step * count : -step * count;
  }

  private static double trackAngleDegrees(int east, int north) {
    double trackAngleDegrees = Math.toDegrees(Math.atan2(east, north));
    return trackAngleDegrees < 0 ? trackAngleDegrees + 360 : trackAngleDegrees;
  }

  private static @Nullable Integer verticalRateFpm(long message) {
    return (message >> 10 & 0x1ff) == 0 ? null : 64 * signedField(message, 19, 9, 1);
  }

  private static @Nullable Integer geometricDifferenceFt(long message) {
    return (message & 0x7f) == 0 ? null : 25 * signedField(message, 7, 7, 1);
  }
}
