package hotline.node.oracle;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The declared flights of a separation test, and the conflicts that the two nodes report between
 * them, at one moment.
 *
 * @param scenarios the flights of each random seed
 * @param shownConflicts for each conflict that a node reports, the label of that node's own flight
 *     followed by the label of the other party's flight
 */
record ConflictSnapshot(List<List<Flight>> scenarios, Set<List<String>> shownConflicts) {
  /** Two flights that belong to the same test scenario. */
  record FlightPair(Flight a, Flight b) {
    boolean belongsToOneParty() {
      return a.party().equals(b.party());
    }

    @Override
    public String toString() {
      return a + " and " + b;
    }
  }

  /**
   * Returns every pair of flights that belong to the same scenario. The order is the same in every
   * snapshot of a test run.
   */
  List<FlightPair> pairs() {
    List<FlightPair> pairs = new ArrayList<>();
    for (List<Flight> flights : scenarios) {
      for (int i = 0; i < flights.size(); i++) {
        for (Flight laterFlight : flights.subList(i + 1, flights.size())) {
          pairs.add(new FlightPair(flights.get(i), laterFlight));
        }
      }
    }
    return pairs;
  }

  /** Passes each flight to the action, together with the same flight in a later snapshot. */
  void forEachFlightAndItsLaterVersion(
      ConflictSnapshot laterSnapshot, BiConsumer<Flight, Flight> action) {
    Iterator<Flight> laterFlights =
        laterSnapshot.scenarios.stream().flatMap(List::stream).iterator();
    scenarios.stream()
        .flatMap(List::stream)
        .forEach(each -> action.accept(each, laterFlights.next()));
  }

  /** Returns how many of the two nodes (0, 1 or 2) report a conflict between the given flights. */
  int countNodesShowingConflict(FlightPair pair) {
    List<String> labels = List.of(pair.a().label(), pair.b().label());
    return (shownConflicts.contains(labels) ? 1 : 0)
        + (shownConflicts.contains(labels.reversed()) ? 1 : 0);
  }

  boolean hasConflict(Flight flight) {
    return shownConflicts.stream().anyMatch(labels -> labels.getFirst().equals(flight.label()));
  }
}
