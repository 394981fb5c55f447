package hotline.node.web.http;

import hotline.node.tls.ConnectionLimiter;
import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataReader;
import io.helidon.common.buffers.DataWriter;
import io.helidon.common.socket.HelidonSocket;
import io.helidon.common.socket.PeerInfo;
import io.helidon.common.socket.SocketOptions;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.ListenerContext;
import io.helidon.webserver.Router;
import io.helidon.webserver.http1.Http1ConnectionSelector;
import io.helidon.webserver.spi.ServerConnection;
import io.helidon.webserver.spi.ServerConnectionSelector;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketOption;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;

/** The two extension points through which this node controls the HTTP server's connections. */
final class ConnectionHooks {
  private ConnectionHooks() {}

  /**
   * Socket options that register each accepted connection with the {@link ConnectionLimiter} before
   * anything is read from it.
   */
  record RegisteringSocketOptions(ConnectionLimiter connections, SocketOptions options)
      implements SocketOptions {
    @Override
    public void configureSocket(SocketChannel accepted) {
      options.configureSocket(accepted);
      try {
        connections.register(accepted);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public Map<SocketOption<?>, Object> socketOptions() {
      return options.socketOptions();
    }

    @Override
    public Duration connectTimeout() {
      return options.connectTimeout();
    }

    @Override
    public Duration readTimeout() {
      return options.readTimeout();
    }

    @Override
    public Optional<Integer> socketReceiveBufferSize() {
      return options.socketReceiveBufferSize();
    }

    @Override
    public Optional<Integer> socketSendBufferSize() {
      return options.socketSendBufferSize();
    }

    @Override
    public boolean socketReuseAddress() {
      return options.socketReuseAddress();
    }

    @Override
    public boolean socketKeepAlive() {
      return options.socketKeepAlive();
    }

    @Override
    public boolean tcpNoDelay() {
      return options.tcpNoDelay();
    }
  }

  /**
   * Makes the server read HTTP/1.1 through a {@link RequestReader}.
   *
   * @param requestTimeout the timeout for a request's headers, and for its body
   */
  record RequestReaderSelector(
      Http1ConnectionSelector http, ConnectionLimiter connections, Duration requestTimeout)
      implements ServerConnectionSelector {
    @Override
    public ServerConnection connection(ConnectionContext context) {
      ConnectionLimiter.Connection connection =
          connections
              .findByClientAddress(context.remotePeer().address())
              .orElseThrow(() ->
                  new CloseConnectionException(
                      "the connection was evicted to make room for another"));
      RequestReader requestReader =
          new RequestReader(context.serverSocket(), connection, requestTimeout);
      return http.connection(new ContextWithReader(context, requestReader.dataReader()));
    }

    @Override
    public int bytesToIdentifyConnection() {
      return http.bytesToIdentifyConnection();
    }

    @Override
    public Support supports(BufferData data) {
      return http.supports(data);
    }

    @Override
    public Set<String> supportedApplicationProtocols() {
      return http.supportedApplicationProtocols();
    }
  }

  /** A connection context whose reader is replaced. */
  private record ContextWithReader(ConnectionContext context, DataReader dataReader)
      implements ConnectionContext {
    @Override
    public ListenerContext listenerContext() {
      return context.listenerContext();
    }

    @Override
    public ExecutorService executor() {
      return context.executor();
    }

    @Override
    public DataWriter dataWriter() {
      return context.dataWriter();
    }

    @Override
    public Router router() {
      return context.router();
    }

    @Override
    public HelidonSocket serverSocket() {
      return context.serverSocket();
    }

    @Override
    public PeerInfo remotePeer() {
      return context.remotePeer();
    }

    @Override
    public PeerInfo localPeer() {
      return context.localPeer();
    }

    @Override
    public boolean isSecure() {
      return context.isSecure();
    }

    @Override
    public String socketId() {
      return context.socketId();
    }

    @Override
    public String childSocketId() {
      return context.childSocketId();
    }
  }
}
