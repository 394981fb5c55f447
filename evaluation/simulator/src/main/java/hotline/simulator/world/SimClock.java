package hotline.simulator.world;

import java.time.Instant;
import java.time.InstantSource;

/** A machine's simulated clock, which drifts and can jump. */
public final class SimClock implements InstantSource {
  /** The time at which every simulation begins. */
  public static final Instant SIMULATION_START = Instant.parse("2026-03-01T00:00:00Z");

  private final EventQueue eventQueue;
  private final long driftPpm;
  private long offsetNs;
  private Instant latestInstantEverShown = Instant.MIN;

  /**
   * Creates a clock that gains {@code driftPpm} microseconds every second. If {@code driftPpm} is
   * negative, the clock loses time.
   */
  SimClock(EventQueue eventQueue, long driftPpm, long offsetNs) {
    this.eventQueue = eventQueue;
    this.driftPpm = driftPpm;
    this.offsetNs = offsetNs;
  }

  /** Moves the clock forward by the given amount, or back if it is negative. */
  public void jumpByNs(long jumpNs) {
    latestInstantEverShown = latestInstantEverShown();
    offsetNs += jumpNs;
  }

  /** Returns the latest time that this clock has ever shown. */
  public Instant latestInstantEverShown() {
    Instant now = instant();
    return now.isAfter(latestInstantEverShown) ? now : latestInstantEverShown;
  }

  @Override
  public Instant instant() {
    long now = eventQueue.nowNs();
    return SIMULATION_START.plusNanos(now + now / 1_000_000 * driftPpm + offsetNs);
  }
}
