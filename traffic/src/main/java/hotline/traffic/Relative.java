package hotline.traffic;

import hotline.airspace.Minima;
import hotline.traffic.separation.Interval;
import hotline.traffic.separation.RelativeMotion;
import java.util.Optional;

/**
 * How one aircraft moves as seen from another over one stretch of time: linearly, by a part that
 * runs from 0 at its start to 1 at its end.
 */
record Relative(long fromUs, long untilUs, RelativeMotion motion) {
  private static final Interval WHOLE = new Interval(0, 1);

  /** The motion between two times with no point of either strictly between them. */
  static Relative between(MeasuredTrack one, MeasuredTrack other, long fromUs, long untilUs) {
    double[] start = apart(one, other, fromUs);
    double[] end = untilUs > fromUs ? apart(one, other, untilUs) : start;
    return new Relative(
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

  /** Three metres and one foot. */
  private static double[] apart(MeasuredTrack one, MeasuredTrack other, long timeUs) {
    double[] a = new double[4];
    double[] b = new double[4];
    one.at(timeUs, a);
    other.at(timeUs, b);
    for (int i = 0; i < 4; i++) {
      b[i] -= a[i];
    }
    return b;
  }

  /** The stretch in which the two are inside both minima, as parts of the whole. */
  Optional<Interval> inside(Minima minima) {
    return motion.lost(minima).flatMap(WHOLE::meet);
  }

  /** The last whole µs at or before {@code part}. */
  long floorUs(double part) {
    return fromUs + (long) Math.floor(part * (untilUs - fromUs));
  }

  /** The first whole µs at or after {@code part}. */
  long ceilUs(double part) {
    return fromUs + (long) Math.ceil(part * (untilUs - fromUs));
  }

  long nearestUs(double part) {
    return fromUs + Math.round(part * (untilUs - fromUs));
  }
}
