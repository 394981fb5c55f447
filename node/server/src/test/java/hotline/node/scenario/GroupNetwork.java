package hotline.node.scenario;

import hotline.node.site.ListenAddress;
import hotline.testkit.Chance;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Simulates the network between the machines of a host. Each ordered pair of machines has its own
 * TCP proxy, called a link, which can be cut or made slow and lossy.
 *
 * <p>Every machine has its own hosts file, which resolves the other machines' names to its links.
 * This relies on Linux treating all of 127/8 as loopback addresses.
 */
public final class GroupNetwork implements Closeable {
  /**
   * The delay that simulates a lost packet, in nanoseconds. It represents the time for which TCP
   * holds back later data while it retransmits the packet.
   */
  private static final long RETRANSMIT_DELAY_NS = 250_000_000;

  private final List<String> machines;
  private final int machinePort;
  private final boolean usesProxyLinks;

  /**
   * The TCP proxies between the machines. Each key is the name of the source machine, a space and
   * the name of the destination machine.
   */
  private final Map<String, Link> linksByMachinePair = new TreeMap<>();

  private final Chance chance;

  private volatile long linkDelayNs;

  /**
   * The inverse of the simulated packet loss rate: one chunk of data in this many is delayed as if
   * it were lost. Zero disables packet loss.
   */
  private volatile int chunksPerLostPacket;

  /**
   * Creates a network between the named machines, and writes their hosts files to {@code folder}.
   *
   * @param usesProxyLinks whether to use links; without them, the machines connect directly and may
   *     share a process
   */
  GroupNetwork(Path folder, List<String> machines, boolean usesProxyLinks, Chance chance)
      throws IOException {
    this.machines = List.copyOf(machines);
    this.chance = chance;
    this.usesProxyLinks = usesProxyLinks;
    try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      this.machinePort = probe.getLocalPort();
    }
    for (String sourceMachine : usesProxyLinks ? machines : List.<String>of()) {
      List<String> hostsLines = new ArrayList<>();
      hostsLines.add("127.0.0.1 localhost " + InetAddress.getLocalHost().getHostName());
      for (String targetHost : machines) {
        hostsLines.add(ipAddress(sourceMachine, targetHost) + " " + hostName(targetHost));
        if (!sourceMachine.equals(targetHost)) {
          linksByMachinePair.put(
              sourceMachine + " " + targetHost,
              new Link(ipAddress(sourceMachine, targetHost), ipAddress(targetHost, targetHost)));
        }
      }
      Files.write(hostsFile(folder, sourceMachine), hostsLines);
    }
  }

  private static Path hostsFile(Path folder, String machine) {
    return folder.resolve("hosts-" + machine);
  }

  /** Returns the JVM option that makes a machine use its own hosts file. */
  static String hostsFileOption(Path folder, String machine) {
    return "-Djdk.net.hosts.file=" + hostsFile(folder, machine);
  }

  private static String hostName(String machine) {
    return "machine-" + machine;
  }

  /**
   * Returns the IP address at which machine {@code sourceMachine} reaches machine {@code
   * targetHost}. If both name the same machine, the result is the address on which it actually
   * listens.
   */
  private String ipAddress(String sourceMachine, String targetHost) {
    return "127.77."
        + (1 + machines.indexOf(sourceMachine))
        + "."
        + (1 + machines.indexOf(targetHost));
  }

  /** Returns the address that the host's other machines use to connect to the given machine. */
  public ListenAddress advertisedAddress(String machine) {
    return usesProxyLinks
        ? new ListenAddress(hostName(machine), machinePort)
        : realAddress(machine);
  }

  /** Returns the address on which a machine actually listens. */
  public ListenAddress realAddress(String machine) {
    return new ListenAddress(ipAddress(machine, machine), machinePort);
  }

  /**
   * Cuts or restores the link from one machine to another. Data that was held back is delivered
   * when it is restored.
   */
  void setLinkCut(String sourceMachine, String targetHost, boolean isCut) {
    Link link = linksByMachinePair.get(sourceMachine + " " + targetHost);
    if (link != null) {
      link.setCut(isCut);
    }
  }

  /** Cuts or restores all outgoing links of a machine. */
  public void setOutgoingLinksCut(String machine, boolean cut) {
    machines.forEach(other -> setLinkCut(machine, other, cut));
  }

  /** Cuts or restores all incoming links of a machine. */
  public void setIncomingLinksCut(String machine, boolean cut) {
    machines.forEach(other -> setLinkCut(other, machine, cut));
  }

  /** Sets whether all links are slow and lossy. */
  public void setDegraded(boolean degraded) {
    linkDelayNs = degraded ? 20_000_000 : 0;
    chunksPerLostPacket = degraded ? 60 : 0;
  }

  private void simulateLatency() {
    long ns = linkDelayNs;
    int lossInterval = chunksPerLostPacket;
    synchronized (chance) {
      if (lossInterval > 0 && chance.oneIn(lossInterval)) {
        ns += RETRANSMIT_DELAY_NS;
      }
    }
    if (ns > 0) {
      LockSupport.parkNanos(ns);
    }
  }

  @Override
  public void close() throws IOException {
    for (Link each : linksByMachinePair.values()) {
      each.close();
    }
  }

  /**
   * A proxy for the connections that one machine opens to another. It forwards data in both
   * directions.
   */
  private final class Link implements Closeable {
    private final ServerSocket listener;
    private final InetSocketAddress targetAddress;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

    /**
     * Whether the link is cut. Guarded by {@code this}, which is also held while data is forwarded.
     */
    private boolean cut;

    Link(String listenHost, String targetHost) throws IOException {
      this.targetAddress = new InetSocketAddress(targetHost, machinePort);
      this.listener = new ServerSocket(machinePort, 50, InetAddress.getByName(listenHost));
      Thread _ = Thread.startVirtualThread(this::acceptConnections);
    }

    synchronized void setCut(boolean isCut) {
      cut = isCut;
      notifyAll();
    }

    private void acceptConnections() {
      while (!listener.isClosed()) {
        try {
          Socket client = listener.accept();
          sockets.add(client);
          Thread _ = Thread.startVirtualThread(() -> proxyConnection(client));
        } catch (IOException e) {
          // If the listener has been closed, the loop ends. Otherwise it accepts the next
          // connection.
        }
      }
    }

    private void proxyConnection(Socket client) {
      try (client;
          Socket upstream = new Socket()) {
        upstream.connect(targetAddress);
        sockets.add(upstream);
        Thread reversePump = Thread.startVirtualThread(() -> copyStream(upstream, client));
        copyStream(client, upstream);
        reversePump.join();
      } catch (IOException | InterruptedException e) {
        // The connection has failed. Both sockets are closed, which informs the machine at the
        // other end.
      } finally {
        sockets.removeIf(Socket::isClosed);
      }
    }

    private void copyStream(Socket sourceMachine, Socket sink) {
      byte[] buffer = new byte[1 << 14];
      try (sourceMachine;
          sink) {
        InputStream in = sourceMachine.getInputStream();
        OutputStream out = sink.getOutputStream();
        int length = in.read(buffer);
        while (length >= 0) {
          simulateLatency();
          forward(out, buffer, length);
          length = in.read(buffer);
        }
        awaitNotCut();
      } catch (IOException | InterruptedException e) {
        // The connection has failed, and try-with-resources has closed both sockets.
      }
    }

    private synchronized void forward(OutputStream out, byte[] buffer, int length)
        throws IOException, InterruptedException {
      awaitNotCut();
      out.write(buffer, 0, length);
    }

    /** Blocks while the link is cut, so that neither data nor the end of the stream crosses it. */
    private synchronized void awaitNotCut() throws InterruptedException {
      while (cut) {
        wait();
      }
    }

    @Override
    public void close() throws IOException {
      listener.close();
      setCut(false);
      for (Socket each : sockets) {
        each.close();
      }
    }
  }
}
