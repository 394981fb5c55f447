package hotline.node.urgent;

import hotline.record.statement.StatementId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Schedules the resending of messages that a peer has answered without signing a receipt. The delay
 * doubles with each attempt, so that a peer that never signs one causes little traffic. This class
 * is thread-safe.
 */
final class ResendSchedule {
  private static final Duration FIRST_DELAY = Duration.ofSeconds(2);
  private static final Duration DELAY_MAX = Duration.ofMinutes(5);

  private record Resend(long delayNs, long dueNs) {}

  private final LongSupplier nanoTime;
  private final Map<StatementId, Resend> resends = new HashMap<>();

  ResendSchedule(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Postpones the next attempt to deliver a message. */
  synchronized void postpone(StatementId message) {
    Resend previous = resends.get(message);
    long delayNs =
        previous == null
            ? FIRST_DELAY.toNanos()
            : Math.min(2 * previous.delayNs(), DELAY_MAX.toNanos());
    resends.put(message, new Resend(delayNs, nanoTime.getAsLong() + delayNs));
  }

  /** Returns whether a statement may be sent now. */
  synchronized boolean isDue(StatementId statement) {
    Resend resend = resends.get(statement);
    return resend == null || resend.dueNs() - nanoTime.getAsLong() <= 0;
  }

  /** Forgets every message that is not in {@code pending}. */
  synchronized void retainOnly(Set<StatementId> pending) {
    resends.keySet().retainAll(pending);
  }

  /** Returns the time until the next message is due, but no more than {@code limit}. */
  synchronized Duration timeUntilNext(Duration limit) {
    long nowNs = nanoTime.getAsLong();
    long earliestNs = limit.toNanos();
    for (Resend each : resends.values()) {
      earliestNs = Math.min(earliestNs, each.dueNs() - nowNs);
    }
    return Duration.ofMillis(Math.max(0, earliestNs) / 1_000_000 + 1);
  }
}
