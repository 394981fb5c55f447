package hotline.node.watch.feed;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * A fake surveillance receiver for tests. It listens on a loopback TCP port, to which the feed
 * under test connects.
 */
public final class FakeReceiver implements AutoCloseable {
  private final ServerSocket server;

  public FakeReceiver() throws IOException {
    server = new ServerSocket(0, 4, InetAddress.getLoopbackAddress());
  }

  public String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  /** Waits until the feed under test connects to this receiver, and returns the connection. */
  public Socket acceptConnection() throws IOException {
    return server.accept();
  }

  public static void sendText(Socket connection, String text) throws IOException {
    OutputStream out = connection.getOutputStream();
    out.write(text.getBytes(StandardCharsets.ISO_8859_1));
    out.flush();
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
