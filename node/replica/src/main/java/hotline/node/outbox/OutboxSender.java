package hotline.node.outbox;

import hotline.node.base.Backoff;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.peer.StatementBatch;
import hotline.node.peer.Submitter;
import hotline.record.signature.KeyId;
import hotline.record.statement.Header;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the statements in the outbox to the host, oldest first, until each one is recorded or can
 * never be.
 *
 * <p>Several batches of one chain can be in flight. Each batch continues the previous one. Together
 * they stay within the link's budget for routine data, so that they do not delay urgent messages.
 * After any failure the sender waits for all calls to end, and resumes with the oldest statement
 * that the host has not promised to record.
 *
 * <p>The host's refusals are not signed, and a host that refuses a statement can still record it
 * later. A statement therefore leaves the outbox only if the {@link VerifiedRecord} contains it, or
 * shows that it never will. After any other refusal it is {@linkplain HeldStatements held}.
 *
 * <p>This class is thread-safe. One loop makes all decisions, and each call runs on a {@link
 * HostCaller}.
 */
public final class OutboxSender implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(OutboxSender.class);
  private static final Duration RETRY_DELAY_MIN = Duration.ofMillis(100);
  private static final Duration LOOP_DELAY_MAX = Duration.ofSeconds(5);

  /** How long to wait for a promised statement to appear in the record before resending it. */
  private static final Duration PROMISE_TIMEOUT = Duration.ofSeconds(10);

  /**
   * How long statements are sent one at a time after a batch has failed. Only a statement that is
   * sent alone gets a reason for its refusal.
   */
  private static final Duration BATCHING_PAUSE_AFTER_FAILURE = Duration.ofSeconds(5);

  private final Outbox outbox;
  private final Submitter submitter;
  private final VerifiedRecord record;
  private final BiConsumer<Statement, VerifiedRecord.FinalRefusal> onRefused;
  private final HeldStatements heldStatements = new HeldStatements();
  private final Backoff backoff = new Backoff(RETRY_DELAY_MIN, LOOP_DELAY_MAX);

  /**
   * For each statement that the host has promised to record but has not yet recorded, the monotonic
   * time at which the promise arrived.
   */
  private final Map<StatementId, Long> promiseTimeNsByStatementId = new ConcurrentHashMap<>();

  private final Threads threads;
  private final Loop loop;
  private final List<HostCaller> hostCallers = new ArrayList<>();
  private volatile String lastError = "";

  /**
   * The batches of statements that have been sent to the host and not yet answered. This field and
   * all fields below it are accessed only by the sender's loop.
   */
  private final SendWindow sendWindow = new SendWindow();

  /**
   * Whether a call to the host has failed and the sender is waiting for all other calls to end
   * before it sends again.
   */
  private boolean awaitingCallsAfterFailure;

  /** Whether a call failed to reach the host, in which case the next attempt is delayed. */
  private boolean hostUnreachable;

  /** The monotonic time until which statements are sent one at a time instead of in batches. */
  private long batchingResumesAtNs;

  /**
   * Creates a sender without starting it.
   *
   * @param onRefused is notified of every statement that can never be recorded
   */
  public OutboxSender(
      Outbox outbox,
      Submitter submitter,
      VerifiedRecord record,
      Threads threads,
      BiConsumer<Statement, VerifiedRecord.FinalRefusal> onRefused) {
    this.outbox = outbox;
    this.submitter = submitter;
    this.record = record;
    this.onRefused = onRefused;
    this.threads = threads;
    this.batchingResumesAtNs = threads.nanoTime();
    this.loop = threads.newLoop("sender", this::handleResultsAndSendDue);
    for (int number = 1; number <= StatementBatch.CALLS_IN_FLIGHT_MAX; number++) {
      hostCallers.add(new HostCaller(threads, "sender call " + number, loop::wake));
    }
  }

  /** Starts sending the statements in the outbox to the host. */
  public void start() {
    hostCallers.forEach(HostCaller::start);
    loop.start();
  }

  /** Wakes the sender, because there is a new statement or the host may be reachable again. */
  public void wake() {
    loop.wake();
  }

  /** Removes a statement from the outbox, because it is now in the verified record. */
  public void onRecorded(StatementId id) {
    remove(id);
  }

  private void remove(StatementId id) {
    promiseTimeNsByStatementId.remove(id);
    try {
      boolean _ = outbox.removeFinishedStatement(id);
    } catch (IOException e) {
      LOG.atError().addKeyValue("id", id).setCause(e).log("the outbox cannot be written");
    }
    heldStatements.release(id);
    if (heldStatements.wasChainKeptBack()) {
      loop.wake();
    }
  }

  /**
   * Returns why the oldest statement could not be sent, or an empty string if there is no problem.
   */
  public String lastError() {
    return lastError;
  }

  /** Returns the host's words if it claims to refuse a statement that may still be recorded. */
  public Optional<String> unconfirmedRefusal() {
    return heldStatements.hostsWords();
  }

  /**
   * Returns the waiting statements that may be sent by offline transfer, oldest first.
   *
   * <p>If the host answers, but has not recorded an earlier chain of the same key, a chain's BEGIN
   * is left out, so that the host cannot record that chain first. If the host cannot be reached,
   * every chain is included. No record returns by offline transfer, so a suspension in the later
   * chain would otherwise wait for the network.
   */
  public List<Statement> statementsForOfflineTransfer() {
    boolean isHostReachable = lastError.isEmpty();
    Set<KeyId> keysWithUnfinishedChain = new HashSet<>();
    List<Statement> statements = new ArrayList<>();
    for (Statement each : outbox.waitingStatements()) {
      if (each.header().sequence() > 0 || !keysWithUnfinishedChain.contains(each.keyId())) {
        statements.add(each);
      }
      if (isHostReachable
          && (isPromised(each.id()) || heldStatements.isHeldInFinishableChain(each.id()))) {
        keysWithUnfinishedChain.add(each.keyId());
      }
    }
    return statements;
  }

  /** Returns whether the host has promised to record this statement. */
  public boolean isPromised(StatementId id) {
    return promiseTimeNsByStatementId.containsKey(id);
  }

  /**
   * Handles the results of finished calls to the host and starts any calls that are due. Returns
   * how long to wait before doing so again.
   */
  private Duration handleResultsAndSendDue() {
    outbox.compactIfNeeded();
    hostCallers.forEach(HostCaller::handleResultIfCallEnded);
    heldStatements.retainWaiting(outbox);
    if (awaitingCallsAfterFailure) {
      if (!sendWindow.isEmpty()) {
        return LOOP_DELAY_MAX;
      }
      awaitingCallsAfterFailure = false;
      if (hostUnreachable) {
        hostUnreachable = false;
        return backoff.recordFailureAndGetDelay();
      }
    }
    try {
      long nowNs = threads.nanoTime();
      if (sendWindow.isEmpty()) {
        sendOldestBatch();
      }
      return sendWindow.isEmpty()
          ? heldStatements.delayUntilNextRetry(nowNs, LOOP_DELAY_MAX)
          : sendPipelinedBatches();
    } catch (IOException e) {
      lastError = String.valueOf(e.getMessage());
      return backoff.recordFailureAndGetDelay();
    }
  }

  /** Sends the oldest statements that the host has not yet promised to record. */
  private void sendOldestBatch() throws IOException {
    List<Statement> batch = nextBatch(submitter.bytesInFlightMax());
    if (batch.isEmpty()) {
      lastError = "";
      return;
    }
    SendWindow.InFlightBatch inFlightBatch = sendWindow.add(batch, threads.nanoTime());
    if (batch.size() == 1) {
      idleCaller()
          .startCall(
              () -> submitter.submit(batch.getFirst().bytes()),
              answer -> onSingleSubmissionResult(inFlightBatch, answer),
              reason -> onBatchCallFailed(inFlightBatch, reason));
      return;
    }
    idleCaller()
        .startCall(
            () -> submitter.submitBatch(batch),
            orderedCount -> {
              if (orderedCount == 0) {
                batchingResumesAtNs = threads.nanoTime() + BATCHING_PAUSE_AFTER_FAILURE.toNanos();
              }
              onBatchCallEnded(inFlightBatch, orderedCount);
            },
            reason -> onBatchCallFailed(inFlightBatch, reason));
  }

  /**
   * Sends further batches of statements while earlier ones are still in flight. Returns how long to
   * wait before trying again.
   */
  private Duration sendPipelinedBatches() throws IOException {
    while (!isBatchingPaused() && hostCallers.stream().anyMatch(HostCaller::isIdle)) {
      Duration remaining = sendWindow.delayBeforePartialBatch(threads.nanoTime());
      int unsent = outbox.size() - sendWindow.statementCount() - promiseTimeNsByStatementId.size();
      if (remaining.isPositive() && unsent < StatementBatch.STATEMENT_COUNT_MAX) {
        return unsent > 0 ? remaining : LOOP_DELAY_MAX;
      }
      int room = submitter.bytesInFlightMax() - sendWindow.bytesInFlight();
      List<Statement> batch = nextBatch(room);
      if (batch.isEmpty()
          || !sendWindow.isContinuedBy(batch)
          || StatementBatch.encodedSizeBound(batch) > room) {
        break;
      }
      SendWindow.InFlightBatch inFlightBatch = sendWindow.add(batch, threads.nanoTime());
      idleCaller()
          .startCall(
              () -> submitter.submitPipelinedBatch(batch),
              orderedCount -> onBatchCallEnded(inFlightBatch, orderedCount),
              reason -> onBatchCallFailed(inFlightBatch, reason));
    }
    return LOOP_DELAY_MAX;
  }

  private boolean isBatchingPaused() {
    return threads.nanoTime() - batchingResumesAtNs < 0;
  }

  private HostCaller idleCaller() {
    return hostCallers.stream().filter(HostCaller::isIdle).findFirst().orElseThrow();
  }

  /**
   * Returns the next batch to send. It consists of the oldest statements that are not in flight and
   * that the host has not recently promised to record.
   */
  private List<Statement> nextBatch(int bytesMax) throws IOException {
    long nowNs = threads.nanoTime();
    Predicate<Statement> maySend = heldStatements.newSendFilter(nowNs);
    return StatementBatch.longestBatchPrefix(
        outbox.awaitOldestDurableStatements(
            each ->
                maySend.test(each)
                    && !sendWindow.contains(each.id())
                    && !hasUnexpiredPromise(each.id(), nowNs),
            isBatchingPaused() ? 1 : StatementBatch.STATEMENT_COUNT_MAX),
        bytesMax);
  }

  /**
   * Handles a finished call in which the host ordered the first {@code orderedStatementCount}
   * statements.
   */
  private void onBatchCallEnded(SendWindow.InFlightBatch inFlightBatch, int orderedStatementCount) {
    sendWindow.remove(inFlightBatch, orderedStatementCount > 0, threads.nanoTime());
    awaitingCallsAfterFailure |= orderedStatementCount < inFlightBatch.batch().size();
    inFlightBatch.batch().subList(0, orderedStatementCount).forEach(this::onPromised);
    if (orderedStatementCount > 0) {
      onHostReached();
    }
  }

  private void onHostReached() {
    backoff.reset();
    lastError = "";
  }

  private void onBatchCallFailed(SendWindow.InFlightBatch inFlightBatch, String reason) {
    onBatchCallEnded(inFlightBatch, 0);
    hostUnreachable = true;
    lastError = reason;
  }

  private void onPromised(Statement statement) {
    heldStatements.release(statement.id());
    boolean wasPromised =
        promiseTimeNsByStatementId.put(statement.id(), threads.nanoTime()) != null;
    if (wasPromised && record.contains(statement.id())) {
      // The host has promised this statement before and it is already recorded, so the outbox must
      // have missed the single notification of its entry. This happens if the disk loses a
      // withdrawal, which puts the original statement back. Do not make this check on the first
      // promise: the notification may then still be on its way, and it must be handled first
      // because it carries the entry's outcome.
      onRecorded(statement.id());
    } else if (outbox.findWaiting(statement.id()).isEmpty()) {
      // The statement reached the record before the host's reply arrived.
      promiseTimeNsByStatementId.remove(statement.id());
    } else if (wasPromised) {
      boolean _ = removeIfFinallyRefused(statement);
    }
  }

  private void onSingleSubmissionResult(
      SendWindow.InFlightBatch inFlightBatch, Submitter.SubmissionResult answer) {
    if (!(answer instanceof Submitter.SubmissionResult.Rejected rejection)) {
      onBatchCallEnded(inFlightBatch, 1);
      return;
    }
    Statement statement = inFlightBatch.batch().getFirst();
    onBatchCallEnded(inFlightBatch, 0);
    onHostReached();
    promiseTimeNsByStatementId.remove(statement.id());
    if (outbox.findWaiting(statement.id()).isPresent() && !removeIfFinallyRefused(statement)) {
      hold(statement, rejection);
    }
  }

  /** Removes a statement if the verified record shows that it can never be recorded. */
  private boolean removeIfFinallyRefused(Statement statement) {
    VerifiedRecord.FinalRefusal refusal = record.findFinalRefusal(statement).orElse(null);
    if (refusal == null) {
      return false;
    }
    LOG.atWarn()
        .addKeyValue("id", statement.id())
        .addKeyValue("code", refusal.code())
        .log("a statement was refused admission: {}", refusal.sentence());
    onRefused.accept(statement, refusal);
    remove(statement.id());
    return true;
  }

  private void hold(Statement statement, Submitter.SubmissionResult.Rejected rejection) {
    // Read the outbox first: a predecessor leaves it only after the record has received it.
    boolean orphaned = isOldestOfItsChain(statement) && record.lacksPredecessorOf(statement);
    if (!heldStatements.hold(statement.id(), rejection.sentence(), orphaned, threads.nanoTime())) {
      LOG.atWarn()
          .addKeyValue("id", statement.id())
          .addKeyValue("code", rejection.code())
          .log("the host claims to refuse a statement, which is retried: {}", rejection.sentence());
    } else if (record.contains(statement.id())) {
      // The outbox has missed the notification of the entry; see onPromised.
      onRecorded(statement.id());
    }
  }

  private boolean isOldestOfItsChain(Statement statement) {
    Header header = statement.header();
    return outbox.waitingStatements().stream()
        .map(Statement::header)
        .noneMatch(
            each -> each.chain().equals(header.chain()) && each.sequence() < header.sequence());
  }

  private boolean hasUnexpiredPromise(StatementId id, long nowNs) {
    Long since = promiseTimeNsByStatementId.get(id);
    return since != null && nowNs - since < PROMISE_TIMEOUT.toNanos();
  }

  @Override
  public void close() {
    loop.close();
    hostCallers.forEach(HostCaller::close);
  }
}
