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
public final class SimulatedAdsbReceiver implements AutoCloseable {
  private static final int CLIENTS_MAX = 8;

  private final ServerSocket serverSocket;
  private final List<Socket> clients = new CopyOnWriteArrayList<>();

  private SimulatedAdsbReceiver(ServerSocket serverSocket) {
    this.serverSocket = serverSocket;
  }

  public static SimulatedAdsbReceiver open() throws IOException {
    SimulatedAdsbReceiver receiver =
        new SimulatedAdsbReceiver(
            new ServerSocket(0, CLIENTS_MAX, InetAddress.getLoopbackAddress()));
    Thread.ofVirtual().name("receiver").start(receiver::acceptClients);
    return receiver;
  }

  /** Returns the host and port, in the form that a feed in {@code hotline.toml} uses. */
  public String address() {
    return "127.0.0.1:" + serverSocket.getLocalPort();
  }

  public int clientCount() {
    return clients.size();
  }

  private void acceptClients() {
    try {
      while (!serverSocket.isClosed()) {
        Socket client = serverSocket.accept();
        if (clients.size() < CLIENTS_MAX) {
          clients.add(client);
        } else {
          client.close();
        }
      }
    } catch (IOException e) {
      // The server socket was closed because the scenario has ended.
    }
  }

  /** Sends the lines to all connected clients, and drops any client that has disconnected. */
  public void send(String lines) {
    byte[] bytes = lines.getBytes(StandardCharsets.US_ASCII);
    clients.removeIf(client -> !trySend(client, bytes));
  }

  private static boolean trySend(Socket client, byte[] bytes) {
    try {
      client.getOutputStream().write(bytes);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    serverSocket.close();
    for (Socket client : clients) {
      client.close();
    }
  }
}
