package hotline.console.map;

import hotline.api.input.DeclaredPath;
import hotline.api.view.FlightViews;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Thins the {@linkplain DeclaredPath path of a volume} to the points that the map needs. */
final class MapPath {
  /** An aircraft that turns at 3° a second stays within a mile of a chord of this duration. */
  private static final long WAYPOINT_INTERVAL_MIN_MS = 20_000;

  private MapPath() {}

  /**
   * A point of a path.
   *
   * @param at the time, in milliseconds since 1970
   * @param feet the pressure altitude; null if the path uses another datum
   */
  record Waypoint(long at, long lat, long lng, @Nullable Integer feet) {}

  /** Returns the thinned path as alternating latitudes and longitudes. */
  static List<Long> latLng(FlightViews.Volume volume) {
    return toLatLng(waypoints(volume).stream());
  }

  /** Returns the path of one of this party's flights, or an empty list if it includes an area. */
  static List<Long> centreLine(FlightViews.Notice notice) {
    List<List<Waypoint>> pieces = notice.flownVolumes().stream().map(MapPath::waypoints).toList();
    return !notice.own() || pieces.stream().anyMatch(List::isEmpty)
        ? List.of()
        : toLatLng(pieces.stream().flatMap(List::stream).distinct());
  }

  private static List<Long> toLatLng(Stream<Waypoint> points) {
    return points.flatMap(point -> Stream.of(point.lat(), point.lng())).toList();
  }

  /** Returns the thinned path, including both ends, or an empty list if the volume has no path. */
  static List<Waypoint> waypoints(FlightViews.Volume volume) {
    List<DeclaredPath.Point> points = DeclaredPath.of(volume);
    List<Waypoint> waypoints = new ArrayList<>();
    for (int i = 0; i < points.size(); i++) {
      DeclaredPath.Point point = points.get(i);
      long at = point.at().toEpochMilli();
      if (waypoints.isEmpty()
          || i == points.size() - 1
          || at - waypoints.getLast().at() >= WAYPOINT_INTERVAL_MIN_MS) {
        Integer feet =
            volume.band().atStandardPressure() ? Integer.valueOf((int) point.feet()) : null;
        waypoints.add(new Waypoint(at, point.latNanodegrees(), point.lngNanodegrees(), feet));
      }
    }
    return waypoints;
  }
}
