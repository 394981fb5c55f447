package hotline.node.base;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * An implementation of {@link Threads} for tests that runs the node's background loops on the
 * test's own thread. It uses a simulated clock that moves only when the test advances it. This
 * class is not thread-safe.
 */
public final class StepThreads implements Threads, InstantSource {
  private final Instant startTime;
  private final List<SteppedLoop> loops = new ArrayList<>();
  private long nowNs;

  /** Creates an instance whose simulated clock begins at {@code startTime}. */
  public StepThreads(Instant startTime) {
    this.startTime = startTime;
  }

  /**
   * Advances the simulated clock by the given duration, and runs every loop iteration that becomes
   * due, in time order.
   */
  public void advance(Duration duration) {
    long untilNs = nowNs + duration.toNanos();
    while (true) {
      SteppedLoop next =
          loops.stream()
              .filter(each -> each.started && !each.closed)
              .min(Comparator.comparingLong(each -> each.nextRunNs))
              .orElse(null);
      if (next == null || next.nextRunNs > untilNs) {
        nowNs = untilNs;
        return;
      }
      nowNs = Math.max(nowNs, next.nextRunNs);
      next.nextRunNs = nowNs + next.round.run().toNanos();
    }
  }

  /**
   * Advances the simulated clock without running any loop, as if the whole process had been paused.
   */
  public void advanceWithoutRunningLoops(Duration duration) {
    nowNs += duration.toNanos();
  }

  @Override
  public Instant instant() {
    return startTime.plusNanos(nowNs);
  }

  @Override
  public Loop newLoop(String name, Duration batchDelay, Loop.IterationTask round) {
    SteppedLoop loop = new SteppedLoop(round);
    loops.add(loop);
    return loop;
  }

  @Override
  public Loop newDiskWriterLoop(String name, Duration batchDelay, Loop.IterationTask round) {
    return newLoop(name, batchDelay, round);
  }

  @Override
  public long nanoTime() {
    return nowNs;
  }

  @Override
  public Duration allowedBlockingTime(Duration max) {
    return Duration.ZERO;
  }

  private final class SteppedLoop implements Loop {
    private final IterationTask round;
    private boolean started;
    private boolean closed;
    private long nextRunNs;

    SteppedLoop(IterationTask round) {
      this.round = round;
    }

    @Override
    public void start() {
      started = true;
      nextRunNs = nowNs;
    }

    @Override
    public void wake() {
      nextRunNs = nowNs;
    }

    @Override
    public boolean isClosed() {
      return closed;
    }

    @Override
    public void close() {
      closed = true;
    }
  }
}
