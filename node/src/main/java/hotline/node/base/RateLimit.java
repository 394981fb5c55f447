package hotline.node.base;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** Limits each caller's calls in a period, and the number of callers. Thread-safe. */
public final class RateLimit {
  private static final int CALLERS_MAX = 1_000;

  private final int calls;
  private final long perNs;
  private final LongSupplier nanoTime;

  /** Guarded by this. */
  private final Map<String, Bucket> buckets = new HashMap<>();

  /** At most {@code calls} in each {@code per}, counted for every caller alone. */
  public RateLimit(int calls, Duration per, LongSupplier nanoTime) {
    this.calls = calls;
    this.perNs = per.toNanos();
    this.nanoTime = nanoTime;
  }

  private static final class Bucket {
    private double left;
    private long sinceNs;
  }

  /** Whether {@code caller} may call now; counts the call if it may. */
  public boolean take(String caller) {
    return takeAll(caller, 1);
  }

  /** The same for {@code count} calls: all are counted, or none. */
  public synchronized boolean takeAll(String caller, int count) {
    long nowNs = nanoTime.getAsLong();
    if (buckets.size() >= CALLERS_MAX && !buckets.containsKey(caller)) {
      return false;
    }
    Bucket bucket =
        buckets.computeIfAbsent(
            caller,
            _ -> {
              Bucket full = new Bucket();
              full.left = calls;
              full.sinceNs = nowNs;
              return full;
            });
    double earned = (double) (nowNs - bucket.sinceNs) * calls / perNs;
    bucket.left = Math.min(calls, bucket.left + earned);
    bucket.sinceNs = nowNs;
    if (bucket.left < count) {
      return false;
    }
    bucket.left -= count;
    return true;
  }
}
