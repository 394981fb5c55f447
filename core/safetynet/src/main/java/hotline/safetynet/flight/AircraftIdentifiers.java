package hotline.safetynet.flight;

import hotline.text.BadInput;
import hotline.traffic.report.AircraftStatus.Emergency;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The optional identifiers of the aircraft that flies one of this party's notices. They are
 * private, and are neither part of a commitment nor sent to other parties.
 *
 * @param callsign the call sign as transmitted: 2 to 8 letters and digits
 * @param address the transponder address: six lower-case hexadecimal digits
 * @param squawk four octal digits; codes shared by many aircraft are not allowed
 * @param track the ID of a track on this node that an officer assigned manually
 */
public record AircraftIdentifiers(
    @Nullable String callsign,
    @Nullable String address,
    @Nullable String squawk,
    @Nullable String track) {
  /** The value used when no identifier of the aircraft is known. */
  public static final AircraftIdentifiers UNKNOWN = new AircraftIdentifiers(null, null, null, null);

  /** Emergency, conspicuity and default squawks, which do not identify one aircraft. */
  private static final Set<String> NON_DISCRETE_SQUAWKS =
      Set.of("0000", "1000", "1200", "2000", "7000", "7500", "7600", "7700", "7777");

  private static final Pattern CALLSIGN_PATTERN = Pattern.compile("[A-Z0-9]{2,8}");
  private static final Pattern TRANSPONDER_ADDRESS_PATTERN = Pattern.compile("[0-9a-f]{6}");
  private static final Pattern SQUAWK_PATTERN = Pattern.compile("[0-7]{4}");
  static final int TRACK_ID_LENGTH_MAX = 64;

  public AircraftIdentifiers {
    require(
        callsign == null || CALLSIGN_PATTERN.matcher(callsign).matches(),
        "conformance.wrong.callsign");
    require(
        address == null || TRANSPONDER_ADDRESS_PATTERN.matcher(address).matches(),
        "conformance.wrong.address");
    require(
        squawk == null
            || (SQUAWK_PATTERN.matcher(squawk).matches() && !NON_DISCRETE_SQUAWKS.contains(squawk)),
        "conformance.wrong.squawk");
    require(
        track == null
            || (!track.isEmpty()
                && track.length() <= TRACK_ID_LENGTH_MAX
                && track.chars().allMatch(each -> each > ' ' && each < 127)),
        "conformance.wrong.track");
  }

  private static void require(boolean condition, String messageKey) {
    if (!condition) {
      throw new BadInput(messageKey);
    }
  }

  /** Parses user input, removing spaces and normalising letter case. */
  public static AircraftIdentifiers parse(
      @Nullable String callsign,
      @Nullable String address,
      @Nullable String squawk,
      @Nullable String track) {
    return new AircraftIdentifiers(
        normaliseUpperCase(callsign),
        normaliseLowerCase(address),
        withoutSpaces(squawk),
        track == null || track.isBlank() ? null : track.strip());
  }

  /**
   * Converts the private label of a notice to a call sign, or returns empty if the label does not
   * have the form of a call sign.
   */
  public static Optional<String> callsignFromLabel(String label) {
    String text = normaliseUpperCase(label);
    return text != null && CALLSIGN_PATTERN.matcher(text).matches()
        ? Optional.of(text)
        : Optional.empty();
  }

  private static @Nullable String normaliseUpperCase(@Nullable String input) {
    String bare = withoutSpaces(input);
    return bare == null ? null : bare.toUpperCase(Locale.ROOT);
  }

  private static @Nullable String normaliseLowerCase(@Nullable String input) {
    String bare = withoutSpaces(input);
    return bare == null ? null : bare.toLowerCase(Locale.ROOT);
  }

  private static @Nullable String withoutSpaces(@Nullable String input) {
    return input == null || input.isBlank() ? null : input.replace(" ", "");
  }

  /** Returns whether a squawk can identify one aircraft. */
  static boolean isDiscrete(@Nullable String squawk) {
    return squawk != null
        && !NON_DISCRETE_SQUAWKS.contains(squawk)
        && Emergency.ofSquawk(squawk) == Emergency.NONE;
  }
}
