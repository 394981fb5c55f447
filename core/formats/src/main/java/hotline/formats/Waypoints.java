package hotline.formats;

import hotline.text.Sentence;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Detects a route that a file gives only as points. Each point would become a circle, and the legs
 * between the circles would not be declared.
 */
final class Waypoints {
  private static final Pattern PROPERTY_NAME_PATTERN =
      Pattern.compile("(?i)(wp|wpt|waypoint)(_?(id|no|index))?|seq(uence)?|\\w*_point_id");
  private static final Pattern LABEL_PATTERN =
      Pattern.compile("(?iu)(wp|wpt|way ?point|ппм)[-_ #]{0,2}\\d+\\b.*");

  private Waypoints() {}

  /** Adds a warning to each numbered waypoint, if a file has several of them and no line. */
  static void warnIfWithoutLegs(List<AirspaceItem> items) {
    if (items.stream().anyMatch(item -> countShapes(item, Shape.Kind.LINE) > 0)) {
      return;
    }
    List<AirspaceItem> waypoints = items.stream().filter(Waypoints::isWaypoint).toList();
    if (waypoints.size() > 1) {
      Sentence warning = Sentence.of("import.waypoints");
      waypoints.forEach(item -> item.warnings.add(warning));
    }
  }

  private static boolean isWaypoint(AirspaceItem item) {
    return countShapes(item, Shape.Kind.POINT) > 0
        && item.properties.entrySet().stream()
            .anyMatch(each ->
                PROPERTY_NAME_PATTERN.matcher(each.getKey()).matches()
                    || LABEL_PATTERN.matcher(each.getValue()).matches());
  }

  private static long countShapes(AirspaceItem item, Shape.Kind kind) {
    return item.shapes.stream().filter(shape -> shape.kind() == kind).count();
  }
}
