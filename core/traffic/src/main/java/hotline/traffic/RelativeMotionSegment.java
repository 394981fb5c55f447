package hotline.traffic;

import hotline.airspace.Minima;
import hotline.traffic.separation.Interval;
import hotline.traffic.separation.RelativeMotion;
import java.util.Optional;

/**
 * The linear motion of one aircraft relative to another over a period of time. The time parameter
 * runs from 0 at the start of the period to 1 at its end.
 */
record RelativeMotionSegment(long fromUs, long untilUs, RelativeMotion motion) {
  private static final Interval WHOLE_PERIOD = new Interval(0, 1);

  /**
   * Returns the relative motion between two times, with no point of either track strictly between
   * them.
   */
  static RelativeMotionSegment between(EcefTrack one, EcefTrack other, long fromUs, long untilUs) {
    double[] start = relativePosition(one, other, fromUs);
    double[] end = untilUs > fromUs ? relativePosition(one, other, untilUs) : start;
    return new RelativeMotionSegment(
        fromUs,
        untilUs,
        new RelativeMotion(
            start[0],
            start[1],
            start[2],
            end[0] - start[0],
            end[1] - start[1],
            end[2] - start[2],
            start[3],
            end[3] - start[3]));
  }

  /** Returns the relative position: x, y and z in metres, followed by the height in feet. */
  private static double[] relativePosition(EcefTrack one, EcefTrack other, long timeUs) {
    double[] a = new double[4];
    double[] b = new double[4];
    one.writePositionAt(timeUs, a);
    other.writePositionAt(timeUs, b);
    for (int i = 0; i < 4; i++) {
      b[i] -= a[i];
    }
    return b;
  }

  /**
   * Returns the part of the period, as fractions of it, in which the two are inside both minima.
   */
  Optional<Interval> lossInterval(Minima minima) {
    return motion.lost(minima).flatMap(WHOLE_PERIOD::meet);
  }

  /** Returns the time at the given fraction of the period, rounded down to a microsecond. */
  long floorTimeUs(double fraction) {
    return fromUs + (long) Math.floor(fraction * (untilUs - fromUs));
  }

  /** Returns the time at the given fraction of the period, rounded up to a microsecond. */
  long ceilTimeUs(double fraction) {
    return fromUs + (long) Math.ceil(fraction * (untilUs - fromUs));
  }

  long roundedTimeUs(double fraction) {
    return fromUs + Math.round(fraction * (untilUs - fromUs));
  }
}
