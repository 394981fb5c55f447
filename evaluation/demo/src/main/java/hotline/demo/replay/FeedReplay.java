package hotline.demo.replay;

import hotline.airspace.Minima;
import hotline.api.RefusedException;
import hotline.api.view.Views;
import hotline.api.view.traffic.FeedKind;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.config.AlertConfig;
import hotline.node.watch.feed.RecordedFeed;
import hotline.node.watch.feed.RecordedInput;
import hotline.node.watch.feed.RecordedTimeline;
import hotline.safetynet.SafetyNet;
import hotline.simulator.Simulator;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One replay of a recorded feed through a {@link ReplayedNode}. */
public final class FeedReplay {
  /** How long the checks continue after the last input, so that they see it. */
  private static final long RUN_OUT_US = 700_000;

  /**
   * How a recording is checked and reported.
   *
   * @param minima null for those of a node without agreed terms
   * @param ours the call signs, addresses or squawks of our aircraft
   * @param countSilent whether the text only counts the silent alerts
   * @param encounters where to write the log of encounters; null for nowhere
   */
  public record Options(
      @Nullable Minima minima,
      int lookAheadS,
      List<String> ours,
      AlertConfig.SoundChoice sound,
      boolean countSilent,
      boolean json,
      @Nullable Path encounters) {}

  private final Set<String> formats = new TreeSet<>();
  private final Map<String, Long> rejects = new TreeMap<>();
  private final Options options;
  private final ReplayClock clock;
  private final Set<String> unseenNames = new LinkedHashSet<>();
  private final Runnable onUpdate;
  private final ReplayObserver observer;
  private final ReplayedEncounters encounters = new ReplayedEncounters();
  private final FeedKind kind;
  private ReplayedNode node;
  private long reports;
  private boolean wasCrowded;

  private FeedReplay(RecordedInput first, Options options, ReplayReport report, Runnable onUpdate) {
    this.options = options;
    clock = new ReplayClock(first.timeUs());
    options.ours().forEach(each -> unseenNames.add(each.strip()));
    kind = first.kind();
    observer = new ReplayObserver(report, this::formatTime);
    this.onUpdate = onUpdate;
    node = new ReplayedNode(clock, options, this::observe);
  }

  /** Plays a recording, shows its progress on {@code err}, and prints the result on {@code out}. */
  public static void run(RecordedFeed feed, Options options, PrintWriter out, PrintWriter err)
      throws IOException {
    var timeline = new RecordedTimeline(feed);
    RecordedInput first = timeline.next();
    if (first == null) {
      throw noReports(feed.skipped(), feed.notes());
    }
    try (var sounds = new FindingSpool();
        var silent = new FindingSpool();
        var doubts = new FindingSpool();
        var unchecked = new FindingSpool()) {
      var report = new ReplayReport(sounds, silent, doubts, unchecked);
      ReplayReport.Played played;
      try (var progress = new PlaybackProgress(feed, err)) {
        var replay = new FeedReplay(first, options, report, progress::show);
        // The node's warnings are part of the result, and its log would date them today.
        played =
            Simulator.withLoggingDisabled(() -> {
              for (RecordedInput each = first; each != null; each = timeline.next()) {
                replay.play(each);
              }
              return replay.finish(feed);
            });
      }
      if (options.json()) {
        report.printJson(played, out);
      } else {
        report.printText(played, options.countSilent(), out);
      }
    }
  }

  private void play(RecordedInput input) {
    if (!clock.moveTo(input.timeUs())) {
      // An unknown time has passed where recordings were joined, so every aircraft would seem to
      // jump.
      stopNode();
      node = new ReplayedNode(clock, options, this::observe);
      encounters.continueWith(node.net());
    }
    node.receive(input);
  }

  private void observe(SafetyNet net, List<Views.Trouble> warnings) {
    observer.observe(net, warnings, clock.elapsedUs() / 1e6);
    observer.observeBackstop(node.backstop().views());
    observer.observeDrops(node.droppedAircraft());
    if (options.encounters() != null) {
      // A spreadsheet would read the sign of an elapsed time as the start of a formula.
      encounters.observe(net, node.backstop(), () -> formatTime().replace("+", ""));
    }
    net.strips()
        .claims()
        .forEach((role, claim) -> {
          if (claim.aircraft().track() != null) {
            unseenNames.remove(role.name());
          }
        });
    wasCrowded |= !net.picture().totals().isComplete();
    onUpdate.run();
  }

  private void stopNode() {
    observer.onNodeStopped();
    for (TrafficViews.Feed feed : node.stop()) {
      formats.add(feed.name());
      reports += feed.reports();
      wasCrowded |= feed.dropped() > 0;
      feed.rejects().forEach(each -> rejects.merge(each.reason(), each.count(), Long::sum));
    }
  }

  private ReplayReport.Played finish(RecordedFeed feed) {
    double seconds = clock.elapsedUs() / 1e6;
    boolean _ = clock.moveTo(clock.recordedUs() + RUN_OUT_US);
    stopNode();
    feed.skipped().forEach((reason, count) -> rejects.merge(reason, count, Long::sum));
    if (reports == 0) {
      throw noReports(rejects, feed.notes());
    }
    Optional.ofNullable(options.encounters()).ifPresent(encounters::writeTo);
    List<String> notes = new ArrayList<>(feed.notes());
    if (options.ours().isEmpty()) {
      notes.add("Some alarms concern only our own aircraft. Name them with --ours.");
    }
    unseenNames.forEach(
        each -> notes.add("--ours " + each + " did not identify one aircraft at any time."));
    if (clock.jumps() > 0) {
      notes.add(
          "Jumps of the recording's time, backwards or by more than 15 minutes: "
              + clock.jumps()
              + ". The checks began afresh after each.");
    }
    if (observer.hasSeenDrops()) {
      notes.add(
          "The records of some aircraft were refused again and again, so alerts may be missing.");
    }
    if (wasCrowded) {
      notes.add("At times there was more traffic than a node can check, so alerts may be missing.");
    }
    return new ReplayReport.Played(
        List.copyOf(formats), seconds, reports, observer.finish(), rejects, notes);
  }

  private static RefusedException noReports(Map<String, Long> rejects, List<String> notes) {
    String reasons =
        rejects.keySet().stream()
            .map(each -> " Not used: " + Sentence.displayNameOf("feed.reason", each) + ".")
            .collect(Collectors.joining());
    return RecordedFeed.refusal(
        "The recording has no report of an aircraft."
            + reasons
            + (notes.isEmpty() ? " Check its format." : " " + String.join(" ", notes)));
  }

  private String formatTime() {
    if (kind == FeedKind.BEAST) {
      return "+" + ReplayReport.formatDuration(clock.elapsedUs() / 1e6);
    }
    String dated = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    return RecordedInput.isDated(clock.recordedUs())
        ? dated
        : dated.substring(dated.indexOf('T') + 1);
  }
}
