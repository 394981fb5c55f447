package hotline.node.watch.feed;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.view.traffic.FeedState;
import hotline.api.view.traffic.TrafficViews;
import hotline.connectors.spi.TrackRelay;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import hotline.node.config.FeedConfig;
import hotline.node.watch.backstop.BackstopMonitor;
import hotline.text.Sentence;
import hotline.traffic.report.TargetReport;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.SilenceLimits;
import hotline.traffic.track.Tracks;
import java.io.Closeable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Manages all traffic feeds of a node. This class is thread-safe. */
public final class Feeds implements Closeable, BackstopMonitor.Input {
  private final InstantSource clock;
  private final TrafficClock trafficClock;
  private final FeedDriver driver;
  private final Function<String, TrackRelay> trackRelays;

  /** The feeds that had delivered aircraft before a reload replaced them. */
  private final Set<String> formerlyWorking = ConcurrentHashMap.newKeySet();

  /** The feeds in the order of the settings. The map is replaced, and never modified. */
  private volatile Map<String, Feed> feedsByName = Map.of();

  /**
   * Creates an empty set of feeds, which get their input from {@code driver}, or from the relay of
   * the connector that they name.
   */
  public Feeds(
      InstantSource clock,
      Threads threads,
      FeedDriver driver,
      Function<String, TrackRelay> trackRelays) {
    this.clock = clock;
    this.driver = driver;
    this.trackRelays = trackRelays;
    trafficClock = new TrafficClock(clock, threads);
  }

  /**
   * Applies the settings, and returns those of the feeds that this has closed. A running feed whose
   * settings are unchanged is not interrupted. A manual start or stop is preserved, unless the
   * feed's {@code start} setting has changed.
   */
  public synchronized List<FeedConfig> configure(List<FeedConfig> configs) {
    List<FeedConfig> running = configs.stream().filter(this::shouldRun).toList();
    List<Feed> closed =
        feedsByName.values().stream()
            .filter(each -> !configs.contains(each.config()) || each.state() != FeedState.RUNNING)
            .toList();
    for (Feed each : closed) {
      each.usableReportAge().ifPresent(_ -> formerlyWorking.add(each.config().name()));
      each.close();
    }
    if (closed.size() == feedsByName.size()) {
      trafficClock.restartAt(configs.stream().mapToInt(FeedConfig::speed).max().orElse(1));
    }
    Map<String, Feed> next = new LinkedHashMap<>();
    for (FeedConfig config : configs) {
      Feed feed = feedsByName.get(config.name());
      if (feed == null || closed.contains(feed)) {
        var queue =
            new FeedQueue(
                trafficClock::monotonicUs,
                trafficClock::offsetFromMonotonicUs,
                config.limits().lostUs());
        feed = new Feed(config, () -> createSource(config), queue, driver);
        if (running.contains(config)) {
          feed.start(clock.instant());
        }
      }
      next.put(config.name(), feed);
    }
    formerlyWorking.retainAll(next.keySet());
    feedsByName = next;
    return closed.stream().map(Feed::config).toList();
  }

  private FeedSource createSource(FeedConfig config) {
    String error = config.error();
    return error == null
        ? FeedSource.create(config, trafficClock, trackRelays)
        : new InvalidSource(error);
  }

  /** The source of a feed whose settings are invalid. */
  private record InvalidSource(String error) implements FeedSource {

    @Override
    public void read(FeedQueue queue, Runnable onOpened) throws FeedException {
      throw new FeedException("feed.trouble.settings", error);
    }

    @Override
    public void close() {}
  }

  /** Returns whether the named feed's source has kept failing ever since the feed was started. */
  boolean hasFailedToStart(String feedName) {
    Feed feed = feedsByName.get(feedName);
    return feed != null && feed.hasFailedToStart();
  }

  private boolean shouldRun(FeedConfig config) {
    Feed before = feedsByName.get(config.name());
    return (before == null
            || before.config().start() != config.start()
            || before.state() == FeedState.ENDED)
        ? config.start()
        : before.state() != FeedState.STOPPED;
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

    long coastingUs = limitsOf(feed.name()).coastingUs();
    return !feed.kind().isRecorded()
        && usableReportAge(feed.name())
            .map(age -> age.compareTo(Duration.ofNanos(coastingUs * 1_000)) > 0)
            .orElse(formerlyWorking.contains(feed.name()));
  }

  /**
   * Returns the speed at which a recording is replayed, as a multiple of real time. It is 1 for
   * live feeds.
   */
  @Override
  public int playbackSpeed() {
    return trafficClock.playbackSpeed();
  }

  /** Returns when the tracks of the named feed are coasting and lost. */
  public SilenceLimits limitsOf(String feedName) {
    Feed feed = feedsByName.get(feedName);
    return feed == null ? SilenceLimits.DEFAULT : feed.config().limits();
  }

  /**
   * Converts a recent UTC time of the traffic to the node's clock. They differ while a recording is
   * played at increased speed.
   */
  @Override
  public Instant toNodeTime(long utcUs) {
    int speed = playbackSpeed();
    long agoUs = nowUs() + trafficClock.offsetFromMonotonicUs() - utcUs;
    return speed == 1
        ? Micros.toInstant(utcUs)
        : clock.instant().minus(agoUs / speed, ChronoUnit.MICROS);
  }

  /** Returns whether a feed is running, and has not been found to have failed. */
  public boolean isAnyWorking(FeedOutages outages) {
    return feedsByName.values().stream()
        .anyMatch(each ->
            each.state() == FeedState.RUNNING
                && !outages.failedSinceUs().containsKey(each.config().name()));
  }

  /** Returns whether no feed is configured. */
  public boolean isEmpty() {
    return feedsByName.isEmpty();
  }

  /** Returns the monotonic time of the {@link TrafficClock}, by which the tracks are dated. */
  @Override
  public long nowUs() {
    return trafficClock.monotonicUs();
  }

  /** Returns what must be added to {@link #nowUs} to obtain UTC. */
  @Override
  public long clockOffsetUs() {
    if (isEmpty()) {
      // Without a feed, there is no traffic thread that would follow the node's clock.
      long _ = adjustForClockStep();
    }
    return trafficClock.offsetFromMonotonicUs();
  }

  /** Passes each feed's queued reports to the consumer, oldest first. */
  public void drainReports(BiConsumer<String, TargetReport> consumer) {
    feedsByName.forEach((feedName, feed) ->
        feed.drainReports().forEach(report -> consumer.accept(feedName, report)));
  }

  @Override
  public void drainForBackstop(BiConsumer<String, Collection<TargetReport>> consumer) {
    feedsByName.forEach((feedName, feed) -> consumer.accept(feedName, feed.drainForBackstop()));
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

  /** Returns the aircraft whose records the named feed rejects again and again. */
  public List<DroppedAircraft.Drop> droppedAircraft(String feedName) {
    Feed feed = feedsByName.get(feedName);
    return feed == null ? List.of() : feed.droppedAircraft();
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

    feedsByName.values().forEach(Feed::close);
  }
}
