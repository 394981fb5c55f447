package hotline.console.map;

import hotline.api.input.DeclaredPath;
import hotline.api.view.FlightViews;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Thins the {@linkplain CentreLines centre lines of volumes} to the points that the map needs. */
final class MapPath {
  /** An aircraft that turns at 3° a second stays within a mile of a chord of this duration. */
  private static final long WAYPOINT_INTERVAL_MIN_MS = 20_000;

  private MapPath() {}

  /**
   * A point of a path.
   *
   * @param at the time, in milliseconds since 1970
   * @param feet the pressure altitude; null for another datum, and for a band
   */
  record Waypoint(long at, long lat, long lng, @Nullable Integer feet) {}

  /** Returns the thinned line of each volume as alternating latitudes and longitudes. */
  static List<List<Long>> latLng(List<FlightViews.Volume> volumes) {
    return waypoints(volumes).stream().map(line -> toLatLng(line.stream())).toList();
  }

  /** Returns the line of one of this party's flights, or an empty list if it includes an area. */
  static List<Long> centreLine(FlightViews.Notice notice) {
    List<List<Waypoint>> pieces = notice.own() ? waypoints(notice.flownVolumes()) : List.of();
    return pieces.stream().anyMatch(List::isEmpty)
        ? List.of()
        : toLatLng(pieces.stream().flatMap(List::stream).distinct());
  }

  private static List<Long> toLatLng(Stream<Waypoint> points) {
    return points.flatMap(point -> Stream.of(point.lat(), point.lng())).toList();
  }

  /** Returns the thinned line of each volume, including both ends. It is empty for an area. */
  static List<List<Waypoint>> waypoints(List<FlightViews.Volume> volumes) {
    List<List<DeclaredPath.Point>> lines = DeclaredPath.centreLinesOf(volumes);
    return IntStream.range(0, volumes.size())
        .mapToObj(i -> thin(volumes.get(i), lines.get(i)))
        .toList();
  }

  private static List<Waypoint> thin(FlightViews.Volume volume, List<DeclaredPath.Point> points) {
    FlightViews.Band band = volume.band();
    boolean hasLevel =
        band.atStandardPressure() && (volume.path() != null || band.floor() == band.highest());
    List<Waypoint> waypoints = new ArrayList<>();
    for (int i = 0; i < points.size(); i++) {
      DeclaredPath.Point point = points.get(i);
      long at = point.at().toEpochMilli();
      if (waypoints.isEmpty()
          || i == points.size() - 1
          || at - waypoints.getLast().at() >= WAYPOINT_INTERVAL_MIN_MS) {
        Integer feet = hasLevel ? Integer.valueOf((int) point.feet()) : null;
        waypoints.add(new Waypoint(at, point.latNanodegrees(), point.lngNanodegrees(), feet));
      }
    }
    return waypoints;
  }
}
