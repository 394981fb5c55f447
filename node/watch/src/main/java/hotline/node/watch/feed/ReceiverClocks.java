package hotline.node.watch.feed;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Puts the frames of several Beast receivers on one time scale. A program that merges receivers
 * passes on each one's counter, and the counters have unrelated origins. The frames do not name
 * their receiver, but they are in the order of their arrival.
 *
 * <p>A timestamp that fits no known clock belongs to a further receiver if a known clock continues
 * in the frames that follow. That receiver's clock is then set to the present time. Otherwise, the
 * timestamp follows a gap or a restart, and is left to {@link RecordedTimeline}. Clocks that run at
 * different rates cannot be reconciled, so such a recording is refused.
 *
 * <p>This class is not thread-safe.
 */
final class ReceiverClocks {
  /** How far the delays of the receivers' links may differ. */
  private static final long TOLERANCE_US = 2_000_000;

  private static final int CLOCKS_MAX = 64;

  /** The number of slips that are tolerated in addition to one for each minute that is played. */
  private static final int SLIPS_MAX = 20;

  private static final long MINUTE_US = 60_000_000;

  private static final class Clock {
    /** What is added to this clock's timestamps to obtain the common time. */
    private long offsetUs;

    private long lastStampUs;
  }

  /** The known clocks, beginning with the most recently used. */
  private final List<Clock> clocks = new ArrayList<>();

  private long nowUs;
  private long playedUs;
  private long slips;

  /**
   * Returns the common time of the next frame.
   *
   * @param following the timestamps of the frames that follow it, with 0 for a frame without one
   */
  long timeUs(long stampUs, Iterable<Long> following) {
    Clock clock = clockAt(stampUs, nowUs, nowUs);
    if (clock != null) {
      long stepUs = Math.max(0, stampUs + clock.offsetUs - nowUs);
      playedUs += stepUs;
      nowUs += stepUs;
    } else if (knownClockContinues(stampUs, following)) {
      clock = slippedOrNewClock(stampUs);
      clock.offsetUs = nowUs - stampUs;
    } else {
      clock = clockAfterGap(stampUs);
      nowUs = stampUs + clock.offsetUs;
    }
    clock.lastStampUs = stampUs;
    clocks.remove(clock);
    clocks.addFirst(clock);
    if (clocks.size() > CLOCKS_MAX) {
      clocks.removeLast();
    }
    return nowUs;
  }

  /** Returns a clock by which a timestamp lies within a period, or null if there is none. */
  private @Nullable Clock clockAt(long stampUs, long fromUs, long untilUs) {
    for (Clock each : clocks) {
      long timeUs = stampUs + each.offsetUs;
      if (timeUs >= fromUs - TOLERANCE_US && timeUs <= untilUs + TOLERANCE_US) {
        return each;
      }
    }
    return null;
  }

  /** Returns whether the timestamps jump back to a known clock after the given one. */
  private boolean knownClockContinues(long stampUs, Iterable<Long> following) {
    long previousUs = stampUs;
    long passedUs = 0;
    for (long each : following) {
      if (each == 0) {
        continue;
      }
      if (Math.abs(each - previousUs) <= TOLERANCE_US) {
        passedUs += each - previousUs;
      } else if (clockAt(each, nowUs, nowUs + Math.max(0, passedUs)) != null) {
        return true;
      }
      previousUs = each;
    }
    return false;
  }

  /**
   * Returns the clock that has advanced to a timestamp but has fallen behind the others, or else a
   * new one. An occasional slip is caused by drift, or by a link that has stalled.
   */
  private Clock slippedOrNewClock(long stampUs) {
    for (Clock each : clocks) {
      long stepUs = stampUs - each.lastStampUs;
      if (stepUs > 0 && stepUs <= TOLERANCE_US && stampUs + each.offsetUs < nowUs) {
        if (++slips > SLIPS_MAX + playedUs / MINUTE_US) {
          throw RecordedFeed.refusal(
              "The recording comes from several receivers whose clocks run at different rates, such"
                  + " as a 12 MHz counter and GPS time. Record each receiver separately, or record"
                  + " the BaseStation output.");
        }
        return each;
      }
    }
    return new Clock();
  }

  /** Returns the clock by which the gap is shortest, or the latest one if the time went back. */
  private Clock clockAfterGap(long stampUs) {
    return clocks.stream()
        .filter(each -> stampUs + each.offsetUs > nowUs)
        .min(Comparator.comparingLong(each -> each.offsetUs))
        .orElseGet(() -> clocks.isEmpty() ? new Clock() : clocks.getFirst());
  }
}
