package hotline.node.watch.feed;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.FeedKind;
import hotline.api.view.traffic.FeedState;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.traffic.report.TargetReport;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Tests surveillance feeds that read from TCP, using fake receivers on the loopback interface that
 * send fragmented, invalid or excessive data.
 */
class StreamFeedsTest {
  private static String sbsLine(int icaoAddress) {
    return String.format(
        Locale.ROOT,
        "MSG,3,1,1,%06X,1,2026/11/23,10:00:00.000,2026/11/23,10:00:00.000,,38000,,,46.91,7.12,,,0,0,0,0",
        icaoAddress);
  }

  @Test
  void linesAreReassembledFromFragments() throws IOException {
    try (FakeReceiver tower = new FakeReceiver();
        FeedFixture fixture =
            new FeedFixture(FeedFixture.feedConfig("tower", FeedKind.SBS, tower.address()));
        Socket connection = tower.acceptConnection()) {
      for (byte each :
          (sbsLine(1) + "\r\n" + sbsLine(2) + "\n").getBytes(StandardCharsets.US_ASCII)) {
        connection.getOutputStream().write(each);
        connection.getOutputStream().flush();
      }
      fixture.waitUntil(
          () -> fixture.reportsReceivedFrom("tower").size() == 2, "both lines are read");
      assertThat(fixture.reportsReceivedFrom("tower"))
          .extracting(TargetReport::aircraft)
          .containsExactly("000001", "000002");
      assertThat(fixture.feedView("tower").state()).isEqualTo(FeedState.RUNNING);
      // The time in the sample lines differs from the node's clock by days, so the feed stamps both
      // reports with their time of receipt.
      assertThat(fixture.feedView("tower").offClock()).isEqualTo(2);
    }
  }

  @GateTest
  @Test
  void partialLineIsDiscardedAndFeedReconnects() throws IOException {
    try (FakeReceiver tower = new FakeReceiver();
        FeedFixture fixture =
            new FeedFixture(FeedFixture.feedConfig("tower", FeedKind.SBS, tower.address()))) {
      try (Socket connection = tower.acceptConnection()) {
        FakeReceiver.sendText(connection, sbsLine(1) + "\n" + sbsLine(2).substring(0, 60));
        fixture.waitUntil(
            () -> fixture.reportsReceivedFrom("tower").size() == 1, "the complete line is read");
      }
      try (Socket reconnection = tower.acceptConnection()) {
        FakeReceiver.sendText(reconnection, sbsLine(3) + "\n");
        fixture.waitUntil(
            () -> fixture.reportsReceivedFrom("tower").size() == 2,
            "a line is read after reconnecting");
        assertThat(fixture.reportsReceivedFrom("tower").getLast().aircraft()).isEqualTo("000003");
        assertThat(fixture.feedView("tower").rejects()).isEmpty();
      }
    }
  }

  @Test
  void garbageIsCountedAndTheLineAfterItIsRead() throws IOException {
    for (long seed : Chance.seeds().limit(5).toArray()) {
      Chance chance = Chance.of(seed);
      try (FakeReceiver tower = new FakeReceiver();
          FeedFixture fixture =
              new FeedFixture(FeedFixture.feedConfig("tower", FeedKind.SBS, tower.address()));
          Socket connection = tower.acceptConnection()) {
        connection.getOutputStream().write(chance.bytes((int) chance.between(1, 100_000)));
        FakeReceiver.sendText(connection, "\n" + sbsLine(7) + "\n");
        fixture.waitUntil(
            () ->
                fixture.reportsReceivedFrom("tower").stream()
                    .anyMatch(each -> "000007".equals(each.aircraft())),
            "seed " + seed + ": the valid line is read");
        assertThat(fixture.feedView("tower").rejects()).isNotEmpty();
      }
    }
  }

  @GateTest
  @Test
  void endlessLineAndFloodDoNotBlockOtherFeeds() throws IOException {
    try (FakeReceiver flood = new FakeReceiver();
        FakeReceiver tower = new FakeReceiver();
        FeedFixture fixture =
            new FeedFixture(
                FeedFixture.feedConfig("flood", FeedKind.SBS, flood.address()),
                FeedFixture.feedConfig("tower", FeedKind.SBS, tower.address()));
        Socket floodConnection = flood.acceptConnection();
        Socket connection = tower.acceptConnection()) {
      var _ = Thread.ofPlatform().daemon().start(() -> sendFlood(floodConnection));
      fixture.waitUntil(() -> fixture.feedView("flood").dropped() > 0, "the queue overflows");
      FakeReceiver.sendText(connection, sbsLine(9) + "\n");
      fixture.waitUntil(
          () -> fixture.feedView("tower").reports() == 1, "the other feed delivers its report");
      assertThat(fixture.reportsReceivedFrom("tower")).hasSize(1);
      assertThat(fixture.reportsReceivedFrom("flood"))
          .hasSizeLessThanOrEqualTo(2 * FeedQueue.QUEUED_REPORTS_MAX);
    }
  }

  private static void sendFlood(Socket connection) {
    byte[] endless = new byte[1 << 16];
    Arrays.fill(endless, (byte) 'M');
    byte[] lines = (sbsLine(5) + "\n").repeat(500).getBytes(StandardCharsets.US_ASCII);
    try (OutputStream out = connection.getOutputStream()) {
      out.write(endless);
      out.write('\n');
      while (true) {
        out.write(lines);
      }
    } catch (IOException e) {
      // The write fails when the test closes the connection, which ends the flood.
    }
  }

  @Test
  void beastFramesProduceReports() throws IOException {
    byte[] sample;
    try (InputStream in =
        Objects.requireNonNull(
            getClass().getResourceAsStream("/hotline/traffic/beast_sample.bin"))) {
      sample = in.readAllBytes();
    }
    try (FakeReceiver receiver = new FakeReceiver();
        FeedFixture fixture =
            new FeedFixture(FeedFixture.feedConfig("roof", FeedKind.BEAST, receiver.address()));
        Socket connection = receiver.acceptConnection()) {
      int cut = sample.length / 2;
      connection.getOutputStream().write(sample, 0, cut);
      connection.getOutputStream().write(new byte[] {0x1a, '3', 0, 0, 0});
      connection.getOutputStream().write(sample, cut, sample.length - cut);
      fixture.waitUntil(
          () -> fixture.feedView("roof").reports() > 100, "the sample's reports arrive");
      fixture.waitUntil(
          () -> fixture.rejectCount("roof", "SKIPPED_BYTES") > 0, "the broken frame is counted");
      assertThat(fixture.reportsReceivedFrom("roof")).anyMatch(each -> each.place() != null);
    }
  }

  @Test
  void stoppedFeedClosesItsConnectionAndCanBeRestarted() throws IOException {
    try (FakeReceiver tower = new FakeReceiver();
        FeedFixture fixture =
            new FeedFixture(FeedFixture.feedConfig("tower", FeedKind.SBS, tower.address()))) {
      try (Socket connection = tower.acceptConnection()) {
        fixture.waitUntil(
            () -> fixture.feedView("tower").state() == FeedState.RUNNING, "the feed is running");
        assertThat(fixture.feeds.setFeedRunning("tower", false).done()).isTrue();
        assertThat(fixture.feedView("tower").state()).isEqualTo(FeedState.STOPPED);
        assertThat(isClosedByPeer(connection)).isTrue();
      }
      assertThat(fixture.feeds.setFeedRunning("tower", true).done()).isTrue();
      try (Socket reconnection = tower.acceptConnection()) {
        FakeReceiver.sendText(reconnection, sbsLine(4) + "\n");
        fixture.waitUntil(
            () -> fixture.reportsReceivedFrom("tower").size() == 1,
            "the restarted feed reads a line");
      }
      assertThat(fixture.feeds.setFeedRunning("nobody", true).code()).isEqualTo("feed-unknown");
    }
  }

  private static boolean isClosedByPeer(Socket connection) throws IOException {
    try {
      return connection.getInputStream().read() < 0;
    } catch (SocketException e) {
      return true;
    }
  }

  @Test
  void refusedConnectionIsReportedAndRetried() throws IOException {
    FakeReceiver closedReceiver = new FakeReceiver();
    String address = closedReceiver.address();
    closedReceiver.close();
    try (FeedFixture fixture =
        new FeedFixture(FeedFixture.feedConfig("tower", FeedKind.SBS, address))) {
      fixture.waitUntil(
          () -> fixture.feedView("tower").state() == FeedState.WAITING,
          "the feed is waiting to reconnect");
      assertThat(fixture.feedView("tower").trouble()).contains("refused");
      assertThat(fixture.feedView("tower").silentMs()).isNull();
    }
  }
}
