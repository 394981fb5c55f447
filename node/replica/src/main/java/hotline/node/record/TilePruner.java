package hotline.node.record;

import hotline.node.base.Loop;
import hotline.node.base.Threads;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically deletes partial tiles (incomplete log files) that full tiles have superseded, in
 * both the record and the outcome log. Every sync writes a new partial tile with all of the tile's
 * entries so far, so without pruning they would take about a hundred times the space of the
 * entries. The pruner runs on its own thread, so it does not delay new entries.
 */
public final class TilePruner implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(TilePruner.class);
  private static final Duration PRUNE_INTERVAL = Duration.ofMinutes(1);

  private final LocalRecord record;
  private final Loop loop;

  public TilePruner(LocalRecord record, Threads threads) {
    this.record = record;
    this.loop = threads.newDiskWriterLoop("pruning", Duration.ZERO, this::pruneOnce);
  }

  /**
   * Starts the periodic pruning. The first pass also deletes the partial tiles that were left when
   * the node last stopped.
   */
  public void start() {
    loop.start();
  }

  private Duration pruneOnce() {
    try {
      record.entries().prune();
      record.outcomes().prune();
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("cannot delete partial tiles; will retry");
    }
    return PRUNE_INTERVAL;
  }

  @Override
  public void close() {
    loop.close();
  }
}
