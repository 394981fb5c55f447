package hotline.node.details;

import static java.util.Comparator.comparing;

import java.time.Duration;
import java.util.List;

/**
 * Decides how many requests for details may be in flight to one party at once.
 *
 * <p>Overlapping requests hide the round trip of a long link. On a link with a low rate, however,
 * their answers would queue in front of an urgent message. The window therefore starts at one, and
 * grows only to the number of answers that the link has been seen to carry in 0.8 s. It falls back
 * to one after a failure or a pause.
 *
 * <p>This class is thread-safe.
 */
final class CallWindow {
  /** Half of the routine connections to a party, so that other calls still find one. */
  static final int SIZE_MAX = 12;

  /** The part of the round trip that justifies one more request in flight. */
  private static final Duration ROUND_TRIP_PER_CALL = Duration.ofMillis(25);

  /** The time that the link may need to transmit a full window. */
  private static final long QUEUE_TARGET_MS = 800;

  /** A shorter delay counts as this long, which limits the growth to a factor of four. */
  private static final long MEASURABLE_DELAY_MS = 200;

  /** The window can shrink when an answer arrives later than this after the round trip. */
  private static final Duration SLOW_DELAY = Duration.ofSeconds(1);

  private static final long VALIDITY_NS = Duration.ofSeconds(10).toNanos();

  /** The combined size of a request and its answer, and the time between them. */
  record Exchange(int bytes, Duration elapsed) {}

  private int size = 1;
  private long measuredAtNs;

  synchronized int size(long nowNs) {
    if (nowNs - measuredAtNs > VALIDITY_NS) {
      size = 1;
    }
    return size;
  }

  /** Records that requests which were sent together have all been answered. */
  synchronized void onAnswered(List<Exchange> exchanges, Duration roundTrip, long nowNs) {
    // The earliest answers show the link's rate even if the others had to wait for a connection.
    long bytes = 0;
    long queueBytes = 0;
    Duration delay = Duration.ZERO;
    for (Exchange each : exchanges.stream().sorted(comparing(Exchange::elapsed)).toList()) {
      bytes += each.bytes();
      delay = each.elapsed().minus(roundTrip);
      long delayMs = Math.max(delay.toMillis(), MEASURABLE_DELAY_MS);
      queueBytes = Math.max(queueBytes, bytes * QUEUE_TARGET_MS / delayMs);
    }
    long useful = Math.min(SIZE_MAX, 2 + roundTrip.dividedBy(ROUND_TRIP_PER_CALL));
    int fitting = Math.clamp(queueBytes * exchanges.size() / Math.max(1, bytes), 1, (int) useful);
    size = delay.compareTo(SLOW_DELAY) > 0 ? fitting : Math.max(size, fitting);
    measuredAtNs = nowNs;
  }

  synchronized void onFailed() {
    size = 1;
  }
}
