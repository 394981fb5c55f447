package hotline.node.watch.feed;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.FeedKind;
import hotline.connectors.spi.TrackRelay;
import hotline.node.base.StepThreads;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.config.ConformanceConfig;
import hotline.node.config.FeedConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.scenario.SimulatedFeeds;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.Waiting;
import hotline.testkit.GateTest;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Situation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the processing of live traffic from the reports of a feed through to a separation alert.
 */
@GateTest
class LiveTrafficTest {
  @TempDir private Path folder;

  private static TrafficConfig configOf(FeedConfig feed) {
    return new TrafficConfig(
        List.of(feed),
        TrafficConfig.DEFAULT_MINIMA,
        TrafficConfig.DEFAULT_JITTER_FT,
        TrafficConfig.DEFAULT_LOOK_AHEAD_S,
        ConformanceConfig.DEFAULT);
  }

  /** Starts a feed on real threads, for a test that only awaits what its reader reports. */
  private static LiveTraffic startTraffic(Warnings warnings, FeedConfig feed) {
    LiveTraffic traffic =
        new LiveTraffic(
            FeedFixture.newFeeds(InstantSource.system(), Threads.system()),
            InstantSource.system(),
            Threads.system(),
            warnings,
            () -> {});
    traffic.configure(configOf(feed));
    return traffic;
  }

  private static void waitUntil(LiveTraffic traffic, BooleanSupplier condition) {
    Waiting.until(
        condition,
        traffic.feeds().feedStatusViews() + " " + traffic.picture(),
        Duration.ofSeconds(60),
        Map.of());
  }

  private static void advanceUntil(StepThreads threads, BooleanSupplier condition) {
    assertThat(threads.advanceUntil(condition, Duration.ofSeconds(60))).isTrue();
  }

  /** A page that asked during the restoration would raise each stored loss a second time. */
  @Test
  void stripsAreNotUpdatedBeforeTheSettingsAreApplied() {
    var clock = InstantSource.system();
    var usual = ConformanceConfig.DEFAULT;
    var config =
        new TrafficConfig(
            List.of(),
            null,
            TrafficConfig.DEFAULT_JITTER_FT,
            TrafficConfig.DEFAULT_LOOK_AHEAD_S,
            new ConformanceConfig(
                usual.raise(),
                usual.tolerance(),
                usual.afterS(),
                usual.contingentS(),
                List.of("HAWK1"),
                true));
    try (var traffic =
        new LiveTraffic(
            FeedFixture.newFeeds(clock, Threads.system()),
            clock,
            Threads.system(),
            new Warnings(clock, () -> {}),
            () -> {})) {
      traffic.updateStripsWithoutFeeds(config);
      assertThat(traffic.net().strips().all()).isEmpty();

      traffic.configure(config);
      traffic.updateStripsWithoutFeeds(config);
      assertThat(traffic.net().strips().all()).hasSize(1);
    }
  }

  @Test
  void headOnAircraftRaiseAnAlert() throws IOException {
    StringBuilder rows =
        new StringBuilder(
            "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,"
                + "vertical_rate_fpm\n");
    for (int second = 0; second < 200; second++) {
      double north = 46 + second * 0.00216;
      double south = 46.5 - second * 0.00216;
      rows.append(
          String.format(Locale.ROOT, "%d,00000a,NORTH1,%.6f,7,30000,466,0,0%n", second, north));
      rows.append(
          String.format(Locale.ROOT, "%d,00000b,SOUTH1,%.6f,7,30200,466,180,0%n", second, south));
    }
    Path file = Files.writeString(folder.resolve("near.csv"), rows);
    AtomicInteger changes = new AtomicInteger();
    StepThreads threads = new StepThreads(TwoNodes.START);
    TrafficConfig config =
        configOf(new FeedConfig("near", FeedKind.CSV, file.toString(), null, 20, true));
    Feeds feeds =
        new Feeds(
            threads, threads, new SimulatedFeeds(threads, () -> config), _ -> new TrackRelay());
    try (LiveTraffic traffic =
        new LiveTraffic(
            feeds, threads, threads, new Warnings(threads, () -> {}), changes::incrementAndGet)) {
      traffic.configure(config);
      advanceUntil(
          threads,
          () ->
              traffic.picture().situations().stream()
                  .anyMatch(each -> each.state() == Situation.State.CURRENT));
      Situation situation = traffic.picture().situations().getFirst();
      assertThat(List.of(situation.first(), situation.second()))
          .containsExactly("00000a", "00000b");
      assertThat(situation.firstUs()).isLessThan(situation.beginsUs());
      assertThat(changes.get()).isPositive();
      assertThat(traffic.picture().tracks()).hasSize(2);
      assertThat(traffic.picture().totals().isComplete()).isTrue();
      traffic.feeds().setFeedRunning("near", false);
      advanceUntil(
          threads,
          () ->
              traffic.picture().tracks().stream().allMatch(each -> each.state() == Track.State.LOST)
                  && traffic.picture().situations().getFirst().state() == Situation.State.PAST);
      assertThat(traffic.picture().tracks()).hasSize(2);
    }
  }

  @Test
  void failingFeedRaisesANodeWarning() {
    Warnings warnings = new Warnings(InstantSource.system(), () -> {});
    FeedConfig feed =
        new FeedConfig("gone", FeedKind.CSV, folder.resolve("none.csv").toString(), null, 1, true);
    try (LiveTraffic traffic = startTraffic(warnings, feed)) {
      waitUntil(traffic, () -> !warnings.activeWarnings().isEmpty());
      assertThat(warnings.activeWarnings().getFirst().code()).isEqualTo("feed-gone");
      traffic.feeds().setFeedRunning("gone", false);
      waitUntil(traffic, () -> warnings.activeWarnings().isEmpty());
    }
  }

  /**
   * Checks the warning for a recording that is sorted by aircraft instead of by time, as many tools
   * export it. In such a file, the reports of every aircraft but the first would be out of date
   * when they are replayed.
   */
  @Test
  void recordingNotSortedByTimeRaisesAWarning() throws Exception {
    String rows =
        """
        time_s,icao24,lat_deg,lon_deg,baro_alt_ft
        1061,01012a,47.2,8.1,35000
        1000,01012b,47.3,8.1,35000
        """;
    Path file = Files.writeString(folder.resolve("by-aircraft.csv"), rows);
    Warnings warnings = new Warnings(InstantSource.system(), () -> {});
    FeedConfig feed = new FeedConfig("saved", FeedKind.CSV, file.toString(), null, 1, true);
    try (LiveTraffic traffic = startTraffic(warnings, feed)) {
      waitUntil(traffic, () -> !warnings.activeWarnings().isEmpty());
      assertThat(warnings.activeWarnings().getFirst().sentence()).contains("Sort it by time");
    }
  }
}
