package hotline.airspace;

import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An immutable 4-D trajectory. Between consecutive points, the aircraft follows the geodesic at a
 * constant ground speed and a constant rate of climb.
 *
 * <p>Linear interpolation in latitude and longitude would differ only slightly: over 10 s at 300
 * m/s, the two stay within 1 m of each other up to 80° of latitude (L² tan φ / 8 R).
 */
public final class FlightPath {
  /** The maximum number of points in a path. */
  public static final int POINTS_MAX = 20_000;

  /** The maximum length of a leg, 5,000 km in millimetres, which keeps its geodesic unambiguous. */
  public static final long LEG_MAX_MM = 5_000_000_000L;

  /** The longest path over the ground, 100,000 km in millimetres. */
  public static final long LENGTH_MAX_MM = 100_000_000_000L;

  private final List<PathPoint> points;
  private final Datum datum;

  /**
   * This field and the next two cache costly results. The values are immutable, so threads that
   * race merely compute them twice.
   */
  private volatile @Nullable PiecewiseLinearPath linearApproximation;

  private volatile @Nullable GroundFigure groundTrack;
  private volatile @Nullable Containment lastContainment;

  /**
   * Whether the ground track stays within an outline. A path is usually tested against only one.
   */
  private record Containment(Outline outline, boolean isInside) {}

  /**
   * Creates a path from points that pass {@link #check}. In particular, their times must be
   * strictly increasing.
   */
  public FlightPath(List<PathPoint> points, Datum datum) {
    ValueChecks.requireValid(validate(points, datum));
    this.points = List.copyOf(points);
    this.datum = datum;
  }

  /** Creates a path that has the positions of another, so that its legs need not be measured. */
  private FlightPath(List<PathPoint> points, FlightPath sameTrack) {
    this.points = points;
    this.datum = sameTrack.datum;
    this.groundTrack = sameTrack.groundTrack;
    this.lastContainment = sameTrack.lastContainment;
  }

  /** Returns the reason why the points are not a valid path, or empty if they are. */
  public static Optional<String> check(List<PathPoint> points, Datum datum) {
    return validate(points, datum).map(Sentence::toString);
  }

  private static Optional<Sentence> validate(List<PathPoint> points, Datum datum) {
    if (points.size() < 2 || points.size() > POINTS_MAX) {
      return Optional.of(Sentence.of("shape.path-points", POINTS_MAX, points.size()));
    }
    boolean mayBeTooLong = 1_000 * lengthUpperBoundM(points) >= LEG_MAX_MM;
    long lengthMm = 0;
    for (int i = 0; i < points.size(); i++) {
      PathPoint point = points.get(i);
      if (point.height() < datum.least() || point.height() > datum.most()) {
        return Optional.of(
            Sentence.of(
                "shape.path-height",
                datum.least(),
                datum.most(),
                datum.unit(),
                point.height(),
                i + 1));
      }
      if (i == 0) {
        continue;
      }
      PathPoint previous = points.get(i - 1);
      if (previous.timeUs() >= point.timeUs()) {
        return Optional.of(Sentence.of("shape.path-order", i + 1));
      }
      long legMm = mayBeTooLong ? previous.position().distanceMm(point.position()) : 0;
      lengthMm += legMm;
      if (legMm > LEG_MAX_MM || lengthMm > LENGTH_MAX_MM) {
        return Optional.of(Sentence.of("shape.path-length", i + 1));
      }
    }
    return Optional.empty();
  }

  private static double lengthUpperBoundM(List<PathPoint> points) {
    double lengthM = 0;
    for (int i = 1; i < points.size(); i++) {
      lengthM += points.get(i - 1).position().distanceUpperBoundM(points.get(i).position());
    }
    return lengthM;
  }

  /** Returns the points in time order. */
  public List<PathPoint> points() {
    return points;
  }

  /** Returns the datum of the heights. */
  public Datum datum() {
    return datum;
  }

  /** Returns the interval from the first point to the last. */
  public TimeInterval times() {
    return new TimeInterval(points.getFirst().timeUs(), points.getLast().timeUs());
  }

  /**
   * Returns the flight's position at {@code timeUs}, or empty if that is before the first point or
   * after the last.
   */
  public Optional<PathPoint> at(long timeUs) {
    if (timeUs < points.getFirst().timeUs() || timeUs > points.getLast().timeUs()) {
      return Optional.empty();
    }
    return Optional.of(linearApproximation().pathPointAt(timeUs));
  }

  /**
   * Returns whether the ground track lies inside the footprint. A track that touches a side of an
   * outline does not count as inside.
   */
  public boolean staysWithin(Footprint footprint) {
    return switch (footprint) {
      case Circle circle -> points.stream().allMatch(point -> circle.contains(point.position()));
      case Outline outline -> staysWithinOutline(outline);
    };
  }

  private boolean staysWithinOutline(Outline outline) {
    Containment known = lastContainment;
    if (known == null || !known.outline().equals(outline)) {
      known = new Containment(outline, GroundFigure.of(outline).strictlyContains(groundTrack()));
      lastContainment = known;
    }
    return known.isInside();
  }

  /**
   * Returns this path delayed by {@code delayUs} and raised by {@code heightChange}, in the datum's
   * unit. Either may be negative.
   */
  public FlightPath shifted(long delayUs, long heightChange) {
    List<PathPoint> moved =
        points.stream()
            .map(p -> new PathPoint(p.timeUs() + delayUs, p.position(), p.height() + heightChange))
            .toList();
    // Only a height can become invalid. The public constructor then reports it.
    return moved.stream().allMatch(p -> p.height() >= datum.least() && p.height() <= datum.most())
        ? new FlightPath(moved, this)
        : new FlightPath(moved, datum);
  }

  /**
   * Returns the closest approach of two flights, or empty if their times do not overlap. This is
   * the earliest instant that minimises the greater of two ratios: horizontal distance to
   * horizontal minimum, and vertical distance to vertical minimum.
   */
  public static Optional<ClosestApproach> closestApproach(
      FlightPath a, FlightPath b, Minima minima) {
    return ClosestApproachSearch.findClosestApproach(a, b, minima);
  }

  /**
   * Returns whether the two flights are, at some instant, closer than both the horizontal and the
   * vertical minimum. A distance exactly equal to a minimum is not a loss of separation.
   */
  public static boolean insideMinima(FlightPath a, FlightPath b, Minima minima) {
    return ClosestApproachSearch.findClosestApproach(a, b, minima)
        .filter(found -> found.inside(minima))
        .isPresent();
  }

  PiecewiseLinearPath linearApproximation() {
    PiecewiseLinearPath known = linearApproximation;
    if (known == null) {
      known = PiecewiseLinearPath.fromPoints(points, datum);
      linearApproximation = known;
    }
    return known;
  }

  GroundFigure groundTrack() {
    GroundFigure known = groundTrack;
    if (known == null) {
      known = GroundFigure.ofPolyline(points.stream().map(PathPoint::position).toList());
      groundTrack = known;
    }
    return known;
  }

  /** Returns whether the other object is a path with the same points and datum. */
  @Override
  public boolean equals(Object o) {
    return o instanceof FlightPath other && points.equals(other.points) && datum == other.datum;
  }

  @Override
  public int hashCode() {
    return 31 * points.hashCode() + datum.hashCode();
  }

  @Override
  public String toString() {
    return "FlightPath[" + datum + ", " + points + "]";
  }
}
