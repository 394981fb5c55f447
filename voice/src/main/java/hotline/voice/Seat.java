package hotline.voice;

import hotline.voice.stream.OpusPacket;
import hotline.voice.stream.StreamContents;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One participant's audio track in a call. The participant retains the track while reconnecting.
 * Instances are guarded by the lock of their {@link Conversation}.
 */
final class Seat {
  /** How far speech may be ahead of the node's clock, as after a burst of buffered packets. */
  private static final long AHEAD_MS_MAX = 6_000;

  /** How far speech may lag before its times are aligned with the node's clock again. */
  private static final long BEHIND_MS_MAX = 10_000;

  /**
   * The minimum interval between playback reports. It is slightly less than a second, so that
   * reports sent once a second are never dropped.
   */
  private static final long REPORT_INTERVAL_MS_MIN = 800;

  private static final long RECONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

  /** The post, role and name of a participant in a call. */
  record Person(String post, String role, String name) {}

  final int track;
  final Person person;
  private final long[] reportedAtMsByTrack = new long[StreamContents.TRACKS_MAX];
  private String page = "";
  private @Nullable SeatConnection connection;
  private long disconnectedNs;
  private long lastPacketNumber = -1;

  /** The time in the stream that corresponds to the page's packet number 0. */
  private long originMs;

  Seat(int track, Person person) {
    this.track = track;
    this.person = person;
    Arrays.fill(reportedAtMsByTrack, -REPORT_INTERVAL_MS_MIN);
  }

  boolean isConnected() {
    return connection != null;
  }

  boolean isUsedBy(SeatConnection candidate) {
    return candidate.equals(connection);
  }

  boolean belongsToPage(String candidate) {
    return page.equals(candidate);
  }

  /**
   * Assigns this seat to a connection. If the connection comes from a different browser page,
   * packet numbering restarts.
   */
  void connect(SeatConnection newConnection, String newPage) {
    connection = newConnection;
    if (!belongsToPage(newPage)) {
      page = newPage;
      lastPacketNumber = -1;
    }
  }

  void disconnect(long nowNs) {
    connection = null;
    disconnectedNs = nowNs;
  }

  boolean hasTimedOut(long nowNs) {
    return connection == null && nowNs - disconnectedNs > RECONNECT_TIMEOUT_NS;
  }

  /**
   * Returns a packet's timestamp in the stream, or empty if the packet is a duplicate or too far
   * ahead of the clock. Timestamps are derived from the browser's packet numbers, so network delay
   * does not distort the recording.
   *
   * @param earliestMs the end of the track's previous packet
   */
  OptionalLong assignTime(long number, long nowMs, long earliestMs) {
    if (number <= lastPacketNumber) {
      return OptionalLong.empty();
    }
    long offsetMs = number * OpusPacket.DURATION_MS;
    long timeMs = originMs + offsetMs;
    if (lastPacketNumber < 0 || timeMs < nowMs - BEHIND_MS_MAX || timeMs > nowMs + AHEAD_MS_MAX) {
      timeMs = Math.max(nowMs, earliestMs);
    }
    if (timeMs > nowMs + AHEAD_MS_MAX) {
      return OptionalLong.empty();
    }
    originMs = timeMs - offsetMs;
    lastPacketNumber = number;
    return OptionalLong.of(timeMs);
  }

  /**
   * Applies the rate limit to a playback report about one of the other party's tracks, and returns
   * whether the report may be added to the stream.
   */
  boolean admitReport(int otherTrack, long nowMs) {
    if (otherTrack < 0
        || otherTrack >= reportedAtMsByTrack.length
        || nowMs - reportedAtMsByTrack[otherTrack] < REPORT_INTERVAL_MS_MIN) {
      return false;
    }
    reportedAtMsByTrack[otherTrack] = nowMs;
    return true;
  }
}
