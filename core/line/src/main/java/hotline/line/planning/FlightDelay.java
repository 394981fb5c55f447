package hotline.line.planning;

import hotline.airspace.FlightPath;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.SeparationTerms;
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
  private static final long OFF_PATH_MIN_MM = 1_852_000;
  private static final int OFF_TRACK_MAX_MILLIDEGREES = 45_000;

  private FlightDelay() {}

  /**
   * Returns the delay of an aircraft, or empty if it is not flying along the route. If the route
   * passes its position more than once, the passage that is nearest in time counts.
   */
  public static OptionalLong measure(
      List<ExactVolume> route,
      Position position,
      int trackMillidegrees,
      long atUs,
      SeparationTerms terms) {
    double offPathMaxMm = (double) Math.max(OFF_PATH_MIN_MM, terms.bufferHorizontalMm());
    OptionalLong best = OptionalLong.empty();
    double bestCost = Double.POSITIVE_INFINITY;
    for (ExactVolume volume : route) {
      FlightPath path = volume.path();
      if (path == null) {
        if (volume.volume().times().startUs() <= atUs
            && atUs < volume.volume().times().endUs()
            && volume.volume().footprint().contains(position)) {
          return OptionalLong.of(0);
        }
        continue;
      }
      for (int i = 1; i < path.points().size(); i++) {
        PathPoint from = path.points().get(i - 1);
        PathPoint to = path.points().get(i);
        double legMm = (double) from.position().distanceMm(to.position());
        double distanceMm = (double) from.position().distanceMm(position);
        if (legMm == 0 || distanceMm > legMm + offPathMaxMm) {
          continue;
        }
        double bearing = (double) from.position().initialBearingMillidegrees(to.position());
        double angle =
            distanceMm == 0
                ? 0
                : Math.toRadians(
                    ((double) from.position().initialBearingMillidegrees(position) - bearing)
                        / 1e3);
        double alongMm = Math.clamp(distanceMm * Math.cos(angle), 0, legMm);
        double offPathMm =
            Math.hypot(distanceMm * Math.cos(angle) - alongMm, distanceMm * Math.sin(angle));
        long delayUs =
            atUs
                - from.timeUs()
                - Math.round(alongMm / legMm * (double) (to.timeUs() - from.timeUs()));
        // A second weighs as much as 10 m, which is far less than an aircraft flies in it. Time
        // therefore chooses between two laps, and distance between the legs of one lap.
        double cost = offPathMm + (double) Math.abs(delayUs) / 100;
        if (offPathMm <= offPathMaxMm
            && Math.abs(Math.IEEEremainder(trackMillidegrees - bearing, 360_000))
                <= OFF_TRACK_MAX_MILLIDEGREES
            && cost < bestCost) {
          best = OptionalLong.of(delayUs);
          bestCost = cost;
        }
      }
    }
    return best;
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

  /**
   * Returns the shift, in whole minutes, that a delay calls for. It is 0 while the buffer in time
   * or the blocks of a broad flight still cover the aircraft.
   */
  public static long shiftUs(FlightAirspace airspace, long delayUs, SeparationTerms terms) {
    long bufferUs =
        airspace.flown().stream()
            .mapToLong(each -> each.timeBufferUs(terms.bufferTimeUs()))
            .min()
            .orElse(DELAY_MAX_US);
    long shiftUs = STEP_US * Math.round((double) delayUs / STEP_US);
    if (Math.abs(delayUs) <= bufferUs || Math.abs(delayUs) > DELAY_MAX_US) {
      return 0;
    }
    boolean isInBlocks =
        airspace.isBroad()
            && shifted(airspace.flown(), shiftUs)
                .map(GridBlocks::spanOf)
                .filter(span -> {
                  var period = GridBlocks.spanOf(airspace.declared());
                  return period.startUs() <= span.startUs() && span.endUs() <= period.endUs();
                })
                .isPresent();
    return isInBlocks ? 0 : shiftUs;
  }

  /**
   * Returns a flight at another time, or empty if that is out of range. The blocks of a broad
   * flight are rounded afresh, because shifting them would reveal the delay to the minute.
   */
  public static Optional<FlightAirspace> retimed(FlightAirspace airspace, long shiftUs) {
    return shifted(airspace.flown(), shiftUs)
        .map(route ->
            airspace.isBroad() ? airspace.amendedBroadly(route) : FlightAirspace.exact(route));
  }

  private static Optional<List<ExactVolume>> shifted(List<ExactVolume> volumes, long byUs) {
    return Optional.of(volumes.stream().flatMap(each -> each.shifted(byUs, 0).stream()).toList())
        .filter(moved -> !moved.isEmpty() && moved.size() == volumes.size());
  }
}
