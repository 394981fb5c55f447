package hotline.traffic.report;

/**
 * Decodes call signs of eight six-bit characters, as specified in ICAO Annex 10 vol. IV 3.1.2.9.
 */
public final class SixBit {
  /** The character for each code. '#' marks an unassigned code. */
  private static final String CHARACTERS_BY_CODE =
      "#ABCDEFGHIJKLMNOPQRSTUVWXYZ##### ###############0123456789######";

  private static final int CALLSIGN_LENGTH = 8;

  private SixBit() {}

  /**
   * Decodes a 48-bit call sign, without trailing spaces. Returns an empty string if it contains an
   * invalid character or another space.
   */
  public static String text(long bits) {
    StringBuilder text = new StringBuilder(CALLSIGN_LENGTH);
    for (int i = CALLSIGN_LENGTH - 1; i >= 0; i--) {
      text.append(CHARACTERS_BY_CODE.charAt((int) (bits >> (6 * i) & 63)));
    }
    String all = text.toString().stripTrailing();
    return all.indexOf('#') >= 0 || all.indexOf(' ') >= 0 ? "" : all;
  }
}
