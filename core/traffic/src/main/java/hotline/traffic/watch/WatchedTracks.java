package hotline.traffic.watch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The filtered states of the tracks in the last update. Tracks mostly come in the same order each
 * time, so a state is sought first behind the previous one, which is much faster than hashing. This
 * class is not thread-safe.
 */
final class WatchedTracks {
  private final CruisingLevelStatistics pressureLevelStatistics = new CruisingLevelStatistics();
  private final CruisingLevelStatistics geometricLevelStatistics = new CruisingLevelStatistics();
  private final Map<String, WatchedTrack> byId = new HashMap<>();
  private List<WatchedTrack> previous = new ArrayList<>();
  private List<WatchedTrack> current = new ArrayList<>();
  private int expectedIndex;

  /** Returns the state of the next track of this update, which is new if the track is. */
  WatchedTrack next(String id) {
    WatchedTrack found =
        expectedIndex < previous.size() && previous.get(expectedIndex).id.equals(id)
            ? previous.get(expectedIndex)
            : byId.computeIfAbsent(
                id, _ -> new WatchedTrack(id, pressureLevelStatistics, geometricLevelStatistics));
    expectedIndex = found.index < 0 ? expectedIndex : found.index + 1;
    found.index = current.size();
    current.add(found);
    return found;
  }

  /** Returns whether a track has appeared, taken off or resumed since the given time. */
  boolean isNewSince(String id, long timeUs) {
    WatchedTrack found = byId.get(id);
    return found != null && found.firstSeenUs >= timeUs;
  }

  /** Ends an update, and forgets the tracks that it did not include. */
  void endUpdate(long nowUs) {
    if (current.size() < byId.size()) {
      byId.values().removeIf(each -> !each.wasSeenAt(nowUs));
    }
    previous = current;
    current = new ArrayList<>(previous.size());
    expectedIndex = 0;
  }
}
