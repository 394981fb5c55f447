package hotline.node.peer;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the number of bytes of bulk transfers that are in flight in one direction of a link.
 *
 * <p>All connections share the link's queue, so bulk data delays an urgent message even on a
 * separate connection. The limit (the window) is therefore the number of bytes that the link
 * carries in one second, less room for one urgent message. The link's rate is measured from
 * completed transfers. The estimate starts low, and expires unless new transfers confirm it,
 * because the link may have changed.
 *
 * <p>This class is thread-safe.
 */
final class BulkWindow {
  static final int WINDOW_BYTES_MIN = 600;
  private static final int WINDOW_BYTES_MAX = 32 << 20;
  private static final int URGENT_RESERVE_BYTES = 500;

  /**
   * Limits how fast the rate estimate grows. The rate derived from a transfer, in bytes per second,
   * is at most the transfer's size multiplied by this factor.
   */
  private static final int RATE_GROWTH_FACTOR_MAX = 8;

  private static final long NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final long MEASUREMENT_VALIDITY_NS = 10 * NANOS_PER_SECOND;

  private final LongSupplier nanoTime;

  /**
   * The measured rate in bytes per second, or zero if it is unknown. Guarded by this object's lock,
   * as are the fields below.
   */
  private long measuredBytesPerS;

  private long measuredAtNs;

  /**
   * Whether the measured transfer saturated the link, in which case the link is no faster than the
   * measured rate.
   */
  private boolean measurementSaturatedLink;

  private long knownMinimumBytesPerS;
  private long inFlightBytes;

  /**
   * A bulk transfer that has been allowed to start.
   *
   * @param ahead the number of bytes of other transfers that were in flight when it started
   */
  record Transfer(int bytes, long ahead) {}

  BulkWindow(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Returns the maximum number of bytes of bulk transfers that may be in flight at once. */
  synchronized int windowBytes() {
    return Math.clamp(
        effectiveBytesPerS() - URGENT_RESERVE_BYTES, WINDOW_BYTES_MIN, WINDOW_BYTES_MAX);
  }

  private long effectiveBytesPerS() {
    if (!hasRecentMeasurement()) {
      return knownMinimumBytesPerS;
    }
    return measurementSaturatedLink
        ? measuredBytesPerS
        : Math.max(measuredBytesPerS, knownMinimumBytesPerS);
  }

  private boolean hasRecentMeasurement() {
    return measuredBytesPerS > 0 && nanoTime.getAsLong() - measuredAtNs < MEASUREMENT_VALIDITY_NS;
  }

  /**
   * Waits until the bytes fit into the window. A transfer that is larger than the window is sent
   * alone. The caller must {@link #release} the transfer. The wait is bounded, because every
   * transfer has a timeout.
   */
  synchronized Transfer awaitRoomForTransfer(int bytes) throws InterruptedIOException {
    try {
      while (inFlightBytes > 0 && inFlightBytes + bytes > windowBytes()) {
        wait();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
    Transfer transfer = new Transfer(bytes, inFlightBytes);
    inFlightBytes += bytes;
    return transfer;
  }

  synchronized void release(Transfer transfer) {
    inFlightBytes -= transfer.bytes();
    notifyAll();
  }

  /**
   * Updates the estimate of the link's rate from a completed transfer.
   *
   * @param transferredBytes the number of bytes that were actually transferred
   * @param delay the duration of the transfer minus the link's round-trip time
   */
  synchronized void recordTransfer(Transfer transfer, int transferredBytes, Duration delay) {
    long bytes = transfer.ahead() + transferredBytes;
    long delayNs = Math.max(1, delay.toNanos());
    long sampleBytesPerS = Math.max(1, bytes * NANOS_PER_SECOND / delayNs);
    long previousBytesPerS = hasRecentMeasurement() ? measuredBytesPerS : 0;
    // The time of a small transfer is mostly processing, and does not show that the link is slow.
    boolean filledLink =
        delayNs > NANOS_PER_SECOND / 2
            && (delayNs > NANOS_PER_SECOND || 2 * bytes >= windowBytes());
    long cappedBytesPerS = Math.min(sampleBytesPerS, RATE_GROWTH_FACTOR_MAX * bytes);
    if (filledLink || cappedBytesPerS > previousBytesPerS) {
      measuredBytesPerS = cappedBytesPerS;
      measuredAtNs = nanoTime.getAsLong();
      measurementSaturatedLink = filledLink;
    }
  }

  /** Sets a rate that the link is known to reach, in bytes per second. */
  synchronized void setKnownMinimumRate(long bytesPerS) {
    knownMinimumBytesPerS = bytesPerS;
  }

  /** Discards the measured and proven rates. */
  synchronized void resetRateEstimates() {
    measuredBytesPerS = 0;
    knownMinimumBytesPerS = 0;
  }
}
