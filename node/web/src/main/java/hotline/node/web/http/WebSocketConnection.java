package hotline.node.web.http;

import hotline.api.RefusalCodes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.api.StatusCode;
import org.eclipse.jetty.websocket.server.ServerWebSocketContainer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server's end of a WebSocket (RFC 6455) for short messages, with blocking methods.
 *
 * <p>An ordinary route calls {@link #accept}, so the request has passed the same checks of host,
 * proxy, origin and session as every other. Jetty reads the next message only when {@link #read}
 * asks for it, and closes the connection of a client that violates the protocol.
 *
 * <p>Only the conversation's thread may read. Any thread may send or close.
 */
public final class WebSocketConnection {
  private static final Logger LOG = LoggerFactory.getLogger(WebSocketConnection.class);
  private static final int MESSAGE_BYTES_MAX = 1_024;

  /** A complete message from the client. */
  @SuppressWarnings("ArrayRecordComponent") // Messages are never compared or hashed.
  public record Incoming(boolean text, byte[] bytes) {}

  /** Uses a WebSocket on a thread of its own. The WebSocket is closed when it returns. */
  public interface Conversation {
    void run(WebSocketConnection socket) throws IOException;
  }

  private final Session session;
  private final LimitedEndPoint endPoint;

  /** Holds the one message that has been asked for, and an empty value once the input has ended. */
  private final BlockingQueue<Optional<Incoming>> arrivals = new ArrayBlockingQueue<>(2);

  private volatile boolean closed;

  /** Whether the end of the input has been taken. Only the reading thread uses it. */
  private boolean inputEnded;

  private WebSocketConnection(Session session, LimitedEndPoint endPoint) {
    this.session = session;
    this.endPoint = endPoint;
  }

  /** Prepares a server for WebSockets. No path accepts one, unless its route does. */
  static void install(Server server) {
    ServerWebSocketContainer container = ServerWebSocketContainer.ensure(server);
    container.setMaxTextMessageSize(MESSAGE_BYTES_MAX);
    container.setMaxBinaryMessageSize(MESSAGE_BYTES_MAX);
    container.setMaxFrameSize(MESSAGE_BYTES_MAX);
    container.setAutoFragment(false);
    container.setIdleTimeout(Duration.ZERO);
  }

  /** Closes a server's WebSockets normally. Jetty's own stop would use another close code. */
  static void closeAll(Server server) {
    for (Session each : ServerWebSocketContainer.ensure(server).getOpenSessions()) {
      each.close(StatusCode.NORMAL, null, Callback.NOOP);
    }
  }

  /**
   * Completes the handshake. The conversation begins when the route returns, which must then send
   * no response.
   */
  public static void accept(Exchange exchange, Conversation conversation) {
    boolean upgraded =
        exchange.header("Sec-WebSocket-Key").orElse("").matches("[A-Za-z0-9+/]{22}==")
            && exchange.upgrade((_, response, _) -> {
              response.setExtensions(List.of());
              return new Listener(exchange.endPoint(), conversation);
            });
    if (!upgraded) {
      throw Problem.newException(
          400,
          RefusalCodes.MALFORMED,
          "This address accepts only a WebSocket. A proxy must pass on the Upgrade header.");
    }
  }

  /** Receives Jetty's events. It is public, because Jetty calls it by reflection. */
  public static final class Listener implements Session.Listener {
    private final LimitedEndPoint endPoint;
    private final Conversation conversation;
    private volatile @Nullable WebSocketConnection socket;

    private Listener(LimitedEndPoint endPoint, Conversation conversation) {
      this.endPoint = endPoint;
      this.conversation = conversation;
    }

    @Override
    public void onWebSocketOpen(Session session) {
      WebSocketConnection opened = new WebSocketConnection(session, endPoint);
      socket = opened;
      Thread.ofVirtual().name("web socket").start(() -> opened.converse(conversation));
    }

    @Override
    public void onWebSocketText(String text) {
      deliver(Optional.of(new Incoming(true, text.getBytes(StandardCharsets.UTF_8))));
    }

    @Override
    public void onWebSocketBinary(ByteBuffer payload, Callback callback) {
      byte[] bytes = BufferUtil.toArray(payload);
      callback.succeed();
      deliver(Optional.of(new Incoming(false, bytes)));
    }

    @Override
    public void onWebSocketError(Throwable cause) {
      LOG.debug("a WebSocket has failed", cause);
    }

    @Override
    public void onWebSocketClose(int code, @Nullable String reason, Callback callback) {
      WebSocketConnection opened = socket;
      if (opened != null) {
        // Jetty would otherwise answer with the client's own close code.
        opened.close();
      }
      deliver(Optional.empty());
      callback.succeed();
    }

    private void deliver(Optional<Incoming> arrival) {
      WebSocketConnection opened = socket;
      if (opened != null) {
        opened.arrivals.add(arrival);
      }
    }
  }

  private void converse(Conversation conversation) {
    try {
      conversation.run(this);
    } catch (IOException e) {
      LOG.debug("a WebSocket has lost its connection", e);
    } catch (RuntimeException e) {
      LOG.error("could not serve a WebSocket", e);
    } finally {
      close();
      // Unread data would make the operating system reset the connection, and the client could then
      // lose the last messages.
      while (!inputEnded) {
        var _ = nextArrival();
      }
    }
  }

  /**
   * Waits for the next message. Returns empty once either end has begun to close the connection, or
   * the connection is lost or silent for too long.
   */
  public Optional<Incoming> read() {
    return closed || inputEnded ? Optional.empty() : nextArrival();
  }

  private Optional<Incoming> nextArrival() {
    Optional<Incoming> arrival = Optional.empty();
    try {
      session.demand();
      arrival = arrivals.take();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    inputEnded = arrival.isEmpty();
    return arrival;
  }

  /** Sends a value as a text message in JSON. */
  public void sendJson(Object value) throws IOException {
    sendUnlessClosed(sent -> session.sendText(Json.toJsonLine(value), sent));
  }

  /** Sends several binary messages in order. */
  public void sendBinary(List<byte[]> messages) throws IOException {
    for (byte[] message : messages) {
      sendUnlessClosed(sent -> session.sendBinary(ByteBuffer.wrap(message), sent));
    }
  }

  private void sendUnlessClosed(Consumer<Callback> send) throws IOException {
    try {
      if (!closed) {
        Callback.Completable.with(send::accept).join();
      }
    } catch (CompletionException e) {
      throw new IOException("cannot write to the WebSocket", e);
    }
  }

  /** Returns whether either end has begun to close the connection. */
  public boolean isClosed() {
    return closed;
  }

  /** Begins the closing handshake. The connection is cut if the client does not complete it. */
  public void close() {
    closed = true;
    endPoint.onWebSocketClosing();
    session.close(StatusCode.NORMAL, null, Callback.NOOP);
  }
}
