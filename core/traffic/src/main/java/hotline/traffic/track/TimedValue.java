package hotline.traffic.track;

import org.jspecify.annotations.Nullable;

/** A number and when it was reported. This class is not thread-safe. */
final class TimedValue {
  private int value;
  private boolean isKnown;
  private long timeUs = Long.MIN_VALUE;

  void update(@Nullable Integer reported, long atUs) {
    if (reported != null && atUs >= timeUs) {
      value = reported;
      isKnown = true;
      timeUs = atUs;
    }
  }

  void copy(TimedValue other) {
    update(other.isKnown ? other.value : null, other.timeUs);
  }

  void forget() {
    isKnown = false;
  }

  long timeUs() {
    return timeUs;
  }

  /** Returns the value, unless it is older than {@link Tracks#HELD_US}. */
  @Nullable Integer valueIfFresh(long nowUs) {
    return isFresh(nowUs) ? value : null;
  }

  boolean isFresh(long nowUs) {
    return isKnown && nowUs - timeUs <= Tracks.HELD_US;
  }

  /** Returns the earlier of a time and that at which the value expires, if it is fresh now. */
  long limitToExpiry(long untilUs, long nowUs) {
    return isFresh(nowUs) ? Math.min(untilUs, timeUs + Tracks.HELD_US) : untilUs;
  }

  /** Returns the value like {@link #valueIfFresh}, with NaN in place of null. */
  double orNaN(long nowUs) {
    return isFresh(nowUs) ? value : Double.NaN;
  }
}
