package hotline.node.watch.feed;

import hotline.api.view.traffic.FeedKind;
import hotline.api.view.traffic.FeedState;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.base.Backoff;
import hotline.node.config.FeedConfig;
import hotline.text.Sentence;
import hotline.traffic.report.Sensor;
import hotline.traffic.report.TargetReport;
import hotline.traffic.track.FeedTiming;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One traffic feed. Its thread opens and reads the source, and retries with exponential backoff
 * after a failure. This class is thread-safe.
 */
public final class Feed implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(Feed.class);
  private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(1);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);

  /**
   * How long to wait for the reader thread to stop. Closing a source normally stops it at once; a
   * thread that does not stop is abandoned.
   */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  private final FeedConfig config;
  private final Supplier<FeedSource> sourceFactory;
  private final FeedQueue queue;
  private final FeedDriver driver;

  /**
   * The feed's current reading session, or null if the feed is stopped. Guarded by this object's
   * lock.
   */
  private @Nullable ReadingSession currentSession;

  private Instant stateChangedAt = Instant.EPOCH;

  /** What the comparison with other feeds has shown about old timestamps. */
  private volatile FeedTiming timing = FeedTiming.UNKNOWN;

  public Feed(FeedConfig config, Supplier<FeedSource> sourceFactory, FeedQueue queue) {
    this(config, sourceFactory, queue, FeedDriver.OWN_THREAD);
  }

  Feed(FeedConfig config, Supplier<FeedSource> sourceFactory, FeedQueue queue, FeedDriver driver) {
    this.driver = driver;
    this.config = config;
    this.sourceFactory = sourceFactory;
    this.queue = queue;
  }

  /**
   * One reading session of the feed, which lasts from when the feed is started until it is stopped.
   * Only the session's own thread reads the source.
   */
  private final class ReadingSession implements Runnable, FeedDriver.Session {
    private final StoppableWait retryWait = new StoppableWait();
    private final Thread thread =
        Thread.ofPlatform().daemon().name("feed-" + config.name()).unstarted(this);

    /** The most recently opened source. Guarded by {@code this}. */
    private @Nullable FeedSource source;

    private final FeedStatus status =
        new FeedStatus(queue, config.kind().isRecorded(), config.limits().lostUs());

    /** Decodes the bytes of a driver that supplies the input itself. */
    private @Nullable FeedStreamDecoder drivenDecoder;

    @Override
    public String feedName() {
      return config.name();
    }

    @Override
    public void readOnThread() {
      thread.start();
    }

    @Override
    public void onConnecting() {
      status.markConnecting();
    }

    @Override
    public void onOpened() {
      status.markOpened();
    }

    @Override
    public void onBytesReceived(byte[] bytes) {
      if (drivenDecoder == null) {
        drivenDecoder = FeedStreamDecoder.create(config.kind());
      }
      drivenDecoder.decodeChunk(bytes, bytes.length, queue);
    }

    @Override
    public void onReport(TargetReport report) {
      queue.addWithoutDelay(report);
    }

    @Override
    public void onFailure(Sentence reason) {
      status.markFailed(reason);
    }

    @Override
    public void onEnded() {
      status.markEnded();
    }

    @Override
    public long trafficTimeUs() {
      return queue.nowUs();
    }

    @Override
    public boolean isStopped() {
      return retryWait.isCancelled();
    }

    @Override
    public void run() {
      try {
        Backoff backoff = new Backoff(INITIAL_BACKOFF, MAX_BACKOFF);
        while (!retryWait.isCancelled()) {
          long before = queue.statistics().reports();
          if (readSourceUntilEnd()) {
            return;
          }
          // A TAK feed only listens to its connector, which has a backoff of its own.
          if (queue.statistics().reports() > before || config.kind() == FeedKind.TAK) {
            backoff.reset();
          }
          if (!retryWait.await(backoff.recordFailureAndGetDelay())) {
            return;
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    /**
     * Opens the feed's source and reads it until it ends or fails. Returns true if the source is a
     * recording that has been played as far as it can be.
     */
    private boolean readSourceUntilEnd() {
      status.markConnecting();
      try (FeedSource open = registerSource(sourceFactory.get())) {
        open.read(queue, status::markOpened);
        if (config.kind().isRecorded()) {
          status.markEnded();
          return true;
        }
        status.markFailed(Sentence.of("feed.trouble.closed"));
      } catch (IOException e) {
        status.markFailed(FeedException.describeFailure(e));
        // Another attempt would raise the alerts of the readable part again.
        return config.kind() == FeedKind.RECORDING && queue.statistics().reports() > 0;
      } catch (RuntimeException | LinkageError e) {
        // Malformed input from the untrusted source may have caused this exception. Retry this feed
        // later, without affecting the other feeds.
        LOG.atError().setCause(e).log("feed {} failed", config.name());
        status.markFailed(Sentence.of("feed.trouble.fault", e.getClass().getSimpleName()));
      }
      return false;
    }

    private synchronized FeedSource registerSource(FeedSource opened) {
      source = opened;
      if (retryWait.isCancelled()) {
        opened.close();
      }
      return opened;
    }

    private FeedState state() {
      return retryWait.isCancelled() ? FeedState.STOPPED : status.state();
    }

    private void cancel() {
      retryWait.cancel();
      synchronized (this) {
        if (source != null) {
          source.close();
        }
      }
    }
  }

  /** Starts the feed unless it is running. A recording that has ended is played again. */
  public synchronized void start(Instant now) {
    if (currentSession == null || currentSession.state() == FeedState.ENDED) {
      ReadingSession newRun = new ReadingSession();
      currentSession = newRun;
      stateChangedAt = now;
      driver.start(newRun);
    }
  }

  /** Stops the feed, and waits a limited time for its thread to exit. */
  void stop(Instant now) {
    ReadingSession ended;
    synchronized (this) {
      ended = currentSession;
      currentSession = null;
      stateChangedAt = now;
    }
    if (ended == null) {
      return;
    }
    ended.cancel();
    try {
      if (ended.thread.isAlive() && !ended.thread.join(STOP_TIMEOUT)) {
        LOG.atError().log("the thread of feed {} did not stop", config.name());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  synchronized FeedState state() {
    return currentSession == null ? FeedState.STOPPED : currentSession.state();
  }

  synchronized boolean hasFailedToStart() {
    return currentSession != null && currentSession.status.hasFailedToStart();
  }

  FeedConfig config() {
    return config;
  }

  /** Returns how long ago the feed last delivered both positions and heights, if it ever has. */
  Optional<Duration> usableReportAge() {
    long usableUs = queue.lastPositionAndHeightUs();
    return usableUs < 0
        ? Optional.empty()
        : Optional.of(Duration.of(Math.max(0, queue.monotonicUs() - usableUs), ChronoUnit.MICROS));
  }

  List<TargetReport> drainReports() {
    List<TargetReport> reports = queue.drain();
    return config.independent()
        ? reports.stream()
            .map(each -> each.withQuality(each.quality().withSensor(Sensor.INDEPENDENT)))
            .toList()
        : reports;
  }

  Collection<TargetReport> drainForBackstop() {
    return queue.drainForBackstop();
  }

  List<DroppedAircraft.Drop> droppedAircraft() {
    return queue.droppedAircraft();
  }

  void setTiming(FeedTiming latest) {
    timing = latest;
  }

  /** Returns the feed's fault or, if it has no other, its delay. */
  private @Nullable Sentence describeFault(
      FeedStatus status, long lastReportUs, long delayUs, long nowUs) {
    Sentence fault = status.currentFault(lastReportUs, nowUs);
    if (fault != null || delayUs == 0) {
      return fault;
    }
    long seconds = Math.round(delayUs / 1e6);
    return timing == FeedTiming.LATE
        ? Sentence.of("feed.trouble.late", seconds)
        : Sentence.of("feed.trouble.old-timestamps", seconds);
  }

  /**
   * Returns the feed's state and counters for display.
   *
   * @param nowUs the current time on the monotonic clock that the feed's queue uses
   */
  public TrafficViews.Feed toView(long nowUs) {
    ReadingSession current;
    Instant changedAt;
    synchronized (this) {
      current = currentSession;
      changedAt = stateChangedAt;
    }
    FeedQueue.Statistics counts = queue.statistics();
    long delayUs = current == null || timing == FeedTiming.WRONG_CLOCK ? 0 : queue.delayUs();
    return new TrafficViews.Feed(
        config.name(),
        config.kind(),
        config.at(),
        current == null ? FeedState.STOPPED : current.state(),
        changedAt,
        counts.lastReportUs() < 0 ? null : Math.max(0, (nowUs - counts.lastReportUs()) / 1_000),
        counts.reports(),
        counts.reportsPerSecond(),
        counts.rejects().entrySet().stream()
            .sorted(Map.Entry.comparingByKey())
            .map(each -> new TrafficViews.Count(each.getKey(), each.getValue()))
            .toList(),
        counts.dropped(),
        counts.implausibleTimestamps(),
        current == null
            ? null
            : describeFault(current.status, counts.lastReportUs(), delayUs, nowUs),
        config.limits().lostUs() / 1_000,
        delayUs == 0 ? null : delayUs / 1_000);
  }

  @Override
  public void close() {
    stop(Instant.EPOCH);
  }
}
