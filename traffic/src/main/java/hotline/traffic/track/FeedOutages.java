package hotline.traffic.track;

import java.util.Map;
import java.util.Set;

/**
 * The feeds that have stopped as a whole.
 *
 * @param failedSinceUs the live feeds that have failed, with the time of each failure in µs. Their
 *     aircraft count as lost as soon as they cannot be checked.
 * @param finished the recordings that are not being played. Their aircraft never count as lost.
 */
public record FeedOutages(Map<String, Long> failedSinceUs, Set<String> finished) {
  /** No feed has stopped. */
  public static final FeedOutages NONE = new FeedOutages(Map.of(), Set.of());

  /** Makes unmodifiable copies. */
  public FeedOutages {
    failedSinceUs = Map.copyOf(failedSinceUs);
    finished = Set.copyOf(finished);
  }
}
