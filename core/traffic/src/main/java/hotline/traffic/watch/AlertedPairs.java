package hotline.traffic.watch;

import hotline.traffic.track.Track;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Selects the pairs that have an alert, and follows them when their tracks merge. */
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
      Readings readings,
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
    for (int i : readings.indexesIncluding(indexesById.keySet()).toArray()) {
      List<Integer> indexes = indexesById.get(readings.get(i).track().mainId());
      if (indexes != null) {
        indexes.add(i);
      }
    }
    Set<Long> missing = new LinkedHashSet<>();
    for (TrackIdPair pair : alerted) {
      for (int one : indexesById.getOrDefault(pair.first(), List.of())) {
        for (int other : indexesById.getOrDefault(pair.second(), List.of())) {
          missing.add(keyOf(one, other, readings.size()));
        }
      }
    }
    List<int[]> pairs = new ArrayList<>(candidates.indexPairs());
    pairs.forEach(each -> missing.remove(keyOf(each[0], each[1], readings.size())));
    missing.forEach(each ->
        pairs.add(new int[] {(int) (each / readings.size()), (int) (each % readings.size())}));
    return new CandidatePairFinder.CandidatePairs(pairs, candidates.isComplete());
  }

  private static long keyOf(int one, int other, long count) {
    return Math.min(one, other) * count + Math.max(one, other);
  }

  /** Transfers the situations of a track that has merged into another, or ends the duplicates. */
  static void followMergedTracks(List<Track> tracks, Map<TrackIdPair, OpenSituation> situations) {
    if (situations.isEmpty()) {
      return;
    }
    Map<String, String> successors = new HashMap<>();
    for (Track track : tracks) {
      for (String mergedId : track.assessment().mergedIds()) {
        successors.put(mergedId, track.mainId());
      }
      if (track.assessment().aliasOf() != null) {
        successors.put(track.id(), track.mainId());
      }
    }
    for (TrackIdPair pair :
        successors.isEmpty() ? List.<TrackIdPair>of() : List.copyOf(situations.keySet())) {
      TrackIdPair next =
          TrackIdPair.of(
              successors.getOrDefault(pair.first(), pair.first()),
              successors.getOrDefault(pair.second(), pair.second()));
      if (!next.equals(pair)
          && (next.first().equals(next.second()) || situations.containsKey(next))) {
        OpenSituation duplicate = Objects.requireNonNull(situations.get(pair));
        duplicate.state = Situation.State.PAST;
        duplicate.lostContact = null;
      } else if (!next.equals(pair)) {
        OpenSituation moved = Objects.requireNonNull(situations.remove(pair));
        moved.tracks = next;
        situations.put(next, moved);
      }
    }
  }
}
