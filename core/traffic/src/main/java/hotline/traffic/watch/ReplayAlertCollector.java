package hotline.traffic.watch;

import hotline.traffic.watch.Predictor.Prediction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Computes the alerts of a recording, using at each instant only the data available by then.
 *
 * <p>A pair has one alert for as long as its prediction holds, including gaps of up to a minute. A
 * prediction must be confirmed before the alert is raised; see {@link PairAlertState}.
 */
final class ReplayAlertCollector {
  private final List<Flight> flights;
  private final Predictor predictor;
  private final SortedMap<FlightIndexPair, PairAlertState> openAlerts = new TreeMap<>();
  private final List<Alert> finishedAlerts = new ArrayList<>();
  private long lastInstantUs = Long.MIN_VALUE / 2;

  ReplayAlertCollector(List<Flight> flights, Predictor predictor) {
    this.flights = flights;
    this.predictor = predictor;
  }

  /**
   * Returns all alerts, sorted by when they were raised. Call this once, after the last instant.
   */
  List<Alert> finishAndListAlerts() {
    openAlerts.forEach(this::finishAlert);
    finishedAlerts.sort(
        Comparator.comparingLong(Alert::firstUs)
            .thenComparing(alert -> alert.first().name())
            .thenComparing(alert -> alert.second().name()));
    return finishedAlerts;
  }

  /**
   * Evaluates one instant.
   *
   * @param indexes the flight index of each element of {@code now}
   * @param pairs the candidate pairs; if they are incomplete, every pair is checked
   */
  void processInstant(
      long timeUs,
      List<Integer> indexes,
      List<AircraftSnapshot> now,
      CandidatePairFinder.CandidatePairs pairs) {
    BiConsumer<Integer, Integer> checkPair =
        (i, j) ->
            checkPair(
                new FlightIndexPair(indexes.get(i), indexes.get(j)),
                now.get(i),
                now.get(j),
                timeUs);
    if (pairs.isComplete()) {
      pairs.indexPairs().forEach(pair -> checkPair.accept(pair[0], pair[1]));
    } else {
      for (int i = 0; i < now.size(); i++) {
        for (int j = i + 1; j < now.size(); j++) {
          checkPair.accept(i, j);
        }
      }
    }
    lastInstantUs = timeUs;
  }

  private void checkPair(
      FlightIndexPair pair, AircraftSnapshot one, AircraftSnapshot other, long timeUs) {
    PairAlertState alert = openAlerts.get(pair);
    if (alert != null && alert.hasExpired(timeUs)) {
      finishAlert(pair, alert);
      openAlerts.remove(pair);
      alert = null;
    }
    // Take the view of the first flight's party: the second flight's declaration is its own only if
    // they share a party.
    boolean sameParty = flights.get(pair.first()).hasSamePartyAs(flights.get(pair.second()));
    Optional<Prediction> predicted =
        predictor.predict(
            one, other.withOwnDeclaration(sameParty), sameParty, alert != null && alert.isRaised());
    if (predicted.isEmpty()) {
      return;
    }
    if (alert == null) {
      alert = new PairAlertState(timeUs);
      openAlerts.put(pair, alert);
    }
    alert.recordPrediction(predicted.get(), timeUs, lastInstantUs);
  }

  private void finishAlert(FlightIndexPair pair, PairAlertState alert) {
    if (alert.isRaised()) {
      finishedAlerts.add(
          new Alert(
              flights.get(pair.first()),
              flights.get(pair.second()),
              alert.raisedAtUs(),
              alert.lastPredictedUs(),
              alert.predictedLossStartUs(),
              alert.cause()));
    }
  }
}
