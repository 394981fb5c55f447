package hotline.bench.privacy;

import hotline.airspace.Extent;
import hotline.airspace.Position;
import hotline.bench.privacy.PlaneProjection.PlanePoint;
import hotline.bench.privacy.PlaneProjection.PlaneRegion;
import hotline.traffic.RecordedTrack;
import hotline.traffic.TrackPoint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;

/**
 * An adversary's estimate of a flight path, made from the extents of its notice. The path runs
 * through the centre of each extent, and through the centre of its overlap with the next one at the
 * time of transition. It is extrapolated by at most one segment at either end. The adversary knows
 * the terms, including the buffers of volumes and the rounding of extents.
 */
final class PathEstimate {
  /** The interval at which a track is sampled to test whether it lies inside a notice. */
  private static final long SAMPLE_INTERVAL_US = 30_000_000;

  private final List<Extent> extents;
  private final List<TimedPoint> pathPoints = new ArrayList<>();

  private record TimedPoint(double timeUs, PlanePoint spot) {}

  /**
   * Estimates a flight path from the extents of its notice. {@code paddingUs} is the mean time by
   * which buffering and rounding extend a notice before and after the flight.
   */
  PathEstimate(List<Extent> extents, double paddingUs) {
    this.extents =
        extents.stream().sorted(Comparator.comparingLong(each -> each.times().startUs())).toList();
    List<TimedPoint> inner = new ArrayList<>();
    for (int i = 0; i < this.extents.size(); i++) {
      Extent current = this.extents.get(i);
      inner.add(
          new TimedPoint(
              midTimeUs(current), PlaneProjection.regionOf(current.cells().ids()).centre()));
      if (i + 1 < this.extents.size()) {
        Extent next = this.extents.get(i + 1);
        double handover = (current.times().endUs() + next.times().startUs()) / 2.0;
        inner.add(new TimedPoint(handover, overlapCentre(current, next)));
      }
    }
    inner.sort(Comparator.comparingDouble(TimedPoint::timeUs));
    double startUs = this.extents.getFirst().times().startUs() + paddingUs;
    double endUs =
        this.extents.stream().mapToLong(each -> each.times().endUs()).max().orElseThrow()
            - paddingUs;
    TimedPoint first = inner.getFirst();
    TimedPoint last = inner.getLast();
    if (inner.size() > 1) {
      pathPoints.add(extrapolate(inner.get(1), first, startUs));
      pathPoints.addAll(inner);
      pathPoints.add(extrapolate(inner.get(inner.size() - 2), last, endUs));
    } else {
      pathPoints.addAll(inner);
    }
  }

  private static TimedPoint extrapolate(TimedPoint from, TimedPoint through, double timeUs) {
    PlanePoint step = through.spot().minus(from.spot());
    double fraction = (timeUs - through.timeUs()) / (through.timeUs() - from.timeUs());
    return new TimedPoint(timeUs, through.spot().plusScaled(step, Math.clamp(fraction, 0, 1)));
  }

  private static double midTimeUs(Extent extent) {
    return (extent.times().startUs() + extent.times().endUs()) / 2.0;
  }

  private static PlanePoint overlapCentre(Extent current, Extent next) {
    LongStream both =
        Arrays.stream(current.cells().ids())
            .filter(id -> Arrays.stream(next.cells().ids()).anyMatch(other -> other == id));
    long[] shared = both.toArray();
    PlaneRegion currentPatch = PlaneProjection.regionOf(current.cells().ids());
    PlaneRegion nextPatch = PlaneProjection.regionOf(next.cells().ids());
    return shared.length > 0
        ? PlaneProjection.regionOf(shared).centre()
        : currentPatch.centre().midpoint(nextPatch.centre());
  }

  /** Returns the estimated position of the aircraft at the given time. */
  PlanePoint positionAt(long timeUs) {
    TimedPoint before = pathPoints.getFirst();
    for (TimedPoint next : pathPoints) {
      if (next.timeUs() >= timeUs) {
        double fraction =
            next.timeUs() == before.timeUs()
                ? 0
                : (timeUs - before.timeUs()) / (next.timeUs() - before.timeUs());
        return before
            .spot()
            .plusScaled(next.spot().minus(before.spot()), Math.clamp(fraction, 0, 1));
      }
      before = next;
    }
    return before.spot();
  }

  /** Returns the distance from a position to the estimated path, in km. */
  double distanceFromPathKm(PlanePoint spot) {
    double minDistance = spot.distanceKm(pathPoints.getFirst().spot());
    for (int i = 1; i < pathPoints.size(); i++) {
      minDistance =
          Math.min(
              minDistance, spot.distanceKm(pathPoints.get(i - 1).spot(), pathPoints.get(i).spot()));
    }
    return minDistance;
  }

  /**
   * Returns the error of the estimated height at a track point, in feet. The estimate is the middle
   * of the height range of the extents that are active at the point's time.
   */
  double heightErrorFt(TrackPoint point) {
    long floor = Long.MAX_VALUE;
    long ceiling = Long.MIN_VALUE;
    for (Extent each : activeExtents(point.timeUs())) {
      floor = Math.min(floor, each.heights().floor());
      ceiling = Math.max(ceiling, each.heights().ceiling());
    }
    return Math.abs(point.heightFt() - (floor + ceiling) / 2.0);
  }

  /** Returns the total area of the extents active at the given time, in km². */
  double activeAreaKm2(long timeUs) {
    return activeExtents(timeUs).stream()
        .mapToDouble(each -> PlaneProjection.regionOf(each.cells().ids()).areaKm2())
        .sum();
  }

  private List<Extent> activeExtents(long timeUs) {
    return extents.stream()
        .filter(each -> each.times().startUs() <= timeUs && timeUs < each.times().endUs())
        .toList();
  }

  long startUs() {
    return extents.getFirst().times().startUs();
  }

  long endUs() {
    return extents.stream().mapToLong(each -> each.times().endUs()).max().orElseThrow();
  }

  /**
   * Returns whether a track could belong to this notice: it starts and ends with the notice, and
   * stays inside its extents.
   */
  boolean couldMatchTrack(RecordedTrack track, long slackUs) {
    if (track.startUs() < startUs()
        || track.endUs() > endUs()
        || track.startUs() - startUs() > slackUs
        || endUs() - track.endUs() > slackUs) {
      return false;
    }
    long next = Long.MIN_VALUE;
    for (TrackPoint point : track.points()) {
      if (point.timeUs() >= next) {
        next = point.timeUs() + SAMPLE_INTERVAL_US;
        if (!isInsideExtents(point)) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean isInsideExtents(TrackPoint point) {
    return activeExtents(point.timeUs()).stream()
        .anyMatch(each ->
            each.heights().floor() <= point.heightFt()
                && point.heightFt() <= each.heights().ceiling()
                && each.cells()
                    .contains(new Position(point.latNanodegrees(), point.lngNanodegrees())));
  }
}
