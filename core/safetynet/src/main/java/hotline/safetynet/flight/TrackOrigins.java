package hotline.safetynet.flight;

import hotline.traffic.track.Track;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers where and when each track began, or returned after it was lost. A track that existed
 * beside our aircraft is another aircraft, whichever identifiers they share. This class is not
 * thread-safe.
 */
final class TrackOrigins {
  private static final class Origin {
    final Track first;
    long lastUpdate;

    Origin(Track first) {
      this.first = first;
    }
  }

  private final Map<String, Origin> byTrackId = new HashMap<>();
  private long updates;

  /** Notes the new tracks, and forgets those that are lost or have been merged. */
  void update(List<Track> tracks) {
    updates++;
    for (Track each : tracks) {
      if (each.place() != null && each.state() != Track.State.LOST) {
        byTrackId.computeIfAbsent(each.id(), _ -> new Origin(each)).lastUpdate = updates;
      }
    }
    byTrackId.values().removeIf(each -> each.lastUpdate != updates);
  }

  /** Returns the first position of a track, or null if it has no recent position. */
  @Nullable PositionFix of(Track track) {
    Origin origin = byTrackId.get(track.id());
    return origin == null ? null : PositionFix.of(origin.first);
  }
}
