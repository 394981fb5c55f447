package hotline.node.tls;

import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number and duration of the connections on one port, which the HTTP server does not do.
 * Each phase of a connection has a deadline. Each connection also has an owner, which is a user or
 * a party; all unauthenticated clients count as one owner. When the port is full, the limiter finds
 * the owner with the most connections and closes that owner's oldest connection from its busiest
 * address. This class is thread-safe.
 */
public final class ConnectionLimiter implements Closeable {
  /**
   * The idle timeout between requests. It exceeds the 30 s for which the JDK's client reuses a
   * connection.
   */
  public static final Duration IDLE_TIMEOUT = Duration.ofSeconds(40);

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimiter.class);

  /** The time allowed from accepting a connection to the end of its TLS handshake. */
  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The handshake timeout on the peer port, where several handshakes may share a link of 9.6
   * kbit/s. It is fixed, because the caller is not authenticated yet.
   */
  public static final Duration PEER_HANDSHAKE_TIMEOUT = Duration.ofSeconds(15);

  private static final Duration DEADLINE_CHECK_INTERVAL = Duration.ofMillis(250);
  private static final int CONNECTIONS_MAX = 256;
  private static final String UNAUTHENTICATED_OWNER = "";

  private static final ScheduledExecutorService DEADLINE_CHECKER =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("late-connections").factory());

  private final int maxConnections;
  private final int maxConnectionsPerParty;
  private final Duration handshakeTimeout;
  private final LongSupplier nanoClock;
  private final Future<?> deadlineCheckTask;

  /**
   * The connections that may still be open, oldest first. This object's monitor guards the list.
   */
  private final List<Connection> openConnections = new ArrayList<>();

  /** An accepted connection with its owner and deadline. */
  public final class Connection {
    private final SocketChannel channel;
    private final InetSocketAddress clientAddress;
    private final CompletableFuture<Boolean> cut = new CompletableFuture<>();

    /**
     * The user or party to which the connection belongs. The enclosing object's monitor guards it.
     */
    private Object owner = UNAUTHENTICATED_OWNER;

    /** The deadline according to {@link #nanoClock}, or null if there is none. */
    private volatile @Nullable Long deadlineNs;

    private Connection(SocketChannel channel, InetSocketAddress clientAddress) {
      this.channel = channel;
      this.clientAddress = clientAddress;
      setTimeout(handshakeTimeout);
    }

    /**
     * Closes the connection after the given time, unless the deadline is changed or removed first.
     */
    public void setTimeout(Duration timeout) {
      deadlineNs = nanoClock.getAsLong() + timeout.toNanos();
    }

    /**
     * Removes the connection's deadline. This is done while the client is waiting for this node to
     * respond.
     */
    public void clearTimeout() {
      deadlineNs = null;
    }

    /**
     * Sets the user or party to which the connection belongs. Equal objects must be passed for all
     * connections of the same user or party.
     */
    public void setOwner(Object newOwner) {
      synchronized (ConnectionLimiter.this) {
        owner = newOwner;
      }
    }

    /** Stops counting the connection as its owner's, because it will carry no further request. */
    public void clearOwner() {
      setOwner(UNAUTHENTICATED_OWNER);
    }

    /**
     * Assigns the connection to an authenticated party, or refuses it if the party has too many.
     */
    void assignToParty(String party) throws UntrustedException {
      synchronized (ConnectionLimiter.this) {
        long partyConnections =
            openConnections.stream()
                .filter(each -> each.channel.isOpen() && party.equals(each.owner))
                .count();
        if (partyConnections >= maxConnectionsPerParty) {
          throw new UntrustedException(party, true, Sentence.of("tls.too-many-connections", party));
        }
        owner = party;
      }
    }

    /**
     * Runs an action once the limiter has closed the connection, or at once if it already has. The
     * action must not block.
     */
    public void whenCut(Runnable action) {
      var _ = cut.thenRun(action);
    }

    private boolean isExpired() {
      Long end = deadlineNs;
      return end != null && nanoClock.getAsLong() - end >= 0;
    }

    private void close() {
      try {
        channel.close();
      } catch (IOException e) {
        LOG.debug("a connection did not close cleanly", e);
      }
      cut.complete(true);
    }
  }

  /** Creates a limiter for a port that serves this party's users, systems or local programs. */
  public ConnectionLimiter() {
    this(CONNECTIONS_MAX, CONNECTIONS_MAX, System::nanoTime);
  }

  /**
   * Creates a limiter for the port that other parties' nodes call, allowing each party {@code
   * maxConnectionsPerParty} connections.
   */
  ConnectionLimiter(int maxConnectionsPerParty) {
    this(CONNECTIONS_MAX, maxConnectionsPerParty, PEER_HANDSHAKE_TIMEOUT, System::nanoTime);
  }

  ConnectionLimiter(int maxConnections, int maxConnectionsPerParty, LongSupplier nanoClock) {
    this(maxConnections, maxConnectionsPerParty, HANDSHAKE_TIMEOUT, nanoClock);
  }

  private ConnectionLimiter(
      int maxConnections,
      int maxConnectionsPerParty,
      Duration handshakeTimeout,
      LongSupplier nanoClock) {
    this.handshakeTimeout = handshakeTimeout;
    this.maxConnections = maxConnections;
    this.maxConnectionsPerParty = maxConnectionsPerParty;
    this.nanoClock = nanoClock;
    this.deadlineCheckTask =
        DEADLINE_CHECKER.scheduleWithFixedDelay(
            this::closeExpiredConnections,
            DEADLINE_CHECK_INTERVAL.toNanos(),
            DEADLINE_CHECK_INTERVAL.toNanos(),
            TimeUnit.NANOSECONDS);
  }

  /** Registers an accepted connection, and closes another if the port is full. */
  public void register(SocketChannel channel) throws IOException {
    if (!(channel.getRemoteAddress() instanceof InetSocketAddress clientAddress)) {
      throw new IOException("the client has already disconnected");
    }
    Connection evicted = null;
    synchronized (this) {
      openConnections.removeIf(each -> !each.channel.isOpen());
      if (openConnections.size() >= maxConnections) {
        evicted =
            largestConnectionGroup(
                    largestConnectionGroup(openConnections, each -> each.owner),
                    each -> each.clientAddress.getAddress())
                .getFirst();
        openConnections.remove(evicted);
      }
      openConnections.add(new Connection(channel, clientAddress));
    }
    if (evicted != null) {
      evicted.close();
    }
  }

  /**
   * Groups the connections by the given key, and returns the largest group in its original order.
   */
  private static List<Connection> largestConnectionGroup(
      List<Connection> connections, Function<Connection, Object> groupKey) {
    Collection<List<Connection>> groups =
        connections.stream()
            .collect(Collectors.groupingBy(groupKey, LinkedHashMap::new, Collectors.toList()))
            .values();
    return Collections.max(groups, Comparator.comparingInt(List::size));
  }

  /** Returns the connection of a registered channel, or empty if it has been evicted. */
  public synchronized Optional<Connection> find(SocketChannel channel) {
    return openConnections.stream().filter(each -> each.channel.equals(channel)).findFirst();
  }

  /** Closes the connections that have passed their time limit. */
  void closeExpiredConnections() {
    List<Connection> expired;
    synchronized (this) {
      openConnections.removeIf(each -> !each.channel.isOpen());
      expired = openConnections.stream().filter(Connection::isExpired).toList();
    }
    expired.forEach(Connection::close);
  }

  @Override
  public void close() {
    deadlineCheckTask.cancel(false);
  }
}
