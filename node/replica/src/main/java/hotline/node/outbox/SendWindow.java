package hotline.node.outbox;

import hotline.node.peer.StatementBatch;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tracks the batches of statements that have been sent to the host and not yet answered, in the
 * order of their chain. This class is not thread-safe.
 */
final class SendWindow {
  /**
   * A batch of statements that has been sent to the host and not yet answered, with the time at
   * which it was sent.
   */
  record InFlightBatch(List<Statement> batch, long sentNs) {}

  private final List<InFlightBatch> batches = new ArrayList<>();
  private final Set<StatementId> statementIds = new HashSet<>();
  private int bytesInFlight;

  /**
   * The duration of the latest successful call to the host, in nanoseconds. It serves as an
   * estimate of the round-trip time.
   */
  private long lastCallDurationNs;

  boolean isEmpty() {
    return batches.isEmpty();
  }

  boolean contains(StatementId id) {
    return statementIds.contains(id);
  }

  int statementCount() {
    return statementIds.size();
  }

  int bytesInFlight() {
    return bytesInFlight;
  }

  /**
   * Returns whether the batch's first statement directly follows the newest statement in flight in
   * its chain. At least one batch must be in flight.
   */
  boolean isContinuedBy(List<Statement> batch) {
    return StatementBatch.isSuccessor(batches.getLast().batch().getLast(), batch.getFirst());
  }

  /**
   * Returns how long to wait for more statements before sending a batch that is not full. Waiting
   * spreads the limited number of concurrent calls over a round trip. Otherwise the first few
   * statements would each occupy a call of their own.
   */
  Duration delayBeforePartialBatch(long nowNs) {
    long dueNs =
        batches.getLast().sentNs() + lastCallDurationNs / StatementBatch.CALLS_IN_FLIGHT_MAX;
    return Duration.ofMillis(Math.max(0, Math.ceilDiv(dueNs - nowNs, 1_000_000)));
  }

  InFlightBatch add(List<Statement> batch, long nowNs) {
    InFlightBatch inFlightBatch = new InFlightBatch(batch, nowNs);
    batches.add(inFlightBatch);
    batch.forEach(each -> statementIds.add(each.id()));
    bytesInFlight += StatementBatch.encodedSizeBound(batch);
    return inFlightBatch;
  }

  /** Removes a batch from the window, because the call that sent it to the host has ended. */
  void remove(InFlightBatch inFlightBatch, boolean succeeded, long nowNs) {
    batches.remove(inFlightBatch);
    inFlightBatch.batch().forEach(each -> statementIds.remove(each.id()));
    bytesInFlight -= StatementBatch.encodedSizeBound(inFlightBatch.batch());
    if (succeeded) {
      lastCallDurationNs = nowNs - inFlightBatch.sentNs();
    }
  }
}
