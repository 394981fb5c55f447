package hotline.traffic;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A continuous part of the recorded flight of one aircraft.
 *
 * <p>Latitude, longitude (by the shorter way round) and height are interpolated linearly. For
 * points {@code L} apart, this deviates from the geodesic by at most {@code 1.2 L² tan|lat| / (8
 * R)}. At 47°, that is 0.2 m for 2.5 km (ten seconds of flight) and 8 m for 17 km (a minute). The
 * actual path between points is unknown, so a track ends at any gap longer than {@link
 * RecordedTraffic#GAP_LIMIT_US}.
 *
 * @param aircraft the transponder address, as six lower-case hexadecimal digits
 * @param callsign the first call sign received, possibly empty; a later change does not split the
 *     track
 * @param points at least one, with strictly increasing times
 */
public record RecordedTrack(String aircraft, String callsign, List<TrackPoint> points) {
  private static final long FULL_TURN_NANODEGREES = 360_000_000_000L;

  /** Rejects an empty track, and times that are not strictly increasing. */
  public RecordedTrack {
    points = List.copyOf(points);
    if (points.isEmpty()) {
      throw new IllegalArgumentException("a track must have at least one point");
    }
    for (int i = 1; i < points.size(); i++) {
      if (points.get(i).timeUs() <= points.get(i - 1).timeUs()) {
        throw new IllegalArgumentException(
            "times must be strictly increasing, but are not at point " + i);
      }
    }
  }

  /** Returns the time of the first point. */
  public long startUs() {
    return points.getFirst().timeUs();
  }

  /** Returns the time of the last point. */
  public long endUs() {
    return points.getLast().timeUs();
  }

  /** Returns the interpolated position at {@code timeUs}, or empty if that is outside the track. */
  public Optional<TrackPoint> at(long timeUs) {
    if (timeUs < startUs() || timeUs > endUs()) {
      return Optional.empty();
    }
    int before = indexAtOrBefore(timeUs);
    TrackPoint from = points.get(before);
    return Optional.of(
        from.timeUs() == timeUs ? from : interpolate(from, points.get(before + 1), timeUs));
  }

  /**
   * Returns the part of the track with {@code fromUs ≤ time < untilUs}, or empty if that has no
   * points.
   */
  public Optional<RecordedTrack> during(long fromUs, long untilUs) {
    List<TrackPoint> selected = new ArrayList<>();
    for (TrackPoint point : points) {
      if (point.timeUs() >= fromUs && point.timeUs() < untilUs) {
        selected.add(point);
      }
    }
    return selected.isEmpty()
        ? Optional.empty()
        : Optional.of(new RecordedTrack(aircraft, callsign, selected));
  }

  /**
   * Returns this track shifted in time and height, for example to replay an old recording as live
   * traffic.
   */
  public RecordedTrack moved(long byUs, int byFt) {
    return new RecordedTrack(
        aircraft,
        callsign,
        points.stream()
            .map(point ->
                new TrackPoint(
                    Math.addExact(point.timeUs(), byUs),
                    point.latNanodegrees(),
                    point.lngNanodegrees(),
                    Math.addExact(point.heightFt(), byFt)))
            .toList());
  }

  /**
   * Returns the index of the last point at or before {@code timeUs}, which must be within the
   * track.
   */
  private int indexAtOrBefore(long timeUs) {
    int low = 0;
    int high = points.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (points.get(middle).timeUs() <= timeUs) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  private static TrackPoint interpolate(TrackPoint from, TrackPoint to, long timeUs) {
    double fraction = (double) (timeUs - from.timeUs()) / (to.timeUs() - from.timeUs());
    long lng = from.lngNanodegrees() + Math.round(fraction * lngDifferenceNanodegrees(from, to));
    return new TrackPoint(
        timeUs,
        from.latNanodegrees()
            + Math.round(fraction * (to.latNanodegrees() - from.latNanodegrees())),
        normaliseLongitude(lng),
        (int)
            (from.heightFt() + Math.round(fraction * ((double) to.heightFt() - from.heightFt()))));
  }

  /** Returns the difference in longitude between two points, by the shorter way round. */
  static long lngDifferenceNanodegrees(TrackPoint from, TrackPoint to) {
    return normaliseLongitude(to.lngNanodegrees() - from.lngNanodegrees());
  }

  private static long normaliseLongitude(long lngNanodegrees) {
    if (lngNanodegrees > TrackPoint.LNG_LIMIT_NANODEGREES) {
      return lngNanodegrees - FULL_TURN_NANODEGREES;
    }
    return lngNanodegrees < -TrackPoint.LNG_LIMIT_NANODEGREES
        ? lngNanodegrees + FULL_TURN_NANODEGREES
        : lngNanodegrees;
  }
}
