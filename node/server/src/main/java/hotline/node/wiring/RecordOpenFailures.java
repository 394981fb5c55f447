package hotline.node.wiring;

import hotline.line.base.UnsupportedRulesException;
import hotline.node.base.Causes;
import hotline.node.store.DiskFullException;
import hotline.text.Sentence;
import java.time.Duration;

/** Explains why the record could not be opened. */
final class RecordOpenFailures {
  /**
   * The factor by which the duration of a failed attempt to open the record is multiplied to give
   * the retry delay. It prevents repeated attempts on a long record from occupying a whole CPU
   * core.
   */
  private static final int RETRY_DELAY_PER_OPEN_DURATION_FACTOR = 3;

  private RecordOpenFailures() {}

  static Sentence describe(Throwable failure) {
    if (failure instanceof UnsupportedRulesException) {
      return Sentence.of("warning.urgent-only-rules", failure.getMessage());
    }
    String reason = failure.getMessage() == null ? failure.toString() : failure.getMessage();
    // A full disk causes many different errors, and not all of them mention the disk.
    return Sentence.of(
        "warning.urgent-only-damaged",
        reason.replaceFirst("\\.$", ""),
        Causes.find(failure, DiskFullException.class).isPresent()
            ? Sentence.of("warning.retried")
            : Sentence.of("warning.check-space").followedBy(Sentence.of("warning.retried")));
  }

  /** Returns the delay before the next attempt, after one that failed in the given time. */
  static Duration retryDelay(long elapsedNs, Duration least) {
    return Duration.ofNanos(
        Math.max(least.toNanos(), RETRY_DELAY_PER_OPEN_DURATION_FACTOR * elapsedNs));
  }
}
