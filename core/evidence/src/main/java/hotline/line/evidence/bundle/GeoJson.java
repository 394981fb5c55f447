package hotline.line.evidence.bundle;

import hotline.airspace.Circle;
import hotline.airspace.FlightPath;
import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.line.base.UtcText;
import hotline.line.body.Summary;
import hotline.line.commitment.ExactVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Writes a GeoJSON (RFC 7946) document of volumes and paths. A circle is written as a point with
 * its radius as a property.
 */
final class GeoJson {
  private static final double NANODEGREES_PER_DEGREE = 1e9;

  private final Consumer<String> out;
  private String separator = "";

  /** Begins a document, which {@link #end} completes. */
  GeoJson(Consumer<String> out) {
    this.out = out;
    out.accept("{\"type\":\"FeatureCollection\",\"features\":[\n");
  }

  /** Adds a volume and its flight path, if it has one. */
  void addVolume(CheckedBundle.DisclosedVolume disclosed) {
    ExactVolume exact = disclosed.volume();
    String volumeProperties =
        "\"party\":"
            + toJsonString(disclosed.disclosure().party())
            + ",\"notice\":"
            + toJsonString(disclosed.ref().entity().hex())
            + ",\"version\":"
            + disclosed.ref().version()
            + ",\"item\":"
            + disclosed.volumeIndex()
            + ",\"entry\":"
            + disclosed.disclosure().index()
            + ",\"band\":"
            + toJsonString(Summary.formatBand(exact.volume().heights()))
            + ",\"start\":"
            + toJsonString(UtcText.format(exact.volume().times().startUs()))
            + ",\"end\":"
            + toJsonString(UtcText.format(exact.volume().times().endUs()));
    Footprint footprint = exact.volume().footprint();
    switch (footprint) {
      case Circle circle ->
          addFeature(
              volumeProperties + ",\"radiusMm\":" + circle.radiusMm(),
              "\"type\":\"Point\",\"coordinates\":" + formatPoint(circle.centre()));
      case Outline outline -> addFeature(volumeProperties, formatPolygon(outline));
    }
    FlightPath path = exact.path();
    if (path != null) {
      addLineString(
          volumeProperties,
          path.points().stream().map(each -> formatPoint(each.position())).toList());
    }
  }

  /** Adds a line string through the given points. */
  void addLineString(String properties, List<String> points) {
    addFeature(
        properties, "\"type\":\"LineString\",\"coordinates\":[" + String.join(",", points) + "]");
  }

  private void addFeature(String properties, String geometry) {
    out.accept(
        separator
            + "{\"type\":\"Feature\",\"properties\":{"
            + properties
            + "},\"geometry\":{"
            + geometry
            + "}}");
    separator = ",\n";
  }

  private static String formatPolygon(Outline outline) {
    List<String> ring = new ArrayList<>();
    outline.vertices().forEach(each -> ring.add(formatPoint(each)));
    ring.add(ring.getFirst());
    return "\"type\":\"Polygon\",\"coordinates\":[[" + String.join(",", ring) + "]]";
  }

  /** Formats a position, with the longitude first as GeoJSON requires. */
  static String formatPoint(Position position) {
    return String.format(
        Locale.ROOT,
        "[%.9f,%.9f]",
        position.lngNanodegrees() / NANODEGREES_PER_DEGREE,
        position.latNanodegrees() / NANODEGREES_PER_DEGREE);
  }

  /** Returns the value as a JSON string literal. */
  static String toJsonString(String value) {
    StringBuilder json = new StringBuilder("\"");
    value
        .codePoints()
        .forEach(c -> {
          if (c == '"' || c == '\\') {
            json.append('\\').appendCodePoint(c);
          } else if (c < ' ') {
            json.append("\\u%04x".formatted(c));
          } else {
            json.appendCodePoint(c);
          }
        });
    return json.append('"').toString();
  }

  void end() {
    out.accept("\n]}\n");
  }
}
