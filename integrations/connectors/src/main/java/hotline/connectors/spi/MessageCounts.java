package hotline.connectors.spi;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the messages that receivers have accepted during the last day, by the hour. A receiver's
 * quota applies to the node as a whole, so all connectors share one instance, and the counts
 * survive a restart. They are saved in the background. If the file is lost, counting starts again.
 *
 * <p>This class is thread-safe.
 */
public final class MessageCounts {
  /** The number of clock hours, including the current one, that always cover the last 24 hours. */
  public static final int HOURS_RETAINED = 25;

  private static final Logger LOG = LoggerFactory.getLogger(MessageCounts.class);

  record HourlyCount(String counter, long epochHour, int messages) {
    HourlyCount {
      Objects.requireNonNull(counter);
    }
  }

  /** The JSON contents of the file. */
  record Stored(List<HourlyCount> counts) {
    Stored {
      counts = List.copyOf(counts);
    }
  }

  private final StateFile<Stored> file;
  private final InstantSource clock;
  private final Executor writeExecutor;
  private final AtomicBoolean writeScheduled = new AtomicBoolean();
  private final Object writeLock = new Object();

  /** Guarded by this object's lock. */
  private final List<HourlyCount> counts;

  /** Reads the file at once, so that no page has to wait for it. */
  public MessageCounts(Path path, InstantSource clock, Executor writeExecutor) {
    file = new StateFile<>(path, Stored.class);
    this.clock = clock;
    this.writeExecutor = writeExecutor;
    counts = new ArrayList<>(read());
  }

  /** Returns a counter's sum over the given number of clock hours, including the current one. */
  public synchronized int count(String counter, int hours) {
    long hour = currentEpochHour();
    return counts.stream()
        .filter(each -> each.counter().equals(counter) && isWithin(each, hour, hours))
        .mapToInt(HourlyCount::messages)
        .sum();
  }

  public void increment(String counter) {
    synchronized (this) {
      long hour = currentEpochHour();
      int messages = count(counter, 1) + 1;
      counts.removeIf(each -> each.counter().equals(counter) && each.epochHour() == hour);
      counts.add(new HourlyCount(counter, hour, messages));
      // Old hours are removed by their number, so that a wrong clock cannot reset a budget.
      List<Long> hours =
          counts.reversed().stream()
              .map(HourlyCount::epochHour)
              .distinct()
              .limit(2L * HOURS_RETAINED)
              .toList();
      counts.removeIf(each -> !hours.contains(each.epochHour()));
    }
    if (writeScheduled.compareAndSet(false, true)) {
      writeExecutor.execute(this::write);
    }
  }

  /** Tests the age of a count, which is negative if the clock has been set back. */
  private static boolean isWithin(HourlyCount count, long currentHour, int hours) {
    return Math.abs(currentHour - count.epochHour()) < hours;
  }

  private long currentEpochHour() {
    return clock.instant().getEpochSecond() / 3_600;
  }

  private List<HourlyCount> read() {
    try {
      return file.read().map(Stored::counts).orElse(List.of());
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("the counts of sent pages cannot be read, and start at zero");
      return List.of();
    }
  }

  private synchronized Stored snapshot() {
    return new Stored(counts);
  }

  private void write() {
    synchronized (writeLock) {
      writeScheduled.set(false);
      try {
        file.write(snapshot());
      } catch (IOException e) {
        LOG.atWarn().setCause(e).log("the counts of sent pages cannot be saved");
      }
    }
  }
}
