package hotline.formats;

import hotline.airspace.Position;
import hotline.formats.freetext.StatedHeight;
import hotline.text.BadInput;
import hotline.text.DisclosureWords;
import hotline.text.Sentence;
import hotline.text.XmlFiles;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/** Parses the routes, tracks and waypoints of a GPX 1.0 or 1.1 file. */
final class GpxParser {
  static final long POINT_HEAP_BYTES = 128;

  static final double ELEVATION_MAX_M = 100_000;
  private static final double FEET_PER_METRE = 1 / 0.3048;
  private static final int LEVELS_MAX = 100;
  private static final int REMARK_LENGTH_MAX = 2_000;

  /** The elements in which the extensions of planning programs give a level. */
  private static final Pattern LEVEL_TAG =
      Pattern.compile("(?i)(?:cruis(?:e|ing)|planned|flight|max)?[-_]?(?:level|alt|altitude)|fl");

  private static final Pattern NUMBER =
      Pattern.compile("[-+]?(?:\\d{1,9}(?:\\.\\d{0,40})?|\\.\\d{1,40})(?:[eE][-+]?\\d{1,2})?");

  /** A path while it is being read. */
  private static final class Draft {
    final String element;
    final List<GpxPath.Point> points = new ArrayList<>();
    final SequencedSet<GpxPath.StatedLevel> levels = new LinkedHashSet<>();
    int line;
    int segmentCount;
    double highestFeet;
    @Nullable Sentence error;

    Draft(String element, int line) {
      this.element = element;
      this.line = line;
    }

    GpxPath toPath() {
      Sentence fault = error == null && points.size() < 2 ? Sentence.of("gpx.one-point") : error;
      return new GpxPath(
          line, element, List.copyOf(points), segmentCount, List.copyOf(levels), fault);
    }

    /**
     * Adds a level that the file states. Once the list is full, a level that is higher than all
     * before it replaces the last entry, and any other level is dropped.
     */
    void addLevel(List<Double> feet, boolean isRemark) {
      double top = Collections.min(feet);
      if (levels.size() >= LEVELS_MAX && top > highestFeet) {
        levels.removeLast();
      }
      if (levels.size() < LEVELS_MAX) {
        levels.add(new GpxPath.StatedLevel(feet, isRemark));
      }
      highestFeet = Math.max(highestFeet, top);
    }
  }

  final List<GpxPath> paths = new ArrayList<>();

  /** The number of waypoints that were not used, because the file has a route or a track. */
  int unusedWaypointCount;

  boolean mentionsBroad;

  private final ItemLimitedReader reader;
  private final BoundedXmlEvents events = new BoundedXmlEvents();
  private long remainingHeapBytes;

  /** Reads a file, or throws {@link BadInput} if it is malformed, empty or too large. */
  GpxParser(ItemLimitedReader reader, long heapBytesMax) {
    this.reader = reader;
    remainingHeapBytes = heapBytesMax;
    var waypoints = new Draft("wpt", 1);
    XmlFiles.parse(reader, xml -> readChildren(xml, waypoints));
    if (!paths.isEmpty()) {
      unusedWaypointCount = waypoints.points.size();
    } else if (waypoints.points.isEmpty() && waypoints.error == null) {
      throw new BadInput("gpx.empty");
    } else {
      paths.add(waypoints.toPath());
    }
  }

  /** Reads to the end of the present element, and returns its own text. */
  private String readChildren(XMLStreamReader xml, Draft path) throws XMLStreamException {
    StringBuilder text = new StringBuilder();
    while (xml.hasNext() && events.next(xml) != XMLStreamConstants.END_ELEMENT) {
      if (xml.isStartElement()) {
        text.setLength(0);
        readElement(xml, path);
      } else if (xml.isCharacters()) {
        text.append(xml.getText());
      }
    }
    return text.toString().strip();
  }

  private void readElement(XMLStreamReader xml, Draft path) throws XMLStreamException {
    int line = xml.getLocation().getLineNumber();
    String tag = BoundedXmlEvents.tagName(xml);
    switch (tag) {
      case "rte", "trk" -> {
        var inner = new Draft(tag, line);
        var _ = readChildren(xml, inner);
        // Some programs write an empty track beside their route.
        if (!inner.points.isEmpty() || inner.error != null) {
          paths.add(inner.toPath());
        }
        if (paths.size() > RouteFile.ITEMS_MAX) {
          throw new BadInput("import.too-many-items", RouteFile.ITEMS_MAX);
        }
      }
      case "trkseg" -> {
        int before = path.points.size();
        var _ = readChildren(xml, path);
        path.segmentCount += path.points.size() > before ? 1 : 0;
      }
      // Garmin's extension "rpt" gives the course between two points of a route.
      case "wpt", "rtept", "trkpt", "rpt" -> readPoint(xml, path, line);
      default -> {
        String value = xml.getAttributeValue(null, "value");
        String type = Objects.requireNonNullElse(xml.getAttributeValue(null, "type"), "");
        String text = readChildren(xml, path);
        if (LEVEL_TAG.matcher(tag).matches()) {
          readLevel(value == null ? text : value, type, path);
        } else if (List.of("name", "desc", "cmt", "keywords", "type").contains(tag)) {
          mentionsBroad |= DisclosureWords.mentionsBroad(text);
          heightsIn(text).forEach(feet -> path.addLevel(List.of(feet), true));
        }
      }
    }
  }

  /** Notes a level. SkyDemon gives the type A for an altitude in feet, and F for a flight level. */
  private static void readLevel(String text, String type, Draft path) {
    Double number = numberOf(text, ELEVATION_MAX_M);
    if (number == null) {
      heightsIn(text).forEach(feet -> path.addLevel(List.of(feet), false));
    } else if (number > 0) {
      double flightLevelFeet = number < 1_000 ? 100 * number : number;
      path.addLevel(
          switch (type) {
            case "A" -> List.of(number);
            case "F" -> List.of(flightLevelFeet);
            default -> List.of(number, number * FEET_PER_METRE, flightLevelFeet);
          },
          false);
    }
  }

  private static List<Double> heightsIn(String text) {
    return text.chars().noneMatch(Character::isDigit)
        ? List.of()
        : StatedHeight.findAll(text.substring(0, Math.min(text.length(), REMARK_LENGTH_MAX)))
            .stream()
            .map(StatedHeight::feet)
            .toList();
  }

  private void readPoint(XMLStreamReader xml, Draft path, int line) throws XMLStreamException {
    reader.beginItem(line);
    remainingHeapBytes -= POINT_HEAP_BYTES;
    if (remainingHeapBytes < 0) {
      throw new BadInput("import.too-little-memory", line);
    }
    Position position = positionOf(xml);
    int index = path.points.size();
    Double elevationM = null;
    Instant time = null;
    while (events.next(xml) != XMLStreamConstants.END_ELEMENT) {
      if (xml.isStartElement()) {
        switch (BoundedXmlEvents.tagName(xml)) {
          case "ele" -> elevationM = numberOf(readChildren(xml, path), ELEVATION_MAX_M);
          case "time" -> time = timeOf(readChildren(xml, path));
          default -> readElement(xml, path);
        }
      }
    }
    if (index == 0 && path.element.equals("wpt")) {
      path.line = line;
    }
    if (position != null) {
      path.points.add(index, new GpxPath.Point(position, elevationM, time));
    } else if (path.error == null) {
      path.error = Sentence.of("gpx.position", line);
    }
  }

  /** Returns the position of the present element, or null if it is invalid or 0 N 0 E. */
  static @Nullable Position positionOf(XMLStreamReader xml) {
    return positionOf(xml.getAttributeValue(null, "lat"), xml.getAttributeValue(null, "lon"));
  }

  static @Nullable Position positionOf(@Nullable String latitude, @Nullable String longitude) {
    Double lat = numberOf(latitude, 90);
    Double lng = numberOf(longitude, 180);
    return lat == null || lng == null || (lat == 0 && lng == 0)
        ? null
        : Position.ofDegrees(lat, lng);
  }

  static @Nullable Double numberOf(@Nullable String text, double magnitudeMax) {
    if (text == null || !NUMBER.matcher(text.strip()).matches()) {
      return null;
    }
    double number = Double.parseDouble(text);
    return Math.abs(number) <= magnitudeMax ? number : null;
  }

  /** Parses a time, which GPX defines as UTC. Returns null if it is invalid. */
  private static @Nullable Instant timeOf(String text) {
    try {
      var time = OffsetDateTime.parse(text.matches(".{16}[\\d:.]*") ? text + "Z" : text);
      return time.getYear() < 1970 || time.getYear() > 2200 ? null : time.toInstant();
    } catch (DateTimeParseException _) {
      return null;
    }
  }
}
