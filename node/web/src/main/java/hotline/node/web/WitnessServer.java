package hotline.node.web;

import hotline.node.peer.PeerEndpoints;
import hotline.node.tls.ConnectionLimiter;
import hotline.node.web.http.HttpAdapter;
import hotline.node.web.http.HttpListener;
import hotline.node.web.http.Route;
import hotline.node.web.http.WebRequest;
import hotline.node.web.http.WebResponse;
import hotline.node.web.routes.PeerCallLimiter;
import hotline.node.web.routes.PeerRoutes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;

/**
 * Serves the peer API ({@code /peer/v1}) of a witness without TLS. It listens only on a loopback
 * address.
 */
public final class WitnessServer implements AutoCloseable {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

  private final PeerRoutes routes;
  private final ConnectionLimiter connections = new ConnectionLimiter();
  private final HttpListener listener;

  private WitnessServer(InetSocketAddress address, PeerEndpoints peerEndpoints) throws IOException {
    this.routes = new PeerRoutes(peerEndpoints, new PeerCallLimiter());
    this.listener =
        HttpListener.of(
            address,
            "--listen",
            null,
            connections,
            REQUEST_TIMEOUT,
            PeerEndpoints.Call.ADD_CHECKPOINT.bodyBytesMax() + 1L,
            exchange ->
                HttpAdapter.handle(exchange, () -> Optional.of(handle(exchange.toWebRequest()))));
  }

  /**
   * Starts the server.
   *
   * @throws IOException if the address is not a loopback address, or is in use
   */
  public static WitnessServer start(InetSocketAddress address, PeerEndpoints peerEndpoints)
      throws IOException {
    if (!address.getAddress().isLoopbackAddress()) {
      throw new IOException(
          "refusing to listen on "
              + address
              + ": without TLS only this machine may connect; give --peer-listen");
    }
    WitnessServer server = new WitnessServer(address, peerEndpoints);
    server.listener.start();
    return server;
  }

  private WebResponse handle(WebRequest incoming) {
    return PeerRoutes.peerApiPath(incoming)
        .map(subPath -> routes.handle(incoming, subPath))
        .orElseThrow(() -> Route.notFoundException("address"));
  }

  /** Returns the port on which the server listens. */
  public int port() {
    return listener.port();
  }

  @Override
  public void close() {
    listener.stop();
    connections.close();
  }
}
