package hotline.node.web.http;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.tls.ConnectionLimiter;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ListenerTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private static HttpListener startListener(ConnectionLimiter connections) throws IOException {
    HttpListener listener =
        HttpListener.of(
            new InetSocketAddress(LOOPBACK, 0),
            "--listen",
            null,
            connections,
            Duration.ofSeconds(30),
            1_024,
            (_, response) -> response.send("served"));
    listener.start();
    return listener;
  }

  @Test
  void requestIsServedWhileVirtualThreadsComputeOnEveryCore() throws Exception {
    int cores = Runtime.getRuntime().availableProcessors();
    CountDownLatch computing = new CountDownLatch(cores);
    AtomicBoolean finished = new AtomicBoolean();
    try (ConnectionLimiter connections = new ConnectionLimiter()) {
      HttpListener listener = startListener(connections);
      try {
        for (int i = 0; i < cores; i++) {
          Thread.startVirtualThread(() -> {
            computing.countDown();
            while (!finished.get()) {
              Thread.onSpinWait();
            }
          });
        }
        computing.await();

        assertThat(requestStatusLine(listener.port())).isEqualTo("HTTP/1.1 200");
      } finally {
        finished.set(true);
        listener.stop();
      }
    }
  }

  @GateTest
  @Test
  void listenerReopensSamePortAfterAcceptFails() throws Exception {
    try (ConnectionLimiter connections = new ConnectionLimiter()) {
      HttpListener listener = startListener(connections);
      try {
        int port = listener.port();
        assertThat(requestStatusLine(port)).isEqualTo("HTTP/1.1 200");

        // Closing the server socket makes the pending accept call throw, as it does when the
        // process runs out of file descriptors.
        RunningServer failed = listener.server().orElseThrow();
        failed.socket().close();
        Await.atMost(Duration.ofSeconds(30)).until(listener::isListening, "the port is open");

        assertThat(listener.port()).isEqualTo(port);
        assertThat(requestStatusLine(port)).isEqualTo("HTTP/1.1 200");
        assertThat(failed.listenerEnded()).as("the old listener thread is released").isDone();
      } finally {
        listener.stop();
      }
      assertThat(listener.isListening()).isFalse();
      assertThat(listener.hasFailed()).as("an orderly stop is not a failure").isFalse();
    }
  }

  private static String requestStatusLine(int port) throws IOException {
    try (Socket socket = new Socket(LOOPBACK, port)) {
      socket.setSoTimeout(30_000);
      String request = "GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
    }
  }
}
