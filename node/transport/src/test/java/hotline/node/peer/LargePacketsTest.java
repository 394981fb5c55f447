package hotline.node.peer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.foreign.Arena;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

/** Tests the limit on the size of segments, and the probe for paths that drop large packets. */
@GateTest
class LargePacketsTest {
  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
  }

  private static URI addressOf(ServerSocket listener) {
    return URI.create("http://127.0.0.1:" + listener.getLocalPort());
  }

  /** Returns the segment size that the called end has agreed to send, or 0 if it is not known. */
  private static int segmentBytesOfTheCalledEnd(boolean limitSegments) throws Throwable {
    PeerConnection connection = new PeerConnection();
    Socket accepted;
    try (ServerSocket listener = listen()) {
      connection.open(addressOf(listener), null, limitSegments);
      accepted = listener.accept();
    }
    try (accepted;
        Arena arena = Arena.ofConfined()) {
      return SegmentLimit.isSupported()
          ? SegmentLimit.find(accepted.getLocalPort(), arena).segmentBytes()
          : 0;
    } finally {
      connection.close();
    }
  }

  @Test
  void callersLimitAlsoBindsTheCalledEndOnLinux() throws Throwable {
    int limited = segmentBytesOfTheCalledEnd(true);
    int unlimited = segmentBytesOfTheCalledEnd(false);
    if (SegmentLimit.isSupported()) {
      assertThat(limited).isBetween(500, 536);
      assertThat(unlimited).isGreaterThan(1_200);
    } else {
      assertThat(limited).isZero();
    }
  }

  @Test
  void onlyLoopbackAddressesAreExemptFromTheLimit() {
    assertThat(PeerConnection.isLoopback(URI.create("https://127.0.0.1:8402"))).isTrue();
    assertThat(PeerConnection.isLoopback(URI.create("https://[::1]:8402"))).isTrue();
    assertThat(PeerConnection.isLoopback(URI.create("https://192.0.2.1:8402"))).isFalse();
  }

  @Test
  @LongTest
  @RealTime
  void probeTellsLostLargePacketsFromASilentParty() throws IOException {
    assertThat(probeServerThatAnswersUpTo(4_000)).isEqualTo(PathMonitor.Probe.PASSED);
    assertThat(probeServerThatAnswersUpTo(1_460)).isEqualTo(PathMonitor.Probe.LOST);
    assertThat(probeServerThatAnswersUpTo(0)).isEqualTo(PathMonitor.Probe.INCONCLUSIVE);
  }

  private static PathMonitor.Probe probeServerThatAnswersUpTo(int bytesMax) throws IOException {
    try (ServerSocket listener = listen()) {
      Thread.ofPlatform().daemon().start(() -> serve(listener, bytesMax));
      var client =
          new AddressClient(
              addressOf(listener), null, new LinkMeter(System::nanoTime), InstantSource.system());
      try {
        return client.probeWithLargePackets();
      } finally {
        client.close();
      }
    }
  }

  private static void serve(ServerSocket listener, int bytesMax) {
    while (!listener.isClosed()) {
      try (Socket socket = listener.accept()) {
        var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
        int size = 0;
        for (String line = in.readLine(); line != null; line = in.readLine()) {
          size += line.length() + 2;
          if (line.isEmpty() && size <= bytesMax) {
            socket
                .getOutputStream()
                .write("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n".getBytes(US_ASCII));
          }
        }
      } catch (IOException _) {
        // The client has given up, or the test has ended.
      }
    }
  }
}
