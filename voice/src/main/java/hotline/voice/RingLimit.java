package hotline.voice;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits how often a party can ring without being answered, so that it cannot exhaust the attention
 * of another party's officers. This class is thread-safe.
 */
final class RingLimit {
  static final int RINGS_MAX = 6;
  static final Duration PERIOD = Duration.ofMinutes(10);

  private final Map<String, Deque<Long>> ringTimesNsByParty = new HashMap<>();

  /** Counts a ring and returns true, or returns false if the limit has been reached. */
  synchronized boolean tryRing(String party, long nowNs) {
    Deque<Long> times = ringTimesNsByParty.computeIfAbsent(party, _ -> new ArrayDeque<>());
    times.removeIf(each -> nowNs - each > PERIOD.toNanos());
    return times.size() < RINGS_MAX && times.add(nowNs);
  }

  /** Resets the party's count of unanswered rings. It is called when a call is answered. */
  synchronized void reset(String party) {
    ringTimesNsByParty.remove(party);
  }
}
