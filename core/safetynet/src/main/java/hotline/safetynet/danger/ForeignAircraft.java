package hotline.safetynet.danger;

import hotline.positions.ReportedTracks;
import hotline.traffic.track.Track;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which strangers may be another party's aircraft. No controller separates those from
 * this party's, so their alerts sound earlier. A mark lasts for the aircraft's flight. This class
 * is thread-safe.
 */
public final class ForeignAircraft {
  /** The reason of a mark that does not rest on a party's declarations alone. */
  static final String OBSERVED = "";

  /** An aircraft that has not been seen for this long has ended its flight. */
  private static final long ABSENCE_MAX_US = 3_600_000_000L;

  /** With this many marks, no more are added, and every stranger counts as marked. */
  private static final int MARKS_MAX = 50_000;

  private final Map<String, String> reasonsById = new HashMap<>();
  private final Map<String, Long> seenUsById = new HashMap<>();
  private @Nullable Map<String, String> snapshot;

  /** Marks an aircraft that a party has reported, or that has crossed an agreed line or jumped. */
  public void mark(String trackId) {
    markDeclared(trackId, OBSERVED);
  }

  /** Marks an aircraft that is in a party's declared airspace. */
  public synchronized void markDeclared(String trackId, String party) {
    String known = reasonsById.get(trackId);
    if (known == null
        ? reasonsById.size() < MARKS_MAX
        : party.equals(OBSERVED) && !known.equals(OBSERVED)) {
      reasonsById.put(trackId, party);
      snapshot = null;
    }
  }

  public synchronized boolean isMarked(String trackId) {
    return reasonsById.containsKey(trackId);
  }

  /**
   * Returns the party whose declarations alone mark a stranger, {@link #OBSERVED}, or null if
   * nothing does.
   */
  synchronized @Nullable String reasonFor(Track track) {
    String address = track.address();
    return address == null
            || address.startsWith("~")
            || !track.hasHeight()
            || ReportedTracks.isReported(track.id())
        ? OBSERVED
        : reasonsById.getOrDefault(
            track.mainId(), reasonsById.size() < MARKS_MAX ? null : OBSERVED);
  }

  /** Marks the tracks that have jumped, follows mergers, and forgets the flights that are over. */
  public synchronized void update(List<Track> tracks, long nowUs) {
    for (Track track : tracks) {
      if (CheckedTraffic.isDisplaced(track)) {
        mark(track.mainId());
      }
      if (!reasonsById.isEmpty() && track.state() == Track.State.LIVE) {
        for (String earlier : track.assessment().mergedIds()) {
          Optional.ofNullable(reasonsById.get(earlier))
              .ifPresent(each -> markDeclared(track.mainId(), each));
        }
        if (reasonsById.containsKey(track.id())) {
          seenUsById.put(track.id(), track.hasLanded() && !track.isDoubtful() ? 0 : nowUs);
        }
      }
    }
    if (reasonsById
        .keySet()
        .removeIf(id -> nowUs - seenUsById.computeIfAbsent(id, _ -> nowUs) > ABSENCE_MAX_US)) {
      seenUsById.keySet().retainAll(reasonsById.keySet());
      snapshot = null;
    }
  }

  /** Returns the marks, as the arguments of {@link #markDeclared} that restore them. */
  public synchronized Map<String, String> marks() {
    if (snapshot == null) {
      snapshot = Map.copyOf(reasonsById);
    }
    return snapshot;
  }
}
