package hotline.node.clock;

import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.keys.OwnerOnlyJsonFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time by which stored data is deleted, and by which alarms end for good. It follows a forward
 * step of the machine's clock only after that clock has agreed with elapsed time for an hour, and
 * it is never ahead of that clock.
 *
 * <p>The machine's clock is read once a minute. Each reading, advanced by the time that has elapsed
 * since, is an estimate of the present, and the earliest estimate of the last hour counts. The
 * readings are stored in {@code clock.json}, and do not advance while the node is stopped. A stop
 * therefore counts as a forward step, because it cannot be told from one, and the hour adds up over
 * any number of short runs. Until there is an hour of readings, the time is {@link Instant#EPOCH},
 * at which nothing has expired.
 *
 * <p>No other party has any influence on this time. This class is thread-safe, and reading it never
 * waits for the disk.
 */
public final class SettledClock implements InstantSource, Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(SettledClock.class);
  private static final Duration READING_INTERVAL = Duration.ofMinutes(1);

  /** The number of readings that span an hour. Counting them makes a paused process harmless. */
  private static final int READINGS = 61;

  /** The estimates of the time at which the file was written, in ms since 1970 UTC. */
  record Stored(List<Long> estimatesMs) {
    Stored {
      estimatesMs = List.copyOf(estimatesMs);
    }
  }

  private final InstantSource clock;
  private final LongSupplier nanoTime;
  private final long startNs;
  private final OwnerOnlyJsonFile<Stored> file;
  private final Loop loop;

  /** Each reading less the time that had elapsed since the start, the oldest first. */
  private volatile List<Long> originsMs = List.of();

  /** The elapsed time at the latest reading. Only the loop accesses this field. */
  private long lastReadingMs;

  /** Loads the readings of earlier runs. It takes no new ones until {@link #start} is called. */
  public SettledClock(Path dataFolder, InstantSource clock, Threads threads) {
    this.clock = clock;
    nanoTime = threads::nanoTime;
    startNs = threads.nanoTime();
    file =
        new OwnerOnlyJsonFile<>(dataFolder.resolve("clock.json"), Stored.class, "It is replaced.");
    try {
      originsMs = file.read().map(Stored::estimatesMs).orElse(List.of());
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot read clock.json; nothing expires for an hour");
    }
    loop = threads.newDiskWriterLoop("clock", Duration.ZERO, this::readClockIfDue);
  }

  public void start() {
    loop.start();
  }

  @Override
  public Instant instant() {
    List<Long> origins = originsMs;
    return origins.size() < READINGS
        ? Instant.EPOCH
        : Instant.ofEpochMilli(Math.min(clock.millis(), Collections.min(origins) + elapsedMs()));
  }

  /** Returns whether this time is that of the machine's clock, to within a minute. */
  public boolean isCurrent() {
    return clock.millis() - millis() < READING_INTERVAL.toMillis();
  }

  private long elapsedMs() {
    return (nanoTime.getAsLong() - startNs) / 1_000_000;
  }

  private Duration readClockIfDue() {
    long elapsedMs = elapsedMs();
    Duration wait = READING_INTERVAL.minusMillis(elapsedMs - lastReadingMs);
    if (wait.isPositive()) {
      return wait;
    }
    lastReadingMs = elapsedMs;
    List<Long> origins = new ArrayList<>(originsMs);
    origins.add(clock.millis() - elapsedMs);
    originsMs =
        List.copyOf(origins.subList(Math.max(0, origins.size() - READINGS), origins.size()));
    try {
      file.write(new Stored(originsMs.stream().map(each -> each + elapsedMs).toList()));
    } catch (IOException e) {
      // Older readings only delay an expiry, and other writers report a failing disk.
      LOG.atDebug().setCause(e).log("cannot write clock.json");
    }
    return READING_INTERVAL;
  }

  @Override
  public void close() {
    loop.close();
  }
}
