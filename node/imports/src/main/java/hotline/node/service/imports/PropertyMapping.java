package hotline.node.service.imports;

import hotline.airspace.typed.TypedDistance;
import hotline.api.query.ImportApi;
import hotline.formats.AirspaceItem;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps the properties of an imported file to the fields of a notice. See {@link
 * ImportApi.ImportQuery}.
 */
final class PropertyMapping {
  /**
   * For each field of a notice, the property names under which files commonly store it. The names
   * are in lower case, without punctuation, and separated by spaces. The first name that an
   * imported item has is used.
   */
  private static final Map<String, String> COMMON_PROPERTY_NAMES =
      Map.of(
          "category", "category cat mission activity type class ay ac",
          "label", "label callsign name an number title designator identifier ident id",
          "radius", "extentradius radius",
          "floor",
              "layerlower floor lower lowerlimit lowerlimitaltitude lowerceiling lowerlevel"
                  + " loweralt loweraltitude lowerval valdistverlower base bottom minalt altmin"
                  + " minaltitude minheight al f qlower descriptionlower altitudebottom",
          "ceiling",
              "layerupper ceiling upper upperlimit upperlimitaltitude upperceiling upperlevel"
                  + " upperalt upperaltitude upperval valdistverupper top maxalt altmax maxaltitude"
                  + " maxheight ah g qupper descriptionupper altitudetop",
          "start",
              "start startdatetime starttime timestart startdate begin begintime validfrom"
                  + " effectivestart from timespanbegin b",
          "end",
              "end enddatetime endtime timeend enddate validto validuntil effectiveend until to"
                  + " timespanend c");

  private static final List<String> UNIT_SUFFIXES =
      List.of(
          "", "ft", "m", "fl", "nm", "km", "utc", "ftamsl", "ftmsl", "ftagl", "mamsl", "mmsl",
          "magl");
  private static final Pattern WORD_BREAK_PATTERN =
      Pattern.compile("\\P{L}+|(?<=\\p{Ll})(?=\\p{Lu})");
  private static final Set<String> LENGTH_UNITS =
      Set.of("ft", "feet", "m", "metres", "meters", "fl", "nm", "km");
  private static final Set<String> HEIGHT_REFERENCES = Set.of("amsl", "msl", "agl");
  private static final Pattern TIME_WITHOUT_ZONE_PATTERN =
      Pattern.compile("(.*[T ])?\\d[\\d:.]{3,}");
  private static final Pattern BARE_NUMBER_PATTERN = Pattern.compile("[-−+]?[\\d.,' ]+");
  private static final Pattern LENGTH_WITH_UNIT_PATTERN =
      Pattern.compile("(?i)[-−+]?[\\d.,' ]+(ft|feet|m|metres|meters)");

  private final Map<String, String> settings;
  private final Map<String, List<String>> propertiesByNormalisedName = new HashMap<>();
  private final Map<String, List<String>> defaultPropertiesByField = new HashMap<>();

  /** The unit at the end of each property's name, such as {@code ft} for {@code LOWERFT}. */
  private final Map<String, String> unitSuffixByProperty = new HashMap<>();

  PropertyMapping(Map<String, String> settings, Set<String> propertyNames) {
    this.settings = settings;
    propertyNames.forEach(name ->
        propertiesByNormalisedName
            .computeIfAbsent(normalisePropertyName(name), _ -> new ArrayList<>())
            .add(name));
    COMMON_PROPERTY_NAMES.forEach((field, nameStems) ->
        defaultPropertiesByField.put(field, findPropertiesMatchingStems(nameStems.split(" ", -1))));
  }

  /**
   * Checks the import settings, and throws {@code BadInput} if a setting is unknown or names a
   * property that the file does not have.
   */
  static void validateSettings(Map<String, String> settings, Set<String> propertyNames) {
    settings.forEach((key, value) -> {
      if (!ImportApi.ALL_SETTING_NAMES.contains(key)
          || !AirspaceItem.truncate(value).equals(value)) {
        throw new BadInput(
            "import.unknown-setting", AirspaceItem.truncate(key), ImportApi.ALL_SETTING_NAMES);
      }
      if (key.equals(ImportApi.HORIZON_SETTING_NAME)) {
        ItemPeriods.parseHorizonUs(value);
      }
      if (COMMON_PROPERTY_NAMES.containsKey(key)
          && !value.equals(ImportApi.NO_PROPERTY)
          && !propertyNames.contains(value)) {
        throw new BadInput("import.unknown-property", value, propertyNames);
      }
    });
  }

  private List<String> findPropertiesMatchingStems(String[] nameStems) {
    List<String> found = new ArrayList<>();
    for (String stem : nameStems) {
      // A one-letter name matches only with punctuation: "F)" is a NOTAM field, but a column named
      // "f" is not.
      for (String unit : stem.length() > 2 ? UNIT_SUFFIXES : List.of("")) {
        for (String name : propertiesByNormalisedName.getOrDefault(stem + unit, List.of())) {
          if (name.length() > 1) {
            found.add(name);
            unitSuffixByProperty.put(name, unit.replaceFirst("a?msl|agl", " $0"));
          }
        }
      }
    }
    return found;
  }

  private static String normalisePropertyName(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}0-9]", "");
  }

  /**
   * Returns the properties of the imported file that match a notice field by name, and are used
   * unless the officer chooses another.
   */
  List<String> defaultProperties(String field) {
    return defaultPropertiesByField.getOrDefault(field, List.of());
  }

  /** Returns the choice for new flights; see {@link ImportApi.ImportQuery#isBroad}. */
  @Nullable Boolean isBroad() {
    return ImportApi.ImportQuery.isBroad(settings);
  }

  /** Returns the highest ground as the officer typed it, without a reference; empty if unset. */
  String ground() {
    return setting("ground").replaceFirst("(?i) A?MSL$", "");
  }

  OptionalLong groundMm() {
    return ground().isEmpty() ? OptionalLong.empty() : OptionalLong.of(TypedDistance.mm(ground()));
  }

  String setting(String key) {
    return settings.getOrDefault(key, "");
  }

  private Stream<String> candidatePropertyNames(String field, Map<String, String> properties) {
    return (setting(field).isEmpty()
            ? defaultProperties(field).stream()
            : Stream.of(setting(field)))
        .filter(name -> !properties.getOrDefault(name, "").matches("(?i)|NA|N/A|NULL|NONE|NAN|-"));
  }

  /**
   * Returns the value of a notice field for an imported item. The result is empty if the file has
   * no value and the officer has set no default.
   */
  String fieldValue(String field, Map<String, String> properties) {
    return candidatePropertyNames(field, properties)
        .findFirst()
        .map(name ->
            switch (field) {
              case "floor", "ceiling", "radius" ->
                  appendUnitAndHeightReference(field, name, properties);
              case "start", "end" ->
                  appendTimeZone(prependDateToTime(field, name, properties), properties);
              default -> properties.get(name);
            })
        .orElse(setting(field + ImportApi.DEFAULT_SETTING_SUFFIX));
  }

  /**
   * Returns the flight category of an imported item. A property that is named "category", or that
   * the officer has chosen, is always used. Another property, such as "type" or "class", is used
   * only if its value is a category in the terms.
   */
  String resolveCategory(Map<String, String> properties, List<String> definedCategories) {
    for (String name : candidatePropertyNames("category", properties).toList()) {
      String value = properties.getOrDefault(name, "").toLowerCase(Locale.ROOT);
      if (definedCategories.contains(value)
          || normalisePropertyName(name).equals("category")
          || !setting("category").isEmpty()) {
        return value;
      }
    }
    String fallback = setting("category" + ImportApi.DEFAULT_SETTING_SUFFIX);
    return fallback.isEmpty() && definedCategories.size() == 1
        ? definedCategories.getFirst()
        : fallback;
  }

  /** Prepends the date to a time of day, because tables often store them in separate columns. */
  private String prependDateToTime(
      String field, String propertyName, Map<String, String> properties) {
    String value = properties.getOrDefault(propertyName, "");
    return relatedPropertyValue(List.of(field), List.of("date", "day"), properties)
        .filter(_ -> value.matches("\\d\\d?:.*|\\d{4}Z?"))
        .map(day -> day + " " + value)
        .orElse(value);
  }

  /**
   * Appends the time zone to a time if the file has the zone in a separate column. The zone is then
   * parsed, or rejected, together with the time.
   */
  private String appendTimeZone(String time, Map<String, String> properties) {
    return relatedPropertyValue(
            List.of(""), List.of("timezone", "tz", "tzid", "utcoffset"), properties)
        .filter(zone ->
            !zone.matches("(?i)(Etc/)?(UTC|GMT)|Z|0")
                && TIME_WITHOUT_ZONE_PATTERN.matcher(time).matches())
        .map(zone -> time + " " + zone)
        .orElse(time);
  }

  private Optional<String> findLastKeywordInPropertyName(
      String propertyName, Set<String> keywords) {
    return WORD_BREAK_PATTERN
        .splitAsStream(propertyName + " " + unitSuffixByProperty.getOrDefault(propertyName, ""))
        .map(PropertyMapping::normalisePropertyName)
        .filter(keywords::contains)
        .reduce((_, last) -> last);
  }

  /**
   * Completes a bare number with a unit and a height reference. These come from the property's
   * name, from related properties, or from the officer's settings.
   */
  private String appendUnitAndHeightReference(
      String field, String propertyName, Map<String, String> properties) {
    String value = properties.getOrDefault(propertyName, "");
    boolean isHeight = !field.equals("radius");
    String side = field.equals("floor") ? "lower" : "upper";
    List<String> nameStems =
        isHeight
            ? List.of(
                normalisePropertyName(propertyName),
                field,
                side,
                side + "limit",
                "distver" + side,
                "alt",
                "altitude",
                "height",
                "vertical",
                "")
            : List.of(normalisePropertyName(propertyName));
    if (BARE_NUMBER_PATTERN.matcher(value).matches()) {
      value +=
          " "
              + findLastKeywordInPropertyName(propertyName, LENGTH_UNITS)
                  .or(() ->
                      relatedPropertyValue(
                          nameStems, List.of("unit", "units", "uom", "uomdimensions"), properties))
                  // A property named just "unit" applies to a radius only if it is NM or km.
                  // Any other unit may belong to the heights instead.
                  .or(() ->
                      relatedPropertyValue(List.of(""), List.of("unit", "units", "uom"), properties)
                          .filter(unit -> unit.matches("(?i)NM|km")))
                  .orElse(setting(isHeight ? "height-unit" : "radius-unit"));
    }
    if (isHeight && LENGTH_WITH_UNIT_PATTERN.matcher(value).matches()) {
      // Omit the last, empty stem: a property named just "datum" or "ref" usually does not describe
      // heights.
      value +=
          " "
              + findLastKeywordInPropertyName(propertyName, HEIGHT_REFERENCES)
                  .or(() ->
                      relatedPropertyValue(
                          nameStems.subList(0, nameStems.size() - 1),
                          List.of(
                              "reference", "ref", "altref", "verticalreference", "datum", "code"),
                          properties))
                  .or(() ->
                      relatedPropertyValue(
                              nameStems.subList(0, nameStems.size() - 1),
                              List.of("type", "mode"),
                              properties)
                          .filter(type -> HEIGHT_REFERENCES.contains(normalisePropertyName(type))))
                  .orElse(setting("height-reference"));
    }
    return value.strip();
  }

  private Optional<String> relatedPropertyValue(
      List<String> nameStems, List<String> nameAffixes, Map<String, String> properties) {
    return nameStems.stream()
        .flatMap(stem -> nameAffixes.stream().flatMap(word -> Stream.of(stem + word, word + stem)))
        .flatMap(name -> propertiesByNormalisedName.getOrDefault(name, List.of()).stream())
        .map(name -> properties.getOrDefault(name, ""))
        .filter(value -> !value.isEmpty())
        .findFirst();
  }
}
