package hotline.node.message;

import hotline.api.view.SignedBy;
import hotline.api.view.Understood;
import hotline.line.body.MessageBody;
import hotline.node.facts.Confirmations;
import hotline.node.facts.RecordFacts;
import hotline.node.ledger.LedgerMessage;
import hotline.node.ledger.MessageLedger;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Answers for the record and the ledger with what they have pushed into memory, so it never waits.
 * It knows no routine question that is not recorded, and compares no read-back. This class is
 * thread-safe.
 */
final class MemoryArchive implements MessageArchive {
  private final Supplier<RecordFacts> facts;
  private final MessageLedger ledger;
  private volatile Confirmations confirmations = new Confirmations();
  private volatile OfflineArrivals offlineTransfers = _ -> false;

  MemoryArchive(Supplier<RecordFacts> facts, MessageLedger ledger) {
    this.facts = facts;
    this.ledger = ledger;
  }

  void onRecordOpened(Confirmations ofRecord, OfflineArrivals transfers) {
    confirmations = ofRecord;
    offlineTransfers = transfers;
  }

  @Override
  public boolean isRecorded(StatementId id) {
    return facts.get().messages().find(id).isPresent()
        || findInLedger(id).map(LedgerMessage::entry).isPresent();
  }

  @Override
  public Optional<LedgerMessage> findInLedger(StatementId id) {
    return ledger.summary().find(id);
  }

  @Override
  public Stream<Statement> directQuestions() {
    return Stream.empty();
  }

  @Override
  public Optional<Statement> findDirectQuestion(StatementId id) {
    return Optional.empty();
  }

  @Override
  public List<UrgentLane.ReceivedReply> ownAnswersToDirectQuestion(StatementId id) {
    return List.of();
  }

  @Override
  public Optional<Instant> receivedAt(StatementId id, long index) {
    return facts.get().messages().receivedAt(id);
  }

  @Override
  public Optional<Instant> confirmedAt(long index) {
    return confirmations.confirmedAt(index);
  }

  @Override
  public boolean arrivedByOfflineTransfer(StatementId id) {
    return offlineTransfers.contains(id);
  }

  /** Only the message's own page shows whether the officer's signature had been used before. */
  @Override
  public SignedBy signedBy(MessageStatus message, Optional<Statement> inMemory) {
    long index = Objects.requireNonNullElse(message.index(), Long.MAX_VALUE);
    return inMemory
        .map(each -> StatementText.signedBy(facts.get().keys().checkOfficerSignature(each, index)))
        .orElse(SignedBy.NODE);
  }

  @Override
  public Optional<Understood.ReadBack> compareIfReadBack(MessageBody.Message body) {
    return Optional.empty();
  }
}
