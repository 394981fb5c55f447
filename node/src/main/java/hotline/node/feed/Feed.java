package hotline.node.feed;

import hotline.node.api.FeedState;
import hotline.node.api.TrafficViews;
import hotline.node.base.Backoff;
import hotline.node.config.FeedConfig;
import hotline.text.Sentence;
import hotline.traffic.report.TargetReport;
import hotline.traffic.track.Tracks;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One feed: a thread that opens its source, reads, and after a failure tries again with growing
 * pauses. Thread-safe.
 */
public final class Feed implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(Feed.class);
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

  /** A feed that reports nothing for this long is shown as silent. */
  private static final long MUTE_US = Tracks.LOST_US;

  /** Sources end at once when they are closed; one that does not is left behind. */
  private static final Duration ENDING = Duration.ofSeconds(10);

  private final FeedConfig config;
  private final Supplier<Source> sources;
  private final FeedQueue intake;

  /** Guarded by this. */
  private @Nullable Run run;

  private Instant since = Instant.EPOCH;

  public Feed(FeedConfig config, Supplier<Source> sources, FeedQueue intake) {
    this.config = config;
    this.sources = sources;
    this.intake = intake;
  }

  /** From a start to a stop; its thread is the only one that reads. */
  private final class Run implements Runnable {
    private final StoppableWait pause = new StoppableWait();
    private final Thread thread =
        Thread.ofPlatform().daemon().name("feed-" + config.name()).unstarted(this);

    /** Guarded by this. */
    private @Nullable Source source;

    private FeedState state = FeedState.CONNECTING;
    private @Nullable Sentence trouble;
    private long runningUs;

    @Override
    public void run() {
      try {
        Backoff backoff = new Backoff(FIRST_PAUSE, LONGEST_PAUSE);
        while (!pause.isEnded()) {
          long before = intake.counts().reports();
          if (tried()) {
            return;
          }
          if (intake.counts().reports() > before) {
            backoff.succeeded();
          }
          if (!pause.lasts(backoff.failed())) {
            return;
          }
        }
      } catch (InterruptedException stopped) {
        Thread.currentThread().interrupt();
      }
    }

    /** One try; true if nothing is left to be read. */
    private boolean tried() {
      set(FeedState.CONNECTING, trouble());
      try (Source open = hold(sources.get())) {
        open.read(intake, () -> set(FeedState.RUNNING, null));
        if (config.kind().isRecorded()) {
          set(pause.isEnded() ? FeedState.STOPPED : FeedState.ENDED, null);
          return true;
        }
        set(FeedState.WAITING, Sentence.of("feed.trouble.closed"));
      } catch (IOException failed) {
        set(FeedState.WAITING, FeedException.sentence(failed));
      } catch (RuntimeException wrong) {
        // Any bytes may have caused this: the feed is tried again, and the others go on.
        LOG.atError().setCause(wrong).log("feed {} failed", config.name());
        set(FeedState.WAITING, Sentence.of("feed.trouble.fault", wrong.getClass().getSimpleName()));
      }
      return false;
    }

    private synchronized Source hold(Source opened) {
      source = opened;
      if (pause.isEnded()) {
        opened.close();
      }
      return opened;
    }

    private synchronized void set(FeedState now, @Nullable Sentence why) {
      if (now == FeedState.RUNNING && state != now) {
        runningUs = intake.nowUs();
      }
      state = now;
      trouble = why;
    }

    private synchronized @Nullable Sentence trouble() {
      return trouble;
    }

    /**
     * The feed's problem; null if it has none. Silence is: an empty sky looks just like a blind
     * receiver.
     */
    private synchronized @Nullable Sentence trouble(long heardUs, long nowUs) {
      Sentence known = trouble != null ? trouble : intake.trouble();
      if (known != null) {
        return known;
      }
      if (state == FeedState.ENDED && heardUs < 0) {
        return Sentence.of("feed.trouble.empty");
      }
      boolean mute =
          state == FeedState.RUNNING
              && !config.kind().isRecorded()
              && nowUs - Math.max(heardUs, runningUs) > MUTE_US;
      if (mute) {
        return Sentence.of("feed.trouble.mute");
      }
      long comparableUs = intake.comparableUs();
      boolean blind =
          state == FeedState.ENDED
              ? comparableUs < 0
              : heardUs - Math.max(comparableUs, runningUs) > MUTE_US;
      return blind ? Sentence.of("feed.trouble.blind") : null;
    }

    private synchronized FeedState state() {
      return pause.isEnded() ? FeedState.STOPPED : state;
    }

    private void end() {
      pause.end();
      synchronized (this) {
        if (source != null) {
          source.close();
        }
      }
    }
  }

  /** Starts it; a feed that runs goes on, a recording that is over begins again. */
  public synchronized void start(Instant now) {
    if (run == null || run.state() == FeedState.ENDED) {
      Run begun = new Run();
      run = begun;
      since = now;
      begun.thread.start();
    }
  }

  /** Stops it. */
  void stop(Instant now) {
    Run ended;
    synchronized (this) {
      ended = run;
      run = null;
      since = now;
    }
    if (ended == null) {
      return;
    }
    ended.end();
    try {
      if (!ended.thread.join(ENDING)) {
        LOG.atError().log("feed {} does not end", config.name());
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  FeedConfig config() {
    return config;
  }

  /** Returns how long ago the feed last delivered both positions and heights, if it ever has. */
  Optional<Duration> usableReportAge() {
    long usableUs = intake.comparableUs();
    return usableUs < 0
        ? Optional.empty()
        : Optional.of(Duration.of(Math.max(0, intake.nowUs() - usableUs), ChronoUnit.MICROS));
  }

  List<TargetReport> drain() {
    return intake.drain();
  }

  /** How it stands, at {@code nowUs} of the traffic's time. */
  public TrafficViews.Feed view(long nowUs) {
    Run current;
    Instant began;
    synchronized (this) {
      current = run;
      began = since;
    }
    FeedQueue.Counts counts = intake.counts();
    return new TrafficViews.Feed(
        config.name(),
        config.kind(),
        config.at(),
        current == null ? FeedState.STOPPED : current.state(),
        began,
        counts.lastUs() < 0 ? null : Math.max(0, (nowUs - counts.lastUs()) / 1_000),
        counts.reports(),
        counts.perSecond(),
        counts.rejects().entrySet().stream()
            .sorted(Map.Entry.comparingByKey())
            .map(each -> new TrafficViews.Count(each.getKey(), each.getValue()))
            .toList(),
        counts.dropped(),
        counts.offClock(),
        current == null ? null : current.trouble(counts.lastUs(), nowUs));
  }

  @Override
  public void close() {
    stop(Instant.EPOCH);
  }
}
