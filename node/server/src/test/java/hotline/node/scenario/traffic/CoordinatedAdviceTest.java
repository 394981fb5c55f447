package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.AlertRequest;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.traffic.AdviceEffect;
import hotline.api.view.traffic.AlertAlarm;
import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.FeedKind;
import hotline.node.config.AlertConfig;
import hotline.node.config.ConformanceConfig;
import hotline.node.config.FeedConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the coordinated advice of a running node, from the feed to the other party's WARNING. */
@LongTest
class CoordinatedAdviceTest {
  private static final String ROW = "%d,%s,%s,%.6f,%.3f,%d,466,%d,0%n";

  private static final int THIRD_APPEARS_S = 45;

  @TempDir private Path folder;

  /** Starts a line whose feed replays a head-on pair, and later a third aircraft below it. */
  private TwoNodes startLine() throws IOException {
    return startLine(46, 7);
  }

  private TwoNodes startLine(double lat, double lng) throws IOException {
    String header =
        "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,"
            + "vertical_rate_fpm\n";
    StringBuilder pair = new StringBuilder(header);
    for (int second = 0; second < 120; second++) {
      double flown = second * 0.00216;
      pair.append(
          String.format(Locale.ROOT, ROW, second, "00000a", "NORTH1", lat + flown, lng, 30_000, 0));
      pair.append(
          String.format(
              Locale.ROOT, ROW, second, "00000b", "SOUTH1", lat + 0.55 - flown, lng, 30_000, 180));
      if (second >= THIRD_APPEARS_S) {
        pair.append(
            String.format(
                Locale.ROOT, ROW, second, "00000c", "BELOW", lat + 0.02 + flown, lng, 29_000, 0));
      }
    }
    Path file = Files.writeString(folder.resolve("near.csv"), pair);
    TwoNodes line = new TwoNodes(folder);
    line.northTrafficConfig =
        new TrafficConfig(
            List.of(new FeedConfig("near", FeedKind.CSV, file.toString(), null, 3, false)),
            TrafficConfig.DEFAULT_MINIMA,
            TrafficConfig.DEFAULT_JITTER_FT,
            TrafficConfig.DEFAULT_LOOK_AHEAD_S,
            ConformanceConfig.DEFAULT,
            AlertConfig.DEFAULT);
    return line.start().agreeOnTerms();
  }

  private static AlertViews.Detail detail(TwoNodes line) {
    return line.north().alerts().alert(1).orElseThrow();
  }

  /** Over the Alps, the first advice for the same pair is to descend to FL290. */
  @GateTest
  @Test
  void adviceDoesNotDescendIntoEverest() throws IOException {
    try (TwoNodes line = startLine(27.7, 86.925)) {
      assertSucceeded(line.north().submit(new TrafficRequest.RunFeed("near", true)));
      line.waitUntil(() -> !line.north().alerts().alerts(false).isEmpty(), "an alert is raised");
      assertThat(detail(line).coordinated())
          .extracting(each -> each.advice() == null ? "" : each.advice().words().toString())
          .hasSize(2)
          .allMatch(words -> words.startsWith("TURN") || words.startsWith("CLIMB"));
    }
  }

  /** Without the keep-out, the first advice is to descend, as the next test shows. */
  @Test
  void adviceAvoidsAKeepOut() throws IOException {
    try (TwoNodes line = startLine()) {
      var below = keepOut(List.of("46.3 N 7 E"), "60 NM", "GND", "FL295");
      assertSucceeded(line.south().submit(new KeepOutRequest.SendKeepOut(below, null)));
      line.waitUntil(
          () -> !line.north().keepOuts().keepOutsInEffect().isEmpty(), "North has the keep-out");
      assertSucceeded(line.north().submit(new TrafficRequest.RunFeed("near", true)));
      line.waitUntil(() -> !line.north().alerts().alerts(false).isEmpty(), "an alert is raised");

      assertThat(detail(line).coordinated())
          .extracting(each -> each.advice() == null ? "" : each.advice().words().toString())
          .hasSize(2)
          .allMatch(words -> words.startsWith("TURN") || words.startsWith("CLIMB"));
    }
  }

  @Test
  void adviceEntersAKeepOutIfNothingElseKeepsSeparation() throws IOException {
    try (TwoNodes line = startLine()) {
      List<String> centre = List.of("46.3 N 7 E");
      List<KeepOutRequest.KeepOutVolume> tunnel =
          List.of(
              keepOut(centre, "60 NM", "GND", "FL295"),
              keepOut(centre, "60 NM", "FL305", "UNL"),
              keepOut(List.of("45.5 N 6.7 E", "47 N 6.7 E"), "11 NM", "GND", "UNL"),
              keepOut(List.of("45.5 N 7.3 E", "47 N 7.3 E"), "11 NM", "GND", "UNL"));
      tunnel.forEach(
          each -> assertSucceeded(line.north().submit(new KeepOutRequest.SendKeepOut(each, null))));
      line.waitUntil(
          () -> line.north().keepOuts().keepOutsInEffect().size() == 4, "all are in effect");
      assertSucceeded(line.north().submit(new TrafficRequest.RunFeed("near", true)));
      line.waitUntil(() -> !line.north().alerts().alerts(false).isEmpty(), "an alert is raised");

      assertThat(detail(line).coordinated())
          .hasSize(2)
          .allSatisfy(each -> {
            AlertViews.Advice advice = Objects.requireNonNull(each.advice());
            assertThat(advice.effect()).isEqualTo(AdviceEffect.SOLVES);
            assertThat(advice.notices()).containsExactly("north KEEP OUT");
          });
    }
  }

  private static KeepOutRequest.KeepOutVolume keepOut(
      List<String> points, String radius, String floor, String ceiling) {
    return new KeepOutRequest.KeepOutVolume(points, radius, floor, ceiling, null, null, null);
  }

  @Test
  void warningStatesOurAdviceAndAReversalSoundsAgain() throws IOException {
    try (TwoNodes line = startLine()) {
      assertSucceeded(line.north().submit(line.circleNotice("40 N 7 E", "5 NM", 29_500, 1)));
      line.waitUntil(
          () -> !line.north().notices().notices(false).isEmpty(), "the flight is recorded");
      String notice = line.north().notices().notices(false).getFirst().entity();
      assertSucceeded(
          line.north().submit(new TrafficRequest.FlownBy(notice, "NORTH1", null, null, null)));
      assertSucceeded(line.north().submit(new TrafficRequest.RunFeed("near", true)));
      line.waitUntil(
          () -> line.north().alerts().alerts(false).stream().anyMatch(each -> each.first().own()),
          "an alert about our aircraft is raised");
      assertThat(detail(line).coordinated())
          .extracting(each -> each.advice() == null ? "" : each.advice().words().toString())
          .satisfiesExactly(
              ours -> assertThat(ours).isEqualTo("DESCEND TO FL290"),
              theirs -> assertThat(theirs).matches("TURN RIGHT \\d+°, TRACK \\d{3} TRUE"));
      line.waitUntil(
          () -> line.north().submit(new AlertRequest.Accept(List.of(1L), "duty", "")).done(),
          "the alert is acknowledged");
      String warning =
          String.valueOf(
              assertSucceeded(line.north().submit(new AlertRequest.Warn(1, "duty", ""))).id());
      line.waitUntil(() -> line.south().messages().message(warning).isPresent(), "South is warned");
      assertThat(line.south().messages().message(warning).orElseThrow().text())
          .containsPattern(
              "for our aircraft \\(the first one\\) at [0-9:]{8}Z: DESCEND TO FL290\\.$");

      // This query does not ask for advice, so the node must review it of its own accord.
      line.waitUntil(
          () -> line.north().alerts().alerts(true).getFirst().life().alarm() != AlertAlarm.ACCEPTED,
          "the alert sounds again");
      AlertViews.Detail changed = detail(line);
      assertThat(changed.alert().state().name()).isEqualTo("PREDICTED");
      assertThat(String.valueOf(changed.coordinated().getFirst().withdrawn()))
          .isEqualTo("DESCEND TO FL290");
    }
  }
}
