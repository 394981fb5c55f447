package hotline.node.peer;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Measures the delay and the rate of the link to one party, and derives the timeouts of calls from
 * them. This class is thread-safe.
 */
final class LinkMeter {
  /** The minimum combined size of a heartbeat and its reply. */
  private static final long HEARTBEAT_EXCHANGE_BYTES_MIN = 300;

  /**
   * The upper limit on the round-trip time that is subtracted from a transfer's duration to
   * estimate the link's rate. A longer round trip includes time in the link's queue, for example
   * behind the handshakes of a reconnection. Subtracting that time would make a congested link
   * appear fast.
   */
  private static final Duration MAX_ROUND_TRIP_FOR_RATE_ESTIMATE = Duration.ofMillis(2_500);

  private static final int ROUND_TRIP_SAMPLE_COUNT = 4;
  private static final Duration MAX_DELAY_SAMPLE = Duration.ofSeconds(5);
  private static final long DELAY_SAMPLE_VALIDITY_NS = TimeUnit.SECONDS.toNanos(30);

  private final LongSupplier nanoTime;
  private final BulkWindow uploadWindow;
  private final BulkWindow downloadWindow;

  /**
   * The most recent round-trip times of heartbeats. This field and the fields below are guarded by
   * this object's lock.
   */
  private final Deque<Duration> roundTripSamples = new ArrayDeque<>();

  private Duration roundTrip = Duration.ZERO;
  private Duration longestDelay = Duration.ZERO;
  private long longestDelayAtNs;
  private Duration queueDelay = Duration.ZERO;
  private long queueDelayAtNs;
  private long handshakeCount;
  private long lastBulkTransferAtNs;
  private Optional<String> recordVersion = Optional.empty();

  LinkMeter(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.uploadWindow = new BulkWindow(nanoTime);
    this.downloadWindow = new BulkWindow(nanoTime);
    this.lastBulkTransferAtNs = nanoTime.getAsLong() - DELAY_SAMPLE_VALIDITY_NS;
  }

  BulkWindow uploadWindow() {
    return uploadWindow;
  }

  BulkWindow downloadWindow() {
    return downloadWindow;
  }

  synchronized LinkStatus status() {
    return new LinkStatus(roundTrip, uploadWindow.windowBytes(), recordVersion);
  }

  synchronized Duration roundTrip() {
    return roundTrip;
  }

  /**
   * Returns the time that a call's timeout must allow for the link's latency. It does not include
   * the time to transfer the call's body.
   */
  synchronized Duration latencyTimeoutAllowance() {
    Duration delay = longestRecentDelay();
    return (delay.compareTo(roundTrip) > 0 ? delay : roundTrip).multipliedBy(2);
  }

  private Duration longestRecentDelay() {
    return nanoTime.getAsLong() - longestDelayAtNs < DELAY_SAMPLE_VALIDITY_NS
        ? longestDelay
        : Duration.ZERO;
  }

  /**
   * Records that a round trip took at least the given time, so that the timeouts of later calls
   * allow for that delay.
   */
  synchronized void recordDelaySample(Duration delay) {
    if (delay.compareTo(longestRecentDelay()) >= 0) {
      longestDelay = delay.compareTo(MAX_DELAY_SAMPLE) > 0 ? MAX_DELAY_SAMPLE : delay;
      longestDelayAtNs = nanoTime.getAsLong();
    }
  }

  /**
   * Returns how much longer than its round trips the latest handshake or urgent call took, or zero
   * if none has succeeded recently. Timeouts do not count, so the result distinguishes a congested
   * link from one that is down.
   */
  synchronized Duration queueDelay() {
    return nanoTime.getAsLong() - queueDelayAtNs < DELAY_SAMPLE_VALIDITY_NS
        ? queueDelay
        : Duration.ZERO;
  }

  /** Records a new connection. TCP and TLS each need one round trip. */
  synchronized void onConnected(Duration elapsed) {
    handshakeCount++;
    recordDelaySample(elapsed.dividedBy(2));
    recordQueueDelay(elapsed, 2);
  }

  synchronized long handshakeCount() {
    return handshakeCount;
  }

  synchronized void onUrgentCallAnswered(Duration elapsed) {
    recordQueueDelay(elapsed, 1);
  }

  private void recordQueueDelay(Duration elapsed, int roundTrips) {
    Duration delay = elapsed.minus(roundTrip.multipliedBy(roundTrips));
    queueDelay = delay.isNegative() ? Duration.ZERO : delay;
    queueDelayAtNs = nanoTime.getAsLong();
  }

  /** Records an answered heartbeat, and the record version that the answer carried. */
  synchronized void onHeartbeat(Duration elapsed, Optional<String> version) {
    recordVersion = version;
    recordDelaySample(elapsed);
    // Ignore a round trip that was queued behind this node's own bulk data. Using it would enlarge
    // the bulk window, which would increase the delay further.
    boolean queued = nanoTime.getAsLong() - lastBulkTransferAtNs < elapsed.plusSeconds(1).toNanos();
    if (roundTripSamples.isEmpty() || !queued || elapsed.compareTo(roundTrip) < 0) {
      roundTripSamples.addLast(elapsed);
      if (roundTripSamples.size() > ROUND_TRIP_SAMPLE_COUNT) {
        roundTripSamples.removeFirst();
      }
      roundTrip = Collections.min(roundTripSamples);
    }
    long rate =
        HEARTBEAT_EXCHANGE_BYTES_MIN * TimeUnit.SECONDS.toNanos(1) / Math.max(1, elapsed.toNanos());
    uploadWindow.setKnownMinimumRate(rate);
    downloadWindow.setKnownMinimumRate(rate);
  }

  synchronized void onHeartbeatFailed() {
    recordVersion = Optional.empty();
  }

  /**
   * Records a completed bulk transfer, and updates the rate estimate of the window that admitted
   * it.
   */
  synchronized void onBulkTransfer(
      BulkWindow window, BulkWindow.Transfer transfer, int transferredBytes, Duration elapsed) {
    lastBulkTransferAtNs = nanoTime.getAsLong();
    Duration delay =
        roundTrip.compareTo(MAX_ROUND_TRIP_FOR_RATE_ESTIMATE) > 0
            ? MAX_ROUND_TRIP_FOR_RATE_ESTIMATE
            : roundTrip;
    window.recordTransfer(transfer, transferredBytes, elapsed.minus(delay));
  }

  /**
   * Discards the measurements after a connection broke, because the link may now take another
   * route.
   */
  synchronized void resetMeasurements() {
    roundTripSamples.clear();
    uploadWindow.resetRateEstimates();
    downloadWindow.resetRateEstimates();
  }
}
