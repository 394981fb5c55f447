package hotline.airspace.typed;

import hotline.airspace.Position;
import hotline.text.BadInput;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a position relative to a named point: either the name alone, or a true bearing and a
 * distance in either order, such as {@code 124° 11.0 NM from ZUE} or {@code 11 NM at 124 from ZUE}.
 * A bearing has three digits, 000 to 360; magnetic bearings are rejected. The position is computed
 * along the geodesic on the ellipsoid.
 */
public final class TypedBearing {
  private static final String BEARING_REGEX =
      "(?<degrees>\\d{3}) ?°?(?: ?(?<north>TRUE|MAG(?:NETIC)?|[TM]))?";
  private static final String DISTANCE_REGEX = "(?<distance>\\d[\\d.,]{0,13} ?(?:NM|KM|M|FT))";
  private static final String FROM_POINT_REGEX = " (?:FROM|OF) (?<name>.+)";

  /**
   * The separator between a bearing and a distance. A comma between two digits is a decimal mark
   * and not a separator, as in 124,5 NM.
   */
  private static final String SEPARATOR_REGEX = "(?: ?/ ?|,? |(?<!\\d),)";

  private static final List<Pattern> BEARING_DISTANCE_PATTERNS =
      List.of(
          Pattern.compile(BEARING_REGEX + SEPARATOR_REGEX + DISTANCE_REGEX + FROM_POINT_REGEX),
          Pattern.compile(
              DISTANCE_REGEX
                  + SEPARATOR_REGEX
                  + "(?:AT |ON )?"
                  + BEARING_REGEX
                  + FROM_POINT_REGEX));
  private static final Pattern FROM_KEYWORD_PATTERN = Pattern.compile(" (?:FROM|OF) ");
  private static final Pattern ACCENT_PATTERN = Pattern.compile("\\p{M}");
  private static final int FULL_TURN_DEGREES = 360;
  private static final long DISTANCE_MAX_MM = 1_852_000_000L;

  private TypedBearing() {}

  /**
   * Returns whether the text appears to give a position relative to a named point, because it
   * contains the word "from" or "of".
   */
  public static boolean looksLike(String text) {
    return FROM_KEYWORD_PATTERN.matcher(Typed.plain(text)).find();
  }

  /**
   * Parses a bearing and distance from a named point.
   *
   * @param points the known points by name; names are matched case-insensitively
   */
  public static Typed<Position> read(String text, Map<String, Position> points) {
    return Typed.of(() -> parsePosition(text, List.copyOf(points.entrySet())));
  }

  static Position parsePosition(String text, List<Map.Entry<String, Position>> points) {
    String plain = TextNormaliser.normaliseValue(text);
    Matcher form =
        BEARING_DISTANCE_PATTERNS.stream()
            .map(each -> each.matcher(plain))
            .filter(Matcher::matches)
            .findFirst()
            .orElseThrow(() -> new BadInput("input.bearing"));
    if (form.group("north") != null && form.group("north").startsWith("M")) {
      throw new BadInput("input.bearing-magnetic");
    }
    int degrees = Integer.parseInt(form.group("degrees"));
    long mm = TypedDistance.mm(form.group("distance"));
    if (degrees > FULL_TURN_DEGREES || mm > DISTANCE_MAX_MM) {
      throw new BadInput("input.bearing");
    }
    return findNamedPoint(form.group("name"), points)
        .orElseThrow(() -> unknownPointError(points))
        .toward(degrees % FULL_TURN_DEGREES * 1_000L, mm);
  }

  /** Returns the point with the given name, ignoring case and accents. */
  static Optional<Position> findNamedPoint(String name, List<Map.Entry<String, Position>> points) {
    String wanted = withoutAccents(name);
    List<Position> found =
        points.stream()
            .filter(point -> withoutAccents(point.getKey()).equals(wanted))
            .map(Map.Entry::getValue)
            .distinct()
            .toList();
    if (found.size() > 1) {
      throw TypedPosition.ambiguousPositionError(name, found);
    }
    Optional<Position> agreed = found.stream().findFirst();
    return points instanceof NamedPoints named ? named.find(name, agreed) : agreed;
  }

  static BadInput unknownPointError(List<Map.Entry<String, Position>> points) {
    List<String> names = points.stream().map(Map.Entry::getKey).sorted().limit(8).toList();
    if (points instanceof NamedPoints) {
      return names.isEmpty()
          ? new BadInput("input.name-unknown")
          : new BadInput("input.place-unknown", String.join(", ", names));
    }
    return names.isEmpty()
        ? new BadInput("input.position")
        : new BadInput("input.point-unknown", String.join(", ", names));
  }

  static String withoutAccents(String name) {
    return ACCENT_PATTERN
        .matcher(Normalizer.normalize(TextNormaliser.normalise(name), Normalizer.Form.NFD))
        .replaceAll("");
  }
}
