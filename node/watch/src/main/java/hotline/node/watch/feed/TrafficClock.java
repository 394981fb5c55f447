package hotline.node.watch.feed;

import hotline.node.base.Micros;
import hotline.node.base.Threads;
import java.time.InstantSource;

/**
 * The clock of the traffic, in µs.
 *
 * <p>The <em>monotonic</em> time starts at the node's clock and then advances with elapsed time, or
 * faster if a recording is replayed faster. Reports, tracks and checks use it, so a step of the
 * node's clock does not disturb them. Adding the <em>offset</em>, which follows such steps, gives
 * UTC for the plans and the screens.
 *
 * <p>This class is thread-safe.
 */
final class TrafficClock {
  /** The smallest change of the node's clock that the offset follows. */
  private static final long CLOCK_STEP_MIN_US = 3_000_000;

  /** A slower comparison of the two clocks is discarded, because the thread was paused in it. */
  private static final long CLOCK_READ_DURATION_MAX_US = 100_000;

  private record Pace(long startUs, long startNs, int speed) {}

  private final InstantSource clock;
  private final Threads threads;
  private volatile Pace pace;
  private volatile long offsetFromMonotonicUs;

  TrafficClock(InstantSource clock, Threads threads) {
    this.clock = clock;
    this.threads = threads;
    pace = new Pace(clock.instant().toEpochMilli() * 1_000, threads.nanoTime(), 1);
  }

  long monotonicUs() {
    Pace now = pace;
    return now.startUs() + (threads.nanoTime() - now.startNs()) / 1_000 * now.speed();
  }

  long offsetFromMonotonicUs() {
    return offsetFromMonotonicUs;
  }

  /** Continues from the node's clock at the given multiple of real time. */
  synchronized void restartAt(int speed) {
    pace = new Pace(monotonicUs(), threads.nanoTime(), 1);
    long _ = adjustForClockStep();
    pace = new Pace(pace.startUs(), pace.startNs(), speed);
  }

  /**
   * Adjusts the offset if the node's clock has been set forward or back, unless a recording is
   * being replayed at increased speed. Returns the change in microseconds, or 0 if there was none.
   */
  synchronized long adjustForClockStep() {
    long beforeUs = monotonicUs();
    long nextOffsetUs = Micros.fromInstant(clock.instant()) - beforeUs;
    long stepUs = nextOffsetUs - offsetFromMonotonicUs;
    if (pace.speed() != 1
        || Math.abs(stepUs) < CLOCK_STEP_MIN_US
        || monotonicUs() - beforeUs > CLOCK_READ_DURATION_MAX_US) {
      return 0;
    }
    offsetFromMonotonicUs = nextOffsetUs;
    return stepUs;
  }

  /** Returns the speed of a recording as a multiple of real time. It is 1 for live feeds. */
  int playbackSpeed() {
    return pace.speed();
  }
}
