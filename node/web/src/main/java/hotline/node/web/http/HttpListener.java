package hotline.node.web.http;

import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.tls.ConnectionLimiter;
import io.helidon.common.socket.SocketOptions;
import io.helidon.common.tls.Tls;
import io.helidon.http.DirectHandler;
import io.helidon.http.DirectHandler.EventType;
import io.helidon.http.HeaderNames;
import io.helidon.http.ServerResponseHeaders;
import io.helidon.http.Status;
import io.helidon.webserver.WebServer;
import io.helidon.webserver.WebServerConfig;
import io.helidon.webserver.http.DirectHandlers;
import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http1.Http1Config;
import io.helidon.webserver.http1.Http1ConnectionSelector;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntFunction;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens on a port with HTTP/1.1, one virtual thread for each connection, and bounded resources.
 *
 * <p>Helidon closes its port for good after any failure of {@code accept}, such as a momentary lack
 * of file descriptors. This class therefore checks the port every second, and starts a new server
 * on the same port if it is closed.
 */
public final class HttpListener {
  private static final Logger LOG = LoggerFactory.getLogger(HttpListener.class);
  private static final Duration PORT_CHECK_INTERVAL = Duration.ofSeconds(1);
  private static final int HEADER_BYTES_MAX = 16_384;
  private static final int REQUEST_LINE_BYTES_MAX = 4_096;

  /** The lowest port on which most systems allow an unprivileged process to listen. */
  private static final int FIRST_UNPRIVILEGED_PORT = 1_024;

  private final InetAddress address;
  private final String addressFlagName;
  private final IntFunction<WebServer> serverFactory;
  private final Loop watchdog = Threads.system().newLoop("listener", this::reopenIfClosed);

  /** The port that was bound, once the listener has started. */
  private volatile int port;

  private volatile @Nullable RunningServer server;
  private volatile boolean isStopping;

  /**
   * Whether the current failure to reopen the port has been logged. Accessed only by the watchdog
   * loop.
   */
  private boolean outageLogged;

  private HttpListener(
      InetSocketAddress address, String addressFlagName, IntFunction<WebServer> serverFactory) {
    this.address = address.getAddress();
    this.port = address.getPort();
    this.addressFlagName = addressFlagName;
    this.serverFactory = serverFactory;
  }

  public void start() {
    CarrierThreads.ensureSpareCarriers();
    RunningServer started = RunningServer.start(serverFactory.apply(port));
    server = started;
    port = started.port();
    watchdog.start();
  }

  public int port() {
    return port;
  }

  /** Returns whether the listening socket is open at this moment. */
  public boolean isListening() {
    return server().filter(current -> current.socket().isOpen()).isPresent();
  }

  /** Returns whether the port is closed although this listener has not been told to stop. */
  public boolean hasFailed() {
    // The flag is read last, because it is set before the port closes.
    return !isListening() && !isStopping;
  }

  Optional<RunningServer> server() {
    return Optional.ofNullable(server);
  }

  private Duration reopenIfClosed() {
    if (isListening()) {
      return PORT_CHECK_INTERVAL;
    }
    try {
      stopServer();
      // A server that fails to start leaks threads, so test the port first.
      requireBindable(new InetSocketAddress(address, port), addressFlagName);
      server = RunningServer.start(serverFactory.apply(port));
      outageLogged = false;
      LOG.atWarn().addKeyValue("port", port).log("the port was closed and has been reopened");
    } catch (IOException | RuntimeException e) {
      if (!outageLogged) {
        outageLogged = true;
        LOG.atError()
            .addKeyValue("port", port)
            .setCause(e)
            .log("the port is closed; trying to reopen it every second");
      }
    }
    return PORT_CHECK_INTERVAL;
  }

  public void stop() {
    isStopping = true;
    watchdog.close();
    stopServer();
  }

  private void stopServer() {
    RunningServer current = server;
    server = null;
    if (current != null) {
      current.stop();
    }
  }

  /**
   * Creates a listener without starting it.
   *
   * @param addressFlagName the command-line flag that sets the address, for use in error messages
   * @param tls the TLS context, or {@code null} for plain HTTP
   * @param connections the connection limits of this port, which the caller closes with the server
   * @param requestTimeout the timeout for a request's headers, and for its body
   * @throws IOException if the address cannot be bound
   */
  public static HttpListener of(
      InetSocketAddress address,
      String addressFlagName,
      @Nullable SSLContext tls,
      ConnectionLimiter connections,
      Duration requestTimeout,
      long bodyBytesMax,
      Handler handler)
      throws IOException {
    requireBindable(address, addressFlagName);
    Http1ConnectionSelector http =
        Http1ConnectionSelector.builder()
            .config(
                Http1Config.builder()
                    .maxHeadersSize(HEADER_BYTES_MAX)
                    .maxPrologueLength(REQUEST_LINE_BYTES_MAX)
                    .build())
            .build();
    WebServerConfig.Builder server =
        WebServer.builder()
            .host(address.getHostString())
            .address(address.getAddress())
            .shutdownHook(false)
            .maxPayloadSize(bodyBytesMax)
            // Without tcpNoDelay, small events wait for the reader's delayed acknowledgement.
            .connectionOptions(
                new ConnectionHooks.RegisteringSocketOptions(
                    connections, SocketOptions.builder().tcpNoDelay(true).build()))
            .protocolsDiscoverServices(false)
            .addConnectionSelector(
                new ConnectionHooks.RequestReaderSelector(http, connections, requestTimeout))
            .directHandlers(errorHandlers())
            .routing(routing -> routing.any(handler));
    if (tls != null) {
      // With NIO channels, Helidon would do a reverse name lookup for each client before answering.
      server.useNio(false).tls(Tls.builder().sslContext(tls).build());
    }
    return new HttpListener(address, addressFlagName, port -> server.port(port).build());
  }

  /**
   * Returns handlers that format the server's own errors as problem details, like all other errors.
   */
  private static DirectHandlers errorHandlers() {
    DirectHandlers.Builder all = DirectHandlers.builder();
    for (EventType each : EventType.values()) {
      all.addHandler(each, (_, _, status, headers, _) -> toProblemResponse(status, headers));
    }
    return all.build();
  }

  private static DirectHandler.TransportResponse toProblemResponse(
      Status status, ServerResponseHeaders headers) {
    headers.set(HeaderNames.CONTENT_TYPE, Problem.MEDIA_TYPE);
    return DirectHandler.TransportResponse.builder()
        .status(status)
        .headers(headers)
        .entity(Json.write(Problem.malformedHttp(status.code())))
        .keepAlive(false)
        .build();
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
