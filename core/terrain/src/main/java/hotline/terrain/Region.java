package hotline.terrain;

import hotline.airspace.Circle;
import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A footprint approximated as a polygon in latitude and longitude, which are the axes of the geoid
 * and terrain grids. Longitudes continue beyond ±180°, so that the date line needs no special
 * treatment. Instances are immutable.
 */
final class Region {
  private static final int CIRCLE_CORNERS = 120;
  private static final long FULL_TURN_MILLIDEGREES = 360_000;

  /**
   * The length of the straight segments that approximate a geodesic edge. Below 85° of latitude,
   * such a segment deviates from the geodesic by less than a metre.
   */
  private static final long SEGMENT_LENGTH_MM = 2_000_000;

  /**
   * The maximum number of segments for one edge. It bounds the work for edges over 1,000 km long,
   * which are approximated more coarsely.
   */
  private static final int SEGMENTS_PER_EDGE_MAX = 500;

  private static final Position NORTH_POLE = Position.ofDegrees(90, 0);
  private static final Position SOUTH_POLE = Position.ofDegrees(-90, 0);

  /** The latitudes of the polygon's corners. The last corner repeats the first. */
  private final double[] lats;

  private final double[] lngs;

  /** A range of latitudes in degrees, ends included. */
  record Span(double south, double north) {}

  private Region(double[] lats, double[] lngs) {
    this.lats = lats;
    this.lngs = lngs;
  }

  /** Converts a footprint to a region. A footprint that contains a pole becomes a polar cap. */
  static Region of(Footprint footprint) {
    return of(footprint, SEGMENT_LENGTH_MM);
  }

  /** Works like {@link #of(Footprint)}, but divides the edges into segments of the given length. */
  static Region of(Footprint footprint, long segmentLengthMm) {
    List<Position> border = borderOf(footprint, segmentLengthMm);
    double[] lats = border.stream().mapToDouble(each -> each.latNanodegrees() / 1e9).toArray();
    double[] lngs = border.stream().mapToDouble(each -> each.lngNanodegrees() / 1e9).toArray();
    for (int i = 1; i < lngs.length; i++) {
      lngs[i] -= 360 * Math.rint((lngs[i] - lngs[i - 1]) / 360);
    }
    Region region = new Region(lats, lngs);
    if (region.north() > 0 && footprint.contains(NORTH_POLE)) {
      return polarCap(region.south(), 90);
    }
    return region.south() < 0 && footprint.contains(SOUTH_POLE)
        ? polarCap(-90, region.north())
        : region;
  }

  private static Region polarCap(double south, double north) {
    return new Region(
        new double[] {south, south, north, north, south},
        new double[] {-180, 180, 180, -180, -180});
  }

  private static List<Position> borderOf(Footprint footprint, long segmentLengthMm) {
    List<Position> corners =
        switch (footprint) {
          case Outline outline -> outline.vertices();
          case Circle circle -> cornersAround(circle);
        };
    List<Position> border = new ArrayList<>();
    for (int i = 0; i < corners.size(); i++) {
      Position from = corners.get(i);
      Position to = corners.get((i + 1) % corners.size());
      long lengthMm = from.distanceMm(to);
      int pieces = Math.clamp(Math.ceilDiv(lengthMm, segmentLengthMm), 1, SEGMENTS_PER_EDGE_MAX);
      long bearing = pieces == 1 ? 0 : from.initialBearingMillidegrees(to);
      border.add(from);
      for (int piece = 1; piece < pieces; piece++) {
        border.add(from.toward(bearing, lengthMm * piece / pieces));
      }
    }
    border.add(corners.getFirst());
    return border;
  }

  /** Returns the corners of a polygon that contains the circle. */
  private static List<Position> cornersAround(Circle circle) {
    long reachMm = (long) Math.ceil(circle.radiusMm() / Math.cos(Math.PI / CIRCLE_CORNERS));
    return IntStream.range(0, CIRCLE_CORNERS)
        .mapToObj(i -> circle.centre().toward(FULL_TURN_MILLIDEGREES * i / CIRCLE_CORNERS, reachMm))
        .toList();
  }

  double south() {
    return Arrays.stream(lats).min().orElseThrow();
  }

  double north() {
    return Arrays.stream(lats).max().orElseThrow();
  }

  double west() {
    return Arrays.stream(lngs).min().orElseThrow();
  }

  double east() {
    return Arrays.stream(lngs).max().orElseThrow();
  }

  /**
   * Returns the latitude ranges that the region covers between two meridians. They may overlap.
   *
   * <p>The result consists of the range of each edge between the meridians, and the ranges in which
   * the western meridian lies inside the region. This is complete, because a line that runs west
   * from any point of the region reaches either an edge or that meridian.
   */
  List<Span> spansBetween(double west, double east) {
    List<Span> spans = new ArrayList<>();
    List<Double> crossings = new ArrayList<>();
    for (int i = 1; i < lngs.length; i++) {
      double from = Math.min(lngs[i - 1], lngs[i]);
      double to = Math.max(lngs[i - 1], lngs[i]);
      if (to < west || from > east) {
        continue;
      }
      double first = from == to ? lats[i - 1] : latitudeOnEdge(i, Math.max(from, west));
      double last = from == to ? lats[i] : latitudeOnEdge(i, Math.min(to, east));
      spans.add(new Span(Math.min(first, last), Math.max(first, last)));
      if (from <= west && west < to) {
        crossings.add(first);
      }
    }
    crossings.sort(null);
    for (int i = 1; i < crossings.size(); i += 2) {
      spans.add(new Span(crossings.get(i - 1), crossings.get(i)));
    }
    return spans;
  }

  private double latitudeOnEdge(int end, double lng) {
    double fraction = (lng - lngs[end - 1]) / (lngs[end] - lngs[end - 1]);
    return lats[end - 1] + fraction * (lats[end] - lats[end - 1]);
  }
}
