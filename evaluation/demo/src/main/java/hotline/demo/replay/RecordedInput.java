package hotline.demo.replay;

import hotline.api.view.traffic.FeedKind;

/**
 * A piece of a recording, as a feed of the given kind would have received it.
 *
 * @param timeUs its time in µs since 1970 UTC, or 0 if it has none
 */
@SuppressWarnings("ArrayRecordComponent") // Inputs are never compared.
record RecordedInput(FeedKind kind, long timeUs, byte[] bytes) {
  /** The midnight from which a recording without dates is timed. */
  static final long UNDATED_ORIGIN_US = 86_400_000_000L;

  /** Returns whether a time is a real date, rather than one that counts from that midnight. */
  static boolean isDated(long timeUs) {
    return timeUs > 1_000 * UNDATED_ORIGIN_US;
  }
}
