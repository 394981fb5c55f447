package hotline.formats;

import hotline.airspace.Position;
import hotline.text.BadInput;
import hotline.text.XmlFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Reads the waypoints of a GPX file, and those points of its routes that have a name. */
public final class GpxPoints {
  /** A point, whose name is empty if the file gives none. */
  public record Named(int line, String name, Position position) {}

  private GpxPoints() {}

  /** Returns whether a file begins like XML. It throws {@link BadInput} if it is not a text. */
  public static boolean isXml(byte[] bytes) {
    try {
      return !AirspaceFile.isZip(bytes)
          && open(bytes).peekFirstChunk().stripLeading().startsWith("<");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read from memory", e);
    }
  }

  private static ItemLimitedReader open(byte[] bytes) {
    return new ItemLimitedReader(new ByteArrayInputStream(bytes), bytes.length);
  }

  /** Reads a file, or throws {@link BadInput} if it is malformed or has too many points. */
  public static List<Named> read(byte[] bytes, int countMax) {
    ItemLimitedReader reader = open(bytes);
    try {
      String start = reader.peekFirstChunk();
      long _ = reader.skip(start.length() - start.stripLeading().length());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read from memory", e);
    }
    var events = new BoundedXmlEvents();
    List<Named> points = new ArrayList<>();
    XmlFiles.parse(
        reader,
        xml -> {
          while (xml.hasNext()) {
            if (events.next(xml) == XMLStreamConstants.START_ELEMENT) {
              reader.beginItem(xml.getLocation().getLineNumber());
              String tag = BoundedXmlEvents.tagName(xml);
              if (tag.equals("wpt") || tag.equals("rtept")) {
                Named point = readPoint(xml, events);
                if (tag.equals("wpt") || !point.name().isEmpty()) {
                  points.add(point);
                }
              }
            }
            if (points.size() > countMax) {
              throw new BadInput("import.too-many-items", countMax);
            }
          }
        });
    return points;
  }

  private static Named readPoint(XMLStreamReader xml, BoundedXmlEvents events)
      throws XMLStreamException {
    int line = xml.getLocation().getLineNumber();
    Position position = GpxParser.positionOf(xml);
    if (position == null) {
      throw new BadInput("gpx.position", line);
    }
    StringBuilder name = new StringBuilder();
    boolean isInName = false;
    for (int depth = 1; depth > 0; ) {
      int event = events.next(xml);
      if (event == XMLStreamConstants.START_ELEMENT) {
        isInName = ++depth == 2 && BoundedXmlEvents.tagName(xml).equals("name");
      } else if (event == XMLStreamConstants.END_ELEMENT) {
        depth--;
        isInName = false;
      } else if (isInName && (xml.isCharacters() || event == XMLStreamConstants.CDATA)) {
        name.append(xml.getText());
      }
    }
    return new Named(line, name.toString().strip(), position);
  }
}
