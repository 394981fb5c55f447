package hotline.node.watch.feed;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Gives each piece of a recording the time at which it is played. A single wrong timestamp must not
 * move the clock, so a jump is believed only if the following pieces confirm it.
 */
public final class RecordedTimeline {
  /** How far the pieces may be out of order before the recording's clock counts as set back. */
  private static final long DISORDER_MAX_US = 60_000_000;

  private static final long UNCONFIRMED_STEP_MAX_US = 2_000_000;
  private static final int TIMES_AHEAD = 5;
  private static final int BYTES_AHEAD_MAX = 1 << 20;
  private static final long YEAR_2200_US = 7_258_118_400_000_000L;

  private static final long HOUR_US = 3_600_000_000L;
  private static final int BACKWARD_JUMPS_PER_HOUR_MAX = 20;

  /** The most that one step adds to {@link #busyUs}. */
  private static final long BUSY_STEP_MAX_US = 10_000_000;

  private final RecordedFeed feed;
  private final Deque<RecordedInput> ahead = new ArrayDeque<>();
  private final Deque<Long> timesAheadUs = new ArrayDeque<>();
  private final RecordingOrder order = new RecordingOrder();
  private long bytesAhead;
  private long nowUs;
  private boolean isAtEnd;
  private int backwardJumps;

  /** The elapsed time without its gaps, which two interleaved clocks would inflate. */
  private long busyUs;

  public RecordedTimeline(RecordedFeed feed) {
    this.feed = feed;
  }

  /** Returns the next piece with its corrected time, or null at the end. */
  public @Nullable RecordedInput next() {
    readAhead();
    RecordedInput input = ahead.poll();
    if (input == null) {
      order.checkAtEnd();
      return null;
    }
    bytesAhead -= input.bytes().length;
    if (nowUs == 0) {
      if (timesAheadUs.isEmpty()) {
        throw RecordedFeed.refusal(
            "The recording does not begin with readable "
                + input.kind()
                + " data that has timestamps. Check its format with `hotline decode`.");
      }
      long medianUs = medianAheadUs();
      nowUs =
          Math.abs(timesAheadUs.element() - medianUs) <= 10 * DISORDER_MAX_US
              ? Math.min(timesAheadUs.element(), medianUs)
              : medianUs;
    }
    if (isTimed(input)) {
      long timeUs = input.timeUs();
      boolean isBelieved =
          timeUs >= nowUs
              ? timeUs - nowUs <= UNCONFIRMED_STEP_MAX_US || timeUs <= medianAheadUs()
              : nowUs - timeUs > DISORDER_MAX_US && nowUs - medianAheadUs() > DISORDER_MAX_US;
      if (isBelieved) {
        moveTo(timeUs);
      }
      timesAheadUs.remove();
      order.check(input, nowUs);
    }
    return new RecordedInput(input.kind(), nowUs, input.bytes(), input.report());
  }

  private void moveTo(long timeUs) {
    busyUs += Math.clamp(timeUs - nowUs, 0, BUSY_STEP_MAX_US);
    if (timeUs < nowUs && ++backwardJumps > BACKWARD_JUMPS_PER_HOUR_MAX * (1 + busyUs / HOUR_US)) {
      throw RecordingOrder.disorderRefusal();
    }
    nowUs = timeUs;
  }

  private static boolean isTimed(RecordedInput input) {
    return input.timeUs() > 0 && input.timeUs() < YEAR_2200_US;
  }

  private long medianAheadUs() {
    return timesAheadUs.stream().sorted().toList().get(timesAheadUs.size() / 2);
  }

  private void readAhead() {
    while (!isAtEnd
        && timesAheadUs.size() < TIMES_AHEAD
        && (ahead.size() < TIMES_AHEAD || bytesAhead < BYTES_AHEAD_MAX)) {
      RecordedInput input = feed.next();
      isAtEnd = input == null;
      if (input != null) {
        ahead.add(input);
        bytesAhead += input.bytes().length;
        if (isTimed(input)) {
          timesAheadUs.add(input.timeUs());
        }
      }
    }
  }
}
