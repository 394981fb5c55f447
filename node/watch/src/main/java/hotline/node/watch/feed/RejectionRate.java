package hotline.node.watch.feed;

import hotline.text.Sentence;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the proportion of a feed's recent records that were rejected. This class is not
 * thread-safe.
 */
final class RejectionRate {
  /** The percentage of rejected records above which a warning is raised. */
  private static final int WARNING_THRESHOLD_PERCENT = 3;

  /**
   * The minimum number of rejected input records for which a warning is raised. One or two are
   * normal, because a connection may begin and end in the middle of a record.
   */
  private static final int MIN_REJECTS_FOR_WARNING = 3;

  /**
   * The length of one counting period, in microseconds. The rejection rate is computed over the
   * current period and the previous one.
   */
  private static final long COUNTING_PERIOD_US = 30_000_000;

  private CountingPeriod previousPeriod = new CountingPeriod();
  private CountingPeriod currentPeriod = new CountingPeriod();
  private long periodStartUs;

  private static final class CountingPeriod {
    private final Map<String, Long> rejectedByReason = new TreeMap<>();
    private long recordCount;
    private Sentence firstRejectedLocation = Sentence.EMPTY;
  }

  /**
   * Adds to the total number of input records, which includes both accepted and rejected ones. Only
   * this method starts a new counting period, so a feed that has ended retains its last rejection
   * rate.
   */
  void countRecords(long records, long nowUs) {
    if (nowUs - periodStartUs >= COUNTING_PERIOD_US) {
      previousPeriod = currentPeriod;
      currentPeriod = new CountingPeriod();
      periodStartUs = nowUs;
    }
    currentPeriod.recordCount += records;
  }

  /**
   * Adds to the number of rejected input records. The same records must already have been passed to
   * {@link #countRecords}.
   */
  void countRejectedRecords(String reason, long records) {
    currentPeriod.rejectedByReason.merge(reason, records, Long::sum);
  }

  /**
   * Notes where a rejected record is in the recording file, for use in the warning. Only the first
   * location in each counting period is retained.
   */
  void noteRejectedLocation(Sentence location) {
    if (currentPeriod.firstRejectedLocation.isEmpty()) {
      currentPeriod.firstRejectedLocation = location;
    }
  }

  /**
   * Returns a warning that names the commonest reason for rejection if the feed has recently
   * rejected too many input records, and null otherwise.
   */
  @Nullable Sentence warningIfRateTooHigh() {
    Map<String, Long> reasons = new TreeMap<>(previousPeriod.rejectedByReason);
    currentPeriod.rejectedByReason.forEach(
        (reason, count) -> reasons.merge(reason, count, Long::sum));
    long rejectedCount = reasons.values().stream().mapToLong(Long::longValue).sum();
    if (rejectedCount < MIN_REJECTS_FOR_WARNING
        || 100 * rejectedCount
            <= WARNING_THRESHOLD_PERCENT
                * (previousPeriod.recordCount + currentPeriod.recordCount)) {
      return null;
    }
    String commonestReason =
        Collections.max(reasons.entrySet(), Map.Entry.comparingByValue()).getKey();
    return Sentence.of(
            "feed.trouble.refused",
            WARNING_THRESHOLD_PERCENT,
            Sentence.displayNameOf("feed.reason", commonestReason))
        .followedBy(
            previousPeriod.firstRejectedLocation.isEmpty()
                ? currentPeriod.firstRejectedLocation
                : previousPeriod.firstRejectedLocation);
  }
}
