package hotline.node.web.http;

import hotline.node.tls.ConnectionLimiter;
import hotline.node.tls.TlsPort;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens on a port with HTTP/1.1 and bounded resources, and gives each request a thread on which
 * it may block. If accepting fails, for example for lack of file descriptors, the port stays open
 * and Jetty tries again every second.
 */
public final class HttpListener {
  private static final Logger LOG = LoggerFactory.getLogger(HttpListener.class);

  /** The maximum size of the request line and the headers together. */
  private static final int HEADER_BYTES_MAX = 16_384;

  private static final int HEADER_LINES_MAX = 128;
  private static final int TARGET_LENGTH_MAX = 4_096;

  /** How long a stop waits for running requests, and for a connection on which nothing moves. */
  private static final Duration STOP_TIMEOUT = Duration.ofMillis(500);

  private static final Duration STOP_IDLE_TIMEOUT = Duration.ofMillis(50);

  /** How long a stop then waits for the threads. They are interrupted after half of this time. */
  private static final Duration THREAD_STOP_TIMEOUT = Duration.ofMillis(200);

  /** How long a thread that a burst of connections has started may remain idle. */
  private static final Duration THREAD_IDLE_TIMEOUT = Duration.ofSeconds(5);

  /** How many threads may end within that time. Jetty's default is one. */
  private static final int THREADS_ENDED_PER_TIMEOUT_MAX = 100;

  /** The lowest port on which most systems allow an unprivileged process to listen. */
  private static final int FIRST_UNPRIVILEGED_PORT = 1_024;

  /** Answers requests, usually by means of {@link HttpAdapter}. */
  public interface Handler {
    /**
     * Sends the response.
     *
     * @throws IOException if the response is incomplete, which closes the connection
     */
    void handle(Exchange exchange) throws IOException;
  }

  private final Server server = new Server(newThreadPool());
  private final LimitedConnector connector;

  /** The port that was bound, once the listener has started. */
  private volatile int port;

  private volatile boolean isStopping;

  private HttpListener(
      InetSocketAddress address,
      @Nullable TlsPort tls,
      ConnectionLimiter connections,
      Duration requestTimeout,
      Router router) {
    port = address.getPort();
    connector = new LimitedConnector(server, httpSettings(), tls, connections, requestTimeout);
    connector.setHost(address.getAddress().getHostAddress());
    connector.setPort(port);
    connector.setShutdownIdleTimeout(STOP_IDLE_TIMEOUT.toMillis());
    server.addConnector(connector);
    server.setStopTimeout(STOP_TIMEOUT.toMillis());
    server.setHandler(router);
    server.setErrorHandler(HttpListener::sendServerError);
    WebSocketConnection.install(server);
  }

  /**
   * Creates a listener without starting it.
   *
   * @param addressFlagName the command-line flag that sets the address, for use in error messages
   * @param tls the port's TLS, or {@code null} for plain HTTP
   * @param connections the connection limits of this port, which the caller closes with the server
   * @param requestTimeout the timeout for a request's headers, and for its body
   * @param bodyBytesMax the announced length above which a request does not reach the handler
   * @throws IOException if the address cannot be bound
   */
  public static HttpListener of(
      InetSocketAddress address,
      String addressFlagName,
      @Nullable TlsPort tls,
      ConnectionLimiter connections,
      Duration requestTimeout,
      long bodyBytesMax,
      Handler handler)
      throws IOException {
    requireBindable(address, addressFlagName);
    return new HttpListener(
        address, tls, connections, requestTimeout, new Router(bodyBytesMax, handler));
  }

  /**
   * Returns a pool that never lets a STOP queue behind blocked requests. The number of connections
   * bounds its work. It uses platform threads, because a burst of virtual threads would start
   * hundreds of carriers, and the JVM ends those only after all of them have been idle for 30 s.
   */
  private static QueuedThreadPool newThreadPool() {
    QueuedThreadPool pool = new QueuedThreadPool(Integer.MAX_VALUE, 4);
    pool.setName("http");
    pool.setReservedThreads(0);
    pool.setIdleTimeout((int) THREAD_IDLE_TIMEOUT.toMillis());
    pool.setMaxEvictCount(THREADS_ENDED_PER_TIMEOUT_MAX);
    pool.setStopTimeout(THREAD_STOP_TIMEOUT.toMillis());
    return pool;
  }

  private static HttpConfiguration httpSettings() {
    HttpConfiguration settings = new HttpConfiguration();
    settings.setHttpCompliance(HttpCompliance.STRICT);
    // Only UrlDecoder interprets a path. It is stricter than Jetty, except that it allows %25.
    settings.setUriCompliance(UriCompliance.UNSAFE);
    settings.setRequestHeaderSize(HEADER_BYTES_MAX);
    // The cache costs memory for each connection, and ignores the case of values.
    settings.setHeaderCacheSize(0);
    settings.setHeaderCacheCaseSensitive(true);
    settings.setSendServerVersion(false);
    return settings;
  }

  /** Passes every request that is within the port's limits to the handler. */
  private static final class Router extends org.eclipse.jetty.server.Handler.Abstract {
    private final long bodyBytesMax;
    private final Handler handler;

    Router(long bodyBytesMax, Handler handler) {
      this.bodyBytesMax = bodyBytesMax;
      this.handler = handler;
    }

    @Override
    public boolean handle(Request request, Response response, Callback completion) {
      Exchange exchange = new Exchange(request, response, completion);
      try {
        if (request.getHeaders().size() > HEADER_LINES_MAX) {
          refuse(exchange, malformedHttp(431));
        } else if (request.getHttpURI().getPathQuery().length() > TARGET_LENGTH_MAX) {
          refuse(exchange, malformedHttp(414));
        } else if (request.getLength() > bodyBytesMax) {
          refuse(exchange, BodyReader.tooLargeException(bodyBytesMax).problem());
        } else {
          handler.handle(exchange);
        }
        exchange.finish();
      } catch (IOException e) {
        LOG.debug("a connection was closed during a request", e);
        exchange.abort();
      } catch (RuntimeException | Error e) {
        LOG.error("a request was abandoned", e);
        exchange.abort();
      }
      return true;
    }

    private static void refuse(Exchange exchange, Problem problem) throws IOException {
      HttpAdapter.handlePeerRequest(exchange, () -> WebResponse.problem(problem));
    }
  }

  /** Formats Jetty's own errors as problem details, like all other errors. */
  private static boolean sendServerError(Request request, Response response, Callback completion) {
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, Problem.MEDIA_TYPE);
    response.getHeaders().put(HttpHeader.CONNECTION, "close");
    byte[] problem = Json.write(malformedHttp(response.getStatus()));
    response.write(true, ByteBuffer.wrap(problem), completion);
    return true;
  }

  /** Returns the problem for a request that is refused before its handler, and names the limit. */
  private static Problem malformedHttp(int status) {
    return switch (status) {
      case 414 ->
          Problem.of(
              status,
              Problem.MALFORMED_HTTP_CODE,
              "The path and the query may have " + TARGET_LENGTH_MAX + " characters together.");
      case 431 ->
          Problem.of(
              status,
              Problem.MALFORMED_HTTP_CODE,
              "A request may have "
                  + HEADER_LINES_MAX
                  + " headers, with "
                  + HEADER_BYTES_MAX
                  + " bytes together. Send fewer headers or cookies.");
      default -> Problem.malformedHttp(status);
    };
  }

  public void start() {
    CarrierThreads.ensureSpareCarriers();
    try {
      server.start();
    } catch (Exception e) {
      stop();
      throw new IllegalStateException("cannot listen on port " + port + ": " + e.getMessage(), e);
    }
    port = connector.getLocalPort();
  }

  public int port() {
    return port;
  }

  LimitedConnector connector() {
    return connector;
  }

  /** Returns whether the listening socket is open at this moment. */
  public boolean isListening() {
    return connector.isOpen();
  }

  /**
   * Returns whether the port is closed although this listener has not been told to stop, for
   * example after a fatal failure of its selector.
   */
  public boolean hasFailed() {
    // The flag is read last, because it is set before the port closes.
    return !isListening() && !isStopping;
  }

  /** Closes the port, waits briefly for running requests, and then interrupts them. */
  public void stop() {
    isStopping = true;
    try {
      WebSocketConnection.closeAll(server);
      server.stop();
    } catch (TimeoutException e) {
      LOG.debug("requests were still running when the port was closed", e);
    } catch (Exception e) {
      LOG.warn("the port did not close cleanly", e);
    }
  }

  /**
   * Checks that the address can be bound, and throws an exception with a clear message if it
   * cannot. The HTTP server itself would only print a stack trace.
   */
  private static void requireBindable(InetSocketAddress address, String addressFlagName)
      throws IOException {
    try (ServerSocket probe = new ServerSocket()) {
      probe.bind(address);
    } catch (BindException e) {
      throw new IOException(
          describeBindFailure(address) + " Choose another with " + addressFlagName + ".", e);
    }
  }

  private static String describeBindFailure(InetSocketAddress address) throws IOException {
    String host = address.getHostString();
    try (ServerSocket anyPort = new ServerSocket()) {
      anyPort.bind(new InetSocketAddress(address.getAddress(), 0));
    } catch (BindException e) {
      return host + " is not an address of this machine.";
    }
    return "port "
        + address.getPort()
        + " on "
        + host
        + (address.getPort() < FIRST_UNPRIVILEGED_PORT
            ? " is in use, or only an administrator may listen there."
            : " is in use: stop what listens there.");
  }
}
