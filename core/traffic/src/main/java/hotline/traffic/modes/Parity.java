package hotline.traffic.modes;

/** Computes the 24-bit CRC of Mode S frames (ICAO Annex 10 vol. IV 3.1.2.3.3). */
final class Parity {
  /** The CRC polynomial x²⁴ + x²³ + … + x¹² + x¹⁰ + x³ + 1, without its highest term. */
  private static final int GENERATOR_POLYNOMIAL = 0xfff409;

  private static final int CRC_BITS = 24;
  private static final int CRC_MASK = (1 << CRC_BITS) - 1;
  private static final int[] CRC_TABLE = buildCrcTable();

  private Parity() {}

  private static int[] buildCrcTable() {
    int[] table = new int[256];
    for (int i = 0; i < table.length; i++) {
      int remainder = i << (CRC_BITS - 8);
      for (int bit = 0; bit < 8; bit++) {
        remainder =
            (remainder & 1 << (CRC_BITS - 1)) == 0
                ? remainder << 1
                : remainder << 1 ^ GENERATOR_POLYNOMIAL;
      }
      table[i] = remainder & CRC_MASK;
    }
    return table;
  }

  /**
   * Returns the frame's last 24 bits XORed with the CRC of the preceding bits. For an intact frame,
   * this is the overlaid address or interrogator code, or 0 if there is none.
   */
  static int overlaidValue(byte[] frame) {
    int remainder = 0;
    for (int i = 0; i < frame.length - 3; i++) {
      remainder =
          (remainder << 8 & CRC_MASK) ^ CRC_TABLE[remainder >> (CRC_BITS - 8) ^ (frame[i] & 0xff)];
    }
    int last = frame.length - 3;
    return remainder
        ^ ((frame[last] & 0xff) << 16 | (frame[last + 1] & 0xff) << 8 | (frame[last + 2] & 0xff));
  }
}
