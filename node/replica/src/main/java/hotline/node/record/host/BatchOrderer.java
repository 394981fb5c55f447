package hotline.node.record.host;

import hotline.node.peer.StatementBatch;
import hotline.record.statement.StatementId;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Restores the order of batches that a node has sent concurrently, and that reach the host on
 * different connections. A batch waits until the preceding statement of its chain has been passed
 * to the sequencer.
 *
 * <p>This is only an optimisation: the chain rules refuse a batch that arrives too early, and its
 * sender then repeats it. The wait has a timeout, and the number of waiting batches is limited for
 * each party.
 *
 * <p>This class is thread-safe.
 */
final class BatchOrderer {
  /**
   * The maximum number of waiting batches of one party. It allows for a node that has restarted
   * while its earlier calls are still waiting.
   */
  static final int WAITING_BATCHES_PER_PARTY_MAX = 2 * StatementBatch.CALLS_IN_FLIGHT_MAX;

  private record WaitingBatch(StatementId previous, CountDownLatch turn) {}

  private final Predicate<StatementId> isRecorded;
  private final Duration turnTimeout;

  /**
   * The ID of the last statement of each submission that has been passed to the sequencer and has
   * not been answered yet.
   */
  private final Set<StatementId> lastIdsOfPendingSubmissions = ConcurrentHashMap.newKeySet();

  private final Set<WaitingBatch> waitingBatches = ConcurrentHashMap.newKeySet();
  private final Map<String, Semaphore> waitPermitsByParty = new ConcurrentHashMap<>();

  BatchOrderer(Predicate<StatementId> isRecorded, Duration turnTimeout) {
    this.isRecorded = isRecorded;
    this.turnTimeout = turnTimeout;
  }

  /**
   * Records that the statement {@code lastStatementId} has been passed to the sequencer, and wakes
   * any batch that is waiting for it.
   */
  void onSubmitted(StatementId lastStatementId, CompletableFuture<?> answer) {
    lastIdsOfPendingSubmissions.add(lastStatementId);
    var _ = answer.whenComplete((_, _) -> lastIdsOfPendingSubmissions.remove(lastStatementId));
    for (WaitingBatch each : waitingBatches) {
      if (each.previous().equals(lastStatementId)) {
        each.turn().countDown();
      }
    }
  }

  /**
   * Waits until the statement {@code previousStatementId} has been passed to the sequencer or is in
   * the record.
   *
   * @param party the batch's party, whose signature the caller has verified
   * @return false after the timeout, or at once if too many batches of the party are waiting
   */
  boolean awaitTurn(String party, StatementId previousStatementId) {
    Semaphore permits =
        waitPermitsByParty.computeIfAbsent(
            party, _ -> new Semaphore(WAITING_BATCHES_PER_PARTY_MAX));
    if (!permits.tryAcquire()) {
      return false;
    }
    WaitingBatch waiter = new WaitingBatch(previousStatementId, new CountDownLatch(1));
    waitingBatches.add(waiter);
    try {
      // Check submittedLastIds before the record, because a statement is recorded before it is
      // removed from that set.
      return lastIdsOfPendingSubmissions.contains(previousStatementId)
          || isRecorded.test(previousStatementId)
          || waiter.turn().await(turnTimeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      waitingBatches.remove(waiter);
      permits.release();
    }
  }
}
