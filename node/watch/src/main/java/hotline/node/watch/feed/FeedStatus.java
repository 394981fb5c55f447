package hotline.node.watch.feed;

import hotline.api.view.traffic.FeedState;
import hotline.text.Sentence;
import hotline.traffic.track.Tracks;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Holds the connection state and the current fault of one traffic feed, from when the feed is
 * started until it is stopped.
 *
 * <p>An open connection does not prove that the receiver works. A fault is therefore cleared only
 * when positions and heights arrive again, and reconnecting does not reset the time for which the
 * feed has been silent.
 *
 * <p>This class is thread-safe.
 */
public final class FeedStatus {

  /**
   * How long a source may fail after the feed's start, because a receiver may be starting too. A
   * source that stays open for this long has started, even under an empty sky.
   */
  private static final long START_TIME_MAX_US = 5_000_000;

  /** The longest time for which a live feed may report nothing before it is considered faulty. */
  private final long silenceMaxUs;

  private final FeedQueue queue;
  private final boolean isRecording;
  private final long startedUs;

  private FeedState state = FeedState.CONNECTING;
  private @Nullable Sentence failure;
  private long openedUs;
  private boolean hasStarted;
  private boolean isStartOverdue;

  /**
   * The time up to which the feed had delivered both positions and heights when it last failed. The
   * failure is over once this time has been exceeded.
   */
  private long lastUsableReportBeforeFailureUs;

  FeedStatus(FeedQueue queue, boolean isRecording, long silenceMaxUs) {
    this.silenceMaxUs = silenceMaxUs;
    this.queue = queue;
    this.isRecording = isRecording;
    this.startedUs = queue.monotonicUs();
  }

  /** Returns the warning for a feed that has reported no aircraft for the given time. */
  public static Sentence silenceWarning(long silenceUs) {
    return silenceUs == Tracks.LOST_US
        ? Sentence.of("feed.trouble.mute")
        : Sentence.of("feed.trouble.mute-for", Duration.ofNanos(silenceUs * 1_000));
  }

  synchronized void markConnecting() {
    state = FeedState.CONNECTING;
  }

  synchronized void markOpened() {
    if (state != FeedState.RUNNING) {
      openedUs = queue.monotonicUs();
    }
    state = FeedState.RUNNING;
  }

  synchronized void markFailed(Sentence reason) {
    noteStart();
    isStartOverdue = queue.monotonicUs() - startedUs >= START_TIME_MAX_US;
    state = FeedState.WAITING;
    failure = reason;
    lastUsableReportBeforeFailureUs = queue.lastPositionAndHeightUs();
  }

  private void noteStart() {
    hasStarted |=
        queue.lastPositionAndHeightUs() >= 0
            || (state == FeedState.RUNNING && queue.monotonicUs() - openedUs >= START_TIME_MAX_US);
  }

  /** Returns whether the source has never worked, and was still failing after its time to start. */
  synchronized boolean hasFailedToStart() {
    noteStart();
    return isStartOverdue && !hasStarted;
  }

  /** Marks the feed as ended, because its recording has been played to the end. */
  synchronized void markEnded() {
    state = FeedState.ENDED;
    failure = null;
  }

  synchronized FeedState state() {
    return state;
  }

  /**
   * Returns the feed's fault, or null if it has none. Silence is a fault, because an empty sky
   * cannot be distinguished from a dead receiver.
   *
   * @param lastReportUs the time of the latest report of any kind, or -1
   */
  synchronized @Nullable Sentence currentFault(long lastReportUs, long nowUs) {
    if (failure != null && state != FeedState.RUNNING) {
      return failure;
    }
    Sentence rejectionWarning = queue.rejectionWarning();
    if (rejectionWarning != null) {
      return rejectionWarning;
    }
    long usableUs = queue.lastPositionAndHeightUs();
    if (state == FeedState.ENDED) {
      return lastReportUs < 0
          ? Sentence.of("feed.trouble.empty")
          : usableUs < 0 ? Sentence.of("feed.trouble.blind") : null;
    }
    if (!isRecording && nowUs - Math.max(lastReportUs, startedUs) > silenceMaxUs) {
      return silenceWarning(silenceMaxUs);
    }
    if (lastReportUs - Math.max(usableUs, startedUs) > silenceMaxUs) {
      return Sentence.of("feed.trouble.blind");
    }
    return failure != null && usableUs <= lastUsableReportBeforeFailureUs
        ? Sentence.of("feed.trouble.reconnected")
        : null;
  }
}
