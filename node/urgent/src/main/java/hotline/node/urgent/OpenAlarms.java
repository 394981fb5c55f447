package hotline.node.urgent;

import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.message.LiftText;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the urgent messages that still need attention, so that pages need not read the whole
 * history. This class is thread-safe.
 */
public final class OpenAlarms {
  /**
   * The urgent messages from other parties that still need attention. Of those that arrived late,
   * it holds only each STOP and DISTRESS. This object's monitor guards all three maps.
   */
  private final Map<StatementId, UrgentLane.ArrivedStatement> incomingOpenAlarms =
      new LinkedHashMap<>();

  private final Map<StatementId, Statement> outgoingOpenAlarms = new LinkedHashMap<>();

  /**
   * For each of this party's urgent messages that still needs attention, the parties to which
   * delivery has been attempted.
   */
  private final Map<StatementId, Set<String>> attemptedPartiesByMessage = new HashMap<>();

  synchronized void onReceived(UrgentStore.ReceivedStatement received) {
    received
        .toArrivedStatement()
        .filter(each ->
            each.body() instanceof MessageBody.Message message
                && (!each.late() || LiftText.staysInEffectUntilLifted(message.kind())))
        .ifPresent(each -> incomingOpenAlarms.put(each.statement().id(), each));
  }

  synchronized void onSent(Statement ownStatement) {
    if (Kind.ofCode(ownStatement.header().kind()).filter(Kind::isMessage).isPresent()) {
      outgoingOpenAlarms.put(ownStatement.id(), ownStatement);
    }
  }

  synchronized boolean isOpen(StatementId messageId) {
    return incomingOpenAlarms.containsKey(messageId);
  }

  /** Returns the urgent messages from other parties that still need attention, oldest first. */
  public synchronized List<UrgentLane.ArrivedStatement> incomingOpenAlarms() {
    return List.copyOf(incomingOpenAlarms.values());
  }

  /** Returns this party's urgent messages that still need attention, oldest first. */
  public synchronized List<Statement> outgoingOpenAlarms() {
    return List.copyOf(outgoingOpenAlarms.values());
  }

  /**
   * Records that an attempt to deliver one of this party's statements to {@code party} has ended,
   * and that no receipt is expected from it.
   */
  synchronized void onDeliveryAttempted(StatementId id, String party) {
    if (outgoingOpenAlarms.containsKey(id)) {
      attemptedPartiesByMessage.computeIfAbsent(id, _ -> new HashSet<>()).add(party);
    }
  }

  /**
   * Returns the parties from which the attempts to deliver a message are not about to bring a
   * receipt.
   */
  public synchronized Set<String> partiesWithDeliveryAttempt(StatementId messageId) {
    return Set.copyOf(attemptedPartiesByMessage.getOrDefault(messageId, Set.of()));
  }

  /** Stops tracking an urgent message, because it no longer requires any action. */
  public synchronized void markClosed(StatementId messageId) {
    incomingOpenAlarms.remove(messageId);
    outgoingOpenAlarms.remove(messageId);
    attemptedPartiesByMessage.remove(messageId);
  }
}
