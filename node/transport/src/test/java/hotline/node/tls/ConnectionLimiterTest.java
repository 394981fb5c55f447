package hotline.node.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which connections a listener evicts when it is full, and when it closes overdue ones. */
class ConnectionLimiterTest {
  private static final Duration CONNECTION_TIMEOUT = Duration.ofHours(1);

  private long nowNs;
  private final ConnectionLimiter limiter = new ConnectionLimiter(6, 2, () -> nowNs);
  private final List<SocketChannel> clientChannels = new ArrayList<>();

  /** The server side of each connection, oldest first. */
  private final List<SocketChannel> acceptedChannels = new ArrayList<>();

  private ServerSocketChannel listener;

  @BeforeEach
  void openListener() throws IOException {
    listener = ServerSocketChannel.open();
    var _ = listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
  }

  @AfterEach
  void tearDown() throws IOException {
    limiter.close();
    listener.close();
    for (int i = 0; i < acceptedChannels.size(); i++) {
      acceptedChannels.get(i).close();
      clientChannels.get(i).close();
    }
  }

  private ConnectionLimiter.Connection connect() throws IOException {
    clientChannels.add(SocketChannel.open(listener.getLocalAddress()));
    SocketChannel next = listener.accept();
    acceptedChannels.add(next);
    limiter.register(next);
    ConnectionLimiter.Connection connection = limiter.find(next).orElseThrow();
    connection.clearTimeout();
    return connection;
  }

  private List<Integer> closedConnectionIndexes() {
    List<Integer> closed = new ArrayList<>();
    for (int i = 0; i < acceptedChannels.size(); i++) {
      if (!acceptedChannels.get(i).isOpen()) {
        closed.add(i);
      }
    }
    return closed;
  }

  @Test
  void fullListenerEvictsOldestConnectionOfOwnerWithMostConnections() throws Exception {
    connect().setOwner("anna");
    for (int i = 0; i < 3; i++) {
      connect().setOwner("vera");
    }
    ConnectionLimiter.Connection anonymous = connect();
    var _ = connect();
    assertThat(closedConnectionIndexes()).isEmpty();
    var _ = connect();
    assertThat(closedConnectionIndexes()).as("vera has three of six").containsExactly(1);
    var _ = connect();
    assertThat(closedConnectionIndexes())
        .as("the anonymous connections together number three")
        .containsExactly(1, 4);
    anonymous.setOwner("anna");
    for (int i = 0; i < 20; i++) {
      var _ = connect();
    }
    assertThat(acceptedChannels.getFirst().isOpen()).as("anna has one").isTrue();
    assertThat(acceptedChannels.subList(2, 4)).allMatch(SocketChannel::isOpen);
    assertThat(acceptedChannels.getLast().isOpen()).isTrue();
  }

  @Test
  void connectionsPerPartyAreLimited() throws Exception {
    connect().assignToParty("south");
    connect().assignToParty("south");
    ConnectionLimiter.Connection third = connect();
    assertThatThrownBy(() -> third.assignToParty("south"))
        .hasMessageContaining("too many connections");
    third.assignToParty("east");
    acceptedChannels.get(0).close();
    connect().assignToParty("south");
  }

  @Test
  void onlyConnectionsPastTheirDeadlineAreClosed() throws Exception {
    ConnectionLimiter.Connection stalled = connect();
    var _ = connect();
    ConnectionLimiter.Connection active = connect();
    stalled.setTimeout(CONNECTION_TIMEOUT);
    active.setTimeout(CONNECTION_TIMEOUT);
    nowNs += CONNECTION_TIMEOUT.toNanos() - 1;
    limiter.closeExpiredConnections();
    assertThat(closedConnectionIndexes()).isEmpty();
    active.setTimeout(CONNECTION_TIMEOUT);
    nowNs += 1;
    limiter.closeExpiredConnections();
    assertThat(closedConnectionIndexes()).containsExactly(0);
  }
}
