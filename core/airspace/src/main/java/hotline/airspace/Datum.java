package hotline.airspace;

/**
 * The reference level and integer unit of a height. Heights in different datums are never mixed
 * implicitly.
 */
public enum Datum {
  /** Millimetres above the W84 ellipsoid. */
  W84(0, -2_000_000L, 150_000_000L, false, "W84"),

  /** Whole feet on the standard pressure setting, 1013.25 hPa (FL 350 is 35,000). */
  STANDARD_PRESSURE(1, -6_000L, 500_000L, true, "STD");

  /**
   * The length of one foot in tenths of a millimetre. Heights in feet and in millimetres both
   * convert to that unit without rounding.
   */
  public static final long TENTHS_OF_MM_PER_FOOT = 3_048;

  private final int code;
  private final long minHeight;
  private final long maxHeight;
  private final boolean inFeet;
  private final String referenceName;

  Datum(int code, long minHeight, long maxHeight, boolean inFeet, String referenceName) {
    this.code = code;
    this.minHeight = minHeight;
    this.maxHeight = maxHeight;
    this.inFeet = inFeet;
    this.referenceName = referenceName;
  }

  /**
   * Returns the number that represents this datum in all formats. Codes start at 0 and follow the
   * order of the constants.
   */
  public int code() {
    return code;
  }

  /** Returns whether heights are in feet rather than millimetres. */
  public boolean isInFeet() {
    return inFeet;
  }

  /** Returns the unit in which heights are displayed: {@code m W84} or {@code ft STD}. */
  public String shownUnit() {
    return (inFeet ? "ft " : "m ") + referenceName;
  }

  /** Returns the lowest valid height: 2,000 m below the ellipsoid, or −6,000 ft. */
  public long least() {
    return minHeight;
  }

  /** Returns the highest valid height: 150 km, or 500,000 ft. */
  public long most() {
    return maxHeight;
  }

  /** Returns the unit in which heights are stored: {@code mm W84} or {@code ft STD}. */
  public String unit() {
    return (inFeet ? "ft " : "mm ") + referenceName;
  }

  long toTenthsOfMm(long height) {
    return Math.multiplyExact(height, inFeet ? TENTHS_OF_MM_PER_FOOT : 10L);
  }
}
