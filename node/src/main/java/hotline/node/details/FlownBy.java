package hotline.node.details;

import hotline.text.BadInput;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The identifiers of an own notice's aircraft, each optional. Never committed to or sent.
 *
 * @param callsign as it is transmitted: 2 to 8 letters and digits
 * @param address transponder address, six hex digits in small letters
 * @param squawk four octal digits; none that many aircraft have at once
 * @param track a track of this node, by an officer's hand
 */
public record FlownBy(
    @Nullable String callsign,
    @Nullable String address,
    @Nullable String squawk,
    @Nullable String track) {
  /** Not known. */
  public static final FlownBy UNKNOWN = new FlownBy(null, null, null, null);

  /** Codes that say something of a flight, or nothing, but never which one it is. */
  private static final Set<String> SHARED =
      Set.of("0000", "1000", "1200", "2000", "7000", "7500", "7600", "7700", "7777");

  private static final Pattern CALLSIGN = Pattern.compile("[A-Z0-9]{2,8}");
  private static final Pattern ADDRESS = Pattern.compile("[0-9a-f]{6}");
  private static final Pattern SQUAWK = Pattern.compile("[0-7]{4}");
  private static final int TRACK_MAX = 64;

  public FlownBy {
    require(callsign == null || CALLSIGN.matcher(callsign).matches(), "conformance.wrong.callsign");
    require(address == null || ADDRESS.matcher(address).matches(), "conformance.wrong.address");
    require(
        squawk == null || (SQUAWK.matcher(squawk).matches() && !SHARED.contains(squawk)),
        "conformance.wrong.squawk");
    require(
        track == null
            || (!track.isEmpty()
                && track.length() <= TRACK_MAX
                && track.chars().allMatch(each -> each > ' ' && each < 127)),
        "conformance.wrong.track");
  }

  private static void require(boolean holds, String key) {
    if (!holds) {
      throw new BadInput(key);
    }
  }

  /** From typed text: spaces left out, letters as they are transmitted. */
  public static FlownBy typed(
      @Nullable String callsign,
      @Nullable String address,
      @Nullable String squawk,
      @Nullable String track) {
    return new FlownBy(
        upper(callsign),
        lower(address),
        bare(squawk),
        track == null || track.isBlank() ? null : track.strip());
  }

  /** The call sign that a private label is, if it is one. */
  public static Optional<String> callsign(String label) {
    String text = upper(label);
    return text != null && CALLSIGN.matcher(text).matches() ? Optional.of(text) : Optional.empty();
  }

  private static @Nullable String upper(@Nullable String typed) {
    String bare = bare(typed);
    return bare == null ? null : bare.toUpperCase(Locale.ROOT);
  }

  private static @Nullable String lower(@Nullable String typed) {
    String bare = bare(typed);
    return bare == null ? null : bare.toLowerCase(Locale.ROOT);
  }

  private static @Nullable String bare(@Nullable String typed) {
    return typed == null || typed.isBlank() ? null : typed.replace(" ", "");
  }
}
