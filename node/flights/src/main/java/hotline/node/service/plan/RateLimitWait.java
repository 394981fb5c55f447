package hotline.node.service.plan;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.view.PlanViews.PlanState;
import hotline.node.base.Threads;
import hotline.node.details.RateLimitedException;
import hotline.node.service.plan.PlanTask.Progress;
import hotline.text.Sentence;
import java.time.Duration;

/**
 * Limits how long a planning task waits when another party's node refuses enquiries because of its
 * rate limit. This class is not thread-safe.
 */
final class RateLimitWait {
  /**
   * The longest time to wait for the enquiries about one flight to be answered. The terms allow at
   * least one enquiry a minute, so an honest party answers well within this time.
   */
  private static final Duration MAX_WAIT_PER_FLIGHT = Duration.ofMinutes(5);

  private static final Duration MAX_TOTAL_WAIT = Duration.ofHours(1);

  /**
   * The interval at which a rate-limited enquiry is retried. A refused enquiry does not count
   * against the rate limit, so frequent retries do no harm.
   */
  static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  private final Threads threads;
  private final long startedNs;
  private long lastProgressNs;

  RateLimitWait(Threads threads) {
    this.threads = threads;
    startedNs = threads.nanoTime();
    lastProgressNs = startedNs;
  }

  /** Notes that the enquiries for one more flight were answered. */
  void recordFlightAnswered() {
    lastProgressNs = threads.nanoTime();
  }

  /**
   * Returns the progress report to show while the task waits for another party's rate limit.
   *
   * @throws RefusedException if the task has waited too long
   */
  Progress progressWhileWaiting(
      RateLimitedException rateLimitException, int completedFlightCount, int totalFlightCount) {
    long nowNs = threads.nanoTime();
    if (nowNs - lastProgressNs > MAX_WAIT_PER_FLIGHT.toNanos()
        || nowNs - startedNs > MAX_TOTAL_WAIT.toNanos()) {
      throw new RefusedException(
          RefusalCodes.NOT_KNOWN, Sentence.of("plan.rate-limit", rateLimitException.party()));
    }
    return new Progress(
        PlanState.WAITING,
        Sentence.of(
            "plan.waiting", rateLimitException.party(), completedFlightCount, totalFlightCount),
        completedFlightCount,
        totalFlightCount,
        RETRY_INTERVAL);
  }
}
