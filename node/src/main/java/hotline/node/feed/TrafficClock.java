package hotline.node.feed;

import hotline.node.base.Threads;
import java.time.InstantSource;

/**
 * The time of the traffic, µs since 1970 UTC: the node's clock at its start, then only onwards,
 * whatever happens to that clock; faster where one recording is replayed faster. Thread-safe.
 *
 * <p>Receivers write local time or none, so a report that is far off counts as of when it came. A
 * recording is shifted to now.
 */
final class TrafficClock {
  private final Threads threads;
  private final int speed;
  private final long startUs;
  private final long startNs;

  TrafficClock(InstantSource clock, Threads threads, int speed) {
    this.threads = threads;
    this.speed = speed;
    startUs = clock.instant().toEpochMilli() * 1_000;
    startNs = threads.nanoTime();
  }

  long nowUs() {
    return startUs + (threads.nanoTime() - startNs) / 1_000 * speed;
  }

  /** How many of its seconds a second has. */
  int speed() {
    return speed;
  }
}
