package hotline.node.watch.feed;

import hotline.api.view.traffic.FeedState;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.base.Micros;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.Tracks;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Dates the outages of the feeds. A feed's warning and the contacts that were lost with it get the
 * same time, whichever is noticed first, so that the to-do list can sound once for all of them.
 *
 * <p>This class is not thread-safe.
 */
final class OutageTracker {
  /** A fault that is found within this time after a feed fell silent began with that silence. */
  private static final Duration DETECTION_TIME_MAX = Duration.ofMinutes(5);

  private final InstantSource clock;
  private final Map<String, Instant> faultStartByFeed = new HashMap<>();
  private final Map<String, Instant> silenceStartByFeed = new HashMap<>();

  /**
   * Until when each recording that a reload has closed counts as finished, on the tracks' clock.
   */
  private final Map<String, Long> closedUntilUs = new HashMap<>();

  OutageTracker(InstantSource clock) {
    this.clock = clock;
  }

  /** Lets a recording count as finished for long enough that every check notices it. */
  void onRecordingClosed(String feed, long nowUs) {
    closedUntilUs.put(feed, nowUs + Tracks.LOST_US);
  }

  /** Notes the present states of the feeds, and returns their outages. */
  FeedOutages update(Feeds feeds, List<TrafficViews.Feed> states) {
    Map<String, Long> failed = new HashMap<>();
    Map<String, Long> silent = new HashMap<>();
    closedUntilUs.values().removeIf(each -> each < feeds.nowUs());
    Set<String> finished = new HashSet<>(closedUntilUs.keySet());
    for (TrafficViews.Feed feed : states) {
      if (feed.trouble() == null && feed.state() != FeedState.CONNECTING) {
        faultStartByFeed.remove(feed.name());
      }
      if (!feeds.hasLostAircraft(feed)) {
        silenceStartByFeed.remove(feed.name());
      } else {
        Instant since = silenceStartByFeed.computeIfAbsent(feed.name(), _ -> clock.instant());
        silent.put(feed.name(), Micros.fromInstant(since));
        if (feed.trouble() != null || faultStartByFeed.containsKey(feed.name())) {
          failed.put(feed.name(), Micros.fromInstant(faultStartOf(feed.name())));
        }
      }
      if (feed.kind().isRecorded() && feed.state() != FeedState.RUNNING) {
        finished.add(feed.name());
      }
    }
    return new FeedOutages(failed, silent, finished);
  }

  /** Returns when a feed's fault began. This stays the same when the fault's text changes. */
  Instant faultStartOf(String feed) {
    Instant now = clock.instant();
    Instant silence = silenceStartByFeed.getOrDefault(feed, now);
    return faultStartByFeed.computeIfAbsent(
        feed, _ -> silence.plus(DETECTION_TIME_MAX).isAfter(now) ? silence : now);
  }
}
