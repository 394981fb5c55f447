package hotline.formats;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts a drone zone in the EUROCAE ED-269 format to a feature of its successor, ED-318. */
final class Ed269Converter {
  private Ed269Converter() {}

  /** Converts an ED-269 zone, and returns any other node unchanged. */
  static JsonNode toEd318Feature(JsonNode node) {
    if (!(node instanceof ObjectNode zone)
        || !zone.at("/geometry/0/horizontalProjection").isObject()) {
      return node;
    }
    ObjectNode feature = zone.objectNode();
    ArrayNode geometries =
        feature.putObject("geometry").put("type", "GeometryCollection").putArray("geometries");
    zone.remove("geometry")
        .forEach(volume -> convertVolumeToGeometry(volume, geometries.addObject()));
    zone.set(GeoJsonParser.ED318_PERIODS_PROPERTY_NAME, zone.remove("applicability"));
    return feature.set("properties", zone);
  }

  /**
   * Converts an ED-269 volume to an ED-318 geometry. A radius is read as metres even if the heights
   * are in feet, because that gives the larger area.
   */
  private static void convertVolumeToGeometry(JsonNode volume, ObjectNode geometry) {
    if (volume.path("horizontalProjection") instanceof ObjectNode projection) {
      geometry.setAll(projection);
    }
    if (geometry.has("center")) {
      geometry.put("type", "Point").set("coordinates", geometry.get("center"));
      geometry.putObject("extent").set("radius", geometry.get("radius"));
    }
    ObjectNode layer = geometry.putObject("layer").set("uom", volume.get("uomDimensions"));
    for (String lowerOrUpper : List.of("lower", "upper")) {
      layer.set(lowerOrUpper, volume.get(lowerOrUpper + "Limit"));
      layer.set(lowerOrUpper + "Reference", volume.get(lowerOrUpper + "VerticalReference"));
    }
  }
}
