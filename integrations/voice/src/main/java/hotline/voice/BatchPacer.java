package hotline.voice;

import hotline.voice.stream.StreamItem;
import hotline.voice.stream.VoiceBatch;
import java.time.Duration;

/**
 * Chooses the size of the batches in which a call's audio is sent, and detects a link that is too
 * slow for speech.
 *
 * <p>Audio and urgent messages use the same network link, so a large batch would delay a STOP. Only
 * one batch is in flight at a time. The batch size limit grows while round trips take less than 50
 * ms longer than the shortest one so far, and shrinks when they take more than 100 ms longer.
 *
 * <p>This class is not thread-safe.
 */
final class BatchPacer {
  /**
   * The smallest value of the batch size limit. A batch of this size holds about 350 ms of one
   * person's speech.
   */
  static final int BATCH_BYTES_MIN = 1_200;

  private static final Duration QUEUE_DELAY_FOR_GROWTH_MAX = Duration.ofMillis(50);
  private static final Duration QUEUE_DELAY_MAX = Duration.ofMillis(100);

  /**
   * The age of unsent speech above which a link counts as too slow. It is also the minimum time for
   * which the link is observed before that decision.
   */
  private static final Duration BACKLOG_MAX = Duration.ofSeconds(5);

  private static final int OBSERVED_BATCHES_MIN = 4;

  private int batchBytes = BATCH_BYTES_MIN;
  private Duration shortestRoundTrip = Duration.ofDays(1);

  // The following fields describe the current sequence of consecutive batches that reached the size
  // limit.
  private int fullBatchCount;
  private Duration fullBatchTime = Duration.ZERO;
  private Duration initialBacklog = Duration.ZERO;

  /** Returns the maximum total size of the items in the next batch, in bytes. */
  int batchBytes() {
    return batchBytes;
  }

  /**
   * Records that a batch was delivered, and returns whether the link is too slow for speech. The
   * link is too slow if the backlog is long and has grown even though every batch was full. A
   * backlog that an outage has left does not meet this condition, because it shrinks once an
   * adequate link has recovered.
   *
   * @param backlog the age of the oldest speech that is still unsent
   */
  boolean recordExchangeAndCheckTooSlow(int itemBytes, Duration elapsed, Duration backlog) {
    boolean full = itemBytes + StreamItem.HEADER_BYTES + StreamItem.BODY_BYTES_MAX > batchBytes;
    if (elapsed.compareTo(shortestRoundTrip) < 0) {
      shortestRoundTrip = elapsed;
    }
    Duration queueDelay = elapsed.minus(shortestRoundTrip);
    if (queueDelay.compareTo(QUEUE_DELAY_MAX) > 0) {
      batchBytes = Math.max(BATCH_BYTES_MIN, batchBytes * 2 / 3);
    } else if (full && queueDelay.compareTo(QUEUE_DELAY_FOR_GROWTH_MAX) < 0) {
      batchBytes = Math.min(VoiceBatch.ITEM_BYTES_MAX, batchBytes * 3 / 2);
    }
    if (!full) {
      fullBatchCount = 0;
      return false;
    }
    if (fullBatchCount++ == 0) {
      fullBatchTime = Duration.ZERO;
      initialBacklog = backlog;
    } else {
      fullBatchTime = fullBatchTime.plus(elapsed);
    }
    return fullBatchCount >= OBSERVED_BATCHES_MIN
        && fullBatchTime.compareTo(BACKLOG_MAX) > 0
        && backlog.compareTo(BACKLOG_MAX) > 0
        && backlog.compareTo(initialBacklog) > 0;
  }

  /**
   * Resets the batch size after a failed request, because the link's bandwidth may have changed.
   */
  void recordFailure() {
    batchBytes = BATCH_BYTES_MIN;
    fullBatchCount = 0;
  }
}
