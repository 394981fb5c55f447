package hotline.traffic.modes;

import hotline.traffic.report.Reason;
import hotline.traffic.report.SixBit;
import hotline.traffic.report.TargetReport;
import org.jspecify.annotations.Nullable;

/**
 * One decoded Mode S frame.
 *
 * @param format the downlink format, 0 to 24
 * @param aircraft the transponder address, possibly with {@link TargetReport#NOT_ICAO}. Formats 11,
 *     17 and 18 state it explicitly. The others overlay it on the parity, where any bit error
 *     yields a different address, so it should be trusted only if the aircraft is already known
 * @param typeCode the type code of an extended squitter, 0 to 31; −1 for other formats
 * @param content the decoded content
 * @param answer the Comm-B data of formats 20 and 21: a call sign (register 2,0) or a track and
 *     turn report (5,0); null unless it is clearly one of these
 * @param status the three bits after the format: capability, control field or flight status
 * @param nacp the navigation accuracy category of a status message; null for other frames
 * @param statusField the 56 bits of a status message, of the report of a resolution advisory, or of
 *     a position with a permanent alert; 0 for other frames
 */
public record ModeS(
    int format,
    int aircraft,
    int typeCode,
    Content content,
    @Nullable Content answer,
    int status,
    @Nullable Integer nacp,
    long statusField) {
  private static final int SHORT_FRAME_BYTES = 7;
  private static final int LONG_FRAME_BYTES = 14;
  private static final int EXTENDED_SQUITTER_FORMAT = 17;
  private static final int SUPPLEMENTARY_SQUITTER_FORMAT = 18;
  private static final int MILITARY_SQUITTER_FORMAT = 19;
  private static final int ALL_CALL_REPLY_FORMAT = 11;

  /** The lowest navigation integrity category that each of the type codes 9 to 22 can mean. */
  private static final int[] NIC_BY_TYPE_CODE = {11, 10, 8, 7, 6, 5, 4, 2, 1, 0, 0, 11, 10, 0};

  /** Creates a frame without a status message. */
  public ModeS(
      int format,
      int aircraft,
      int typeCode,
      Content content,
      @Nullable Content answer,
      int status,
      @Nullable Integer nacp) {
    this(format, aircraft, typeCode, content, answer, status, nacp, 0);
  }

  /** Creates a frame without an accuracy category. */
  public ModeS(
      int format,
      int aircraft,
      int typeCode,
      Content content,
      @Nullable Content answer,
      int status) {
    this(format, aircraft, typeCode, content, answer, status, null);
  }

  /** Creates a frame with status 0. */
  public ModeS(int format, int aircraft, int typeCode, Content content, @Nullable Content answer) {
    this(format, aircraft, typeCode, content, answer, 0);
  }

  /**
   * Returns whether the status indicates that the aircraft is on the ground, or null if it is
   * indeterminate.
   */
  @Nullable Boolean onGround() {
    return switch (format) {
      case ALL_CALL_REPLY_FORMAT, EXTENDED_SQUITTER_FORMAT ->
          (status == 4 || status == 5) ? status == 4 : null;
      case 0, 16 -> status >= 4;
      case 4, 5, 20, 21 -> status < 4 ? status % 2 == 1 : null;
      default -> null;
    };
  }

  /** Returns the navigation integrity category of an airborne position, and otherwise null. */
  @Nullable Integer nic() {
    return content instanceof Airborne && typeCode >= 9 && typeCode <= 22
        ? NIC_BY_TYPE_CODE[typeCode - 9]
        : null;
  }

  /** Returns whether the frame is a ground station's TIS-B or ADS-R message. */
  boolean isFromGroundStation() {
    return format == SUPPLEMENTARY_SQUITTER_FORMAT && status > 1;
  }

  /** The content of a frame. */
  public sealed interface Content
      permits Other, Height, Squawk, Identification, Airborne, Surface, Velocity, TurnReport {}

  /** Content that this decoder does not use. */
  public record Other() implements Content {}

  /** The reason why a frame was rejected. */
  public enum Reject implements Reason {
    /** The frame is not 7 or 14 bytes long, or has the wrong length for its format. */
    LENGTH,
    /** The parity check failed. */
    PARITY,
    /** The downlink format is not supported. */
    FORMAT,
    /** TIS-B in its coarse format (format 18, control field 3). */
    COARSE_TIS_B,
    /** A Mode A/C reply, which names no aircraft, or a receiver's heartbeat. */
    MODE_AC,
    /** The frame has no position, height, speed or identity of a known aircraft. */
    NO_TRACK_DATA;

    @Override
    public boolean isFault() {
      return this != MODE_AC && this != NO_TRACK_DATA;
    }
  }

  /** The result of reading a frame: a message, or the reason for none. */
  public sealed interface Result {}

  /** A valid frame. */
  public record Read(ModeS message) implements Result {}

  /** A rejected frame. */
  public record Rejected(Reject reason) implements Result {}

  /** A pressure altitude, which is null if the aircraft does not report it. */
  public record Height(@Nullable Integer pressureFt) implements Content {}

  /** A squawk in twelve bits. */
  public record Squawk(int code) implements Content {}

  /** A call sign, which is empty if it contains an invalid character. */
  public record Identification(String callsign) implements Content {}

  /**
   * An airborne position message.
   *
   * @param position the encoded position, to be decoded by {@link CompactPosition}
   * @param heightFt the height in feet; null if not reported
   * @param geometric whether the height is above W84 rather than a pressure altitude
   */
  public record Airborne(
      CompactPosition.Half position, @Nullable Integer heightFt, boolean geometric)
      implements Content {}

  /**
   * A surface position message.
   *
   * @param position the encoded position, to be decoded by {@link CompactPosition}
   * @param knots the ground speed, as the lower end of the encoded range; NaN if not reported
   * @param trackMillidegrees the ground track; null if not reported
   */
  public record Surface(
      CompactPosition.Half position, double knots, @Nullable Integer trackMillidegrees)
      implements Content {}

  /**
   * An airborne velocity message.
   *
   * @param knots the ground speed; NaN if it is not reported, as in an airspeed message
   * @param trackDegrees the ground track, from 0 to below 360; NaN if not reported
   * @param climbFpm the vertical rate; null if not reported
   * @param climbGeometric whether the vertical rate is geometric rather than barometric
   * @param geometricAboveFt the geometric height minus the pressure altitude; null if not reported
   */
  public record Velocity(
      double knots,
      double trackDegrees,
      @Nullable Integer climbFpm,
      boolean climbGeometric,
      @Nullable Integer geometricAboveFt)
      implements Content {}

  /** Decodes one frame of 7 or 14 bytes. Invalid input never causes an exception. */
  public static Result read(byte[] frame) {
    if (frame.length != SHORT_FRAME_BYTES && frame.length != LONG_FRAME_BYTES) {
      return new Rejected(frame.length == 2 ? Reject.MODE_AC : Reject.LENGTH);
    }
    int format = Math.min((frame[0] & 0xff) >> 3, 24);
    if ((format >= 16 ? LONG_FRAME_BYTES : SHORT_FRAME_BYTES) != frame.length) {
      return new Rejected(Reject.LENGTH);
    }
    int overlay = Parity.overlaidValue(frame);
    int status = frame[0] & 7;
    return switch (format) {
      case EXTENDED_SQUITTER_FORMAT, SUPPLEMENTARY_SQUITTER_FORMAT ->
          overlay == 0 ? decodeSquitter(format, status, frame) : new Rejected(Reject.PARITY);
      case MILITARY_SQUITTER_FORMAT ->
          overlay == 0 && status == 0
              ? decodeSquitter(format, status, frame)
              : new Rejected(Reject.FORMAT);
      case ALL_CALL_REPLY_FORMAT -> {
        boolean interrogatorOnly = (overlay & ~0x7f) == 0;
        yield interrogatorOnly
            ? new Read(new ModeS(format, readUint24(frame, 1), -1, new Other(), null, status))
            : new Rejected(Reject.PARITY);
      }
      case 0, 4 -> new Read(new ModeS(format, overlay, -1, decodeHeight(frame), null, status));
      case 5 -> new Read(new ModeS(format, overlay, -1, decodeSquawk(frame), null, status));
      case 16, 20, 21 ->
          new Read(
              new ModeS(
                  format,
                  overlay,
                  -1,
                  format == 21 ? decodeSquawk(frame) : decodeHeight(frame),
                  format == 16 ? null : decodeCommB(frame),
                  status,
                  null,
                  StatusMessages.isAdvisoryReport(messageField(frame)) ? messageField(frame) : 0));
      case 24 -> new Read(new ModeS(format, overlay, -1, new Other(), null, status));
      default -> new Rejected(Reject.FORMAT);
    };
  }

  private static Content decodeHeight(byte[] frame) {
    return new Height(AltitudeCode.decode13Bit(altitudeOrIdentityCode(frame)));
  }

  private static Content decodeSquawk(byte[] frame) {
    return new Squawk(AltitudeCode.decodeSquawk(altitudeOrIdentityCode(frame)));
  }

  private static @Nullable Content decodeCommB(byte[] frame) {
    long messageField = messageField(frame);
    if (messageField >> 48 == 0x20) {
      String callsign = SixBit.text(messageField & ((1L << 48) - 1));
      return callsign.isEmpty() ? null : new Identification(callsign);
    }
    return TurnReport.tryDecode(messageField);
  }

  /** Returns the 56-bit message field, bits 33 to 88. */
  private static long messageField(byte[] frame) {
    long messageField = 0;
    for (int i = 4; i < 11; i++) {
      messageField = messageField << 8 | (frame[i] & 0xff);
    }
    return messageField;
  }

  /** Returns the 13-bit altitude or identity code, bits 20 to 32. */
  private static int altitudeOrIdentityCode(byte[] frame) {
    return (frame[2] & 0x1f) << 8 | (frame[3] & 0xff);
  }

  private static int readUint24(byte[] frame, int offset) {
    return (frame[offset] & 0xff) << 16
        | (frame[offset + 1] & 0xff) << 8
        | (frame[offset + 2] & 0xff);
  }

  /**
   * Decodes an extended squitter. In format 18, the control field gives the source (DO-260B
   * 2.2.3.2.1.3): 0 and 1 are ADS-B, 2 and 5 are TIS-B and multilateration, 3 is coarse TIS-B, and
   * 6 is rebroadcast ADS-B. Values 4 and 7 carry no aircraft data.
   */
  private static Result decodeSquitter(int format, int status, byte[] frame) {
    int control = format == SUPPLEMENTARY_SQUITTER_FORMAT ? status : 0;
    if (control == 3) {
      return new Rejected(Reject.COARSE_TIS_B);
    }
    long messageField = messageField(frame);
    int typeCode = (int) (messageField >> 51);
    Content content =
        control == 4 || control == 7 ? new Other() : decodeSquitterContent(typeCode, messageField);
    boolean notIcao =
        control == 1
            || control == 5
            || (control != 0 && hasNonIcaoAddressFlag(content, messageField));
    int aircraft = readUint24(frame, 1) | (notIcao ? TargetReport.NOT_ICAO : 0);
    boolean hasStatus = typeCode >= 28 || StatusMessages.isPermanentAlert(messageField);
    Integer nacp = control <= 1 ? decodeNacp(typeCode, messageField) : null;
    return new Read(
        new ModeS(
            format,
            aircraft,
            typeCode,
            content,
            null,
            status,
            nacp,
            hasStatus && control != 4 && control != 7 ? messageField : 0));
  }

  /**
   * Returns the NACp of a target state message (type code 29), or of an airborne operational status
   * message (31) from version 1 on. The result is null for all other messages.
   */
  private static @Nullable Integer decodeNacp(int typeCode, long messageField) {
    if (typeCode == 29 && (messageField >> 49 & 3) == 1) {
      return (int) (messageField >> 13 & 0xf);
    }
    if (typeCode == 31 && (messageField >> 48 & 7) == 0 && (messageField >> 13 & 7) != 0) {
      return (int) (messageField >> 8 & 0xf);
    }
    return null;
  }

  /** Returns the IMF bit, which a ground station sets if the address is not an ICAO address. */
  private static boolean hasNonIcaoAddressFlag(Content content, long messageField) {
    return switch (content) {
      case Airborne _ -> (messageField >> 48 & 1) != 0;
      case Velocity _ -> (messageField >> 47 & 1) != 0;
      case Surface _ -> (messageField >> 35 & 1) != 0;
      default -> false;
    };
  }

  private static Content decodeSquitterContent(int typeCode, long messageField) {
    if (typeCode == 0) {
      // An aircraft that has lost its position still sends its pressure altitude.
      Integer feet = AltitudeCode.decode12Bit((int) (messageField >> 36 & 0xfff));
      return feet == null ? new Other() : new Height(feet);
    }
    if (typeCode >= 1 && typeCode <= 4) {
      return new Identification(SixBit.text(messageField & (1L << 48) - 1));
    }
    if (typeCode >= 5 && typeCode <= 8) {
      boolean hasTrack = (messageField >> 43 & 1) != 0;
      int track = (int) (messageField >> 36 & 0x7f);
      double knots = VelocityDecoder.decodeGroundSpeedKnots((int) (messageField >> 44 & 0x7f));
      return new Surface(
          decodeCprFields(messageField), knots, hasTrack ? (track * 360_000 + 64) / 128 : null);
    }
    if ((typeCode >= 9 && typeCode <= 18) || (typeCode >= 20 && typeCode <= 22)) {
      boolean geometric = typeCode >= 20;
      int altitudeOrIdentityCode = (int) (messageField >> 36 & 0xfff);
      return new Airborne(
          decodeCprFields(messageField),
          AltitudeCode.decode12Bit(altitudeOrIdentityCode),
          geometric);
    }
    return typeCode == 19 ? VelocityDecoder.decodeAirborneVelocity(messageField) : new Other();
  }

  private static CompactPosition.Half decodeCprFields(long messageField) {
    return new CompactPosition.Half(
        (messageField >> 34 & 1) != 0,
        (int) (messageField >> 17 & 0x1ffff),
        (int) (messageField & 0x1ffff));
  }
}
