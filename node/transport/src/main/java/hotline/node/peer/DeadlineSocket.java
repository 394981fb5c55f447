package hotline.node.peer;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * A socket that is closed when an operation on it stops making progress.
 *
 * <p>An operation times out if no byte arrives for the length of its timeout. It also times out if
 * it lasts longer than its timeout plus the time that the received bytes would take at the
 * {@linkplain LinkLimits lowest supported rate}. Bytes beyond the expected size do not extend the
 * deadline, so a peer cannot prolong an operation with padding. Bytes are counted below the TLS
 * layer, which would report progress only once per TLS record. Closing the socket also ends a
 * blocked write, which an ordinary socket timeout does not.
 */
final class DeadlineSocket extends Socket {
  private static final long TIMEOUT_CHECK_INTERVAL_MS = 100;
  private static final Set<DeadlineSocket> ACTIVE_SOCKETS = ConcurrentHashMap.newKeySet();

  static {
    Future<?> _ =
        Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("late-calls").factory())
            .scheduleWithFixedDelay(
                () -> ACTIVE_SOCKETS.forEach(DeadlineSocket::closeIfTimedOut),
                TIMEOUT_CHECK_INTERVAL_MS,
                TIMEOUT_CHECK_INTERVAL_MS,
                TimeUnit.MILLISECONDS);
  }

  /** The start of the current operation. Guarded by this object's lock, as are the fields below. */
  private long operationStartNs;

  private long timeoutNs;
  private long expectedBytes;
  private long lastByteReceivedAtNs;
  private long receivedBytes;
  private boolean timedOut;

  /**
   * Starts timing an operation, which the caller must end with {@link #endOperation}. The operation
   * may last for {@code timeout} plus the time needed to transfer {@code expectedBytes} at the
   * lowest supported rate.
   */
  synchronized void beginOperation(Duration timeout, long expectedBytes) {
    this.expectedBytes = expectedBytes;
    operationStartNs = System.nanoTime();
    lastByteReceivedAtNs = operationStartNs;
    timeoutNs = timeout.toNanos();
    receivedBytes = 0;
    ACTIVE_SOCKETS.add(this);
  }

  void endOperation() {
    ACTIVE_SOCKETS.remove(this);
  }

  /** Returns whether any byte has arrived during the latest operation. */
  synchronized boolean hasReceivedBytes() {
    return receivedBytes > 0;
  }

  synchronized boolean hasTimedOut() {
    return timedOut;
  }

  private synchronized int countReceived(int bytes) {
    if (bytes > 0) {
      receivedBytes += bytes;
      lastByteReceivedAtNs = System.nanoTime();
    }
    return bytes;
  }

  private synchronized boolean checkTimedOut() {
    long nowNs = System.nanoTime();
    long earnedNs =
        LinkLimits.transferTimeAtLowestRate(Math.min(receivedBytes, expectedBytes)).toNanos();
    timedOut |=
        ACTIVE_SOCKETS.contains(this)
            && (nowNs - lastByteReceivedAtNs > timeoutNs
                || nowNs - operationStartNs > timeoutNs + earnedNs);
    return timedOut;
  }

  private void closeIfTimedOut() {
    if (checkTimedOut()) {
      abort();
    }
  }

  /** Closes the socket without waiting for the peer. */
  void abort() {
    try {
      close();
    } catch (IOException _) {
      // A failure to close is ignored, because the socket is not used again.
    }
  }

  @Override
  public InputStream getInputStream() throws IOException {
    return new FilterInputStream(super.getInputStream()) {
      @Override
      public int read() throws IOException {
        int next = in.read();
        int _ = countReceived(next < 0 ? 0 : 1);
        return next;
      }

      @Override
      public int read(byte[] buffer, int offset, int length) throws IOException {
        return countReceived(in.read(buffer, offset, length));
      }
    };
  }
}
