package hotline.safetynet.danger;

import hotline.traffic.track.Track;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the alerts between two strangers. This party controls neither aircraft, so such a pair
 * sounds only once, and losing contact with it after a landing is silent. This class is not
 * thread-safe.
 */
final class StrangerPairs {
  /** How long a pair must have been off a collision course to sound again. */
  private static final long REARMING_US = 300_000_000;

  /** How long before its last position an aircraft may have stopped descending, as in a flare. */
  private static final long FLARE_US = 20_000_000;

  /** The maximum number of remembered pairs, and of aircraft. Any further ones always sound. */
  private static final int REMEMBERED_MAX = 10_000;

  private final Map<Set<String>, Long> threatenedUsByPair = new HashMap<>();
  private final Map<String, Long> landingUsById = new HashMap<>();

  void expire(long nowUs) {
    threatenedUsByPair.values().removeIf(each -> nowUs - each >= REARMING_US);
    landingUsById.values().removeIf(each -> nowUs - each >= REARMING_US);
  }

  /** Notes that a pair has a reason to sound, and returns whether it has sounded already. */
  boolean noteThreat(List<String> ids, long nowUs) {
    Set<String> pair = Set.copyOf(ids);
    return (threatenedUsByPair.size() < REMEMBERED_MAX || threatenedUsByPair.containsKey(pair))
        && threatenedUsByPair.put(pair, nowUs) != null;
  }

  /** Makes a pair sound again, because its contact was lost. */
  void forget(List<String> ids) {
    threatenedUsByPair.remove(Set.copyOf(ids));
  }

  void noteLanding(Track track) {
    if (landingUsById.size() < REMEMBERED_MAX) {
      landingUsById.put(track.id(), track.placeUs());
    }
  }

  /** Returns whether a track was landing when it had its last position. */
  boolean wasLanding(@Nullable Track track) {
    Long landingUs = track == null ? null : landingUsById.get(track.id());
    return track != null && landingUs != null && track.placeUs() - landingUs <= FLARE_US;
  }
}
