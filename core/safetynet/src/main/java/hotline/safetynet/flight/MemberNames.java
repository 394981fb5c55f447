package hotline.safetynet.flight;

import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Parses the names by which an officer identifies the further aircraft of a flight. A name is a
 * call sign, a transponder address, a discrete squawk or the ID of a track.
 */
public final class MemberNames {
  /** The maximum number of aircraft in a flight, besides its leader. */
  public static final int MEMBERS_MAX = 15;

  private static final Pattern TRACK_ID = Pattern.compile("~[0-9a-f]{6}|[!-~]+/[!-~]+");
  private static final Pattern ADDRESS = Pattern.compile("[0-9a-fA-F]{6}");
  private static final Pattern SQUAWK = Pattern.compile("[0-7]{4}");
  private static final Pattern CALLSIGN = Pattern.compile("[A-Za-z0-9]{2,8}");

  private MemberNames() {}

  /**
   * Returns the distinct names in the given texts, each of which may list several with commas.
   *
   * @throws BadInput if a name is invalid, or there are too many
   */
  public static List<String> parse(List<String> texts) {
    List<String> names = new ArrayList<>();
    for (String each : String.join(",", texts).split(",", -1)) {
      String name = each.strip();
      if (!name.isEmpty() && names.stream().noneMatch(name::equalsIgnoreCase)) {
        var _ = toIdentifiers(name);
        names.add(name);
      }
      if (names.size() > MEMBERS_MAX) {
        throw new BadInput("formation.wrong.count", MEMBERS_MAX);
      }
    }
    return List.copyOf(names);
  }

  /** Returns every identifier that a name can be. {@code ABC123} is a call sign and an address. */
  public static AircraftIdentifiers toIdentifiers(String name) {
    if (name.length() <= AircraftIdentifiers.TRACK_ID_LENGTH_MAX
        && TRACK_ID.matcher(name).matches()) {
      return new AircraftIdentifiers(null, null, null, name);
    }
    if (!CALLSIGN.matcher(name).matches()) {
      throw new BadInput("formation.wrong.name");
    }
    return new AircraftIdentifiers(
        name.toUpperCase(Locale.ROOT),
        null,
        SQUAWK.matcher(name).matches() ? name : null,
        ADDRESS.matcher(name).matches() ? name.toLowerCase(Locale.ROOT) : null);
  }

  /** Returns whether a name lasts only as long as its track, after which it may be used again. */
  public static boolean isTrackNumber(String name) {
    return name.contains("/");
  }

  /** Returns whether a name is valid, and can identify an aircraft for longer than one track. */
  public static boolean isLasting(String name) {
    return CALLSIGN.matcher(name).matches()
        && (!SQUAWK.matcher(name).matches() || AircraftIdentifiers.isDiscrete(name));
  }
}
