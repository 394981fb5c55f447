package hotline.node.details;

import java.time.Duration;

/**
 * Decides how many requests for details may be in flight to one party at once.
 *
 * <p>Overlapping requests hide the round trip of a long link. On a link with a low rate, however,
 * their answers would queue in front of an urgent message. The window therefore starts at one,
 * doubles only while a full window is answered promptly, and falls back to one after a failure or a
 * pause.
 *
 * <p>This class is thread-safe.
 */
final class CallWindow {
  /** Half of the routine connections to a party, so that other calls still find one. */
  static final int SIZE_MAX = 12;

  /** The part of the round trip that justifies one more request in flight. */
  private static final Duration ROUND_TRIP_PER_CALL = Duration.ofMillis(25);

  /** The window grows below this delay beyond the round trip, and shrinks above twice as much. */
  private static final Duration PROMPT_DELAY = Duration.ofMillis(500);

  private static final long VALIDITY_NS = Duration.ofSeconds(10).toNanos();

  private int size = 1;
  private long measuredAtNs;

  synchronized int size(long nowNs) {
    if (nowNs - measuredAtNs > VALIDITY_NS) {
      size = 1;
    }
    return size;
  }

  /** Records that requests which were sent together have all been answered. */
  synchronized void onAnswered(int calls, Duration elapsed, Duration roundTrip, long nowNs) {
    Duration delay = elapsed.minus(roundTrip);
    if (delay.compareTo(PROMPT_DELAY.multipliedBy(2)) > 0) {
      size = Math.max(1, size / 2);
    } else if (calls >= size && delay.compareTo(PROMPT_DELAY) < 0) {
      long useful = Math.min(SIZE_MAX, 2 + roundTrip.dividedBy(ROUND_TRIP_PER_CALL));
      size = (int) Math.min(useful, 2L * size);
    }
    measuredAtNs = nowNs;
  }

  synchronized void onFailed() {
    size = 1;
  }
}
