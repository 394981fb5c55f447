package hotline.traffic.track;

import hotline.traffic.report.AircraftStatus.Emergency;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the comparison of its sources has shown about a track.
 *
 * @param doubt why the position may be false; null if it is trusted
 * @param delayUs how much older than {@link Track#placeUs} the measurement is or may be, because
 *     its feed has old timestamps; 0 if the feed is timely or is known to have a wrong clock
 * @param address the transponder address, if another track has or had it too; otherwise null
 * @param aliasOf the ID of the track that shows the same aircraft at another place; null if this is
 *     the aircraft's main track
 * @param mergedIds the other IDs under which this aircraft has been shown, or would be shown if its
 *     tracks had not been merged
 * @param alternatives other states that the aircraft may have at the time of the snapshot: that of
 *     a source which differs, that at the last known height, and that which follows from the last
 *     trusted position
 * @param qnhAltitude whether {@link Track#geometricFt} is an altitude corrected for QNH
 * @param emergency the emergency that a source has reported twice
 * @param resolutionAdvisory whether the aircraft reports an active resolution advisory
 * @param slowIntervalUs for a slow source, the longer of the position's age and the time between
 *     its last two positions, or the feed's limit after the first one; otherwise 0
 */
public record TrackAssessment(
    @Nullable Doubt doubt,
    long delayUs,
    @Nullable String address,
    @Nullable String aliasOf,
    List<String> mergedIds,
    List<Kinematics> alternatives,
    boolean qnhAltitude,
    Emergency emergency,
    boolean resolutionAdvisory,
    long slowIntervalUs) {
  /** The assessment of a trusted and timely track about which nothing else is known. */
  public static final TrackAssessment TRUSTED = of(null);

  /** Makes unmodifiable copies of the lists. */
  public TrackAssessment {
    mergedIds = List.copyOf(mergedIds);
    alternatives = List.copyOf(alternatives);
  }

  /** Creates the assessment of an aircraft whose source is not slow. */
  public TrackAssessment(
      @Nullable Doubt doubt,
      long delayUs,
      @Nullable String address,
      @Nullable String aliasOf,
      List<String> mergedIds,
      List<Kinematics> alternatives,
      boolean qnhAltitude,
      Emergency emergency,
      boolean resolutionAdvisory) {
    this(
        doubt,
        delayUs,
        address,
        aliasOf,
        mergedIds,
        alternatives,
        qnhAltitude,
        emergency,
        resolutionAdvisory,
        0);
  }

  /** Creates the assessment of an aircraft that reports neither an emergency nor an advisory. */
  public TrackAssessment(
      @Nullable Doubt doubt,
      long delayUs,
      @Nullable String address,
      @Nullable String aliasOf,
      List<String> mergedIds,
      List<Kinematics> alternatives,
      boolean qnhAltitude) {
    this(
        doubt,
        delayUs,
        address,
        aliasOf,
        mergedIds,
        alternatives,
        qnhAltitude,
        Emergency.NONE,
        false);
  }

  /** Returns an assessment that consists only of the given doubt. */
  public static TrackAssessment of(@Nullable Doubt doubt) {
    return new TrackAssessment(doubt, 0, null, null, List.of(), List.of(), false);
  }

  /**
   * Returns whether the track is live, although its positions are more than {@link Tracks#HELD_US}
   * apart. Only a feed with longer {@link SilenceLimits} has such tracks.
   */
  public boolean isSlow() {
    return slowIntervalUs > 0;
  }

  /** Returns a copy for an aircraft that has also been shown under the given IDs. */
  public TrackAssessment withMergedIds(List<String> further) {
    return new TrackAssessment(
        doubt,
        delayUs,
        address,
        aliasOf,
        Stream.concat(mergedIds.stream(), further.stream()).distinct().toList(),
        alternatives,
        qnhAltitude,
        emergency,
        resolutionAdvisory,
        slowIntervalUs);
  }

  TrackAssessment withDoubt(Doubt reason) {
    return new TrackAssessment(
        reason,
        delayUs,
        address,
        aliasOf,
        mergedIds,
        alternatives,
        qnhAltitude,
        emergency,
        resolutionAdvisory,
        slowIntervalUs);
  }
}
