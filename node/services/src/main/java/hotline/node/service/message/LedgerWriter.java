package hotline.node.service.message;

import hotline.api.alarm.WarningKind;
import hotline.api.view.OpenItems.FloodStage;
import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.message.LiftText;
import hotline.node.base.Loop;
import hotline.node.clock.SettledClock;
import hotline.node.ledger.LedgerMessage;
import hotline.node.ledger.LedgerTables;
import hotline.node.ledger.LedgerTables.LedgerInput;
import hotline.node.ledger.LedgerTables.ReadPosition;
import hotline.node.ledger.LedgerTables.ReviewResult;
import hotline.node.ledger.MessageLedger;
import hotline.node.message.MessageFinder;
import hotline.node.message.MessageSources;
import hotline.node.message.MessageStatus;
import hotline.node.message.OpenMessages;
import hotline.node.message.StandingStops;
import hotline.node.record.LocalRecord;
import hotline.node.service.common.ServiceContext;
import hotline.node.urgent.LateRule;
import hotline.node.urgent.UrgentLane;
import hotline.record.cbor.Decoded;
import hotline.record.statement.Lane;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Copies messages and replies from the urgent lane and the record into the ledger, on a single
 * background loop.
 */
public final class LedgerWriter implements Closeable {
  private static final Duration IDLE_POLL_DELAY = Duration.ofSeconds(1);
  private static final Duration BACKLOG_POLL_DELAY = Duration.ofMillis(10);

  /**
   * The interval at which all open messages are re-evaluated, because some messages close merely
   * through the passage of time.
   */
  private static final Duration OPEN_MESSAGE_REVIEW_INTERVAL = Duration.ofMinutes(1);

  private static final int LEDGER_BATCH_SIZE = 1_000;

  private final MessageLedger ledger;
  private final Supplier<ServiceContext> contextSupplier;
  private final SettledClock settledClock;
  private final Loop writerLoop;
  private Instant lastFullReviewAt = Instant.EPOCH;
  private List<String> partiesAtLastFullReview = List.of();

  /** Whether the ledger's tables may contain changes that are not in its published summary yet. */
  private boolean hasUnpublishedChanges = true;

  /** The messages that have been added or reviewed since the summary was published. */
  private final Set<StatementId> changedIds = new HashSet<>();

  /**
   * Creates the writer.
   *
   * @param contextSupplier supplies the current service context, which has an empty placeholder
   *     record while the real record is unavailable
   */
  public LedgerWriter(Supplier<ServiceContext> contextSupplier, SettledClock settledClock) {
    this.settledClock = settledClock;
    this.contextSupplier = contextSupplier;
    this.ledger = contextSupplier.get().ledger();
    this.writerLoop =
        contextSupplier
            .get()
            .threads()
            .newLoop("message ledger", this::updateLedgerAndGetNextDelay);
    ledger.setBacklogListener(writerLoop::wake);
  }

  /** Loads the messages that were open when the node stopped. Call it before {@link #start}. */
  public void loadOpenMessages() {
    try {
      noteChanged(ledger.pendingStatements());
      publishSummary();
    } catch (IOException e) {
      reportWriteFailure(e);
    }
  }

  private void noteChanged(List<Statement> statements) {
    statements.stream()
        .filter(each -> Kind.ofCode(each.header().kind()).filter(Kind::isMessage).isPresent())
        .forEach(each -> changedIds.add(each.id()));
  }

  private void publishSummary() throws IOException {
    UrgentLane lane = contextSupplier.get().urgent();
    ledger.publishSummary(changedIds, lane::holds);
    changedIds.clear();
  }

  public void start() {
    writerLoop.start();
  }

  private Duration updateLedgerAndGetNextDelay() {
    ServiceContext context = contextSupplier.get();
    try {
      List<Statement> pendingStatements = ledger.pendingStatements();
      changedIds.removeIf(id -> !context.urgent().holds(id));
      noteChanged(pendingStatements);
      // Decide which messages are still open only after the whole record has been copied, because a
      // later entry may answer or lift a message.
      if (!copyBatchIntoLedger(context, pendingStatements)) {
        ledger.markWritten(pendingStatements);
        return BACKLOG_POLL_DELAY;
      }
      markOpenMessagesForReviewIfDue(context);
      boolean complete = !hasUnpublishedChanges || reviewNextMessageBatch(context);
      if (hasUnpublishedChanges) {
        boolean hadFlood = ledger.summary().hasFlood();
        boolean hasLateMessage =
            changedIds.stream()
                .anyMatch(id ->
                    context
                        .urgent()
                        .findReceived(id)
                        .filter(UrgentLane.ArrivedStatement::late)
                        .isPresent());
        publishSummary();
        ledger.markWritten(pendingStatements);
        hasUnpublishedChanges = !complete;
        if (hasLateMessage || hadFlood || ledger.summary().hasFlood()) {
          context.changes().increment();
        }
        context.warnings().clear(WarningKind.MESSAGE_LEDGER_FAILED);
      }
      ledger.markUpdated();
      return complete ? IDLE_POLL_DELAY : BACKLOG_POLL_DELAY;
    } catch (IOException e) {
      reportWriteFailure(e);
      return IDLE_POLL_DELAY;
    }
  }

  private void reportWriteFailure(IOException e) {
    hasUnpublishedChanges = true;
    ledger.markFailed();
    String cause = String.valueOf(e.getMessage());
    contextSupplier
        .get()
        .warnings()
        .raise(WarningKind.MESSAGE_LEDGER_FAILED, Sentence.of("warning.message-ledger", cause));
  }

  /**
   * Copies the pending statements and the next batch of record entries into the ledger. Returns
   * false if more entries may remain to be copied.
   */
  private boolean copyBatchIntoLedger(ServiceContext context, List<Statement> pendingStatements)
      throws IOException {
    LedgerTables tables = ledger.openTables();
    LocalRecord record = context.record();
    long size = record.size() == 0 ? 0 : Math.min(record.size(), record.entries().publishedSize());
    ReadPosition from = tables.readPosition();
    StatementId last = from.last();
    if (from.size() <= size
        && record.statement(from.size() - 1).filter(each -> !each.id().equals(last)).isPresent()) {
      tables.resetAfterRecordRollback();
      from = tables.readPosition();
    }
    List<LedgerInput> inputs = new ArrayList<>();
    pendingStatements.forEach(each -> toLedgerInput(context, each, null).ifPresent(inputs::add));
    ReadPosition to = from;
    while (to.size() < Math.min(size, from.size() + LEDGER_BATCH_SIZE)) {
      long index = to.size();
      Statement statement = record.statement(index).orElse(null);
      if (statement == null) {
        // The record has been closed or is damaged. The component that owns the record reports
        // that.
        break;
      }
      Optional<LedgerInput> input = toLedgerInput(context, statement, index);
      if (input.isPresent() && (isUrgent(statement) || isEntryAccepted(record, index))) {
        inputs.add(input.get());
      }
      to = new ReadPosition(index + 1, statement.id());
    }
    if (!inputs.isEmpty() || !to.equals(from)) {
      tables.addInputsAndStorePosition(inputs, to);
      hasUnpublishedChanges = true;
    }
    return to.size() < from.size() + LEDGER_BATCH_SIZE;
  }

  private static boolean isUrgent(Statement statement) {
    return statement.header().chain().lane() == Lane.URGENT;
  }

  private static boolean isEntryAccepted(LocalRecord record, long index) throws IOException {
    return Outcome.decodeLeaf(record.outcomes().entry(index))
            instanceof Decoded.Value<Outcome.Leaf>(var leaf)
        && leaf.verdict() == Verdict.ACCEPTED;
  }

  private static Optional<LedgerInput> toLedgerInput(
      ServiceContext context, Statement statement, @Nullable Long entryIndex) {
    return Body.of(statement, MessageBody.class)
        .map(body ->
            body instanceof MessageBody.Message message
                ? new LedgerInput(
                    statement,
                    body,
                    entryIndex,
                    hasArrivedLate(context, statement, message),
                    new MessageFinder(RecordArchive.sourcesOf(context))
                        .addressedParties(statement, message))
                : new LedgerInput(statement, body, entryIndex, false, List.of()));
  }

  /**
   * Returns whether another party's urgent message arrived late. If the urgent lane has no arrival
   * time for the message, for example after a restore from backup, the current time is used.
   */
  private static boolean hasArrivedLate(
      ServiceContext context, Statement statement, MessageBody.Message body) {
    if (!isUrgent(statement) || statement.header().chain().party().equals(context.party())) {
      return false;
    }
    return context
        .urgent()
        .findReceived(statement.id())
        .map(UrgentLane.ArrivedStatement::late)
        .orElseGet(() ->
            LateRule.isTooOldForAlarm(
                body.firstIssuedAtUs(statement.header().timeUs()), context.clock().instant()));
  }

  private void markOpenMessagesForReviewIfDue(ServiceContext context) throws IOException {
    Instant now = context.clock().instant();
    List<String> parties = context.parties();
    boolean partiesChanged = !partiesAtLastFullReview.equals(parties);
    if (partiesChanged) {
      ledger.openTables().markMessagesToOthersForReview(context.party());
    }
    if (Duration.between(lastFullReviewAt, now).abs().compareTo(OPEN_MESSAGE_REVIEW_INTERVAL) >= 0
        || partiesChanged) {
      ledger.openTables().markOpenMessagesForReview();
      lastFullReviewAt = now;
      partiesAtLastFullReview = parties;
      hasUnpublishedChanges = true;
    }
  }

  /**
   * Determines for one batch of ledger messages whether each is still open, and stores the results.
   * Returns false if more messages may be waiting for this review.
   */
  private boolean reviewNextMessageBatch(ServiceContext context) throws IOException {
    MessageSources sources = RecordArchive.sourcesOf(context);
    MessageFinder finder = new MessageFinder(sources);
    List<ReviewResult> reviews = new ArrayList<>();
    List<LedgerMessage> batch = ledger.openTables().findAwaitingReview(LEDGER_BATCH_SIZE);
    List<MessageStatus> messages = batch.stream().map(finder::statusFromLedger).toList();
    Set<StatementId> replaced = new StandingStops(finder).successorsOf(messages).keySet();
    for (int i = 0; i < batch.size(); i++) {
      LedgerMessage stored = batch.get(i);
      MessageStatus message = messages.get(i);
      Long liftedUs = firstLiftTimeUs(finder, message);
      Set<StatementId> lifted = liftedUs == null ? Set.of() : Set.of(message.id());
      OpenMessages openMessages = new OpenMessages(sources, finder, lifted);
      FloodStage stage = openMessages.floodStage(message, stored.late());
      String group =
          openMessages.isOpenIgnoringNodeMode(message, stored.late())
              ? openMessages.groupKey(message, stage)
              : null;
      if (group != null && replaced.contains(message.id())) {
        group = OpenMessages.replacedGroupKey(message);
      }
      boolean mayReopen =
          group == null
              && new OpenMessages(sources, finder, lifted, settledClock.instant())
                  .isOpenIgnoringNodeMode(message, stored.late());
      reviews.add(new ReviewResult(message.id(), group, stage, liftedUs, mayReopen));
      changedIds.add(message.id());
    }
    if (!reviews.isEmpty()) {
      ledger.openTables().storeReviews(reviews);
    }
    return reviews.size() < LEDGER_BATCH_SIZE;
  }

  private @Nullable Long firstLiftTimeUs(MessageFinder finder, MessageStatus message)
      throws IOException {
    if (!LiftText.staysInEffectUntilLifted(message.body().kind())) {
      return null;
    }
    return ledger.openTables().findMessagesThatLift(message.id()).stream()
        .map(finder::statusFromLedger)
        .filter(lifting -> finder.findMessageLiftedBy(lifting).isPresent())
        .map(MessageStatus::signedAtUs)
        .min(Long::compare)
        .orElse(null);
  }

  @Override
  public void close() {
    writerLoop.close();
  }
}
