package hotline.node.watch.feed;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.FeedKind;
import hotline.api.view.traffic.FeedState;
import hotline.node.config.FeedConfig;
import hotline.node.scenario.Waiting;
import hotline.testkit.RealTime;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Tests the warnings that a surveillance feed raises when it receives no reports, or reports
 * without heights or positions.
 */
@RealTime
class FeedTest {
  private static final long MINUTE_US = 60_000_000;
  private static final Place AIRCRAFT_POSITION = new Place(47_000_000_000L, 8_000_000_000L);

  private final AtomicLong nowUs = new AtomicLong(1_700_000_000_000_000L);
  private final FeedQueue queue = new FeedQueue(nowUs::get);

  private Feed startUdpFeed() {
    FeedConfig config = FeedFixture.feedConfig("radar", FeedKind.CAT062, "127.0.0.1:0");
    UdpSource source = new UdpSource(config.endpoint(), null, 62);
    Feed feed = new Feed(config, () -> source, queue);
    feed.start(Instant.EPOCH);
    Waiting.until(
        () -> feed.toView(nowUs.get()).state() == FeedState.RUNNING,
        "the feed is listening",
        Duration.ofSeconds(60),
        Map.of());
    return feed;
  }

  private TargetReport.Builder reportBuilder() {
    return new TargetReport.Builder(nowUs.get()).aircraft(1);
  }

  /**
   * Checks that a feed warns after a minute without reports. This is the only sign that the link to
   * a radar has been cut, because UDP has no connection that could be closed.
   */
  @Test
  void warnsOfAFeedThatIsSilentForAMinute() {
    try (Feed feed = startUdpFeed()) {
      assertThat(feed.toView(nowUs.addAndGet(MINUTE_US)).trouble()).isNull();
      assertThat(feed.toView(nowUs.addAndGet(1)).trouble())
          .hasToString("No aircraft was reported for a minute. Check the receiver.");
      queue.add(reportBuilder().place(AIRCRAFT_POSITION).pressureFt(35_000).build());
      assertThat(feed.toView(nowUs.addAndGet(MINUTE_US)).trouble()).isNull();
      assertThat(feed.toView(nowUs.addAndGet(1)).trouble()).isNotNull();
    }
  }

  /**
   * Checks that a feed warns after a minute of reports without a usable height or without a
   * position. Positions go missing, for example, when a receiver loses its multilateration server.
   */
  @Test
  void warnsOfAFeedWithoutHeightsOrPositions() {
    try (Feed feed = startUdpFeed()) {
      nowUs.addAndGet(MINUTE_US);
      queue.add(reportBuilder().place(AIRCRAFT_POSITION).build());
      assertThat(feed.toView(nowUs.get()).trouble()).isNull();
      nowUs.addAndGet(1);
      queue.add(reportBuilder().place(AIRCRAFT_POSITION).pressureFt(-9_999).build());
      assertThat(String.valueOf(feed.toView(nowUs.get()).trouble())).contains("NOT checked");
      queue.add(reportBuilder().geometricFt(35_200).build());
      assertThat(feed.toView(nowUs.get()).trouble()).isNull();
      nowUs.addAndGet(MINUTE_US + 1);
      queue.add(reportBuilder().pressureFt(35_000).build());
      assertThat(String.valueOf(feed.toView(nowUs.get()).trouble())).contains("NOT checked");
    }
  }
}
