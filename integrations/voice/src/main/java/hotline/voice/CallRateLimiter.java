package hotline.voice;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the number of unanswered calls per party within a period, so that one party cannot
 * distract another party's officers by calling repeatedly. This class is thread-safe.
 */
final class CallRateLimiter {
  static final int UNANSWERED_CALLS_MAX = 6;
  static final Duration PERIOD = Duration.ofMinutes(10);

  private final Map<String, Deque<Long>> ringTimesNsByParty = new HashMap<>();

  /**
   * Counts a call attempt for the party and returns true, or returns false if the party's limit has
   * been reached.
   */
  synchronized boolean tryAcquire(String party, long nowNs) {
    Deque<Long> times = ringTimesNsByParty.computeIfAbsent(party, _ -> new ArrayDeque<>());
    times.removeIf(each -> nowNs - each > PERIOD.toNanos());
    return times.size() < UNANSWERED_CALLS_MAX && times.add(nowNs);
  }

  /**
   * Resets the party's count of unanswered calls. This method is called when a call is answered.
   */
  synchronized void reset(String party) {
    ringTimesNsByParty.remove(party);
  }
}
