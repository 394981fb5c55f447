package hotline.node.web.http;

import hotline.node.base.RequestMemory;
import hotline.node.peer.LinkLimits;
import hotline.node.tls.ConnectionLimiter;
import io.helidon.common.buffers.DataReader;
import io.helidon.common.socket.HelidonSocket;
import io.helidon.http.DirectHandler.EventType;
import io.helidon.http.RequestException;
import io.helidon.http.Status;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.ServerConnectionException;
import io.helidon.webserver.http.ServerRequest;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Reads the requests of one connection within limits on time and memory. The server's own reader
 * waits indefinitely, and buffers lines and chunks of any length. An instance is confined to its
 * connection's thread.
 */
public final class RequestReader {
  /**
   * The maximum size in bytes of a request body that is exempt from the shared memory budget. The
   * exemption ensures that a STOP is accepted even when the budget is exhausted.
   */
  private static final int SMALL_BODY_BYTES_MAX = 24_576;

  private static final long LARGE_BODY_BYTES_PER_SECOND_MAX = 20_000_000;

  /**
   * The {@link System#nanoTime} until which reading large request bodies must pause to stay within
   * their shared rate limit.
   */
  private static final AtomicLong THROTTLED_UNTIL_NS = new AtomicLong(System.nanoTime());

  /**
   * The maximum size of the request line and the headers, in bytes, including an allowance for each
   * chunk that is read.
   */
  private static final int HEADER_BYTES_MAX = 49_152;

  private static final int HEADER_LINES_MAX = 128;
  private static final int CHUNK_OVERHEAD_BYTES = 64;

  /**
   * The factor by which the bytes counted for a request body may exceed the body's size limit. It
   * allows for the overhead of a body that arrives in many small chunks.
   */
  private static final int BODY_OVERHEAD_FACTOR = 8;

  /**
   * The maximum number of bytes of a refused request body that are read and discarded before the
   * connection of an unauthenticated client is closed.
   */
  private static final int DISCARDED_BODY_BYTES_MAX = 1 << 20;

  /** The base timeout for sending a response, which is extended in proportion to its length. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(20);

  private static final int RESPONSE_BYTES_PER_SECOND_MIN = 16_384;

  /**
   * How long a response may make no progress. A blocked write resumes only when about a megabyte of
   * the socket's buffer has drained, which takes over a minute at the lowest rate.
   */
  private static final Duration RESPONSE_STALL_TIMEOUT = Duration.ofMinutes(2);

  private static final String HTTP_1_PREFIX = " HTTP/1.";
  private static final String HOST_PREFIX = "host:";

  /**
   * The header that is added to an HTTP/1.0 request without one, because the server requires it.
   * The name is reserved (RFC 2606), so every route that checks the host refuses the request.
   */
  private static final byte[] PLACEHOLDER_HOST_HEADER =
      "Host: unnamed.invalid\r\n".getBytes(StandardCharsets.US_ASCII);

  /** How long the client of a WebSocket may be silent, and how long it may take to close. */
  private static final Duration WEB_SOCKET_IDLE_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration WEB_SOCKET_CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private static final ThreadLocal<RequestReader> CURRENT_READER = new ThreadLocal<>();

  private final HelidonSocket socket;
  private final ConnectionLimiter.Connection connection;
  private final Duration requestTimeout;

  private final DataReader dataReader = DataReader.create(this::readNextChunk);

  /** Whether the WebSocket on this connection is closing. Guarded by this object's lock. */
  private boolean closing;

  private ReadPhase phase = ReadPhase.WAITING;
  private boolean unauthenticated = true;
  private boolean slowLinkAllowed;

  /** The deadline for the headers or the body that are being read. */
  private long deadlineNs;

  private long bufferedBytes;
  private long bufferedBytesMax;
  private long responseDeadlineNs;
  private int memoryBytesPerBodyByte;
  private int headerLineCount;
  private boolean headersEnded;

  /** The number of characters of {@link #HTTP_1_PREFIX} with which the request line ends so far. */
  private int versionPrefixLength;

  private boolean http10;
  private boolean hasHostHeader;

  /** The first characters of the current header line, up to the length of {@link #HOST_PREFIX}. */
  private String lineStart = "";

  private enum ReadPhase {
    WAITING,
    HEAD,
    BODY,
    WEB_SOCKET
  }

  /**
   * Creates a reader and binds it to the current thread.
   *
   * @param requestTimeout the timeout for the headers, and for a body
   */
  RequestReader(
      HelidonSocket socket, ConnectionLimiter.Connection connection, Duration requestTimeout) {
    this.socket = socket;
    this.connection = connection;
    this.requestTimeout = requestTimeout;
    CURRENT_READER.set(this);
  }

  /** Returns the reader of the connection that the current thread serves. */
  public static RequestReader current() {
    return Objects.requireNonNull(CURRENT_READER.get(), "this thread serves no connection");
  }

  /** Returns the source from which the server reads requests. */
  DataReader dataReader() {
    return dataReader;
  }

  /** Switches the connection from HTTP to a WebSocket, and returns its socket. */
  HelidonSocket upgrade() {
    phase = ReadPhase.WEB_SOCKET;
    connection.setTimeout(WEB_SOCKET_IDLE_TIMEOUT);
    return socket;
  }

  boolean isUpgraded() {
    return phase == ReadPhase.WEB_SOCKET;
  }

  /** Cuts the WebSocket after a short time, whatever the client sends. Any thread may call this. */
  synchronized void closeSoon() {
    closing = true;
    connection.setTimeout(WEB_SOCKET_CLOSE_TIMEOUT);
  }

  /** Reads from a WebSocket. Its timeout keeps running, so that it also ends a blocked write. */
  private byte[] readWebSocketChunk() {
    byte[] chunk = socket.get();
    if (chunk == null) {
      throw new DataReader.InsufficientDataAvailableException();
    }
    synchronized (this) {
      if (!closing) {
        connection.setTimeout(WEB_SOCKET_IDLE_TIMEOUT);
      }
    }
    return chunk;
  }

  private byte[] readNextChunk() {
    if (isUpgraded()) {
      return readWebSocketChunk();
    }
    byte[] chunk =
        readChunk(
            phase == ReadPhase.WAITING
                ? ConnectionLimiter.IDLE_TIMEOUT.toNanos()
                : deadlineNs - System.nanoTime());
    if (phase == ReadPhase.WAITING) {
      beginPhase(ReadPhase.HEAD, HEADER_BYTES_MAX);
      headerLineCount = 0;
      lineStart = "";
      hasHostHeader = false;
      headersEnded = false;
      versionPrefixLength = 0;
    }
    bufferedBytes += chunk.length + CHUNK_OVERHEAD_BYTES;
    if (phase == ReadPhase.HEAD) {
      chunk = scanHeaders(chunk);
      if (bufferedBytes > bufferedBytesMax || headerLineCount > HEADER_LINES_MAX) {
        throw RequestException.builder()
            .type(EventType.BAD_REQUEST)
            .status(Status.create(431))
            .setKeepAlive(false)
            .message("too many headers")
            .build();
      }
    } else {
      reserveMemory(chunk.length);
      deadlineNs +=
          slowLinkAllowed ? LinkLimits.transferTimeAtLowestRate(chunk.length).toNanos() : 0;
    }
    return chunk;
  }

  private void beginPhase(ReadPhase next, long bytesMax) {
    phase = next;
    bufferedBytes = 0;
    bufferedBytesMax = bytesMax;
    deadlineNs = System.nanoTime() + requestTimeout.toNanos();
  }

  /** Reads the next bytes. The connection is closed if none arrive in time. */
  private byte[] readChunk(long timeoutNs) {
    connection.setTimeout(Duration.ofNanos(timeoutNs));
    byte[] chunk;
    try {
      chunk = socket.get();
    } catch (UncheckedIOException e) {
      throw new ServerConnectionException("the client timed out or disconnected", e);
    }
    connection.clearTimeout();
    if (chunk == null) {
      throw new DataReader.InsufficientDataAvailableException();
    }
    return chunk;
  }

  /**
   * Counts the header lines, up to the empty line that ends them. Returns the chunk with the
   * changes that the server needs to accept HTTP/1.0.
   */
  private byte[] scanHeaders(byte[] chunk) {
    byte[] result = chunk;
    for (int i = 0; i < chunk.length && !headersEnded; i++) {
      if (headerLineCount == 0) {
        chunk[i] = upgradeHttp10(chunk[i]);
      }
      boolean isLineEnd = chunk[i] == '\r' || chunk[i] == '\n';
      if (http10 && !hasHostHeader && isLineEnd && lineStart.isEmpty()) {
        hasHostHeader = true;
        result =
            ByteBuffer.allocate(chunk.length + PLACEHOLDER_HOST_HEADER.length)
                .put(chunk, 0, i)
                .put(PLACEHOLDER_HOST_HEADER)
                .put(chunk, i, chunk.length - i)
                .array();
      }
      if (chunk[i] == '\n') {
        headersEnded = headerLineCount > 0 && lineStart.isEmpty();
        hasHostHeader |= lineStart.equalsIgnoreCase(HOST_PREFIX);
        lineStart = "";
        headerLineCount++;
      } else if (!isLineEnd && lineStart.length() < HOST_PREFIX.length()) {
        lineStart += (char) chunk[i];
      }
    }
    return result;
  }

  /**
   * Takes the next byte of the request line, and returns it so that HTTP/1.0 reads as HTTP/1.1. The
   * server refuses HTTP/1.0, which nginx and some load balancers use by default. Only event streams
   * are chunked, and nginx decodes those even if it asked in HTTP/1.0.
   */
  private byte upgradeHttp10(byte next) {
    boolean isMinorVersion = versionPrefixLength == HTTP_1_PREFIX.length();
    boolean continuesPrefix = !isMinorVersion && next == HTTP_1_PREFIX.charAt(versionPrefixLength);
    versionPrefixLength = continuesPrefix ? versionPrefixLength + 1 : 0;
    if (isMinorVersion && next == '0') {
      http10 = true;
      return '1';
    }
    return next;
  }

  /** Returns whether the client uses HTTP/1.0, and so sends only one request. */
  boolean isHttp10() {
    return http10;
  }

  private void reserveMemory(int bytes) {
    if (bufferedBytes > bufferedBytesMax) {
      throw BodyReader.tooLargeException(bufferedBytesMax / BODY_OVERHEAD_FACTOR);
    }
    if (bufferedBytes <= SMALL_BODY_BYTES_MAX) {
      return;
    }
    throttleLargeBody(bytes);
    RequestMemory.current().resize(bufferedBytes * memoryBytesPerBodyByte);
  }

  /**
   * Throttles reading. All large bodies share one rate limit, which leaves CPU time for other work.
   */
  private static void throttleLargeBody(int bytes) {
    long nowNs = System.nanoTime();
    long costNs = TimeUnit.SECONDS.toNanos(bytes) / LARGE_BODY_BYTES_PER_SECOND_MAX;
    long dueNs = THROTTLED_UNTIL_NS.updateAndGet(due -> Math.max(due - nowNs, 0) + nowNs + costNs);
    LockSupport.parkNanos(dueNs - nowNs);
  }

  /**
   * Marks the connection as authenticated, and sets the user to whom it belongs. Equal objects must
   * be passed for all connections of the same user.
   */
  public void setOwner(Object owner) {
    unauthenticated = false;
    connection.setOwner(owner);
    RequestMemory.current().setUser(owner);
  }

  /**
   * Extends this connection's time limits for request bodies and responses by their transfer time
   * on the slowest supported link. This method must be called only for an authenticated party.
   */
  public void allowSlowLink() {
    slowLinkAllowed = true;
  }

  /**
   * Opens the request's body, which must arrive within the timeout.
   *
   * @param maxBytes the maximum size of the body
   * @param memoryFactor the bytes of memory that each of its bytes needs until the request is
   *     answered
   */
  InputStream openBody(ServerRequest request, int maxBytes, int memoryFactor) {
    beginPhase(ReadPhase.BODY, (long) maxBytes * BODY_OVERHEAD_FACTOR + SMALL_BODY_BYTES_MAX);
    memoryBytesPerBodyByte = memoryFactor;
    // Refuse at once a body whose declared length exceeds the whole memory budget, regardless of
    // what other requests are using.
    long declaredBytes = Math.min(maxBytes, request.headers().contentLength().orElse(0));
    RequestMemory.current().requireWithinBudget(declaredBytes * memoryFactor);
    return request.content().inputStream();
  }

  /** Starts the timeout for sending a response of the given size. */
  void startResponseTimeout(long bytes) {
    Duration transferTime =
        slowLinkAllowed
            ? LinkLimits.transferTimeAtLowestRate(bytes)
            : Duration.ofSeconds(bytes / RESPONSE_BYTES_PER_SECOND_MIN);
    responseDeadlineNs = System.nanoTime() + RESPONSE_TIMEOUT.plus(transferTime).toNanos();
    onResponseProgress();
  }

  /** Notes that a part of the response has been written, which restarts the stall timeout. */
  void onResponseProgress() {
    long remainingNs = responseDeadlineNs - System.nanoTime();
    connection.setTimeout(
        Duration.ofNanos(
            slowLinkAllowed
                ? remainingNs
                : Math.min(remainingNs, RESPONSE_STALL_TIMEOUT.toNanos())));
  }

  /** Resets the reader after a request has been answered or abandoned. */
  void endRequest() {
    phase = ReadPhase.WAITING;
    connection.clearTimeout();
  }

  /**
   * Reads and discards the rest of a request body, and returns the exception that closes the
   * connection. If the connection were closed at once, a client that is still sending might never
   * receive the response.
   */
  CloseConnectionException drainAndClose() {
    deadlineNs = System.nanoTime() + requestTimeout.toNanos();
    long remaining =
        unauthenticated ? DISCARDED_BODY_BYTES_MAX : BodyReader.EVIDENCE_FILE_BYTES_MAX;
    try {
      while (remaining > 0) {
        int bytes = readChunk(deadlineNs - System.nanoTime()).length;
        remaining -= bytes;
        throttleLargeBody(bytes);
      }
    } catch (ServerConnectionException | DataReader.InsufficientDataAvailableException e) {
      return new CloseConnectionException("answered", e);
    }
    return new CloseConnectionException("answered");
  }
}
