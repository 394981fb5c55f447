package hotline.traffic.modes;

import hotline.traffic.report.Reason;
import hotline.traffic.report.SixBit;
import hotline.traffic.report.TargetReport;
import org.jspecify.annotations.Nullable;

/**
 * One decoded Mode S frame.
 *
 * @param format downlink format, 0 to 24
 * @param aircraft transponder address: said in the frame (formats 11, 17, 18) or laid over its
 *     parity (the others: any bit error is another address, so believe one only if it is known);
 *     may have {@link TargetReport#NOT_ICAO}
 * @param typeCode of an extended squitter, 0 to 31; −1 of other formats
 * @param content its decoded content
 * @param answer the further data of an answer (formats 20, 21): a call sign (register 2,0) or a
 *     turn report (5,0); null where it is neither for sure
 * @param status the three bits after the format: capability, control field or flight status
 */
public record ModeS(
    int format, int aircraft, int typeCode, Content content, @Nullable Content answer, int status) {
  private static final int SHORT = 7;
  private static final int LONG = 14;
  private static final int SQUITTER = 17;
  private static final int SUPPLEMENTARY = 18;
  private static final int MILITARY = 19;
  private static final int ALL_CALL = 11;

  /** A frame with status 0. */
  public ModeS(int format, int aircraft, int typeCode, Content content, @Nullable Content answer) {
    this(format, aircraft, typeCode, content, answer, 0);
  }

  /** Whether the status says that the aircraft is on the ground; null if it leaves that open. */
  @Nullable Boolean onGround() {
    return switch (format) {
      case ALL_CALL, SQUITTER -> (status == 4 || status == 5) ? status == 4 : null;
      case 0, 16 -> status >= 4;
      case 4, 5, 20, 21 -> status < 4 ? status % 2 == 1 : null;
      default -> null;
    };
  }

  /** The content of a frame. */
  public sealed interface Content
      permits Other, Height, Squawk, Identification, Airborne, Surface, Velocity, TurnReport {}

  /** Nothing that is read here. */
  public record Other() implements Content {}

  /** Why a frame is not used. */
  public enum Reject implements Reason {
    /** Not 7 or 14 bytes, or a format that has the other length. */
    LENGTH,
    /** The parity does not hold. */
    PARITY,
    /** A format that is not in use. */
    FORMAT,
    /** TIS-B in its coarse format (format 18, control field 3). */
    COARSE_TIS_B,
    /** A Mode A/C reply, which names no aircraft, or a receiver's heartbeat. */
    MODE_AC,
    /** No place, height, speed or identity of a known aircraft. */
    NO_TRACK_DATA;

    @Override
    public boolean isFault() {
      return this != MODE_AC && this != NO_TRACK_DATA;
    }
  }

  /** The result of reading a frame: a message, or the reason for none. */
  public sealed interface Result {}

  /** A frame that holds. */
  public record Read(ModeS message) implements Result {}

  /** A frame that is not used. */
  public record Rejected(Reject reason) implements Result {}

  /** A pressure height; null if the aircraft does not say it. */
  public record Height(@Nullable Integer pressureFt) implements Content {}

  /** A squawk in twelve bits. */
  public record Squawk(int code) implements Content {}

  /** A call sign; empty if one of its characters means nothing. */
  public record Identification(String callsign) implements Content {}

  /**
   * A compact position in the air.
   *
   * @param position to be turned into a place by {@link CompactPosition}
   * @param heightFt feet; null if not said
   * @param geometric whether the height is geometric: above W84, not on 1013.25 hPa
   */
  public record Airborne(
      CompactPosition.Half position, @Nullable Integer heightFt, boolean geometric)
      implements Content {}

  /**
   * A compact position on the ground.
   *
   * @param position to be turned into a place by {@link CompactPosition}
   * @param knots over ground, the lower end of the code's range; NaN if not said
   * @param trackMillidegrees over ground; null if not said
   */
  public record Surface(
      CompactPosition.Half position, double knots, @Nullable Integer trackMillidegrees)
      implements Content {}

  /**
   * A velocity.
   *
   * @param knots over ground; NaN if only airspeed is said
   * @param trackDegrees over ground, 0 up to 360; NaN if not said
   * @param climbFpm null if not said
   * @param climbGeometric whether the rate is geometric
   * @param geometricAboveFt how far the geometric height is above the pressure height; null if not
   *     said
   */
  public record Velocity(
      double knots,
      double trackDegrees,
      @Nullable Integer climbFpm,
      boolean climbGeometric,
      @Nullable Integer geometricAboveFt)
      implements Content {}

  /** Reads one frame of 7 or 14 bytes. Total. */
  public static Result read(byte[] frame) {
    if (frame.length != SHORT && frame.length != LONG) {
      return new Rejected(frame.length == 2 ? Reject.MODE_AC : Reject.LENGTH);
    }
    int format = Math.min((frame[0] & 0xff) >> 3, 24);
    if ((format >= 16 ? LONG : SHORT) != frame.length) {
      return new Rejected(Reject.LENGTH);
    }
    int overlay = Parity.overlay(frame);
    int status = frame[0] & 7;
    return switch (format) {
      case SQUITTER, SUPPLEMENTARY ->
          overlay == 0 ? squitter(format, status, frame) : new Rejected(Reject.PARITY);
      case MILITARY ->
          overlay == 0 && status == 0
              ? squitter(format, status, frame)
              : new Rejected(Reject.FORMAT);
      case ALL_CALL -> {
        boolean interrogatorOnly = (overlay & ~0x7f) == 0;
        yield interrogatorOnly
            ? new Read(new ModeS(format, three(frame, 1), -1, new Other(), null, status))
            : new Rejected(Reject.PARITY);
      }
      case 0, 4, 16 -> new Read(new ModeS(format, overlay, -1, height(frame), null, status));
      case 5 -> new Read(new ModeS(format, overlay, -1, squawk(frame), null, status));
      case 20 -> new Read(new ModeS(format, overlay, -1, height(frame), answer(frame), status));
      case 21 -> new Read(new ModeS(format, overlay, -1, squawk(frame), answer(frame), status));
      case 24 -> new Read(new ModeS(format, overlay, -1, new Other(), null, status));
      default -> new Rejected(Reject.FORMAT);
    };
  }

  private static Content height(byte[] frame) {
    return new Height(AltitudeCode.thirteen(code(frame)));
  }

  private static Content squawk(byte[] frame) {
    return new Squawk(AltitudeCode.squawk(code(frame)));
  }

  private static @Nullable Content answer(byte[] frame) {
    long message = message(frame);
    if (message >> 48 == 0x20) {
      String callsign = SixBit.text(message & ((1L << 48) - 1));
      return callsign.isEmpty() ? null : new Identification(callsign);
    }
    return TurnReport.find(message);
  }

  /** Bits 33 to 88. */
  private static long message(byte[] frame) {
    long message = 0;
    for (int i = 4; i < 11; i++) {
      message = message << 8 | (frame[i] & 0xff);
    }
    return message;
  }

  /** Bits 20 to 32. */
  private static int code(byte[] frame) {
    return (frame[2] & 0x1f) << 8 | (frame[3] & 0xff);
  }

  private static int three(byte[] frame, int at) {
    return (frame[at] & 0xff) << 16 | (frame[at + 1] & 0xff) << 8 | (frame[at + 2] & 0xff);
  }

  /**
   * The control field of format 18 (DO-260B 2.2.3.2.1.3): 0 and 1 are ADS-B, 2 and 5 TIS-B and
   * multilateration, 3 coarse TIS-B, 6 rebroadcast ADS-B; 4 and 7 carry no aircraft.
   */
  private static Result squitter(int format, int status, byte[] frame) {
    int control = format == SUPPLEMENTARY ? status : 0;
    if (control == 3) {
      return new Rejected(Reject.COARSE_TIS_B);
    }
    long message = message(frame);
    int typeCode = (int) (message >> 51);
    Content content = control == 4 || control == 7 ? new Other() : content(typeCode, message);
    boolean notIcao =
        control == 1 || control == 5 || (control != 0 && hasAddressFlag(content, message));
    int aircraft = three(frame, 1) | (notIcao ? TargetReport.NOT_ICAO : 0);
    return new Read(new ModeS(format, aircraft, typeCode, content, null, status));
  }

  /** The bit (IMF) by which a ground station says that the address is not an ICAO address. */
  private static boolean hasAddressFlag(Content content, long message) {
    return switch (content) {
      case Airborne _ -> (message >> 48 & 1) != 0;
      case Velocity _ -> (message >> 47 & 1) != 0;
      case Surface _ -> (message >> 35 & 1) != 0;
      default -> false;
    };
  }

  private static Content content(int typeCode, long message) {
    if (typeCode >= 1 && typeCode <= 4) {
      return new Identification(SixBit.text(message & (1L << 48) - 1));
    }
    if (typeCode >= 5 && typeCode <= 8) {
      boolean tracked = (message >> 43 & 1) != 0;
      int track = (int) (message >> 36 & 0x7f);
      double knots = VelocityBits.movement((int) (message >> 44 & 0x7f));
      return new Surface(half(message), knots, tracked ? (track * 360_000 + 64) / 128 : null);
    }
    if ((typeCode >= 9 && typeCode <= 18) || (typeCode >= 20 && typeCode <= 22)) {
      boolean geometric = typeCode >= 20;
      int code = (int) (message >> 36 & 0xfff);
      return new Airborne(half(message), AltitudeCode.twelve(code), geometric);
    }
    return typeCode == 19 ? VelocityBits.read(message) : new Other();
  }

  private static CompactPosition.Half half(long message) {
    return new CompactPosition.Half(
        (message >> 34 & 1) != 0, (int) (message >> 17 & 0x1ffff), (int) (message & 0x1ffff));
  }
}
