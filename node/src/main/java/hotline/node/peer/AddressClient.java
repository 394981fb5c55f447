package hotline.node.peer;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Makes calls to one machine of a party, with one TLS context. This class is thread-safe. */
final class AddressClient {
  private final URI address;
  private final @Nullable SSLContext tls;
  private final LinkMeter meter;
  private final InstantSource clock;
  private final ConnectionPool urgent;
  private final ConnectionPool routine;

  AddressClient(URI address, @Nullable SSLContext tls, LinkMeter meter, InstantSource clock) {
    this.address = address;
    this.tls = tls;
    this.meter = meter;
    this.clock = clock;
    this.urgent = new ConnectionPool(address, tls, meter, null);
    this.routine = new ConnectionPool(address, tls, meter, urgent);
  }

  @Nullable SSLContext tls() {
    return tls;
  }

  /**
   * Sends a request. If a connection turns out to have been cut while it was idle, the request is
   * repeated on the next one; every peer call is idempotent.
   */
  TimedReply send(PeerRequest request) throws IOException {
    ConnectionPool pool = request.isUrgent() ? urgent : routine;
    long callNs = System.nanoTime();
    while (true) {
      PeerConnection connection = pool.acquire(request.isHeartbeat());
      Duration limit = limit(request);
      long startNs = System.nanoTime();
      try {
        HttpReply reply =
            connection.exchange(
                request.encode(address, clock.instant()), limit, request.bytesMax());
        return new TimedReply(reply, Duration.ofNanos(System.nanoTime() - startNs));
      } catch (SocketTimeoutException late) {
        onTimeout(request, pool, limit);
        throw late;
      } catch (IOException broken) {
        meter.reset();
        if (connection.lastUsedNs() - callNs > 0) {
          throw broken;
        }
      } finally {
        pool.release(connection);
      }
    }
  }

  /**
   * A bulk body that fits the window is known to pass within a second. Leaving its size out of the
   * limit lets a caller on a fast link turn to the party's next machine early.
   */
  private Duration limit(PeerRequest request) {
    boolean fits =
        request.policy().priority() == CallPolicy.Priority.BULK
            && request.bodyLength() <= meter.upload().bytes();
    Duration upload = LinkLimits.transferTime(fits ? 0 : request.bodyLength());
    return request.policy().processing().plus(meter.allowance()).plus(upload);
  }

  private void onTimeout(PeerRequest request, ConnectionPool pool, Duration limit) {
    pool.closeIdle();
    // Other calls may be held by the called node, so their timeouts show nothing about the link.
    if (request.policy().priority() != CallPolicy.Priority.ROUTINE) {
      meter.onDelay(limit);
      meter.reset();
    }
  }

  /** Makes sure that spare urgent connections are open. */
  void warm() {
    urgent.warm();
  }

  /** Closes the idle connections. Calls in progress continue. */
  void retire() {
    urgent.retire();
    routine.retire();
  }

  boolean isUnused() {
    return urgent.isUnused() && routine.isUnused();
  }

  void close() {
    urgent.close();
    routine.close();
  }
}
