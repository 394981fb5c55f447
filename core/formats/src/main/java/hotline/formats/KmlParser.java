package hotline.formats;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedPosition;
import hotline.formats.freetext.StatedHeight;
import hotline.text.BadInput;
import hotline.text.DisclosureWords;
import hotline.text.Sentence;
import hotline.text.XmlFiles;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/**
 * Parses the placemarks of a KML file (OGC 07-147r2). DTDs, entities and links are never followed.
 */
final class KmlParser {
  private static final Pattern COMMA_WITH_SPACES_PATTERN = Pattern.compile(" ?, ?");
  private static final Pattern WHITESPACE_PATTERN = Pattern.compile("\\s+");
  private static final Pattern COORDINATE_NUMBER_PATTERN =
      Pattern.compile("[-+]?\\d{1,9}(\\.\\d{0,40})?([eE][-+]?\\d{1,3})?");
  private static final Pattern VERTICAL_LIMIT_IN_DESCRIPTION_PATTERN =
      Pattern.compile(
          "(?im)(?:^|>) {0,40}((?:upper|lower)[ _]?limit|(?:min|max)_?alt|floor|ceiling)"
              + "(?::?</t[dh]>\\s{0,40}<td[^<>]{0,200}>|:(?:</b>)?)([^<\\n]++)");

  /**
   * Matches a label followed by a number in a placemark's description, either as a row of an HTML
   * table or as a line such as {@code Radius: 500}.
   */
  private static final Pattern LABEL_AND_NUMBER_IN_DESCRIPTION_PATTERN =
      Pattern.compile(
          "(?im)(?:^|>)([^<>\\n:=]{1,40}+)(?::?</t[dh]>\\s{0,40}<td[^<>]{0,200}>|[:=](?:</b>)?)"
              + " {0,9}(\\d[\\d.,]{0,12}) {0,9}(?=<|$)");

  private final ItemLimitedReader reader;
  private final XMLStreamReader xmlReader;
  private final Consumer<AirspaceItem> itemConsumer;
  private final BoundedXmlEvents events = new BoundedXmlEvents();

  /**
   * An XML element inside a placemark.
   *
   * @param name the value of the element's {@code name} attribute, or null if it has none
   */
  private record Element(String tag, @Nullable String name, String text, List<Element> children) {
    List<Element> findDescendants(String wantedTag) {
      List<Element> found = new ArrayList<>();
      children.forEach(child ->
          found.addAll(
              child.tag.equals(wantedTag) ? List.of(child) : child.findDescendants(wantedTag)));
      return found;
    }

    String childText(String childTag) {
      return children.stream()
          .filter(each -> each.tag.equals(childTag))
          .map(Element::fullText)
          .findFirst()
          .orElse("");
    }

    /**
     * Returns the element's text, followed by the text of its descendants. Descendants occur if a
     * description contains unescaped HTML.
     */
    String fullText() {
      return children.isEmpty()
          ? text
          : children.stream()
              .map(Element::fullText)
              .collect(Collectors.joining("\n", text + "\n", ""));
    }
  }

  private KmlParser(
      ItemLimitedReader reader, XMLStreamReader xmlReader, Consumer<AirspaceItem> itemConsumer) {
    this.reader = reader;
    this.xmlReader = xmlReader;
    this.itemConsumer = itemConsumer;
  }

  static void read(ItemLimitedReader reader, Consumer<AirspaceItem> itemConsumer) {
    XmlFiles.parse(
        reader,
        xml -> new KmlParser(reader, xml, itemConsumer).readContainer(null, List.of(), null));
  }

  /**
   * Reads a container element, such as a folder. The placemarks in it inherit the container's time
   * span, the highest height in its name or description, and a mention of "broad".
   */
  private void readContainer(
      @Nullable Element inheritedTimeSpan,
      List<StatedHeight> inheritedHeights,
      @Nullable String inheritedMention)
      throws XMLStreamException {
    Element span = inheritedTimeSpan;
    List<StatedHeight> heights = inheritedHeights;
    String mention = inheritedMention;
    while (xmlReader.hasNext() && nextEvent() != XMLStreamConstants.END_ELEMENT) {
      int line = xmlReader.getLocation().getLineNumber();
      reader.beginItem(line);
      if (xmlReader.isStartElement()) {
        switch (currentTagName()) {
          case "TimeSpan" -> span = readElement();
          case "name", "description", "ExtendedData" -> {
            String text = readElement().fullText();
            heights = highestHeightOf(heights, text);
            mention =
                DisclosureWords.mentionsBroad(text) ? AirspaceItem.truncate(text.strip()) : mention;
          }
          case "Placemark" -> {
            AirspaceItem item = placemarkToItem(readElement(), span, line);
            item.kmlFolderHeights = heights;
            if (mention != null) {
              item.textThatMentionsBroad = mention;
            }
            itemConsumer.accept(item);
          }
          case "NetworkLink" -> {
            AirspaceItem link = placemarkToItem(readElement(), null, line);
            link.error = Sentence.of("import.link");
            itemConsumer.accept(link);
          }
          default -> readContainer(span, heights, mention);
        }
      }
    }
  }

  /**
   * Returns a list that holds only the highest of the given heights and those in a text. The list
   * is empty if there are no heights.
   */
  private static List<StatedHeight> highestHeightOf(List<StatedHeight> heights, String text) {
    return Stream.concat(heights.stream(), StatedHeight.findAll(text).stream())
        .max(Comparator.comparingDouble(StatedHeight::feet))
        .stream()
        .toList();
  }

  /**
   * Advances to the next XML event. The JDK's parser keeps every distinct element and attribute
   * name in memory, so this method limits their number.
   */
  private int nextEvent() throws XMLStreamException {
    return events.next(xmlReader);
  }

  private String currentTagName() {
    return BoundedXmlEvents.tagName(xmlReader);
  }

  private Element readElement() throws XMLStreamException {
    String tag = currentTagName();
    String name = xmlReader.getAttributeValue(null, "name");
    StringBuilder content = new StringBuilder();
    List<Element> children = new ArrayList<>();
    while (nextEvent() != XMLStreamConstants.END_ELEMENT) {
      if (xmlReader.isStartElement()) {
        children.add(readElement());
      } else if (xmlReader.isCharacters()) {
        content.append(xmlReader.getText());
      }
    }
    return new Element(tag, name, content.toString().strip(), List.copyOf(children));
  }

  private static AirspaceItem placemarkToItem(
      Element placemarkElement, @Nullable Element inheritedTimeSpan, int lineNumber) {
    AirspaceItem item = new AirspaceItem(lineNumber);
    addProperty("name", placemarkElement.childText("name"), item);
    Element span =
        placemarkElement.children().stream()
            .filter(each -> each.tag().equals("TimeSpan"))
            .findFirst()
            .orElse(inheritedTimeSpan);
    if (span != null) {
      item.putProperty("TimeSpan.begin", span.childText("begin"));
      item.putProperty("TimeSpan.end", span.childText("end"));
    }
    placemarkElement
        .findDescendants("Data")
        .forEach(data -> addProperty(String.valueOf(data.name()), data.childText("value"), item));
    placemarkElement
        .findDescendants("SimpleData")
        .forEach(data -> addProperty(String.valueOf(data.name()), data.text(), item));
    placemarkElement.findDescendants("ExtendedData").stream()
        .flatMap(data -> data.children().stream())
        .filter(child -> !child.tag().matches("Data|SchemaData"))
        .forEach(child -> scanCustomExtendedData(child, item));
    String description = placemarkElement.childText("description");
    addVerticalLimitsFromDescription(description, item);
    LABEL_AND_NUMBER_IN_DESCRIPTION_PATTERN
        .matcher(description)
        .results()
        .forEach(row -> item.collectIfHeightOrSize(row.group(1), row.group(2)));
    item.scanFreeText(description);
    item.scanFreeText(placemarkElement.childText("Snippet"));
    item.scanFreeText(placemarkElement.childText("snippet"));
    for (String tag : List.of("Track", "Model", "TimeStamp", "altitudeOffset")) {
      if (!placemarkElement.findDescendants(tag).isEmpty()) {
        item.warnings.add(Sentence.of("import.not-understood", "<" + tag + ">"));
      }
    }
    item.runParsingStep(() -> addGeometry(placemarkElement, item));
    return item;
  }

  /**
   * Adds a property to an item. If the item already has a height or size of that name, the
   * overwritten value is retained so that it can still be checked against the flight.
   */
  private static void addProperty(String name, String value, AirspaceItem item) {
    if (item.properties.containsKey(name)) {
      item.collectIfHeightOrSize(name, item.properties.getOrDefault(name, ""));
    }
    item.putProperty(name, value);
    item.scanPropertyValue(name, value);
  }

  /**
   * Scans {@code ExtendedData} in a publisher's own XML namespace for heights, sizes and times. The
   * values are checked against the flight, but do not become properties of the item.
   */
  private static void scanCustomExtendedData(Element data, AirspaceItem item) {
    item.scanPropertyValue(data.tag(), data.text());
    item.collectIfHeightOrSize(data.tag(), data.text());
    data.children().forEach(child -> scanCustomExtendedData(child, item));
  }

  /**
   * Extracts the floor and ceiling from a placemark's description, where aeronautical publications
   * and ArcGIS state them as lines of text or in a table. Conflicting values are concatenated, so
   * that none of them is mistaken for the limit of the whole placemark.
   */
  private static void addVerticalLimitsFromDescription(String html, AirspaceItem item) {
    VERTICAL_LIMIT_IN_DESCRIPTION_PATTERN
        .matcher(html)
        .results()
        .forEach(limit -> {
          String name =
              limit.group(1).matches("(?i)(lower|min|floor).*")
                  ? "description.lower"
                  : "description.upper";
          String value = limit.group(2).strip();
          String before = item.properties.getOrDefault(name, value);
          item.putProperty(name, before.equals(value) ? value : before + "; " + value);
        });
  }

  private static void addGeometry(Element placemarkElement, AirspaceItem item) {
    var altitudes = new DoubleSummaryStatistics();
    for (Element polygon : placemarkElement.findDescendants("Polygon")) {
      PolygonConverter.addPolygon(
          polygon.findDescendants("LinearRing").stream()
              .map(ring -> parseShape(Shape.Kind.RING, ring, altitudes))
              .toList(),
          item);
    }
    ringsOutsidePolygons(placemarkElement)
        .forEach(ring -> item.shapes.add(parseShape(Shape.Kind.RING, ring, altitudes)));
    // Solids are drawn with vertical walls, which have no area on the ground.
    if (!item.shapes.stream().allMatch(KmlParser::isVerticalWall)) {
      item.shapes.removeIf(KmlParser::isVerticalWall);
    }
    var lineAltitudes = new DoubleSummaryStatistics();
    placemarkElement
        .findDescendants("LineString")
        .forEach(line -> item.shapes.add(parseShape(Shape.Kind.LINE, line, lineAltitudes)));
    altitudes.combine(lineAltitudes);
    if (item.shapes.isEmpty()) {
      placemarkElement
          .findDescendants("Point")
          .forEach(point -> item.shapes.add(parseShape(Shape.Kind.POINT, point, altitudes)));
    } else if (!placemarkElement.findDescendants("Point").isEmpty()) {
      item.notes.add(Sentence.of("import.note.label-point"));
      warnIfPointIsFarFromShapes(placemarkElement.findDescendants("Point"), item);
      if (lineAltitudes.getCount() > 0) {
        addAltitudesOfWaypoints(placemarkElement.findDescendants("Point"), item);
      }
    }
    addVerticalLimitsFromAltitudes(placemarkElement, altitudes, lineAltitudes, item);
  }

  /** Records the highest of the points that accompany a line, which may be its waypoints. */
  private static void addAltitudesOfWaypoints(List<Element> points, AirspaceItem item) {
    var altitudes = new DoubleSummaryStatistics();
    points.forEach(point -> parseShape(Shape.Kind.POINT, point, altitudes));
    if (altitudes.getMax() > 0) {
      boolean isAboveGround = points.getFirst().childText("altitudeMode").startsWith("relativeTo");
      item.possibleHeights.add(statedAltitude(altitudes.getMax(), isAboveGround));
    }
  }

  private static Stream<Element> ringsOutsidePolygons(Element parent) {
    return parent.children().stream()
        .filter(child -> !child.tag().equals("Polygon"))
        .flatMap(child ->
            child.tag().equals("LinearRing") ? Stream.of(child) : ringsOutsidePolygons(child));
  }

  /** Adds a warning if a point is too far from the item's shapes to be the position of a label. */
  private static void warnIfPointIsFarFromShapes(List<Element> points, AirspaceItem item) {
    List<Position> box = item.extremePoints();
    long diagonalMm = box.getFirst().distanceMm(box.getLast());
    for (Element point : points) {
      Position at =
          parseShape(Shape.Kind.POINT, point, new DoubleSummaryStatistics()).positions().getFirst();
      if (box.stream().anyMatch(corner -> corner.distanceMm(at) > diagonalMm * 11 / 10)) {
        item.warnings.add(
            Sentence.of("import.not-understood", "<Point> " + TypedPosition.readable(at)));
        return;
      }
    }
  }

  /**
   * Derives a floor and a ceiling from the altitudes of a placemark's coordinates, provided that
   * all its geometries have the same {@code altitudeMode}. A line is taken to be flown, so its
   * altitudes are compared with the flight in any mode.
   */
  private static void addVerticalLimitsFromAltitudes(
      Element placemarkElement,
      DoubleSummaryStatistics altitudes,
      DoubleSummaryStatistics lineAltitudes,
      AirspaceItem item) {
    List<String> modes =
        Stream.concat(
                ringsOutsidePolygons(placemarkElement)
                    .filter(ring -> !ring.childText("altitudeMode").isEmpty()),
                Stream.of("Polygon", "LineString", "Point")
                    .filter(tag ->
                        !tag.equals("Point")
                            || placemarkElement.findDescendants("Polygon").isEmpty())
                    .flatMap(tag -> placemarkElement.findDescendants(tag).stream()))
            .map(part -> part.childText("altitudeMode"))
            .distinct()
            .toList();
    String reference =
        modes.size() == 1
            ? Map.of("absolute", " m AMSL", "relativeToGround", " m AGL").get(modes.getFirst())
            : null;
    // GIS programs write zero when the altitude is unknown.
    boolean allAltitudesZero = altitudes.getMin() == 0 && altitudes.getMax() == 0;
    if (altitudes.getCount() == 0 || allAltitudesZero) {
      return;
    }
    boolean isAboveGround = modes.stream().anyMatch(mode -> mode.startsWith("relativeTo"));
    if (lineAltitudes.getCount() > 0 && reference != null) {
      item.lowestFlownAltitudeM = (long) Math.floor(lineAltitudes.getMin());
      item.statedHeights.add(statedAltitude(lineAltitudes.getMin(), isAboveGround));
    }
    if (reference == null) {
      // The geometries have no common altitudeMode, so the highest altitude cannot serve as the
      // ceiling. It is recorded only to warn if it lies outside the flight's floor and ceiling.
      if (modes.contains("absolute") || isAboveGround || lineAltitudes.getMax() > 0) {
        item.statedHeights.add(statedAltitude(altitudes.getMax(), isAboveGround));
      }
      if (lineAltitudes.getCount() > 0 && lineAltitudes.getMin() > 0) {
        item.statedHeights.add(statedAltitude(lineAltitudes.getMin(), isAboveGround));
      }
      return;
    }
    item.putProperty("altitude.top", (long) Math.ceil(altitudes.getMax()) + reference);
    if (placemarkElement.findDescendants("extrude").stream()
        .anyMatch(each -> each.text().matches("1|true"))) {
      item.putProperty("altitude.bottom", "GND");
    } else if (altitudes.getMin() < altitudes.getMax()
        && placemarkElement.findDescendants("Polygon").size() != 1) {
      // A single sloping polygon is a top surface or follows the terrain, so it does not define a
      // floor.
      item.putProperty("altitude.bottom", (long) Math.floor(altitudes.getMin()) + reference);
    }
  }

  private static StatedHeight statedAltitude(double metres, boolean isAboveGround) {
    StatedHeight height = StatedHeight.ofMetres(metres);
    return isAboveGround ? new StatedHeight(height.text() + " AGL", height.feet(), true) : height;
  }

  private static boolean isVerticalWall(Shape ring) {
    return ring.positions().stream().distinct().limit(3).count() < 3;
  }

  private static Shape parseShape(
      Shape.Kind kind, Element geometry, DoubleSummaryStatistics altitudes) {
    String spaced = WHITESPACE_PATTERN.matcher(geometry.childText("coordinates")).replaceAll(" ");
    String[] tuples =
        COMMA_WITH_SPACES_PATTERN
            .matcher(spaced)
            .replaceAll(",")
            .split(" ", Shape.CORNERS_PER_SHAPE_MAX + 1);
    Shape.requireCornerCountWithinLimit(tuples.length);
    double[] lngLat = new double[2 * tuples.length];
    for (int i = 0; i < tuples.length; i++) {
      String[] numbers = tuples[i].split(",", 3);
      if (numbers.length < 2
          || !Stream.of(numbers).allMatch(COORDINATE_NUMBER_PATTERN.asMatchPredicate())) {
        throw new BadInput("import.coordinates");
      }
      lngLat[2 * i] = Double.parseDouble(numbers[0]);
      lngLat[2 * i + 1] = Double.parseDouble(numbers[1]);
      if (numbers.length == 3) {
        altitudes.accept(Double.parseDouble(numbers[2]));
      }
    }
    return new Shape(kind, lngLat, 0, Map.of());
  }
}
