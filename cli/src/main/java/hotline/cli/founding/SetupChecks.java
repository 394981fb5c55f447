package hotline.cli.founding;

import hotline.cli.health.HealthFinding;
import hotline.cli.health.Probes;
import hotline.node.config.NodeConfig;
import hotline.node.site.ListenAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Tests new settings against this machine and its network. */
final class SetupChecks {
  private SetupChecks() {}

  /** Runs all checks. The data folder must exist, and its node must not be running. */
  static List<HealthFinding> runAll(NodeConfig config) throws IOException {
    List<HealthFinding> findings =
        new ArrayList<>(List.of(checkPagePort(config), checkPeerPort(config)));
    if (config.tls().peers() != null && findings.getLast().result() == HealthFinding.Result.FINE) {
      config.tls().addresses().forEach(each -> findings.add(checkOwnAddress(config, each)));
    }
    checkPublicPort(config).ifPresent(findings::add);
    hostUrls(config).forEach(each -> findings.add(checkPeer(config.hostParty(), each)));
    findings.add(Probes.checkClock());
    findings.add(Probes.checkDiskSpace(config.data()));
    findings.add(Probes.checkSyncRate(config.data()));
    return findings;
  }

  /** Warns if browsers connect directly, but to a port other than the one of the pages. */
  private static Optional<HealthFinding> checkPublicPort(NodeConfig config) {
    return config
        .publicUrl()
        .filter(_ -> config.tls().pages() && !config.site().hasProxies())
        .filter(url -> (url.getPort() < 0 ? 443 : url.getPort()) != config.port())
        .map(url ->
            HealthFinding.warn(
                "address",
                "Officers will open " + url + ", but the pages use port " + config.port() + ".",
                "Forward the port, or give --pages network with another --public-url."));
  }

  static List<URI> hostUrls(NodeConfig config) {
    return config.peers().getOrDefault(config.hostParty(), List.of());
  }

  static HealthFinding checkPagePort(NodeConfig config) {
    return Probes.checkPortFree(new ListenAddress(config.host(), config.port()));
  }

  static HealthFinding checkPeerPort(NodeConfig config) {
    ListenAddress peers = config.tls().peers();
    return peers == null ? checkPagePort(config) : Probes.checkPortFree(peers);
  }

  static HealthFinding checkNameResolves(String name) {
    try {
      return InetAddress.getByName(name).isAnyLocalAddress()
          ? HealthFinding.fail(
              "address",
              "Other parties cannot connect to " + name + ".",
              "Give the address of a specific machine.")
          : HealthFinding.passed("address", name + " can be resolved.");
    } catch (UnknownHostException e) {
      return HealthFinding.fail(
          "address",
          "The name " + name + " cannot be resolved.",
          "Correct it, or give an IP address.");
    }
  }

  /**
   * Opens the peer port briefly, and connects to it at the address that the other parties will use.
   */
  private static HealthFinding checkOwnAddress(NodeConfig config, String address) {
    HealthFinding resolution = checkNameResolves(address);
    if (resolution.result() == HealthFinding.Result.FAIL) {
      return resolution;
    }
    ListenAddress peers = Objects.requireNonNull(config.tls().peers());
    String hostAndPort = SetupQuestions.formatUrlHost(address) + ":" + peers.port();
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.getByName(peers.host()), peers.port()));
      if (Probes.isReachable(URI.create("https://" + hostAndPort))) {
        return HealthFinding.passed("address", hostAndPort + " is reachable from this machine.");
      }
    } catch (IOException | IllegalArgumentException _) {
      // The warning below tells the user what to do.
    }
    return HealthFinding.warn(
        "address",
        hostAndPort + " is not reachable from this machine.",
        "Check the address and the firewall. Behind a router this can be normal.");
  }

  /**
   * Checks that a peer accepts connections. Failure is only a warning, because no other node is
   * running yet when a line is founded.
   */
  static HealthFinding checkPeer(String party, URI address) {
    if (Probes.isReachable(address)) {
      return HealthFinding.passed("peers", party + " accepts connections at " + address + ".");
    }
    return HealthFinding.warn(
        "peers",
        party + " does not answer at " + address + ".",
        "This is normal until its node is running. If it is running, check the address and the"
            + " firewall.");
  }
}
