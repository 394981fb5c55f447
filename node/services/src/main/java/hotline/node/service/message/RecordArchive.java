package hotline.node.service.message;

import hotline.api.view.SignedBy;
import hotline.api.view.Understood;
import hotline.line.body.MessageBody;
import hotline.node.ledger.LedgerMessage;
import hotline.node.message.MessageArchive;
import hotline.node.message.MessageSources;
import hotline.node.message.MessageStatus;
import hotline.node.service.common.MessageContext;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads what is not in memory from the record and the ledger, and so may wait for the disk. */
record RecordArchive(MessageContext context, ReadBacks readBacks) implements MessageArchive {

  /** Returns all sources of the messages that a context shows. */
  static MessageSources sourcesOf(MessageContext context) {
    return new RecordArchive(context, new ReadBacks(context, _ -> List.of())).toSources();
  }

  MessageSources toSources() {
    return new MessageSources(
        context.party(),
        context.config().mode(),
        context.clock(),
        context::keyring,
        context.view()::facts,
        context.urgent(),
        context.ledger(),
        this,
        context.view().pastInstant().orElse(null));
  }

  @Override
  public boolean isRecorded(StatementId id) {
    return context.view().isRecorded(id);
  }

  @Override
  public Optional<LedgerMessage> findInLedger(StatementId id) {
    return context.view().pastInstant().isPresent() ? Optional.empty() : context.ledger().find(id);
  }

  @Override
  public Stream<Statement> directQuestions() {
    return context.view().directQuestions();
  }

  @Override
  public Optional<Statement> findDirectQuestion(StatementId id) {
    return context.view().findDirectQuestion(id);
  }

  @Override
  public List<UrgentLane.ReceivedReply> ownAnswersToDirectQuestion(StatementId id) {
    return context.view().answersToUnrecordedQuestion(id, context.party());
  }

  @Override
  public Optional<Instant> receivedAt(StatementId id, long index) {
    return context.view().receivedAt(index);
  }

  @Override
  public Optional<Instant> confirmedAt(long index) {
    return context.view().confirmedAt(index);
  }

  @Override
  public boolean arrivedByOfflineTransfer(StatementId id) {
    return context.view().arrivedByOfflineTransfer(context.stick(), id);
  }

  /** To keep long lists fast, the statement is read only if its party has any officers' keys. */
  @Override
  public SignedBy signedBy(MessageStatus message, Optional<Statement> inMemory) {
    if (context.read(state -> state.keys().officerKeys(message.party()).isEmpty())) {
      return SignedBy.NODE;
    }
    Long index = message.index();
    return (index != null ? context.record().statement(index) : inMemory)
        .map(each -> context.signedBy(each, index == null ? Long.MAX_VALUE : index))
        .orElse(SignedBy.NODE);
  }

  @Override
  public Optional<Understood.ReadBack> compareIfReadBack(MessageBody.Message body) {
    return readBacks.compareIfReadBack(body);
  }
}
