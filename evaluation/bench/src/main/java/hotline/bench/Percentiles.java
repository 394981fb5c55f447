package hotline.bench;

import java.util.Arrays;

/** Computes the median and the 99th percentile, in milliseconds, of times given in nanoseconds. */
final class Percentiles {
  private final long[] sortedTimesNs;

  /** Copies and sorts the given times, of which there must be at least one. */
  Percentiles(long[] timesNs) {
    this.sortedTimesNs = timesNs.clone();
    Arrays.sort(sortedTimesNs);
  }

  double p50Ms() {
    return sortedTimesNs[sortedTimesNs.length / 2] / 1e6;
  }

  double p99Ms() {
    return sortedTimesNs[sortedTimesNs.length * 99 / 100] / 1e6;
  }
}
