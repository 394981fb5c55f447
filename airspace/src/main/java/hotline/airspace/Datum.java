package hotline.airspace;

/** The reference of a height, and its whole unit. Datums are never mixed silently. */
public enum Datum {
  /** Millimetres above the W84 ellipsoid. */
  W84(0, -2_000_000L, 150_000_000L, false, "W84"),

  /** Whole feet on the standard pressure setting, 1013.25 hPa (FL 350 is 35,000). */
  STANDARD_PRESSURE(1, -6_000L, 500_000L, true, "STD");

  /** A foot is 304.8 mm exactly, so tenths of a millimetre hold both units without rounding. */
  public static final long TENTHS_OF_MM_PER_FOOT = 3_048;

  private final int code;
  private final long least;
  private final long most;
  private final boolean inFeet;
  private final String reference;

  Datum(int code, long least, long most, boolean inFeet, String reference) {
    this.code = code;
    this.least = least;
    this.most = most;
    this.inFeet = inFeet;
    this.reference = reference;
  }

  /** Its number in every format; the numbers count from 0 in the order of the constants. */
  public int code() {
    return code;
  }

  /** Whether its unit is the foot; otherwise it is the millimetre. */
  public boolean isInFeet() {
    return inFeet;
  }

  /** The unit in which people read it: {@code m W84} or {@code ft STD}. */
  public String shownUnit() {
    return (inFeet ? "ft " : "m ") + reference;
  }

  /** The lowest height that can be written: 2,000 m below the ellipsoid, or −6,000 ft. */
  public long least() {
    return least;
  }

  /** The greatest height that can be written: 150 km, or 500,000 ft. */
  public long most() {
    return most;
  }

  /** The unit as it is printed: {@code mm W84} or {@code ft STD}. */
  public String unit() {
    return (inFeet ? "ft " : "mm ") + reference;
  }

  long tenthsOfMm(long height) {
    return Math.multiplyExact(height, inFeet ? TENTHS_OF_MM_PER_FOOT : 10L);
  }
}
