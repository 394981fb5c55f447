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
    ArrayNode parts =
        feature.putObject("geometry").put("type", "GeometryCollection").putArray("geometries");
    zone.remove("geometry").forEach(volume -> addVolume(volume, parts.addObject()));
    zone.set(GeoJsonParser.PERIODS_PROPERTY_NAME, zone.remove("applicability"));
    return feature.set("properties", zone);
  }

  /**
   * Converts an ED-269 volume to an ED-318 geometry. A radius is read as metres even if the heights
   * are in feet, because that gives the larger area.
   */
  private static void addVolume(JsonNode volume, ObjectNode part) {
    if (volume.path("horizontalProjection") instanceof ObjectNode projection) {
      part.setAll(projection);
    }
    if (part.has("center")) {
      part.put("type", "Point").set("coordinates", part.get("center"));
      part.putObject("extent").set("radius", part.get("radius"));
    }
    ObjectNode layer = part.putObject("layer").set("uom", volume.get("uomDimensions"));
    for (String end : List.of("lower", "upper")) {
      layer.set(end, volume.get(end + "Limit"));
      layer.set(end + "Reference", volume.get(end + "VerticalReference"));
    }
  }
}
