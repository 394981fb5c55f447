package hotline.node.tls;

import static hotline.node.tls.TlsNodePair.NORTH;
import static hotline.node.tls.TlsNodePair.SOUTH;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.peer.PeerEndpoints.Call;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests malformed, oversized and stalled requests from an authenticated party to the peer port. The
 * node must answer each request or close its connection, and must keep working.
 */
@Timeout(120)
@GateTest
@RealTime
class PeerPortBadInputTest {
  private static final Chance CHANCE = Chance.of(1);

  @TempDir private Path tempFolder;
  private TlsNodePair line;
  private SSLContext southTlsContext;
  private HttpClient client;

  @BeforeEach
  void setUp() throws Exception {
    line = new TlsNodePair(tempFolder);
    line.start(NORTH);
    southTlsContext =
        TestTlsContexts.withCertificate(
            TestTlsContexts.loadAuthority(line.dataFolder(SOUTH)), SOUTH, -1, 10);
    client =
        HttpClient.newBuilder()
            .sslContext(southTlsContext)
            .version(HttpClient.Version.HTTP_1_1)
            .build();
    line.awaitFirstCheckpoint();
  }

  @AfterEach
  void tearDown() throws IOException {
    client.shutdownNow();
    line.close();
  }

  private URI peerUri(String path) {
    return line.peerUri(NORTH).resolve("/peer/v1/" + path);
  }

  private int postAndGetStatus(String path, byte[] body) throws IOException, InterruptedException {
    return client
        .send(
            HttpRequest.newBuilder(peerUri(path)).POST(BodyPublishers.ofByteArray(body)).build(),
            HttpResponse.BodyHandlers.ofString())
        .statusCode();
  }

  private void assertStillServing() throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(peerUri("record/checkpoint")).build();
    assertThat(client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
        .isEqualTo(200);
  }

  @Test
  void randomBodiesOfAnyLengthAreRefusedByEveryCall() throws Exception {
    for (Call call : Call.values()) {
      for (int length : new int[] {0, 1, 200, call.bodyBytesMax()}) {
        int status = postAndGetStatus(call.path(), CHANCE.bytes(length));
        assertThat(status).as(call + " " + length).isBetween(400, 499);
      }
    }
    for (String path : List.of("urgent/x", "record", "outcomes/tile", "record/tile/0/zzz")) {
      assertThat(postAndGetStatus(path, new byte[1])).as(path).isEqualTo(404);
    }
    assertStillServing();
  }

  @Test
  void oversizedRequestsAreRejectedWithoutBeingRead() throws Exception {
    // As a control, a small request of the same form is answered. The failures below are therefore
    // caused only by the size of the requests.
    assertThat(sendRawRequest("GET /peer/v1/record/checkpoint HTTP/1.1\r\nHost: n\r\nX: x\r\n\r\n"))
        .startsWith("HTTP/1.1 ");
    for (Call call : Call.values()) {
      String head = "POST /peer/v1/" + call.path() + " HTTP/1.1\r\nHost: n\r\n";
      assertThat(
              sendRawRequest(head + "Content-Length: " + (call.bodyBytesMax() + 1) + "\r\n\r\nx"))
          .startsWith("HTTP/1.1 413");
      assertThat(sendRawRequest(head + "Content-Length: 9999999999999\r\n\r\nx"))
          .startsWith("HTTP/1.1 413");
      assertThat(sendRawRequest(head + "Transfer-Encoding: chunked\r\n\r\n1\r\nx\r\n0\r\n\r\n"))
          .startsWith("HTTP/1.1 ");
      String chunk = "4000\r\n" + "x".repeat(0x4000) + "\r\n";
      assertThat(sendRawRequest(head + "Transfer-Encoding: chunked\r\n\r\n" + chunk.repeat(5)))
          .matches("(?s)|HTTP/1.1 4.*"); // The server may close the connection without responding.
    }
    assertThat(
            sendRawRequest("GET /peer/v1/record/checkpoint HTTP/1.1\r\nX: " + "x".repeat(20_000)))
        .matches("(?s)|HTTP/1.1 4.*");
    assertThat(sendRawRequest("GET /" + "x".repeat(5_000) + " HTTP/1.1\r\nHost: n\r\n\r\n"))
        .matches("(?s)|HTTP/1.1 4.*");
    assertStillServing();
  }

  @Test
  @LongTest
  void stalledRequestBodyTimesOut() throws Exception {
    assertThat(
            sendRawRequest(
                "POST /peer/v1/urgent HTTP/1.1\r\nHost: n\r\nContent-Length: 100\r\n\r\nonly"))
        .matches("(?s)|HTTP/1.1 408.*"); // The server may close the connection without responding.
    assertStillServing();
  }

  /**
   * Sends a raw request and returns the start of the response, or an empty string if the connection
   * is closed.
   */
  private String sendRawRequest(String request) throws IOException {
    if (!(southTlsContext
            .getSocketFactory()
            .createSocket(InetAddress.getLoopbackAddress(), line.peerPort(NORTH))
        instanceof SSLSocket socket)) {
      throw new IOException("no TLS");
    }
    try (socket) {
      socket.setSoTimeout(60_000);
      OutputStream out = socket.getOutputStream();
      try {
        out.write(request.getBytes(StandardCharsets.ISO_8859_1));
        out.flush();
      } catch (IOException e) {
        // The server may close the connection before the whole request is written.
      }
      byte[] buffer = new byte[8_192];
      int length = socket.getInputStream().read(buffer);
      return length < 0 ? "" : new String(buffer, 0, length, StandardCharsets.ISO_8859_1);
    } catch (java.net.SocketTimeoutException e) {
      throw new AssertionError("the server neither answered nor closed the connection", e);
    } catch (IOException e) {
      return "";
    }
  }
}
