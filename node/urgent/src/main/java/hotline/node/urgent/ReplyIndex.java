package hotline.node.urgent;

import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.node.base.Micros;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Indexes the receipts and answers of each urgent message in order of arrival. This class is
 * thread-safe.
 */
final class ReplyIndex {
  private final Map<StatementId, List<UrgentLane.ReceivedReply>> repliesByMessage = new HashMap<>();

  /** The message to which each reply refers, by the ID of the reply. */
  private final Map<StatementId, StatementId> messageByReply = new HashMap<>();

  /** The messages for which this node has sent a DELIVERED receipt. */
  private final Set<StatementId> messagesWithDeliveredReceipt = new HashSet<>();

  /** The signing time of this node's last line check that each party has answered. */
  private final Map<String, Long> answeredLineCheckUsByParty = new HashMap<>();

  /**
   * Records that a DELIVERED receipt is being sent for a message. Returns false if one has been
   * sent before.
   */
  synchronized boolean markDeliveredReceiptSent(StatementId message) {
    return messagesWithDeliveredReceipt.add(message);
  }

  /**
   * Adds a statement to the index if it is a receipt or an answer to a message, and ignores it
   * otherwise.
   */
  synchronized void addIfReply(Statement statement) {
    if (UrgentLane.decodeUrgentBody(statement).orElse(null) instanceof MessageBody.Reply reply) {
      messageByReply.put(statement.id(), reply.message());
      repliesByMessage
          .computeIfAbsent(reply.message(), _ -> new ArrayList<>())
          .add(new UrgentLane.ReceivedReply(statement, reply));
    }
  }

  /** Remembers a reply if it is another party's answer to one of this node's line checks. */
  synchronized void noteIfLineCheckIsAnswered(
      Statement own, Statement statement, MessageBody.Reply reply) {
    String party = statement.header().chain().party();
    if (own.header().kind() == Kind.LINE_CHECK.code()
        && reply instanceof MessageBody.Answer
        && statement.header().mode() == own.header().mode()
        && !party.equals(own.header().chain().party())) {
      answeredLineCheckUsByParty.merge(party, own.header().timeUs(), Math::max);
    }
  }

  synchronized Optional<Instant> lastAnsweredLineCheckTime(String party) {
    return Optional.ofNullable(answeredLineCheckUsByParty.get(party)).map(Micros::toInstant);
  }

  synchronized List<UrgentLane.ReceivedReply> repliesTo(StatementId message) {
    return List.copyOf(repliesByMessage.getOrDefault(message, List.of()));
  }

  /** Returns the other parties that have replied to a message in its own mode, in order of name. */
  synchronized Set<String> partiesThatRepliedTo(Statement message) {
    Set<String> parties = new TreeSet<>();
    for (UrgentLane.ReceivedReply each : repliesByMessage.getOrDefault(message.id(), List.of())) {
      if (each.statement().header().mode() == message.header().mode()) {
        parties.add(each.statement().header().chain().party());
      }
    }
    parties.remove(message.header().chain().party());
    return parties;
  }

  /** Removes a statement that has been evicted from memory. */
  synchronized void remove(StatementId statementId) {
    messagesWithDeliveredReceipt.remove(statementId);
    StatementId message = messageByReply.remove(statementId);
    if (message != null) {
      repliesByMessage.computeIfPresent(
          message,
          (_, all) -> {
            all.removeIf(each -> each.statement().id().equals(statementId));
            return all.isEmpty() ? null : all;
          });
    }
  }
}
