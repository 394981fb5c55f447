package hotline.node.feed;

import hotline.api.alarm.CheckName;
import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.api.view.Views;
import hotline.api.view.traffic.FeedState;
import hotline.api.view.traffic.TrafficViews;
import hotline.connectors.spi.TrackRelay;
import hotline.line.terms.Terms;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.config.TrafficConfig;
import hotline.record.merkle.Hash;
import hotline.text.Sentence;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.Track;
import hotline.traffic.track.Tracks;
import hotline.traffic.watch.AircraftState;
import hotline.traffic.watch.Declarations;
import hotline.traffic.watch.Formations;
import hotline.traffic.watch.LiveWatch;
import hotline.traffic.watch.Scene;
import hotline.traffic.watch.Situation;
import java.io.Closeable;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors live traffic. It drains the feeds, maintains the tracks, and checks all pairs of
 * aircraft twice per second of traffic time. It runs only if feeds are configured. Any thread can
 * read the latest picture without blocking.
 */
public final class LiveTraffic implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(LiveTraffic.class);
  private static final long UPDATE_INTERVAL_US = 500_000;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(125);

  /**
   * How long the warning is shown that the node's clock was set forward or back. All tracks have
   * been rebuilt by the end of this period.
   */
  private static final long CLOCK_STEP_WARNING_DURATION_US = 60_000_000;

  /**
   * A period, in microseconds, that is long enough for a {@link LiveWatch} to drop all of its
   * alerts if it sees no aircraft.
   */
  public static final long ALERT_EXPIRY_US = 86_400_000_000L;

  private final TrafficConfig config;
  private final Feeds feeds;
  private final Warnings warnings;
  private final Runnable changeListener;
  private final Loop loop;

  /**
   * The current tracks. This field and the non-volatile fields below are accessed only by the
   * traffic thread.
   */
  private Tracks tracks;

  private final OutageTracker outageTracker;
  private long clockStepWarningEndUs = Long.MIN_VALUE;

  private final LiveWatch separationWatch;
  private final UnreliableTracks unreliableTracks = new UnreliableTracks();
  private Optional<Hash> appliedTermsHash = Optional.empty();
  private long nextUpdateUs = Long.MIN_VALUE;
  private String lastSituationSummary = "";

  private volatile Predicate<Track> ownTrackPredicate = any -> false;
  private volatile Supplier<List<Set<String>>> ownFormationsSource = List::of;
  private volatile Formations formations = Formations.NONE;
  private volatile Supplier<Optional<Terms>> termsSource = Optional::empty;
  private volatile Supplier<Declarations> declarationsSource = () -> Declarations.NONE;
  private volatile TrackObserver trackObserver = (_, _) -> {};
  private volatile Runnable updateListener = () -> {};
  private volatile Runnable clockStepListener = () -> {};
  private volatile FeedOutages outages = FeedOutages.NONE;
  private volatile Scene scene = Scene.EMPTY;
  private volatile TrafficSnapshot snapshot =
      new TrafficSnapshot(0, List.of(), List.of(), 0, 0, 0, true);

  /**
   * Receives all tracks at each update, before the pairs of aircraft are checked for loss of
   * separation. It runs on the traffic thread, so it must return quickly.
   */
  @FunctionalInterface
  public interface TrackObserver {
    /**
     * Receives all tracks as of the given time, in µs since 1970 UTC. The time increases from call
     * to call, unless the node's clock is set back.
     */
    void onTracks(long nowUs, List<Track> tracks);
  }

  /**
   * A snapshot of the traffic.
   *
   * @param nowUs the traffic time in µs since 1970 UTC, or 0 before the first update
   * @param monitoredCount the number of tracks with enough data for a prediction
   * @param evictedCount the number of silent tracks evicted to make room
   * @param droppedReportCount the number of reports of new aircraft dropped for lack of room
   * @param isComplete whether every pair was checked
   */
  public record TrafficSnapshot(
      long nowUs,
      List<Track> tracks,
      List<Situation> situations,
      int monitoredCount,
      long evictedCount,
      long droppedReportCount,
      boolean isComplete) {
    /** Makes unmodifiable copies of the lists. */
    public TrafficSnapshot {
      tracks = List.copyOf(tracks);
      situations = List.copyOf(situations);
    }
  }

  /**
   * Creates a traffic monitor for the configured feeds without starting it.
   *
   * @param changeListener called when a predicted or actual loss of separation appears or changes
   *     state
   */
  public LiveTraffic(
      TrafficConfig config,
      InstantSource clock,
      Threads threads,
      Warnings warnings,
      Runnable changeListener) {
    this(
        config,
        clock,
        threads,
        FeedDriver.OWN_THREAD,
        _ -> new TrackRelay(),
        warnings,
        changeListener);
  }

  /**
   * Creates a monitor whose feeds get their input from {@code driver}, or from the relay of the
   * connector that they name.
   */
  public LiveTraffic(
      TrafficConfig config,
      InstantSource clock,
      Threads threads,
      FeedDriver driver,
      Function<String, TrackRelay> trackRelays,
      Warnings warnings,
      Runnable changeListener) {
    feeds = new Feeds(config.feeds(), clock, threads, driver, trackRelays);
    tracks = feeds.newTracks();
    outageTracker = new OutageTracker(clock);
    this.warnings = warnings;
    this.changeListener = changeListener;
    separationWatch =
        new LiveWatch(
            Objects.requireNonNullElse(config.minima(), TrafficConfig.DEFAULT_MINIMA),
            config.lookAheadS());
    this.config = config;
    Duration pollInterval = POLL_INTERVAL.dividedBy(feeds.playbackSpeed());
    // This loop is CPU-bound. On a virtual thread it would starve the other virtual threads.
    loop =
        threads.newDiskWriterLoop(
            "traffic",
            Duration.ZERO,
            () -> {
              pollFeedsAndCheckSeparation();
              return pollInterval;
            });
  }

  /** Starts the feeds and the monitor, if any feed is configured. */
  public void start() {
    start(new SavedFeedStates());
  }

  /**
   * Starts monitoring the traffic, if any feed is configured, and restarts the feeds that were
   * running before the settings were reloaded.
   */
  public void start(SavedFeedStates savedStates) {
    feeds.start(savedStates);
    if (!feeds.isEmpty()) {
      loop.start();
    }
  }

  /** Sets the predicate that identifies this party's own tracks. */
  public void setOwnTrackPredicate(Predicate<Track> isOwnTrack) {
    ownTrackPredicate = isOwnTrack;
  }

  /** Sets the source of {@link #ownFormations}. It is queried at each traffic update. */
  public void setOwnFormationsSource(Supplier<List<Set<String>>> source) {
    ownFormationsSource = source;
  }

  /** Returns the track IDs of each of this party's flights that has several aircraft. */
  public List<Set<String>> ownFormations() {
    return ownFormationsSource.get();
  }

  /** Returns which aircraft flew together at the latest update, whoever owns them. */
  public Formations formations() {
    return formations;
  }

  /** Returns whether a track belongs to one of this party's aircraft. */
  public boolean isOwnAircraft(Track track) {
    return ownTrackPredicate.test(track);
  }

  /**
   * Sets the source of the terms in force. Their separation minima apply unless the configuration
   * specifies its own.
   */
  public void setTermsSource(Supplier<Optional<Terms>> termsInForce) {
    termsSource = termsInForce;
  }

  /**
   * Sets the supplier of the flight paths that the parties have declared. It is queried at each
   * traffic update.
   */
  public void setDeclarationsSource(Supplier<Declarations> source) {
    declarationsSource = source;
  }

  private void applyMinimaFromTerms() {
    Optional<Terms> termsInForce = termsSource.get();
    separationWatch.setDatumMarginFt(TermsMinima.datumMarginFt(termsInForce));
    Optional<Terms> applicableTerms = config.minima() == null ? termsInForce : Optional.empty();
    Optional<Hash> hash = applicableTerms.map(Terms::hash);
    if (!hash.equals(appliedTermsHash)) {
      TermsMinima minima = TermsMinima.of(applicableTerms, config.jitterFt());
      separationWatch.minima(minima.largestMinima(), minima);
      appliedTermsHash = hash;
    }
  }

  /**
   * Sets the observer that receives all tracks at each update, before the pairs of aircraft are
   * checked for loss of separation.
   */
  public void setTrackObserver(TrackObserver observer) {
    trackObserver = observer;
  }

  /** Sets a listener that runs on the traffic thread after each update, and must not block. */
  public void setUpdateListener(Runnable listener) {
    updateListener = listener;
  }

  /**
   * Sets a listener that runs on the traffic thread after the node's clock has been set forward or
   * back and the tracks have been dropped.
   */
  public void setClockStepListener(Runnable listener) {
    clockStepListener = listener;
  }

  private void notifyTrackObserver(long nowUs, List<Track> allTracks) {
    try {
      trackObserver.onTracks(nowUs, allTracks);
      warnings.clear(WarningKind.CONFORMANCE_FAILING);
    } catch (RuntimeException e) {
      // Do not rethrow, because the aircraft must still be checked for loss of separation when the
      // conformance check fails.
      LOG.atError().setCause(e).log("the conformance check of this party's tracks failed");
      warnings.raise(
          WarningKind.CONFORMANCE_FAILING, Sentence.of("warning.loop-fails", "conformance"));
    }
  }

  /**
   * Checks whether the node's clock has been set forward or back, and if so adjusts the traffic
   * time. Existing tracks and alerts are dated by the old time, so they are dropped and then
   * rebuilt from the next reports.
   */
  private void handleClockStep() {
    long stepUs = feeds.adjustForClockStep();
    long nowUs = feeds.nowUs();
    if (stepUs != 0) {
      tracks = feeds.newTracks();
      separationWatch.update(nowUs - stepUs + ALERT_EXPIRY_US, List.of(), ownTrackPredicate);
      separationWatch.update(nowUs, List.of(), ownTrackPredicate);
      nextUpdateUs = nowUs + UPDATE_INTERVAL_US;
      clockStepListener.run();
      clockStepWarningEndUs = nowUs + CLOCK_STEP_WARNING_DURATION_US;
      Duration size = Duration.ofSeconds(Math.round(Math.abs(stepUs) / 1e6));
      warnings.raise(WarningKind.TRAFFIC_CLOCK_STEP, Sentence.of("feed.clock-step", size));
    }
  }

  private void pollFeedsAndCheckSeparation() {
    handleClockStep();
    feeds.drainReports(tracks::hear);
    long nowUs = feeds.nowUs();
    if (nowUs < nextUpdateUs) {
      return;
    }
    nextUpdateUs = nowUs + UPDATE_INTERVAL_US;
    List<Track> allTracks = tracks.at(nowUs);
    notifyTrackObserver(nowUs, allTracks);
    applyMinimaFromTerms();
    separationWatch.declarations(declarationsSource.get());
    List<TrafficViews.Feed> feedStates = feeds.feedStatusViews();
    outages = outageTracker.update(feeds, feedStates);
    separationWatch.setOutages(outages);
    separationWatch.setOwnFlights(ownFormations());
    separationWatch.update(nowUs, allTracks, ownTrackPredicate);
    formations = separationWatch.formations();
    scene = separationWatch.scene();
    snapshot =
        new TrafficSnapshot(
            nowUs,
            allTracks,
            separationWatch.situations(),
            separationWatch.watched(),
            tracks.forgotten(),
            tracks.refused(),
            separationWatch.isWhole());
    unreliableTracks.update(nowUs, allTracks, snapshot.situations(), ownTrackPredicate);
    feeds.updateTimings(tracks, nowUs);
    publishState(feedStates);
    warnings.heartbeats().recordSuccess(CheckName.TRAFFIC, "");
    updateListener.run();
  }

  /** Returns the feeds that had stopped at the latest update. */
  public FeedOutages outages() {
    return outages;
  }

  private void publishState(List<TrafficViews.Feed> feedStates) {
    if (snapshot.nowUs() >= clockStepWarningEndUs) {
      warnings.clear(WarningKind.TRAFFIC_CLOCK_STEP);
    }
    if (snapshot.isComplete()) {
      warnings.clear(WarningKind.TRAFFIC_CROWDED);
    } else {
      warnings.raise(WarningKind.TRAFFIC_CROWDED, Sentence.of("feed.crowded"));
    }
    for (TrafficViews.Feed feed : feedStates) {
      WarningId warning = WarningKind.FEED_FAULT.about(feed.name());
      if (feed.trouble() != null) {
        warnings.raise(
            new Views.Trouble(
                outageTracker.faultStartOf(feed.name()),
                warning,
                Sentence.of("feed.warning", feed.name(), feed.trouble()),
                outages.failedSinceUs().containsKey(feed.name())));
      } else if (feed.state() != FeedState.CONNECTING) {
        warnings.clear(warning);
      }
    }
    UnreliableTracks.Result unreliable = unreliableTracks.latest();
    String summary =
        snapshot.situations().stream()
                .map(each -> each.number() + " " + each.state() + " " + each.lostContact())
                .collect(Collectors.joining(","))
            + List.of(
                unreliable.doubtful().size(),
                unreliable.affected().size(),
                unreliable.lastAffectedUs());
    if (!summary.equals(lastSituationSummary)) {
      lastSituationSummary = summary;
      changeListener.run();
    }
  }

  public Feeds feeds() {
    return feeds;
  }

  public UnreliableTracks unreliableTracks() {
    return unreliableTracks;
  }

  /** Returns the ids of the tracks that were doubtful at the latest update. */
  public Set<String> doubtfulTrackIds() {
    return unreliableTracks.latest().doubtful().stream().map(Track::id).collect(Collectors.toSet());
  }

  /**
   * Returns the aircraft that were checked at the latest update, and whose positions are trusted.
   * Only these count as seen.
   */
  public List<AircraftState> reliablyCheckedAircraft() {
    Scene latest = scene;
    return latest.states().stream().filter(each -> !latest.isDoubtful(each.id())).toList();
  }

  /** Returns the latest snapshot of the traffic. */
  public TrafficSnapshot latestSnapshot() {
    return snapshot;
  }

  /**
   * Returns the aircraft states from the latest update. They can be used to predict how a loss of
   * separation will develop.
   */
  public Scene scene() {
    return scene;
  }

  /**
   * Returns whether both aircraft in a predicted or actual loss of separation belong to this party.
   * Other parties are not warned in that case.
   */
  public boolean involvesOnlyOwnAircraft(Situation situation) {
    return latestSnapshot().tracks().stream()
            .filter(
                each -> each.id().equals(situation.first()) || each.id().equals(situation.second()))
            .filter(ownTrackPredicate)
            .count()
        == 2;
  }

  @Override
  public void close() {
    loop.close();
    feeds.close();
  }
}
