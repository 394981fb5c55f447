package hotline.traffic.track;

import java.util.Map;
import java.util.Set;

/**
 * The feeds that have stopped as a whole.
 *
 * @param failedSinceUs the live feeds that have failed, with the time of each failure in µs. Their
 *     aircraft count as lost as soon as they cannot be checked.
 * @param silentSinceUs the live feeds that report no aircraft, with the time at which that was
 *     noticed. If such a feed is then found to have failed, its failure has the same time.
 * @param finished the recordings that are not being played. Their aircraft never count as lost.
 */
public record FeedOutages(
    Map<String, Long> failedSinceUs, Map<String, Long> silentSinceUs, Set<String> finished) {
  /** No feed has stopped. */
  public static final FeedOutages NONE = new FeedOutages(Map.of(), Map.of(), Set.of());

  /** Makes unmodifiable copies. */
  public FeedOutages {
    failedSinceUs = Map.copyOf(failedSinceUs);
    silentSinceUs = Map.copyOf(silentSinceUs);
    finished = Set.copyOf(finished);
  }
}
