package hotline.node.watch.feed;

import hotline.node.config.FeedConfig;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import org.jspecify.annotations.Nullable;

/** Receives ASTERIX datagrams of one category on a local address or a multicast group. */
public final class UdpSource implements FeedSource {
  /** The maximum size of a UDP datagram. */
  private static final int DATAGRAM_BYTES_MAX = 65_535;

  /**
   * The size of the socket's receive buffer. It holds several seconds of data from a busy feed, so
   * that nothing is lost while the reading thread is paused.
   */
  private static final int RECEIVE_BUFFER_BYTES = 4 << 20;

  private final FeedConfig.Endpoint endpoint;
  private final @Nullable String networkInterfaceName;
  private final AsterixReader reader;

  /** The open socket, or null until reading begins. Guarded by {@code this}. */
  private @Nullable MulticastSocket socket;

  private boolean closed;

  public UdpSource(
      FeedConfig.Endpoint endpoint, @Nullable String networkInterfaceName, int asterixCategory) {
    this.endpoint = endpoint;
    this.networkInterfaceName = networkInterfaceName;
    reader = new AsterixReader(asterixCategory);
  }

  @Override
  public void read(FeedQueue queue, Runnable onOpened) throws IOException {
    try (MulticastSocket openedSocket = openSocket()) {
      onOpened.run();
      byte[] buffer = new byte[DATAGRAM_BYTES_MAX];
      DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
      while (!openedSocket.isClosed()) {
        packet.setLength(buffer.length);
        openedSocket.receive(packet);
        reader.decodeChunk(buffer, packet.getLength(), queue);
      }
    } catch (UnknownHostException _) {
      throw new FeedException("feed.trouble.host", endpoint.host());
    } catch (BindException _) {
      throw new FeedException("feed.trouble.bind", endpoint.host() + ":" + endpoint.port());
    }
  }

  private MulticastSocket openSocket() throws IOException {
    InetAddress address = InetAddress.getByName(endpoint.host());
    MulticastSocket openedSocket =
        new MulticastSocket(
            address.isMulticastAddress()
                ? new InetSocketAddress(endpoint.port())
                : new InetSocketAddress(address, endpoint.port()));
    try {
      openedSocket.setReceiveBufferSize(RECEIVE_BUFFER_BYTES);
      if (address.isMulticastAddress()) {
        openedSocket.joinGroup(
            new InetSocketAddress(address, endpoint.port()), findNetworkInterface());
      }
      registerSocket(openedSocket);
      return openedSocket;
    } catch (IOException e) {
      openedSocket.close();
      throw e;
    }
  }

  private @Nullable NetworkInterface findNetworkInterface() throws IOException {
    NetworkInterface found =
        networkInterfaceName == null ? null : NetworkInterface.getByName(networkInterfaceName);
    if (networkInterfaceName != null && found == null) {
      throw new FeedException("feed.trouble.network", networkInterfaceName);
    }
    return found;
  }

  private synchronized void registerSocket(MulticastSocket openedSocket) throws IOException {
    if (closed) {
      throw new IOException("stopped");
    }
    socket = openedSocket;
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (socket != null) {
      socket.close();
    }
  }
}
