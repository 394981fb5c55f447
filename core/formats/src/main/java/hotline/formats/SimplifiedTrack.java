package hotline.formats;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedDistance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.IntToDoubleFunction;

/**
 * A GPX path that has been reduced to a few legs, each of which is flown at a constant speed.
 *
 * <p>The algorithm is that of Douglas and Peucker, but it measures the distance between a point and
 * the place that the leg has reached <em>at the same time</em>. A corridor that extends {@code
 * deviationMm} to each side therefore contains the aircraft also if it circles, hovers or turns
 * back along its own track.
 *
 * @param deviationMm the largest such distance
 */
public record SimplifiedTrack(Position origin, List<Leg> legs, long deviationMm) {
  /** The number of legs leaves room for their turns within the default limit on volumes. */
  static final int LEGS_MAX = 60;

  private static final double TOLERANCE_MM = 0.2 * TypedDistance.NAUTICAL_MILE_MM;

  /** The largest radius of curvature of the Earth, so that no distance is underestimated. */
  private static final double EARTH_RADIUS_MM = 6.4e9;

  /** A sortie has no shorter or slower leg. Anything less is a stay. */
  private static final long LEG_MIN_MM = 150_000;

  private static final double LEG_MIN_KNOTS = 5;

  /**
   * A straight leg, or a stay at the end of the previous leg.
   *
   * @param knots the ground speed, or 0 for a stay
   * @param points the points of the path that the leg replaces, including both ends
   */
  public record Leg(Position to, double seconds, double knots, List<GpxPath.Point> points) {}

  /** A range of points, and the one among them that is farthest from its leg. */
  private record Span(int first, int last, int farthest, double deviationMm) {}

  /** Simplifies a result of {@link GpxTimes#fromTakeOff}. */
  public static SimplifiedTrack atRecordedTimes(GpxPath path) {
    List<GpxPath.Point> points = path.points();
    var start = Objects.requireNonNull(points.getFirst().time());
    return of(
        points,
        i ->
            (double)
                    Duration.between(start, Objects.requireNonNull(points.get(i).time())).toMillis()
                / 1e3);
  }

  /** Simplifies a path along which the aircraft flies at a constant ground speed. */
  public static SimplifiedTrack atSpeed(GpxPath path, double knots) {
    List<GpxPath.Point> points = path.points();
    double[] seconds = new double[points.size()];
    for (int i = 1; i < seconds.length; i++) {
      long mm = points.get(i - 1).position().distanceMm(points.get(i).position());
      seconds[i] = seconds[i - 1] + 3_600.0 * (double) mm / TypedDistance.NAUTICAL_MILE_MM / knots;
    }
    return of(points, i -> seconds[i]);
  }

  private static SimplifiedTrack of(List<GpxPath.Point> points, IntToDoubleFunction secondsAt) {
    // Each sample is a unit vector, followed by its time.
    double[][] samples = new double[points.size()][];
    for (int i = 0; i < samples.length; i++) {
      double[] vector = GnomonicPlane.toUnitVector(points.get(i).position());
      samples[i] = new double[] {vector[0], vector[1], vector[2], secondsAt.applyAsDouble(i)};
    }
    var spans = new PriorityQueue<>(Comparator.comparingDouble(Span::deviationMm).reversed());
    spans.add(measure(samples, 0, samples.length - 1));
    while (spans.size() < LEGS_MAX && spans.element().deviationMm() > TOLERANCE_MM) {
      Span worst = spans.remove();
      spans.add(measure(samples, worst.first(), worst.farthest()));
      spans.add(measure(samples, worst.farthest(), worst.last()));
    }
    List<Leg> legs = new ArrayList<>();
    Position at = points.getFirst().position();
    double deviationMm = 0;
    for (Span span : spans.stream().sorted(Comparator.comparingInt(Span::first)).toList()) {
      Position end = points.get(span.last()).position();
      double seconds = Math.max(1, samples[span.last()][3] - samples[span.first()][3]);
      long lengthMm = at.distanceMm(end);
      double knots = 3_600.0 * (double) lengthMm / TypedDistance.NAUTICAL_MILE_MM / seconds;
      boolean moves = lengthMm >= LEG_MIN_MM && knots >= LEG_MIN_KNOTS;
      // A stay leaves the aircraft short of the end of its span, and the next leg begins there.
      long offsetMm =
          Math.max(at.distanceMm(points.get(span.first()).position()), moves ? 0 : lengthMm);
      deviationMm = Math.max(deviationMm, span.deviationMm() + (double) offsetMm);
      at = moves ? end : at;
      legs.add(
          new Leg(at, seconds, moves ? knots : 0, points.subList(span.first(), span.last() + 1)));
    }
    return new SimplifiedTrack(
        points.getFirst().position(), List.copyOf(legs), (long) Math.ceil(deviationMm));
  }

  private static Span measure(double[][] samples, int first, int last) {
    double[] from = samples[first];
    double[] to = samples[last];
    double angle = angleBetween(from, to);
    double[] expected = new double[3];
    var span = new Span(first, last, first, 0);
    for (int i = first + 1; i < last; i++) {
      double share = to[3] > from[3] ? (samples[i][3] - from[3]) / (to[3] - from[3]) : 0;
      boolean isShort = Math.sin(angle) < 1e-6;
      double fromWeight = isShort ? 1 - share : Math.sin((1 - share) * angle) / Math.sin(angle);
      double toWeight = isShort ? share : Math.sin(share * angle) / Math.sin(angle);
      for (int axis = 0; axis < 3; axis++) {
        expected[axis] = fromWeight * from[axis] + toWeight * to[axis];
      }
      double deviationMm = EARTH_RADIUS_MM * angleBetween(expected, samples[i]);
      if (deviationMm > span.deviationMm()) {
        span = new Span(first, last, i, deviationMm);
      }
    }
    return span;
  }

  private static double angleBetween(double[] a, double[] b) {
    double chord = Math.hypot(Math.hypot(a[0] - b[0], a[1] - b[1]), a[2] - b[2]);
    return 2 * Math.asin(Math.min(1, chord / 2));
  }
}
