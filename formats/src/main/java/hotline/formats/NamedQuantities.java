package hotline.formats;

import hotline.formats.freetext.StatedHeight;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the properties whose names suggest a height or a size, so that unmapped ones can be
 * compared with the flight. A number without a unit is interpreted in every plausible unit.
 */
final class NamedQuantities {
  private static final Pattern WORD_BREAK_PATTERN =
      Pattern.compile("\\P{L}++|(?<=\\p{Ll})(?=\\p{Lu})");
  private static final Pattern HEIGHT_NAME_PATTERN =
      Pattern.compile(
          "upper|lower|ceiling|floor|altitude|height|hgt|flight ?level"
              + "|obergrenze|untergrenze|höhe|hoehe|plafond|plancher|techo|потолок|высота|tavan"
              + "|\\b(?:(?:max|min)?(?:alt|fl)(?:max|min)?|top|bottom|amsl|agl)\\b");
  private static final Pattern FLOOR_NAME_PATTERN =
      Pattern.compile("lower|floor|bottom|min|unter|plancher");
  private static final Pattern SIZE_NAME_PATTERN =
      Pattern.compile("radius|buffer|width|rayon|радиус");

  /**
   * Matches the names of properties that need no comparison: units, codes, drawing styles, and
   * limits that the parsers derive themselves.
   */
  private static final Pattern IGNORED_NAME_PATTERN =
      Pattern.compile(
          "unit|uom|code|ref|datum|mode|type|stroke|marker|icon|style|\\b(?:id|line)\\b"
              + "|^q (?:upper|lower)$|^altitude bottom$");

  private static final Pattern UNIT_IN_NAME_PATTERN =
      Pattern.compile("(?:\\b|(?<=upper|lower|max|min|alt))(ft|feet|fl|nm|km|m)(?:a?msl|agl)?\\b");
  private static final Pattern QUANTITY_PATTERN =
      Pattern.compile("(\\d{1,9}(?:[.,]\\d{1,20})?) ?(ft|feet|nm|km|m|)");
  private static final Map<String, Double> MM_PER_UNIT =
      Map.of("ft", 304.8, "feet", 304.8, "fl", 30_480.0, "m", 1e3, "km", 1e6, "nm", 1_852e3);
  private static final double MM_PER_FOOT = 304.8;
  private static final int FLIGHT_LEVEL_MAX = 660;

  /**
   * A size without a unit is read as metres or feet if it is at least this number. A smaller one is
   * read as metres, kilometres or nautical miles.
   */
  private static final int SHORT_UNIT_THRESHOLD = 100;

  private NamedQuantities() {}

  /** Returns whether the name of a property suggests a height or a size. */
  static boolean suggestsQuantity(String name) {
    String words = wordsOf(name);
    return HEIGHT_NAME_PATTERN.matcher(words).find() || SIZE_NAME_PATTERN.matcher(words).find();
  }

  /** Returns, for each property that may be a height, the heights that its value can mean. */
  static List<List<StatedHeight>> heights(List<Map.Entry<String, String>> properties) {
    List<List<StatedHeight>> found = new ArrayList<>();
    for (var property : properties) {
      String name = property.getKey();
      String value = property.getValue();
      String words = wordsOf(name);
      if (!HEIGHT_NAME_PATTERN.matcher(words).find()
          || IGNORED_NAME_PATTERN.matcher(words).find()) {
        continue;
      }
      String quote = name + " = " + value;
      Matcher quantity = QUANTITY_PATTERN.matcher(value.toLowerCase(Locale.ROOT));
      if (!quantity.matches()) {
        StatedHeight.ofLimit(value)
            .ifPresent(height ->
                found.add(List.of(new StatedHeight(quote, height.feet(), height.aboveGround()))));
      } else if (numberOf(quantity) > 0 || FLOOR_NAME_PATTERN.matcher(words).find()) {
        List<String> units =
            numberOf(quantity) <= FLIGHT_LEVEL_MAX ? List.of("ft", "m", "fl") : List.of("ft", "m");
        found.add(
            interpretationsMm(words, quantity, units).stream()
                .map(mm -> new StatedHeight(quote, mm / MM_PER_FOOT, words.endsWith("agl")))
                .toList());
      }
    }
    return found;
  }

  /**
   * Finds a property that suggests a larger area than the item's geometry, and returns it as {@code
   * name = value}.
   *
   * @param radiusMm the radius that is applied to the item's points and lines, or 0 for a polygon
   * @param sizeMm the largest radius that is consistent with the geometry
   */
  static Optional<String> findLargerSize(
      List<Map.Entry<String, String>> properties, long radiusMm, long sizeMm) {
    for (var property : properties) {
      String words = wordsOf(property.getKey());
      Matcher quantity = QUANTITY_PATTERN.matcher(property.getValue().toLowerCase(Locale.ROOT));
      if (SIZE_NAME_PATTERN.matcher(words).find()
          && !IGNORED_NAME_PATTERN.matcher(words).find()
          && quantity.matches()) {
        List<Double> readings =
            interpretationsMm(
                words,
                quantity,
                numberOf(quantity) < SHORT_UNIT_THRESHOLD
                    ? List.of("m", "km", "nm")
                    : List.of("m", "ft"));
        // A buffer extends beyond the geometry, so only the applied radius can cover it.
        long allowedMm = words.contains("buffer") ? radiusMm : sizeMm;
        if (readings.stream().noneMatch(mm -> Math.abs(mm - (double) radiusMm) < 1)
            && readings.stream().anyMatch(mm -> mm > (double) allowedMm)) {
          return Optional.of(property.getKey() + " = " + property.getValue());
        }
      }
    }
    return Optional.empty();
  }

  private static String wordsOf(String name) {
    return WORD_BREAK_PATTERN.matcher(name).replaceAll(" ").toLowerCase(Locale.ROOT).strip();
  }

  private static double numberOf(Matcher quantity) {
    return Double.parseDouble(quantity.group(1).replace(',', '.'));
  }

  private static List<Double> interpretationsMm(
      String words, Matcher quantity, List<String> usualUnits) {
    Matcher named = UNIT_IN_NAME_PATTERN.matcher(words);
    List<String> units =
        !quantity.group(2).isEmpty()
            ? List.of(quantity.group(2))
            : named.find() ? List.of(named.group(1)) : usualUnits;
    return units.stream()
        .map(unit -> numberOf(quantity) * MM_PER_UNIT.getOrDefault(unit, 0.0))
        .toList();
  }
}
