package hotline.traffic.watch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Selects the pairs that have an alert. */
final class AlertedPairs {
  private AlertedPairs() {}

  /** Returns the pairs whose loss is predicted or current. */
  static List<TrackIdPair> activeIn(Map<TrackIdPair, OpenSituation> situations) {
    return situations.entrySet().stream()
        .filter(each -> each.getValue().alertState.isRaised() && !each.getValue().isPast())
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Adds the pair of each alert that has not ended to the candidates. An alert thus lapses only
   * because its aircraft were compared, and never because a preselection or a limit left them out.
   */
  static CandidatePairFinder.CandidatePairs addTo(
      CandidatePairFinder.CandidatePairs candidates,
      List<Reading> readings,
      Map<TrackIdPair, OpenSituation> situations) {
    List<TrackIdPair> alerted = new ArrayList<>();
    Map<String, List<Integer>> indexesById = new HashMap<>();
    situations.forEach((pair, each) -> {
      if (each.isUnresolved()) {
        alerted.add(pair);
        pair.ids().forEach(id -> indexesById.put(id, new ArrayList<>()));
      }
    });
    if (alerted.isEmpty()) {
      return candidates;
    }
    for (int i = 0; i < readings.size(); i++) {
      List<Integer> indexes = indexesById.get(readings.get(i).track().mainId());
      if (indexes != null) {
        indexes.add(i);
      }
    }
    Set<List<Integer>> missing = new LinkedHashSet<>();
    for (TrackIdPair pair : alerted) {
      for (int one : indexesById.getOrDefault(pair.first(), List.of())) {
        for (int other : indexesById.getOrDefault(pair.second(), List.of())) {
          missing.add(List.of(Math.min(one, other), Math.max(one, other)));
        }
      }
    }
    List<int[]> pairs = new ArrayList<>(candidates.indexPairs());
    pairs.forEach(
        each -> missing.remove(List.of(Math.min(each[0], each[1]), Math.max(each[0], each[1]))));
    missing.forEach(each -> pairs.add(new int[] {each.getFirst(), each.getLast()}));
    return new CandidatePairFinder.CandidatePairs(pairs, candidates.isComplete());
  }
}
