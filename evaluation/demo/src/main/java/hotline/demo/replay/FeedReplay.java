package hotline.demo.replay;

import hotline.airspace.Minima;
import hotline.api.RefusedException;
import hotline.api.view.traffic.FeedKind;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.base.Heartbeats;
import hotline.node.base.Warnings;
import hotline.node.config.ConformanceConfig;
import hotline.node.config.FeedConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.feed.FeedDriver;
import hotline.node.feed.Feeds;
import hotline.node.feed.LiveTraffic;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One replay of a recorded feed through the {@link LiveTraffic} of a node that has no line, disk or
 * network.
 */
public final class FeedReplay {
  /** How long the checks continue after the last input, so that they see it. */
  private static final long RUN_OUT_US = 700_000;

  /**
   * How a recording is checked and reported.
   *
   * @param minima null for those of a node without agreed terms
   * @param ours the call signs, addresses or squawks of our aircraft
   */
  public record Options(@Nullable Minima minima, int lookAheadS, List<String> ours, boolean json) {}

  private final Map<String, FeedDriver.Session> sessions = new TreeMap<>();
  private final List<FeedConfig> configs = new ArrayList<>();
  private final Options options;
  private final ReplayClock clock;
  private final AssumedFlights ours;
  private final LiveTraffic traffic;
  private final ReplayObserver observer;
  private boolean wasCrowded;

  private FeedReplay(RecordedInput first, Options options, ReplayReport report, Runnable onUpdate) {
    this.options = options;
    clock = new ReplayClock(first.timeUs());
    ours = new AssumedFlights(options.ours());
    observer = new ReplayObserver(report, () -> formatTime(first.kind()));
    var warnings = new Warnings(clock, () -> {}, new Heartbeats(clock::nanoTime));
    FeedDriver driver =
        session -> {
          sessions.put(session.feedName(), session);
          session.onOpened();
        };
    var feeds =
        new Feeds(
            clock,
            clock,
            driver,
            name -> {
              throw new IllegalStateException("a replay has no connector " + name);
            });
    traffic = new LiveTraffic(feeds, clock, clock, warnings, () -> {});
    traffic.attach(
        _ -> ours.plans(),
        () -> {
          observer.observe(traffic.net(), warnings.activeWarnings(), clock.elapsedUs() / 1e6);
          ours.noteMatches(traffic.picture().flights());
          wasCrowded |= !traffic.picture().totals().isComplete();
          onUpdate.run();
        });
  }

  /** Plays a recording, shows its progress on {@code err}, and prints the result on {@code out}. */
  public static void run(RecordedFeed feed, Options options, PrintWriter out, PrintWriter err)
      throws IOException {
    var timeline = new RecordedTimeline(feed);
    RecordedInput first = timeline.next();
    if (first == null) {
      throw noReports(feed.skipped());
    }
    try (var sounds = new FindingSpool();
        var doubts = new FindingSpool();
        var unchecked = new FindingSpool()) {
      var report = new ReplayReport(sounds, doubts, unchecked);
      ReplayReport.Played played;
      try (var progress = new ReplayProgress(feed, err)) {
        var replay = new FeedReplay(first, options, report, progress::show);
        for (RecordedInput each = first; each != null; each = timeline.next()) {
          replay.play(each);
        }
        played = replay.finish(feed.skipped(), timeline.isCutOff());
      }
      if (options.json()) {
        report.printJson(played, out);
      } else {
        report.printText(played, out);
      }
    }
  }

  private void play(RecordedInput input) {
    clock.moveTo(input.timeUs());
    String name = input.kind().toString();
    if (!sessions.containsKey(name)) {
      // The settings need an address, which this driver never opens.
      String address =
          input.kind() == FeedKind.AIRCRAFT_JSON
              ? "http://recording.invalid/"
              : "recording.invalid:0";
      configs.add(new FeedConfig(name, input.kind(), address, null, 1, true));
      traffic.configure(
          new TrafficConfig(
              configs,
              options.minima(),
              TrafficConfig.DEFAULT_JITTER_FT,
              options.lookAheadS(),
              ConformanceConfig.DEFAULT));
    }
    Objects.requireNonNull(sessions.get(name)).onBytesReceived(input.bytes());
  }

  private ReplayReport.Played finish(Map<String, Long> skipped, boolean isCutOff) {
    double seconds = clock.elapsedUs() / 1e6;
    clock.moveTo(clock.recordedUs() + RUN_OUT_US);
    List<TrafficViews.Feed> feeds = traffic.feeds().feedStatusViews();
    traffic.close();
    Map<String, Long> rejects = new TreeMap<>(skipped);
    feeds.forEach(feed ->
        feed.rejects().forEach(each -> rejects.merge(each.reason(), each.count(), Long::sum)));
    long reports = feeds.stream().mapToLong(TrafficViews.Feed::reports).sum();
    if (reports == 0) {
      throw noReports(rejects);
    }
    List<String> notes = new ArrayList<>();
    if (options.ours().isEmpty()) {
      notes.add("Some alarms concern only our own aircraft. Name them with --ours.");
    }
    ours.unseenNames()
        .forEach(
            each -> notes.add("--ours " + each + " did not identify one aircraft at any time."));
    if (isCutOff) {
      notes.add("The compressed file is cut off. It was played as far as it can be read.");
    }
    if (clock.jumps() > 0) {
      notes.add(
          "Jumps of the recording's time, backwards or by more than 15 minutes: "
              + clock.jumps()
              + ".");
    }
    if (wasCrowded || feeds.stream().anyMatch(each -> each.dropped() > 0)) {
      notes.add("At times there was more traffic than a node can check, so alerts may be missing.");
    }
    return new ReplayReport.Played(
        List.copyOf(sessions.keySet()), seconds, reports, observer.finish(), rejects, notes);
  }

  private static RefusedException noReports(Map<String, Long> rejects) {
    String reasons =
        rejects.keySet().stream()
            .map(each -> " Not used: " + Sentence.displayNameOf("feed.reason", each) + ".")
            .collect(Collectors.joining());
    return RecordedFeed.refusal(
        "The recording has no report of an aircraft." + reasons + " Check its format.");
  }

  private String formatTime(FeedKind kind) {
    if (kind == FeedKind.BEAST) {
      return "+" + ReplayReport.formatDuration(clock.elapsedUs() / 1e6);
    }
    String dated = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    return RecordedInput.isDated(clock.recordedUs())
        ? dated
        : dated.substring(dated.indexOf('T') + 1);
  }
}
