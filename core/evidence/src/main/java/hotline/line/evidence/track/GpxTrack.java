package hotline.line.evidence.track;

import hotline.line.evidence.track.EvidenceTrack.Point;
import hotline.text.BadInput;
import hotline.text.XmlFiles;
import hotline.traffic.csv.CsvColumns;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Reads the recorded points of a GPX document. Routes and waypoints are plans, and are ignored. So
 * are elevations, which cannot be compared with the pressure altitudes of other tracks.
 */
final class GpxTrack {
  private static final Pattern ROOT = Pattern.compile("<(?:\\w{1,20}:)?gpx[\\s>]");

  private final TrackBuilder track;
  private final Deque<String> openElements = new ArrayDeque<>();
  private String name = "";
  private String lat = "";
  private String lng = "";
  private String time = "";
  private int line;

  private GpxTrack(boolean isVersion3) {
    track = new TrackBuilder(isVersion3);
  }

  static boolean isGpx(String text) {
    return text.stripLeading().startsWith("<") && ROOT.matcher(text).find();
  }

  /** Returns the track, or throws {@link BadInput}. */
  static EvidenceTrack read(String text, boolean isVersion3) {
    var gpx = new GpxTrack(isVersion3);
    XmlFiles.parse(text.stripLeading(), gpx::readElements);
    if (gpx.line == 0) {
      throw new BadInput("track-file.gpx-without-track");
    }
    return gpx.track.build();
  }

  private void readElements(XMLStreamReader xml) throws XMLStreamException {
    while (xml.hasNext()) {
      int event = xml.next();
      if (event == XMLStreamConstants.START_ELEMENT) {
        beginElement(xml);
      } else if (event == XMLStreamConstants.END_ELEMENT && openElements.pop().equals("trkpt")) {
        addPoint();
      }
    }
  }

  private void beginElement(XMLStreamReader xml) throws XMLStreamException {
    String element = xml.getLocalName().substring(xml.getLocalName().indexOf(':') + 1);
    if (element.equals("name") && "trk".equals(openElements.peek())) {
      name = xml.getElementText().strip();
    } else if (element.equals("time") && "trkpt".equals(openElements.peek())) {
      time = xml.getElementText().strip();
    } else {
      openElements.push(element);
      if (element.equals("trk")) {
        track.beginRecording();
      } else if (element.equals("trkpt")) {
        lat = Objects.toString(xml.getAttributeValue(null, "lat"), "").strip();
        lng = Objects.toString(xml.getAttributeValue(null, "lon"), "").strip();
        time = "";
        line = xml.getLocation().getLineNumber();
      }
    }
  }

  private void addPoint() {
    Point point;
    try {
      point =
          new Point(
              TrackTimes.parse(time),
              track.requireFix(TrackBuilder.toPosition(degrees(lat), degrees(lng))),
              null);
    } catch (BadInput e) {
      track.omit(line, e);
      return;
    }
    track.add(point, name, "");
  }

  private static double degrees(String text) {
    if (!CsvColumns.isNumber(text)) {
      throw new BadInput("csv.degrees", TrackBuilder.quote(text));
    }
    return Double.parseDouble(text);
  }
}
