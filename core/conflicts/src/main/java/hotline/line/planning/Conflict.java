package hotline.line.planning;

import hotline.airspace.AgreedMinima;
import hotline.airspace.ClosestApproach;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.line.base.NoticeRef;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Two notices whose aircraft may come closer than the separation minima. See {@link
 * hotline.airspace.ProtectedVolume}.
 *
 * @param times the interval from the first to the last instant at which volumes conflict
 * @param heights the band from the lowest to the highest level at which volumes conflict; where the
 *     datums differ, the heights of this party's volumes
 * @param datumsDiffer whether heights in different datums were compared using the terms' margin;
 *     this must be stated wherever the conflict is shown
 * @param place where to show the conflict on a map: the midpoint of the closest approach if it lies
 *     in both volumes, or else the {@link ExpectedMeeting}, or else a position in or near both of
 *     the first conflicting volumes
 * @param closest the closest approach of the flight paths; null if either notice has no path or the
 *     paths do not overlap in time
 * @param expectedUs the time of the {@link ExpectedMeeting}; null if there is none, or if the
 *     closest approach is known
 * @param minima the largest minima under which volumes conflict; null if an earlier release stored
 *     the conflict
 * @param marginsOnly whether the known paths keep the minima even if either aircraft is early or
 *     late by its buffer in time, so that only the buffers around them overlap
 * @param meetings the separate periods within {@code times} in which volumes conflict, in order.
 *     They are not stored, so a conflict that is read from the disk has only one.
 */
public record Conflict(
    NoticeRef own,
    NoticeRef other,
    TimeInterval times,
    HeightBand heights,
    boolean datumsDiffer,
    Position place,
    @Nullable ClosestApproach closest,
    @Nullable Long expectedUs,
    AgreedMinima.@Nullable Applied minima,
    boolean marginsOnly,
    List<TimeInterval> meetings) {
  /**
   * Orders conflicts by start time, and breaks ties by this party's notice and then the other
   * notice.
   */
  public static final Comparator<Conflict> SOONEST_FIRST =
      Comparator.comparingLong((Conflict conflict) -> conflict.times().startUs())
          .thenComparing(Conflict::own)
          .thenComparing(Conflict::other);

  /** Returns this conflict as it stands while some of the other notice's volumes are unknown. */
  public Conflict withUnknownVolumes() {
    return new Conflict(
        own,
        other,
        times,
        heights,
        datumsDiffer,
        place,
        closest,
        expectedUs,
        minima,
        false,
        meetings);
  }
}
