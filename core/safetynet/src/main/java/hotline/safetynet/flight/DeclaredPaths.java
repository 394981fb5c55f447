package hotline.safetynet.flight;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.flight.CentreLines;
import hotline.line.commitment.ExactVolume;
import hotline.traffic.report.Place;
import hotline.traffic.watch.DeclaredWay;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Builds the declared flight paths of a notice for use in traffic prediction. They are taken from
 * the paths that the notice's exact volumes enclose, and from their {@link CentreLines}.
 */
public final class DeclaredPaths {
  private DeclaredPaths() {}

  /**
   * Returns the declared paths in time order. Consecutive paths are joined unless there is a time
   * gap between them. Volumes without a path are skipped, as are paths whose heights are not
   * pressure altitudes.
   *
   * @param volumes the volumes of one notice, in order
   */
  public static List<DeclaredWay> fromVolumes(Collection<ExactVolume> volumes, boolean isOwnParty) {
    List<DeclaredWay> paths = new ArrayList<>();
    List<DeclaredWay.Point> points = new ArrayList<>();
    long marginUs = 0;
    for (ExactVolume each : new CentreLines(volumes).withPaths()) {
      FlightPath path = each.path();
      if (path == null || path.datum() != Datum.STANDARD_PRESSURE) {
        continue;
      }
      if (!points.isEmpty() && path.times().startUs() > points.getLast().timeUs()) {
        flushPointsToPaths(points, isOwnParty, marginUs, paths);
      }
      marginUs = Math.max(points.isEmpty() ? 0 : marginUs, each.timeBufferUs(0));
      for (PathPoint point : path.points()) {
        boolean later = points.isEmpty() || point.timeUs() > points.getLast().timeUs();
        if (later && points.size() < DeclaredWay.POINTS_MAX) {
          Position position = point.position();
          points.add(
              new DeclaredWay.Point(
                  point.timeUs(),
                  new Place(position.latNanodegrees(), position.lngNanodegrees()),
                  Math.toIntExact(point.height())));
        }
      }
    }
    flushPointsToPaths(points, isOwnParty, marginUs, paths);
    return List.copyOf(paths);
  }

  private static void flushPointsToPaths(
      List<DeclaredWay.Point> points, boolean isOwnParty, long marginUs, List<DeclaredWay> paths) {
    if (points.size() > 1) {
      paths.add(new DeclaredWay(points, isOwnParty, marginUs));
    }
    points.clear();
  }
}
