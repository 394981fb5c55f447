package hotline.node.config;

import static hotline.node.base.SettingChecks.require;

import hotline.airspace.Minima;
import hotline.airspace.conformance.Tolerance;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedDuration;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses the values of settings. Every error message begins with the setting's key. */
final class SettingValues {
  /**
   * Matches a distance such as 1.125nm. Release 0.1.0 read the full stop as a decimal point, and
   * stored settings must keep that meaning.
   */
  private static final Pattern LEGACY_DECIMAL_MILES_PATTERN =
      Pattern.compile("(?i)^\\d{1,3}\\.\\d{3}(?=nm,)");

  private SettingValues() {}

  static <E extends Enum<E>> E parseEnum(String settingKey, String text, E[] constants) {
    List<String> names =
        Stream.of(constants)
            .map(each -> each.name().toLowerCase(Locale.ROOT).replace('_', '-'))
            .toList();
    int found = names.indexOf(text.toLowerCase(Locale.ROOT));
    String others = String.join(", ", names.subList(0, names.size() - 1));
    require(
        found >= 0,
        settingKey + ": “" + text + "” is not one of " + others + " or " + names.getLast());
    return constants[found];
  }

  /** Parses a whole number from 0 to 9999 in the given unit, which is {@code s} or {@code ft}. */
  static int parseWholeNumber(String settingKey, String text, String unit) {
    return parseQuantities(
        settingKey,
        text,
        "100" + unit,
        parts -> {
          double value =
              unit.equals("s")
                  ? TypedDuration.us(parts[0]) / 1e6
                  : (double) TypedDistance.feet(parts[0]);
          require(
              value >= 0 && value < 10_000 && value % 1 == 0, "Give a whole number up to 9999.");
          return (int) value;
        });
  }

  static Minima parseMinima(String settingKey, String text) {
    return parseQuantities(settingKey, text, "5nm,800ft", SettingValues::parseMinima);
  }

  private static Minima parseMinima(String[] parts) {
    long feet = TypedDistance.feet(parts[1]);
    require(feet < 100_000, "Give less than 100000 ft.");
    return new Minima(TypedDistance.mm(parts[0]), feet);
  }

  static Tolerance parseTolerance(String settingKey, String text) {
    return parseQuantities(
        settingKey,
        text,
        "0.2nm,200ft,30s",
        parts -> {
          Minima lengths = parseMinima(parts);
          long durationUs = Math.min(86_400_000_000L, TypedDuration.us(parts[2]));
          require(durationUs > 0, "Give more than 0 s.");
          return new Tolerance(lengths.horizontalMm(), lengths.verticalFeet(), durationUs);
        });
  }

  /** Parses a space-separated list of addresses. */
  static List<URI> parseUris(String settingKey, String text) {
    try {
      return Stream.of(text.strip().split(" +", -1)).map(URI::create).toList();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(settingKey + ": not an address: " + text, e);
    }
  }

  /**
   * Splits a setting's value into quantities, such as {@code 5nm,800ft}, and passes them to the
   * parser. The value must have as many quantities as {@code example}. A comma or semicolon counts
   * as a separator only if it follows a unit.
   */
  private static <T> T parseQuantities(
      String settingKey, String text, String example, Function<String[], T> parser) {
    String[] parts =
        LEGACY_DECIMAL_MILES_PATTERN
            .matcher(text)
            .replaceFirst("$0\\0")
            .split("(?<=\\p{L}) *[,;]", -1);
    String hint = settingKey + ": expected a value like " + example + ", not “" + text + "”";
    require(parts.length == example.split(",", -1).length, hint);
    try {
      return parser.apply(parts);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(hint + ": " + e.getMessage(), e);
    }
  }
}
