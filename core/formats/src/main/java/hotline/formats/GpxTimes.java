package hotline.formats;

import static java.util.Objects.requireNonNull;

import hotline.airspace.typed.TypedDistance;
import hotline.formats.GpxPath.Point;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the times at which an aircraft passes the points of a GPX path. */
public final class GpxTimes {
  /** The times of a route that is faster than this are those at which its points were drawn. */
  private static final double ROUTE_KNOTS_MAX = 1_000;

  private static final double ROUTE_KNOTS_MIN = 5;

  /** An aircraft that later exceeds this speed is taxiing while it is slower. */
  private static final double FLYING_KNOTS = 40;

  private static final long TAXI_DISTANCE_MM = 2 * TypedDistance.NAUTICAL_MILE_MM;
  private static final long STANDING_DISTANCE_MM = 100_000;

  /** The scatter of satellite heights on the ground. */
  private static final double GROUND_SCATTER_M = 20;

  private GpxTimes() {}

  /** Returns whether at least two points have a time. */
  public static boolean hasTimes(GpxPath path) {
    return path.points().stream().filter(each -> each.time() != null).count() > 1;
  }

  /**
   * Returns the path from its take-off, with a time at every point, or empty if its times are not
   * those of a flight. A missing time is estimated from the distances.
   */
  public static Optional<GpxPath> fromTakeOff(GpxPath path) {
    List<Point> points = path.points();
    int[] timed =
        IntStream.range(0, points.size()).filter(i -> points.get(i).time() != null).toArray();
    if (timed.length < 2
        || secondsBetween(points.get(timed[0]), points.get(timed[timed.length - 1])) <= 0
        || IntStream.range(1, timed.length)
            .anyMatch(i -> secondsBetween(points.get(timed[i - 1]), points.get(timed[i])) < 0)) {
      return Optional.empty();
    }
    double[] flownMm = new double[points.size()];
    for (int i = 1; i < flownMm.length; i++) {
      flownMm[i] = flownMm[i - 1] + (double) distanceMm(points.get(i - 1), points.get(i));
    }
    List<Point> complete = new ArrayList<>();
    for (int i = 0, next = 0; i < points.size(); i++) {
      next += next < timed.length && timed[next] < i ? 1 : 0;
      // A point before the first time or after the last is reached at the average speed.
      boolean isBetween = next > 0 && next < timed.length;
      int from = isBetween ? timed[next - 1] : timed[0];
      int to = isBetween ? timed[next] : timed[timed.length - 1];
      double share =
          (flownMm[i] - flownMm[from])
              / Math.max(STANDING_DISTANCE_MM, flownMm[to] - flownMm[from]);
      Point point = points.get(i);
      long estimatedMs = Math.round(1e3 * share * secondsBetween(points.get(from), points.get(to)));
      Instant time =
          point.time() != null
              ? point.time()
              : requireNonNull(points.get(from).time()).plusMillis(estimatedMs);
      complete.add(new Point(point.position(), point.elevationM(), time));
    }
    double knots =
        knotsOf(
            flownMm[flownMm.length - 1], secondsBetween(complete.getFirst(), complete.getLast()));
    return path.element().equals("trk") || (knots >= ROUTE_KNOTS_MIN && knots <= ROUTE_KNOTS_MAX)
        ? Optional.of(path.withPoints(complete.subList(findTakeOff(complete), complete.size())))
        : Optional.empty();
  }

  /** Returns the index of the last point at which the aircraft has not yet left the ground. */
  private static int findTakeOff(List<Point> points) {
    Point first = points.getFirst();
    int standing = 0;
    for (int i = 1; i < points.size(); i++) {
      Point point = points.get(i);
      long mm = distanceMm(first, point);
      double seconds = secondsBetween(points.get(i - 1), point);
      boolean isFast =
          knotsOf((double) distanceMm(points.get(i - 1), point), seconds) >= FLYING_KNOTS;
      boolean hasClimbed =
          first.elevationM() != null
              && point.elevationM() != null
              && Math.abs(point.elevationM() - first.elevationM()) > GROUND_SCATTER_M;
      if (isFast && mm > STANDING_DISTANCE_MM) {
        return i - 1;
      }
      if (hasClimbed || mm > TAXI_DISTANCE_MM) {
        return standing;
      }
      standing = standing == i - 1 && mm <= STANDING_DISTANCE_MM ? i : standing;
    }
    return 0;
  }

  /** Returns the largest difference between the times of a path and those at a constant speed. */
  public static Duration differenceAt(double knots, GpxPath timed) {
    List<Point> points = timed.points();
    double flownMm = 0;
    double largestSeconds = 0;
    for (int i = 1; i < points.size(); i++) {
      flownMm += (double) distanceMm(points.get(i - 1), points.get(i));
      double expectedSeconds = 3_600 * flownMm / TypedDistance.NAUTICAL_MILE_MM / knots;
      double statedSeconds = secondsBetween(points.getFirst(), points.get(i));
      largestSeconds = Math.max(largestSeconds, Math.abs(statedSeconds - expectedSeconds));
    }
    return Duration.ofSeconds(Math.round(largestSeconds));
  }

  private static long distanceMm(Point from, Point to) {
    return from.position().distanceMm(to.position());
  }

  private static double secondsBetween(Point from, Point to) {
    return (double)
            Duration.between(requireNonNull(from.time()), requireNonNull(to.time())).toMillis()
        / 1e3;
  }

  private static double knotsOf(double mm, double seconds) {
    return 3_600 * mm / TypedDistance.NAUTICAL_MILE_MM / Math.max(1, seconds);
  }
}
