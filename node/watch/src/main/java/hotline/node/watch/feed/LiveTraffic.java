package hotline.node.watch.feed;

import hotline.api.alarm.CheckName;
import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.api.view.Views;
import hotline.api.view.traffic.FeedState;
import hotline.api.view.traffic.TrafficViews;
import hotline.atlas.WorldGazetteer;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.config.Base;
import hotline.node.config.FeedConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.points.PointList;
import hotline.node.watch.backstop.BackstopMonitor;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.flight.Airfields;
import hotline.safetynet.flight.DeclaredPlans;
import hotline.safetynet.picture.TrafficPicture;
import hotline.safetynet.picture.UnreliableTracks;
import hotline.safetynet.picture.WatchSettings;
import hotline.text.Sentence;
import java.io.Closeable;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the traffic thread, which drains the feeds into the {@link SafetyNet} and runs its fast
 * check twice per second of traffic time. It starts with the first feed, and then continues through
 * reloads and while the record is closed. Any thread can read the latest picture without blocking.
 */
public final class LiveTraffic implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(LiveTraffic.class);
  private static final long UPDATE_INTERVAL_US = 500_000;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(125);
  private static final long CLOCK_STEP_WARNING_DURATION_US = 60_000_000;

  private final Feeds feeds;
  private final SafetyNet net;

  private final BackstopMonitor backstop;
  private final Warnings warnings;
  private final Runnable changeListener;
  private final Loop loop;

  private volatile boolean isStarted;
  private volatile Supplier<PointList> points = () -> PointList.EMPTY;
  private volatile List<Base> bases = List.of();

  // This object's lock guards the remaining fields.
  private final OutageTracker outageTracker;
  private boolean isConfigured;
  private WatchSettings settings = WatchSettings.DEFAULT;
  private DeclaredPlans plans = DeclaredPlans.NONE;
  private LongFunction<DeclaredPlans> planSource = _ -> plans;
  private Runnable updateListener = () -> {};

  private long clockStepWarningEndUs = Long.MIN_VALUE;
  private long nextUpdateUs = Long.MIN_VALUE;
  private List<Number> lastDoubtSummary = List.of();

  /**
   * Creates the monitor. The listener runs when a danger or a doubt changes, and must not block.
   */
  public LiveTraffic(
      Feeds feeds,
      InstantSource clock,
      Threads threads,
      Warnings warnings,
      Runnable changeListener) {
    this.feeds = feeds;
    this.warnings = warnings;
    this.changeListener = changeListener;
    Airfields current =
        (position, rangeNm) ->
            points.get().withBases(bases).airfields().elevationFtNear(position, rangeNm);
    net = new SafetyNet(changeListener, current);
    backstop = new BackstopMonitor(feeds, net, current, threads, changeListener);
    outageTracker = new OutageTracker(clock);
    // This loop is CPU-bound. On a virtual thread it would starve the other virtual threads.
    loop = threads.newDiskWriterLoop("traffic", Duration.ZERO, this::poll);
  }

  /**
   * Applies the settings, at the start and after each reload. No check runs before the first call,
   * so that the stored strips and dangers can be restored completely until then.
   */
  public synchronized void configure(TrafficConfig config) {
    isConfigured = true;
    settings = config.toWatchSettings();
    bases = config.bases();
    backstop.setStandingList(settings.ours());
    for (FeedConfig closed : feeds.configure(config.feeds())) {
      if (!config.feeds().contains(closed)) {
        warnings.clear(WarningKind.FEED_FAULT.about(closed.name()));
        warnings.clear(WarningKind.AIRCRAFT_DROPPED.about(closed.name()));
      }
      if (closed.kind().isRecorded()) {
        // Its aircraft would otherwise seem to jump when it is played again.
        net.tracks().forget(closed.name());
        outageTracker.onRecordingClosed(closed.name(), feeds.nowUs());
      }
    }
    if (!isStarted && !feeds.isEmpty()) {
      isStarted = true;
      WorldGazetteer.load();
      loop.start();
      backstop.start();
    }
  }

  /**
   * Connects the source of the plans and the listener. Both functions run on the traffic thread,
   * and the source also on that of the backstop.
   *
   * @param source returns the plans at a time in µs since 1970 UTC
   * @param listener runs after each update, and must not block
   */
  public synchronized void attach(LongFunction<DeclaredPlans> source, Runnable listener) {
    planSource = source;
    backstop.setPlanSource(source);
    updateListener = listener;
  }

  /** Connects the party's own points, whose airfields the checks use. The source must not block. */
  public void setPointSource(Supplier<PointList> source) {
    points = source;
  }

  /** Returns whether the node has had a feed, so that the traffic thread runs. */
  public boolean isStarted() {
    return isStarted;
  }

  /** Updates the strips on the caller's thread, unless the traffic thread does so. */
  public void updateStripsWithoutFeeds(TrafficConfig config) {
    if (!isStarted) {
      synchronized (this) {
        if (isConfigured && !isStarted) {
          long utcUs = feeds.nowUs() + feeds.clockOffsetUs();
          net.updateWithoutFeeds(utcUs, config.toWatchSettings(), planSource.apply(utcUs));
        }
      }
    }
  }

  private synchronized Duration poll() {
    long stepUs = feeds.adjustForClockStep();
    feeds.drainReports(net.tracks()::hear);
    long nowUs = feeds.nowUs();
    if (stepUs != 0) {
      clockStepWarningEndUs = nowUs + CLOCK_STEP_WARNING_DURATION_US;
      Duration size = Duration.ofSeconds(Math.round(Math.abs(stepUs) / 1e6));
      warnings.raise(WarningKind.TRAFFIC_CLOCK_STEP, Sentence.of("feed.clock-step", size));
    }
    if (nowUs >= nextUpdateUs) {
      nextUpdateUs = nowUs + UPDATE_INTERVAL_US;
      update(nowUs, feeds.clockOffsetUs());
    }
    return POLL_INTERVAL.dividedBy(feeds.playbackSpeed());
  }

  private void update(long nowUs, long clockOffsetUs) {
    // The pairs must still be checked if this party's flights cannot be.
    List<RuntimeException> failures = new ArrayList<>();
    try {
      plans = planSource.apply(nowUs + clockOffsetUs);
    } catch (RuntimeException e) {
      failures.add(e);
    }
    List<TrafficViews.Feed> feedStates = feeds.feedStatusViews();
    net.update(
        nowUs,
        clockOffsetUs,
        settings,
        plans,
        outageTracker.update(feeds, feedStates),
        failures::add);
    feeds.updateTimings(net.tracks(), nowUs);
    failures.forEach(each -> LOG.atError().setCause(each).log("the conformance check failed"));
    warnings.set(
        WarningKind.CONFORMANCE_FAILING,
        !failures.isEmpty(),
        Sentence.of("warning.loop-fails", "conformance"));
    publishState(feedStates);
    warnings.heartbeats().recordSuccess(CheckName.TRAFFIC, "");
    updateListener.run();
  }

  private void publishState(List<TrafficViews.Feed> feedStates) {
    TrafficPicture picture = picture();
    if (picture.nowUs() >= clockStepWarningEndUs) {
      warnings.clear(WarningKind.TRAFFIC_CLOCK_STEP);
    }
    warnings.set(
        WarningKind.TRAFFIC_CROWDED,
        !picture.totals().isComplete() || backstop.isOverloaded(),
        Sentence.of("feed.crowded"));
    for (TrafficViews.Feed feed : feedStates) {
      WarningId warning = WarningKind.FEED_FAULT.about(feed.name());
      if (feed.trouble() != null) {
        warnings.raise(
            new Views.Trouble(
                outageTracker.faultStartOf(feed.name()),
                warning,
                Sentence.of("feed.warning", feed.name(), feed.trouble()),
                picture.outages().failedSinceUs().containsKey(feed.name())
                    || feeds.hasFailedToStart(feed.name())));
      } else if (feed.state() != FeedState.CONNECTING) {
        warnings.clear(warning);
      }
      // A fault of the whole feed explains its dropped aircraft, but a delay does not.
      List<DroppedAircraft.Drop> drops = feeds.droppedAircraft(feed.name());
      warnings.set(
          WarningKind.AIRCRAFT_DROPPED.about(feed.name()),
          !drops.isEmpty() && (feed.trouble() == null || feed.delayMs() != null),
          Sentence.of("feed.warning", feed.name(), DroppedAircraft.warningOf(drops)));
    }
    UnreliableTracks.Result doubts = net.unreliable();
    List<Number> summary =
        List.of(doubts.doubtful().size(), doubts.affected().size(), doubts.lastAffectedUs());
    if (!summary.equals(lastDoubtSummary)) {
      lastDoubtSummary = summary;
      changeListener.run();
    }
  }

  public Feeds feeds() {
    return feeds;
  }

  public SafetyNet net() {
    return net;
  }

  public BackstopMonitor backstop() {
    return backstop;
  }

  public TrafficPicture picture() {
    return net.picture();
  }

  @Override
  public void close() {
    backstop.close();
    loop.close();
    feeds.close();
  }
}
