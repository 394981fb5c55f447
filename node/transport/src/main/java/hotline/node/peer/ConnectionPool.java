package hotline.node.peer;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A pool of connections to one address of another party. Urgent and routine calls have separate
 * pools.
 *
 * <p>Connections are opened in the background, so a handshake on a slow link continues after the
 * call that needed it has timed out. Handshakes are expensive on such a link, so only a few run at
 * once, and the routine pool lets the urgent pool connect first. If a connection attempt gets no
 * response, a second attempt is started alongside it, because the first one's packets may have been
 * lost in an outage that has since ended.
 *
 * <p>On a congested link, the response is merely late, and each further handshake delays it more.
 * Unchecked, the attempts would fill the link until no STOP could pass. While answers are late, a
 * pool therefore makes one handshake at a time, and waits longer before it repeats one.
 *
 * <p>This class is thread-safe.
 */
final class ConnectionPool {
  /**
   * How long a connection may be idle. It is shorter than the time after which the called node
   * closes an idle connection.
   */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration URGENT_CONNECT_ATTEMPT_INTERVAL = Duration.ofMillis(750);
  private static final Duration CONGESTED_QUEUE_DELAY = Duration.ofSeconds(1);

  /** How many times the link's queue delay an attempt is given before it is repeated. */
  private static final int QUEUE_DELAYS_PER_ATTEMPT = 4;

  private static final Duration MAX_WAIT_FOR_URGENT_POOL_CONNECT = Duration.ofSeconds(5);
  private static final Duration ACQUIRE_TIMEOUT = Duration.ofSeconds(30);
  private static final long ACQUIRE_POLL_INTERVAL_MS = 50;

  /**
   * The number of urgent connections kept open: one each for an alarm, a receipt and a heartbeat.
   */
  private static final int URGENT_CONNECTIONS_MIN = 3;

  private static final int URGENT_CONNECTIONS_MAX = 8;
  private static final int ROUTINE_CONNECTIONS_MAX = 24;
  private static final int ESTIMATED_TLS_HANDSHAKE_BYTES = 2_500;

  private final URI address;
  private final @Nullable SSLContext tls;
  private final LinkMeter linkMeter;

  /**
   * The urgent pool for the same address, which is allowed to connect first. It is null if this
   * pool is itself an urgent pool.
   */
  private final @Nullable ConnectionPool urgentPool;

  /** The idle connections, least recently used first. Guarded by this, as are the fields below. */
  private final Deque<PeerConnection> idleConnections = new ArrayDeque<>();

  private final Set<PeerConnection> busyConnections = new HashSet<>();

  /** The connections that are being opened, oldest first. */
  private final List<PeerConnection> openingConnections = new ArrayList<>();

  /** The number of calls that are waiting for a connection, excluding heartbeats. */
  private int waitingCallCount;

  private @Nullable IOException lastFailure;
  private boolean sparesDisabled;
  private boolean closed;

  ConnectionPool(
      URI address,
      @Nullable SSLContext tls,
      LinkMeter linkMeter,
      @Nullable ConnectionPool urgentPool) {
    this.address = address;
    this.tls = tls;
    this.linkMeter = linkMeter;
    this.urgentPool = urgentPool;
  }

  /**
   * Waits for a free connection and returns it. The caller must {@link #release} the connection.
   *
   * @param isHeartbeat whether the call is a heartbeat, which lets all other waiting calls go first
   */
  @SuppressWarnings("ReferenceEquality") // Each new failure is a new object.
  synchronized PeerConnection acquire(boolean isHeartbeat) throws IOException {
    long startNs = System.nanoTime();
    IOException failureBefore = lastFailure;
    waitingCallCount += isHeartbeat ? 0 : 1;
    try {
      while (!closed) {
        closeExpiredIdleConnections();
        if (idleConnections.size() > (isHeartbeat ? waitingCallCount : 0)) {
          // Heartbeats use the least recently used connection, so that no connection stays idle
          // long enough to be closed.
          PeerConnection connection =
              isHeartbeat ? idleConnections.removeFirst() : idleConnections.removeLast();
          busyConnections.add(connection);
          return connection;
        }
        if (lastFailure != null && lastFailure != failureBefore) {
          throw lastFailure;
        }
        Duration waited = Duration.ofNanos(System.nanoTime() - startNs);
        failIfWaitedTooLong(waited);
        if (urgentPool == null
            || !urgentPool.needsLinkToItself()
            || waited.compareTo(MAX_WAIT_FOR_URGENT_POOL_CONNECT) > 0) {
          openConnectionIfNeeded();
        }
        wait(ACQUIRE_POLL_INTERVAL_MS);
      }
      throw new IOException("this node is shutting down");
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } finally {
      waitingCallCount -= isHeartbeat ? 0 : 1;
    }
  }

  private void closeExpiredIdleConnections() {
    while (!idleConnections.isEmpty()
        && System.nanoTime() - idleConnections.getFirst().lastUsedNs() > IDLE_TIMEOUT.toNanos()) {
      idleConnections.removeFirst().close();
    }
  }

  /**
   * Throws an exception if a call has waited too long for a connection. The limit is short if the
   * address does not respond at all, so that the call can soon try the party's next machine.
   */
  private void failIfWaitedTooLong(Duration waited) throws IOException {
    boolean responding =
        isPeerResponding() || (urgentPool != null && urgentPool.isPeerResponding());
    if (waited.compareTo(responding ? ACQUIRE_TIMEOUT : connectTimeout()) > 0) {
      throw new IOException("no connection within " + waited.toSeconds() + " s");
    }
  }

  private Duration connectTimeout() {
    return CONNECT_TIMEOUT.plus(linkMeter.roundTrip().multipliedBy(3));
  }

  private synchronized boolean isPeerResponding() {
    return !idleConnections.isEmpty()
        || !busyConnections.isEmpty()
        || openingConnections.stream().anyMatch(PeerConnection::hasReceivedBytes);
  }

  /** Returns whether another pool's handshake would delay the calls of this pool. */
  private synchronized boolean needsLinkToItself() {
    boolean isReconnecting =
        idleConnections.isEmpty() && busyConnections.isEmpty() && !openingConnections.isEmpty();
    return isReconnecting
        || (isCongested() && (waitingCallCount > 0 || !openingConnections.isEmpty()));
  }

  private void openConnectionIfNeeded() {
    if (connectionCount()
        >= (urgentPool == null ? URGENT_CONNECTIONS_MAX : ROUTINE_CONNECTIONS_MAX)) {
      return;
    }
    int concurrentHandshakesMax =
        urgentPool == null
            ? URGENT_CONNECTIONS_MIN
            : linkMeter.uploadWindow().windowBytes() / ESTIMATED_TLS_HANDSHAKE_BYTES;
    int wanted = isCongested() ? 1 : Math.min(waitingCallCount, concurrentHandshakesMax);
    if (openingConnections.size() < Math.max(1, wanted)) {
      startConnecting();
    } else if (openingConnections.stream().noneMatch(PeerConnection::hasReceivedBytes)) {
      Duration onFreeLink =
          urgentPool == null
              ? URGENT_CONNECT_ATTEMPT_INTERVAL.plus(linkMeter.roundTrip())
              : connectTimeout();
      Duration interval =
          onFreeLink.plus(linkMeter.queueDelay().multipliedBy(QUEUE_DELAYS_PER_ATTEMPT));
      if (openingConnections.getLast().age().compareTo(interval) > 0) {
        abandonUnansweredAttempts(interval.multipliedBy(2));
        startConnecting();
      }
    }
  }

  private boolean isCongested() {
    return linkMeter.queueDelay().compareTo(CONGESTED_QUEUE_DELAY) > 0;
  }

  /**
   * Abandons the connection attempts that are older than the limit. The oldest attempt continues,
   * because it may still succeed if the link has merely become slower.
   */
  private void abandonUnansweredAttempts(Duration maxAttemptAge) {
    List<PeerConnection> late =
        openingConnections.stream()
            .skip(1)
            .filter(each -> each.age().compareTo(maxAttemptAge) > 0)
            .toList();
    openingConnections.removeAll(late);
    late.forEach(PeerConnection::close);
  }

  private int connectionCount() {
    return idleConnections.size() + busyConnections.size() + openingConnections.size();
  }

  /**
   * Starts to open a spare connection if the pool has fewer than the minimum, so that an urgent
   * message need not wait for a handshake.
   */
  synchronized void openSpareConnection() {
    if (!sparesDisabled
        && connectionCount() < URGENT_CONNECTIONS_MIN
        && (openingConnections.isEmpty() || !isCongested())) {
      startConnecting();
    }
  }

  private void startConnecting() {
    PeerConnection connection = new PeerConnection();
    openingConnections.add(connection);
    // Use a platform thread, because a virtual thread might not be scheduled while all cores are
    // busy.
    Thread.ofPlatform().daemon().name("connect to " + address).start(() -> connect(connection));
  }

  private void connect(PeerConnection connection) {
    try {
      connection.open(address, tls);
      linkMeter.onConnected(connection.age());
      onOpened(connection);
    } catch (IOException e) {
      onFailed(connection, e);
    } catch (RuntimeException e) {
      connection.close();
      onFailed(connection, new IOException("cannot connect to " + address, e));
    }
  }

  private synchronized void onOpened(PeerConnection connection) {
    openingConnections.remove(connection);
    release(connection);
  }

  private synchronized void onFailed(PeerConnection connection, IOException failure) {
    if (openingConnections.remove(connection) && !(failure instanceof SocketTimeoutException)) {
      lastFailure = failure;
    }
    notifyAll();
  }

  synchronized void release(PeerConnection connection) {
    busyConnections.remove(connection);
    if (closed || connection.isClosed()) {
      connection.close();
    } else {
      idleConnections.addLast(connection);
    }
    notifyAll();
  }

  /**
   * Closes the idle connections. This is done after a call has timed out, because they may be
   * broken too.
   */
  synchronized void closeIdle() {
    idleConnections.forEach(PeerConnection::close);
    idleConnections.clear();
  }

  /** Closes the idle and the busy connections, which fails the calls in progress. */
  synchronized void closeIdleAndBusy() {
    closeIdle();
    busyConnections.forEach(PeerConnection::close);
  }

  /** Closes the idle connections and stops opening spare ones. Calls in progress continue. */
  synchronized void closeIdleAndStopSpares() {
    sparesDisabled = true;
    closeIdle();
  }

  /** Returns whether no call uses the pool or waits for it. */
  synchronized boolean isUnused() {
    return busyConnections.isEmpty() && openingConnections.isEmpty() && waitingCallCount == 0;
  }

  /** Closes all connections, which fails the calls in progress. */
  synchronized void close() {
    closed = true;
    closeIdleAndStopSpares();
    busyConnections.forEach(PeerConnection::close);
    openingConnections.forEach(PeerConnection::close);
    notifyAll();
  }
}
