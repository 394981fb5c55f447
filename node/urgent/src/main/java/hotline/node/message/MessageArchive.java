package hotline.node.message;

import hotline.api.view.SignedBy;
import hotline.api.view.Understood;
import hotline.line.body.MessageBody;
import hotline.node.ledger.LedgerMessage;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything about messages that may have to be read from a file or from the record. {@code
 * RecordArchive} reads it from there, whereas {@link MemoryArchive} answers with what is in memory.
 */
public interface MessageArchive {
  boolean isRecorded(StatementId id);

  Optional<LedgerMessage> findInLedger(StatementId id);

  /** Returns the routine questions that were sent directly, and are not recorded yet. */
  Stream<Statement> directQuestions();

  Optional<Statement> findDirectQuestion(StatementId id);

  /** Returns this party's answers to one of the {@link #directQuestions}. */
  List<UrgentLane.ReceivedReply> ownAnswersToDirectQuestion(StatementId id);

  /** Returns when this node received the entry of a message. */
  Optional<Instant> receivedAt(StatementId id, long index);

  Optional<Instant> confirmedAt(long index);

  boolean arrivedByOfflineTransfer(StatementId id);

  /**
   * Returns who signed a verified message.
   *
   * @param inMemory its statement, if the urgent lane or the ledger's summary holds it
   */
  SignedBy signedBy(MessageStatus message, Optional<Statement> inMemory);

  /** Compares a read-back with its notice. Returns empty for any other message. */
  Optional<Understood.ReadBack> compareIfReadBack(MessageBody.Message body);
}
