package hotline.traffic.watch;

/**
 * Stores an aircraft's heights and tracks over the last half minute, to compute its rates of turn
 * and climb. It is queried for every report of every aircraft, so it uses cursors that only advance
 * instead of searching.
 *
 * <p>This class is not thread-safe.
 */
final class RecentMotion {
  /** The rate of turn is measured over ten to fifteen seconds, and is otherwise unknown. */
  private static final long TURN_WINDOW_MIN_US = 10_000_000;

  private static final long TURN_WINDOW_MAX_US = 15_000_000;

  /** The mean rate of climb is measured over twenty to thirty seconds. */
  private static final long CLIMB_WINDOW_MIN_US = 20_000_000;

  private static final long CLIMB_WINDOW_MAX_US = 30_000_000;

  /** The minimum interval between stored samples. Faster feeds are downsampled. */
  private static final long SAMPLE_INTERVAL_US = 250_000;

  /**
   * The maximum capacity: a power of two that holds all samples within {@link
   * #CLIMB_WINDOW_MIN_US}, and the one before them.
   */
  private static final int CAPACITY_MAX = 128;

  private static final int INITIAL_CAPACITY = 16;

  // The offsets of a sample's values. One array holds them all, so that they share a cache line.
  private static final int TIME_US = 0;
  private static final int HEIGHT_FT = 1;
  private static final int TRACK_DEGREES = 2;
  private static final int SAMPLE_LENGTH = 3;

  private int capacity = INITIAL_CAPACITY;

  /** A ring buffer: sample n is in slot n modulo the capacity, which is a power of two. */
  private long[] samples = new long[SAMPLE_LENGTH * INITIAL_CAPACITY];

  /** The sequence numbers of the oldest retained sample and of the next sample. */
  private long oldestSampleNumber;

  private long nextSampleNumber;

  /**
   * The sequence numbers of the first samples that are still too recent for the turn and climb
   * rates.
   */
  private long turnCursor;

  private long climbCursor;
  private long nowUs = Long.MIN_VALUE;

  /** Advances to the given time, which must not be earlier than the previous one. */
  void advanceTo(long timeUs) {
    nowUs = timeUs;
    turnCursor = skipOlderThan(turnCursor, TURN_WINDOW_MIN_US);
    climbCursor = skipOlderThan(climbCursor, CLIMB_WINDOW_MIN_US);
    oldestSampleNumber = Math.max(oldestSampleNumber, climbCursor - 1);
  }

  private long skipOlderThan(long from, long minAgeUs) {
    long number = from;
    while (number < nextSampleNumber
        && nowUs - samples[bufferIndex(number) + TIME_US] >= minAgeUs) {
      number++;
    }
    return number;
  }

  /**
   * Returns the clockwise rate of turn in degrees per second, given the present track, or 0 if it
   * is unknown.
   */
  double turnRateDegreesPerS(double trackDegrees) {
    if (turnCursor == oldestSampleNumber) {
      return 0;
    }
    int bufferIndex = bufferIndex(turnCursor - 1);
    long agoUs = nowUs - samples[bufferIndex + TIME_US];
    if (agoUs > TURN_WINDOW_MAX_US) {
      return 0;
    }
    double turned = trackDegrees - Double.longBitsToDouble(samples[bufferIndex + TRACK_DEGREES]);
    return (Math.abs(turned) <= 180 ? turned : Math.IEEEremainder(turned, 360)) / (agoUs / 1e6);
  }

  /**
   * Returns the mean rate of climb in feet per minute, given the present height, or NaN if it is
   * unknown.
   */
  double meanClimbRateFpm(double heightFt) {
    if (climbCursor == oldestSampleNumber) {
      return Double.NaN;
    }
    int bufferIndex = bufferIndex(climbCursor - 1);
    long agoUs = nowUs - samples[bufferIndex + TIME_US];
    return agoUs > CLIMB_WINDOW_MAX_US
        ? Double.NaN
        : (heightFt - Double.longBitsToDouble(samples[bufferIndex + HEIGHT_FT])) / (agoUs / 60e6);
  }

  /** Stores a sample for the present time. */
  void addSample(double heightFt, double trackDegrees) {
    if (oldestSampleNumber < nextSampleNumber
        && nowUs - samples[bufferIndex(nextSampleNumber - 1) + TIME_US] < SAMPLE_INTERVAL_US) {
      return;
    }
    if (nextSampleNumber - oldestSampleNumber == capacity) {
      growBuffers();
    }
    int bufferIndex = bufferIndex(nextSampleNumber++);
    samples[bufferIndex + TIME_US] = nowUs;
    samples[bufferIndex + HEIGHT_FT] = Double.doubleToRawLongBits(heightFt);
    samples[bufferIndex + TRACK_DEGREES] = Double.doubleToRawLongBits(trackDegrees);
  }

  private int bufferIndex(long number) {
    return SAMPLE_LENGTH * ((int) number & (capacity - 1));
  }

  private void growBuffers() {
    if (capacity == CAPACITY_MAX) {
      throw new IllegalStateException("the buffer of recent samples exceeded its maximum capacity");
    }
    int count = (int) (nextSampleNumber - oldestSampleNumber);
    long[] larger = new long[2 * samples.length];
    for (int i = 0; i < count; i++) {
      System.arraycopy(
          samples, bufferIndex(oldestSampleNumber + i), larger, SAMPLE_LENGTH * i, SAMPLE_LENGTH);
    }
    samples = larger;
    capacity *= 2;
    turnCursor -= oldestSampleNumber;
    climbCursor -= oldestSampleNumber;
    nextSampleNumber = count;
    oldestSampleNumber = 0;
  }
}
