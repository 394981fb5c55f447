package hotline.node.record;

import hotline.node.base.Loop;
import hotline.node.base.Threads;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes partial tiles that have become full, of both logs. Every sync leaves one, with all
 * entries of the tile so far: kept for good they would take a hundred times the room of the
 * entries. One thread, away from that of new entries.
 */
final class Pruning implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(Pruning.class);
  private static final Duration EVERY = Duration.ofMinutes(1);

  private final LocalRecord record;
  private final Loop loop;

  Pruning(LocalRecord record, Threads threads) {
    this.record = record;
    this.loop = threads.writer("pruning", Duration.ZERO, this::round);
  }

  /** Begins with the files that an earlier run has left. */
  void start() {
    loop.start();
  }

  private Duration round() {
    try {
      record.entries().prune();
      record.outcomes().prune();
    } catch (IOException failed) {
      LOG.atDebug().setCause(failed).log("partial tiles are not removed; it is tried again");
    }
    return EVERY;
  }

  @Override
  public void close() {
    loop.close();
  }
}
