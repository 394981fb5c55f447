package hotline.node.peer;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Makes calls to one machine of a party, with one TLS context. This class is thread-safe. */
final class AddressClient {
  /** More than one Ethernet frame holds, so that a probe includes a packet of the full size. */
  private static final int PROBE_PADDING_BYTES = 1_500;

  private final URI address;
  private final @Nullable SSLContext tls;
  private final LinkMeter linkMeter;
  private final InstantSource clock;
  private final ConnectionPool urgentPool;
  private final ConnectionPool routinePool;

  /**
   * The connections on which this node polls for the other party's urgent calls. The other node
   * holds a poll open, so polls have their own connections and never block an outgoing urgent call.
   */
  private final ConnectionPool urgentPollPool;

  private final ConnectionPool routinePollPool;
  private final List<ConnectionPool> pools;
  private volatile @Nullable PeerConnection probeConnection;

  AddressClient(URI address, @Nullable SSLContext tls, LinkMeter linkMeter, InstantSource clock) {
    this.address = address;
    this.tls = tls;
    this.linkMeter = linkMeter;
    this.clock = clock;
    this.urgentPool = new ConnectionPool(address, tls, linkMeter, null);
    this.routinePool = new ConnectionPool(address, tls, linkMeter, urgentPool);
    this.urgentPollPool = new ConnectionPool(address, tls, linkMeter, null);
    this.routinePollPool = new ConnectionPool(address, tls, linkMeter, urgentPollPool);
    this.pools = List.of(urgentPool, routinePool, urgentPollPool, routinePollPool);
  }

  @Nullable SSLContext tls() {
    return tls;
  }

  /**
   * Sends a request and returns the reply. If the connection was lost while it was idle, the
   * request is repeated on another connection. This is safe because every peer call is idempotent.
   */
  TimedReply send(PeerRequest request) throws IOException {
    ConnectionPool pool =
        switch (request.policy().priority()) {
          case URGENT -> urgentPool;
          case ROUTINE, BULK -> routinePool;
          case URGENT_POLL -> urgentPollPool;
          case ROUTINE_POLL -> routinePollPool;
        };
    long callNs = System.nanoTime();
    while (true) {
      PeerConnection connection = pool.acquire(request.isHeartbeat());
      Duration timeout = timeoutFor(request);
      long startNs = System.nanoTime();
      try {
        HttpReply reply =
            connection.sendAndReadReply(
                request.encode(address, clock.instant()),
                timeout,
                request.longestLegitimateResponseBytes(),
                request.bytesMax());
        Duration elapsed = Duration.ofNanos(System.nanoTime() - startNs);
        if (request.isUrgent()) {
          linkMeter.onUrgentCallAnswered(elapsed);
        }
        return new TimedReply(reply, elapsed);
      } catch (SocketTimeoutException e) {
        onTimeout(request, pool, timeout);
        throw e;
      } catch (IOException e) {
        linkMeter.resetMeasurements();
        // A poll is not retried here, because the poller must learn of the lost connection in order
        // to report it in its next poll.
        if (request.isPoll() || connection.lastUsedNs() - callNs > 0) {
          throw e;
        }
      } finally {
        pool.release(connection);
      }
    }
  }

  /**
   * Returns the timeout for a request. The timeout normally includes the upload time of the body.
   * That time is omitted for a bulk request that fits the {@link BulkWindow}, whose upload takes
   * less than a second. On a fast link, the caller can therefore fail over to the party's next
   * machine sooner.
   */
  private Duration timeoutFor(PeerRequest request) {
    boolean fits =
        request.policy().priority() == CallPolicy.Priority.BULK
            && request.bodyLength() <= linkMeter.uploadWindow().windowBytes();
    Duration upload = LinkLimits.transferTimeAtLowestRate(fits ? 0 : request.bodyLength());
    return request.policy().processing().plus(linkMeter.latencyTimeoutAllowance()).plus(upload);
  }

  private void onTimeout(PeerRequest request, ConnectionPool pool, Duration timeout) {
    pool.closeIdle();
    if (request.isUrgent()) {
      // Close the polling connections too. A waiting poll would otherwise detect a lost connection
      // only when its own long timeout expires.
      urgentPollPool.closeIdleAndBusy();
      routinePollPool.closeIdleAndBusy();
    }
    // The called node may deliberately delay its reply to a routine call or a poll, so only the
    // timeouts of urgent and bulk calls indicate a slow link.
    if (request.policy().priority() != CallPolicy.Priority.ROUTINE && !request.isPoll()) {
      linkMeter.recordDelaySample(timeout);
      linkMeter.resetMeasurements();
    }
  }

  /**
   * Sends a padded heartbeat on a new connection that has no {@link SegmentLimit}. If that times
   * out, an ordinary heartbeat shows whether the size was the cause.
   */
  PathMonitor.Probe probeWithLargePackets() {
    PeerRequest heartbeat = PeerRequest.post(PeerEndpoints.Call.URGENT, new byte[0]);
    Map<String, String> headers = new HashMap<>(heartbeat.headers());
    headers.put("Padding", "0".repeat(PROBE_PADDING_BYTES));
    PeerRequest padded =
        new PeerRequest(
            heartbeat.path(), heartbeat.policy(), headers, heartbeat.body(), heartbeat.bytesMax());
    byte[] bytes = padded.encode(address, clock.instant());
    PeerConnection connection = new PeerConnection();
    probeConnection = connection;
    try {
      connection.open(address, tls, false);
      Duration timeout = timeoutFor(padded).plus(LinkLimits.transferTimeAtLowestRate(bytes.length));
      var _ =
          connection.sendAndReadReply(
              bytes, timeout, padded.longestLegitimateResponseBytes(), padded.bytesMax());
      return PathMonitor.Probe.PASSED;
    } catch (SocketTimeoutException _) {
      return isAnswered(heartbeat) ? PathMonitor.Probe.LOST : PathMonitor.Probe.INCONCLUSIVE;
    } catch (IOException _) {
      return PathMonitor.Probe.INCONCLUSIVE;
    } finally {
      connection.close();
    }
  }

  private boolean isAnswered(PeerRequest request) {
    try {
      var _ = send(request);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /** Opens a spare connection for urgent calls, unless enough of them are open already. */
  void openSpareConnection() {
    urgentPool.openSpareConnection();
  }

  /** Closes the idle connections. Calls in progress continue. */
  void closeIdleAndStopSpares() {
    pools.forEach(ConnectionPool::closeIdleAndStopSpares);
  }

  boolean isUnused() {
    return pools.stream().allMatch(ConnectionPool::isUnused);
  }

  void close() {
    pools.forEach(ConnectionPool::close);
    PeerConnection probe = probeConnection;
    if (probe != null) {
      probe.close();
    }
  }
}
