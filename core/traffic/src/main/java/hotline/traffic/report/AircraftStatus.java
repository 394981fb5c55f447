package hotline.traffic.report;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an aircraft says about its own condition. It is not authenticated.
 *
 * @param emergency its emergency; null if the report does not say
 * @param advisoryAgeUs how long before the report a resolution advisory of its collision avoidance
 *     system was last active; {@link #ADVISORY_VALID_US} if it has ended, and null if the report
 *     does not say
 */
public record AircraftStatus(@Nullable Emergency emergency, @Nullable Long advisoryAgeUs) {
  /** The status of a report that says nothing. */
  public static final AircraftStatus UNKNOWN = new AircraftStatus(null, null);

  /** How long a resolution advisory counts after it was reported. */
  public static final long ADVISORY_VALID_US = 20_000_000;

  /** The emergencies. The first seven are in the order of their codes in ADS-B. */
  public enum Emergency {
    NONE,
    /** A general emergency, or the code 7700. */
    GENERAL,
    MEDICAL,
    MINIMUM_FUEL,
    /** A failure of the radio, or the code 7600. */
    RADIO_FAILURE,
    /** Unlawful interference, or the code 7500. */
    INTERFERENCE,
    DOWNED,
    /** The code 7400, by which an uncrewed aircraft reports the loss of its control link. */
    LOST_LINK;

    /** Returns the emergency status of ADS-B that has the given code, or null if there is none. */
    public static @Nullable Emergency ofCode(int code) {
      return code >= 0 && code < 7 ? List.of(values()).get(code) : null;
    }

    /** Returns the emergency that a squawk declares. */
    public static Emergency ofSquawk(@Nullable String squawk) {
      return switch (squawk) {
        case "7400" -> LOST_LINK;
        case "7500" -> INTERFERENCE;
        case "7600" -> RADIO_FAILURE;
        case "7700" -> GENERAL;
        case null, default -> NONE;
      };
    }
  }

  /**
   * Returns the {@link #advisoryAgeUs} for a report of the given age in the 56-bit layout of the
   * Mode S register 3,0. Bits 9 to 15 and bit 28 give an advisory, and bit 27 says that it has
   * ended.
   */
  public static long advisoryAgeOf(long register, long ageUs) {
    boolean isActive =
        ((register >> 41 & 0x7f) != 0 || (register >> 28 & 1) != 0) && (register >> 29 & 1) == 0;
    return isActive ? ageUs : ADVISORY_VALID_US;
  }
}
