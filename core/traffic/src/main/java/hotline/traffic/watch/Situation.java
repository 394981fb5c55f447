package hotline.traffic.watch;

import hotline.traffic.track.LostContact;
import org.jspecify.annotations.Nullable;

/**
 * A predicted, current or past loss of separation between two aircraft. It represents one alert
 * from beginning to end.
 *
 * @param number the alert's number, which starts at 1 and never changes
 * @param first the track whose ID sorts first
 * @param second the other track
 * @param firstUs when the alert was raised, in µs since 1970 UTC
 * @param lastUs when it last applied
 * @param beginsUs the latest prediction of when the loss begins, or its actual start
 * @param closestMm the horizontal distance at which the tracks were closest while the alert
 *     applied. A foot of height counts as five feet of horizontal distance.
 * @param closestFt the vertical distance at that moment
 * @param heights how the heights were compared when the alert last applied
 * @param closestApproachUs the latest prediction of when the aircraft will be closest; null if they
 *     were not converging when the alert last applied
 * @param lostContact null unless the alert is {@linkplain State#PAST past} because sight of an
 *     aircraft was lost. It becomes null again when that aircraft is seen.
 */
public record Situation(
    long number,
    String first,
    String second,
    State state,
    Cause cause,
    long firstUs,
    long lastUs,
    long beginsUs,
    long closestMm,
    int closestFt,
    HeightBasis heights,
    @Nullable Long closestApproachUs,
    @Nullable LostContact lostContact) {
  /** Creates a situation that has neither a closest approach nor a lost contact. */
  public Situation(
      long number,
      String first,
      String second,
      State state,
      Cause cause,
      long firstUs,
      long lastUs,
      long beginsUs,
      long closestMm,
      int closestFt,
      HeightBasis heights) {
    this(
        number, first, second, state, cause, firstUs, lastUs, beginsUs, closestMm, closestFt,
        heights, null, null);
  }

  /** Creates a situation of two aircraft that both report a pressure height. */
  public Situation(
      long number,
      String first,
      String second,
      State state,
      Cause cause,
      long firstUs,
      long lastUs,
      long beginsUs,
      long closestMm,
      int closestFt) {
    this(
        number,
        first,
        second,
        state,
        cause,
        firstUs,
        lastUs,
        beginsUs,
        closestMm,
        closestFt,
        HeightBasis.PRESSURE);
  }

  /** The phase of a situation. */
  public enum State {
    /** A loss is predicted. */
    PREDICTED,
    /** The aircraft are closer than the minima. */
    CURRENT,
    /**
     * The loss is neither predicted nor current. If it recurs within a minute, the same alert
     * resumes.
     */
    PAST
  }
}
