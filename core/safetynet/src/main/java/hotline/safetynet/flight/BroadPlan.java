package hotline.safetynet.flight;

import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.flight.FlightAirspace;
import hotline.flight.GridBlocks;
import hotline.flight.Sortie;
import hotline.line.commitment.ExactVolume;
import java.util.List;

/**
 * What the watch needs to know about a broad flight beyond its route. All times are in µs since
 * 1970 UTC.
 *
 * <p>Such a flight is activated for the whole period of its blocks. Its aircraft may therefore be
 * on its way to the route, or have flown it, while the flight is active. Neither is a deviation,
 * just as it would not be for an exact flight that is activated and ended on time.
 *
 * @param routeTimes the times of the route, with its buffers
 * @param dueUs when the aircraft must have reached its route
 * @param earliestEndUs when the aircraft can reach the end of its route, however early it may be
 * @param doneUs when the route is over, wherever on it the aircraft is
 */
public record BroadPlan(
    List<Volume> blocks, TimeInterval routeTimes, long dueUs, long earliestEndUs, long doneUs) {
  /**
   * Creates the plan of a broad flight. If its route is lost, the route is assumed to begin at any
   * time in the first quarter of an hour of the blocks.
   */
  static BroadPlan of(FlightAirspace airspace, long timeBufferUs) {
    TimeInterval times = GridBlocks.spanOf(airspace.flown().volumes());
    Sortie sortie = airspace.flown().sortie();
    long firstUs = sortie == null ? timeBufferUs : sortie.assumptions().timeMarginUs();
    long lastUs = sortie == null ? timeBufferUs : sortie.marginAtEndUs(sortie.legs().size() - 1);
    return new BroadPlan(
        airspace.declared().stream().map(LevelBuffer::around).map(ExactVolume::volume).toList(),
        times,
        times.startUs()
            + firstUs
            + timeBufferUs
            + (airspace.hasLostRoute() ? GridBlocks.PERIOD_STEP_US : 0),
        times.endUs() - 2 * lastUs,
        times.endUs() - 2 * timeBufferUs);
  }

  boolean isInPeriod(long utcUs) {
    TimeInterval period = blocks.getFirst().times();
    return period.startUs() <= utcUs && utcUs < period.endUs();
  }
}
