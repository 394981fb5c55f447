package hotline.casebook.play;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * An ADS-B receiver that sends BaseStation lines to each client on loopback. Its port is open from
 * the start of the case.
 */
public final class Receiver implements AutoCloseable {
  private static final int LISTENERS_MAX = 8;

  private final ServerSocket door;
  private final List<Socket> listeners = new CopyOnWriteArrayList<>();

  private Receiver(ServerSocket door) {
    this.door = door;
  }

  public static Receiver open() throws IOException {
    Receiver receiver =
        new Receiver(new ServerSocket(0, LISTENERS_MAX, InetAddress.getLoopbackAddress()));
    Thread.ofVirtual().name("receiver").start(receiver::welcome);
    return receiver;
  }

  /** Returns the host and port, in the form that a feed in {@code hotline.toml} uses. */
  public String address() {
    return "127.0.0.1:" + door.getLocalPort();
  }

  public int listeners() {
    return listeners.size();
  }

  private void welcome() {
    try {
      while (!door.isClosed()) {
        Socket listener = door.accept();
        if (listeners.size() < LISTENERS_MAX) {
          listeners.add(listener);
        } else {
          listener.close();
        }
      }
    } catch (IOException closed) {
      // The play is over.
    }
  }

  /** Sends the lines to all connected clients, and drops any client that has disconnected. */
  public void send(String lines) {
    byte[] bytes = lines.getBytes(StandardCharsets.US_ASCII);
    listeners.removeIf(listener -> !send(listener, bytes));
  }

  private static boolean send(Socket listener, byte[] bytes) {
    try {
      listener.getOutputStream().write(bytes);
      return true;
    } catch (IOException gone) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    door.close();
    for (Socket listener : listeners) {
      listener.close();
    }
  }
}
