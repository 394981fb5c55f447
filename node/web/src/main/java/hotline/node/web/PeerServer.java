package hotline.node.web;

import hotline.api.RefusalCodes;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerRole;
import hotline.node.reverse.ReverseChannels;
import hotline.node.tls.NodeTls;
import hotline.node.tls.TlsPort;
import hotline.node.tls.UntrustedException;
import hotline.node.web.http.BodyReader;
import hotline.node.web.http.Exchange;
import hotline.node.web.http.HttpAdapter;
import hotline.node.web.http.HttpListener;
import hotline.node.web.http.Problem;
import hotline.node.web.http.Route;
import hotline.node.web.http.WebRequest;
import hotline.node.web.http.WebResponse;
import hotline.node.web.routes.PeerCallLimiter;
import hotline.node.web.routes.PeerRoutes;
import hotline.node.web.routes.ReverseRoutes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code /peer/v1} over mutual TLS. The handshake requires the certificate of a party's
 * node.
 */
public final class PeerServer implements AutoCloseable {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
  private static final int BODY_BYTES_MAX = 65_537;

  private final PeerRoutes routes;
  private final @Nullable ReverseRoutes reverseRoutes;
  private final NodeTls tls;
  private final Function<String, PeerRole> roles;
  private final TlsPort tlsPort;
  private final HttpListener listener;

  private PeerServer(
      InetSocketAddress address,
      NodeTls tls,
      PeerEndpoints peerEndpoints,
      Function<String, PeerRole> roles,
      PeerCallLimiter callLimiter,
      @Nullable ReverseChannels reverseChannels)
      throws IOException {
    this.routes = new PeerRoutes(peerEndpoints, callLimiter);
    this.reverseRoutes =
        reverseChannels == null ? null : new ReverseRoutes(routes, reverseChannels, roles);
    this.tls = tls;
    this.roles = roles;
    this.tlsPort = tls.newPeerPort();
    this.listener =
        HttpListener.of(
            address,
            "--peer-listen",
            tlsPort,
            tlsPort.connections(),
            REQUEST_TIMEOUT,
            BODY_BYTES_MAX,
            exchange -> HttpAdapter.handlePeerRequest(exchange, () -> handle(exchange)));
  }

  /**
   * Starts the server without reverse channels.
   *
   * @throws IOException if the port is in use
   */
  public static PeerServer start(
      InetSocketAddress address,
      NodeTls tls,
      PeerEndpoints peerEndpoints,
      Function<String, PeerRole> roles,
      PeerCallLimiter callLimiter)
      throws IOException {
    return start(address, tls, peerEndpoints, roles, callLimiter, null);
  }

  /**
   * Starts the server and the reverse channels. The channels are closed together with the server.
   *
   * @param reverseChannels the reverse channels, or null if this process does not use them
   */
  public static PeerServer start(
      InetSocketAddress address,
      NodeTls tls,
      PeerEndpoints peerEndpoints,
      Function<String, PeerRole> roles,
      PeerCallLimiter callLimiter,
      @Nullable ReverseChannels reverseChannels)
      throws IOException {
    PeerServer server =
        new PeerServer(address, tls, peerEndpoints, roles, callLimiter, reverseChannels);
    if (server.reverseRoutes != null) {
      server.reverseRoutes.start();
    }
    server.listener.start();
    return server;
  }

  /**
   * Handles a request from another node. The caller's certificate is checked for every request,
   * because it may expire or be replaced while the connection is open. If the check fails, the
   * connection is closed, so that the caller reconnects with its new certificate.
   */
  private WebResponse handle(Exchange exchange) {
    WebRequest incoming = exchange.toWebRequest();
    String party;
    try {
      party = tls.verifyCaller(clientCertificate(exchange)).party();
    } catch (UntrustedException e) {
      // Read the body first, because closing with unread data could discard the response.
      byte[] _ = BodyReader.read(incoming, BODY_BYTES_MAX);
      return WebResponse.problem(
              Problem.of(401, RefusalCodes.CERTIFICATE, String.valueOf(e.getMessage())))
          .withHeader("Connection", "close");
    }
    exchange.allowSlowLink();
    return PeerRoutes.peerApiPath(incoming)
        .map(subPath ->
            reverseRoutes == null
                ? routes.handle(party, roles.apply(party), incoming, subPath)
                : reverseRoutes.handle(
                    party, incoming, subPath, () -> verifyCallerCertificate(exchange)))
        .orElseThrow(() -> Route.notFoundException("address"));
  }

  private void verifyCallerCertificate(Exchange exchange) {
    try {
      var _ = tls.verifyCaller(clientCertificate(exchange));
    } catch (UntrustedException e) {
      throw Problem.newException(401, RefusalCodes.CERTIFICATE, String.valueOf(e.getMessage()));
    }
  }

  private static X509Certificate clientCertificate(Exchange exchange) {
    return exchange
        .clientCertificate()
        .orElseThrow(() ->
            Problem.newException(
                401, RefusalCodes.NO_CERTIFICATE, "Present the certificate of a party's node."));
  }

  /** Returns whether the port is open, or has been closed by an orderly stop. */
  public boolean isPortHealthy() {
    return !listener.hasFailed();
  }

  /** Returns the port on which the server listens. */
  public int port() {
    return listener.port();
  }

  @Override
  public void close() {
    if (reverseRoutes != null) {
      reverseRoutes.close();
    }
    listener.stop();
    tlsPort.connections().close();
  }
}
