package hotline.node.web.http;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.tls.ConnectionLimiter;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.util.IO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
@RealTime
class ListenerTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final int BURST_CONNECTIONS = 80;

  /** Denies this process new file descriptors, until the script's input provides a line or ends. */
  private static final String WITHOUT_DESCRIPTORS =
      """
      limit=$(prlimit --pid $PPID --nofile --noheadings --raw --output SOFT) &&
      prlimit --pid $PPID --nofile=0: && echo && read -r line
      prlimit --pid $PPID --nofile=$limit:
      """;

  private static HttpListener startListener(ConnectionLimiter connections) throws IOException {
    return startListener(connections, _ -> WebResponse.text(200, "served"));
  }

  private static HttpListener startListener(
      ConnectionLimiter connections, Function<Exchange, WebResponse> handler) throws IOException {
    HttpListener listener =
        HttpListener.of(
            new InetSocketAddress(LOOPBACK, 0),
            "--listen",
            null,
            connections,
            Duration.ofSeconds(30),
            1_024,
            exchange -> HttpAdapter.handlePeerRequest(exchange, () -> handler.apply(exchange)));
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
        assertThat(Thread.startVirtualThread(() -> {}).join(Duration.ofSeconds(30)))
            .as("another virtual thread runs")
            .isTrue();
      } finally {
        finished.set(true);
        listener.stop();
      }
    }
  }

  @GateTest
  @Test
  void listenerAcceptsAgainAfterRunningOutOfFileDescriptors() throws Exception {
    try (ConnectionLimiter connections = new ConnectionLimiter()) {
      HttpListener listener = startListener(connections);
      try {
        int port = listener.port();
        assertThat(requestStatusLine(port)).isEqualTo("HTTP/1.1 200");

        // The limit applies only to new descriptors, so everything that is needed is opened first.
        try (SocketChannel first = SocketChannel.open();
            SocketChannel second = SocketChannel.open()) {
          Process shell = new ProcessBuilder("sh", "-c", WITHOUT_DESCRIPTORS).start();
          try (var commands = shell.getOutputStream()) {
            assertThat(shell.getInputStream().read()).as("the limit is set").isEqualTo('\n');
            // A waiting accept has already reserved its descriptor, so only the second one fails.
            first.connect(new InetSocketAddress(LOOPBACK, port));
            second.connect(new InetSocketAddress(LOOPBACK, port));
            Await.atMost(Duration.ofSeconds(30))
                .until(ListenerTest::isAcceptorPausing, "accept fails");
            assertThat(listener.hasFailed()).isFalse();
            commands.write('\n');
          }
          assertThat(shell.waitFor()).as("the limit is restored").isZero();
        }

        assertThat(listener.port()).isEqualTo(port);
        assertThat(requestStatusLine(port)).isEqualTo("HTTP/1.1 200");
      } finally {
        listener.stop();
      }
      assertThat(listener.isListening()).isFalse();
      assertThat(listener.hasFailed()).as("an orderly stop is not a failure").isFalse();
    }
  }

  @Test
  void fatalFailureOfTheSelectorIsReportedAndClosesThePort() throws Exception {
    try (ConnectionLimiter connections = new ConnectionLimiter()) {
      HttpListener listener = startListener(connections);
      try {
        assertThat(listener.hasFailed()).isFalse();

        listener
            .connector()
            .getSelectorManager()
            .getBean(ManagedSelector.class)
            .getSelector()
            .close();

        Await.atMost(Duration.ofSeconds(30)).until(listener::hasFailed, "the failure is reported");
        assertThat(listener.isListening()).isFalse();
      } finally {
        listener.stop();
      }
    }
  }

  /** Jetty and the JVM end idle threads by the real clock. */
  @RealTime
  @Test
  void burstOfHalfSentRequestsLeavesNoThreads() throws Exception {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    List<Socket> sockets = new ArrayList<>();
    try (ConnectionLimiter connections = new ConnectionLimiter()) {
      CountDownLatch reading = new CountDownLatch(BURST_CONNECTIONS / 2);
      HttpListener listener =
          startListener(
              connections,
              exchange -> {
                reading.countDown();
                return WebResponse.of(
                    200, "text/plain", BodyReader.read(exchange.toWebRequest(), 9));
              });
      try {
        int before = threads.getThreadCount();
        for (int i = 0; i < BURST_CONNECTIONS; i++) {
          sockets.add(new Socket(LOOPBACK, listener.port()));
          String end = i % 2 == 0 ? "Ho" : "Host: localhost\r\nContent-Length: 9\r\n\r\nhalf";
          byte[] request = ("POST / HTTP/1.1\r\n" + end).getBytes(StandardCharsets.US_ASCII);
          sockets.getLast().getOutputStream().write(request);
        }
        reading.await();
        assertThat(threads.getThreadCount()).isGreaterThan(before + BURST_CONNECTIONS / 4);
        sockets.forEach(IO::close);

        Await.atMost(Duration.ofSeconds(50))
            .until(() -> threads.getThreadCount() <= before + 5, "the threads have ended");
      } finally {
        sockets.forEach(IO::close);
        listener.stop();
      }
    }
  }

  private static boolean isAcceptorPausing() {
    return Thread.getAllStackTraces().values().stream()
        .flatMap(Arrays::stream)
        .anyMatch(frame -> frame.getMethodName().equals("handleAcceptFailure"));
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
