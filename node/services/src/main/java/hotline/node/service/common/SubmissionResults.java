package hotline.node.service.common;

import hotline.api.Reply;
import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.line.base.UtcText;
import hotline.line.body.Kind;
import hotline.node.base.BoundedMap;
import hotline.node.base.Warnings;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the results of this node's recent statements. If a queued statement is refused later, a
 * warning is raised until a statement of the same kind is accepted. This class is thread-safe.
 */
final class SubmissionResults {
  private static final int RETAINED_STATEMENTS_MAX = 10_000;

  /** The kinds of statement that the node sends and retries automatically. */
  private static final Set<Kind> AUTOMATICALLY_SENT_KINDS =
      EnumSet.of(
          Kind.BEGIN,
          Kind.WITHDRAW,
          Kind.TERMS_BEGIN,
          Kind.RULES_KNOWN,
          Kind.CONFLICT,
          Kind.DELIVERED);

  private final Warnings warnings;
  private volatile BiConsumer<Statement, Reply> lateRefusalListener = (_, _) -> {};
  private final Map<StatementId, Reply> resultsById =
      BoundedMap.evictingOldest(RETAINED_STATEMENTS_MAX);

  /**
   * The IDs of the statements whose caller received the reply QUEUED, or that were in the outbox
   * when the node started. Guarded by {@code this}.
   */
  private final Map<StatementId, Boolean> queuedStatementIds =
      BoundedMap.evictingOldest(RETAINED_STATEMENTS_MAX);

  /**
   * A latch for each statement whose result a thread is waiting for, so that a result wakes only
   * that thread. Guarded by {@code this}.
   */
  private final Map<StatementId, CountDownLatch> resultLatchesById = new HashMap<>();

  /**
   * Creates an empty store of results.
   *
   * @param statementsInOutbox the statements that were already in the outbox when this node started
   */
  SubmissionResults(Warnings warnings, Iterable<Statement> statementsInOutbox) {
    this.warnings = warnings;
    statementsInOutbox.forEach(each -> queuedStatementIds.put(each.id(), true));
  }

  synchronized @Nullable Reply storedResult(StatementId id) {
    return resultsById.get(id);
  }

  /**
   * Returns the statement's result if it is known. Otherwise marks the statement as queued, so that
   * a later refusal raises a warning, and returns empty.
   */
  synchronized Optional<Reply> getResultOrMarkQueued(StatementId id) {
    Reply known = resultsById.get(id);
    if (known == null) {
      queuedStatementIds.put(id, true);
    }
    return Optional.ofNullable(known);
  }

  /** Waits at most {@code timeoutMs} for the statement to have a result. */
  void awaitResult(StatementId id, long timeoutMs) throws InterruptedException {
    CountDownLatch resultLatch = new CountDownLatch(1);
    synchronized (this) {
      if (resultsById.containsKey(id)) {
        return;
      }
      resultLatchesById.put(id, resultLatch);
    }
    try {
      boolean _ = resultLatch.await(timeoutMs, TimeUnit.MILLISECONDS);
    } finally {
      synchronized (this) {
        resultLatchesById.remove(id);
      }
    }
  }

  /** Wakes the thread, if any, that is waiting for the result of the given statement. */
  synchronized void wakeThreadAwaitingResult(StatementId id) {
    CountDownLatch resultLatch = resultLatchesById.get(id);
    if (resultLatch != null) {
      resultLatch.countDown();
    }
  }

  /**
   * Stores the result of a statement. If the statement already has a result, it is replaced only by
   * one that comes from a record entry.
   */
  void setResult(Statement statement, Reply reply) {
    StatementId id = statement.id();
    boolean wasQueued;
    synchronized (this) {
      if (reply.index() == null && resultsById.containsKey(id)) {
        return;
      }
      resultsById.put(id, reply);
      wasQueued = queuedStatementIds.remove(id) != null;
    }
    Kind.ofCode(statement.header().kind())
        .filter(kind -> !AUTOMATICALLY_SENT_KINDS.contains(kind))
        .ifPresent(kind -> updateLateRefusalWarning(kind, statement, reply, wasQueued));
  }

  void onLateRefusal(BiConsumer<Statement, Reply> listener) {
    lateRefusalListener = listener;
  }

  private void updateLateRefusalWarning(
      Kind kind, Statement statement, Reply reply, boolean wasQueued) {
    WarningId warning =
        WarningKind.STATEMENT_REFUSED.about(kind.displayName().toLowerCase(Locale.ROOT));
    if (reply.done()) {
      warnings.clear(warning);
    } else if (wasQueued) {
      lateRefusalListener.accept(statement, reply);
      warnings.raise(
          warning,
          Sentence.of(
              "warning.refused-later",
              kind.displayName(),
              UtcText.toInstant(statement.header().timeUs()),
              reply.sentence()));
    }
  }
}
