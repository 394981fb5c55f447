package hotline.node.watch.feed;

import hotline.node.config.FeedConfig;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;

/**
 * Reads a feed from a TCP connection. The connection is dropped after a minute of silence, which
 * cannot be distinguished from a dead peer.
 */
final class TcpSource implements FeedSource {
  private static final int CONNECT_TIMEOUT_MS = 5_000;
  private static final int READ_TIMEOUT_MS = 60_000;
  private static final int READ_BUFFER_BYTES = 16_384;

  private final FeedConfig.Endpoint endpoint;
  private final FeedStreamDecoder decoder;
  private final Socket socket = new Socket();

  TcpSource(FeedConfig.Endpoint endpoint, FeedStreamDecoder decoder) {
    this.endpoint = endpoint;
    this.decoder = decoder;
  }

  @Override
  public void read(FeedQueue queue, Runnable onOpened) throws IOException {
    InetSocketAddress address = new InetSocketAddress(endpoint.host(), endpoint.port());
    if (address.isUnresolved()) {
      throw new FeedException("feed.trouble.host", endpoint.host());
    }
    socket.connect(address, CONNECT_TIMEOUT_MS);
    socket.setSoTimeout(READ_TIMEOUT_MS);
    onOpened.run();
    InputStream in = socket.getInputStream();
    byte[] chunk = new byte[READ_BUFFER_BYTES];
    try {
      for (int length = in.read(chunk); length >= 0; length = in.read(chunk)) {
        decoder.decodeChunk(chunk, length, queue);
      }
    } catch (SocketTimeoutException e) {
      throw new FeedException("feed.trouble.silent", READ_TIMEOUT_MS / 1000);
    }
  }

  @Override
  public void close() {
    QuietClose.closeQuietly(socket);
  }
}
