package hotline.node.watch.feed;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.Views;
import hotline.api.view.traffic.FeedKind;
import hotline.api.view.traffic.FeedState;
import hotline.connectors.spi.TrackRelay;
import hotline.node.base.Micros;
import hotline.node.base.StepThreads;
import hotline.node.base.Warnings;
import hotline.node.config.ConformanceConfig;
import hotline.node.config.FeedConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.scenario.Waiting;
import hotline.testkit.GateTest;
import hotline.text.Sentence;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Tests how a surveillance feed handles a receiver that sends nothing, a jump of the system clock,
 * and a reload of the configuration. The tests use a real socket and a simulated clock.
 */
class FeedFaultsTest {
  private static final String SBS_REPORT_LINE = "MSG,3,,,4B1805,,,,,,,37975,,,46.9,7.1,,,0,0,0,0\n";

  private final StepThreads threads = new StepThreads(Instant.parse("2026-11-23T10:00:00Z"));
  private final AtomicLong clockOffsetSeconds = new AtomicLong();
  private final InstantSource clock = () -> threads.instant().plusSeconds(clockOffsetSeconds.get());
  private final Warnings warnings = new Warnings(clock, () -> {});

  private LiveTraffic startTraffic(FakeReceiver receiver, boolean autoStart) {
    LiveTraffic traffic =
        new LiveTraffic(FeedFixture.newFeeds(clock, threads), clock, threads, warnings, () -> {});
    traffic.configure(configOf(receiver, autoStart));
    return traffic;
  }

  private static TrafficConfig configOf(FakeReceiver receiver, boolean autoStart) {
    return new TrafficConfig(
        List.of(new FeedConfig("tower", FeedKind.SBS, receiver.address(), null, 1, autoStart)),
        TrafficConfig.DEFAULT_MINIMA,
        TrafficConfig.DEFAULT_JITTER_FT,
        TrafficConfig.DEFAULT_LOOK_AHEAD_S,
        ConformanceConfig.DEFAULT);
  }

  private static FeedState firstFeedState(LiveTraffic traffic) {
    return traffic.feeds().feedStatusViews().getFirst().state();
  }

  private static void awaitFeedState(LiveTraffic traffic, FeedState state) {
    Waiting.until(
        () -> firstFeedState(traffic) == state, "" + state, Duration.ofSeconds(20), Map.of());
  }

  private void sendReportAndWait(Socket connection, LiveTraffic traffic) throws IOException {
    long before = traffic.feeds().feedStatusViews().getFirst().reports();
    FakeReceiver.sendText(connection, SBS_REPORT_LINE);
    Waiting.until(
        () -> traffic.feeds().feedStatusViews().getFirst().reports() > before,
        "the report arrives",
        Duration.ofSeconds(20),
        Map.of());
    threads.advance(Duration.ofSeconds(1));
  }

  @GateTest
  @Test
  void feedWarningSurvivesReconnectionAndAlarmsOnlyIfFeedHasReportedAircraft() throws IOException {
    try (FakeReceiver receiver = new FakeReceiver();
        LiveTraffic traffic = startTraffic(receiver, true)) {
      try (Socket _ = receiver.acceptConnection()) {
        awaitFeedState(traffic, FeedState.RUNNING);
        threads.advance(Duration.ofSeconds(62));
        assertThat(warnings.activeWarnings())
            .extracting(Views.Trouble::code)
            .containsExactly("feed-tower");
        assertThat(warnings.activeWarnings()).noneMatch(Views.Trouble::alarm);
      }
      Instant since = warnings.activeWarnings().getFirst().since();
      try (Socket second = receiver.acceptConnection()) {
        awaitFeedState(traffic, FeedState.RUNNING);
        threads.advance(Duration.ofSeconds(5));
        assertThat(warnings.activeWarnings())
            .extracting(Views.Trouble::since)
            .containsExactly(since);

        sendReportAndWait(second, traffic);
        assertThat(warnings.activeWarnings()).isEmpty();

        threads.advance(Duration.ofSeconds(62));
        assertThat(warnings.activeWarnings())
            .extracting(Views.Trouble::alarm)
            .containsExactly(true);
      }
    }
  }

  @Test
  void sourceThatCannotBeOpenedSoundsAfterItsTimeToStartUntilItWorks() {
    List<FeedDriver.Session> sessions = new ArrayList<>();
    var feeds = new Feeds(clock, threads, sessions::add, _ -> new TrackRelay());
    try (var traffic = new LiveTraffic(feeds, clock, threads, warnings, () -> {})) {
      var feed = new FeedConfig("tower", FeedKind.SBS, "127.0.0.1:9", null, 1, true);
      traffic.configure(
          new TrafficConfig(List.of(feed), null, 200, 120, ConformanceConfig.DEFAULT));
      FeedDriver.Session session = sessions.getFirst();
      Sentence refused = Sentence.of("feed.trouble.connect");

      session.onFailure(refused);
      threads.advance(Duration.ofSeconds(7));
      assertThat(warnings.activeWarnings()).singleElement().matches(each -> !each.alarm());

      // A proxy accepts the connection, and closes it because its receiver is down.
      session.onOpened();
      session.onFailure(refused);
      threads.advance(Duration.ofSeconds(1));
      assertThat(warnings.activeWarnings()).singleElement().matches(Views.Trouble::alarm);

      session.onOpened();
      session.onBytesReceived(SBS_REPORT_LINE.getBytes(StandardCharsets.US_ASCII));
      threads.advance(Duration.ofSeconds(1));
      assertThat(warnings.activeWarnings()).isEmpty();
    }
  }

  @Test
  void droppedAircraftRaisesASilentWarningWhileItLasts() throws IOException {
    try (FakeReceiver receiver = new FakeReceiver();
        LiveTraffic traffic = startTraffic(receiver, true);
        Socket connection = receiver.acceptConnection()) {
      for (int i = 0; i < 80; i++) {
        FakeReceiver.sendText(connection, "STA,\n".repeat(100));
        if (i < 15) {
          FakeReceiver.sendText(connection, "MSG,3,,,A1B2,,,,,,,9000,,,north,east,,,0,0,0,0\n");
        }
        sendReportAndWait(connection, traffic);
        if (i == 15) {
          assertThat(warnings.activeWarnings())
              .singleElement()
              .matches(each -> !each.alarm() && each.code().equals("aircraft-dropped-tower"))
              .matches(each -> each.sentence().toString().contains("00a1b2 (malformed)"));
        }
      }
      assertThat(warnings.activeWarnings()).isEmpty();
    }
  }

  @Test
  void trafficTimeFollowsAStepOfTheClockInEitherDirection() throws IOException {
    try (FakeReceiver receiver = new FakeReceiver();
        LiveTraffic traffic = startTraffic(receiver, true);
        Socket connection = receiver.acceptConnection()) {
      sendReportAndWait(connection, traffic);
      for (long seconds : new long[] {1_200, -3_600}) {
        clockOffsetSeconds.set(seconds);
        threads.advance(Duration.ofSeconds(1));
        assertThat(warnings.activeWarnings())
            .extracting(Views.Trouble::code)
            .containsExactly("traffic-clock");

        sendReportAndWait(connection, traffic);
        long nowUs = Micros.fromInstant(clock.instant());
        assertThat(traffic.picture().utcUs()).isBetween(nowUs - 1_000_000, nowUs);
        assertThat(traffic.picture().tracks()).hasSize(1);

        threads.advance(Duration.ofSeconds(40));
        sendReportAndWait(connection, traffic);
        threads.advance(Duration.ofSeconds(20));
        assertThat(warnings.activeWarnings()).isEmpty();
      }
    }
  }

  @Test
  void manualStartOrStopOfFeedSurvivesReload() throws IOException {
    for (boolean autoStart : new boolean[] {false, true}) {

      try (FakeReceiver receiver = new FakeReceiver()) {
        try (LiveTraffic traffic = startTraffic(receiver, autoStart)) {
          assertThat(firstFeedState(traffic) == FeedState.STOPPED).isEqualTo(!autoStart);
          assertThat(traffic.feeds().setFeedRunning("tower", !autoStart).done()).isTrue();
          traffic.configure(configOf(receiver, autoStart));
          assertThat(firstFeedState(traffic) == FeedState.STOPPED).isEqualTo(autoStart);
        }
      }
    }
  }
}
