package hotline.node.web.auth;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Counts the wrong tokens, tickets and cookies that were presented in the last minute. After twenty
 * failures, further wrong credentials are answered with a request to wait. Correct credentials are
 * always accepted, so nobody can lock an officer out by guessing. The limit is not needed for
 * security, because a 256-bit secret cannot be guessed. This class is thread-safe.
 */
public final class FailedAttempts {
  private static final Duration COUNTING_WINDOW = Duration.ofMinutes(1);
  private static final int FAILURES_PER_WINDOW_MAX = 20;

  private final InstantSource clock;

  /**
   * The times of the failed attempts, oldest first and at most {@link #FAILURES_PER_WINDOW_MAX}.
   * Guarded by this.
   */
  private final Deque<Instant> failureTimes = new ArrayDeque<>();

  public FailedAttempts(InstantSource clock) {
    this.clock = clock;
  }

  /** Records a failed attempt, or returns true if the limit has already been reached. */
  synchronized boolean recordFailureAndCheckLimit() {
    Instant now = clock.instant();
    while (!failureTimes.isEmpty() && !failureTimes.getFirst().plus(COUNTING_WINDOW).isAfter(now)) {
      failureTimes.removeFirst();
    }
    if (failureTimes.size() >= FAILURES_PER_WINDOW_MAX) {
      return true;
    }
    failureTimes.addLast(now);
    return false;
  }
}
