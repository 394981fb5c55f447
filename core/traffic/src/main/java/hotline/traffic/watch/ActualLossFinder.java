package hotline.traffic.watch;

import hotline.airspace.Minima;
import hotline.traffic.search.ConflictSearch;
import hotline.traffic.search.Movers;
import hotline.traffic.separation.RelativeMotion;
import hotline.traffic.watch.RecordingIterator.FlightObservation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the actual losses of separation in a recording, by comparing the rows of each instant.
 *
 * <p>The horizontal distance is the chord between the points of the W84 ellipsoid below the
 * aircraft, which at 5 NM is less than 1 mm shorter than the geodesic. Both comparisons are strict.
 * Rows are used as recorded: rows without a height are ignored, and jumps and repeated positions
 * are not corrected.
 */
final class ActualLossFinder {
  private final List<Flight> flights;
  private final Minima minima;
  private final int minHeightFt;
  private final SortedMap<FlightIndexPair, OngoingLoss> ongoingLosses = new TreeMap<>();
  private final List<PairLoss> finishedLosses = new ArrayList<>();

  /** Creates a search that considers only aircraft above {@code minHeightFt}. */
  ActualLossFinder(List<Flight> flights, Minima minima, int minHeightFt) {
    this.flights = flights;
    this.minima = minima;
    this.minHeightFt = minHeightFt;
  }

  private static final class OngoingLoss {
    private final long firstUs;
    private long lastUs;
    private double minHorizontalDistanceMm = Double.POSITIVE_INFINITY;
    private double minVerticalDistanceFt = Double.POSITIVE_INFINITY;

    private OngoingLoss(long firstUs) {
      this.firstUs = firstUs;
    }
  }

  /**
   * Returns all losses, sorted by start time and then by pair. Call this once, after the last
   * instant.
   */
  List<PairLoss> finishAndListLosses() {
    ongoingLosses.forEach(this::finishLoss);
    finishedLosses.sort(
        Comparator.comparingLong(PairLoss::firstUs)
            .thenComparing(loss -> loss.first().name())
            .thenComparing(loss -> loss.second().name()));
    return finishedLosses;
  }

  void checkInstant(long timeUs, List<FlightObservation> sightings) {
    List<FlightObservation> above =
        sightings.stream().filter(each -> each.observation().heightFt() > minHeightFt).toList();
    Movers stationary = new Movers(above.size());
    for (FlightObservation each : above) {
      Tracker.Observation sight = each.observation();
      stationary.add(
          CandidatePairFinder.toPlace(sight.latDegrees(), sight.lngDegrees()),
          sight.heightFt(),
          0,
          0,
          0);
    }
    for (ConflictSearch.Found found : new ConflictSearch(minima, 1).search(stationary)) {
      RelativeMotion apart = stationary.seen(found.first(), found.second());
      FlightIndexPair pair =
          new FlightIndexPair(
              above.get(found.first()).flightIndex(), above.get(found.second()).flightIndex());
      recordLoss(pair, timeUs, 1000 * apart.horizontalM(0), apart.vertical(0));
    }
  }

  private void recordLoss(FlightIndexPair pair, long timeUs, double apartMm, double apartFt) {
    OngoingLoss loss = ongoingLosses.get(pair);
    if (loss != null && timeUs - loss.lastUs > PairLoss.GAP_US) {
      finishLoss(pair, loss);
      loss = null;
    }
    if (loss == null) {
      loss = new OngoingLoss(timeUs);
      ongoingLosses.put(pair, loss);
    }
    loss.lastUs = timeUs;
    loss.minHorizontalDistanceMm = Math.min(loss.minHorizontalDistanceMm, apartMm);
    loss.minVerticalDistanceFt = Math.min(loss.minVerticalDistanceFt, apartFt);
  }

  private void finishLoss(FlightIndexPair pair, OngoingLoss loss) {
    finishedLosses.add(
        new PairLoss(
            flights.get(pair.first()),
            flights.get(pair.second()),
            loss.firstUs,
            loss.lastUs,
            Math.round(loss.minHorizontalDistanceMm),
            Math.round(loss.minVerticalDistanceFt)));
  }
}
