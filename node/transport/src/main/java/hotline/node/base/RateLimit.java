package hotline.node.base;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * A token-bucket rate limiter with one bucket for each caller. It tracks at most 1,000 callers at a
 * time, and refuses further callers until a tracked caller has been idle for a whole period. This
 * class is thread-safe.
 */
public final class RateLimit {
  private static final int TRACKED_CALLERS_MAX = 1_000;

  private final int callsPerPeriod;
  private final long periodNs;
  private final LongSupplier nanoTime;

  /** The token bucket of each caller. Guarded by this object's lock. */
  private final Map<String, Bucket> tokenBucketsByCaller = new HashMap<>();

  /**
   * Creates a limiter that allows each caller {@code callsPerPeriod} calls in every {@code period}.
   */
  public RateLimit(int callsPerPeriod, Duration period, LongSupplier nanoTime) {
    this.callsPerPeriod = callsPerPeriod;
    this.periodNs = period.toNanos();
    this.nanoTime = nanoTime;
  }

  private static final class Bucket {
    private double tokens;
    private long lastRefillNs;
  }

  /** Counts one call and returns true, or returns false if the caller has reached its limit. */
  public boolean tryAcquire(String caller) {
    return tryAcquireAll(caller, 1);
  }

  /**
   * Counts {@code callCount} calls and returns true, or counts none and returns false if they would
   * exceed the caller's limit.
   */
  public synchronized boolean tryAcquireAll(String caller, int callCount) {
    long nowNs = nanoTime.getAsLong();
    if (tokenBucketsByCaller.size() >= TRACKED_CALLERS_MAX
        && !tokenBucketsByCaller.containsKey(caller)) {
      // A bucket that has been idle for a whole period is full again, like a new one, so it can
      // safely be removed.
      tokenBucketsByCaller.values().removeIf(idle -> nowNs - idle.lastRefillNs >= periodNs);
      if (tokenBucketsByCaller.size() >= TRACKED_CALLERS_MAX) {
        return false;
      }
    }
    Bucket bucket =
        tokenBucketsByCaller.computeIfAbsent(
            caller,
            _ -> {
              Bucket full = new Bucket();
              full.tokens = callsPerPeriod;
              full.lastRefillNs = nowNs;
              return full;
            });
    double refill = (double) (nowNs - bucket.lastRefillNs) * callsPerPeriod / periodNs;
    bucket.tokens = Math.min(callsPerPeriod, bucket.tokens + refill);
    bucket.lastRefillNs = nowNs;
    if (bucket.tokens < callCount) {
      return false;
    }
    bucket.tokens -= callCount;
    return true;
  }
}
