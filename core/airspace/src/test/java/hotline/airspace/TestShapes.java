package hotline.airspace;

import hotline.testkit.Chance;
import java.util.ArrayList;
import java.util.List;
import net.sf.geographiclib.Geodesic;
import net.sf.geographiclib.GeodesicData;
import net.sf.geographiclib.GeodesicLine;

/**
 * Random shapes for tests, and reference implementations of the geometry that share only
 * GeographicLib with the production code. The reference implementations sample points along the
 * sides of outlines, and use no vector arithmetic.
 */
final class TestShapes {
  static final long NANODEGREES_PER_DEGREE = 1_000_000_000L;

  private TestShapes() {}

  static Position latLng(double lat, double lng) {
    return Position.ofDegrees(lat, lng);
  }

  /** Returns a random position, often near a pole, the antimeridian or the equator. */
  static Position randomPosition(Chance chance) {
    double lat =
        switch ((int) chance.between(0, 3)) {
          case 0 -> 90 - chance.fraction() * 2;
          case 1 -> -90 + chance.fraction() * chance.fraction() * 0.1;
          case 2 -> chance.fraction() * 2 - 1;
          default -> chance.fraction() * 180 - 90;
        };
    double lng = chance.oneIn(3) ? 180 + chance.fraction() * 2 - 1 : chance.fraction() * 360 - 180;
    return latLng(lat, lng);
  }

  /** Returns the position {@code metres} away in the direction {@code azimuth}, in degrees. */
  static Position offsetPosition(Position position, double azimuth, double metres) {
    GeodesicData destination =
        Geodesic.WGS84.Direct(position.latDegrees(), position.lngDegrees(), azimuth, metres);
    return latLng(destination.lat2, destination.lon2);
  }

  static GeodesicLine geodesicBetween(Position a, Position b) {
    return Geodesic.WGS84.InverseLine(
        a.latDegrees(), a.lngDegrees(), b.latDegrees(), b.lngDegrees());
  }

  static GeodesicData solveInverseGeodesic(Position a, Position b) {
    return Geodesic.WGS84.Inverse(a.latDegrees(), a.lngDegrees(), b.latDegrees(), b.lngDegrees());
  }

  /**
   * Returns a random outline that is star-shaped around {@code middle} and therefore does not cross
   * itself.
   */
  static Outline randomStarOutline(Chance chance, Position middle, double sizeM, int corners) {
    List<Position> vertices = new ArrayList<>();
    double turn = chance.fraction() * 360;
    for (int i = 0; i < corners; i++) {
      double azimuth = turn + 360.0 * (i + 0.6 * chance.fraction()) / corners;
      vertices.add(offsetPosition(middle, azimuth, sizeM * (0.5 + 0.5 * chance.fraction())));
    }
    return new Outline(chance.oneIn(2) ? vertices : vertices.reversed());
  }

  static Footprint randomFootprint(Chance chance, Position middle, double sizeM) {
    return chance.oneIn(3)
        ? new Circle(middle, Math.round(1000 * sizeM))
        : randomStarOutline(chance, middle, sizeM, (int) chance.between(4, 12));
  }

  /** Returns points along the border, at most {@code stepM} apart. */
  static List<Position> sampleBorder(Footprint footprint, double stepM) {
    List<Position> points = new ArrayList<>();
    switch (footprint) {
      case Circle circle -> {
        double radius = circle.radiusMm() / 1000.0;
        int steps = (int) Math.ceil(2 * Math.PI * radius / stepM);
        for (int i = 0; i < steps; i++) {
          points.add(offsetPosition(circle.centre(), 360.0 * i / steps, radius));
        }
      }
      case Outline outline -> {
        List<Position> vertices = outline.vertices();
        for (int i = 0; i < vertices.size(); i++) {
          GeodesicLine side =
              geodesicBetween(vertices.get(i), vertices.get((i + 1) % vertices.size()));
          int steps = (int) Math.ceil(side.Distance() / stepM);
          for (int k = 0; k < steps; k++) {
            GeodesicData point = side.Position(side.Distance() * k / steps);
            points.add(latLng(point.lat2, point.lon2));
          }
        }
      }
    }
    return points;
  }

  /**
   * Returns whether the footprint contains the position. A circle is tested by distance, and an
   * outline by the winding number of its sampled border.
   */
  static boolean containsPosition(Footprint footprint, List<Position> border, Position position) {
    if (footprint instanceof Circle circle) {
      return solveInverseGeodesic(circle.centre(), position).s12 <= circle.radiusMm() / 1000.0;
    }
    double turns = 0;
    double previousAzimuth = solveInverseGeodesic(position, border.getLast()).azi1;
    for (Position point : border) {
      double azimuth = solveInverseGeodesic(position, point).azi1;
      turns += Math.IEEEremainder(azimuth - previousAzimuth, 360);
      previousAzimuth = azimuth;
    }
    return Math.abs(turns) > 180;
  }

  /** Returns the minimum distance between two sets of points, in metres. */
  static double minDistanceM(List<Position> a, List<Position> b) {
    double min = Double.MAX_VALUE;
    for (Position p : a) {
      for (Position q : b) {
        // Skip pairs that are too far apart in latitude alone. A degree is never less than 110 km.
        if (Math.abs(p.latDegrees() - q.latDegrees()) * 110_000 < min) {
          min = Math.min(min, solveInverseGeodesic(p, q).s12);
        }
      }
    }
    return min;
  }
}
