package hotline.node.web.http;

import hotline.node.tls.ConnectionLimiter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * The socket of a connection, which sets the limiter's deadlines for the phases in which Jetty
 * reads by itself: between requests, within headers, and on a WebSocket. Jetty has only an idle
 * timeout, which a client could evade by sending one byte at a time. This class is thread-safe.
 */
final class LimitedEndPoint extends SocketChannelEndPoint {
  /** How long the client of a WebSocket may be silent, and how long it may take to close. */
  private static final Duration WEB_SOCKET_IDLE_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration WEB_SOCKET_CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private final ConnectionLimiter.Connection limits;
  private final Duration requestTimeout;
  private final Object lock = new Object();

  /** Tests whether a request has begun whose headers have no deadline yet. Guarded by the lock. */
  private BooleanSupplier hasRequestBegun = () -> false;

  /** Whether the connection carries a WebSocket that is not closing. Guarded by the lock. */
  private boolean isOpenWebSocket;

  LimitedEndPoint(
      SocketChannel channel,
      ManagedSelector selector,
      SelectionKey key,
      Scheduler scheduler,
      ConnectionLimiter.Connection limits,
      Duration requestTimeout) {
    super(channel, selector, key, scheduler);
    this.limits = limits;
    this.requestTimeout = requestTimeout;
  }

  /** Returns the socket of an end point, which may be that of its TLS layer. */
  static LimitedEndPoint of(EndPoint endPoint) {
    return (LimitedEndPoint) (endPoint instanceof EndPoint.Wrapper tls ? tls.unwrap() : endPoint);
  }

  ConnectionLimiter.Connection limits() {
    return limits;
  }

  /** Returns the timeout for a request's headers, and for its body. */
  Duration requestTimeout() {
    return requestTimeout;
  }

  /**
   * Starts the idle timeout. The request begins with its first decrypted byte, because on a slow
   * link a single TLS record can take longer to arrive than headers are allowed.
   */
  void awaitRequest(Connection http) {
    long earlierBytes = http.getBytesIn();
    synchronized (lock) {
      hasRequestBegun = () -> http.getBytesIn() > earlierBytes;
      limits.setTimeout(ConnectionLimiter.IDLE_TIMEOUT);
    }
  }

  /** Removes the deadline, because the headers are complete and the client waits for this node. */
  void onRequest() {
    synchronized (lock) {
      hasRequestBegun = () -> false;
      limits.clearTimeout();
    }
  }

  /** Starts a WebSocket's idle timeout, which also ends a blocked write. */
  void onWebSocketOpening() {
    synchronized (lock) {
      isOpenWebSocket = true;
      limits.setTimeout(WEB_SOCKET_IDLE_TIMEOUT);
    }
  }

  /** Cuts the WebSocket after a short time, whatever the client sends. */
  void onWebSocketClosing() {
    synchronized (lock) {
      if (isOpenWebSocket) {
        isOpenWebSocket = false;
        limits.setTimeout(WEB_SOCKET_CLOSE_TIMEOUT);
      }
    }
  }

  @Override
  public int fill(ByteBuffer buffer) throws IOException {
    int filled = super.fill(buffer);
    synchronized (lock) {
      if (filled > 0 && isOpenWebSocket) {
        limits.setTimeout(WEB_SOCKET_IDLE_TIMEOUT);
      }
    }
    return filled;
  }

  /** Jetty has ended the connection, but keeps it open until the client closes it too. */
  @Override
  protected void doShutdownOutput() {
    limits.clearOwner();
    super.doShutdownOutput();
  }

  @Override
  protected void needsFillInterest() {
    synchronized (lock) {
      if (hasRequestBegun.getAsBoolean()) {
        hasRequestBegun = () -> false;
        limits.setTimeout(requestTimeout);
      }
    }
    super.needsFillInterest();
    if (!isOpen()) {
      // Closing wakes only a reader that is already waiting.
      getFillInterest().onClose();
    }
  }
}
