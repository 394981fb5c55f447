package hotline.node.succession;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Pairs flights that have identical declarations, such as those of a formation, with their notices
 * on the new line. The flights can differ in their state and their aircraft, so each pair is saved
 * and never changes.
 */
final class NoticePairing {
  private NoticePairing() {}

  /**
   * Returns the id of each flight's notice, by the flight's former id. Flights without a notice are
   * omitted.
   *
   * @param flights the former ids of all flights with one declaration
   * @param pendingFlights those of the flights that may be given a notice now
   * @param notices the ids of the recorded notices with that declaration
   */
  static Map<String, String> pair(
      List<String> flights,
      List<String> pendingFlights,
      List<String> notices,
      CarryOverProgress progress) {
    Map<String, String> noticesByFlight = new HashMap<>();
    List<String> unpaired = new ArrayList<>();
    for (String notice : notices) {
      flights.stream()
          .filter(flight -> progress.isDone(stepCode(flight, notice)))
          .findFirst()
          .ifPresentOrElse(
              flight -> noticesByFlight.put(flight, notice), () -> unpaired.add(notice));
    }
    List<String> newSteps = new ArrayList<>();
    for (String flight : pendingFlights) {
      if (!noticesByFlight.containsKey(flight) && !unpaired.isEmpty()) {
        String notice = unpaired.removeFirst();
        noticesByFlight.put(flight, notice);
        newSteps.add(stepCode(flight, notice));
      }
    }
    // A flight with a unique declaration is unambiguous, so its pairing need not be saved.
    if (flights.size() > 1) {
      progress.markDone(newSteps);
    }
    return noticesByFlight;
  }

  private static String stepCode(String flight, String notice) {
    return "pair-" + flight + "-" + notice;
  }
}
