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
 * Keeps a sequencer's server running from {@link #start} to {@link #stop}: one that can order
 * nothing any more is closed and started again on its log, as often as it takes. That is so where
 *
 * <ul>
 *   <li>the log could not be written, or an entry not applied: the disk is full or fails;
 *   <li>Ratis closed the server by itself, for an error of its own, or because the group told this
 *       machine that it went on without it. That happens to one that was taken out, but also to one
 *       that is being added at that moment; started again it waits to be told of the group;
 *   <li>Ratis holds the machine up for ever ({@link GroupMachine#isStuck}).
 * </ul>
 */
final class AutoRestart<S extends AutoRestart.Server> implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(AutoRestart.class);
  private static final Duration EVERY = Duration.ofSeconds(1);

  /** The longest pause before a server that keeps failing is started again. */
  static final Duration EVERY_MAX = Duration.ofSeconds(10);

  private final OrderedMachine machine;
  private final Starting<S> starting;
  private final Loop loop;
  private final Backoff backoff = new Backoff(EVERY, EVERY_MAX);

  /** Null while stopped, and between two tries. Written under this. */
  private volatile @Nullable S server;

  /** Whether it was started, and not stopped since. Guarded by this. */
  private boolean wanted;

  /** Whether the loop was started. Guarded by this. */
  private boolean watched;

  /** The server that is restarted. */
  interface Server extends Closeable {
    /** Why it can order nothing any more; empty while it can. */
    Optional<Throwable> fault();
  }

  /** Starts a server. */
  @FunctionalInterface
  interface Starting<S> {
    /** On the log that the last one left. */
    S start() throws IOException;
  }

  /** {@code machine} is told of failures, and of their end. */
  AutoRestart(OrderedMachine machine, Starting<S> starting) {
    this.machine = machine;
    this.starting = starting;
    this.loop = Threads.real().loop("sequencer", this::round);
  }

  /** The running server; null while there is none. */
  @Nullable S server() {
    return server;
  }

  /** Starts it now. If that fails after a first success, it is tried again. */
  synchronized void start() throws IOException {
    wanted = true;
    boolean _ = startIfFaulty();
    if (!watched) {
      watched = true;
      loop.start();
    }
  }

  /** Looks now whether it still runs. */
  void wake() {
    loop.wake();
  }

  private synchronized boolean startIfFaulty() throws IOException {
    S now = server;
    if (!wanted) {
      return false;
    }
    if (now != null) {
      Optional<Throwable> fault = now.fault();
      if (fault.isEmpty()) {
        return false;
      }
      machine.failed(fault.get());
      shut();
    }
    machine.mend();
    server = starting.start();
    return true;
  }

  private Duration round() {
    try {
      if (!startIfFaulty()) {
        backoff.succeeded();
        return EVERY;
      }
      LOG.warn("the sequencer could not go on, and was started again");
      machine.recovered();
    } catch (IOException | RuntimeException failed) {
      machine.failed(failed);
    }
    return backoff.failed();
  }

  /** Ends it until the next {@link #start}. */
  synchronized void stop() throws IOException {
    wanted = false;
    shut();
  }

  private void shut() throws IOException {
    S now = server;
    if (now != null) {
      now.close();
      server = null;
    }
  }

  @Override
  public void close() throws IOException {
    try {
      stop();
    } finally {
      loop.close();
    }
  }
}
