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
 * lost, the only consequence is that the receiver is not notified when those alarms end, because
 * alarms that are still sounding are read from the node again. Paging therefore never waits for a
 * write of the file, and continues if the write fails.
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
  private final ThreadPoolExecutor writeExecutor =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(1),
          Thread.ofPlatform().daemon().name("pager state").factory(),
          new ThreadPoolExecutor.DiscardOldestPolicy());

  private List<Unfinished> lastSavedAlarms = List.of();
  private volatile boolean lastWriteFailed;

  PagerStateFile(Path path) {
    file = new StateFile<>(path, Stored.class);
  }

  /** Returns the file's contents, or an empty list if it is missing or damaged. */
  List<Unfinished> read() {
    try {
      lastSavedAlarms = file.read().map(Stored::unfinished).orElse(List.of());
    } catch (IOException e) {
      LOG.atWarn()
          .setCause(e)
          .log(
              "the pager's state file cannot be read, so the receiver may not be notified when"
                  + " alarms that were paged before the restart end");
    }
    return lastSavedAlarms;
  }

  /**
   * Writes the given alarms to the state file in the background, unless they equal the alarms that
   * were last saved.
   */
  void save(List<Unfinished> unfinished) {
    if (!unfinished.equals(lastSavedAlarms)) {
      lastSavedAlarms = unfinished;
      writeExecutor.execute(() -> write(unfinished));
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

  /**
   * Waits up to the given time for the last write of the state file to finish. Later calls to
   * {@link #save} do nothing.
   */
  void close(Duration timeout) throws InterruptedException {
    writeExecutor.shutdown();
    var _ = writeExecutor.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }
}
