package hotline.traffic.track;

import org.jspecify.annotations.Nullable;

/** A number and when it was reported. This class is not thread-safe. */
final class TimedValue {
  private @Nullable Integer value;
  private long timeUs = Long.MIN_VALUE;

  void update(@Nullable Integer reported, long atUs) {
    if (reported != null && atUs >= timeUs) {
      value = reported;
      timeUs = atUs;
    }
  }

  void copy(TimedValue other) {
    update(other.value, other.timeUs);
  }

  void forget() {
    value = null;
  }

  long timeUs() {
    return timeUs;
  }

  /** Returns the value, unless it is older than {@link Tracks#HELD_US}. */
  @Nullable Integer valueIfFresh(long nowUs) {
    return value == null || nowUs - timeUs > Tracks.HELD_US ? null : value;
  }

  /** Returns the value like {@link #valueIfFresh}, with NaN in place of null. */
  double orNaN(long nowUs) {
    Integer fresh = valueIfFresh(nowUs);
    return fresh == null ? Double.NaN : fresh;
  }
}
