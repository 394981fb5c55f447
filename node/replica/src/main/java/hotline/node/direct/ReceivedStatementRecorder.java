package hotline.node.direct;

import hotline.node.base.Loop;
import hotline.node.direct.DirectExchange.DirectDependencies;
import hotline.node.direct.DirectExchange.ReceivedStatement;
import hotline.record.statement.ChainRules;
import hotline.record.statement.ChainVerdict;
import hotline.record.statement.Claim;
import hotline.record.statement.StatementId;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Submits to the host the statements that other parties have sent directly, if they remain
 * unrecorded. Their signers may never have submitted them, so the host is held responsible for one
 * only after it has failed to record it for this node too. This class is thread-safe.
 */
final class ReceivedStatementRecorder implements Closeable {
  /** How long a received statement is left to its signer before this node submits it. */
  private static final Duration SUBMIT_AFTER = Duration.ofSeconds(30);

  /** How long the host has to record a submitted statement, which is then submitted again. */
  private static final Duration RECORDING_TIMEOUT = Duration.ofSeconds(20);

  private static final Duration IDLE_INTERVAL = Duration.ofHours(1);

  private record Attempts(long firstNs, long lastNs) {}

  private final DirectDependencies dependencies;
  private final Supplier<List<ReceivedStatement>> received;
  private final Map<StatementId, Attempts> attemptsById = new ConcurrentHashMap<>();
  private final Loop loop;

  ReceivedStatementRecorder(
      DirectDependencies dependencies, Supplier<List<ReceivedStatement>> received) {
    this.dependencies = dependencies;
    this.received = received;
    this.loop = dependencies.threads().newLoop("direct to the record", this::submitDue);
  }

  void start() {
    loop.start();
  }

  /** Starts submitting if any of the given statements is due. */
  void wakeIfDue(List<ReceivedStatement> statements) {
    if (statements.stream().anyMatch(this::isDue)) {
      loop.wake();
    }
  }

  /** Returns whether the host has failed to record a statement that this node has submitted. */
  boolean isHeldByHost(DirectStatement direct) {
    Attempts attempts = attemptsById.get(direct.id());
    return attempts != null && hasTimedOut(attempts.firstNs()) && fitsItsChain(direct);
  }

  private boolean hasTimedOut(long startNs) {
    return dependencies.threads().nanoTime() - startNs >= RECORDING_TIMEOUT.toNanos();
  }

  private boolean isDue(ReceivedStatement statement) {
    DirectStatement direct = statement.direct();
    Attempts attempts = attemptsById.get(direct.id());
    return statement.open()
        && statement.state().isWaiting()
        && direct.at().plus(SUBMIT_AFTER).isBefore(dependencies.clock().instant())
        && (attempts == null || hasTimedOut(attempts.lastNs()))
        && fitsItsChain(direct);
  }

  private boolean fitsItsChain(DirectStatement direct) {
    Claim claim = direct.statement().claim();
    return dependencies.record().read(state -> ChainRules.check(state.heads(), claim))
        instanceof ChainVerdict.Admitted;
  }

  private Duration submitDue() {
    List<ReceivedStatement> statements = received.get();
    attemptsById
        .keySet()
        .retainAll(statements.stream().map(each -> each.direct().id()).collect(Collectors.toSet()));
    for (ReceivedStatement each : statements) {
      if (!loop.isClosed() && isDue(each)) {
        long nowNs = dependencies.threads().nanoTime();
        attemptsById.merge(
            each.direct().id(),
            new Attempts(nowNs, nowNs),
            (before, _) -> new Attempts(before.firstNs(), nowNs));
        try {
          var _ = dependencies.submitter().submit(each.direct().statement().bytes());
        } catch (IOException e) {
          // Only the record shows whether a submission has succeeded, and it is repeated until
          // then.
        }
      }
    }
    return IDLE_INTERVAL;
  }

  @Override
  public void close() {
    loop.close();
  }
}
