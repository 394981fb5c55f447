package hotline.traffic.watch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Iterates over the rows of a recording, grouped by time. */
final class RecordingIterator {
  /**
   * One row of a recording, with the index of its flight and whether it is that flight's last row.
   */
  record FlightObservation(
      int flightIndex, Tracker.Observation observation, boolean isLastOfFlight) {}

  private RecordingIterator() {}

  /** Passes the rows of each instant to the consumer, in time order and sorted by flight. */
  static void forEachInstant(
      List<Flight> flights, BiConsumer<Long, List<FlightObservation>> instantConsumer) {
    int[] nextRow = new int[flights.size()];
    TreeMap<Long, List<FlightObservation>> pendingByTime = new TreeMap<>();
    IntConsumer advance =
        index -> {
          Flight flightIndex = flights.get(index);
          if (nextRow[index] < flightIndex.size()) {
            Tracker.Observation observation = flightIndex.observationAt(nextRow[index]++);
            pendingByTime
                .computeIfAbsent(observation.timeUs(), _ -> new ArrayList<>())
                .add(
                    new FlightObservation(
                        index, observation, nextRow[index] == flightIndex.size()));
          }
        };
    IntStream.range(0, flights.size()).forEach(advance);
    while (!pendingByTime.isEmpty()) {
      Map.Entry<Long, List<FlightObservation>> first = pendingByTime.pollFirstEntry();
      first.getValue().sort(Comparator.comparingInt(FlightObservation::flightIndex));
      instantConsumer.accept(first.getKey(), first.getValue());
      first.getValue().forEach(each -> advance.accept(each.flightIndex()));
    }
  }
}
