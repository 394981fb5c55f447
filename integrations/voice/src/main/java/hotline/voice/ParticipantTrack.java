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
final class ParticipantTrack {
  /**
   * How far an audio packet's timestamp may be ahead of the node's clock. Timestamps run ahead when
   * a browser sends a burst of buffered packets.
   */
  private static final long TIMESTAMP_LEAD_MS_MAX = 6_000;

  /**
   * How far an audio packet's timestamp may be behind the node's clock. Beyond this limit, the
   * track's timestamps are resynchronised with the clock.
   */
  private static final long TIMESTAMP_LAG_MS_MAX = 10_000;

  /**
   * The minimum interval between playback reports. It is slightly less than a second, so that
   * reports sent once a second are never dropped.
   */
  private static final long PLAYBACK_REPORT_INTERVAL_MS_MIN = 800;

  private static final long RECONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

  /** The post, role and name of a participant in a call. */
  record Person(String post, String role, String name) {}

  final int track;
  final Person person;
  private final long[] lastReportMsByTrack = new long[StreamContents.TRACKS_MAX];
  private String browserPageId = "";
  private @Nullable TrackConnection connection;
  private long disconnectedNs;
  private long lastPacketNumber = -1;

  /** The timestamp in the audio stream that corresponds to the browser's packet number 0. */
  private long packetZeroTimeMs;

  ParticipantTrack(int track, Person person) {
    this.track = track;
    this.person = person;
    Arrays.fill(lastReportMsByTrack, -PLAYBACK_REPORT_INTERVAL_MS_MIN);
  }

  boolean isConnected() {
    return connection != null;
  }

  boolean isUsedBy(TrackConnection candidate) {
    return candidate.equals(connection);
  }

  boolean belongsToPage(String candidate) {
    return browserPageId.equals(candidate);
  }

  /**
   * Assigns this track to a connection. If the connection comes from a different browser page,
   * packet numbering restarts.
   */
  void connect(TrackConnection newConnection, String newPage) {
    connection = newConnection;
    if (!belongsToPage(newPage)) {
      browserPageId = newPage;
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
  OptionalLong assignTimestamp(long number, long nowMs, long earliestMs) {
    if (number <= lastPacketNumber) {
      return OptionalLong.empty();
    }
    long offsetMs = number * OpusPacket.DURATION_MS;
    long timeMs = packetZeroTimeMs + offsetMs;
    if (lastPacketNumber < 0
        || timeMs < nowMs - TIMESTAMP_LAG_MS_MAX
        || timeMs > nowMs + TIMESTAMP_LEAD_MS_MAX) {
      timeMs = Math.max(nowMs, earliestMs);
    }
    if (timeMs > nowMs + TIMESTAMP_LEAD_MS_MAX) {
      return OptionalLong.empty();
    }
    packetZeroTimeMs = timeMs - offsetMs;
    lastPacketNumber = number;
    return OptionalLong.of(timeMs);
  }

  /**
   * Applies the rate limit to a playback report about one of the other party's tracks, and returns
   * whether the report may be added to the stream.
   */
  boolean tryAcquireReportPermit(int otherTrack, long nowMs) {
    if (otherTrack < 0
        || otherTrack >= lastReportMsByTrack.length
        || nowMs - lastReportMsByTrack[otherTrack] < PLAYBACK_REPORT_INTERVAL_MS_MIN) {
      return false;
    }
    lastReportMsByTrack[otherTrack] = nowMs;
    return true;
  }
}
