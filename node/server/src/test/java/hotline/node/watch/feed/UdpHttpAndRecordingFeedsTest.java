package hotline.node.watch.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import hotline.api.view.traffic.FeedKind;
import hotline.api.view.traffic.FeedState;
import hotline.node.config.FeedConfig;
import hotline.node.config.NodeConfigFile;
import hotline.testkit.GateTest;
import hotline.traffic.pcap.Capture;
import hotline.traffic.report.TargetReport;
import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests surveillance feeds that read UDP datagrams, poll a JSON file over HTTP, or replay a
 * recording.
 */
@GateTest
class UdpHttpAndRecordingFeedsTest {
  @TempDir private Path folder;

  static byte[] readSample(String resourceName) throws IOException {
    try (InputStream in =
        Objects.requireNonNull(
            UdpHttpAndRecordingFeedsTest.class.getResourceAsStream(
                "/hotline/traffic/" + resourceName))) {
      return in.readAllBytes();
    }
  }

  private static int findFreeUdpPort() throws IOException {
    try (DatagramSocket probe = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      return probe.getLocalPort();
    }
  }

  @Test
  void datagramsOfConfiguredAsterixCategoryAreReadAndOthersAreCountedAsRejected()
      throws IOException {
    int port = findFreeUdpPort();
    List<Capture.Datagram> tracks = Capture.read(readSample("swiss_10min_cat062.pcap")).datagrams();
    byte[] other =
        Capture.read(readSample("swiss_10min_cat021.pcap")).datagrams().getFirst().payload();
    try (FeedFixture fixture =
            new FeedFixture(FeedFixture.feedConfig("radar", FeedKind.CAT062, "127.0.0.1:" + port));
        DatagramSocket sender = new DatagramSocket()) {
      fixture.waitUntil(
          () -> fixture.feedView("radar").state() == FeedState.RUNNING, "the feed is listening");
      InetSocketAddress target = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
      for (byte[] each :
          List.of(new byte[0], new byte[] {62, 0}, other, tracks.getFirst().payload())) {
        sender.send(new DatagramPacket(each, each.length, target));
      }
      fixture.waitUntil(() -> fixture.feedView("radar").reports() > 0, "the tracks arrive");
      assertThat(fixture.rejectCount("radar", "OTHER_CATEGORY")).isEqualTo(1);
      assertThat(fixture.rejectCount("radar", "BAD_LENGTH")).isEqualTo(1);
      assertThat(fixture.reportsReceivedFrom("radar")).allMatch(each -> each.place() != null);
    }
  }

  @Test
  void feedJoinsMulticastGroup() throws IOException {
    NetworkInterface loopback = NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress());
    int port = findFreeUdpPort();
    byte[] tracks =
        Capture.read(readSample("swiss_10min_cat021.pcap")).datagrams().getFirst().payload();
    FeedConfig config =
        new FeedConfig("adsb", FeedKind.CAT021, "239.192.7.7:" + port, loopback.getName(), 1, true);
    try (FeedFixture fixture = new FeedFixture(config);
        MulticastSocket sender = new MulticastSocket()) {
      sender.setNetworkInterface(loopback);
      sender.setTimeToLive(0);
      fixture.waitUntil(
          () -> fixture.feedView("adsb").state() == FeedState.RUNNING, "the feed is listening");
      InetSocketAddress target = new InetSocketAddress("239.192.7.7", port);
      fixture.waitUntil(
          () -> {
            try {
              sender.send(new DatagramPacket(tracks, tracks.length, target));
            } catch (IOException e) {
              throw new AssertionError(e);
            }
            return fixture.feedView("adsb").reports() > 0;
          },
          "a datagram sent to the group arrives");
    }
  }

  @Test
  void httpFileIsPolledRepeatedly() throws IOException {
    AtomicReference<byte[]> body =
        new AtomicReference<>("no json".getBytes(StandardCharsets.UTF_8));
    AtomicReference<Integer> status = new AtomicReference<>(200);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 4);
    server.createContext(
        "/data/aircraft.json",
        exchange -> {
          byte[] bytes = body.get();
          exchange.getResponseHeaders().add("Location", "http://127.0.0.1:1/");
          exchange.sendResponseHeaders(status.get(), bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
    server.start();
    String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/data/aircraft.json";
    try (FeedFixture fixture =
        new FeedFixture(FeedFixture.feedConfig("roof", FeedKind.AIRCRAFT_JSON, url))) {
      fixture.waitUntil(
          () -> fixture.rejectCount("roof", "MALFORMED") > 0, "invalid JSON is counted");
      body.set(
          "{\"aircraft\":[{\"hex\":\"4b1805\",\"lat\":46.9,\"lon\":7.1,\"seen\":0.1,\"seen_pos\":0.2}]}"
              .getBytes(StandardCharsets.UTF_8));
      fixture.waitUntil(
          () -> fixture.reportsReceivedFrom("roof").size() > 1, "each poll reports the aircraft");
      assertThat(fixture.reportsReceivedFrom("roof").getFirst().aircraft()).isEqualTo("4b1805");
      // Polling an unchanged file gives no new information, so the repeated reports retain their
      // original timestamp.
      assertThat(fixture.reportsReceivedFrom("roof"))
          .extracting(TargetReport::timeUs)
          .containsOnly(fixture.reportsReceivedFrom("roof").getFirst().timeUs());
      status.set(302);
      fixture.waitUntil(
          () ->
              String.valueOf(fixture.feedView("roof").trouble())
                  .contains("answered with HTTP status 302 instead of 200."),
          "no redirect is followed");
    } finally {
      server.stop(0);
    }
  }

  /**
   * Checks that a poll times out if the server stops sending in the middle of the response body.
   * The HTTP client's own timeout covers only the response headers.
   */
  @Test
  void requestTimesOutWhenServerStallsInTheBody() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 4);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 1_000);
          exchange.getResponseBody().write('{');
          exchange.getResponseBody().flush();
        });
    server.start();
    String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/aircraft.json";
    try (FeedFixture fixture =
        new FeedFixture(FeedFixture.feedConfig("roof", FeedKind.AIRCRAFT_JSON, url))) {
      fixture.waitUntil(
          () -> String.valueOf(fixture.feedView("roof").trouble()).contains("no answer within 5 s"),
          "the request times out");
    } finally {
      server.stop(0);
    }
  }

  @Test
  void recordingIsReplayedInOrderWithCurrentTimestamps() throws IOException {
    Path file = folder.resolve("flight.csv");
    Files.writeString(
        file,
        """
        time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,vertical_rate_fpm
        1000,4b1805,SWR1,46.9,7.1,38000,450,90,0
        1000,4b1806,SWR2,46.9,7.2,38000,450,90,0
        broken
        1010,4b1805,SWR1,46.9,7.2,38000,450,90,0
        90000,4b1805,SWR1,46.9,7.2,38000,450,90,0
        """);
    FeedConfig config =
        new FeedConfig(
            "old", FeedKind.CSV, file.toString(), null, FeedConfig.REPLAY_SPEED_MAX, false);
    try (FeedFixture fixture = new FeedFixture(config)) {
      assertThat(fixture.feedView("old").state()).isEqualTo(FeedState.STOPPED);
      long before = fixture.feeds.nowUs();
      fixture.feeds.setFeedRunning("old", true);
      fixture.waitUntil(
          () -> fixture.reportsReceivedFrom("old").size() == 3,
          "the rows before the gap are replayed");
      List<TargetReport> reports = fixture.reportsReceivedFrom("old");
      assertThat(reports.getFirst().timeUs()).isBetween(before, fixture.feeds.nowUs());
      assertThat(reports.get(1).timeUs()).isEqualTo(reports.getFirst().timeUs());
      assertThat(reports.get(2).timeUs() - reports.getFirst().timeUs()).isEqualTo(10_000_000);
      assertThat(fixture.rejectCount("old", "MALFORMED")).isEqualTo(1);
    }
  }

  /**
   * Checks that a CSV recording can be read as a spreadsheet exports it: with a byte order mark,
   * semicolons as separators, and reordered and extra columns.
   */
  @Test
  void recordingColumnsAreFoundByName() throws IOException {
    Path file = folder.resolve("saved.csv");
    Files.writeString(
        file,
        String.join(
            "\r\n",
            "\uFEFFicao24;time_s;note;lat_deg;lon_deg;baro_alt_ft;squawk;on_ground",
            "4B1805;1000;\"1\";46.9;7.1;38000;1054;FALSE",
            ";;;;;;;",
            ""));
    FeedConfig config = FeedFixture.feedConfig("old", FeedKind.CSV, file.toString());
    try (FeedFixture fixture = new FeedFixture(config)) {
      fixture.waitUntil(
          () -> fixture.feedView("old").state() == FeedState.ENDED, "the replay has ended");
      assertThat(fixture.feedView("old").rejects()).isEmpty();
      TargetReport report = fixture.reportsReceivedFrom("old").getFirst();
      assertThat(report.aircraft()).isEqualTo("4b1805");
      assertThat(report.squawk()).isEqualTo("1054");
      assertThat(report.onGround()).isFalse();
    }
  }

  @Test
  void truncatedPacketCaptureIsReplayedUpToTruncation() throws IOException {
    Path file = folder.resolve("cut.pcap");
    byte[] capture = readSample("swiss_10min_cat062.pcap");
    Files.write(file, java.util.Arrays.copyOf(capture, 3_000));
    FeedConfig config = new FeedConfig("old", FeedKind.PCAP, file.toString(), null, 20, true);
    try (FeedFixture fixture = new FeedFixture(config)) {
      fixture.waitUntil(
          () -> fixture.feedView("old").state() == FeedState.ENDED, "the replay has ended");
      assertThat(fixture.reportsReceivedFrom("old")).isNotEmpty();
      assertThat(fixture.rejectCount("old", "BROKEN_OFF")).isEqualTo(1);
    }
  }

  @Test
  void invalidFeedSettingsAreRejected() {
    assertThatThrownBy(() -> FeedFixture.feedConfig("t", FeedKind.SBS, "tower"))
        .hasMessage("feeds: t: at: expected host:port, but found: tower");
    assertThatThrownBy(
            () -> FeedFixture.feedConfig("t", FeedKind.AIRCRAFT_JSON, "file:///etc/passwd"))
        .hasMessageContaining("not an http://");
    assertThatThrownBy(() -> new FeedConfig("t", FeedKind.SBS, "a:1", null, 2, true))
        .hasMessageContaining("only for a recording");
    assertThatThrownBy(() ->
            NodeConfigFile.parse("party='a'\nfeeds.t={kind='adsb',at='a:1'}")
                .toNodeConfig(Path.of("x")))
        .hasMessageContaining(
            "sbs, beast, cat062, cat021, aircraft-json, csv, pcap, tak or recording");
  }

  @Test
  void utf16RecordingIsReadAndInvalidRecordingRaisesAWarning() throws IOException {
    String text = new String(readSample("feeds/csv_14_decimals.csv"), StandardCharsets.UTF_8);
    Path good = Files.writeString(folder.resolve("good.csv"), text, StandardCharsets.UTF_16);
    Path bad = Files.writeString(folder.resolve("bad.csv"), text.replace("35000", "high"));
    try (FeedFixture fixture =
        new FeedFixture(
            new FeedConfig("good", FeedKind.CSV, good.toString(), null, 20, true),
            FeedFixture.feedConfig("bad", FeedKind.CSV, bad.toString()))) {
      fixture.waitUntil(
          () ->
              fixture.feeds.feedStatusViews().stream()
                  .allMatch(each -> each.state() == FeedState.ENDED),
          "both replays have ended");
      assertThat(fixture.reportsReceivedFrom("good")).hasSize(8);
      assertThat(fixture.feedView("good").trouble()).isNull();
      assertThat(fixture.feedView("bad").trouble()).contains("bad.csv, line 2: Column baro_alt_ft");
    }
  }
}
