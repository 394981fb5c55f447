package hotline.connectors.paging;

import hotline.connectors.paging.PageSchedule.Unfinished;
import hotline.connectors.spi.StateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the paged alarms whose end has not yet been reported to the receiver. If the file is
 * lost, only those reports are lost, because sounding alarms are read from the node. Paging
 * therefore never waits for the file to be written, and continues if it cannot be.
 *
 * <p>This class is not thread-safe.
 */
final class PagerStateFile {
  private static final Logger LOG = LoggerFactory.getLogger(PagerStateFile.class);

  /** The JSON contents of a pager's state file. */
  record Stored(List<Unfinished> unfinished) {
    Stored {
      unfinished = List.copyOf(unfinished);
    }
  }

  private final StateFile<Stored> file;

  /**
   * Writes the state file in the background. A new write replaces any write that is still queued.
   */
  private final ThreadPoolExecutor writer =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(1),
          Thread.ofPlatform().daemon().name("pager state").factory(),
          new ThreadPoolExecutor.DiscardOldestPolicy());

  private List<Unfinished> lastSaved = List.of();
  private volatile boolean lastWriteFailed;

  PagerStateFile(Path path) {
    file = new StateFile<>(path, Stored.class);
  }

  /** Returns the file's contents, or an empty list if it is missing or damaged. */
  List<Unfinished> read() {
    try {
      lastSaved = file.read().map(Stored::unfinished).orElse(List.of());
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("the end of alarms that were paged earlier cannot be reported");
    }
    return lastSaved;
  }

  /** Writes the given contents in the background, unless they are unchanged. */
  void save(List<Unfinished> unfinished) {
    if (!unfinished.equals(lastSaved)) {
      lastSaved = unfinished;
      writer.execute(() -> write(unfinished));
    }
  }

  private void write(List<Unfinished> unfinished) {
    try {
      file.write(new Stored(unfinished));
      lastWriteFailed = false;
    } catch (IOException e) {
      if (!lastWriteFailed) {
        LOG.atWarn().setCause(e).log("the state of a pager cannot be saved");
      }
      lastWriteFailed = true;
    }
  }

  /** Waits up to the given time for the last write. Later calls to {@link #save} do nothing. */
  void close(Duration timeout) throws InterruptedException {
    writer.shutdown();
    var _ = writer.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }
}
