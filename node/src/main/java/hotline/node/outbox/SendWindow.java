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
 * The batches in flight to the host, in the order of their chain. This class is not thread-safe.
 */
final class SendWindow {
  /** A batch in flight. */
  record Flight(List<Statement> batch, long sentNs) {}

  private final List<Flight> flights = new ArrayList<>();
  private final Set<StatementId> ids = new HashSet<>();
  private int bytes;

  /** The duration of the latest successful call. */
  private long lastCallNs;

  boolean isEmpty() {
    return flights.isEmpty();
  }

  boolean contains(StatementId id) {
    return ids.contains(id);
  }

  int statements() {
    return ids.size();
  }

  int bytes() {
    return bytes;
  }

  /** Returns whether the batch links to the newest statement in flight, which must exist. */
  boolean isContinuedBy(List<Statement> batch) {
    return StatementBatch.follows(flights.getLast().batch().getLast(), batch.getFirst());
  }

  /**
   * Returns how long a batch that is not full should still collect statements. This spreads the
   * calls over a round trip; otherwise the first few statements would occupy all of them.
   */
  Duration untilPartialBatch(long nowNs) {
    long dueNs = flights.getLast().sentNs() + lastCallNs / StatementBatch.IN_FLIGHT_MAX;
    return Duration.ofMillis(Math.max(0, Math.ceilDiv(dueNs - nowNs, 1_000_000)));
  }

  Flight add(List<Statement> batch, long nowNs) {
    Flight flight = new Flight(batch, nowNs);
    flights.add(flight);
    batch.forEach(each -> ids.add(each.id()));
    bytes += StatementBatch.bytes(batch);
    return flight;
  }

  /** Removes a batch whose call has ended. */
  void remove(Flight flight, boolean succeeded, long nowNs) {
    flights.remove(flight);
    flight.batch().forEach(each -> ids.remove(each.id()));
    bytes -= StatementBatch.bytes(flight.batch());
    if (succeeded) {
      lastCallNs = nowNs - flight.sentNs();
    }
  }
}
