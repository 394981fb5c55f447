package hotline.traffic.track;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Recognises tracks that show the same aircraft but have no common address, by the rules that
 * {@link Tracks} applies to its sources. Two tracks are one aircraft if they have matched in
 * position, height and velocity since they were first compared. Closing in never merges them.
 *
 * <p>The caller must therefore compare a pair in every update from the time when the two tracks
 * could come into conflict, and not only once they are close. This class is not thread-safe.
 */
public final class IdentityMatcher {
  /** How long one aircraft's tracks may differ, because a position is wrong or has become old. */
  private static final long MISMATCH_TOLERATED_US = 20_000_000;

  /** The maximum number of pairs that are remembered. Further pairs count as distinct. */
  private static final int PAIRS_MAX = 200_000;

  private record Pair(String firstId, String secondId) {}

  private final Map<Pair, PairIdentity> pairs = new HashMap<>();
  private final Map<String, Set<String>> matchesByFirstId = new HashMap<>();
  private long nowUs;

  /** Creates a matcher that has compared no tracks yet. */
  public IdentityMatcher() {}

  /** Begins an update, and forgets the pairs that have not been compared for a minute. */
  public void beginUpdate(long timeUs) {
    nowUs = timeUs;
    pairs.values().removeIf(each -> Math.abs(timeUs - each.lastComparedUs()) > Tracks.LOST_US);
    matchesByFirstId.clear();
  }

  /**
   * Compares two tracks at the time of the update, and returns whether they show one aircraft. A
   * pair must always be given in the same order.
   *
   * @param datumMarginFt by how much a pressure altitude and a geometric height may differ
   */
  public boolean isSameAircraft(
      String firstId, Kinematics first, String secondId, Kinematics second, long datumMarginFt) {
    Pair pair = new Pair(firstId, secondId);
    if (pairs.size() >= PAIRS_MAX && !pairs.containsKey(pair)) {
      return false;
    }
    boolean same =
        pairs
            .computeIfAbsent(pair, _ -> new PairIdentity(MISMATCH_TOLERATED_US))
            .update(nowUs, first, second, datumMarginFt, false);
    if (same) {
      matchesByFirstId.computeIfAbsent(firstId, _ -> new HashSet<>()).add(secondId);
    }
    return same;
  }

  /** Returns the second tracks that have matched the given first track in the present update. */
  public Set<String> matchesOf(String firstId) {
    return Set.copyOf(matchesByFirstId.getOrDefault(firstId, Set.of()));
  }
}
