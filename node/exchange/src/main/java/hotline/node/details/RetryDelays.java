package hotline.node.details;

import hotline.node.base.Backoff;
import hotline.node.details.ConflictTracker.NoticePair;
import java.time.Duration;
import java.util.Set;

/**
 * Computes the delay before asking a party for its exact volumes again, after it was unreachable or
 * refused to disclose them. This class is not thread-safe.
 */
final class RetryDelays {
  private final Duration idleDelay;
  private final Backoff unreachableBackoff =
      new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));

  /**
   * The delay after a refusal. It starts short, because the party's copy of the record may merely
   * be lagging. It then grows, because each attempt adds an entry to the disclosure log.
   */
  private final Backoff refusalBackoff = new Backoff(Duration.ofMillis(100), Duration.ofMinutes(1));

  private Set<NoticePair> lastPendingPairs = Set.of();

  RetryDelays(Duration idleDelay) {
    this.idleDelay = idleDelay;
  }

  /**
   * Records the result of an attempt, and returns the delay before the next one. The delay grows
   * while the party stays unreachable, or keeps refusing the same pairs. If the party was reached
   * and no pair is pending, the result is the idle delay.
   *
   * @param pendingPairs the pairs of notices that the attempt has left undecided
   */
  Duration nextDelay(boolean wasUnreachable, Set<NoticePair> pendingPairs) {
    if (wasUnreachable) {
      return unreachableBackoff.recordFailureAndGetDelay();
    }
    unreachableBackoff.reset();
    // Start again from the shortest delay if a pair that was pending is no longer pending. While a
    // party declares flights over a slow link, its copy of the record lacks its newest notice, so
    // it refuses a different pair in each attempt. Such refusals must not increase the delay.
    if (!pendingPairs.containsAll(lastPendingPairs)) {
      refusalBackoff.reset();
    }
    lastPendingPairs = Set.copyOf(pendingPairs);
    return pendingPairs.isEmpty() ? idleDelay : refusalBackoff.recordFailureAndGetDelay();
  }
}
