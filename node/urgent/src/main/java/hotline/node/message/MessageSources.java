package hotline.node.message;

import hotline.line.body.Kind;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.facts.LineMembers;
import hotline.node.facts.RecordFacts;
import hotline.node.facts.RecordedMessages;
import hotline.node.ledger.MessageLedger;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where messages are looked up. Only the archive can wait for a file or for the record.
 *
 * @param keyrings returns the current keyring
 * @param recordFacts returns what the record held at the instant that is shown
 * @param past that instant, or null for the present
 */
public record MessageSources(
    String party,
    Mode mode,
    InstantSource clock,
    Supplier<LineMembers> keyrings,
    Supplier<RecordFacts> recordFacts,
    UrgentLane lane,
    MessageLedger ledger,
    MessageArchive archive,
    @Nullable Instant past) {

  public LineMembers keyring() {
    return keyrings.get();
  }

  public RecordFacts facts() {
    return recordFacts.get();
  }

  public Optional<Terms> terms() {
    return facts().keys().terms();
  }

  public List<String> parties() {
    List<String> recorded = facts().keys().parties();
    return recorded.isEmpty() ? keyring().parties() : recorded;
  }

  Instant shownInstant() {
    return past == null ? clock.instant() : past;
  }

  /** Returns the ledger's summary. It is empty for a past instant, which the ledger cannot show. */
  MessageLedger.Summary ledgerSummary() {
    return past == null ? ledger.summary() : MessageLedger.Summary.EMPTY;
  }

  /**
   * Returns the messages that are in the urgent lane but not in the record. Each one is looked up,
   * because an entry that was once recorded may have been rolled back, or its file damaged.
   */
  Stream<Statement> unrecordedUrgentMessages(Predicate<Statement> filter) {
    RecordedMessages recorded = facts().messages();
    Predicate<Statement> test =
        each ->
            Kind.ofCode(each.header().kind()).filter(Kind::isMessage).isPresent()
                && recorded.find(each.id()).isEmpty()
                && filter.test(each);
    return Stream.concat(
            lane.ownStatements().stream().filter(test).filter(this::wasSigned),
            lane.findReceived(test).stream()
                .filter(each -> hasPassed(each.at()))
                .map(UrgentLane.ArrivedStatement::statement))
        .filter(each -> !archive.isRecorded(each.id()));
  }

  /** Returns the statement with this ID if the urgent lane holds it. */
  Optional<Statement> findInLane(StatementId id) {
    return lane.findOwnStatement(id)
        .filter(this::wasSigned)
        .or(() ->
            lane.findReceived(id)
                .filter(each -> hasPassed(each.at()))
                .map(UrgentLane.ArrivedStatement::statement));
  }

  /** Returns when and how another party's urgent statement arrived. */
  Optional<UrgentLane.Arrival> findArrival(StatementId id) {
    return lane.findArrival(id).filter(each -> hasPassed(each.at()));
  }

  /** Returns the urgent receipts and answers for a message, oldest first. */
  List<UrgentLane.ReceivedReply> urgentRepliesTo(StatementId message) {
    List<UrgentLane.ReceivedReply> all = lane.repliesTo(message);
    return past == null
        ? all
        : all.stream().filter(each -> hasPassed(arrivalTimeOf(each.statement()))).toList();
  }

  private Instant arrivalTimeOf(Statement statement) {
    return lane.findReceived(statement.id())
        .map(UrgentLane.ArrivedStatement::at)
        .orElseGet(() -> Micros.toInstant(statement.header().timeUs()));
  }

  private boolean wasSigned(Statement own) {
    return hasPassed(Micros.toInstant(own.header().timeUs()));
  }

  private boolean hasPassed(Instant time) {
    return past == null || !time.isAfter(past);
  }
}
