package hotline.node.web.http;

import hotline.api.RefusalCodes;
import hotline.node.base.RequestMemory;
import hotline.node.peer.LinkLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Blocker;
import org.eclipse.jetty.util.BufferUtil;

/**
 * Reads the body of one request within limits on time, size, rate and memory. An instance is
 * confined to its request's thread.
 */
final class RequestBody extends InputStream {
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
   * The factor by which the bytes received for a request body may exceed the body's size limit. It
   * allows for the overhead of a body that arrives in many small chunks.
   */
  private static final int BODY_OVERHEAD_FACTOR = 8;

  /** The largest amount of data that TLS holds back until all of it has arrived. */
  private static final int TLS_RECORD_BYTES_MAX = 16_384;

  private static final int DISCARD_BUFFER_BYTES = 32_768;

  private final Request request;
  private final Connection http;
  private final LimitedEndPoint endPoint;

  /** The connection's count of bytes when the headers were complete. */
  private final long earlierBytes;

  private int maxBytes;
  private int memoryBytesPerBodyByte;
  private boolean slowLinkAllowed;
  private long deadlineNs;
  private long chargedBytes;

  /** The bytes that have arrived but have not been read. */
  private ByteBuffer unread = ByteBuffer.allocate(0);

  private boolean hasEnded;

  RequestBody(Request request, Connection http) {
    this.request = request;
    this.http = http;
    endPoint = LimitedEndPoint.of(http.getEndPoint());
    earlierBytes = http.getBytesIn();
    hasEnded =
        request.getLength() <= 0 && !request.getHeaders().contains(HttpHeader.TRANSFER_ENCODING);
  }

  /**
   * Starts the timeout within which the body must arrive, and returns this stream.
   *
   * @param sizeLimit the maximum size of the body
   * @param memoryFactor the bytes of memory that each of its bytes needs until the request is
   *     answered
   * @param extendForSlowLink whether each byte extends the timeout
   */
  InputStream open(int sizeLimit, int memoryFactor, boolean extendForSlowLink) {
    maxBytes = sizeLimit;
    memoryBytesPerBodyByte = memoryFactor;
    slowLinkAllowed = extendForSlowLink;
    deadlineNs = System.nanoTime() + endPoint.requestTimeout().toNanos();
    if (extendForSlowLink) {
      // Bytes extend the timeout only once they are decrypted, so it must stay one record ahead.
      long expectedBytes = request.getLength() < 0 ? sizeLimit : request.getLength();
      extendDeadline(Math.min(expectedBytes, TLS_RECORD_BYTES_MAX));
    }
    // Refuse at once a body whose declared length exceeds the whole memory budget, regardless of
    // what other requests are using.
    long declaredBytes = Math.clamp(request.getLength(), 0, sizeLimit);
    RequestMemory.current().requireWithinBudget(declaredBytes * memoryFactor);
    return this;
  }

  /** Returns whether the whole body has been taken from the connection. */
  boolean hasEnded() {
    return hasEnded;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    while (length > 0 && !unread.hasRemaining()) {
      if (hasEnded) {
        return -1;
      }
      endPoint.limits().setTimeout(Duration.ofNanos(deadlineNs - System.nanoTime()));
      try {
        receive();
      } finally {
        endPoint.limits().clearTimeout();
      }
      chargeReceivedBytes();
    }
    int count = Math.min(length, unread.remaining());
    unread.get(target, offset, count);
    return count;
  }

  /** Takes the next part of the body, or waits until more may have arrived. */
  private void receive() throws IOException {
    Content.Chunk chunk = request.read();
    if (chunk == null) {
      try (Blocker.Runnable arrival = Blocker.runnable()) {
        request.demand(arrival);
        arrival.block();
      }
    } else if (Content.Chunk.isFailure(chunk)) {
      // Jetty reports a malformed chunk in the same way as its own stop and a lost connection. Only
      // the first may get status 400, after which a caller does not try again.
      if (request.getConnectionMetaData().getConnector().isShutdown()) {
        throw Problem.newException(503, RefusalCodes.STOPPING, "The node is shutting down.");
      }
      if (http.getEndPoint().isInputShutdown()) {
        throw new IOException("the client timed out or disconnected", chunk.getFailure());
      }
      throw Problem.malformedHttp(400).toException();
    } else {
      unread = ByteBuffer.wrap(BufferUtil.toArray(chunk.getByteBuffer()));
      hasEnded = chunk.isLast();
      chunk.release();
    }
  }

  private void chargeReceivedBytes() {
    long newBytes = http.getBytesIn() - earlierBytes - chargedBytes;
    chargedBytes += newBytes;
    if (chargedBytes > (long) maxBytes * BODY_OVERHEAD_FACTOR + SMALL_BODY_BYTES_MAX) {
      throw BodyReader.tooLargeException(maxBytes);
    }
    if (slowLinkAllowed) {
      extendDeadline(newBytes);
    }
    if (chargedBytes > SMALL_BODY_BYTES_MAX) {
      throttle(newBytes);
      RequestMemory.current().resize(chargedBytes * memoryBytesPerBodyByte);
    }
  }

  private void extendDeadline(long bytes) {
    deadlineNs += LinkLimits.transferTimeAtLowestRate(bytes).toNanos();
  }

  /**
   * Throttles reading. All large bodies share one rate limit, which leaves CPU time for other work.
   */
  private static void throttle(long bytes) {
    long nowNs = System.nanoTime();
    long costNs = TimeUnit.SECONDS.toNanos(bytes) / LARGE_BODY_BYTES_PER_SECOND_MAX;
    long dueNs = THROTTLED_UNTIL_NS.updateAndGet(due -> Math.max(due - nowNs, 0) + nowNs + costNs);
    LockSupport.parkNanos(dueNs - nowNs);
  }

  /**
   * Discards what the client sends, until it closes the connection or exceeds the timeout or the
   * given size. It bypasses the parser, because the body may be malformed. If the connection were
   * closed at once, a client that is still sending might never receive the response.
   */
  void discard(long bytesMax) throws IOException {
    endPoint.limits().setTimeout(endPoint.requestTimeout());
    EndPoint source = http.getEndPoint();
    ByteBuffer buffer = BufferUtil.allocate(DISCARD_BUFFER_BYTES);
    long remaining = bytesMax;
    while (remaining > 0) {
      BufferUtil.clear(buffer);
      int bytes = source.fill(buffer);
      if (bytes < 0) {
        return;
      }
      if (bytes == 0) {
        try (Blocker.Callback arrival = Blocker.callback()) {
          if (!source.tryFillInterested(arrival)) {
            // The parser is still waiting for the body, which happens when the server stops.
            arrival.succeeded();
            return;
          }
          arrival.block();
        }
      } else {
        remaining -= bytes;
        throttle(bytes);
      }
    }
  }
}
