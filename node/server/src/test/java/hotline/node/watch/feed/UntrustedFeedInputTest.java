package hotline.node.watch.feed;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import hotline.api.view.traffic.FeedKind;
import hotline.api.view.traffic.FeedState;
import hotline.node.config.FeedConfig;
import hotline.testkit.GateTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/**
 * Tests surveillance feeds with endless streams, compression bombs and floods of reports. A feed
 * must use bounded memory, count the invalid input, and still read valid input.
 */
class UntrustedFeedInputTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final byte[] MEBIBYTE_OF_ZEROS = new byte[1 << 20];

  @GateTest
  @Test
  void overlongLineIsDiscardedAndNextLineIsRead() throws IOException {
    try (ServerSocket receiver = new ServerSocket(0, 1, LOOPBACK);
        FeedFixture feeds =
            new FeedFixture(loopbackFeedConfig(FeedKind.SBS, receiver.getLocalPort(), ""));
        Socket socket = receiver.accept();
        OutputStream out = socket.getOutputStream()) {
      for (int i = 0; i < 32; i++) {
        out.write(MEBIBYTE_OF_ZEROS);
      }
      out.write(
          "\nMSG,3,,,4B1805,,,,,,,37975,,,46.9,7.1,,,0,0,0,0\n"
              .getBytes(StandardCharsets.US_ASCII));
      feeds.waitUntil(() -> feeds.feedView("f").reports() == 1, "the next line is read");
      assertThat(feeds.rejectCount("f", "TOO_LONG")).isEqualTo(1);
    }
  }

  @GateTest
  @Test
  void compressedOrEndlessBodyIsRejected() throws IOException {
    byte[] compressed = compressionBomb();
    AtomicReference<HttpHandler> handler =
        new AtomicReference<>(exchange -> {
          exchange.getResponseHeaders().add("Content-Encoding", "gzip");
          exchange.sendResponseHeaders(200, compressed.length);
          exchange.getResponseBody().write(compressed);
          exchange.close();
        });
    HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 4);
    server.createContext("/", exchange -> handler.get().handle(exchange));
    server.start();
    try (FeedFixture feeds =
        new FeedFixture(
            loopbackFeedConfig(FeedKind.AIRCRAFT_JSON, server.getAddress().getPort(), "http://"))) {
      feeds.waitUntil(
          () -> feeds.rejectCount("f", "MALFORMED") > 0,
          "the compressed body is rejected as malformed");
      handler.set(UntrustedFeedInputTest::sendEndlessBody);
      feeds.waitUntil(
          () -> feeds.rejectCount("f", "TOO_LONG") > 0, "the endless body is rejected as too long");
    } finally {
      server.stop(0);
    }
  }

  /**
   * Returns gzip data that expands about a thousandfold, to twice the maximum size of an HTTP
   * response that a feed accepts.
   */
  private static byte[] compressionBomb() throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(body)) {
      for (int i = 0; i < 16; i++) {
        gzip.write(MEBIBYTE_OF_ZEROS);
      }
    }
    return body.toByteArray();
  }

  /**
   * Sends an HTTP response whose body consists of zeros, until the client closes the connection.
   */
  private static void sendEndlessBody(HttpExchange exchange) throws IOException {
    exchange.sendResponseHeaders(200, 0);
    while (true) {
      exchange.getResponseBody().write(MEBIBYTE_OF_ZEROS);
    }
  }

  @Test
  void floodOfFakeAircraftDropsTheOldestReports() throws IOException {
    int port;
    try (DatagramSocket probe = new DatagramSocket(0, LOOPBACK)) {
      port = probe.getLocalPort();
    }
    // The datagram is an ASTERIX CAT062 block of 9,000 tracks, each of which has only a time and a
    // track number.
    byte[] block = HexFormat.of().parseHex("3ef61b" + "11080000800001".repeat(9_000));
    try (FeedFixture feeds = new FeedFixture(loopbackFeedConfig(FeedKind.CAT062, port, ""));
        DatagramSocket senderSocket = new DatagramSocket()) {
      feeds.waitUntil(
          () -> feeds.feedView("f").state() == FeedState.RUNNING, "the feed is listening");
      DatagramPacket flood = new DatagramPacket(block, block.length, LOOPBACK, port);
      feeds.waitUntil(
          () -> {
            sendDatagram(senderSocket, flood);
            return feeds.feedView("f").dropped() > 0;
          },
          "the queue overflows");
      assertThat(feeds.reportsReceivedFrom("f"))
          .hasSizeLessThanOrEqualTo(FeedQueue.QUEUED_REPORTS_MAX);
    }
  }

  private static void sendDatagram(DatagramSocket senderSocket, DatagramPacket packet) {
    try {
      senderSocket.send(packet);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static FeedConfig loopbackFeedConfig(FeedKind kind, int port, String scheme) {
    return FeedFixture.feedConfig("f", kind, scheme + "127.0.0.1:" + port);
  }
}
