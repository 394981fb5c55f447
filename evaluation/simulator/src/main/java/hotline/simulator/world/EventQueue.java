package hotline.simulator.world;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.PriorityQueue;

/**
 * The simulation's event queue and clock. Events run one at a time, in order of their scheduled
 * time. The clock does not advance during an event, unless the event calls {@link #advanceTime}.
 * The seed determines the order of simultaneous events.
 */
public final class EventQueue {
  private final Seed seed;
  private final MessageDigest traceDigest = newSha256Digest();
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(
          Comparator.comparingLong(Event::atNs)
              .thenComparingLong(Event::tieBreaker)
              .thenComparingLong(Event::sequence));
  private long nowNs;
  private long scheduledEventCount;

  private record Event(long atNs, long tieBreaker, long sequence, String name, Runnable action) {}

  /** Creates an empty queue at time 0. */
  public EventQueue(Seed seed) {
    this.seed = seed;
  }

  private static MessageDigest newSha256Digest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the simulated time since the start, in nanoseconds. */
  public long nowNs() {
    return nowNs;
  }

  /**
   * Schedules an action to run after the given simulated delay. {@code traceLine} is the event's
   * name in the trace.
   */
  public void schedule(Duration delay, String traceLine, Runnable action) {
    long dueNs = nowNs + Math.max(0, delay.toNanos());
    events.add(
        new Event(
            dueNs,
            seed.stream("order " + traceLine).nextLong(),
            scheduledEventCount++,
            traceLine,
            action));
  }

  /**
   * Advances the simulated time while an event is running. Other events that become due meanwhile
   * are delayed until it ends.
   */
  public void advanceTime(Duration duration) {
    nowNs += duration.toNanos();
  }

  /**
   * Runs the next event if it is due by {@code untilNs}. Otherwise, advances the time to {@code
   * untilNs} and returns false.
   */
  public boolean runNextEvent(long untilNs) {
    Event next = events.peek();
    if (next == null || next.atNs() > untilNs) {
      nowNs = Math.max(nowNs, untilNs);
      return false;
    }
    events.remove();
    nowNs = Math.max(nowNs, next.atNs());
    appendToTrace(next.name());
    next.action().run();
    return true;
  }

  /**
   * Appends a line to the event trace, whose digest is used to check that a seed always produces
   * the same run.
   */
  public void appendToTrace(String traceLine) {
    traceDigest.update((nowNs + " " + traceLine + "\n").getBytes(StandardCharsets.UTF_8));
    if (PRINT_TRACE) {
      System.err.println(nowNs / 1_000 + " " + traceLine);
    }
  }

  private static final boolean PRINT_TRACE = Boolean.getBoolean("hotline.simulator.trace");

  /**
   * Returns a hash of the event trace so far. The same seed gives the same hash on every machine.
   */
  public String traceDigestHex() {
    try {
      return HexFormat.of().formatHex(((MessageDigest) traceDigest.clone()).digest());
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException(e);
    }
  }
}
