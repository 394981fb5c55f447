package hotline.node.watch.feed;

import hotline.api.view.traffic.FeedKind;
import hotline.api.view.traffic.TrafficViews;
import hotline.connectors.spi.TrackRelay;
import hotline.node.base.Threads;
import hotline.node.config.FeedConfig;
import hotline.node.scenario.Waiting;
import hotline.traffic.report.TargetReport;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * A test fixture that runs surveillance feeds and collects all the aircraft reports that they
 * deliver.
 */
final class FeedFixture implements AutoCloseable {
  final Feeds feeds;
  private final List<Map.Entry<String, TargetReport>> receivedReports = new ArrayList<>();

  FeedFixture(FeedConfig... configs) {
    feeds = newFeeds(InstantSource.system(), Threads.system());
    feeds.configure(List.of(configs));
  }

  /** Returns the configuration of a feed that starts automatically and runs at real-time speed. */
  static FeedConfig feedConfig(String name, FeedKind kind, String address) {
    return new FeedConfig(name, kind, address, null, 1, true);
  }

  List<TargetReport> reportsReceivedFrom(String feedName) {
    feeds.drainReports((name, report) -> receivedReports.add(Map.entry(name, report)));
    return receivedReports.stream()
        .filter(each -> each.getKey().equals(feedName))
        .map(Map.Entry::getValue)
        .toList();
  }

  TrafficViews.Feed feedView(String feedName) {
    return feeds.feedStatusViews().stream()
        .filter(each -> each.name().equals(feedName))
        .findFirst()
        .orElseThrow();
  }

  long rejectCount(String feedName, String reason) {
    return feedView(feedName).rejects().stream()
        .filter(each -> each.reason().equals(reason))
        .mapToLong(TrafficViews.Count::count)
        .sum();
  }

  void waitUntil(BooleanSupplier condition, String description) {
    Waiting.until(
        condition, description + ": " + feeds.feedStatusViews(), Duration.ofSeconds(60), Map.of());
  }

  @Override
  public void close() {
    feeds.close();
  }

  static Feeds newFeeds(InstantSource clock, Threads threads) {
    return new Feeds(clock, threads, FeedDriver.OWN_THREAD, _ -> new TrackRelay());
  }
}
