package hotline.node.direct;

import hotline.line.body.Kind;
import hotline.node.base.Backoff;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.node.peer.PeerTransport;
import hotline.record.statement.StatementId;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Sends this party's unrecorded statements to one other party until that party has stored them.
 * Each party has its own sender, so a slow one delays no other. Deliveries are not persisted: after
 * a restart the statements are sent again, which the receiver ignores.
 */
final class DirectSender implements Closeable {
  private static final Duration IDLE_ROUND_INTERVAL = Duration.ofMinutes(1);

  private static final int HTTP_STATUS_STORED = 204;
  private static final int HTTP_UNPROCESSABLE = 422;

  private final String recipientParty;
  private final Supplier<List<DirectStatement>> outgoingStatements;
  private final PeerTransport transport;
  private final Backoff backoff = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(5));
  private final Loop sendLoop;

  /**
   * The other party's final reply for each statement: true if it stored the statement, and false if
   * it refused it permanently.
   */
  private final Map<StatementId, Boolean> storedByStatementId = new ConcurrentHashMap<>();

  /** Creates a sender for the statements that {@code outgoingStatements} returns, oldest first. */
  DirectSender(
      String recipientParty,
      Supplier<List<DirectStatement>> outgoingStatements,
      PeerTransport transport,
      Threads threads) {
    this.recipientParty = recipientParty;
    this.outgoingStatements = outgoingStatements;
    this.transport = transport;
    this.sendLoop = threads.newLoop("direct to " + recipientParty, this::sendUndeliveredStatements);
  }

  void start() {
    sendLoop.start();
  }

  void wake() {
    sendLoop.wake();
  }

  String recipientParty() {
    return recipientParty;
  }

  /**
   * Returns whether the other party has not yet claimed to have stored some outgoing statement that
   * was signed before the given time. The opposite result is no evidence of a delivery.
   */
  boolean hasUndeliveredStatementBefore(Instant before) {
    return outgoingStatements.get().stream()
        .anyMatch(each ->
            each.at().isBefore(before) && !storedByStatementId.getOrDefault(each.id(), false));
  }

  private Duration sendUndeliveredStatements() {
    // If one kind of statement has to be retried, the other kinds are still sent.
    Set<Kind> deferredKinds = EnumSet.noneOf(Kind.class);
    while (!sendLoop.isClosed()) {
      DirectStatement next = nextToSend(deferredKinds).orElse(null);
      if (next == null) {
        break;
      }
      PeerReply reply;
      try {
        reply = transport.post(recipientParty, Call.DIRECT, next.statement().bytes());
      } catch (IOException e) {
        return backoff.recordFailureAndGetDelay();
      }
      if (reply.status() == HTTP_STATUS_STORED || isFinalRefusal(reply)) {
        storedByStatementId.put(next.id(), reply.status() == HTTP_STATUS_STORED);
      } else {
        deferredKinds.add(next.body().kind());
      }
    }
    if (!deferredKinds.isEmpty()) {
      return backoff.recordFailureAndGetDelay();
    }
    backoff.reset();
    return IDLE_ROUND_INTERVAL;
  }

  /** Returns the oldest undelivered status change, or else the oldest question or answer. */
  private Optional<DirectStatement> nextToSend(Set<Kind> deferredKinds) {
    List<DirectStatement> all = outgoingStatements.get();
    storedByStatementId
        .keySet()
        .retainAll(all.stream().map(DirectStatement::id).collect(Collectors.toSet()));
    List<DirectStatement> due =
        all.stream()
            .filter(each -> !storedByStatementId.containsKey(each.id()))
            .filter(each -> !deferredKinds.contains(each.body().kind()))
            .toList();
    return due.stream()
        .filter(each -> each.body().kind() == Kind.STATUS)
        .findFirst()
        .or(() -> due.stream().findFirst());
  }

  /**
   * Returns whether a refusal is permanent. A refused signature is retried, because the receiver
   * may learn of a new key later.
   */
  private static boolean isFinalRefusal(PeerReply reply) {
    return reply.status() == HTTP_UNPROCESSABLE
        && !PeerProblems.code(reply).equals(DirectReceiver.SIGNATURE_REFUSAL_CODE);
  }

  @Override
  public void close() {
    sendLoop.close();
  }
}
