package hotline.line.planning;

import hotline.airspace.Datum;
import hotline.airspace.DeclaredVolume;
import hotline.airspace.FlightPath;
import hotline.airspace.Minima;
import hotline.airspace.PathPoint;
import hotline.airspace.TimeInterval;
import hotline.line.commitment.ExactVolume;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides whether a conflict is only a matter of margins: the volumes overlap, but the two paths
 * keep the minima at every offset in time up to the buffer of the terms, or a larger one that
 * either volume declares.
 *
 * <p>All offsets within an interval are tested at once, by testing the middle one with minima that
 * are widened by the distance flown in half of the interval. If that fails, the interval is halved.
 * Any doubt counts as a real conflict.
 */
final class TimeMargins {
  /** The half-width below which an interval of offsets is not halved again. */
  private static final long RESOLUTION_US = 500_000;

  /** The limit on the work that the volumes of another party can cause for one pair of flights. */
  private static final int TESTS_MAX = 2_000;

  private final long agreedBufferUs;
  private int remainingTests = TESTS_MAX;

  private TimeMargins(long agreedBufferUs) {
    this.agreedBufferUs = agreedBufferUs;
  }

  /**
   * Returns whether all paths of two flights keep the minima at every offset. Blocks are ignored.
   */
  static boolean keepPathsApart(
      List<DeclaredVolume> own, List<DeclaredVolume> other, long agreedBufferUs) {
    TimeMargins margins = new TimeMargins(agreedBufferUs);
    return own.stream().allMatch(a -> other.stream().allMatch(b -> margins.keepApart(a, b)));
  }

  private boolean keepApart(DeclaredVolume a, DeclaredVolume b) {
    FlightPath moved = a.path();
    FlightPath fixed = b.path();
    if (moved == null || fixed == null) {
      return true;
    }
    long offsetMaxUs = Math.max(bufferUs(a, moved), bufferUs(b, fixed));
    long fromUs = Math.max(-offsetMaxUs, fixed.times().startUs() - moved.times().endUs());
    long toUs = Math.min(offsetMaxUs, fixed.times().endUs() - moved.times().startUs());
    return fromUs > toUs
        || new PathPair(moved, fixed, a.minimaWith(b, 0).minima()).keepsApart(fromUs, toUs);
  }

  private long bufferUs(DeclaredVolume volume, FlightPath path) {
    return new ExactVolume(volume.volume(), path).timeBufferUs(agreedBufferUs);
  }

  private final class PathPair {
    private final FlightPath moved;
    private final FlightPath fixed;
    private final Minima minima;
    private double metresPerUs;
    private double feetPerUs;

    PathPair(FlightPath moved, FlightPath fixed, Minima minima) {
      this.moved = moved;
      this.fixed = fixed;
      this.minima = minima;
      for (int i = 1; i < moved.points().size(); i++) {
        PathPoint from = moved.points().get(i - 1);
        PathPoint to = moved.points().get(i);
        double durationUs = (double) (to.timeUs() - from.timeUs());
        double feet =
            Math.abs(to.height() - from.height())
                * (moved.datum().isInFeet() ? 1 : 10.0 / Datum.TENTHS_OF_MM_PER_FOOT);
        metresPerUs =
            Math.max(metresPerUs, from.position().distanceMm(to.position()) / 1000.0 / durationUs);
        feetPerUs = Math.max(feetPerUs, feet / durationUs);
      }
    }

    boolean keepsApart(long fromUs, long toUs) {
      long halfUs = Math.ceilDiv(toUs - fromUs, 2);
      long middleUs = fromUs + halfUs;
      if (--remainingTests < 0
          || moved.times().startUs() + fromUs < 0
          || moved.times().endUs() + middleUs + halfUs > TimeInterval.MAX_US) {
        return false;
      }
      FlightPath delayed = delayedAndHeldAtEnds(middleUs, halfUs);
      Minima widened = minima.widened(metresPerUs * halfUs, feetPerUs * halfUs);
      if (!FlightPath.insideMinima(delayed, fixed, widened)) {
        return true;
      }
      return halfUs > RESOLUTION_US
          && !FlightPath.insideMinima(delayed, fixed, minima)
          && keepsApart(fromUs, middleUs)
          && keepsApart(middleUs, toUs);
    }

    /**
     * Returns the delayed path, with the aircraft waiting for {@code holdUs} at each end, so that
     * it exists at every instant at which it would under any offset of the interval.
     */
    private FlightPath delayedAndHeldAtEnds(long delayUs, long holdUs) {
      List<PathPoint> points = new ArrayList<>();
      moved.points().forEach(point -> points.add(delayed(point, delayUs)));
      if (holdUs > 0) {
        points.addFirst(delayed(points.getFirst(), -holdUs));
        points.add(delayed(points.getLast(), holdUs));
      }
      return new FlightPath(points, moved.datum());
    }

    private static PathPoint delayed(PathPoint point, long delayUs) {
      return new PathPoint(point.timeUs() + delayUs, point.position(), point.height());
    }
  }
}
