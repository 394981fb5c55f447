package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.query.Past;
import hotline.api.request.AlertRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.traffic.AlertAlarm;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.FeedKind;
import hotline.api.view.traffic.TrafficViews;
import hotline.api.view.traffic.TrafficWarning;
import hotline.node.config.AlertConfig;
import hotline.node.config.AlertConfig.WarningSender;
import hotline.node.config.ConformanceConfig;
import hotline.node.config.FeedConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a live traffic alert from the feed through to the other party's alarm. */
@GateTest
class AlertTest {
  @TempDir private Path folder;

  /**
   * Starts a line whose feed replays two aircraft flying head-on, 200 ft apart vertically, for the
   * given number of seconds. The replay runs at {@code speed} times real time.
   */
  private TwoNodes startLine(
      AlertConfig alertConfig, int feedDurationS, int speed, String... leadingCsvRows)
      throws IOException {
    StringBuilder rows =
        new StringBuilder(
            "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,"
                + "vertical_rate_fpm\n");
    Stream.of(leadingCsvRows).forEach(rows::append);
    for (int second = 0; second < feedDurationS; second++) {
      double northboundLat = 46 + second * 0.00216;
      double southboundLat = 46.5 - second * 0.00216;
      rows.append(
          String.format(
              Locale.ROOT, "%d,00000a,NORTH1,%.6f,7,30000,466,0,0%n", second, northboundLat));
      rows.append(
          String.format(
              Locale.ROOT, "%d,00000b,SOUTH1,%.6f,7,30200,466,180,0%n", second, southboundLat));
    }
    Path file = Files.writeString(folder.resolve("near.csv"), rows);
    FeedConfig feed = new FeedConfig("near", FeedKind.CSV, file.toString(), null, speed, false);
    TwoNodes line = new TwoNodes(folder);
    line.northTrafficConfig =
        new TrafficConfig(
            List.of(feed),
            TrafficConfig.DEFAULT_MINIMA,
            TrafficConfig.DEFAULT_JITTER_FT,
            TrafficConfig.DEFAULT_LOOK_AHEAD_S,
            ConformanceConfig.DEFAULT,
            alertConfig);
    return line.start().agreeOnTerms();
  }

  private static Optional<TrafficViews.Alert> findAlert(
      TwoNodes line, Predicate<TrafficViews.Alert> filter) {
    return line.north().alerts().alerts(true).stream().filter(filter).findFirst();
  }

  private static void replayFeedUntilAlertIsRaised(TwoNodes line) {
    assertSucceeded(line.north().submit(new TrafficRequest.RunFeed("near", true)));
    line.waitUntil(() -> !line.north().alerts().alerts(false).isEmpty(), "an alert is raised");
  }

  @Test
  void alertCanBeForwardedAcknowledgedAndMarkedAsNuisanceWithPersistentCounts() throws IOException {
    // This test acts while the encounter lasts, so the feed must leave a busy machine time for it.
    try (TwoNodes line = startLine(AlertConfig.DEFAULT, 240, 4)) {
      assertSucceeded(line.north().submit(line.circleNotice("46.25 N 7 E", "20 NM", 30_500, 1)));
      line.waitUntil(
          () -> !line.north().notices().notices(false).isEmpty(), "the flight is recorded");
      replayFeedUntilAlertIsRaised(line);
      TrafficViews.Alert raised = line.north().alerts().alerts(false).getFirst();
      long alertNumber = raised.number();
      assertThat(alertNumber).isEqualTo(1);
      assertThat(raised.life().alarm()).isEqualTo(AlertAlarm.UNACCEPTED);
      assertClimbAdviceMentionsTheNotice(line, alertNumber);
      line.waitUntil(
          () -> showsAlert(line.north().viewAsOf(Instant.MAX)), "the alert is persisted");

      Reply warningReply =
          assertSucceeded(line.north().submit(new AlertRequest.Warn(alertNumber, "duty", "")));
      String id = String.valueOf(warningReply.id());
      assertThat(line.north().submit(new AlertRequest.Warn(alertNumber, "duty", "")).code())
          .isEqualTo("alert-warned");
      line.waitUntil(
          () -> line.south().messages().alarms().stream().anyMatch(each -> each.id().equals(id)),
          "the alarm sounds at South");
      MessagingViews.Message received = line.south().messages().message(id).orElseThrow();
      assertThat(received.kind()).isEqualTo(MessageKind.WARNING);
      assertThat(TrafficWarning.parse(String.valueOf(received.text())))
          .as("the data of: " + received.text())
          .isPresent();
      assertThat(received.alarm()).isEqualTo(MessageAlarm.UNACCEPTED);
      assertThat(received.text())
          .contains("NM from Zurich", "FL300", "track 360", "FL302", "track 180")
          .contains(". One is at ", " kt. The other is at ", "FL300, track 360, ")
          .doesNotContain("NORTH1", "SOUTH1", "00000a");
      assertThat(received.place()).isNotNull();
      assertSucceeded(line.south().submit(new MessageRequest.Accept(id, "duty", "Jo South")));
      line.waitUntil(
          () -> findAlert(line, each -> each.life().warningAccepted() != null).isPresent(),
          "North knows who acknowledged the warning");
      assertThat(findAlert(line, each -> true).orElseThrow().life().warningAcceptedBy())
          .contains("Jo South");

      line.waitUntil(
          () -> findAlert(line, each -> each.state() == AlertState.CURRENT).isPresent(),
          "separation is lost");
      // The traffic monitor reports the loss of separation slightly before the alert's alarm is
      // updated. An acknowledgement in that interval would apply only to the predicted loss, and
      // the alarm would sound again.
      line.waitUntil(
          () ->
              line.north().alerts().alert(alertNumber).orElseThrow().life().stream()
                  .anyMatch(each -> each.words().toString().equals("separation lost")),
          "the loss of separation is in the alert's history");
      assertSucceeded(
          line.north().submit(new AlertRequest.Accept(List.of(alertNumber), "duty", "Ann North")));
      assertThat(findAlert(line, each -> true).orElseThrow().life().acceptedBy())
          .isEqualTo("Ann North");
      line.waitUntil(
          () -> findAlert(line, each -> each.state() == AlertState.PAST).isPresent(),
          "the alert has ended");
      assertSucceeded(
          line.north().submit(new AlertRequest.Nuisance(alertNumber, true, "duty", "Ann North")));
      assertThat(
              line.north().alerts().alert(alertNumber).orElseThrow().life().stream()
                  .map(each -> each.words().toString()))
          .contains("separation lost", "acknowledged by Ann North", "alert ended")
          .anyMatch(each -> each.startsWith("WARNING acknowledged by "));
      assertThat(line.north().submit(new AlertRequest.Accept(List.of(9L), "duty", "")).code())
          .isEqualTo("alert-unknown");
      line.waitUntil(
          () -> line.north().alerts().alertCounts().nuisance() == 1,
          "the nuisance alert is counted");
      line.stop(NORTH);
      var _ = line.start(NORTH);
      assertReplayStepsReachTheAlert(line);
      AlertViews.Counts counts = line.north().alerts().alertCounts();
      assertThat(List.of(counts.raised(), counts.lost(), counts.nuisance()))
          .containsExactly(1L, 1L, 1L);
      assertThat(counts.lastHour()).isEqualTo(1);
      replayFeedUntilAlertIsRaised(line);
      assertThat(line.north().alerts().alerts(false).getFirst().number()).isEqualTo(2);
    }
  }

  /**
   * The map requests at most 5,000 tracks, but a node may have 120,000. The tracks that are
   * involved in an alert must be among those returned.
   */
  @Test
  void truncatedTrackListRetainsTracksOfAnAlert() throws IOException {
    try (TwoNodes line =
        startLine(AlertConfig.DEFAULT, 80, 20, "0,000001,FAR,40,7,30000,466,0,0\n")) {
      replayFeedUntilAlertIsRaised(line);
      line.waitUntil(
          () -> line.north().traffic().trafficSummary().lost() == 3,
          "all tracks are lost, so only their ids determine the order");
      assertThat(line.north().traffic().tracks(2))
          .extracting(TrafficViews.Track::id)
          .containsExactly("00000a", "00000b");
    }
  }

  private static boolean showsAlert(Past historicalView) {
    Past.Traffic traffic = historicalView.replay().traffic();
    return traffic != null && traffic.alerts().size() == 1 && traffic.tracks().size() == 2;
  }

  private static List<Past> historicalViewsAtEachReplayStep(LineApi node) {
    return Stream.iterate(
            Optional.of(Instant.EPOCH),
            Optional::isPresent,
            at -> at.map(node::viewAsOf).map(historicalView -> historicalView.replay().next()))
        .limit(100)
        .map(at -> node.viewAsOf(at.orElseThrow()))
        .toList();
  }

  private static void assertReplayStepsReachTheAlert(TwoNodes line) {
    line.waitUntil(
        () ->
            historicalViewsAtEachReplayStep(line.north()).stream().anyMatch(AlertTest::showsAlert),
        "the replay shows the alert");
    List<Past> steps = historicalViewsAtEachReplayStep(line.north());
    assertThat(steps.getFirst().replay().traffic()).isNull();
    assertThat(steps.get(1).entries()).isPositive();
    assertThat(steps.get(1).replay().previous()).isNull();
    assertThat(steps.get(2).replay().previous()).isEqualTo(steps.get(1).at());
    assertThat(historicalViewsAtEachReplayStep(line.south()))
        .allMatch(historicalView -> historicalView.replay().traffic() == null);
  }

  private static void assertClimbAdviceMentionsTheNotice(TwoNodes line, long alertNumber) {
    AtomicReference<AlertViews.Detail> latest = new AtomicReference<>();
    line.waitUntil(
        () -> {
          latest.set(line.north().alerts().alert(alertNumber).orElseThrow());
          return latest.get().advice().stream()
              .anyMatch(each ->
                  each.words().toString().startsWith("CLIMB TO FL31") && !each.notices().isEmpty());
        },
        "the advice mentions the notice above");
    AlertViews.Detail detail = latest.get();
    assertThat(detail.advice().getLast().solvesWithoutSideEffects()).isFalse();
    assertThat(detail.approach()).isNotNull();
    assertThat(detail.firstPlace()).contains("from Zurich");
  }

  @Test
  @LongTest
  void endedAlertRemainsListedUntilAcknowledged() throws IOException {
    try (TwoNodes line = startLine(AlertConfig.DEFAULT, 100, 20)) {
      replayFeedUntilAlertIsRaised(line);
      line.waitUntil(
          () -> findAlert(line, each -> each.state() == AlertState.PAST).isPresent(),
          "the alert has ended");
      TrafficViews.Alert historicalView = line.north().alerts().alerts(false).getFirst();
      assertThat(historicalView.life().alarm()).isEqualTo(AlertAlarm.RETURNED);
      assertSucceeded(
          line.north()
              .submit(new AlertRequest.Accept(List.of(historicalView.number()), "duty", "")));
      assertThat(line.north().alerts().alerts(false)).isEmpty();
      assertThat(line.south().messages().alarms()).isEmpty();
    }
  }

  @Test
  void automaticWarningIsSentOnce() throws IOException {
    try (TwoNodes line =
        startLine(
            new AlertConfig(
                WarningSender.AUTOMATIC,
                true,
                AlertConfig.AdviceSwitch.ON,
                AlertConfig.SoundChoice.THREATS),
            240,
            20)) {
      replayFeedUntilAlertIsRaised(line);
      line.waitUntil(
          () -> !line.south().messages().alarms().isEmpty(), "the alarm sounds at South");
      assertThat(line.south().messages().alarms().getFirst().text()).contains("NORTH1", "SOUTH1");
      line.waitUntil(
          () -> findAlert(line, each -> each.state() == AlertState.PAST).isPresent(),
          "the alert has ended");
      assertThat(line.south().messages().messages(10)).hasSize(1);
      assertThat(line.north().alerts().alerts(true).getFirst().life().warnedBy())
          .contains("by itself");
    }
  }
}
