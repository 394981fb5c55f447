package hotline.node.outbox;

import hotline.node.base.Loop;
import hotline.node.base.StepThreads;
import hotline.node.base.Threads;
import hotline.node.peer.Submitter;
import hotline.record.statement.Chain;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.testkit.Chance;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A simplified host, together with the network that leads to it, for tests of the outbox. It does
 * not use the real rules: it records a statement whenever that statement has the next sequence
 * number of its chain. Calls reach the host after a simulated delay, so several can be in flight at
 * once.
 */
final class ModelHost implements Submitter {
  final List<Statement> recordedStatements = new ArrayList<>();

  /** Whether calls to this host may be reordered, lost, duplicated or only partly processed. */
  boolean injectsFaults;

  int inFlightByteBudget = Integer.MAX_VALUE;
  int pipelinedBatchCount;
  int outOfOrderBatchCount;

  int maxConcurrentCalls;
  int maxConcurrentBytes;

  private final StepThreads clock;
  private final Chance chance;
  private final Map<Chain, Long> nextSequenceByChain = new HashMap<>();
  private final List<List<Statement>> delayedBatches = new ArrayList<>();
  private final List<BatchArrival> batchArrivals = new ArrayList<>();

  /**
   * The simulated time, in nanoseconds, at which the sender started the call that this host is now
   * processing.
   */
  private long currentCallStartNs;

  private record BatchArrival(long atNs, int bytes) {}

  ModelHost(StepThreads clock, Chance chance) {
    this.clock = clock;
    this.chance = chance;
  }

  @Override
  public SubmissionResult submit(byte[] bytes) throws IOException {
    Statement statement = (Statement) Statements.parse(bytes);
    int recordedCount = deliverBatch(List.of(statement));
    if (recordedCount < 0) {
      throw new IOException("no answer");
    }
    return recordedCount == 1
        ? new SubmissionResult.Ordered(recordedStatements.indexOf(statement))
        : new SubmissionResult.Rejected("gap", "Not the next number.");
  }

  @Override
  public int submitBatch(List<Statement> batch) {
    return Math.max(0, deliverBatch(batch));
  }

  @Override
  public int submitPipelinedBatch(List<Statement> batch) {
    pipelinedBatchCount++;
    int recordedCount = deliverBatch(batch);
    outOfOrderBatchCount += recordedCount == 0 ? 1 : 0;
    return Math.max(0, recordedCount);
  }

  @Override
  public int bytesInFlightMax() {
    return inFlightByteBudget;
  }

  /**
   * Processes a random number of the calls that the simulated network has delayed or duplicated.
   * The sender receives no answer to them.
   */
  void deliverLateCalls() {
    while (!delayedBatches.isEmpty() && chance.oneIn(2)) {
      int _ =
          recordInSequence(
              delayedBatches.remove((int) chance.between(0, delayedBatches.size() - 1)));
    }
  }

  /**
   * Delivers a batch of statements to this host, possibly with a simulated fault. Returns how many
   * statements from the start of the batch are now in the record, or -1 if the sender gets no
   * answer.
   */
  private int deliverBatch(List<Statement> batch) {
    batchArrivals.add(
        new BatchArrival(clock.nanoTime(), batch.stream().mapToInt(Statement::size).sum()));
    List<BatchArrival> overlapping =
        batchArrivals.stream().filter(each -> each.atNs() > currentCallStartNs).toList();
    maxConcurrentCalls = Math.max(maxConcurrentCalls, overlapping.size());
    maxConcurrentBytes =
        Math.max(maxConcurrentBytes, overlapping.stream().mapToInt(BatchArrival::bytes).sum());
    if (shouldInjectFault()) {
      delayedBatches.add(batch);
    }
    if (shouldInjectFault()) {
      return -1;
    }
    if (shouldInjectFault()) {
      // Simulate a restart of the host in the middle of the batch: only the first statements are
      // recorded.
      int recordedCount =
          recordInSequence(batch.subList(0, (int) chance.between(0, batch.size() - 1)));
      return recordedCount == 0 ? -1 : recordedCount;
    }
    int recordedCount = recordInSequence(batch);
    return shouldInjectFault() ? -1 : recordedCount;
  }

  private boolean shouldInjectFault() {
    return injectsFaults && chance.oneIn(20);
  }

  private int recordInSequence(List<Statement> batch) {
    int recordedCount = 0;
    for (Statement each : batch) {
      long next = nextSequenceByChain.getOrDefault(each.header().chain(), 0L);
      if (each.header().sequence() > next) {
        break;
      }
      if (each.header().sequence() == next) {
        recordedStatements.add(each);
        nextSequenceByChain.put(each.header().chain(), next + 1);
      }
      recordedCount++;
    }
    return recordedCount;
  }

  /**
   * Returns a {@link Threads} implementation that delays each call to this host by 200 ms of
   * simulated time, or by a random time if faults are being injected.
   */
  Threads delayingThreads() {
    return new Threads() {
      @Override
      public Loop newLoop(String name, Duration batchDelay, Loop.IterationTask round) {
        return clock.newLoop(name, batchDelay, round);
      }

      @Override
      public Loop newDiskWriterLoop(String name, Duration batchDelay, Loop.IterationTask round) {
        return clock.newDiskWriterLoop(name, batchDelay, round);
      }

      @Override
      public Loop newPeerCallLoop(String name, Loop.IterationTask round) {
        return new DelayedLoop(name, round);
      }

      @Override
      public long nanoTime() {
        return clock.nanoTime();
      }

      @Override
      public Duration allowedBlockingTime(Duration max) {
        return Duration.ZERO;
      }
    };
  }

  private final class DelayedLoop implements Loop {
    private final Loop delegate;
    private long lastWakeNs;
    private long nextRunNs;

    DelayedLoop(String name, IterationTask round) {
      delegate =
          clock.newLoop(
              name,
              () -> {
                if (nextRunNs > clock.nanoTime()) {
                  return Duration.ofNanos(nextRunNs - clock.nanoTime());
                }
                currentCallStartNs = lastWakeNs;
                return round.run();
              });
    }

    @Override
    public void start() {
      delegate.start();
    }

    @Override
    public void wake() {
      lastWakeNs = clock.nanoTime();
      nextRunNs =
          lastWakeNs + Duration.ofMillis(injectsFaults ? chance.between(1, 400) : 200).toNanos();
      delegate.wake();
    }

    @Override
    public boolean isClosed() {
      return delegate.isClosed();
    }

    @Override
    public void close() {
      delegate.close();
    }
  }
}
