package hotline.node.watch.feed;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.FeedKind;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.config.ConformanceConfig;
import hotline.node.config.FeedConfig;
import hotline.node.config.TrafficConfig;
import hotline.safetynet.flight.DeclaredPlans;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests with real threads that the backstop works while the main watch hangs or fails. */
@GateTest
@RealTime
class BackstopIsolationTest {
  /** Writes a recording in which our aircraft meets another head-on once a minute. */
  private static Path writeCollisions(Path folder) throws IOException {
    var rows =
        new StringBuilder(
            "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,"
                + "vertical_rate_fpm\n");
    String row = "%d,%06x,%s,%.6f,7,9000,216,%d,0%n";
    for (int second = 0; second < 600; second++) {
      int index = second / 60;
      double theirLat = 46 + (2 * (60 * index + 55) - second) * 0.001;
      rows.append(String.format(Locale.ROOT, row, second, 1, "HAWK1", 46 + second * 0.001, 0));
      rows.append(String.format(Locale.ROOT, row, second, 2 + index, "BEAR1", theirLat, 180));
    }
    return Files.writeString(folder.resolve("collisions.csv"), rows);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void collisionIsFoundWithoutTheMainWatch(boolean hangs, @TempDir Path folder) throws IOException {
    var feed =
        new FeedConfig("a", FeedKind.CSV, writeCollisions(folder).toString(), null, 20, true);
    var clock = InstantSource.system();
    var released = new CompletableFuture<Boolean>();
    try (var traffic =
        new LiveTraffic(
            FeedFixture.newFeeds(clock, Threads.system()),
            clock,
            Threads.system(),
            new Warnings(clock, () -> {}),
            () -> {})) {
      // The main watch reads the plans at the start of each update, while it holds its lock.
      traffic.attach(
          _ -> {
            if (Thread.currentThread().getName().equals("traffic") && !(hangs && released.join())) {
              throw new StackOverflowError("a deliberate bug");
            }
            return DeclaredPlans.NONE;
          },
          () -> {});
      var ours = ConformanceConfig.DEFAULT.withOurs(List.of("HAWK1"));
      traffic.configure(new TrafficConfig(List.of(feed), null, 200, 120, ours));
      try {
        Await.atMost(Duration.ofSeconds(60))
            .until(() -> !traffic.backstop().views().isEmpty(), "the backstop has a finding");
        assertThat(traffic.backstop().views().getFirst().trafficName()).isEqualTo("BEAR1");
        assertThat(traffic.picture().tracks()).isEmpty();
      } finally {
        released.complete(true);
      }
    }
  }
}
