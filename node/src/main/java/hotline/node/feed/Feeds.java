package hotline.node.feed;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.view.traffic.TrafficViews;
import hotline.connectors.spi.TrackRelay;
import hotline.node.base.Threads;
import hotline.node.config.FeedConfig;
import hotline.text.Sentence;
import hotline.traffic.report.TargetReport;
import hotline.traffic.track.SilenceLimits;
import hotline.traffic.track.Tracks;
import java.io.Closeable;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Manages all traffic feeds of a node. This class is thread-safe. */
public final class Feeds implements Closeable {
  private final InstantSource clock;
  private final TrafficClock trafficClock;
  private final Map<String, Feed> feedsByName = new LinkedHashMap<>();

  /**
   * The object in which the feeds' states are saved when they are closed, so that they survive a
   * reload of the settings. It is null before the feeds are started and after they are closed.
   */
  private volatile @Nullable SavedFeedStates savedStates;

  /** Creates the configured feeds without starting them. */
  public Feeds(List<FeedConfig> configs, InstantSource clock, Threads threads) {
    this(configs, clock, threads, FeedDriver.OWN_THREAD, _ -> new TrackRelay());
  }

  Feeds(
      List<FeedConfig> configs,
      InstantSource clock,
      Threads threads,
      FeedDriver driver,
      Function<String, TrackRelay> trackRelays) {
    this.clock = clock;
    int speed = configs.stream().mapToInt(FeedConfig::speed).max().orElse(1);
    TrafficClock traffic = new TrafficClock(clock, threads, speed);
    trafficClock = traffic;
    for (FeedConfig config : configs) {
      feedsByName.put(
          config.name(),
          new Feed(
              config,
              () -> FeedSource.create(config, traffic, trackRelays),
              new FeedQueue(traffic::monotonicUs, traffic::offsetFromMonotonicUs),
              driver));
    }
  }

  /** Starts the feeds that are configured to start with the node. */
  public void start() {
    start(new SavedFeedStates());
  }

  /**
   * Starts the feeds that were running before the settings were reloaded. A newly added feed is
   * started if it is configured to start with the node.
   */
  void start(SavedFeedStates previousStates) {
    savedStates = previousStates;
    feedsByName.values().stream()
        .filter(each -> previousStates.shouldRun(each.config()))
        .forEach(each -> each.start(clock.instant()));
  }

  /**
   * Adjusts the traffic time if the node's clock has been set forward or back, and returns the size
   * of that change in microseconds; see {@link TrafficClock#adjustForClockStep}.
   */
  long adjustForClockStep() {
    return trafficClock.adjustForClockStep();
  }

  /**
   * Returns whether a live feed used to deliver aircraft, and all of its tracks have since gone
   * silent.
   */
  boolean hasLostAircraft(TrafficViews.Feed feed) {
    SavedFeedStates before = savedStates;
    long coastingUs = limitsOf(feed.name()).coastingUs();
    return !feed.kind().isRecorded()
        && usableReportAge(feed.name())
            .map(age -> age.compareTo(Duration.ofNanos(coastingUs * 1_000)) > 0)
            .orElse(before != null && before.hasDeliveredAircraft(feed.name()));
  }

  /**
   * Returns the speed at which a recording is replayed, as a multiple of real time. It is 1 for
   * live feeds.
   */
  int playbackSpeed() {
    return trafficClock.playbackSpeed();
  }

  /** Returns when the tracks of the named feed are coasting and lost. */
  public SilenceLimits limitsOf(String feedName) {
    Feed feed = feedsByName.get(feedName);
    return feed == null ? SilenceLimits.DEFAULT : feed.config().limits();
  }

  /** Creates an empty table of tracks that applies each feed's limits. */
  Tracks newTracks() {
    return new Tracks(
        feedsByName.keySet().stream().collect(Collectors.toMap(name -> name, this::limitsOf)));
  }

  /** Returns whether no feed is configured. */
  public boolean isEmpty() {
    return feedsByName.isEmpty();
  }

  /**
   * Returns the current time on the {@link TrafficClock}, by which aircraft reports are dated, in
   * µs since 1970 UTC.
   */
  public long nowUs() {
    return trafficClock.nowUs();
  }

  /** Passes each feed's queued reports to the consumer, oldest first. */
  public void drainReports(BiConsumer<String, TargetReport> consumer) {
    feedsByName.forEach((feedName, feed) ->
        feed.drainReports().forEach(report -> consumer.accept(feedName, report)));
  }

  /** Tells each feed whether the tracks have shown it to be late, or to have a wrong clock. */
  void updateTimings(Tracks tracks, long nowUs) {
    feedsByName.forEach((name, feed) -> feed.setTiming(tracks.timingOf(name, nowUs)));
  }

  /** Returns the status of each feed, in configuration order. */
  public List<TrafficViews.Feed> feedStatusViews() {
    long now = trafficClock.monotonicUs();
    return feedsByName.values().stream().map(each -> each.toView(now)).toList();
  }

  /** Returns how long ago a feed last delivered both positions and heights, if it ever has. */
  public Optional<Duration> usableReportAge(String feedName) {
    return Optional.ofNullable(feedsByName.get(feedName)).flatMap(Feed::usableReportAge);
  }

  /** Starts or stops the named feed. */
  public Reply setFeedRunning(String feedName, boolean running) {
    Feed feed = feedsByName.get(feedName);
    if (feed == null) {
      return Reply.refused(RefusalCodes.FEED_UNKNOWN, Sentence.of("feed.unknown"));
    }
    if (running) {
      feed.start(clock.instant());
    } else {
      feed.stop(clock.instant());
    }
    Sentence sentence =
        running ? Sentence.of("feed.started", feedName) : Sentence.of("feed.stopped", feedName);
    return Reply.ok(sentence);
  }

  @Override
  public void close() {
    SavedFeedStates next = savedStates;
    savedStates = null;
    if (next != null) {
      next.saveStates(List.copyOf(feedsByName.values()));
    }
    feedsByName.values().forEach(Feed::close);
  }
}
