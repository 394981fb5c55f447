package hotline.node.record.follower;

import hotline.node.base.Threads;
import hotline.node.peer.LinkStatus;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides whether a party's node must be polled. A poll is needed only when the party's {@linkplain
 * LinkStatus#recordVersion record version} has changed, or after a maximum interval. A party that
 * sends no version is polled every time. This class is not thread-safe.
 */
final class PollSchedule {
  /** The longest time between two reads of a party's checkpoints. */
  static final Duration CHECKPOINT_POLL_INTERVAL_MAX = Duration.ofMinutes(5);

  private final Threads threads;
  private final Duration maxInterval;
  private Optional<String> lastPolledRecordVersion = Optional.empty();
  private long lastPollNs;

  PollSchedule(Threads threads, Duration maxInterval) {
    this.threads = threads;
    this.maxInterval = maxInterval;
  }

  boolean isDue(Optional<String> recordVersion) {
    return recordVersion.isEmpty()
        || !recordVersion.equals(lastPolledRecordVersion)
        || threads.nanoTime() - lastPollNs >= maxInterval.toNanos();
  }

  /**
   * Records a successful poll. The given record version must be the one that was known before the
   * poll began.
   */
  void recordPoll(Optional<String> recordVersion) {
    lastPolledRecordVersion = recordVersion;
    lastPollNs = threads.nanoTime();
  }

  /** Makes {@link #isDue} return true until the next successful poll is recorded. */
  void markDue() {
    lastPolledRecordVersion = Optional.empty();
  }
}
