package hotline.flight;

import hotline.airspace.Circle;
import hotline.airspace.FlightPath;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.SeparationTerms;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Finds out how late an aircraft is on its declared path, and gives its flight the times that it
 * flies. Times are in microseconds, and an early aircraft has a negative delay.
 */
public final class FlightDelay {
  /** An aircraft that is later or earlier than this is taken to be on another flight. */
  public static final long DELAY_MAX_US = 3_600_000_000L;

  private static final long STEP_US = 60_000_000;
  private static final long APPLIED_STEP_US = 10_000_000;

  /**
   * How far a delay must exceed the buffer before a shift is offered. Without it, a shift that is
   * rounded up to a minute could be followed at once by an offer to shift back.
   */
  private static final long MARGIN_US = 15_000_000;

  /** Two legs whose delays differ by less than this meet at a corner, and are not two laps. */
  private static final long LAP_MIN_US = 120_000_000;

  private static final double BEYOND_LEG_MAX_MM = 500_000;
  private static final long OFF_PATH_MIN_MM = 1_852_000;
  private static final int OFF_TRACK_MAX_MILLIDEGREES = 45_000;

  private FlightDelay() {}

  /** A leg beside which an aircraft is flying, and its delay if it is flying that leg. */
  private record Passage(double offPathMm, long delayUs) {}

  /**
   * Returns the delay of an aircraft, or empty if it is not flying along the route. If the route
   * passes its position more than once, the result is empty too, unless it is on time for one of
   * the laps. The same holds within an orbit, where the aircraft may have any direction.
   */
  public static OptionalLong measure(
      List<ExactVolume> route,
      Position position,
      int trackMillidegrees,
      long atUs,
      SeparationTerms terms) {
    List<Passage> passages = new ArrayList<>();
    boolean mayBeOrbiting = false;
    for (ExactVolume each : route) {
      FlightPath path = each.path();
      Volume volume = each.volume();
      if (path != null) {
        for (int i = 1; i < path.points().size(); i++) {
          passageOf(
                  path.points().get(i - 1), path.points().get(i), position, trackMillidegrees, atUs)
              .filter(found ->
                  found.offPathMm <= (double) Math.max(OFF_PATH_MIN_MM, terms.bufferHorizontalMm()))
              .ifPresent(passages::add);
        }
      } else if (volume.times().startUs() <= atUs
          && atUs < volume.times().endUs()
          && volume.footprint().contains(position)) {
        return OptionalLong.of(0);
      } else if (volume.footprint() instanceof Circle orbit) {
        mayBeOrbiting |= orbit.centre().distanceMm(position) <= orbit.radiusMm() + OFF_PATH_MIN_MM;
      }
    }
    Passage best =
        passages.stream()
            .min(Comparator.comparingLong(each -> Math.abs(each.delayUs)))
            .orElse(null);
    return best != null
            && (Math.abs(best.delayUs) <= terms.bufferTimeUs()
                || (!mayBeOrbiting
                    && passages.stream()
                        .allMatch(each -> Math.abs(each.delayUs - best.delayUs) < LAP_MIN_US)))
        ? OptionalLong.of(best.delayUs)
        : OptionalLong.empty();
  }

  private static Optional<Passage> passageOf(
      PathPoint from, PathPoint to, Position position, int trackMillidegrees, long atUs) {
    double legMm = (double) from.position().distanceMm(to.position());
    double bearing =
        legMm == 0 ? 0 : (double) from.position().initialBearingMillidegrees(to.position());
    if (legMm == 0
        || Math.abs(Math.IEEEremainder(trackMillidegrees - bearing, 360_000))
            > OFF_TRACK_MAX_MILLIDEGREES) {
      return Optional.empty();
    }
    double distanceMm = (double) from.position().distanceMm(position);
    double angle =
        distanceMm == 0
            ? 0
            : Math.toRadians(
                ((double) from.position().initialBearingMillidegrees(position) - bearing) / 1e3);
    double alongMm = distanceMm * Math.cos(angle);
    long dueUs =
        from.timeUs() + Math.round(alongMm / legMm * (double) (to.timeUs() - from.timeUs()));
    return Optional.of(new Passage(Math.abs(distanceMm * Math.sin(angle)), atUs - dueUs))
        .filter(_ -> alongMm >= -BEYOND_LEG_MAX_MM && alongMm <= legMm + BEYOND_LEG_MAX_MM);
  }

  /**
   * Returns the delay that remains after a flight's route has been replaced, as by a shift or a
   * move. The result is empty if the new route begins at another place.
   */
  public static OptionalLong carriedOver(long delayUs, FlownRoute earlier, FlownRoute route) {
    return !route.volumes().isEmpty() && originOf(earlier).equals(originOf(route))
        ? OptionalLong.of(delayUs + earlier.startUs() - route.startUs())
        : OptionalLong.empty();
  }

  private static Object originOf(FlownRoute route) {
    Sortie sortie = route.sortie();
    return sortie == null ? route.volumes().getFirst().volume().footprint() : sortie.origin();
  }

  /**
   * Returns when an exact flight is to take off, or empty if it does not begin with a path. A broad
   * flight is activated with its blocks, so its activation says nothing about the take-off.
   */
  public static OptionalLong departureUs(FlightAirspace airspace) {
    FlightPath first =
        airspace.isBroad() || airspace.declared().isEmpty()
            ? null
            : airspace.declared().getFirst().path();
    return first == null ? OptionalLong.empty() : OptionalLong.of(first.times().startUs());
  }

  /** Returns the shift, in whole minutes, that a delay calls for. It is 0 within the buffer. */
  public static long roundedUs(FlownRoute route, long delayUs, SeparationTerms terms) {
    return Math.abs(delayUs) <= bufferUs(route, terms) + MARGIN_US
            || Math.abs(delayUs) > DELAY_MAX_US
        ? 0
        : STEP_US * Math.round((double) delayUs / STEP_US);
  }

  /**
   * Returns the amendment that a delay calls for. It is {@link #roundedUs}, or 0 while the blocks
   * of a broad flight cover the rest of the flight.
   */
  public static long shiftUs(
      FlightAirspace airspace, long delayUs, long nowUs, SeparationTerms terms) {
    long shiftUs = roundedUs(airspace.flown(), delayUs, terms);
    return airspace.staysInBlocks(shiftUs, nowUs) ? 0 : shiftUs;
  }

  /**
   * Returns the delay at which a flight is compared with the party's other flights. It is 0 while
   * the volumes allow for the delay, and is otherwise rounded so that noise rarely changes it.
   */
  public static long appliedUs(FlownRoute route, long delayUs, SeparationTerms terms) {
    return Math.abs(delayUs) <= bufferUs(route, terms) || Math.abs(delayUs) > DELAY_MAX_US
        ? 0
        : APPLIED_STEP_US * Math.round((double) delayUs / APPLIED_STEP_US);
  }

  private static long bufferUs(FlownRoute route, SeparationTerms terms) {
    Sortie sortie = route.sortie();
    return sortie != null
        ? sortie.assumptions().timeMarginUs()
        : route.volumes().stream()
            .mapToLong(each -> each.timeBufferUs(terms.bufferTimeUs()))
            .min()
            .orElse(DELAY_MAX_US);
  }
}
