package hotline.node.web.http;

import hotline.api.RefusalCodes;
import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataReader;
import io.helidon.common.socket.HelidonSocket;
import io.helidon.websocket.ClientWsFrame;
import io.helidon.websocket.WsCloseException;
import io.helidon.websocket.WsOpCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The server's end of a WebSocket (RFC 6455) for short messages.
 *
 * <p>The HTTP server's own WebSocket support upgrades a connection before any route runs. Here, an
 * ordinary route calls {@link #accept} instead, so the request has passed the same checks of host,
 * proxy, origin and session as every other.
 *
 * <p>The HTTP server's parser reads the individual frames, and rejects reserved bits and missing
 * masks. This class assembles messages, and applies the rules for fragments, control frames and
 * text. A client that violates the protocol receives the corresponding close code. Nothing is sent
 * after the Close frame.
 *
 * <p>Only the thread that accepted the connection may read. Any thread may send or close.
 */
public final class WebSocketConnection {
  private static final int MESSAGE_BYTES_MAX = 1_024;
  private static final int SHORT_LENGTH_MAX = 125;
  private static final int TWO_BYTE_LENGTH_MARKER = 126;
  private static final int FINAL_FRAME_FLAG = 0x80;
  private static final String HANDSHAKE_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

  // These close codes are defined in RFC 6455, section 7.4.1.
  private static final int NORMAL_CLOSURE = 1000;
  private static final int PROTOCOL_ERROR = 1002;
  private static final int INVALID_TEXT = 1007;
  private static final int MESSAGE_TOO_BIG = 1009;

  /** A complete message from the client. */
  @SuppressWarnings("ArrayRecordComponent") // Messages are never compared or hashed.
  public record Incoming(boolean text, byte[] bytes) {}

  private final RequestReader reader;
  private final HelidonSocket socket;
  private final DataReader input;
  private final ReentrantLock sendLock = new ReentrantLock();

  /** Whether the Close frame has been sent. It is set only while {@link #sendLock} is held. */
  private volatile boolean closed;

  // Only the reading thread uses these fields.
  private boolean closedByClient;
  private boolean protocolViolated;

  private WebSocketConnection(RequestReader reader) {
    this.reader = reader;
    socket = reader.upgrade();
    input = reader.dataReader();
  }

  /**
   * Completes the handshake for the request that the current thread is handling. The connection is
   * closed when the route returns, which must then send no response.
   */
  public static WebSocketConnection accept(WebRequest request) throws IOException {
    String key = request.header().apply("Sec-WebSocket-Key").orElse("");
    if (!request.method().equals("GET")
        || request.header().apply("Upgrade").filter("websocket"::equalsIgnoreCase).isEmpty()
        || request.header().apply("Sec-WebSocket-Version").filter("13"::equals).isEmpty()
        || !key.matches("[A-Za-z0-9+/]{22}==")) {
      throw Problem.newException(
          400,
          RefusalCodes.MALFORMED,
          "This address accepts only a WebSocket. A proxy must pass on the Upgrade header.");
    }
    WebSocketConnection connection = new WebSocketConnection(RequestReader.current());
    String response =
        "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
            + ("Sec-WebSocket-Accept: " + acceptValueFor(key) + "\r\n\r\n");
    connection.write(response.getBytes(StandardCharsets.US_ASCII));
    return connection;
  }

  private static String acceptValueFor(String key) {
    try {
      byte[] text = (key + HANDSHAKE_SUFFIX).getBytes(StandardCharsets.US_ASCII);
      return Base64.getEncoder().encodeToString(MessageDigest.getInstance("SHA-1").digest(text));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("the JDK does not provide SHA-1", e);
    }
  }

  /**
   * Waits for the next message. Returns empty once either end has begun to close the connection.
   *
   * @throws IOException if the connection is lost or silent for too long, or the client violates
   *     the protocol or the limit on the size of a message
   */
  public Optional<Incoming> read() throws IOException {
    try {
      return readMessage();
    } catch (WsCloseException violation) {
      protocolViolated = true;
      close(violation.closeCode());
      throw new IOException("the client has violated the WebSocket protocol", violation);
    }
  }

  private Optional<Incoming> readMessage() throws IOException {
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    boolean begun = false;
    boolean text = false;
    while (!isClosed()) {
      ClientWsFrame frame = readFrame();
      WsOpCode type = frame.opCode();
      byte[] payload = frame.payloadData().readBytes();
      if (type == WsOpCode.CLOSE || type == WsOpCode.PING || type == WsOpCode.PONG) {
        require(frame.fin(), PROTOCOL_ERROR, "a control frame is fragmented");
        require(payload.length <= SHORT_LENGTH_MAX, PROTOCOL_ERROR, "a control frame is too long");
        handleControlFrame(type, payload);
        continue;
      }
      require(begun == (type == WsOpCode.CONTINUATION), PROTOCOL_ERROR, "a fragment is misplaced");
      begun = true;
      text |= type == WsOpCode.TEXT;
      message.writeBytes(payload);
      require(message.size() <= MESSAGE_BYTES_MAX, MESSAGE_TOO_BIG, "a message is too long");
      if (frame.fin()) {
        byte[] bytes = message.toByteArray();
        if (text) {
          requireUtf8(ByteBuffer.wrap(bytes));
        }
        return Optional.of(new Incoming(text, bytes));
      }
    }
    return Optional.empty();
  }

  private void handleControlFrame(WsOpCode type, byte[] payload) throws IOException {
    if (type == WsOpCode.PING) {
      sendUnlessClosed(encodeFrame(WsOpCode.PONG, payload));
    } else if (type == WsOpCode.CLOSE) {
      closedByClient = true;
      if (payload.length > 0) {
        ByteBuffer body = ByteBuffer.wrap(payload);
        require(
            payload.length >= Short.BYTES && isAllowedCloseCode(body.getShort()),
            PROTOCOL_ERROR,
            "the close code is invalid");
        requireUtf8(body);
      }
      close();
    }
  }

  /** Returns whether a code may appear in a Close frame. Codes 1004 to 1006 are reserved. */
  private static boolean isAllowedCloseCode(int code) {
    return (code >= 1000 && code <= 1003)
        || (code >= 1007 && code <= 1014)
        || (code >= 3000 && code <= 4999);
  }

  private static void requireUtf8(ByteBuffer bytes) {
    CoderResult result =
        StandardCharsets.UTF_8
            .newDecoder()
            .decode(bytes, CharBuffer.allocate(bytes.remaining()), true);
    require(!result.isError(), INVALID_TEXT, "a text is not valid UTF-8");
  }

  private static void require(boolean condition, int closeCode, String violation) {
    if (!condition) {
      throw new WsCloseException(violation, closeCode);
    }
  }

  /**
   * Reads one frame.
   *
   * @throws WsCloseException if the frame is malformed or too long
   */
  private ClientWsFrame readFrame() throws IOException {
    try {
      return ClientWsFrame.read(socket, input, MESSAGE_BYTES_MAX);
    } catch (WsCloseException e) {
      throw e;
    } catch (IllegalArgumentException e) {
      throw new WsCloseException("a frame has a reserved opcode", PROTOCOL_ERROR);
    } catch (RuntimeException e) {
      throw new IOException("cannot read from the WebSocket", e);
    }
  }

  /** Sends a value as a text message in JSON. */
  public void sendJson(Object value) throws IOException {
    sendUnlessClosed(encodeFrame(WsOpCode.TEXT, Json.write(value)));
  }

  /** Sends several binary messages with one write. */
  public void sendBinary(List<byte[]> messages) throws IOException {
    ByteArrayOutputStream frames = new ByteArrayOutputStream();
    messages.forEach(each -> frames.writeBytes(encodeFrame(WsOpCode.BINARY, each)));
    if (frames.size() > 0) {
      sendUnlessClosed(frames.toByteArray());
    }
  }

  /** Encodes a frame whose payload is shorter than 64 KiB. */
  private static byte[] encodeFrame(WsOpCode type, byte[] payload) {
    boolean isShort = payload.length <= SHORT_LENGTH_MAX;
    ByteBuffer frame =
        ByteBuffer.allocate((isShort ? 2 : 4) + payload.length)
            .put((byte) (FINAL_FRAME_FLAG | type.code()))
            .put((byte) (isShort ? payload.length : TWO_BYTE_LENGTH_MARKER));
    if (!isShort) {
      frame.putShort((short) payload.length);
    }
    return frame.put(payload).array();
  }

  private void sendUnlessClosed(byte[] frames) throws IOException {
    sendLock.lock();
    try {
      if (!isClosed()) {
        write(frames);
      }
    } finally {
      sendLock.unlock();
    }
  }

  private void write(byte[] bytes) throws IOException {
    sendLock.lock();
    try {
      socket.write(BufferData.create(bytes));
    } catch (RuntimeException e) {
      throw new IOException("cannot write to the WebSocket", e);
    } finally {
      sendLock.unlock();
    }
  }

  /** Returns whether this end has begun to close the connection. */
  public boolean isClosed() {
    return closed;
  }

  /** Begins the closing handshake. The connection is cut if the client does not complete it. */
  public void close() {
    close(NORMAL_CLOSURE);
  }

  private void close(int code) {
    if (!closed) {
      // This timeout also ends a blocked write, which would otherwise hold the lock indefinitely.
      reader.closeSoon();
    }
    sendLock.lock();
    try {
      if (!closed) {
        closed = true;
        byte[] payload = ByteBuffer.allocate(Short.BYTES).putShort((short) code).array();
        write(encodeFrame(WsOpCode.CLOSE, payload));
      }
    } catch (IOException _) {
      // The connection has already been lost.
    } finally {
      sendLock.unlock();
    }
  }

  /**
   * Closes the connection, and discards what the client sends until it has closed too. Unread data
   * would make the operating system reset the connection, and the client could then lose the last
   * messages.
   */
  public void closeAndAwaitClient() {
    close();
    try {
      while (!closedByClient) {
        if (protocolViolated) {
          // Frame boundaries are unknown after a protocol violation, so discard the raw bytes.
          input.ensureAvailable();
          input.skip(input.available());
        } else {
          closedByClient = readFrame().opCode() == WsOpCode.CLOSE;
        }
      }
    } catch (IOException | RuntimeException _) {
      // The client has disconnected or sent a malformed frame, or the close timeout has expired.
    }
  }
}
