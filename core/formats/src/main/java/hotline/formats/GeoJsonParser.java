package hotline.formats;

import hotline.airspace.typed.TypedNumber;
import hotline.formats.freetext.StatedHeight;
import hotline.formats.schedule.Schedule;
import hotline.text.BadInput;
import hotline.text.DisclosureWords;
import hotline.text.Sentence;
import hotline.text.json.JsonMappers;
import java.math.BigDecimal;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Parses GeoJSON (RFC 7946, RFC 8142, and the {@code crs} member of the 2008 specification),
 * including the layers, circles and periods of EUROCAE ED-318. Only one feature is held in memory
 * at a time.
 */
final class GeoJsonParser {
  private static final JsonMapper JSON_MAPPER =
      JsonMappers.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(
              JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS,
              JsonReadFeature.ALLOW_TRAILING_COMMA,
              JsonReadFeature.ALLOW_JAVA_COMMENTS)
          .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();
  private static final Pattern WGS84_CRS_NAME_PATTERN =
      Pattern.compile("(?i)(.*[:/])?(CRS:?84H?|EPSG[:/]([\\d.]*[:/])?(4326|4979))");
  static final String ED318_PERIODS_PROPERTY_NAME = "limitedApplicability";
  private static final Set<String> FEATURE_MEMBERS = Set.of("type", "geometry", "properties");
  private static final int ALTITUDE_LENGTH_MAX = 64;
  private static final int PERIODS_PER_ZONE_MAX = 400;

  /**
   * The units and height references that openAIP exports encode as numbers, keyed by member name
   * and code. Such an export is recognised by its property {@code icaoClass}.
   */
  private static final Map<String, String> OPENAIP_UNITS_AND_DATUMS_BY_CODE =
      Map.of(
          "unit0",
          "m",
          "unit1",
          "ft",
          "unit6",
          "FL",
          "referenceDatum0",
          "AGL",
          "referenceDatum1",
          "AMSL",
          "referenceDatum2",
          "STD");

  private final ItemLimitedReader reader;
  private final JsonParser jsonParser;
  private final Consumer<AirspaceItem> itemConsumer;
  private Optional<String> memberThatMentionsBroad = Optional.empty();

  private GeoJsonParser(
      ItemLimitedReader reader, JsonParser jsonParser, Consumer<AirspaceItem> itemConsumer) {
    this.reader = reader;
    this.jsonParser = jsonParser;
    this.itemConsumer = itemConsumer;
  }

  /** Reads all features, and returns a member of their collection that mentions "broad". */
  static Optional<String> read(ItemLimitedReader reader, Consumer<AirspaceItem> itemConsumer) {
    try (JsonParser jsonParser = JSON_MAPPER.createParser(reader)) {
      var parser = new GeoJsonParser(reader, jsonParser, itemConsumer);
      parser.readTopLevelValues();
      return parser.memberThatMentionsBroad;
    }
  }

  private void readTopLevelValues() {
    try {
      while (jsonParser.nextToken() != null) {
        if (jsonParser.hasToken(JsonToken.START_ARRAY)) {
          readFeatures();
        } else {
          readTopLevelObject();
        }
      }
    } catch (JacksonException e) {
      var at =
          e.getLocation() == null || e.getLocation().getLineNr() < 1
              ? jsonParser.currentLocation()
              : e.getLocation();
      throw new BadInput("import.malformed", at.getLineNr(), at.getColumnNr(), "JSON");
    }
  }

  /** Reads a top-level object: a collection, a feature or a bare geometry. */
  private void readTopLevelObject() {
    int lineNumber = beginObject();
    ObjectNode members = JSON_MAPPER.createObjectNode();
    boolean isCollection = false;
    while (jsonParser.nextToken() != JsonToken.END_OBJECT) {
      String name = jsonParser.currentName();
      if (jsonParser.nextToken() == JsonToken.START_ARRAY
          && (name.equals("features") || name.equals("items") || name.equals("UASZoneList"))) {
        readFeatures();
        isCollection = true;
      } else {
        members.set(name, jsonParser.<JsonNode>readValueAsTree());
      }
    }
    requireWgs84(members);
    if (!isCollection) {
      readFeature(Ed269Converter.toEd318Feature(members), lineNumber);
    } else if (memberThatMentionsBroad.isEmpty()) {
      memberThatMentionsBroad = findMemberThatMentionsBroad(members);
    }
  }

  /** Searches the members of a collection or a feature, other than the feature's own content. */
  private static Optional<String> findMemberThatMentionsBroad(JsonNode object) {
    return object.properties().stream()
        .filter(each -> !FEATURE_MEMBERS.contains(each.getKey()) || !object.has("geometry"))
        .filter(each -> DisclosureWords.mayAskForBroad(each.getKey(), each.getValue().toString()))
        .map(each -> AirspaceItem.truncate(each.getKey() + " = " + each.getValue()))
        .findFirst();
  }

  private void readFeatures() {
    while (jsonParser.nextToken() != JsonToken.END_ARRAY) {
      int lineNumber = beginObject();
      JsonNode next = jsonParser.readValueAsTree();
      readFeature(Ed269Converter.toEd318Feature(next), lineNumber);
    }
  }

  /** Verifies that a JSON object starts here, begins a new item, and returns its line number. */
  private int beginObject() {
    var at = jsonParser.currentTokenLocation();
    if (!jsonParser.hasToken(JsonToken.START_OBJECT)) {
      throw new BadInput("import.malformed", at.getLineNr(), at.getColumnNr(), "GeoJSON");
    }
    reader.beginItem(at.getLineNr());
    return at.getLineNr();
  }

  private static void requireWgs84(JsonNode object) {
    if (object.hasNonNull("crs")) {
      JsonNode crs = object.path("crs");
      JsonNode code = crs.at("/properties/code");
      String name =
          code.isMissingNode()
              ? toText(crs.isObject() ? crs.at("/properties/name") : crs)
              : toText(crs.path("type")) + ":" + toText(code);
      if (!WGS84_CRS_NAME_PATTERN.matcher(name).matches()) {
        throw new BadInput(
            "import.crs", name.isEmpty() ? AirspaceItem.truncate(crs.toString()) : name);
      }
    }
  }

  /**
   * Reads a GeoJSON feature. An ED-318 drone zone with several periods of activity produces one
   * item for each period.
   */
  private void readFeature(JsonNode feature, int lineNumber) {
    JsonNode periods =
        feature.path("properties") instanceof ObjectNode featureProperties
            ? featureProperties.remove(ED318_PERIODS_PROPERTY_NAME)
            : null;
    AirspaceItem base = new AirspaceItem(lineNumber);
    base.textThatMentionsBroad = findMemberThatMentionsBroad(feature).orElse(null);
    addFlattenedProperties("", propertiesOf(feature), base);
    // JSON-FG and GeoJSON-T store times in members of the feature, outside its properties.
    List.of("time", "when")
        .forEach(name -> scanNestedValues(name, feature.path(name), false, base));
    // FAA data marks an unlimited ceiling in UPPER_CODE, and puts a dummy value in UPPER_VAL.
    if (base.properties.getOrDefault("UPPER_CODE", "").startsWith("UNL")) {
      base.putProperty("UPPER_VAL", "UNL");
    }
    base.runParsingStep(() -> {
      requireWgs84(feature);
      readGeometry(feature.has("geometry") ? feature.path("geometry") : feature, Map.of(), base);
    });
    if (periods == null || periods.isEmpty()) {
      itemConsumer.accept(base);
      return;
    }
    if (periods.size() > PERIODS_PER_ZONE_MAX) {
      throw new BadInput("import.item-too-large", lineNumber);
    }
    for (JsonNode period : periods.isArray() ? periods : List.of(periods)) {
      AirspaceItem item = base.copy();
      // The schedule is ignored if the zone's text mentions times, which may lie outside the
      // scheduled hours. The whole period is then declared.
      item.schedule =
          readSchedule(period.path("schedule"))
              .filter(_ -> base.statedTimes.isEmpty())
              .orElse(null);
      addFlattenedProperties("", period, item);
      if (!period.path("schedule").isEmpty() && item.schedule == null) {
        item.notes.add(
            Sentence.of(
                "import.note.schedule", AirspaceItem.truncate(period.path("schedule").toString())));
      }
      itemConsumer.accept(item);
    }
  }

  /**
   * Returns a feature's properties. In openAIP's plain JSON, they are the members of the object
   * other than {@code geometry}.
   */
  private static JsonNode propertiesOf(JsonNode feature) {
    return feature instanceof ObjectNode object
            && object.has("geometry")
            && !object.has("properties")
            && !toText(object.path("type")).equals("Feature")
        ? object.objectNode().setAll(object).without("geometry")
        : feature.path("properties");
  }

  /**
   * Converts the daily periods of an ED-318 or ED-269 zone to a schedule. Returns empty unless the
   * days and times of every period are understood.
   */
  private static Optional<Schedule> readSchedule(JsonNode dailyPeriods) {
    return Schedule.parse(
        dailyPeriods
            .valueStream()
            .map(dailyPeriod ->
                dailyPeriod
                        .path("day")
                        .valueStream()
                        .map(day -> toText(day).replace("ANY", "DAILY"))
                        .collect(
                            Collectors.joining(
                                " ", "DAILY ".repeat(dailyPeriod.has("day") ? 0 : 1), " "))
                    + toScheduleTime(dailyPeriod, "start")
                    + "-"
                    + toScheduleTime(dailyPeriod, "end"))
            .collect(Collectors.joining(", ")));
  }

  /**
   * Converts the start or end of an ED-318 daily period to NOTAM notation, such as {@code 0700} or
   * {@code SR}. Returns {@code ?} for an unsupported time, so that the schedule fails to parse.
   */
  private static String toScheduleTime(JsonNode dailyPeriod, String startOrEnd) {
    String time =
        toText(dailyPeriod.path(startOrEnd + "Time"))
            + toText(dailyPeriod.path(startOrEnd + "Event"));
    return time.matches("S[RS]|(\\d\\d:\\d\\d(:00)?|23:59:59)(\\.0+)?Z")
        ? time.replaceFirst("^(\\d\\d):(\\d\\d).*", "$1$2")
        : "?";
  }

  /** Adds an object's properties to the item, joining nested names with dots. */
  private static void addFlattenedProperties(String prefix, JsonNode object, AirspaceItem item) {
    Map<String, String> unitsAndDatumsByCode =
        object.has("icaoClass") ? OPENAIP_UNITS_AND_DATUMS_BY_CODE : Map.of();
    for (var property : object.properties()) {
      JsonNode node = property.getValue();
      if (node.isObject() && !node.has("value")) {
        addFlattenedProperties(AirspaceItem.truncate(prefix + property.getKey() + "."), node, item);
      } else {
        if (!property.getKey().equals("schedule") || node.isString()) {
          scanNestedValues(property.getKey(), node, false, item);
        }
        item.putProperty(
            prefix + property.getKey(),
            node.isObject() ? formatValueWithUnit(node, unitsAndDatumsByCode) : toText(node));
      }
    }
  }

  /**
   * Scans every string in a JSON value for heights, sizes and times, including the strings in
   * nested arrays and objects. A value inside an array cannot be mapped to a field of the flight,
   * so it is also passed to {@link AirspaceItem#collectIfHeightOrSize}.
   */
  private static void scanNestedValues(
      String name, JsonNode node, boolean isInArray, AirspaceItem item) {
    if (node.isString()) {
      item.scanPropertyValue(name, node.asString());
    }
    if (isInArray && node.isValueNode()) {
      item.collectIfHeightOrSize(name, toText(node));
    }
    if (node.isArray()) {
      node.forEach(child -> scanNestedValues(name, child, true, item));
    }
    for (var member : node.properties()) {
      String path = AirspaceItem.truncate(name + "." + member.getKey());
      scanNestedValues(path, member.getValue(), isInArray, item);
    }
  }

  /**
   * Formats an object with a value, a unit and a height reference, as in {@code 500 ft AGL}. An
   * unknown numeric code for the unit or reference is written with a leading {@code #}, so that the
   * height later fails to parse.
   */
  private static String formatValueWithUnit(
      JsonNode node, Map<String, String> unitsAndDatumsByCode) {
    return Stream.of("unit", "uom", "units", "referenceDatum", "reference")
        .map(name ->
            node.path(name).isNumber()
                ? unitsAndDatumsByCode.getOrDefault(name + node.path(name), "#" + node.path(name))
                : toText(node.path(name)))
        .filter(word -> !word.isEmpty())
        .collect(Collectors.joining(" ", toText(node.path("value")) + " ", ""));
  }

  /**
   * Returns a JSON value as text. A decimal number is written so that its point cannot later be
   * mistaken for a thousands separator.
   */
  private static String toText(JsonNode node) {
    if (node.isDouble() && Double.isFinite(node.doubleValue())) {
      return AirspaceItem.truncate(TypedNumber.write(BigDecimal.valueOf(node.doubleValue())));
    }
    // ED-318 gives a name as an array of translations, of which the first is used.
    JsonNode single = node.isArray() ? node.path(0).path("text") : node;
    return single.isValueNode() && !single.isNull() ? AirspaceItem.truncate(single.asString()) : "";
  }

  private static void readGeometry(
      JsonNode geometry, Map<String, String> inheritedProperties, AirspaceItem item) {
    requireWgs84(geometry);
    Map<String, String> properties = withVerticalLimitsAndRadius(geometry, inheritedProperties);
    String type = toText(geometry.path("type"));
    JsonNode coordinates = geometry.path("coordinates");
    var altitudes = new DoubleSummaryStatistics();
    collectAltitudes(coordinates, altitudes);
    if (altitudes.getCount() > 0) {
      item.statedHeights.add(StatedHeight.ofMetres(altitudes.getMax()));
      item.statedHeights.add(StatedHeight.ofMetres(altitudes.getMin()));
    }
    for (JsonNode part : type.startsWith("Multi") ? coordinates : List.of(coordinates)) {
      switch (type.replace("Multi", "")) {
        case "Point" ->
            item.shapes.add(
                parseShape(Shape.Kind.POINT, JSON_MAPPER.createArrayNode().add(part), properties));
        case "LineString" -> item.shapes.add(parseShape(Shape.Kind.LINE, part, properties));
        case "Polygon" -> {
          List<Shape> rings =
              part.valueStream()
                  .map(ring -> parseShape(Shape.Kind.RING, ring, properties))
                  .toList();
          PolygonConverter.addPolygon(rings, item);
        }
        case "GeometryCollection" ->
            geometry.path("geometries").forEach(each -> readGeometry(each, properties, item));
        default -> throw new BadInput("import.no-geometry");
      }
    }
  }

  /**
   * Collects the positive altitudes of a geometry's coordinates. Zero is ignored, because GIS
   * programs write it when the altitude is unknown.
   */
  private static void collectAltitudes(JsonNode coordinates, DoubleSummaryStatistics altitudes) {
    if (coordinates.path(0).isArray()) {
      coordinates.forEach(each -> collectAltitudes(each, altitudes));
      return;
    }
    JsonNode altitude = coordinates.path(2);
    // Some programs write numbers as strings. Their length is checked before they are converted,
    // because the JSON parser limits only the length of true numbers.
    if (altitude.isString() && altitude.asString().length() > ALTITUDE_LENGTH_MAX) {
      throw new BadInput("import.coordinates");
    }
    double metres = altitude.asDouble(0);
    if (metres > 0) {
      altitudes.accept(metres);
    }
  }

  /**
   * Returns the inherited properties, plus the ED-318 vertical limits and radius of a geometry.
   * Values without a unit are in metres.
   */
  private static Map<String, String> withVerticalLimitsAndRadius(
      JsonNode geometry, Map<String, String> inheritedProperties) {
    Map<String, String> properties = new HashMap<>(inheritedProperties);
    JsonNode layer = geometry.path("layer");
    String unit = layer.hasNonNull("uom") ? toText(layer.path("uom")) : "m";
    for (String lowerOrUpper : List.of("lower", "upper")) {
      if (layer.hasNonNull(lowerOrUpper)) {
        properties.put(
            "layer." + lowerOrUpper,
            String.join(
                " ",
                toText(layer.path(lowerOrUpper)),
                unit,
                toText(layer.path(lowerOrUpper + "Reference"))));
      }
    }
    if (geometry.path("extent").hasNonNull("radius")) {
      properties.put("extent.radius", toText(geometry.at("/extent/radius")) + " m");
    }
    return Map.copyOf(properties);
  }

  private static Shape parseShape(
      Shape.Kind kind, JsonNode positions, Map<String, String> properties) {
    double[] lngLat = new double[2 * positions.size()];
    for (int i = 0; i < lngLat.length; i++) {
      JsonNode number = positions.path(i / 2).path(i % 2);
      if (!number.isNumber()
          && !(number.isString() && number.asString().matches("-?\\d{1,3}(\\.\\d{1,20})?"))) {
        throw new BadInput("import.coordinates");
      }
      lngLat[i] =
          number.isNumber()
              ? number.numberValue().doubleValue()
              : Double.parseDouble(number.asString());
    }
    return new Shape(kind, lngLat, 0, properties);
  }
}
