package hotline.node.witness;

import hotline.node.base.Warnings;
import hotline.node.config.NodeConfig;
import hotline.node.peer.PeerRole;
import hotline.node.site.ListenAddress;
import hotline.node.tls.NodeTls;
import hotline.node.web.PeerServer;
import hotline.node.web.WitnessServer;
import hotline.node.web.routes.PeerCallLimiter;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A witness with a network listener. It uses mutual TLS if that is configured, and otherwise
 * accepts only local connections.
 */
public final class WitnessNode implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(WitnessNode.class);

  private final LineWitness witness;
  private final OpenPort listener;

  /** The listening port, and the action that closes it. */
  private record OpenPort(int port, Runnable closeAction) {}

  private WitnessNode(LineWitness witness, OpenPort listener) {
    this.witness = witness;
    this.listener = listener;
  }

  /**
   * Starts a witness with the given configuration.
   *
   * @throws IOException if it cannot start; the message explains what to do
   */
  public static WitnessNode start(NodeConfig config, InstantSource clock, SecureRandom random)
      throws IOException {
    LineWitness witness = LineWitness.open(config, clock, random);
    try {
      return new WitnessNode(witness, openPort(config, witness, clock, random));
    } catch (IOException | RuntimeException e) {
      witness.close();
      throw e;
    }
  }

  private static OpenPort openPort(
      NodeConfig config, LineWitness witness, InstantSource clock, SecureRandom random)
      throws IOException {
    ListenAddress peerListenAddress = config.tls().peers();
    if (peerListenAddress == null) {
      WitnessServer server =
          WitnessServer.start(
              resolveAddress(config.host(), config.port()), witness.peerEndpoints());
      return new OpenPort(server.port(), server::close);
    }
    NodeTls tls =
        NodeTls.open(
            config,
            clock,
            random,
            new Warnings(clock, () -> LOG.warn("the TLS warnings of the witness have changed")));
    PeerServer server =
        PeerServer.start(
            resolveAddress(peerListenAddress.host(), peerListenAddress.port()),
            tls,
            witness.peerEndpoints(),
            // A witness has no entries that it could disclose.
            _ -> PeerRole.MEMBER,
            new PeerCallLimiter());
    return new OpenPort(server.port(), server::close);
  }

  private static InetSocketAddress resolveAddress(String host, int port) throws IOException {
    return new InetSocketAddress(InetAddress.getByName(host), port);
  }

  public LineWitness witness() {
    return witness;
  }

  /** Returns the listening port. */
  public int port() {
    return listener.port();
  }

  @Override
  public void close() throws IOException {
    listener.closeAction().run();
    witness.close();
  }
}
