package hotline.node.web;

import hotline.node.peer.LinkLimits;
import hotline.node.tls.Connections;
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
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Reads one connection's requests within limits of time and memory. The server's own reader waits
 * for ever, and keeps a line or a chunk of any length. Used by the thread of its connection alone.
 */
final class RequestReader {
  /** The memory for all large bodies together: half of the heap. */
  private static final int MEMORY_KIB = (int) (Runtime.getRuntime().maxMemory() / 2 / 1024);

  private static final Semaphore FREE_KIB = new Semaphore(MEMORY_KIB);

  /** A body as small as this takes nothing of it: a STOP always comes in. */
  private static final int SMALL_BYTES = 24_576;

  private static final long LARGE_BYTES_A_SECOND = 20_000_000;

  /** When all that was read of large bodies is paid for, by the system's nanosecond clock. */
  private static final AtomicLong DUE_NS = new AtomicLong(System.nanoTime());

  /** The limit for request line and headers, including the overhead of each piece. */
  private static final int HEAD_BYTES_MAX = 49_152;

  private static final int HEAD_LINES_MAX = 128;
  private static final int PIECE_BYTES = 64;

  /** A body may come in pieces and chunks as small as this makes it. */
  private static final int KEPT_BY_BYTE = 8;

  /** How much of a refused body is skipped for an unidentified caller. */
  private static final int LEFT_BYTES_MAX = 1 << 20;

  /** An answer has this time, and more by its length at the slowest rate that is served. */
  private static final Duration ANSWER = Duration.ofSeconds(20);

  private static final int ANSWER_BYTES_A_SECOND = 16_384;

  private static final ThreadLocal<RequestReader> HERE = new ThreadLocal<>();

  private final HelidonSocket socket;
  private final Connections.Connection connection;
  private final Duration time;

  private At at = At.WAITING;
  private boolean isStranger = true;
  private boolean slowLink;

  /** When the head or the body has to be there. */
  private long endNs;

  private long kept;
  private long keptMax;
  private int takenKib;
  private int memoryPerByte;
  private int lines;
  private boolean lineIsEmpty;
  private boolean headEnds;

  private enum At {
    WAITING,
    HEAD,
    BODY
  }

  /**
   * Binds itself to the current thread.
   *
   * @param time for the headers, and for a body
   */
  RequestReader(HelidonSocket socket, Connections.Connection connection, Duration time) {
    this.socket = socket;
    this.connection = connection;
    this.time = time;
    HERE.set(this);
  }

  /** That of the connection whose request this thread answers. */
  static RequestReader here() {
    return Objects.requireNonNull(HERE.get(), "this thread serves no connection");
  }

  /** The source from which the server reads requests. */
  DataReader reader() {
    return DataReader.create(this::next);
  }

  private byte[] next() {
    byte[] piece = piece(at == At.WAITING ? Connections.IDLE.toNanos() : endNs - System.nanoTime());
    if (at == At.WAITING) {
      begin(At.HEAD, HEAD_BYTES_MAX);
      lines = 0;
      lineIsEmpty = false;
      headEnds = false;
    }
    kept += piece.length + PIECE_BYTES;
    if (at == At.HEAD) {
      countLines(piece);
      if (kept > keptMax || lines > HEAD_LINES_MAX) {
        throw RequestException.builder()
            .type(EventType.BAD_REQUEST)
            .status(Status.create(431))
            .setKeepAlive(false)
            .message("too many headers")
            .build();
      }
    } else {
      takeMemory(piece.length);
      endNs += slowLink ? LinkLimits.transferTime(piece.length).toNanos() : 0;
    }
    return piece;
  }

  private void begin(At next, long mostKept) {
    at = next;
    kept = 0;
    keptMax = mostKept;
    endNs = System.nanoTime() + time.toNanos();
  }

  /** The next bytes; the connection is closed if none arrive in time. */
  private byte[] piece(long withinNs) {
    connection.within(Duration.ofNanos(withinNs));
    byte[] piece;
    try {
      piece = socket.get();
    } catch (UncheckedIOException gone) {
      throw new ServerConnectionException("the caller is late or gone", gone);
    }
    connection.withoutLimit();
    if (piece == null) {
      throw new DataReader.InsufficientDataAvailableException();
    }
    return piece;
  }

  /** Counts the lines of the head; behind an empty one, none is counted any more. */
  private void countLines(byte[] piece) {
    for (int i = 0; i < piece.length && !headEnds; i++) {
      if (piece[i] == '\n') {
        headEnds = lineIsEmpty;
        lineIsEmpty = true;
        lines++;
      } else if (piece[i] != '\r') {
        lineIsEmpty = false;
      }
    }
  }

  private void takeMemory(int bytes) {
    if (kept > keptMax) {
      throw BodyReader.tooLarge(keptMax / KEPT_BY_BYTE);
    }
    if (kept <= SMALL_BYTES) {
      return;
    }
    pace(bytes);
    int more = memoryKib(kept) - takenKib;
    if (more > 0 && !FREE_KIB.tryAcquire(more)) {
      throw Problem.refusal(503, "busy", "The node reads too many large bodies. Try again.");
    }
    takenKib += Math.max(0, more);
  }

  /** Returns the memory that a body of this size needs, or refuses one that can never have it. */
  private int memoryKib(long bytes) {
    long wantedKib = bytes * memoryPerByte / 1024;
    if (wantedKib > MEMORY_KIB) {
      throw Problem.refusal(
          413,
          "too-large-for-memory",
          "This node has too little memory for a body of this size: start it with more (-Xmx).");
    }
    return (int) wantedKib;
  }

  /**
   * Waits until these bytes are due: all large bodies share one rate, so that there is time left.
   */
  private static void pace(int bytes) {
    long nowNs = System.nanoTime();
    long costNs = TimeUnit.SECONDS.toNanos(bytes) / LARGE_BYTES_A_SECOND;
    long dueNs = DUE_NS.updateAndGet(due -> Math.max(due - nowNs, 0) + nowNs + costNs);
    LockSupport.parkNanos(dueNs - nowNs);
  }

  /** Sets the owner, equal for all connections of one person. */
  void comesFrom(Object person) {
    isStranger = false;
    connection.belongsTo(person);
  }

  /**
   * Extends the time limits for bodies and answers by their size, down to the lowest rate of a link
   * between nodes. Only an authenticated party may be allowed this.
   */
  void allowSlowLink() {
    slowLink = true;
  }

  /**
   * Opens the body of the request, which has to arrive in time.
   *
   * @param maxBytes that it may have
   * @param perByte of memory, that each of its bytes takes until the request is answered
   */
  InputStream body(ServerRequest request, int maxBytes, int perByte) {
    begin(At.BODY, (long) maxBytes * KEPT_BY_BYTE + SMALL_BYTES);
    memoryPerByte = perByte;
    // A body that can never fit is refused at once, whatever other bodies are being read.
    int _ = memoryKib(Math.min(maxBytes, request.headers().contentLength().orElse(0)));
    return request.content().inputStream();
  }

  /** An answer goes out, which has to be taken in time. */
  void sends(int bytes) {
    connection.within(
        slowLink
            ? ANSWER.plus(LinkLimits.transferTime(bytes))
            : ANSWER.plusSeconds(bytes / ANSWER_BYTES_A_SECOND));
  }

  /** Returns the body's memory to the shared budget. */
  void releaseMemory() {
    FREE_KIB.release(takenKib);
    takenKib = 0;
  }

  /** The request is answered, or given up. */
  void ends() {
    releaseMemory();
    at = At.WAITING;
    connection.withoutLimit();
  }

  /**
   * Lets the rest of a body pass, and closes the connection. Closed at once, it could take the
   * answer from a caller who still sends.
   */
  CloseConnectionException closes() {
    endNs = System.nanoTime() + time.toNanos();
    long left = isStranger ? LEFT_BYTES_MAX : BodyReader.SEALED_MAX;
    try {
      while (left > 0) {
        int bytes = piece(endNs - System.nanoTime()).length;
        left -= bytes;
        pace(bytes);
      }
    } catch (ServerConnectionException | DataReader.InsufficientDataAvailableException gone) {
      return new CloseConnectionException("answered", gone);
    }
    return new CloseConnectionException("answered");
  }
}
