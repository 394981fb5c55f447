package hotline.safetynet.area;

import hotline.airspace.Datum;
import hotline.airspace.Ellipsoid;
import hotline.airspace.FlightPath;
import hotline.airspace.PathPoint;
import hotline.airspace.TimeInterval;
import hotline.line.commitment.ExactVolume;
import hotline.traffic.watch.AircraftState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The known legs of a flight that is declared along a path at pressure altitudes. It tells whether
 * an aircraft is flying them. Nothing is known of the aircraft's way during a block, such as the
 * climb or the orbit of a sortie, or shortly before one.
 */
public final class DeclaredCorridor {
  /** How far from the path an aircraft that follows it may be. */
  private static final double LATERAL_TOLERANCE_M = 1_852;

  private static final double VERTICAL_TOLERANCE_FT = 300;
  private static final double COS_TRACK_DEVIATION_MAX = Math.cos(Math.toRadians(45));

  /**
   * How far the first and the last known leg are continued. Another party discloses only the
   * volumes near this party's flights, which its aircraft reaches a little later.
   */
  private static final long CONTINUATION_US = 120_000_000;

  /** A straight part of the path, which is valid between {@code startUs} and {@code endUs}. */
  private record Leg(PathPoint from, PathPoint to, long startUs, long endUs, long bufferUs) {}

  private final List<Leg> legs = new ArrayList<>();

  /** The times of the volumes that have no usable path. */
  private final List<TimeInterval> blockTimes = new ArrayList<>();

  public DeclaredCorridor(Collection<ExactVolume> volumes, long agreedBufferUs) {
    for (ExactVolume volume : volumes) {
      FlightPath path = volume.path();
      if (path == null || path.datum() != Datum.STANDARD_PRESSURE) {
        blockTimes.add(volume.volume().times());
        continue;
      }
      for (int i = 1; i < path.points().size(); i++) {
        PathPoint from = path.points().get(i - 1);
        PathPoint to = path.points().get(i);
        legs.add(
            new Leg(from, to, from.timeUs(), to.timeUs(), volume.timeBufferUs(agreedBufferUs)));
      }
    }
  }

  /** Returns whether the flight is known to follow a path from the given time on for a while. */
  boolean isPathAt(long nowUs) {
    return !legs.isEmpty()
        && blockTimes.stream()
            .noneMatch(each -> each.startUs() <= nowUs + CONTINUATION_US && nowUs < each.endUs());
  }

  /** Returns whether a known leg is flown at the given time. */
  boolean isFlownAt(long nowUs) {
    return isPathAt(nowUs)
        && legs.stream().anyMatch(leg -> leg.startUs() <= nowUs && nowUs <= leg.endUs());
  }

  /**
   * Returns whether an aircraft is on the path, and no earlier or later than its buffer allows.
   *
   * @param extraTimeUs by how much the buffer in time is enlarged
   */
  boolean isFollowedBy(AircraftState aircraft, long nowUs, long extraTimeUs) {
    if (!isPathAt(nowUs)) {
      return false;
    }
    for (int i = 0; i < legs.size(); i++) {
      Leg leg = legs.get(i);
      long bufferUs = leg.bufferUs() + extraTimeUs;
      long fromUs = Math.max(nowUs - bufferUs, leg.startUs() - (i == 0 ? CONTINUATION_US : 0));
      long toUs =
          Math.min(nowUs + bufferUs, leg.endUs() + (i == legs.size() - 1 ? CONTINUATION_US : 0));
      if (fromUs <= toUs && isOnLeg(aircraft, leg, fromUs, toUs)) {
        return true;
      }
    }
    return false;
  }

  /** Compares an aircraft with the nearest point that a leg passes between two instants. */
  private static boolean isOnLeg(AircraftState aircraft, Leg leg, long fromUs, long toUs) {
    double northM = northOf(aircraft, leg.from());
    double eastM = eastOf(aircraft, leg.from());
    double legNorthM = northOf(aircraft, leg.to()) - northM;
    double legEastM = eastOf(aircraft, leg.to()) - eastM;
    double lengthM = Math.hypot(legNorthM, legEastM);
    double durationUs = (double) (leg.endUs() - leg.startUs());
    double fraction =
        Math.clamp(
            lengthM == 0 ? 0 : -(northM * legNorthM + eastM * legEastM) / (lengthM * lengthM),
            (double) (fromUs - leg.startUs()) / durationUs,
            (double) (toUs - leg.startUs()) / durationUs);
    double heightFt =
        (double) leg.from().height()
            + Math.clamp(fraction, 0, 1) * (double) (leg.to().height() - leg.from().height());
    double speedMps = Math.hypot(aircraft.northMps(), aircraft.eastMps());
    return Math.hypot(northM + fraction * legNorthM, eastM + fraction * legEastM)
            <= LATERAL_TOLERANCE_M
        && Math.abs(aircraft.pressureFt() - heightFt) <= VERTICAL_TOLERANCE_FT
        && aircraft.northMps() * legNorthM + aircraft.eastMps() * legEastM
            >= COS_TRACK_DEVIATION_MAX * speedMps * lengthM;
  }

  private static double northOf(AircraftState aircraft, PathPoint point) {
    return (point.position().latNanodegrees() / 1e9 - aircraft.latDegrees())
        * Ellipsoid.northPerDegree(aircraft.latDegrees());
  }

  private static double eastOf(AircraftState aircraft, PathPoint point) {
    return Math.IEEEremainder(point.position().lngNanodegrees() / 1e9 - aircraft.lngDegrees(), 360)
        * Ellipsoid.eastPerDegree(aircraft.latDegrees());
  }
}
