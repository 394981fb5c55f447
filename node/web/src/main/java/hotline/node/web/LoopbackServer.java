package hotline.node.web;

import hotline.api.RefusalCodes;
import hotline.node.tls.ConnectionLimiter;
import hotline.node.web.http.HttpAdapter;
import hotline.node.web.http.HttpListener;
import hotline.node.web.http.Problem;
import hotline.node.web.http.WebRequest;
import hotline.node.web.http.WebResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * A web server on a free port of 127.0.0.1, for a page that does not belong to a node. It has the
 * same limits and common headers as a node's server. It refuses requests for any other host name,
 * which prevents DNS rebinding.
 */
public final class LoopbackServer implements AutoCloseable {
  private static final String HOST = "127.0.0.1";
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
  private static final int BODY_BYTES_MAX = 1_024;

  private final Function<WebRequest, WebResponse> handler;
  private final ConnectionLimiter connections = new ConnectionLimiter();
  private final HttpListener listener;

  private LoopbackServer(Function<WebRequest, WebResponse> handler) throws IOException {
    this.handler = handler;
    this.listener =
        HttpListener.of(
            new InetSocketAddress(InetAddress.ofLiteral(HOST), 0),
            "--listen",
            null,
            connections,
            REQUEST_TIMEOUT,
            BODY_BYTES_MAX,
            exchange ->
                HttpAdapter.handle(exchange, () -> Optional.of(handle(exchange.toWebRequest()))));
  }

  /** Starts a server that passes each request to {@code handler}, on a thread of its own. */
  public static LoopbackServer start(Function<WebRequest, WebResponse> handler) throws IOException {
    LoopbackServer server = new LoopbackServer(handler);
    server.listener.start();
    return server;
  }

  private WebResponse handle(WebRequest request) {
    if (!request.header().apply("Host").orElse("").equals(HOST + ":" + request.localPort())) {
      throw Problem.newException(421, RefusalCodes.WRONG_HOST, "Use the address " + HOST + ".");
    }
    return handler.apply(request);
  }

  public int port() {
    return listener.port();
  }

  /** Returns the origin of the server's pages, such as {@code http://127.0.0.1:40123}. */
  public String origin() {
    return "http://" + HOST + ":" + port();
  }

  @Override
  public void close() {
    listener.stop();
    connections.close();
  }
}
