package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.traffic.AlertCause;
import hotline.api.view.traffic.FeedKind;
import hotline.node.config.ConformanceConfig;
import hotline.node.config.FeedConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.notice.ConflictsTest;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a climb declared in a notice raises a traffic alert before the climb begins, both for
 * the party's own flight and for another party's disclosed flight. The two aircraft in the feed
 * stay 2,000 ft apart, so only the declared climb can raise the alert.
 */
@GateTest
class DeclaredIntentTest {
  /** The degrees of latitude flown per second at 240 m/s. */
  private static final double LATITUDE_DEGREES_PER_S = 0.00216;

  /**
   * The time from the start of the flight to the declared climb, in seconds. It is long enough for
   * the node to predict the loss of separation before the climb.
   */
  private static final int CLIMB_START_S = 60;

  @TempDir private Path folder;

  private TwoNodes startLine() throws IOException {
    StringBuilder rows =
        new StringBuilder(
            "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,"
                + "vertical_rate_fpm\n");
    for (int second = 0; second < 120; second++) {
      rows.append(
          String.format(
              Locale.ROOT,
              "%d,00000a,TEST01,%.6f,7,30000,466,0,0%n",
              second,
              46 + second * LATITUDE_DEGREES_PER_S));
      rows.append(
          String.format(
              Locale.ROOT,
              "%d,00000b,STRANGER,%.6f,7,32000,466,180,0%n",
              second,
              46 + (150 - second) * LATITUDE_DEGREES_PER_S));
    }
    Path file = Files.writeString(folder.resolve("climb.csv"), rows);
    TwoNodes line = new TwoNodes(folder);
    line.northTrafficConfig =
        new TrafficConfig(
            List.of(new FeedConfig("climb", FeedKind.CSV, file.toString(), null, 1, false)),
            TrafficConfig.DEFAULT_MINIMA,
            TrafficConfig.DEFAULT_JITTER_FT,
            TrafficConfig.DEFAULT_LOOK_AHEAD_S,
            ConformanceConfig.DEFAULT);
    return line.start().agreeOnTerms();
  }

  private static String formatPathPoint(Instant time, double lat, int flightLevel) {
    return String.format(Locale.ROOT, "%s %.6f N 7 E FL%d", time, lat, flightLevel);
  }

  /**
   * Returns a request that declares the path of aircraft TEST01, including a climb from FL300 to
   * FL320. In the feed, the aircraft is slightly ahead of the declared times.
   */
  private static NoticeRequest.Declare climbNotice(TwoNodes line) {
    Instant start = line.clock.instant().truncatedTo(ChronoUnit.SECONDS).plusSeconds(10);
    return NoticeRequest.Declare.builder("transit")
        .label("TEST01")
        .volumes(
            List.of(
                new NoticeRequest.Volume(
                    List.of("46.1 N 7 E"),
                    "40 NM",
                    "29000 ft STD",
                    "33000 ft STD",
                    start.toString(),
                    start.plusSeconds(300).toString(),
                    List.of(
                        formatPathPoint(start, 46 - 20 * LATITUDE_DEGREES_PER_S, 300),
                        formatPathPoint(
                            start.plusSeconds(20 + CLIMB_START_S),
                            46 + CLIMB_START_S * LATITUDE_DEGREES_PER_S,
                            300),
                        formatPathPoint(
                            start.plusSeconds(50 + CLIMB_START_S),
                            46 + (30 + CLIMB_START_S) * LATITUDE_DEGREES_PER_S,
                            320),
                        formatPathPoint(
                            start.plusSeconds(300), 46 + 280 * LATITUDE_DEGREES_PER_S, 320)))))
        .build();
  }

  private static void assertDeclaredPathRaisesAlert(TwoNodes line) {
    assertSucceeded(line.north().submit(new TrafficRequest.RunFeed("climb", true)));
    line.waitUntil(() -> !line.north().alerts().alerts(true).isEmpty(), "an alert is raised");
    assertThat(line.north().alerts().alerts(true).getFirst().cause()).isEqualTo(AlertCause.INTENT);
  }

  @Test
  void declaredClimbOfOwnFlightRaisesAlert() throws IOException {
    try (TwoNodes line = startLine()) {
      assertSucceeded(line.north().submit(climbNotice(line)));
      assertDeclaredPathRaisesAlert(line);
    }
  }

  @Test
  void disclosedClimbOfAnotherPartyRaisesAlert() throws IOException {
    try (TwoNodes line = startLine()) {
      LineApi north = line.north();
      assertSucceeded(north.submit(line.circleNotice("46.1 N 7 E", "5 NM", 30_000, 1)));
      line.waitUntil(
          () -> line.south().notices().notices(false).size() == 1, "South sees the notice");
      assertSucceeded(line.south().submit(climbNotice(line)));
      line.waitUntil(
          () -> ConflictsTest.findOnlyOpenConflict(north, "EXACT").isPresent(),
          "South's volumes are disclosed to North");
      assertDeclaredPathRaisesAlert(line);
    }
  }
}
