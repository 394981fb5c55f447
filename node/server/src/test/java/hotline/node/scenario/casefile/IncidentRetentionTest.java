package hotline.node.scenario.casefile;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.IncidentRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.traffic.FeedKind;
import hotline.line.terms.Retention;
import hotline.node.config.FeedConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an open incident keeps the traffic of its period from expiring. */
@GateTest
class IncidentRetentionTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void alertOutlivesKeepPrivateOnlyWhileAnIncidentIsOpen(boolean hasIncident) throws IOException {
    try (TwoNodes line = new TwoNodes(folder)) {
      line.northTrafficConfig = feedOfAHeadOnPass();
      long dayUs = TimeUnit.DAYS.toMicros(1);
      line.start()
          .agreeOnTerms(
              line.defaultTerms()
                  .toDraft()
                  .set(Retention.CLAUSE, new Retention(dayUs, dayUs))
                  .build());
      assertSucceeded(line.north().submit(new TrafficRequest.RunFeed("near", true)));
      line.runFor(Duration.ofMinutes(3));
      assertThat(loggedEncounters(line)).isPositive();
      if (hasIncident) {
        assertSucceeded(line.north().submit(new IncidentRequest.OpenFrom(1L, null)));
      }

      line.stop(NORTH);
      line.advanceClockMinutes(3 * 24 * 60);
      line.settleClock(NORTH);
      var _ = line.start(NORTH);
      line.runFor(Duration.ofMinutes(2));

      assertThat(loggedEncounters(line) > 0).isEqualTo(hasIncident);
    }
  }

  private static int loggedEncounters(TwoNodes line) {
    return line.north()
        .encounters()
        .encounterLog("2027-01-01", "", "", false, "", 0, 9)
        .encounters()
        .size();
  }

  private TrafficConfig feedOfAHeadOnPass() throws IOException {
    StringBuilder rows =
        new StringBuilder(
            "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg\n");
    for (int second = 0; second < 120; second++) {
      double degrees = second * 0.00216;
      rows.append(
          String.format(
              Locale.ROOT,
              "%1$d,00000a,NORTH1,%2$.6f,7,30000,466,0%n%1$d,00000b,SOUTH1,%3$.6f,7,30200,466,180%n",
              second,
              46 + degrees,
              46.25 - degrees));
    }
    Path file = Files.writeString(folder.resolve("near.csv"), rows);
    return new TrafficConfig(
        List.of(new FeedConfig("near", FeedKind.CSV, file.toString(), null, 1, false)),
        TrafficConfig.DEFAULT_MINIMA,
        TrafficConfig.DEFAULT_JITTER_FT,
        TrafficConfig.DEFAULT_LOOK_AHEAD_S,
        TrafficConfig.WITHOUT_FEEDS.conformance());
  }
}
