package hotline.node.watch.feed;

import hotline.api.view.traffic.FeedKind;
import hotline.traffic.report.TargetReport;
import org.jspecify.annotations.Nullable;

/**
 * A piece of a recording, as a feed of the given kind would have received it.
 *
 * @param timeUs its time in µs since 1970 UTC, or 0 if it has none
 * @param report the piece in decoded form, if it is a row of a table; it then has no bytes
 */
@SuppressWarnings("ArrayRecordComponent") // Inputs are never compared.
public record RecordedInput(
    FeedKind kind, long timeUs, byte[] bytes, @Nullable TargetReport report) {
  /** The midnight from which a recording without dates is timed. */
  static final long UNDATED_ORIGIN_US = 86_400_000_000L;

  RecordedInput(FeedKind kind, long timeUs, byte[] bytes) {
    this(kind, timeUs, bytes, null);
  }

  /** Passes this piece to a feed of its kind. */
  public void deliverTo(FeedDriver.Session session) {
    if (report == null) {
      session.onBytesReceived(bytes);
    } else {
      session.onReport(report);
    }
  }

  /** Returns whether a time is a real date, rather than one that counts from that midnight. */
  public static boolean isDated(long timeUs) {
    return timeUs > 1_000 * UNDATED_ORIGIN_US;
  }
}
