package hotline.node.record.host;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Decides how long the host postpones a request to cosign the outcome log.
 *
 * <p>A follower sees new entries when it receives the record's checkpoint, and the host makes only
 * one request at a time, so that no more can be ahead of an urgent message on a slow link. On a
 * long link, a request about the outcome log would therefore delay the follower's next entry by a
 * round trip. The host waits briefly for such an entry, and sends its checkpoint first. Both limits
 * are proportional to the duration of a request. On a short link, the host does not wait.
 *
 * <p>This class is not thread-safe.
 */
final class OutcomesDelay {
  private static final long PAUSE_MAX_NS = Duration.ofMillis(500).toNanos();
  private static final long TOTAL_MAX_NS = Duration.ofSeconds(3).toNanos();

  /** After a faster request, waiting would gain nothing and only delay the confirmation. */
  private static final long LONG_REQUEST_MIN_NS = Duration.ofMillis(100).toNanos();

  /** The number of further requests about the record that may go first. */
  private static final int OVERTAKING_REQUESTS_MAX = 4;

  /** The monotonic time beyond which the request is not postponed, or empty if none is waiting. */
  private OptionalLong deadlineNs = OptionalLong.empty();

  private long dueNs;

  /** Records that a request about the record took from {@code startNs} to {@code nowNs}. */
  void onRecordCosigned(long startNs, long nowNs) {
    long requestNs = nowNs - startNs;
    if (requestNs < LONG_REQUEST_MIN_NS) {
      deadlineNs = OptionalLong.empty();
      return;
    }
    long latestNs =
        deadlineNs.orElse(nowNs + Math.min(OVERTAKING_REQUESTS_MAX * requestNs, TOTAL_MAX_NS));
    deadlineNs = OptionalLong.of(latestNs);
    dueNs = nowNs + Math.min(Math.min(requestNs / 2, PAUSE_MAX_NS), latestNs - nowNs);
  }

  /** Returns the remaining delay in whole milliseconds. Zero means that the request is made now. */
  Duration poll(long nowNs) {
    long remainingMs = deadlineNs.isEmpty() ? 0 : Duration.ofNanos(dueNs - nowNs).toMillis();
    if (remainingMs > 0) {
      return Duration.ofMillis(remainingMs);
    }
    deadlineNs = OptionalLong.empty();
    return Duration.ZERO;
  }
}
