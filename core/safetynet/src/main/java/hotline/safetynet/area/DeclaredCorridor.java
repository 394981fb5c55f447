package hotline.safetynet.area;

import hotline.airspace.Datum;
import hotline.airspace.Ellipsoid;
import hotline.airspace.FlightPath;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.Volume;
import hotline.flight.CentreLines;
import hotline.flight.Tolerances;
import hotline.line.commitment.ExactVolume;
import hotline.traffic.watch.AircraftState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The known legs of a flight that is declared along a path at pressure altitudes, or with a width
 * at one flight level. It tells whether an aircraft is flying them. Nothing is known of the
 * aircraft's way during any other block, such as the climb or the orbit of a sortie, or shortly
 * before one.
 */
public final class DeclaredCorridor {
  /** How far from the path an aircraft that follows it may be. */
  private static final double LATERAL_TOLERANCE_M = 1_852;

  /** The same for a leg with a width. A wider one than the default is no better evidence. */
  private static final double WIDE_TOLERANCE_MAX_M = (double) Tolerances.DEFAULT.widthMm() / 2e3;

  /** The step at which the way ahead of an aircraft is compared with the blocks. */
  private static final long LOOK_AHEAD_STEP_US = 30_000_000;

  private static final double VERTICAL_TOLERANCE_FT = 300;
  private static final double COS_TRACK_DEVIATION_MAX = Math.cos(Math.toRadians(45));

  /**
   * How far the first and the last known leg are continued. Another party discloses only the
   * volumes near this party's flights, which its aircraft reaches a little later.
   */
  private static final long CONTINUATION_US = 120_000_000;

  /**
   * A straight part of the path, which is valid between {@code startUs} and {@code endUs}.
   *
   * @param halfWidthM how far from the line the aircraft may be, or 0 for a declared path
   */
  private record Leg(
      PathPoint from, PathPoint to, long startUs, long endUs, long bufferUs, double halfWidthM) {}

  private final List<Leg> legs = new ArrayList<>();

  /** The volumes that have no usable path. */
  private final List<Volume> blocks = new ArrayList<>();

  public DeclaredCorridor(Collection<ExactVolume> volumes, long agreedBufferUs) {
    var lines = new CentreLines(volumes);
    List<ExactVolume> withPaths = lines.withPaths();
    for (int index = 0; index < withPaths.size(); index++) {
      ExactVolume volume = withPaths.get(index);
      double halfWidthM = Math.min(WIDE_TOLERANCE_MAX_M, (double) lines.halfWidthMm(index) / 1e3);
      FlightPath path = volume.path();
      if (path == null || path.datum() != Datum.STANDARD_PRESSURE) {
        blocks.add(volume.volume());
        continue;
      }
      for (int i = 1; i < path.points().size(); i++) {
        PathPoint from = path.points().get(i - 1);
        PathPoint to = path.points().get(i);
        legs.add(
            new Leg(
                from,
                to,
                from.timeUs(),
                to.timeUs(),
                volume.timeBufferUs(agreedBufferUs),
                halfWidthM));
      }
    }
  }

  /** Returns whether the flight is known to follow a path from the given time on for a while. */
  boolean isPathAt(long nowUs) {
    return !legs.isEmpty() && blocksSoonAfter(nowUs).findAny().isEmpty();
  }

  private Stream<Volume> blocksSoonAfter(long nowUs) {
    return blocks.stream()
        .filter(each ->
            each.times().startUs() <= nowUs + CONTINUATION_US && nowUs < each.times().endUs());
  }

  /**
   * Returns whether an aircraft on a leg may soon be in a block. A leg with a width has a margin of
   * minutes, so the time alone does not tell that.
   */
  private boolean isNearBlock(AircraftState aircraft, Leg leg, long nowUs) {
    if (leg.halfWidthM() == 0) {
      return !isPathAt(nowUs);
    }
    var place = Position.ofDegrees(aircraft.latDegrees(), aircraft.lngDegrees());
    long track =
        Math.round(1e3 * Math.toDegrees(Math.atan2(aircraft.eastMps(), aircraft.northMps())));
    double mmPerUs = Math.hypot(aircraft.northMps(), aircraft.eastMps()) / 1e3;
    return blocksSoonAfter(nowUs)
        .anyMatch(block ->
            LongStream.iterate(0, us -> us <= CONTINUATION_US, us -> us + LOOK_AHEAD_STEP_US)
                .mapToObj(us -> place.toward(track, Math.round(mmPerUs * (double) us)))
                .anyMatch(block.footprint()::contains));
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
    for (int i = 0; i < legs.size(); i++) {
      Leg leg = legs.get(i);
      long bufferUs = leg.bufferUs() + extraTimeUs;
      long fromUs = Math.max(nowUs - bufferUs, leg.startUs() - (i == 0 ? CONTINUATION_US : 0));
      long toUs =
          Math.min(nowUs + bufferUs, leg.endUs() + (i == legs.size() - 1 ? CONTINUATION_US : 0));
      if (fromUs <= toUs && isOnLeg(aircraft, leg, fromUs, toUs)) {
        return !isNearBlock(aircraft, leg, nowUs);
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
            <= Math.max(LATERAL_TOLERANCE_M, leg.halfWidthM())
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
