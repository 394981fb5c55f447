package hotline.traffic.modes;

import hotline.traffic.report.AircraftStatus;

/** Decodes the {@link ModeS#statusField} of a frame. Its first byte tells what it contains. */
final class StatusMessages {
  /** The register 3,0 in a reply. */
  private static final int ADVISORY_REPORT = 0x30;

  // The type codes 28 and 31 of an extended squitter, each followed by its subtype.
  private static final int EMERGENCY_STATUS = 28 << 3 | 1;
  private static final int ADVISORY_BROADCAST = 28 << 3 | 2;
  private static final int AIRBORNE_STATUS = 31 << 3;
  private static final int SURFACE_STATUS = 31 << 3 | 1;

  private StatusMessages() {}

  /**
   * Returns whether a reply contains the register 3,0. A reply does not name its register, so the
   * reserved bits and codes must fit too. Bits 21 and 22 give the layout: that of TCAS reserves
   * bits 16 to 20 and the threat type 3, whereas the later systems, such as ACAS X, use them.
   */
  static boolean isAdvisoryReport(long field) {
    long layout = field >> 34 & 3;
    return field >> 48 == ADVISORY_REPORT
        && (layout == 0 ? (field >> 36 & 0x1f) == 0 && (field >> 26 & 3) != 3 : layout != 3);
  }

  /** Returns whether a message is an airborne position whose surveillance status is "emergency". */
  static boolean isPermanentAlert(long field) {
    long typeCode = field >> 51;
    return typeCode >= 9 && typeCode <= 22 && typeCode != 19 && (field >> 49 & 3) == 1;
  }

  /** Returns the ADS-B version that a message states or implies, or else the given one. */
  static int versionOf(long field, int known) {
    if (field >> 48 == AIRBORNE_STATUS || field >> 48 == SURFACE_STATUS) {
      return (int) (field >> 13 & 7);
    }
    // The subtype 1 of the target state message exists from version 2 on.
    return field >> 49 == (29 << 2 | 1) ? Math.max(2, known) : known;
  }

  /** Returns the squawk of an emergency status, or 0 if the message has none. */
  static int squawkOf(long field) {
    return field >> 48 == EMERGENCY_STATUS
        ? AltitudeCode.decodeSquawk((int) (field >> 32 & 0x1fff))
        : 0;
  }

  static AircraftStatus statusOf(long field, int version) {
    return switch ((int) (field >> 48)) {
      case EMERGENCY_STATUS ->
          new AircraftStatus(
              AircraftStatus.Emergency.ofCode((int) (field >> 45 & 7), version), null);
      case ADVISORY_REPORT, ADVISORY_BROADCAST ->
          new AircraftStatus(null, AircraftStatus.advisoryAgeOf(field, 0));
      case AIRBORNE_STATUS ->
          new AircraftStatus(null, versionOf(field, 0) > 0 && (field >> 29 & 7) == 1 ? 0L : null);
      default -> AircraftStatus.UNKNOWN;
    };
  }
}
