package hotline.traffic;

import hotline.airspace.Ellipsoid;
import java.util.List;

/**
 * A track whose ground positions have been converted to Earth-centred, Earth-fixed metres for
 * measuring distances. The rounding error is below a micrometre.
 *
 * <p>This class is not thread-safe: it caches the index of the last lookup, because searches
 * proceed in time order.
 */
final class EcefTrack {
  private static final double DEGREES_PER_NANODEGREE = 1e-9;

  private final List<TrackPoint> points;
  private final double[] ecefCoordinatesM;
  private int lastLookupIndex;

  EcefTrack(RecordedTrack track) {
    points = track.points();
    ecefCoordinatesM = new double[3 * points.size()];
    for (int i = 0; i < points.size(); i++) {
      TrackPoint point = points.get(i);
      Ellipsoid.put(
          point.latNanodegrees() * DEGREES_PER_NANODEGREE,
          point.lngNanodegrees() * DEGREES_PER_NANODEGREE,
          ecefCoordinatesM,
          3 * i);
    }
  }

  int size() {
    return points.size();
  }

  long timeUs(int index) {
    return points.get(index).timeUs();
  }

  /**
   * Returns the time of the first point after {@code timeUs}, or {@link Long#MAX_VALUE} if there is
   * none.
   */
  long nextPointTimeUs(long timeUs) {
    int next = indexAtOrBefore(timeUs) + 1;
    return next < points.size() ? timeUs(next) : Long.MAX_VALUE;
  }

  /** Writes the Earth-centred x, y and z in metres, and the height in feet, at {@code timeUs}. */
  void writePositionAt(long timeUs, double[] into) {
    int index = indexAtOrBefore(timeUs);
    TrackPoint from = points.get(index);
    if (from.timeUs() == timeUs) {
      System.arraycopy(ecefCoordinatesM, 3 * index, into, 0, 3);
      into[3] = from.heightFt();
      return;
    }
    TrackPoint to = points.get(index + 1);
    double fraction = (double) (timeUs - from.timeUs()) / (to.timeUs() - from.timeUs());
    double lat = from.latNanodegrees() + fraction * (to.latNanodegrees() - from.latNanodegrees());
    double lng =
        from.lngNanodegrees() + fraction * RecordedTrack.lngDifferenceNanodegrees(from, to);
    Ellipsoid.put(lat * DEGREES_PER_NANODEGREE, lng * DEGREES_PER_NANODEGREE, into, 0);
    into[3] = from.heightFt() + fraction * ((double) to.heightFt() - from.heightFt());
  }

  /**
   * Returns the index of the last point at or before {@code timeUs}, which must be within the
   * track.
   */
  private int indexAtOrBefore(long timeUs) {
    if (timeUs(lastLookupIndex) > timeUs) {
      lastLookupIndex = 0;
    }
    while (lastLookupIndex + 1 < points.size() && timeUs(lastLookupIndex + 1) <= timeUs) {
      lastLookupIndex++;
    }
    return lastLookupIndex;
  }
}
