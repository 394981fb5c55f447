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
 * Finds the properties of an imported item whose names suggest a height or a size. The import uses
 * them to warn if a property that was not mapped to a field of the flight describes more airspace
 * than the flight covers. A number without a unit is interpreted in every plausible unit.
 */
final class HeightAndSizeProperties {
  /** Matches the boundary between two words of a property name in snake_case or camelCase. */
  private static final Pattern NAME_WORD_BOUNDARY_PATTERN =
      Pattern.compile("\\P{L}++|(?<=\\p{Ll})(?=\\p{Lu})");

  private static final Pattern HEIGHT_PROPERTY_NAME_PATTERN =
      Pattern.compile(
          "upper|lower|ceiling|floor|altitude|height|hgt|flight ?level"
              + "|obergrenze|untergrenze|höhe|hoehe|plafond|plancher|techo|потолок|высота|tavan"
              + "|\\b(?:(?:max|min)?(?:alt|fl)(?:max|min)?|top|bottom|amsl|agl)\\b");
  private static final Pattern FLOOR_PROPERTY_NAME_PATTERN =
      Pattern.compile("lower|floor|bottom|min|unter|plancher");
  private static final Pattern SIZE_PROPERTY_NAME_PATTERN =
      Pattern.compile("radius|buffer|width|rayon|радиус");

  /**
   * Matches the names of properties that are not checked as heights or sizes: units, codes, drawing
   * styles, and vertical limits that the parsers derive themselves.
   */
  private static final Pattern IGNORED_PROPERTY_NAME_PATTERN =
      Pattern.compile(
          "unit|uom|code|ref|datum|mode|type|stroke|marker|icon|style|\\b(?:id|line)\\b"
              + "|^q (?:upper|lower)$|^altitude bottom$");

  private static final Pattern UNIT_IN_PROPERTY_NAME_PATTERN =
      Pattern.compile("(?:\\b|(?<=upper|lower|max|min|alt))(ft|feet|fl|nm|km|m)(?:a?msl|agl)?\\b");
  private static final Pattern NUMBER_WITH_OPTIONAL_UNIT_PATTERN =
      Pattern.compile("(\\d{1,9}(?:[.,]\\d{1,20})?) ?(ft|feet|nm|km|m|)");
  private static final Map<String, Double> MM_PER_UNIT =
      Map.of("ft", 304.8, "feet", 304.8, "fl", 30_480.0, "m", 1e3, "km", 1e6, "nm", 1_852e3);
  private static final double MM_PER_FOOT = 304.8;
  private static final int FLIGHT_LEVEL_MAX = 660;

  /**
   * The smallest size without a unit that may be in feet. From this number upwards, a size is read
   * as metres or feet; below it, as metres, kilometres or nautical miles.
   */
  private static final int UNITLESS_SIZE_IN_FEET_MIN = 100;

  private HeightAndSizeProperties() {}

  /** Returns whether the name of a property suggests a height or a size. */
  static boolean suggestsHeightOrSize(String propertyName) {
    String nameWords = splitIntoLowerCaseWords(propertyName);
    return HEIGHT_PROPERTY_NAME_PATTERN.matcher(nameWords).find()
        || SIZE_PROPERTY_NAME_PATTERN.matcher(nameWords).find();
  }

  /** Returns, for each property that may be a height, the heights that its value can mean. */
  static List<List<StatedHeight>> findHeightInterpretations(
      List<Map.Entry<String, String>> properties) {
    List<List<StatedHeight>> found = new ArrayList<>();
    for (var property : properties) {
      String propertyName = property.getKey();
      String value = property.getValue();
      String nameWords = splitIntoLowerCaseWords(propertyName);
      if (!HEIGHT_PROPERTY_NAME_PATTERN.matcher(nameWords).find()
          || IGNORED_PROPERTY_NAME_PATTERN.matcher(nameWords).find()) {
        continue;
      }
      String nameAndValue = propertyName + " = " + value;
      Matcher quantity = NUMBER_WITH_OPTIONAL_UNIT_PATTERN.matcher(value.toLowerCase(Locale.ROOT));
      if (!quantity.matches()) {
        StatedHeight.ofLimit(value)
            .ifPresent(height ->
                found.add(
                    List.of(new StatedHeight(nameAndValue, height.feet(), height.aboveGround()))));
      } else if (parseNumber(quantity) > 0
          || FLOOR_PROPERTY_NAME_PATTERN.matcher(nameWords).find()) {
        List<String> units =
            parseNumber(quantity) <= FLIGHT_LEVEL_MAX
                ? List.of("ft", "m", "fl")
                : List.of("ft", "m");
        found.add(
            possibleLengthsMm(nameWords, quantity, units).stream()
                .map(mm ->
                    new StatedHeight(nameAndValue, mm / MM_PER_FOOT, nameWords.endsWith("agl")))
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
   * @param geometryRadiusMm the largest radius that is consistent with the geometry
   */
  static Optional<String> findLargerSize(
      List<Map.Entry<String, String>> properties, long radiusMm, long geometryRadiusMm) {
    for (var property : properties) {
      String nameWords = splitIntoLowerCaseWords(property.getKey());
      Matcher quantity =
          NUMBER_WITH_OPTIONAL_UNIT_PATTERN.matcher(property.getValue().toLowerCase(Locale.ROOT));
      if (SIZE_PROPERTY_NAME_PATTERN.matcher(nameWords).find()
          && !IGNORED_PROPERTY_NAME_PATTERN.matcher(nameWords).find()
          && quantity.matches()) {
        List<Double> candidatesMm =
            possibleLengthsMm(
                nameWords,
                quantity,
                parseNumber(quantity) < UNITLESS_SIZE_IN_FEET_MIN
                    ? List.of("m", "km", "nm")
                    : List.of("m", "ft"));
        // A buffer extends beyond the geometry, so only the applied radius can cover it.
        long allowedMm = nameWords.contains("buffer") ? radiusMm : geometryRadiusMm;
        if (candidatesMm.stream().noneMatch(mm -> Math.abs(mm - (double) radiusMm) < 1)
            && candidatesMm.stream().anyMatch(mm -> mm > (double) allowedMm)) {
          return Optional.of(property.getKey() + " = " + property.getValue());
        }
      }
    }
    return Optional.empty();
  }

  private static String splitIntoLowerCaseWords(String propertyName) {
    return NAME_WORD_BOUNDARY_PATTERN
        .matcher(propertyName)
        .replaceAll(" ")
        .toLowerCase(Locale.ROOT)
        .strip();
  }

  private static double parseNumber(Matcher quantity) {
    return Double.parseDouble(quantity.group(1).replace(',', '.'));
  }

  /**
   * Converts a number to millimetres, using the unit in the property's value or name. If neither
   * states a unit, returns one result for each of the fallback units.
   */
  private static List<Double> possibleLengthsMm(
      String nameWords, Matcher quantity, List<String> fallbackUnits) {
    Matcher unitInName = UNIT_IN_PROPERTY_NAME_PATTERN.matcher(nameWords);
    List<String> units =
        !quantity.group(2).isEmpty()
            ? List.of(quantity.group(2))
            : unitInName.find() ? List.of(unitInName.group(1)) : fallbackUnits;
    return units.stream()
        .map(unit -> parseNumber(quantity) * MM_PER_UNIT.getOrDefault(unit, 0.0))
        .toList();
  }
}
