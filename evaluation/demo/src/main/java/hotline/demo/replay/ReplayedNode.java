package hotline.demo.replay;

import hotline.api.view.Views;
import hotline.api.view.traffic.FeedKind;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.base.Heartbeats;
import hotline.node.base.Warnings;
import hotline.node.config.AlertConfig;
import hotline.node.config.ConformanceConfig;
import hotline.node.config.FeedConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.watch.backstop.BackstopMonitor;
import hotline.node.watch.feed.DroppedAircraft;
import hotline.node.watch.feed.FeedDriver;
import hotline.node.watch.feed.Feeds;
import hotline.node.watch.feed.LiveTraffic;
import hotline.node.watch.feed.RecordedInput;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.flight.DeclaredPlans;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/** The feeds and the traffic checks of a node that has no line, disk or network. */
final class ReplayedNode {
  private final Map<String, FeedDriver.Session> sessions = new HashMap<>();
  private final List<FeedConfig> configs = new ArrayList<>();
  private final FeedReplay.Options options;
  private final LiveTraffic traffic;

  /** Creates a node that passes its checks and its warnings to the listener after each update. */
  ReplayedNode(
      ReplayClock clock,
      FeedReplay.Options options,
      BiConsumer<SafetyNet, List<Views.Trouble>> listener) {
    this.options = options;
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
        _ -> DeclaredPlans.NONE, () -> listener.accept(traffic.net(), warnings.activeWarnings()));
  }

  /** Passes input to the feed of its kind, which begins with its first input. */
  void receive(RecordedInput input) {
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
              ConformanceConfig.DEFAULT.withOurs(options.ours()),
              AlertConfig.DEFAULT.withSound(options.sound())));
    }
    input.deliverTo(Objects.requireNonNull(sessions.get(name)));
  }

  List<DroppedAircraft.Drop> droppedAircraft() {
    return configs.stream()
        .flatMap(each -> traffic.feeds().droppedAircraft(each.name()).stream())
        .toList();
  }

  BackstopMonitor backstop() {
    return traffic.backstop();
  }

  SafetyNet net() {
    return traffic.net();
  }

  /** Stops the node, and returns what its feeds have counted. */
  List<TrafficViews.Feed> stop() {
    traffic.close();
    return traffic.feeds().feedStatusViews();
  }
}
