package hotline.node.web.http;

import hotline.node.tls.ConnectionLimiter;
import hotline.node.tls.TlsPort;
import java.io.IOException;
import java.net.Socket;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.io.ssl.SslHandshakeListener;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts the connections of a port, and puts each under the {@link ConnectionLimiter} before
 * anything is read from it. Jetty's own limit is not used, because it stops accepting when the port
 * is full, so that silent connections would keep a STOP out.
 */
final class LimitedConnector extends ServerConnector {
  private static final Logger LOG = LoggerFactory.getLogger(LimitedConnector.class);

  private static final int ACCEPT_QUEUE_LENGTH = 1_024;

  private final ConnectionLimiter connections;
  private final Duration requestTimeout;

  LimitedConnector(
      Server server,
      HttpConfiguration http,
      @Nullable TlsPort tls,
      ConnectionLimiter connections,
      Duration requestTimeout) {
    super(server, 1, 1, new Http(http));
    this.connections = connections;
    this.requestTimeout = requestTimeout;
    if (tls != null) {
      addFirstConnectionFactory(new Tls(tls));
    }
    setAcceptQueueSize(ACCEPT_QUEUE_LENGTH);
    // The limiter enforces every deadline.
    setIdleTimeout(0);
  }

  /**
   * Closes the port if its selector fails for good. Jetty would otherwise continue to accept
   * connections that nothing reads, and the port would appear to be healthy.
   */
  @Override
  protected SelectorManager newSelectorManager(Executor executor, Scheduler scheduler, int count) {
    return new ServerConnectorManager(executor, scheduler, count) {
      @Override
      protected ManagedSelector newSelector(int id) {
        return new ManagedSelector(this, id) {
          @Override
          protected void onSelectFailed(Throwable cause) {
            LimitedConnector.LOG.error(
                "port {} is closed, because its selector has failed", getLocalPort(), cause);
            var _ = shutdown();
          }
        };
      }
    };
  }

  @Override
  protected void configure(Socket socket) {
    super.configure(socket);
    try {
      connections.register(socket.getChannel());
    } catch (IOException _) {
      IO.close(socket);
    }
  }

  @Override
  protected SocketChannelEndPoint newEndPoint(
      SocketChannel channel, ManagedSelector selector, SelectionKey key) throws IOException {
    ConnectionLimiter.Connection connection =
        connections.find(channel).orElseThrow(ClosedChannelException::new);
    return new LimitedEndPoint(channel, selector, key, getScheduler(), connection, requestTimeout);
  }

  @Override
  protected void onEndPointOpened(EndPoint endPoint) {
    super.onEndPointOpened(endPoint);
    // Jetty does not notice that a channel has been closed, and would leave its handler waiting.
    // Closing the end point runs Jetty's callbacks, which must not delay the limiter's thread.
    LimitedEndPoint.of(endPoint).limits().whenCut(() -> getExecutor().execute(endPoint::close));
  }

  /** Creates the HTTP layer of a connection. */
  private static final class Http extends HttpConnectionFactory {
    Http(HttpConfiguration configuration) {
      super(configuration);
    }

    @Override
    public Connection newConnection(Connector connector, EndPoint endPoint) {
      Connection http = super.newConnection(connector, endPoint);
      if (endPoint instanceof LimitedEndPoint withoutTls) {
        withoutTls.awaitRequest(http);
      }
      return http;
    }
  }

  /** Creates the TLS layer of a connection, with an engine that {@link TlsPort} has configured. */
  private static final class Tls extends AbstractConnectionFactory {
    private final TlsPort port;

    Tls(TlsPort port) {
      super("SSL");
      this.port = port;
    }

    @Override
    public Connection newConnection(Connector connector, EndPoint endPoint) {
      LimitedEndPoint limited = LimitedEndPoint.of(endPoint);
      SSLEngine engine = port.newEngine(limited.getChannel().socket().getLocalAddress());
      SslConnection tls =
          new SslConnection(
              connector.getByteBufferPool(), connector.getExecutor(), null, endPoint, engine);
      ConnectionFactory next = connector.getConnectionFactory(HttpVersion.HTTP_1_1.asString());
      Connection http = next.newConnection(connector, tls.getSslEndPoint());
      tls.getSslEndPoint().setConnection(http);
      tls.addHandshakeListener(
          new SslHandshakeListener() {
            @Override
            public void handshakeSucceeded(Event event) throws SSLException {
              port.onHandshakeCompleted(engine, limited.limits());
              limited.awaitRequest(http);
            }
          });
      return configure(tls, connector, endPoint);
    }
  }
}
