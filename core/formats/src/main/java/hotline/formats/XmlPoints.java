package hotline.formats;

import hotline.airspace.Position;
import hotline.airspace.table.PointRow;
import hotline.text.BadInput;
import hotline.text.Sentence;
import hotline.text.XmlFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/**
 * Reads the waypoints of a GPX file and the named points of its routes, or the placemarks of a KML
 * or KMZ file.
 */
public final class XmlPoints {
  private static final long UNZIPPED_BYTES_MAX = 64L << 20;
  private static final int ZIP_ENTRIES_MAX = 10_000;

  /** An entry of the file, with the elevation that GPX gives it, or null. */
  public record Entry(PointRow row, @Nullable Double elevationM) {}

  private final List<Entry> rows = new ArrayList<>();
  private final BoundedXmlEvents events = new BoundedXmlEvents();
  private final int countMax;

  private XmlPoints(int countMax) {
    this.countMax = countMax;
  }

  /**
   * Reads a file in UTF-8 or with a byte order mark. Returns empty if it is neither XML nor an
   * archive.
   *
   * @throws BadInput if the file is malformed, or has too many points
   */
  public static Optional<List<Entry>> read(byte[] bytes, int countMax) {
    var points = new XmlPoints(countMax);
    try {
      if (AirspaceFile.isZip(bytes)) {
        points.readArchive(bytes);
      } else if (!points.readDocument(new ItemLimitedReader(bytes))) {
        return Optional.empty();
      }
    } catch (IOException | IllegalArgumentException e) {
      throw e instanceof BadInput bad ? bad : new BadInput("import.zip-damaged");
    }
    return Optional.of(points.rows);
  }

  private void readArchive(byte[] bytes) throws IOException {
    long remainingBytes = UNZIPPED_BYTES_MAX;
    int entryCount = 0;
    try (var zip =
        new ZipInputStream(new ByteArrayInputStream(bytes), StandardCharsets.ISO_8859_1)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        String name = entry.getName().toLowerCase(Locale.ROOT);
        if (name.endsWith(".kml") && !name.startsWith("__macosx/")) {
          ItemLimitedReader reader = ItemLimitedReader.ofEntry(zip, remainingBytes);
          var _ = readDocument(reader);
          remainingBytes = reader.remainingByteAllowance();
        }
        remainingBytes -= zip.skip(remainingBytes + 1);
        if (remainingBytes < 0 || ++entryCount > ZIP_ENTRIES_MAX) {
          throw new BadInput("import.zip-too-large");
        }
      }
    }
  }

  /** Reads a text, and returns whether it is XML. */
  private boolean readDocument(ItemLimitedReader reader) throws IOException {
    String start = reader.peekFirstChunk();
    if (!start.stripLeading().startsWith("<")) {
      return false;
    }
    long _ = reader.skip(start.length() - start.stripLeading().length());
    XmlFiles.parse(
        reader,
        xml -> {
          while (xml.hasNext()) {
            if (events.next(xml) == XMLStreamConstants.START_ELEMENT) {
              reader.beginItem(xml.getLocation().getLineNumber());
              readElement(xml);
            }
          }
        });
    return true;
  }

  private void readElement(XMLStreamReader xml) throws XMLStreamException {
    String tag = BoundedXmlEvents.tagName(xml);
    boolean isPlacemark = tag.equals("Placemark");
    if (!isPlacemark && !tag.equals("wpt") && !tag.equals("rtept")) {
      return;
    }
    int line = xml.getLocation().getLineNumber();
    Position position = isPlacemark ? null : GpxParser.positionOf(xml);
    var name = new StringBuilder();
    var elevation = new StringBuilder();
    List<StringBuilder> coordinates = new ArrayList<>();
    Deque<String> open = new ArrayDeque<>(List.of(tag));
    for (StringBuilder target = null; !open.isEmpty(); ) {
      int event = events.next(xml);
      if (event == XMLStreamConstants.START_ELEMENT) {
        String child = BoundedXmlEvents.tagName(xml);
        target = child.equals("name") && open.size() == 1 ? name : null;
        if (child.equals("ele") && open.size() == 1) {
          target = elevation;
        } else if (child.equals("coordinates") && "Point".equals(open.peek())) {
          target = new StringBuilder();
          coordinates.add(target);
        }
        open.push(child);
      } else if (event == XMLStreamConstants.END_ELEMENT) {
        open.pop();
        target = null;
      } else if (target != null && (xml.isCharacters() || event == XMLStreamConstants.CDATA)) {
        target.append(xml.getText());
      }
    }
    String text = name.toString().strip();
    if (isPlacemark && coordinates.size() != 1) {
      add(PointRow.unusable(line, text, Sentence.of("points.not-a-point")), null);
    } else if (!tag.equals("rtept") || !text.isEmpty()) {
      Position at = isPlacemark ? positionOf(coordinates.getFirst().toString()) : position;
      add(
          at == null
              ? PointRow.unusable(line, text, Sentence.of("points.bad-position"))
              : PointRow.at(line, text, at),
          GpxParser.numberOf(elevation.toString(), GpxParser.ELEVATION_MAX_M));
    }
  }

  /** Reads the longitude, the latitude and the optional altitude of KML. */
  private static @Nullable Position positionOf(String coordinates) {
    String[] numbers = coordinates.split(",", 5);
    return numbers.length == 2 || numbers.length == 3
        ? GpxParser.positionOf(numbers[1], numbers[0])
        : null;
  }

  private void add(PointRow row, @Nullable Double elevationM) {
    if (rows.size() == countMax) {
      throw new BadInput("import.too-many-items", countMax);
    }
    rows.add(new Entry(row, elevationM));
  }
}
