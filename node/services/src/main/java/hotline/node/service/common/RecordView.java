package hotline.node.service.common;

import hotline.line.LineState;
import hotline.line.body.MessageBody;
import hotline.line.terms.Terms;
import hotline.node.direct.DirectStatement;
import hotline.node.direct.DirectStore;
import hotline.node.facts.Confirmations;
import hotline.node.facts.RecordFacts;
import hotline.node.record.LocalRecord;
import hotline.node.record.snapshot.PastStates;
import hotline.node.stick.OfflineTransferStore;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Provides read access to the record, either in its current state or as it was at a past instant.
 * All page data is read through this class, so a replay uses the same code as the live pages.
 */
public final class RecordView {
  private final LocalRecord record;
  private final Confirmations confirmations;
  private final DirectStore directStore;
  private final InstantSource clock;
  private final @Nullable PastInstant past;

  private volatile @Nullable RecordFacts pastFacts;

  /** A past instant, and the number of entries that this node had at that time. */
  private record PastInstant(Instant at, long size, PastStates history) {}

  private RecordView(
      LocalRecord record,
      Confirmations confirmations,
      DirectStore directStore,
      InstantSource clock,
      @Nullable PastInstant past) {
    this.record = record;
    this.confirmations = confirmations;
    this.directStore = directStore;
    this.clock = clock;
    this.past = past;
  }

  /** Returns a view that always reflects the current state. */
  public static RecordView live(
      LocalRecord record,
      Confirmations confirmations,
      DirectStore directStore,
      InstantSource clock) {
    return new RecordView(record, confirmations, directStore, clock, null);
  }

  /** Returns a view of the state at a past instant. */
  RecordView asOf(Instant asOf, PastStates pastStates) throws IOException {
    return new RecordView(
        record,
        confirmations,
        directStore,
        clock,
        new PastInstant(asOf, pastStates.sizeAt(asOf), pastStates));
  }

  /**
   * Returns the instant that this view shows: the current time for a live view, and otherwise the
   * past instant.
   */
  public Instant instant() {
    return past == null ? clock.instant() : past.at();
  }

  /** Returns the past instant that this view shows, or empty for a live view. */
  public Optional<Instant> pastInstant() {
    return Optional.ofNullable(past).map(PastInstant::at);
  }

  /** Returns the number of entries in this view. */
  public long entryCount() {
    return past == null ? record.size() : past.size();
  }

  /**
   * Applies a query to the state of the line that this view shows, and returns the result. {@code
   * query} must not retain a reference to the state.
   */
  <T> T read(Function<LineState, T> query) {
    if (past == null) {
      return record.read(query);
    }
    try {
      return past.history().queryStateAtSize(past.size(), query);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the record", e);
    }
  }

  /** Returns the facts of the record that this view shows. A live view does not wait for them. */
  public RecordFacts facts() {
    RecordFacts known = past == null ? record.facts() : pastFacts;
    if (known == null) {
      known = read(RecordFacts::of);
      pastFacts = known;
    }
    return known;
  }

  /**
   * Returns the terms in force. A live view reads them without taking the record's lock, because
   * sending a STOP needs the terms and must not wait.
   */
  Optional<Terms> terms() {
    return past == null ? record.recordedKeys().terms() : read(LineState::terms);
  }

  /** Returns the parties under the terms in force, or an empty list before the first entry. */
  List<String> parties() {
    return past == null
        ? record.recordedKeys().parties()
        : read(state -> state.agreement().parties());
  }

  /**
   * Returns the usage statistics of the line, which every party computes identically from the
   * record entries in this view.
   */
  public LocalRecord.JointStatistics statistics() {
    if (past == null) {
      return record.statistics();
    }
    try {
      return past.history().statisticsAtSize(past.size());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the record", e);
    }
  }

  private boolean isAtOrBeforeViewTime(Instant time) {
    return past == null || !time.isAfter(past.at());
  }

  /** Returns when this node received an entry. */
  public Optional<Instant> receivedAt(long index) {
    return record.receivedAt(index).filter(this::isAtOrBeforeViewTime);
  }

  /** Returns the time by which an entry was confirmed, or empty if it is not confirmed yet. */
  public Optional<Instant> confirmedAt(long index) {
    return confirmations.confirmedAt(index).filter(this::isAtOrBeforeViewTime);
  }

  /**
   * Returns whether the record entry at an index is confirmed. A view of a past instant returns
   * false if this node no longer knows when the entry was confirmed.
   */
  public boolean isConfirmed(long index) {
    return past == null
        ? index < confirmations.confirmedEntryCount()
        : confirmedAt(index).isPresent();
  }

  /** Returns the index of a recorded statement. */
  public OptionalLong indexOf(StatementId id) {
    return record.indexOf(id);
  }

  /** Returns whether a statement is in the record. */
  public boolean isRecorded(StatementId id) {
    return record.indexOf(id).stream().anyMatch(index -> index < entryCount());
  }

  /**
   * Returns the statement at the given index of the record, or empty if this view does not include
   * that entry.
   */
  public Optional<Statement> statement(long index) {
    return index < entryCount() ? record.statement(index) : Optional.empty();
  }

  /** Returns the statement with this ID, if it is in the record. */
  public Optional<Statement> statement(StatementId id) {
    return record.indexOf(id).stream().boxed().findFirst().flatMap(this::statement);
  }

  /**
   * Returns the routine messages (questions) that were sent directly between nodes, bypassing the
   * host, and are still waiting to be recorded.
   */
  public Stream<Statement> directQuestions() {
    return directStore.allStatements().stream()
        .filter(this::isUnrecordedQuestion)
        .map(DirectStatement::statement);
  }

  private boolean isUnrecordedQuestion(DirectStatement each) {
    return each.body() instanceof MessageBody.Message
        && each.ending() == null
        && isAtOrBeforeViewTime(each.at())
        && !isRecorded(each.id());
  }

  /**
   * Returns a party's answers to a question that was sent directly between nodes and is not in the
   * record yet. The answers are shown beside the question, and prevent the party from giving a
   * second, different answer.
   */
  public List<UrgentLane.ReceivedReply> answersToUnrecordedQuestion(
      StatementId question, String party) {
    List<UrgentLane.ReceivedReply> answers = new ArrayList<>();
    for (DirectStatement each : directStore.allStatements()) {
      if (each.body() instanceof MessageBody.Answer answer
          && answer.message().equals(question)
          && each.party().equals(party)
          && isAtOrBeforeViewTime(each.at())) {
        answers.add(new UrgentLane.ReceivedReply(each.statement(), answer));
      }
    }
    return answers;
  }

  /** Returns the statement with this ID if it is one of the {@link #directQuestions}. */
  public Optional<Statement> findDirectQuestion(StatementId id) {
    return directStore.get(id).filter(this::isUnrecordedQuestion).map(DirectStatement::statement);
  }

  /** Returns whether a statement arrived by offline transfer. */
  public boolean arrivedByOfflineTransfer(
      OfflineTransferStore offlineTransferStore, StatementId id) {
    return offlineTransferStore
        .find(id)
        .filter(imported -> isAtOrBeforeViewTime(imported.at()))
        .isPresent();
  }
}
