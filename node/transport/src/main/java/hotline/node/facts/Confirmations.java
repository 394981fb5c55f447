package hotline.node.facts;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Tracks in memory when each entry of the record was confirmed, which means cosigned by enough
 * parties. The times are not stored, so after a restart they show when this node saw the
 * confirmations again. This class is thread-safe.
 */
public final class Confirmations {
  private static final int RETAINED_CONFIRMATIONS_MAX = 100_000;

  private record ConfirmationStep(long size, Instant at) {}

  /** The confirmations, oldest first. Guarded by this object's lock, as is the size. */
  private final Deque<ConfirmationStep> confirmationHistory = new ArrayDeque<>();

  private long confirmedEntryCount;

  /** Confirms the record up to the given size, and returns whether the confirmed size has grown. */
  public synchronized boolean confirmUpTo(long confirmedSize, Instant confirmedAt) {
    if (confirmedSize <= confirmedEntryCount) {
      return false;
    }
    confirmedEntryCount = confirmedSize;
    confirmationHistory.addLast(new ConfirmationStep(confirmedSize, confirmedAt));
    if (confirmationHistory.size() > RETAINED_CONFIRMATIONS_MAX) {
      confirmationHistory.removeFirst();
    }
    return true;
  }

  /** Returns the number of confirmed entries. */
  public synchronized long confirmedEntryCount() {
    return confirmedEntryCount;
  }

  /** Returns the time of the latest confirmation, if any. */
  public synchronized Optional<Instant> lastConfirmedAt() {
    return Optional.ofNullable(confirmationHistory.peekLast()).map(ConfirmationStep::at);
  }

  /**
   * Returns a time by which entry {@code index} had been confirmed, or empty if it is unconfirmed.
   */
  public synchronized Optional<Instant> confirmedAt(long index) {
    if (index >= confirmedEntryCount) {
      return Optional.empty();
    }
    // Search backwards, because most queries are for recent entries.
    Instant found = null;
    for (var newest = confirmationHistory.descendingIterator(); newest.hasNext(); ) {
      ConfirmationStep step = newest.next();
      if (step.size() <= index) {
        return Optional.ofNullable(found);
      }
      found = step.at();
    }
    return Optional.ofNullable(found);
  }
}
