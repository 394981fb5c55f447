package hotline.console.map;

import com.google.common.geometry.S2Cell;
import com.google.common.geometry.S2CellId;
import com.google.common.geometry.S2LatLng;
import com.google.common.geometry.S2LatLngRect;
import hotline.api.view.FlightViews;
import hotline.api.view.KeepOutViews;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes a notice's outlines, as alternating latitudes and longitudes in nanodegrees. They are
 * for display only: a circle is approximated by a polygon on a sphere, within 0.6% of its radius.
 */
public final class Outlines {
  private static final int CIRCLE_CORNERS = 36;
  private static final int CELLS_MAX = 64;
  private static final double METRES_PER_DEGREE = 111_195;

  private Outlines() {}

  /** Returns the outlines of the exact volumes that this node knows. */
  static List<List<Long>> exactOutlines(FlightViews.Notice notice) {
    return notice.flownVolumes().stream()
        .map(each -> toPolygon(each.outlineLatLngNanodegrees(), each.radiusMm()))
        .filter(outline -> outline.size() >= 6)
        .toList();
  }

  /**
   * Returns the coarse cells that contain the flight, or an empty list for an own notice with known
   * volumes. Another party may have disclosed only some volumes, so its cells are always drawn. A
   * broad flight has its blocks instead.
   */
  static List<List<Long>> coarseOutlines(FlightViews.Notice notice) {
    if (notice.broad() != null) {
      return of(notice.volumes());
    }
    return notice.own() && !notice.volumes().isEmpty()
        ? List.of()
        : coarseCells(notice).stream().map(Outlines::cellCorners).toList();
  }

  /**
   * Returns the notice's cells. If there are too many, they are merged into larger ones that still
   * cover the whole area.
   */
  static List<S2Cell> coarseCells(FlightViews.Notice notice) {
    List<S2CellId> ids =
        notice.cellTokens().stream().map(S2CellId::fromToken).filter(S2CellId::isValid).toList();
    while (ids.size() > CELLS_MAX) {
      int finest = ids.stream().mapToInt(S2CellId::level).max().orElseThrow();
      ids = ids.stream().map(id -> id.level() == finest ? id.parent() : id).distinct().toList();
    }
    return ids.stream().map(S2Cell::new).toList();
  }

  /**
   * Returns the south-west and north-east corners of a box around the flights, or an empty list if
   * there are none. The box may cross the date line.
   */
  static List<Long> boundingBox(List<FlightViews.Notice> flights) {
    S2LatLngRect box = boundsOf(flights);
    return box.isEmpty() ? List.of() : toNanodegrees(Stream.of(box.lo(), box.hi()));
  }

  static S2LatLngRect boundsOf(List<FlightViews.Notice> flights) {
    S2LatLngRect.Builder box = S2LatLngRect.Builder.empty();
    for (FlightViews.Notice flight : flights) {
      for (List<Long> outline :
          flight.volumes().isEmpty() ? coarseOutlines(flight) : exactOutlines(flight)) {
        for (int i = 0; i + 1 < outline.size(); i += 2) {
          box.addPoint(
              S2LatLng.fromDegrees(outline.get(i) / 1e9, outline.get(i + 1) / 1e9).normalized());
        }
      }
    }
    return box.build();
  }

  /** Returns the outline of each volume. */
  public static List<List<Long>> of(List<FlightViews.Volume> volumes) {
    return volumes.stream()
        .map(each -> toPolygon(each.outlineLatLngNanodegrees(), each.radiusMm()))
        .toList();
  }

  /** Works like {@link #of(List)}, but reduces each piece of a route to its centre line. */
  public static List<List<Long>> ofAreasAndLines(List<FlightViews.Volume> volumes) {
    List<List<Long>> lines = MapPath.latLng(volumes);
    List<List<Long>> outlines = of(volumes);
    return IntStream.range(0, volumes.size())
        .mapToObj(i -> (lines.get(i).isEmpty() ? outlines : lines).get(i))
        .toList();
  }

  /** Returns the outline of a keep-out or, for a corridor, its centre line. */
  public static List<Long> of(KeepOutViews.KeepOutArea area) {
    return area.shape() == KeepOutViews.KeepOutShape.CORRIDOR
        ? area.latLngNanodegrees()
        : toPolygon(area.latLngNanodegrees(), area.radiusMm());
  }

  /** Returns the given corners or, if there is a radius, a circle around the first point. */
  public static List<Long> toPolygon(List<Long> latLng, @Nullable Long radiusMm) {
    if (radiusMm == null || latLng.size() < 2) {
      return latLng;
    }
    List<Long> corners = new ArrayList<>();
    double radius = radiusMm / 1_000.0 / METRES_PER_DEGREE;
    double radiusLngDegrees =
        radius / Math.max(0.01, Math.cos(Math.toRadians(latLng.get(0) * 1e-9)));
    for (int i = 0; i < CIRCLE_CORNERS; i++) {
      double angle = 2 * Math.PI * i / CIRCLE_CORNERS;
      corners.add(latLng.get(0) + Math.round(radius * StrictMath.cos(angle) * 1e9));
      corners.add(latLng.get(1) + Math.round(radiusLngDegrees * StrictMath.sin(angle) * 1e9));
    }
    return corners;
  }

  private static List<Long> cellCorners(S2Cell cell) {
    return toNanodegrees(IntStream.range(0, 4).mapToObj(i -> new S2LatLng(cell.getVertex(i))));
  }

  private static List<Long> toNanodegrees(Stream<S2LatLng> corners) {
    return corners
        .flatMap(corner -> Stream.of(corner.latDegrees(), corner.lngDegrees()))
        .map(degrees -> Math.round(degrees * 1e9))
        .toList();
  }
}
