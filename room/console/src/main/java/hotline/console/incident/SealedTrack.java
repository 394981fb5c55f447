package hotline.console.incident;

import hotline.api.input.Distances;
import hotline.api.view.casefile.EvidenceViews.TrackReading;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The track of one aircraft, as the node has read it from an evidence file.
 *
 * @param label the name of a track whose file names no aircraft
 * @param callSign the call sign; empty if the file states none, or none that can be displayed
 * @param aircraft the sensors' name for the aircraft, such as its address; empty like the call sign
 * @param points at least two positions, in order of time
 */
public record SealedTrack(String label, String callSign, String aircraft, List<Point> points) {
  private static final int POINTS_MAX = 600;
  private static final double METRES_PER_DEGREE = 111_195;

  /** No position is inferred between reports that are further apart. */
  private static final Duration GAP_MAX = Duration.ofMinutes(1);

  /** A position in degrees, with its pressure altitude if that is known. */
  public record Point(Instant at, double lat, double lng, @Nullable Double feet) {
    /** Returns the horizontal distance to another position. */
    public double metresTo(Point other) {
      return new Approach(this, other).metres();
    }

    /** Returns the latitude and longitude in nanodegrees. */
    public List<Long> latLng() {
      return List.of(Math.round(lat * 1e9), Math.round(lng * 1e9));
    }
  }

  /** The positions of two aircraft at the same instant. */
  public record Approach(Point first, Point second) {
    double eastMetres() {
      return Math.IEEEremainder(second.lng - first.lng, 360)
          * METRES_PER_DEGREE
          * Math.cos(Math.toRadians((first.lat + second.lat) / 2));
    }

    double northMetres() {
      return (second.lat - first.lat) * METRES_PER_DEGREE;
    }

    public double metres() {
      return Math.hypot(eastMetres(), northMetres());
    }

    /** Returns the vertical distance, or null if either height is unknown. */
    public @Nullable Double feet() {
      return first.feet == null || second.feet == null ? null : Math.abs(first.feet - second.feet);
    }

    /** Formats the distances, as in {@code 0.7 NM, 300 ft}. */
    public String describe() {
      return Distances.formatSeparation(Math.round(metres() * 1_000)) + describeHeight(feet());
    }
  }

  /** Formats a vertical distance to follow a horizontal one. */
  static String describeHeight(@Nullable Double feet) {
    return feet == null ? "" : ", " + Math.round(feet / 10) * 10 + " ft";
  }

  public String name() {
    return !callSign.isEmpty() ? callSign : aircraft.isEmpty() ? label : aircraft;
  }

  public boolean hasHeights() {
    return points.stream().anyMatch(each -> each.feet != null);
  }

  /**
   * Returns the part of the track whose positions pass a test, thinned to a bounded number. It is
   * empty if fewer than two remain.
   */
  Optional<SealedTrack> retain(Predicate<Point> test) {
    List<Point> kept = points.stream().filter(test).toList();
    int step = Math.ceilDiv(kept.size(), POINTS_MAX);
    List<Point> thinned =
        IntStream.range(0, kept.size())
            .filter(i -> i % step == 0 || i == kept.size() - 1)
            .mapToObj(kept::get)
            .toList();
    return kept.size() < 2
        ? Optional.empty()
        : Optional.of(new SealedTrack(label, callSign, aircraft, thinned));
  }

  /** Returns the track of a reading, or empty if it cannot be drawn. */
  public static Optional<SealedTrack> of(String label, TrackReading reading) {
    List<Point> points =
        reading.points().stream()
            .map(each ->
                new Point(
                    each.at(),
                    each.latNanodegrees() / 1e9,
                    each.lngNanodegrees() / 1e9,
                    each.feet()))
            .toList();
    return points.isEmpty()
        ? Optional.empty()
        : Optional.of(new SealedTrack(label, reading.callSign(), reading.aircraft(), points));
  }

  /** Returns where two tracks were horizontally closest, or empty if they share no time. */
  public Optional<Approach> closestApproachTo(SealedTrack other) {
    List<Approach> candidates = new ArrayList<>();
    Approach previous = null;
    for (Instant at :
        Stream.concat(points.stream(), other.points.stream())
            .map(Point::at)
            .distinct()
            .sorted()
            .toList()) {
      Approach current = approachAt(other, at);
      if (current != null) {
        candidates.add(current);
        if (previous != null) {
          Stream.ofNullable(approachAt(other, closestInstant(previous, current)))
              .forEach(candidates::add);
        }
      }
      previous = current;
    }
    return candidates.stream().min(Comparator.comparingDouble(Approach::metres));
  }

  /** Returns the time of the least distance between two reports, assuming straight flight. */
  private static Instant closestInstant(Approach from, Approach to) {
    double east = to.eastMetres() - from.eastMetres();
    double north = to.northMetres() - from.northMetres();
    double squared = east * east + north * north;
    double share =
        squared == 0 ? 0 : -(from.eastMetres() * east + from.northMetres() * north) / squared;
    long millis = Duration.between(from.first.at, to.first.at).toMillis();
    return from.first.at.plusMillis(Math.round(Math.clamp(share, 0, 1) * millis));
  }

  private @Nullable Approach approachAt(SealedTrack other, Instant at) {
    Point first = pointAt(at);
    Point second = other.pointAt(at);
    return first == null || second == null ? null : new Approach(first, second);
  }

  /** Returns the position at an instant, or null if the track does not cover it. */
  @Nullable Point pointAt(Instant at) {
    int found =
        Collections.binarySearch(
            points, new Point(at, 0, 0, null), Comparator.comparing(Point::at));
    if (found >= 0) {
      return points.get(found);
    }
    int next = -found - 1;
    if (next == 0 || next == points.size()) {
      return null;
    }
    Point from = points.get(next - 1);
    Point to = points.get(next);
    Duration gap = Duration.between(from.at, to.at);
    if (gap.compareTo(GAP_MAX) > 0) {
      return null;
    }
    double share = (double) Duration.between(from.at, at).toNanos() / gap.toNanos();
    return new Point(
        at,
        from.lat + share * (to.lat - from.lat),
        Math.IEEEremainder(from.lng + share * Math.IEEEremainder(to.lng - from.lng, 360), 360),
        from.feet == null || to.feet == null ? null : from.feet + share * (to.feet - from.feet));
  }
}
