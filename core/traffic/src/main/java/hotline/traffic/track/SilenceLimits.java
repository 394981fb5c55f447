package hotline.traffic.track;

/**
 * How long the tracks of one feed may go without a new position before they change their state. A
 * track is predicted for as long as it is live.
 *
 * @param coastingUs the age of the position above which a track is coasting
 * @param lostUs the age above which a track is lost, which must exceed {@code coastingUs}
 */
public record SilenceLimits(long coastingUs, long lostUs) {
  /** The limits for a source that reports every few seconds. */
  public static final SilenceLimits DEFAULT = new SilenceLimits(Tracks.HELD_US, Tracks.LOST_US);

  /** Rejects limits that are not positive or not in order. */
  public SilenceLimits {
    if (coastingUs <= 0 || lostUs <= coastingUs) {
      throw new IllegalArgumentException(
          "the limit for coasting must be positive and below the limit for lost");
    }
  }
}
