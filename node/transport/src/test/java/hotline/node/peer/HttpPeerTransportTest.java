package hotline.node.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the HTTP transport's timeouts, size limit and failover between a party's machines. */
@Timeout(60)
@RealTime
class HttpPeerTransportTest {
  /**
   * The single byte that forms the request body. It does not occur in the headers, so it marks the
   * end of the request.
   */
  private static final byte REQUEST_BODY_BYTE = 1;

  private interface Responder {
    void respond(OutputStream out) throws IOException;
  }

  /**
   * Sends an urgent request to a fake peer whose response is written by {@code responder}, and
   * returns the reply that the transport received.
   */
  private static PeerEndpoints.PeerReply postToFakePeer(Responder responder) throws IOException {
    try (ServerSocket listener = new ServerSocket(0, 4, InetAddress.getLoopbackAddress());
        HttpPeerTransport transport =
            new HttpPeerTransport(
                Map.of(
                    "south", List.of(URI.create("http://127.0.0.1:" + listener.getLocalPort()))))) {
      Thread.startVirtualThread(() -> {
        try (Socket accepted = listener.accept()) {
          readRequest(accepted.getInputStream());
          responder.respond(accepted.getOutputStream());
        } catch (IOException e) {
          // Expected: the transport closes the connection.
        }
      });
      return transport.post("south", PeerEndpoints.Call.URGENT, new byte[] {REQUEST_BODY_BYTE});
    }
  }

  /**
   * Reads the whole request. Closing a socket with unread data would reset the connection and lose
   * the response.
   */
  private static void readRequest(InputStream request) throws IOException {
    int read = 0;
    while (read >= 0 && read != REQUEST_BODY_BYTE) {
      read = request.read();
    }
  }

  private static void writeAndFlush(OutputStream out, String text) throws IOException {
    out.write(text.getBytes(StandardCharsets.ISO_8859_1));
    out.flush();
  }

  /**
   * The error message must be readable, because officers see it in the warning about a failed
   * delivery.
   */
  @Test
  void refusedConnectionGivesAReadableError() throws IOException {
    int port;
    try (ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = closed.getLocalPort();
    }
    List<URI> closedPort = List.of(URI.create("http://127.0.0.1:" + port));
    try (HttpPeerTransport transport = new HttpPeerTransport(Map.of("south", closedPort))) {
      assertThatThrownBy(() -> transport.post("south", PeerEndpoints.Call.URGENT, new byte[] {1}))
          .hasMessage("cannot connect to the server");
    }
  }

  @GateTest
  @Test
  void stalledResponseTimesOut() {
    assertThatThrownBy(() ->
            postToFakePeer(out -> {
              writeAndFlush(out, "HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\n");
              LockSupport.parkNanos(30_000_000_000L);
            }))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("no answer within 2 s");
  }

  /**
   * The response arrives faster than the minimum transfer rate and would take nine minutes to reach
   * the size limit, so only the overall timeout can end the call.
   */
  @Test
  @GateTest
  void urgentCallTimesOutWhileResponseIsStillArriving() {
    assertThatThrownBy(() ->
            postToFakePeer(out -> {
              writeAndFlush(out, "HTTP/1.1 200 OK\r\n\r\n");
              while (true) {
                writeAndFlush(out, "x".repeat(200));
                LockSupport.parkNanos(100_000_000);
              }
            }))
        .isInstanceOf(SocketTimeoutException.class);
  }

  @Test
  void oversizedResponseIsReadOnlyOneBytePastTheLimit() throws IOException {
    byte[] chunk = new byte[1 << 16];
    PeerEndpoints.PeerReply answer =
        postToFakePeer(out -> {
          writeAndFlush(out, "HTTP/1.1 200 OK\r\n\r\n");
          while (true) {
            out.write(chunk);
          }
        });
    assertThat(answer.body()).hasSize((1 << 20) + 1);
  }

  @Test
  void completeResponseIsReturned() throws IOException {
    PeerEndpoints.PeerReply answer =
        postToFakePeer(out ->
            writeAndFlush(
                out, "HTTP/1.1 422 x\r\nContent-Type: a/b\r\nContent-Length: 2\r\n\r\nok"));
    assertThat(answer.status()).isEqualTo(422);
    assertThat(answer.mediaType()).isEqualTo("a/b");
    assertThat(answer.body()).asString().isEqualTo("ok");
  }

  /** Starts a server that answers every request with the given status and counts the requests. */
  private static HttpServer startServer(int httpStatus, AtomicInteger requestCount)
      throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          requestCount.incrementAndGet();
          exchange.sendResponseHeaders(httpStatus, -1);
          exchange.close();
        });
    server.start();
    return server;
  }

  private static URI serverUri(HttpServer server) {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  @Test
  void failsOverBetweenThePartysMachines() throws IOException {
    AtomicInteger otherCalls = new AtomicInteger();
    AtomicInteger deskCalls = new AtomicInteger();
    HttpServer stopped = startServer(200, new AtomicInteger());
    HttpServer other = startServer(404, otherCalls);
    HttpServer desk = startServer(204, deskCalls);
    stopped.stop(0);
    try (HttpPeerTransport transport =
        new HttpPeerTransport(
            Map.of("north", List.of(serverUri(stopped), serverUri(other), serverUri(desk))),
            new NoTls(),
            InstantSource.system())) {
      for (int i = 0; i < 3; i++) {
        assertThat(transport.post("north", PeerEndpoints.Call.URGENT, new byte[] {1}).status())
            .isEqualTo(204);
      }
      // Once the desk machine has answered successfully, the transport tries it first.
      assertThat(otherCalls).hasValue(1);
      assertThat(deskCalls).hasValue(3);
      desk.stop(0);
      assertThatThrownBy(() -> transport.post("north", PeerEndpoints.Call.URGENT, new byte[] {1}))
          .isInstanceOf(IOException.class);
    } finally {
      other.stop(0);
    }
  }

  @Test
  void responseOfOfficersMachineIsPreferredInAnyAddressOrder() throws IOException {
    HttpServer stopped = startServer(200, new AtomicInteger());
    HttpServer other = startServer(404, new AtomicInteger());
    HttpServer desk = startServer(503, new AtomicInteger());
    stopped.stop(0);
    for (List<URI> order :
        List.of(
            List.of(serverUri(desk), serverUri(other), serverUri(stopped)),
            List.of(serverUri(stopped), serverUri(other), serverUri(desk)),
            List.of(serverUri(other), serverUri(desk)))) {
      try (HttpPeerTransport transport =
          new HttpPeerTransport(Map.of("north", order), new NoTls(), InstantSource.system())) {
        assertThat(transport.post("north", PeerEndpoints.Call.URGENT, new byte[] {1}).status())
            .isEqualTo(503);
      }
    }
    other.stop(0);
    desk.stop(0);
  }

  private static final class NoTls implements PeerTls {
    @Override
    public void invalidate(String party, SSLContext context) {}

    @Override
    public SSLContext context(String party) throws IOException {
      throw new IOException("in clear");
    }

    @Override
    public void onFailure(String party, IOException cause) {}

    @Override
    public void onSuccess(String party) {}
  }
}
