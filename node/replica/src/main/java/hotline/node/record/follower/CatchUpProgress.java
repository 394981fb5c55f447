package hotline.node.record.follower;

import hotline.api.alarm.WarningKind;
import hotline.api.view.Views;
import hotline.node.base.Warnings;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/**
 * Raises a warning, which shows the progress so far, while a follower's copy of the record lags
 * behind the host's. A lag of only a few seconds behind a busy host raises no warning. The warning
 * sounds once an entry has been missing for {@link #MISSING_TIME_MAX}, so a slow link that keeps up
 * with a short delay stays silent. This class is thread-safe.
 */
final class CatchUpProgress {
  private static final Duration LAG_WARNING_THRESHOLD = Duration.ofSeconds(10);

  /** Together with the time to learn of an entry, this is less than a minute. */
  private static final Duration MISSING_TIME_MAX = Duration.ofSeconds(44);

  /** A size that the host's record was known to have at a monotonic time. */
  private record KnownSize(long size, long atNs) {}

  private final Warnings warnings;
  private final InstantSource clock;
  private final LongSupplier nanoTime;

  /**
   * The number of entries in the largest checkpoint that the host has signed. This field and the
   * fields below are guarded by this object's lock.
   */
  private long hostRecordSize;

  /**
   * The size of the host's record at the time {@link #targetSetAtNs}. The lag is measured as the
   * time that this node's copy takes to reach that size.
   */
  private long catchUpTargetSize;

  private long targetSetAtNs;
  private boolean warningRaised;
  private boolean escalated;

  /** The sizes that this node's copy has not reached, the oldest first. */
  private final Deque<KnownSize> unreachedSizes = new ArrayDeque<>();

  CatchUpProgress(Warnings warnings, InstantSource clock, LongSupplier nanoTime) {
    this.warnings = warnings;
    this.clock = clock;
    this.nanoTime = nanoTime;
  }

  /** Records the size of a checkpoint that the host has signed. */
  synchronized void onCheckpoint(long size) {
    hostRecordSize = Math.max(hostRecordSize, size);
  }

  synchronized boolean isReachedBy(long localRecordSize) {
    return localRecordSize >= hostRecordSize;
  }

  /**
   * Raises, updates or clears the warning that this node is catching up with the host. This method
   * must be called every few seconds.
   */
  synchronized void updateWarning(long localRecordSize) {
    long nowNs = nanoTime.getAsLong();
    Duration lag = Duration.ofNanos(nowNs - targetSetAtNs);
    boolean late = lag.compareTo(LAG_WARNING_THRESHOLD) >= 0;
    warningRaised =
        localRecordSize < hostRecordSize
            && late
            && (warningRaised || localRecordSize < catchUpTargetSize);
    escalated = isEntryOverdue(localRecordSize, nowNs) || (escalated && warningRaised);
    if (warningRaised) {
      Sentence progress = Sentence.of("warning.catching-up", localRecordSize, hostRecordSize);
      warnings.raise(
          new Views.Trouble(
              clock.instant().minus(lag), WarningKind.CATCHING_UP, progress, escalated));
      return;
    }
    warnings.clear(WarningKind.CATCHING_UP);
    if (localRecordSize >= catchUpTargetSize) {
      catchUpTargetSize = hostRecordSize;
      targetSetAtNs = nowNs;
    }
  }

  private boolean isEntryOverdue(long localRecordSize, long nowNs) {
    unreachedSizes.removeIf(each -> each.size() <= localRecordSize);
    KnownSize oldest = unreachedSizes.peekFirst();
    if (oldest != null && nowNs - oldest.atNs() >= MISSING_TIME_MAX.toNanos()) {
      return true;
    }
    if (localRecordSize < hostRecordSize) {
      unreachedSizes.addLast(new KnownSize(hostRecordSize, nowNs));
    }
    return false;
  }

  /**
   * Clears the warning that this node is catching up. This method is called when the node stops
   * copying the host's record.
   */
  synchronized void clearWarning() {
    warningRaised = false;
    unreachedSizes.clear();
    warnings.clear(WarningKind.CATCHING_UP);
  }
}
