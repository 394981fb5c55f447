package hotline.traffic.modes;

import org.jspecify.annotations.Nullable;

/**
 * Decodes the pressure altitudes and squawks that transponders transmit (ICAO Annex 10 vol. IV
 * 3.1.2.6.5.4 and the appendix on the Gillham code).
 */
final class AltitudeCode {
  private static final int MIN_ALTITUDE_FT = -1_000;
  private static final int GILLHAM_MIN_ALTITUDE_FT = -1_200;

  private AltitudeCode() {}

  /**
   * Decodes a 13-bit altitude (C1 A1 C2 A2 C4 A4 M B1 Q B2 D2 B4 D4) to feet. Returns null if it is
   * absent, invalid or metric.
   */
  static @Nullable Integer decode13Bit(int code) {
    if (code == 0) {
      return null;
    }
    if ((code & 0x40) != 0) {
      return null; // The M bit indicates metres, whose encoding is reserved.
    }
    if ((code & 0x10) != 0) {
      int count = (code & 0x1f80) >> 2 | (code & 0x20) >> 1 | (code & 0xf);
      return MIN_ALTITUDE_FT + 25 * count;
    }
    return decodeGillham(code);
  }

  /**
   * Decodes the 12-bit altitude of a position message, which is the 13-bit form without the M bit.
   */
  static @Nullable Integer decode12Bit(int code) {
    return decode13Bit((code & 0xfc0) << 1 | (code & 0x3f));
  }

  /**
   * Decodes the Gillham code. D2 D4 A1 A2 A4 B1 B2 B4 are a Gray code for steps of 500 ft. C1 C2 C4
   * give the 100 ft steps, ascending within even 500 ft steps and descending within odd ones.
   */
  private static @Nullable Integer decodeGillham(int code) {
    int fiveHundreds =
        decodeGrayCode(
            bitAt(code, 2) << 7
                | bitAt(code, 0) << 6
                | bitAt(code, 11) << 5
                | bitAt(code, 9) << 4
                | bitAt(code, 7) << 3
                | bitAt(code, 5) << 2
                | bitAt(code, 3) << 1
                | bitAt(code, 1));
    int hundreds = decodeGrayCode(bitAt(code, 12) << 2 | bitAt(code, 10) << 1 | bitAt(code, 8));
    if (hundreds == 0 || hundreds == 5 || hundreds == 6) {
      return null;
    }
    int step = hundreds == 7 ? 5 : hundreds;
    int inside = fiveHundreds % 2 == 0 ? step : 6 - step;
    int feet = GILLHAM_MIN_ALTITUDE_FT + 500 * fiveHundreds + 100 * (inside - 1);
    return feet;
  }

  private static int bitAt(int code, int position) {
    return code >> position & 1;
  }

  private static int decodeGrayCode(int coded) {
    int value = coded;
    for (int shift = 4; shift > 0; shift >>= 1) {
      value ^= value >> shift;
    }
    return value;
  }

  /**
   * Converts a 13-bit identity code (C1 A1 C2 A2 C4 A4 x B1 D1 B2 D2 B4 D4) to a 12-bit squawk (A4
   * A2 A1 B4 … D1).
   */
  static int decodeSquawk(int code) {
    int a = bitAt(code, 7) << 2 | bitAt(code, 9) << 1 | bitAt(code, 11);
    int b = bitAt(code, 1) << 2 | bitAt(code, 3) << 1 | bitAt(code, 5);
    int c = bitAt(code, 8) << 2 | bitAt(code, 10) << 1 | bitAt(code, 12);
    int d = bitAt(code, 0) << 2 | bitAt(code, 2) << 1 | bitAt(code, 4);
    return a << 9 | b << 6 | c << 3 | d;
  }
}
