package hotline.node.base;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The share of the heap that one HTTP request holds. Request bodies, the preparation of exports and
 * responses that are being sent all draw on one {@link Budget}, so no combination of them can
 * exhaust the memory. The share is bound to the request's thread and is returned when the request
 * ends, so the code that reserves memory has nothing to release.
 *
 * <p>A request that calls {@link #reserveInTurn} is <em>large</em>. Large requests are prepared one
 * at a time, and are then sent concurrently. Other requests never wait for them.
 *
 * <p>A request can {@linkplain #carriedInto pass its share} to one task on another thread. If that
 * task outlives the request, it reserves nothing further.
 */
public final class RequestMemory implements AutoCloseable {
  private static final ThreadLocal<RequestMemory> CURRENT = new ThreadLocal<>();

  /** The largest share that may overdraw the budget. It suffices for a batch of statements. */
  private static final long MODEST_SHARE_BYTES_MAX = 4 << 20;

  private static final int OVERDRAFT_DIVISOR = 8;

  /** The number of large requests that may be waiting, in preparation or being sent. */
  private static final int LARGE_REQUESTS_MAX = 12;

  private static final int LARGE_REQUESTS_PER_USER_MAX = 4;

  private final Budget budget;
  private Object user = "";
  private Runnable beforeWaiting = () -> {};

  // The budget's lock guards changes of these fields.
  private volatile long heldBytes;
  private volatile boolean isLarge;
  private volatile boolean hasTurn;
  private volatile boolean isClosed;

  /** The memory and the turn that all requests share. This class is thread-safe. */
  public static final class Budget {
    /**
     * The budget of this process, which is half of the heap. Its timeout is shorter than those of
     * the command line and of common proxies.
     */
    public static final Budget PROCESS =
        new Budget(Runtime.getRuntime().maxMemory() / 2, Duration.ofSeconds(40));

    private final long totalBytes;
    private final Duration timeout;
    private final Semaphore turn = new Semaphore(1, true);

    /** The user of each large request. This list and {@link #usedBytes} are guarded by this. */
    private final List<Object> largeRequestUsers = new ArrayList<>();

    private long usedBytes;

    Budget(long totalBytes, Duration timeout) {
      this.totalBytes = totalBytes;
      this.timeout = timeout;
    }
  }

  private RequestMemory(Budget budget) {
    this.budget = budget;
  }

  /** Begins a request on the current thread. */
  public static RequestMemory open(Budget budget) {
    RequestMemory memory = new RequestMemory(budget);
    CURRENT.set(memory);
    return memory;
  }

  /** Returns a task that draws on the current request's share, whichever thread runs it. */
  public static <T> Supplier<T> carriedInto(Supplier<T> task) {
    RequestMemory memory = current();
    return () -> {
      CURRENT.set(memory);
      try {
        return task.get();
      } finally {
        CURRENT.remove();
      }
    };
  }

  /** Returns the share of the request that the current thread serves. */
  public static RequestMemory current() {
    return Objects.requireNonNull(CURRENT.get(), "this thread serves no request");
  }

  /**
   * Waits until the current request is the only large one in preparation, and holds at least the
   * given amount of memory. It may be called again with a larger amount. The caller must hold no
   * lock. On a thread that serves no HTTP request, this method does nothing.
   *
   * @throws RefusedException with {@code busy} if there are too many large requests or the wait
   *     times out, or with {@code too-large-for-memory} if the amount exceeds the whole budget
   */
  public static void reserveInTurn(long bytes) {
    RequestMemory memory = CURRENT.get();
    if (memory != null && !memory.isClosed) {
      try {
        memory.awaitTurnAndMemory(bytes);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw busyException();
      }
    }
  }

  /** Sets who made the request. Equal objects must be passed for all requests of one user. */
  public void setUser(Object newUser) {
    user = newUser;
  }

  /** Sets an action that gives up whatever other requests need, before this one waits its turn. */
  public void beforeWaiting(Runnable action) {
    beforeWaiting = action;
  }

  /** Refuses the request if it needs more memory than the whole budget. */
  public void requireWithinBudget(long bytes) {
    if (bytes > budget.totalBytes) {
      throw new RefusedException(
          RefusalCodes.TOO_LARGE_FOR_MEMORY, Sentence.of("reply.too-large-for-memory"));
    }
  }

  /** Changes the size of the share without waiting, or refuses the request. */
  public void resize(long bytes) {
    requireWithinBudget(bytes);
    if (!tryResize(bytes)) {
      throw busyException();
    }
  }

  /** Changes the size of the share without waiting, and returns whether that was possible. */
  public boolean tryResize(long bytes) {
    if (bytes == heldBytes) {
      return true;
    }
    long overdraft = bytes <= MODEST_SHARE_BYTES_MAX ? budget.totalBytes / OVERDRAFT_DIVISOR : 0;
    synchronized (budget) {
      if (isClosed) {
        return true;
      }
      long used = budget.usedBytes - heldBytes + bytes;
      if (bytes < heldBytes) {
        budget.notifyAll();
      } else if (used > budget.totalBytes + overdraft) {
        return false;
      }
      budget.usedBytes = used;
      heldBytes = bytes;
    }
    return true;
  }

  private void awaitTurnAndMemory(long bytes) throws InterruptedException {
    requireWithinBudget(bytes);
    long deadlineNs = System.nanoTime() + budget.timeout.toNanos();
    if (!hasTurn) {
      admitAsLarge();
      beforeWaiting.run();
      hasTurn = budget.turn.tryAcquire(budget.timeout.toNanos(), TimeUnit.NANOSECONDS);
      if (!hasTurn) {
        throw busyException();
      }
      if (isClosed) {
        endTurn();
      }
    }
    synchronized (budget) {
      while (bytes > heldBytes && !tryResize(bytes)) {
        long remainingNs = deadlineNs - System.nanoTime();
        if (remainingNs <= 0) {
          throw busyException();
        }
        TimeUnit.NANOSECONDS.timedWait(budget, remainingNs);
      }
    }
  }

  private void admitAsLarge() {
    synchronized (budget) {
      if (!isLarge && !isClosed) {
        List<Object> users = budget.largeRequestUsers;
        if (users.size() >= LARGE_REQUESTS_MAX
            || Collections.frequency(users, user) >= LARGE_REQUESTS_PER_USER_MAX) {
          throw busyException();
        }
        users.add(user);
        isLarge = true;
      }
    }
  }

  private static RefusedException busyException() {
    return new RefusedException(RefusalCodes.BUSY, Sentence.of("import.busy"));
  }

  /** Lets the next large request begin, because this one only has to be sent. */
  public void endTurn() {
    synchronized (budget) {
      if (hasTurn) {
        hasTurn = false;
        budget.turn.release();
      }
    }
  }

  /** Returns everything that the request holds. It may be called more than once. */
  @Override
  public void close() {
    synchronized (budget) {
      boolean _ = tryResize(0);
      isClosed = true;
      endTurn();
      if (isLarge) {
        isLarge = false;
        budget.largeRequestUsers.remove(user);
      }
    }
    CURRENT.remove();
  }
}
