package hotline.node.web.http;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.Content;
import hotline.node.web.LoopbackServer;
import hotline.testkit.Await;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a full port whose handlers wait, either for their clients or for the node. */
@RealTime
class BlockedHandlersTest {
  private static final int CONNECTIONS_MAX = 256;
  private static final Await WAIT = Await.atMost(Duration.ofSeconds(60));

  private final List<Socket> sockets = new ArrayList<>();
  private final Semaphore started = new Semaphore(0);
  private final Semaphore released = new Semaphore(0);
  private final AtomicInteger abandoned = new AtomicInteger();
  private LoopbackServer server;

  @BeforeEach
  void startServer() throws IOException {
    server = LoopbackServer.start(this::handle);
  }

  @AfterEach
  void stopServer() throws IOException {
    released.release(CONNECTIONS_MAX);
    for (Socket each : sockets) {
      each.close();
    }
    server.close();
  }

  private WebResponse handle(WebRequest request) {
    started.release();
    switch (request.path()) {
      case "/wait" -> released.acquireUninterruptibly();
      case "/upload" -> {
        try {
          byte[] _ = BodyReader.read(request, 100);
        } finally {
          abandoned.incrementAndGet();
        }
      }
      case "/download" -> {
        return WebResponse.of(200, "text/plain", new EndlessContent());
      }
      default -> {}
    }
    return WebResponse.text(200, "served");
  }

  private final class EndlessContent implements Content {
    @Override
    public long length() {
      return 1L << 40;
    }

    @Override
    public long heapBytes() {
      return 0;
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
      byte[] piece = new byte[65_536];
      try {
        for (long sent = 0; sent < length(); sent += piece.length) {
          out.write(piece);
        }
      } finally {
        abandoned.incrementAndGet();
      }
    }
  }

  @Test
  void evictionEndsHandlersThatWaitForTheirClients() throws Exception {
    send("POST /upload", "Content-Length: 100\r\n");
    send("GET /download", "");
    started.acquire(2);
    for (int i = 0; i < CONNECTIONS_MAX; i++) {
      sockets.add(new Socket(InetAddress.ofLiteral("127.0.0.1"), server.port()));
    }
    WAIT.until(() -> abandoned.get() == 2, "both handlers have ended");
  }

  @Test
  void requestIsServedWhileAllOtherConnectionsWaitForTheNode() throws Exception {
    for (int i = 1; i < CONNECTIONS_MAX; i++) {
      send("GET /wait", "");
    }
    WAIT.until(() -> started.availablePermits() == CONNECTIONS_MAX - 1, "all handlers run");
    send("GET /", "");
    assertThat(sockets.getLast().getInputStream().readNBytes(12))
        .asString(StandardCharsets.US_ASCII)
        .isEqualTo("HTTP/1.1 200");
  }

  private void send(String request, String headers) throws IOException {
    Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), server.port());
    sockets.add(socket);
    socket.setSoTimeout(60_000);
    String head =
        request + " HTTP/1.1\r\nHost: 127.0.0.1:" + server.port() + "\r\n" + headers + "\r\n";
    socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
  }
}
