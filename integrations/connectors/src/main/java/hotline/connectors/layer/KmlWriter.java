package hotline.connectors.layer;

import hotline.connectors.picture.ExportText;
import hotline.connectors.picture.Footprints;
import hotline.connectors.picture.MapFeature;
import hotline.connectors.picture.XmlWriter;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.Point;
import org.locationtech.jts.geom.Polygon;

/**
 * Writes a layer as KML 2.2 (OGC 07-147r2). Areas are drawn flat, with their heights as text,
 * because KML measures altitudes from sea level and cannot represent a flight level, which is a
 * pressure altitude.
 */
final class KmlWriter {
  private static final String NAMESPACE = "http://www.opengis.net/kml/2.2";
  private static final int REFRESH_INTERVAL_S = 15;

  private KmlWriter() {}

  /** Returns a KML network link, which makes a map viewer poll the given URL. */
  static byte[] writeNetworkLink(String name, String url) {
    return new XmlWriter()
        .begin("kml", "xmlns", NAMESPACE)
        .begin("NetworkLink")
        .element("name", name)
        .element("open", "1")
        .begin("Link")
        .element("href", url)
        .element("refreshMode", "onInterval")
        .element("refreshInterval", Integer.toString(REFRESH_INTERVAL_S))
        .finish();
  }

  static byte[] write(LayerContent content) {
    XmlWriter xml = new XmlWriter().begin("kml", "xmlns", NAMESPACE).begin("Document");
    xml.element("name", content.title());
    for (MapFeature.Kind kind : MapFeature.Kind.values()) {
      writeStyle(xml, kind);
    }
    for (MapFeature feature : content.features()) {
      writePlacemark(xml, feature, content.propertiesOf(feature));
    }
    return xml.finish();
  }

  private static void writeStyle(XmlWriter xml, MapFeature.Kind kind) {
    // KML orders a colour's bytes as alpha, blue, green, red.
    String bgr = "%06x".formatted(Integer.reverseBytes(kind.rgb()) >>> 8);
    xml.begin("Style", "id", kind.name());
    xml.begin("IconStyle").element("color", "ff" + bgr).end();
    xml.begin("LineStyle").element("color", "ff" + bgr).element("width", "2").end();
    xml.begin("PolyStyle")
        .element("color", (kind == MapFeature.Kind.ZONE ? "00" : "40") + bgr)
        .end();
    // The default pop-up balloon would render the name and the data as HTML, which would let
    // another party inject markup. This style shows the description instead, which contains the
    // same information in escaped form.
    boolean hasTimes = kind != MapFeature.Kind.ZONE && kind != MapFeature.Kind.TIME;
    String times = hasTimes ? "<br>start: $[start]<br>end: $[end]" : "";
    xml.begin("BalloonStyle")
        .element("text", "$[description]" + times + "<br>as of: $[as_of]")
        .end();
    xml.end();
  }

  private static void writePlacemark(
      XmlWriter xml, MapFeature feature, Map<String, String> properties) {
    xml.begin("Placemark", "id", feature.id()).element("name", feature.name());
    StringBuilder html = new StringBuilder(escapeHtml(feature.name()));
    properties.forEach((name, value) -> {
      // Times are left out of the placemark's description, because Hotline's KML import would read
      // them as additional periods of the flight. The pop-up balloon displays them from the data
      // fields.
      if (!List.of("start", "end", "as_of").contains(name)) {
        html.append("<br>").append(name).append(": ").append(escapeHtml(value));
      }
    });
    xml.element("description", html.toString());
    MapFeature.Period period = feature.period();
    if (period != null) {
      xml.begin("TimeSpan")
          .element("begin", period.start().toString())
          .element("end", period.end().toString())
          .end();
    }
    xml.element("styleUrl", "#" + feature.kind().name()).begin("ExtendedData");
    properties.forEach(
        (name, value) -> xml.begin("Data", "name", name).element("value", value).end());
    xml.end();
    writeGeometry(xml, feature.geometry());
    xml.end();
  }

  private static void writeGeometry(XmlWriter xml, Geometry geometry) {
    if (geometry instanceof Point) {
      xml.begin("Point").element("coordinates", formatCoordinates(geometry)).end();
      return;
    }
    List<Polygon> polygons = Footprints.polygonsOf(geometry);
    if (polygons.size() > 1) {
      xml.begin("MultiGeometry");
    }
    for (Polygon polygon : polygons) {
      xml.begin("Polygon").element("tessellate", "1").begin("outerBoundaryIs").begin("LinearRing");
      xml.element("coordinates", formatCoordinates(polygon)).end().end().end();
    }
    if (polygons.size() > 1) {
      xml.end();
    }
  }

  private static String formatCoordinates(Geometry geometry) {
    return Stream.of(geometry.getCoordinates())
        .map(
            corner -> ExportText.formatDegrees(corner.x) + "," + ExportText.formatDegrees(corner.y))
        .collect(Collectors.joining(" "));
  }

  /** Escapes HTML, and also the dollar sign, which starts a field reference in a KML balloon. */
  private static String escapeHtml(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("$", "&#36;");
  }
}
