package hotline.line.message;

import hotline.airspace.Circle;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.TypedHeight;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import java.time.Duration;

/**
 * How two conflicting flights of different parties are to stay apart. It is proposed in a QUERY
 * with the wording of {@link ArrangementText}, and agreed by the other party's AFFIRM.
 *
 * @param proposer the proposing party's flight, in the version for which the proposal was made
 * @param addressee the other party's flight, likewise
 */
public record Arrangement(NoticeRef proposer, NoticeRef addressee, Region region, Method method) {

  /** How long a proposal can be agreed. */
  public static final Duration PROPOSAL_LIFETIME = Duration.ofMinutes(30);

  /** The maximum length of an arrangement in words, in characters. */
  public static final int WORDS_LENGTH_MAX = 400;

  /** The place, the band of pressure altitudes and the period to which an arrangement applies. */
  public record Region(Circle place, HeightBand band, TimeInterval period) {}

  /** The way in which the two aircraft stay apart. */
  public sealed interface Method {}

  /** The flight {@code upper} stays at or above one level, and the other at or below another. */
  public record Vertical(EntityId upper, Level atOrAbove, Level atOrBelow) implements Method {}

  /** The flight {@code first} has left the place by one time, and the other waits until another. */
  public record Sequential(EntityId first, long leftByUs, long notBeforeUs) implements Method {}

  /** A method that only the officers can judge. */
  public record InWords(String words) implements Method {}

  /** A flight level, in feet, or an altitude above sea level. */
  public record Level(long feet, boolean isAboveSea) {
    /** Returns the level as the wording states it: {@code FL150} or {@code 6500 ft AMSL}. */
    public String text() {
      return isAboveSea ? feet + " ft AMSL" : TypedHeight.flightLevel(feet / 100);
    }
  }

  /** Why an arrangement has ended. Every reason but the first is found by a node. */
  public enum EndReason {
    OFFICER,
    LAPSED,
    AMENDED,
    OFF_PLAN,
    LEFT_PLACE,
    LEFT_BAND,
    LEFT_PERIOD,
    DOES_NOT_FIT
  }

  /**
   * Returns whether it is too late to tell the pilots, because a flight should have left the place
   * or the period is over.
   */
  public boolean isOverdueAt(long timeUs) {
    return timeUs >= deadlineUs();
  }

  private long deadlineUs() {
    long endUs = region.period().endUs();
    return method instanceof Sequential times ? Math.min(endUs, times.leftByUs()) : endUs;
  }

  /**
   * Returns the last instant at which this arrangement can be agreed. A proposal that was overdue
   * from the start is an ordinary question, which stays open for the full lifetime.
   *
   * @param proposedUs when the proposal was signed
   */
  public long lapseTimeUs(long proposedUs) {
    long lapseUs = proposedUs + PROPOSAL_LIFETIME.toNanos() / 1_000;
    return isOverdueAt(proposedUs) ? lapseUs : Math.min(lapseUs, deadlineUs());
  }

  /**
   * Returns whether this arrangement and another one leave a flight of both no level, or no time,
   * at some place.
   */
  public boolean contradicts(Arrangement other, long datumMarginFeet) {
    return (feetAboveLimitOf(other, datumMarginFeet) > 0
            || other.feetAboveLimitOf(this, datumMarginFeet) > 0
            || leavesBeforeEntryOf(other)
            || other.leavesBeforeEntryOf(this))
        && region.period().overlaps(other.region.period())
        && region.place().intersects(other.region.place());
  }

  private boolean leavesBeforeEntryOf(Arrangement other) {
    return method instanceof Sequential ours
        && other.method instanceof Sequential theirs
        && ours.first().equals(other.otherThan(theirs.first()))
        && ours.leftByUs() <= theirs.notBeforeUs();
  }

  /**
   * Returns how far this arrangement keeps its upper flight above the level that another one sets
   * as that flight's upper limit, or 0.
   */
  public long feetAboveLimitOf(Arrangement other, long datumMarginFeet) {
    if (!(method instanceof Vertical ours
        && other.method instanceof Vertical theirs
        && ours.upper().equals(other.otherThan(theirs.upper())))) {
      return 0;
    }
    Level floor = ours.atOrAbove();
    Level ceiling = theirs.atOrBelow();
    long marginFeet = floor.isAboveSea() == ceiling.isAboveSea() ? 0 : datumMarginFeet;
    return Math.max(0, floor.feet() + marginFeet - ceiling.feet());
  }

  /** Returns the one of the two flights that is not the given one. */
  public EntityId otherThan(EntityId flight) {
    return flight.equals(proposer.entity()) ? addressee.entity() : proposer.entity();
  }
}
