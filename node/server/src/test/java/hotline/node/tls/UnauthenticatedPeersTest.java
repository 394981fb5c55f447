package hotline.node.tls;

import static hotline.node.tls.TlsNodePair.NORTH;
import static hotline.node.tls.TlsNodePair.SOUTH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.node.tls.Certificates.Authority;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a node neither accepts calls from nor makes calls to a peer that lacks a valid
 * certificate of a party. The node must warn its officers, and no message may be lost.
 */
@Timeout(120)
@GateTest
@RealTime
class UnauthenticatedPeersTest {
  private static final MessageRequest.Send STOP_REQUEST =
      MessageRequest.Send.toAll(MessageKind.STOP, null, null);
  private static final String WRONG_ISSUER_TEXT = "was not issued by";

  @TempDir private Path tempFolder;
  private TlsNodePair line;
  private Authority southAuthority;

  @BeforeEach
  void startNorth() throws IOException {
    line = new TlsNodePair(tempFolder);
    southAuthority = TestTlsContexts.loadAuthority(line.dataFolder(SOUTH));
    line.start(NORTH);
  }

  @AfterEach
  void closeLine() throws IOException {
    line.close();
  }

  /** The behaviour of a fake server at South's address. */
  private interface ConnectionHandler {
    void handle(Socket acceptedSocket) throws IOException;
  }

  private static final class FakeServer implements AutoCloseable {
    private final ServerSocket listener;
    private final Thread thread;

    FakeServer(ServerSocket listener, int port, ConnectionHandler handler) throws IOException {
      this.listener = listener;
      listener.setReuseAddress(true);
      listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      thread =
          Thread.startVirtualThread(() -> {
            while (!listener.isClosed()) {
              try (Socket acceptedSocket = listener.accept()) {
                handler.handle(acceptedSocket);
              } catch (IOException e) {
                // This is expected, because North rejects the fake server and closes the
                // connection.
              }
            }
          });
    }

    @Override
    public void close() throws IOException {
      listener.close();
      try {
        assertThat(thread.join(java.time.Duration.ofSeconds(18))).isTrue();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private FakeServer startTlsServer(SSLContext context, String... protocols) throws IOException {
    if (!(context.getServerSocketFactory().createServerSocket()
        instanceof SSLServerSocket listener)) {
      throw new IOException("no TLS");
    }
    if (protocols.length > 0) {
      listener.setEnabledProtocols(protocols);
    }
    return new FakeServer(
        listener,
        line.peerPort(SOUTH),
        acceptedSocket -> {
          if (acceptedSocket instanceof SSLSocket tls) {
            tls.setSoTimeout(5_000);
            tls.startHandshake();
            var _ = tls.getInputStream().read();
          }
        });
  }

  @Test
  void impostorAtAPartysAddressIsReportedAndNoMessageIsLost() throws Exception {
    Authority other = TestTlsContexts.createAuthority(SOUTH);
    Authority north = TestTlsContexts.loadAuthority(line.dataFolder(NORTH));
    Map<String, SSLContext> invalid = new LinkedHashMap<>();
    invalid.put(
        "south's certificate has expired",
        TestTlsContexts.withCertificate(southAuthority, SOUTH, -100, -1));
    invalid.put(
        "south's certificate is not valid before",
        TestTlsContexts.withCertificate(southAuthority, SOUTH, 1, 100));
    invalid.put("A node of north answered", TestTlsContexts.withCertificate(north, NORTH, -1, 10));
    invalid.put(WRONG_ISSUER_TEXT, TestTlsContexts.withCertificate(other, SOUTH, -1, 10));
    invalid.put("does not name any party's node", TestTlsContexts.withSelfSignedCertificate(SOUTH));

    Reply stop = line.api(NORTH).submit(STOP_REQUEST);
    assertThat(stop.done()).isTrue();
    for (var each : invalid.entrySet()) {
      try (FakeServer _ = startTlsServer(each.getValue())) {
        awaitTlsWarningAtNorth(each.getKey());
      }
    }
    try (FakeServer _ = startTlsServer(TestTlsContexts.withAuthorityCertificate(southAuthority))) {
      awaitTlsWarningAtNorth("does not name any party's node");
    }
    try (FakeServer _ =
        startTlsServer(TestTlsContexts.withCertificate(southAuthority, SOUTH, -1, 10), "TLSv1.2")) {
      awaitTlsWarningAtNorth("does not support TLS 1.3");
    }
    byte[] hello =
        "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok".getBytes(StandardCharsets.UTF_8);
    try (FakeServer _ =
        new FakeServer(
            new ServerSocket(),
            line.peerPort(SOUTH),
            acceptedSocket -> {
              acceptedSocket.getOutputStream().write(hello);
              acceptedSocket.setSoTimeout(1_000);
              acceptedSocket.getInputStream().readAllBytes();
            })) {
      awaitTlsWarningAtNorth("does not use TLS");
    }
    line.start(SOUTH);
    line.waitUntil(
        () -> !line.api(SOUTH).messages().alarms().isEmpty(), "the STOP reaches the real South");
    line.waitUntil(() -> line.hasNoWarning(NORTH, "tls-south"), "the warning is cleared");
  }

  private void awaitTlsWarningAtNorth(String text) {
    line.waitUntil(() -> line.hasWarning(NORTH, "tls-south", text), text);
  }

  /**
   * A fake server at South's address accepts the connection but never responds. North's call must
   * time out, so that a retry can reach South's real node.
   */
  @Test
  @LongTest
  void stalledHandshakeDoesNotBlockLaterDelivery() throws Exception {
    var connected = new java.util.concurrent.CountDownLatch(1);
    try (FakeServer _ =
        new FakeServer(
            new ServerSocket(),
            line.peerPort(SOUTH),
            acceptedSocket -> {
              connected.countDown();
              acceptedSocket.setSoTimeout(20_000);
              acceptedSocket.getInputStream().readAllBytes();
            })) {
      assertThat(line.api(NORTH).submit(STOP_REQUEST).done()).isTrue();
      assertThat(connected.await(20, TimeUnit.SECONDS)).isTrue();
    }
    line.start(SOUTH);
    line.waitUntil(() -> !line.api(SOUTH).messages().alarms().isEmpty(), "the STOP arrives");
  }

  @Test
  void clientWithoutAValidPartyCertificateIsRejected() throws Exception {
    Authority other = TestTlsContexts.createAuthority(SOUTH);
    SSLContext good = TestTlsContexts.withCertificate(southAuthority, SOUTH, -1, 10);
    line.awaitFirstCheckpoint();
    assertThat(requestCheckpointAndGetStatus(good, "TLSv1.3")).isEqualTo(200);
    for (SSLContext invalid :
        List.of(
            TestTlsContexts.withoutCertificate(),
            TestTlsContexts.withSelfSignedCertificate(SOUTH),
            TestTlsContexts.withAuthorityCertificate(southAuthority),
            TestTlsContexts.withCertificate(other, SOUTH, -1, 10),
            TestTlsContexts.withCertificate(southAuthority, "east", -1, 10),
            TestTlsContexts.withCertificate(southAuthority, NORTH, -1, 10))) {
      assertRefused(invalid, "TLSv1.3");
    }
    assertThat(line.hasNoWarning(NORTH, "tls-south-calls")).isTrue();
    assertRefused(good, "TLSv1.2");
    assertRefused(TestTlsContexts.withCertificate(southAuthority, SOUTH, -100, -1), "TLSv1.3");
    assertThat(line.hasWarning(NORTH, "tls-south-calls", "south's certificate has expired"))
        .isTrue();
    assertRefused(TestTlsContexts.withCertificate(southAuthority, SOUTH, 1, 100), "TLSv1.3");
    assertThat(line.hasWarning(NORTH, "tls-south-calls", "is not valid before")).isTrue();
    URI clearTextUri =
        URI.create("http://127.0.0.1:" + line.peerPort(NORTH) + "/peer/v1/record/checkpoint");
    try (HttpClient client = HttpClient.newHttpClient()) {
      assertThatThrownBy(() ->
              client.send(
                  HttpRequest.newBuilder(clearTextUri).build(),
                  HttpResponse.BodyHandlers.discarding()))
          .isInstanceOf(IOException.class);
    }
    assertThat(requestCheckpointAndGetStatus(good, "TLSv1.3")).isEqualTo(200);
    assertThat(line.hasNoWarning(NORTH, "tls-south-calls")).isTrue();
  }

  private void assertRefused(SSLContext context, String protocol) {
    assertThatThrownBy(() -> requestCheckpointAndGetStatus(context, protocol))
        .isInstanceOf(IOException.class);
  }

  private int requestCheckpointAndGetStatus(SSLContext context, String protocol)
      throws IOException, InterruptedException {
    SSLParameters parameters = new SSLParameters();
    parameters.setProtocols(new String[] {protocol});
    try (HttpClient client =
        HttpClient.newBuilder().sslContext(context).sslParameters(parameters).build()) {
      return client
          .send(
              HttpRequest.newBuilder(line.peerUri(NORTH).resolve("/peer/v1/record/checkpoint"))
                  .build(),
              HttpResponse.BodyHandlers.discarding())
          .statusCode();
    }
  }

  @Test
  @LongTest
  void incompleteHandshakeIsClosed() throws Exception {
    try (Socket silent = new Socket(InetAddress.getLoopbackAddress(), line.peerPort(NORTH));
        Socket half = new Socket(InetAddress.getLoopbackAddress(), line.peerPort(NORTH))) {
      half.getOutputStream().write(new byte[] {0x16, 3, 1, 1, 0});
      for (Socket each : List.of(silent, half)) {
        each.setSoTimeout(60_000);
        assertThat(isClosedByServer(each)).isTrue();
      }
    }
  }

  private static boolean isClosedByServer(Socket socket) {
    try {
      var _ = socket.getInputStream().readAllBytes();
      return true;
    } catch (java.net.SocketTimeoutException e) {
      return false;
    } catch (IOException e) {
      return true;
    }
  }
}
