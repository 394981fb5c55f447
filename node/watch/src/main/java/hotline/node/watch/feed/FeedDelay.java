package hotline.node.watch.feed;

/**
 * Estimates how old a feed's reports are when they arrive. A few old reports among timely ones do
 * not make the feed late, and the estimate ignores jitter, so that its warning stays steady.
 *
 * <p>This class is not thread-safe.
 */
final class FeedDelay {
  /** The largest age that may be a delay. A larger one is taken for a wrong clock. */
  static final long DELAY_MAX_US = 300_000_000;

  private static final int LATE_REPORTS_NEEDED = 5;
  private static final int EVIDENCE_MAX = 20;
  private static final long JITTER_US = 2_000_000;

  /** By how many the late reports have recently outnumbered the timely ones. */
  private int evidence;

  private long delayUs;

  /** Takes in the delay of one report, which is 0 if the report was timely. */
  void observe(long reportDelayUs) {
    evidence = Math.clamp(evidence + (reportDelayUs > 0 ? 1L : -1L), 0, EVIDENCE_MAX);
    if (evidence == 0) {
      delayUs = 0;
    } else if (evidence >= LATE_REPORTS_NEEDED
        && reportDelayUs > 0
        && Math.abs(reportDelayUs - delayUs) > JITTER_US) {
      delayUs = reportDelayUs;
    }
  }

  /** Returns the feed's delay, or 0 if it is timely. */
  long delayUs() {
    return delayUs;
  }
}
