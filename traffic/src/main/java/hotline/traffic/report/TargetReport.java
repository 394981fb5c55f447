package hotline.traffic.report;

import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One message's data about one aircraft; null means not reported.
 *
 * @param timeUs µs since 1970 UTC of the measurement; of the message where that is not said; of the
 *     day or of the receiver's counter where the format has no date; 0 where nothing is said
 * @param trackNumber of the tracker that sent it
 * @param aircraft address, six lower-case hex digits; after {@code ~} if it is not an ICAO address
 * @param callsign capital letters and digits, without trailing blanks, not empty
 * @param squawk four octal digits
 * @param place where
 * @param pressureFt height on 1013.25 hPa, feet
 * @param geometricFt height above the W84 ellipsoid, feet
 * @param clearedFt the level that the aircraft is cleared for, or has selected, feet
 * @param speedMilliknots over ground, thousandths of a knot
 * @param trackMillidegrees over ground, clockwise from true north, 0 up to 360,000
 * @param climbFpm feet a minute, up is positive
 * @param onGround whether it is on the ground
 * @param tracker the system that gave the track number (ASTERIX SAC and SIC); 0 if not said
 * @param endsTrack whether the tracker gives up this track number; such a report has no other data
 */
public record TargetReport(
    long timeUs,
    @Nullable Integer trackNumber,
    @Nullable String aircraft,
    @Nullable String callsign,
    @Nullable String squawk,
    @Nullable Place place,
    @Nullable Integer pressureFt,
    @Nullable Integer geometricFt,
    @Nullable Integer clearedFt,
    @Nullable Integer speedMilliknots,
    @Nullable Integer trackMillidegrees,
    @Nullable Integer climbFpm,
    @Nullable Boolean onGround,
    int tracker,
    boolean endsTrack) {
  /** Added to the 24 bits of an address that is anonymous, or made up by a ground station. */
  public static final int NOT_ICAO = 1 << 24;

  /** A report that names no tracker. */
  public TargetReport(
      long timeUs,
      @Nullable Integer trackNumber,
      @Nullable String aircraft,
      @Nullable String callsign,
      @Nullable String squawk,
      @Nullable Place place,
      @Nullable Integer pressureFt,
      @Nullable Integer geometricFt,
      @Nullable Integer clearedFt,
      @Nullable Integer speedMilliknots,
      @Nullable Integer trackMillidegrees,
      @Nullable Integer climbFpm,
      @Nullable Boolean onGround) {
    this(
        timeUs,
        trackNumber,
        aircraft,
        callsign,
        squawk,
        place,
        pressureFt,
        geometricFt,
        clearedFt,
        speedMilliknots,
        trackMillidegrees,
        climbFpm,
        onGround,
        0,
        false);
  }

  /** A report in the making: a field that is not set stays absent. */
  public static final class Builder {
    private static final double FASTEST_KNOTS = 100_000;
    private static final Pattern CALLSIGN = Pattern.compile("[A-Z0-9]{1,8}");

    private final long timeUs;
    private @Nullable Integer trackNumber;
    private @Nullable String aircraft;
    private @Nullable String callsign;
    private @Nullable String squawk;
    private @Nullable Place place;
    private @Nullable Integer pressureFt;
    private @Nullable Integer geometricFt;
    private @Nullable Integer clearedFt;
    private @Nullable Integer speedMilliknots;
    private @Nullable Integer trackMillidegrees;
    private @Nullable Integer climbFpm;
    private @Nullable Boolean onGround;
    private int tracker;
    private boolean endsTrack;

    /** A report of this time that says nothing yet. */
    public Builder(long timeUs) {
      this.timeUs = timeUs;
    }

    /** Sets the sender's number of the track. */
    public Builder trackNumber(int number) {
      trackNumber = number;
      return this;
    }

    /** Sets the system that gave the track number. */
    public Builder tracker(int code) {
      tracker = code;
      return this;
    }

    /** Says that the tracker gives up the track number. */
    public Builder endsTrack() {
      endsTrack = true;
      return this;
    }

    /** Sets the address from hex digits, which follow {@code ~} if it is not an ICAO address. */
    public Builder aircraft(String digits) {
      return aircraft(
          digits.startsWith("~")
              ? NOT_ICAO | Integer.parseInt(digits.substring(1), 16)
              : Integer.parseInt(digits, 16));
    }

    /** Sets the address from its 24 bits and {@link #NOT_ICAO}. */
    public Builder aircraft(int address) {
      aircraft = hex(address);
      return this;
    }

    /** Sets the call sign; one that is not of letters and digits changes nothing. */
    public Builder callsign(String text) {
      String bare = text.strip().toUpperCase(Locale.ROOT);
      callsign = CALLSIGN.matcher(bare).matches() ? bare : callsign;
      return this;
    }

    /** Sets the squawk from its twelve bits. */
    public Builder squawk(int code) {
      squawk = octal(code);
      return this;
    }

    /** Sets where. */
    public Builder place(@Nullable Place where) {
      place = where;
      return this;
    }

    /** Sets the pressure height. */
    public Builder pressureFt(@Nullable Integer feet) {
      pressureFt = feet;
      return this;
    }

    /** Sets the geometric height. */
    public Builder geometricFt(@Nullable Integer feet) {
      geometricFt = feet;
      return this;
    }

    /** Sets the cleared or selected level. */
    public Builder clearedFt(int feet) {
      clearedFt = feet;
      return this;
    }

    /** Sets speed and track over ground from knots and degrees; any turn is taken off. */
    public Builder motion(double knots, double degrees) {
      speedKnots(knots);
      trackDegrees(degrees);
      return this;
    }

    /** Sets the speed over ground; one that nothing in the air has says nothing. */
    public Builder speedKnots(double knots) {
      boolean flown = knots >= 0 && knots <= FASTEST_KNOTS;
      speedMilliknots = flown ? (int) Math.round(knots * 1000) : null;
      return this;
    }

    /** Sets the track over ground; any turn is taken off. */
    public Builder trackDegrees(double degrees) {
      trackMillidegrees = Math.floorMod(Math.round(degrees * 1000), 360_000);
      return this;
    }

    /** Sets the vertical rate. */
    public Builder climbFpm(@Nullable Integer feetPerMinute) {
      climbFpm = feetPerMinute;
      return this;
    }

    /** Sets whether it is on the ground. */
    public Builder onGround(boolean ground) {
      onGround = ground;
      return this;
    }

    /** The report. */
    public TargetReport build() {
      return new TargetReport(
          timeUs,
          trackNumber,
          aircraft,
          callsign,
          squawk,
          place,
          pressureFt,
          geometricFt,
          clearedFt,
          speedMilliknots,
          trackMillidegrees,
          climbFpm,
          onGround,
          tracker,
          endsTrack);
    }
  }

  /** The same, of another time. */
  public TargetReport at(long otherUs) {
    return new TargetReport(
        otherUs,
        trackNumber,
        aircraft,
        callsign,
        squawk,
        place,
        pressureFt,
        geometricFt,
        clearedFt,
        speedMilliknots,
        trackMillidegrees,
        climbFpm,
        onGround,
        tracker,
        endsTrack);
  }

  /** An address as six lower-case hex digits, after {@code ~} with {@link #NOT_ICAO}. */
  public static String hex(int address) {
    return address >> 24 == 1 ? "~" + digits(address, 6, 4) : digits(address, 6, 4);
  }

  /** A squawk as four octal digits. */
  public static String octal(int code) {
    return digits(code, 4, 3);
  }

  private static String digits(int value, int count, int bits) {
    char[] digits = new char[count];
    for (int i = 0; i < count; i++) {
      int digit = value >> (bits * (count - 1 - i)) & ((1 << bits) - 1);
      digits[i] = Character.forDigit(digit, 1 << bits);
    }
    return new String(digits);
  }
}
