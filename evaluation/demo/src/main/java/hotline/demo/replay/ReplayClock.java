package hotline.demo.replay;

import hotline.node.base.Loop;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The simulated time of a replay, which runs the loops of the checks on the caller's thread. */
final class ReplayClock implements InstantSource, Threads {
  /** Only this much of a gap is played, because every track has been lost by then. */
  private static final long GAP_PLAYED_US = 900_000_000;

  private final List<ManualLoop> loops = new ArrayList<>();
  private long recordedUs;
  private long elapsedUs;
  private int jumps;

  ReplayClock(long startUs) {
    recordedUs = startUs;
  }

  /**
   * Lets time pass up to a time of the recording, and returns false if the clock had to jump there
   * instead.
   */
  boolean moveTo(long timeUs) {
    long untilUs = elapsedUs + Math.clamp(timeUs - recordedUs, 0, GAP_PLAYED_US);
    for (ManualLoop loop = nextLoop(untilUs); loop != null; loop = nextLoop(untilUs)) {
      elapseUntil(loop.dueUs);
      loop.run();
    }
    elapseUntil(untilUs);
    if (timeUs == recordedUs) {
      return true;
    }
    jumps++;
    recordedUs = timeUs;
    return false;
  }

  /** Returns the loop that is due first, or null if none is due before the given time. */
  private @Nullable ManualLoop nextLoop(long untilUs) {
    ManualLoop next = null;
    for (ManualLoop each : loops) {
      next = each.dueUs < (next == null ? untilUs : next.dueUs) ? each : next;
    }
    return next;
  }

  private void elapseUntil(long untilUs) {
    recordedUs += untilUs - elapsedUs;
    elapsedUs = untilUs;
  }

  long recordedUs() {
    return recordedUs;
  }

  long elapsedUs() {
    return elapsedUs;
  }

  /** Returns how often the recording's time went back, or skipped more than is played. */
  int jumps() {
    return jumps;
  }

  @Override
  public Instant instant() {
    return Micros.toInstant(recordedUs);
  }

  @Override
  public long nanoTime() {
    return elapsedUs * 1_000;
  }

  @Override
  public Loop newLoop(String name, Duration batchDelay, Loop.IterationTask task) {
    return new ManualLoop(task);
  }

  @Override
  public Loop newDiskWriterLoop(String name, Duration batchDelay, Loop.IterationTask task) {
    return new ManualLoop(task);
  }

  @Override
  public Duration allowedBlockingTime(Duration requestedTimeout) {
    return Duration.ZERO;
  }

  private final class ManualLoop implements Loop {
    private final Loop.IterationTask task;
    private long dueUs;

    ManualLoop(Loop.IterationTask task) {
      this.task = task;
    }

    void run() {
      dueUs = elapsedUs + task.run().toNanos() / 1_000;
    }

    @Override
    public void start() {
      loops.add(this);
      wake();
    }

    @Override
    public void wake() {
      dueUs = elapsedUs;
    }

    @Override
    public boolean isClosed() {
      return !loops.contains(this);
    }

    @Override
    public void close() {
      loops.remove(this);
    }
  }
}
