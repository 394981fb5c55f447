package hotline.connectors.layer;

import hotline.connectors.picture.ExportText;
import hotline.connectors.picture.Footprints;
import hotline.connectors.picture.MapFeature;
import java.io.ByteArrayOutputStream;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.Point;
import org.locationtech.jts.geom.Polygon;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.json.JsonMapper;

/** Writes a map layer as GeoJSON (RFC 7946). */
final class GeoJsonWriter {
  private GeoJsonWriter() {}

  static byte[] write(LayerContent content) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator json = JsonMapper.shared().createGenerator(bytes)) {
      json.writeStartObject();
      json.writeStringProperty("type", "FeatureCollection");
      // GIS software finds the layer by this name when it reloads the file, so the name must be
      // constant.
      json.writeStringProperty("name", "hotline");
      json.writeStringProperty("description", content.title());
      json.writeStringProperty("as_of", ExportText.formatInstant(content.madeAt()));
      json.writeStringProperty("mode", content.mode().name());
      json.writeArrayPropertyStart("features");
      for (MapFeature feature : content.features()) {
        json.writeStartObject();
        json.writeStringProperty("type", "Feature");
        json.writeStringProperty("id", feature.id());
        json.writeObjectPropertyStart("properties");
        json.writeStringProperty("name", ExportText.sanitise(feature.name()));
        content
            .propertiesOf(feature)
            .forEach((name, value) -> json.writeStringProperty(name, ExportText.sanitise(value)));
        json.writeEndObject();
        json.writeName("geometry");
        writeGeometry(json, feature.geometry());
        json.writeEndObject();
      }
      json.writeEndArray();
      json.writeEndObject();
    }
    return bytes.toByteArray();
  }

  /**
   * Writes every area as a MultiPolygon, even if it has one part, because GIS software would put
   * Polygons and MultiPolygons into separate layers.
   */
  private static void writeGeometry(JsonGenerator json, Geometry geometry) {
    if (geometry.isEmpty()) {
      json.writeNull();
      return;
    }
    json.writeStartObject();
    json.writeStringProperty("type", geometry instanceof Point ? "Point" : "MultiPolygon");
    json.writeName("coordinates");
    if (geometry instanceof Point) {
      writePosition(json, geometry.getCoordinate());
    } else {
      json.writeStartArray();
      for (Polygon polygon : Footprints.polygonsOf(geometry)) {
        json.writeStartArray().writeStartArray();
        for (Coordinate corner : polygon.getCoordinates()) {
          writePosition(json, corner);
        }
        json.writeEndArray().writeEndArray();
      }
      json.writeEndArray();
    }
    json.writeEndObject();
  }

  private static void writePosition(JsonGenerator json, Coordinate position) {
    json.writeStartArray()
        .writeNumber(ExportText.formatDegrees(position.x))
        .writeNumber(ExportText.formatDegrees(position.y))
        .writeEndArray();
  }
}
