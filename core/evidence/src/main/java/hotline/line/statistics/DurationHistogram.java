package hotline.line.statistics;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A compact histogram of durations, whose buckets grow with the duration.
 *
 * <p>Below 128 ms each millisecond has a bucket; above that, each doubling has 64 buckets. A
 * percentile is the upper bound of a bucket, so it is never below the true value and at most 1/64
 * above it. About 2,500 buckets cover all times that a statement can carry.
 */
final class DurationHistogram {
  private static final long US_PER_MS = 1_000;
  private static final int LOG2_BUCKETS_PER_DOUBLING = 6;
  private static final int ONE_MS_WIDE_BUCKET_COUNT = 1 << (LOG2_BUCKETS_PER_DOUBLING + 1);
  private static final int PERCENT_SCALE = 100;

  private final NavigableMap<Integer, Long> countsByBucket = new TreeMap<>();
  private long sampleCount;

  /** Adds a duration. A negative duration, caused by clock skew, counts as 0. */
  void add(long durationUs) {
    countsByBucket.merge(bucketIndexOf(Math.max(0, durationUs) / US_PER_MS), 1L, Long::sum);
    sampleCount++;
  }

  /** Adds all durations of another histogram. */
  void add(DurationHistogram other) {
    other.countsByBucket.forEach((bucket, each) -> countsByBucket.merge(bucket, each, Long::sum));
    sampleCount += other.sampleCount;
  }

  long sampleCount() {
    return sampleCount;
  }

  /** Returns the given percentile in milliseconds, or 0 if the histogram is empty. */
  long percentileMs(int percent) {
    long rank = (sampleCount * percent + PERCENT_SCALE - 1) / PERCENT_SCALE;
    long cumulative = 0;
    for (Map.Entry<Integer, Long> bucket : countsByBucket.entrySet()) {
      cumulative += bucket.getValue();
      if (cumulative >= rank) {
        return bucketUpperBoundMs(bucket.getKey());
      }
    }
    return 0;
  }

  static int bucketIndexOf(long durationMs) {
    if (durationMs < ONE_MS_WIDE_BUCKET_COUNT) {
      return (int) durationMs;
    }
    int shift = Long.SIZE - Long.numberOfLeadingZeros(durationMs) - LOG2_BUCKETS_PER_DOUBLING - 1;
    return (shift << LOG2_BUCKETS_PER_DOUBLING) + (int) (durationMs >>> shift);
  }

  static long bucketUpperBoundMs(int bucket) {
    if (bucket < ONE_MS_WIDE_BUCKET_COUNT) {
      return bucket;
    }
    int shift = (bucket >>> LOG2_BUCKETS_PER_DOUBLING) - 1;
    long lead = bucket - ((long) shift << LOG2_BUCKETS_PER_DOUBLING);
    return ((lead + 1) << shift) - 1;
  }
}
