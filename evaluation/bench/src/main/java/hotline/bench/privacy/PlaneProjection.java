package hotline.bench.privacy;

import hotline.airspace.Cells;
import hotline.airspace.Position;
import java.util.List;

/**
 * Projects latitudes and longitudes onto a plane, with coordinates in km. The projection error over
 * one country is about half a percent, which is far less than the estimation errors that the
 * privacy benchmark measures.
 */
final class PlaneProjection {
  private static final double KM_PER_DEGREE = 111.195;
  private static final double DEGREES_PER_NANODEGREE = 1e-9;
  private static final double ORIGIN_LAT_DEGREES = 46.8;
  private static final double ORIGIN_LNG_DEGREES = 8.2;
  private static final double LONGITUDE_SCALE = Math.cos(Math.toRadians(ORIGIN_LAT_DEGREES));

  private PlaneProjection() {}

  /** A position on the plane, in km from the origin. */
  record PlanePoint(double eastKm, double northKm) {
    double distanceKm(PlanePoint other) {
      return Math.hypot(eastKm - other.eastKm, northKm - other.northKm);
    }

    PlanePoint plusScaled(PlanePoint other, double factor) {
      return new PlanePoint(eastKm + factor * other.eastKm, northKm + factor * other.northKm);
    }

    PlanePoint minus(PlanePoint other) {
      return new PlanePoint(eastKm - other.eastKm, northKm - other.northKm);
    }

    PlanePoint midpoint(PlanePoint other) {
      return new PlanePoint((eastKm + other.eastKm) / 2, (northKm + other.northKm) / 2);
    }

    /** Returns the shortest distance to the segment between two positions. */
    double distanceKm(PlanePoint from, PlanePoint to) {
      PlanePoint along = to.minus(from);
      double lengthSquared = along.eastKm * along.eastKm + along.northKm * along.northKm;
      PlanePoint offset = minus(from);
      double fraction =
          (offset.eastKm * along.eastKm + offset.northKm * along.northKm) / lengthSquared;
      return lengthSquared == 0
          ? distanceKm(from)
          : distanceKm(from.plusScaled(along, Math.clamp(fraction, 0, 1)));
    }
  }

  static PlanePoint project(long latNanodegrees, long lngNanodegrees) {
    return new PlanePoint(
        (lngNanodegrees * DEGREES_PER_NANODEGREE - ORIGIN_LNG_DEGREES)
            * KM_PER_DEGREE
            * LONGITUDE_SCALE,
        (latNanodegrees * DEGREES_PER_NANODEGREE - ORIGIN_LAT_DEGREES) * KM_PER_DEGREE);
  }

  /** A region of the plane, described by its area in km² and its centre. */
  record PlaneRegion(double areaKm2, PlanePoint centre) {}

  static PlaneRegion regionOf(long[] cells) {
    double areaKm2 = 0;
    PlanePoint sum = new PlanePoint(0, 0);
    for (long cell : cells) {
      PlaneRegion one = regionOf(Cells.corners(cell));
      areaKm2 += one.areaKm2;
      sum = sum.plusScaled(one.centre, one.areaKm2);
    }
    return new PlaneRegion(areaKm2, new PlanePoint(sum.eastKm / areaKm2, sum.northKm / areaKm2));
  }

  private static PlaneRegion regionOf(List<Position> corners) {
    double areaKm2 = 0;
    PlanePoint sum = new PlanePoint(0, 0);
    for (int i = 0; i < corners.size(); i++) {
      PlanePoint one = project(corners.get(i));
      PlanePoint next = project(corners.get((i + 1) % corners.size()));
      areaKm2 += one.eastKm * next.northKm - next.eastKm * one.northKm;
      sum = sum.plusScaled(one, 1.0 / corners.size());
    }
    return new PlaneRegion(Math.abs(areaKm2) / 2, sum);
  }

  private static PlanePoint project(Position position) {
    return project(position.latNanodegrees(), position.lngNanodegrees());
  }
}
