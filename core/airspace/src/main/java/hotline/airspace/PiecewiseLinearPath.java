package hotline.airspace;

import static hotline.airspace.Datum.TENTHS_OF_MM_PER_FOOT;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import net.sf.geographiclib.Geodesic;
import net.sf.geographiclib.GeodesicData;
import net.sf.geographiclib.GeodesicLine;
import net.sf.geographiclib.GeodesicMask;

/**
 * Approximates a flight path by straight lines in Earth-centred coordinates, in metres. Each leg is
 * divided into pieces of at most {@link #PIECE_LENGTH_MAX_M}, whose ends lie on the ellipsoid.
 */
final class PiecewiseLinearPath {
  /** The maximum length of one straight piece: 20 km. */
  static final double PIECE_LENGTH_MAX_M = 20_000;

  private final List<PathPoint> points;
  private final double feetPerHeightUnit;
  private final long[] timesUs;
  private final Vec[] ecefKnots;
  private final double[] heightsFeet;

  private PiecewiseLinearPath(
      List<PathPoint> points,
      double feetPerHeightUnit,
      long[] timesUs,
      Vec[] ecefKnots,
      double[] heightsFeet) {
    this.points = points;
    this.feetPerHeightUnit = feetPerHeightUnit;
    this.timesUs = timesUs;
    this.ecefKnots = ecefKnots;
    this.heightsFeet = heightsFeet;
  }

  static PiecewiseLinearPath fromPoints(List<PathPoint> points, Datum datum) {
    double feetPerHeightUnit = (double) datum.toTenthsOfMm(1) / TENTHS_OF_MM_PER_FOOT;
    List<Long> times = new ArrayList<>();
    List<Vec> ecefKnots = new ArrayList<>();
    List<Double> heights = new ArrayList<>();
    for (int i = 0; i < points.size(); i++) {
      PathPoint point = points.get(i);
      if (i > 0
          && points.get(i - 1).position().distanceUpperBoundM(point.position())
              > PIECE_LENGTH_MAX_M) {
        Leg leg = new Leg(points.get(i - 1), point);
        // Limit the number of straight segments so that each lasts at least one microsecond, which
        // keeps the times strictly increasing.
        long pieces =
            Math.min(
                (long) Math.ceil(leg.lengthM() / PIECE_LENGTH_MAX_M),
                point.timeUs() - points.get(i - 1).timeUs());
        for (long k = 1; k < pieces; k++) {
          long timeUs = leg.from.timeUs() + k * (point.timeUs() - leg.from.timeUs()) / pieces;
          GeodesicData position = leg.positionAt(timeUs);
          times.add(timeUs);
          ecefKnots.add(Ellipsoid.toEcef(Vec.ofDegrees(position.lat2, position.lon2)));
          heights.add(leg.heightAt(timeUs) * feetPerHeightUnit);
        }
      }
      times.add(point.timeUs());
      ecefKnots.add(Ellipsoid.toEcef(Vec.of(point.position())));
      heights.add(point.height() * feetPerHeightUnit);
    }
    return new PiecewiseLinearPath(
        points,
        feetPerHeightUnit,
        times.stream().mapToLong(Long::longValue).toArray(),
        ecefKnots.toArray(Vec[]::new),
        heights.stream().mapToDouble(Double::doubleValue).toArray());
  }

  /**
   * Returns the number of straight segments ("pieces") that approximate the path. Piece i runs from
   * knot i to knot i + 1.
   */
  int pieceCount() {
    return timesUs.length - 1;
  }

  long knotTimeUs(int knot) {
    return timesUs[knot];
  }

  /**
   * Returns the index of the straight segment that is being flown at {@code timeUs}, which must be
   * within the path's times. Where two segments join, the later one is chosen.
   */
  int pieceIndexAt(long timeUs) {
    int found = Arrays.binarySearch(timesUs, timeUs);
    return Math.min(found >= 0 ? found : -found - 2, pieceCount() - 1);
  }

  /**
   * Returns the Earth-centred position at {@code timeUs}, interpolated along the straight segment
   * with the index {@code piece}.
   */
  Vec positionAt(int piece, long timeUs) {
    Vec from = ecefKnots[piece];
    return from.plus(ecefKnots[piece + 1].minus(from).times(elapsedFraction(piece, timeUs)));
  }

  double heightFeetAt(int piece, long timeUs) {
    double from = heightsFeet[piece];
    return from + (heightsFeet[piece + 1] - from) * elapsedFraction(piece, timeUs);
  }

  private double elapsedFraction(int piece, long timeUs) {
    return (double) (timeUs - timesUs[piece]) / (timesUs[piece + 1] - timesUs[piece]);
  }

  /**
   * Returns the flight's position at {@code timeUs}, which must be within the path's times. The
   * height is rounded to the nearest unit.
   */
  PathPoint pathPointAt(long timeUs) {
    int low = 0;
    int high = points.size() - 2;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (points.get(middle).timeUs() <= timeUs) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    Leg leg = new Leg(points.get(low), points.get(low + 1));
    GeodesicData position = leg.positionAt(timeUs);
    return new PathPoint(
        timeUs,
        Position.ofDegrees(position.lat2, position.lon2),
        Math.round(heightFeetAt(pieceIndexAt(timeUs), timeUs) / feetPerHeightUnit));
  }

  /** The geodesic between two consecutive path points, flown at constant speed. */
  private static final class Leg {
    private final PathPoint from;
    private final PathPoint to;
    private final GeodesicLine geodesic;

    Leg(PathPoint from, PathPoint to) {
      this.from = from;
      this.to = to;
      geodesic =
          Geodesic.WGS84.InverseLine(
              from.position().latDegrees(),
              from.position().lngDegrees(),
              to.position().latDegrees(),
              to.position().lngDegrees(),
              GeodesicMask.STANDARD | GeodesicMask.DISTANCE_IN);
    }

    double lengthM() {
      return geodesic.Distance();
    }

    GeodesicData positionAt(long timeUs) {
      return geodesic.Position(
          geodesic.Distance() * elapsedFraction(timeUs),
          GeodesicMask.LATITUDE | GeodesicMask.LONGITUDE);
    }

    double heightAt(long timeUs) {
      return from.height() + (to.height() - from.height()) * elapsedFraction(timeUs);
    }

    private double elapsedFraction(long timeUs) {
      return (double) (timeUs - from.timeUs()) / (to.timeUs() - from.timeUs());
    }
  }
}
