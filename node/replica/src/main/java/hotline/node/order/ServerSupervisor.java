package hotline.node.order;

import hotline.node.base.Backoff;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a sequencer's server running between {@link #start} and {@link #stop}. A server that can no
 * longer order entries is closed and restarted on its existing log, as often as necessary. This
 * happens when:
 *
 * <ul>
 *   <li>the log cannot be written or an entry cannot be applied, because the disk is full or
 *       faulty;
 *   <li>Ratis has closed the server, after an internal error or because the group reported that
 *       this machine is not a member. This can also happen to a machine that is just being added,
 *       which after the restart waits to be contacted by the group;
 *   <li>Ratis blocks the machine indefinitely ({@link GroupStateMachine#isStuckAfterCatchUp}).
 * </ul>
 *
 * <p>This class is thread-safe.
 */
final class ServerSupervisor<S extends ServerSupervisor.Server> implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(ServerSupervisor.class);
  private static final Duration HEALTH_CHECK_INTERVAL = Duration.ofSeconds(1);

  /** The longest pause before a server that keeps failing is started again. */
  static final Duration RESTART_DELAY_MAX = Duration.ofSeconds(10);

  private final OrderedMachine machine;
  private final ServerFactory<S> factory;
  private final Loop supervisionLoop;
  private final Backoff backoff = new Backoff(HEALTH_CHECK_INTERVAL, RESTART_DELAY_MAX);

  /**
   * The running server, or null while the supervisor is stopped or between attempts to restart it.
   * It is written only while holding this object's lock.
   */
  private volatile @Nullable S server;

  /** Whether the server should be running. Guarded by this object's lock. */
  private boolean shouldRun;

  /**
   * Whether the background loop that checks and restarts the server has been started. Guarded by
   * this object's lock.
   */
  private boolean supervisionLoopStarted;

  /** A server that can be restarted after a fault. */
  interface Server extends Closeable {
    /** Returns the reason why the server can no longer order entries, or empty if it can. */
    Optional<Throwable> fault();
  }

  /** Starts a new server each time that the supervisor needs one. */
  @FunctionalInterface
  interface ServerFactory<S> {
    /**
     * Starts a server, which continues with the Raft log of the previous server if there was one.
     */
    S start() throws IOException;
  }

  /** Creates an instance that notifies {@code machine} of failures and recoveries. */
  ServerSupervisor(OrderedMachine machine, ServerFactory<S> factory) {
    this.machine = machine;
    this.factory = factory;
    this.supervisionLoop = Threads.system().newLoop("sequencer", this::checkAndRestartServer);
  }

  /** Returns the running server, or null if there is none. */
  @Nullable S server() {
    return server;
  }

  /**
   * Starts the server. Once a start has succeeded, later failures are retried in the background.
   */
  synchronized void start() throws IOException {
    shouldRun = true;
    boolean _ = startServerIfAbsentOrFaulty();
    if (!supervisionLoopStarted) {
      supervisionLoopStarted = true;
      supervisionLoop.start();
    }
  }

  /** Requests an immediate check of whether the server is still running. */
  void wake() {
    supervisionLoop.wake();
  }

  private synchronized boolean startServerIfAbsentOrFaulty() throws IOException {
    S current = server;
    if (!shouldRun) {
      return false;
    }
    if (current != null) {
      Optional<Throwable> fault = current.fault();
      if (fault.isEmpty()) {
        return false;
      }
      machine.onOrderingFailed(fault.get());
      closeServer();
    }
    machine.rollBackPartialEntry();
    server = factory.start();
    return true;
  }

  private Duration checkAndRestartServer() {
    try {
      if (!startServerIfAbsentOrFaulty()) {
        backoff.reset();
        return HEALTH_CHECK_INTERVAL;
      }
      LOG.warn("the sequencer failed and was restarted");
      machine.onOrderingRecovered();
    } catch (IOException | RuntimeException e) {
      machine.onOrderingFailed(e);
    }
    return backoff.recordFailureAndGetDelay();
  }

  /** Stops the server until the next call of {@link #start}. */
  synchronized void stop() throws IOException {
    shouldRun = false;
    closeServer();
  }

  private void closeServer() throws IOException {
    S current = server;
    if (current != null) {
      current.close();
      server = null;
    }
  }

  @Override
  public void close() throws IOException {
    try {
      stop();
    } finally {
      supervisionLoop.close();
    }
  }
}
