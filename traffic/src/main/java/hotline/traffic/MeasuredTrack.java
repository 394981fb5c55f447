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
final class MeasuredTrack {
  private static final double NANO = 1e-9;

  private final List<TrackPoint> points;
  private final double[] ecefM;
  private int cursor;

  MeasuredTrack(RecordedTrack track) {
    points = track.points();
    ecefM = new double[3 * points.size()];
    for (int i = 0; i < points.size(); i++) {
      TrackPoint point = points.get(i);
      Ellipsoid.put(point.latNanodegrees() * NANO, point.lngNanodegrees() * NANO, ecefM, 3 * i);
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
  long nextAfter(long timeUs) {
    int next = seek(timeUs) + 1;
    return next < points.size() ? timeUs(next) : Long.MAX_VALUE;
  }

  /** Writes the Earth-centred x, y and z in metres, and the height in feet, at {@code timeUs}. */
  void at(long timeUs, double[] into) {
    int index = seek(timeUs);
    TrackPoint from = points.get(index);
    if (from.timeUs() == timeUs) {
      System.arraycopy(ecefM, 3 * index, into, 0, 3);
      into[3] = from.heightFt();
      return;
    }
    TrackPoint to = points.get(index + 1);
    double fraction = (double) (timeUs - from.timeUs()) / (to.timeUs() - from.timeUs());
    double lat = from.latNanodegrees() + fraction * (to.latNanodegrees() - from.latNanodegrees());
    double lng = from.lngNanodegrees() + fraction * RecordedTrack.lngStep(from, to);
    Ellipsoid.put(lat * NANO, lng * NANO, into, 0);
    into[3] = from.heightFt() + fraction * ((double) to.heightFt() - from.heightFt());
  }

  /**
   * Returns the index of the last point at or before {@code timeUs}, which must be within the
   * track.
   */
  private int seek(long timeUs) {
    if (timeUs(cursor) > timeUs) {
      cursor = 0;
    }
    while (cursor + 1 < points.size() && timeUs(cursor + 1) <= timeUs) {
      cursor++;
    }
    return cursor;
  }
}
