package hotline.node.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import hotline.testkit.GateTest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

@GateTest
class ConnectionPoolTest {
  /** Each repeated handshake would add its bytes to the queue that delays the first one. */
  @Test
  void unansweredHandshakeIsNotRepeatedOnACongestedLink() throws Exception {
    LinkMeter meter = new LinkMeter(() -> 0);
    meter.onUrgentCallAnswered(Duration.ofMinutes(1));
    try (ServerSocketChannel silentServer = ServerSocketChannel.open()) {
      silentServer.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
      URI address = URI.create("https://127.0.0.1:" + silentServer.socket().getLocalPort());
      ConnectionPool pool = new ConnectionPool(address, SSLContext.getDefault(), meter, null);

      assertThatIOException().isThrownBy(() -> pool.acquire(false));

      try (SocketChannel _ = silentServer.accept()) {
        silentServer.configureBlocking(false);
        assertThat(silentServer.accept()).isNull();
      } finally {
        pool.close();
      }
    }
  }
}
