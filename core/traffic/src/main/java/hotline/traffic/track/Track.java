package hotline.traffic.track;

import hotline.traffic.report.Place;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state of one aircraft, fused from all feeds. Heights, speed, track and vertical rate are null
 * if they have not been reported within {@link Tracks#HELD_US}, or within the longer limit for
 * coasting that the feed may have.
 *
 * @param id the transponder address, or {@code feed/number} if the feed's tracker reports none. A
 *     further place of the same address has a suffix, as in {@code 4b1805/b}
 * @param source the feed that supplied the position
 * @param lastUs the time of the last report of any kind, in µs since 1970 UTC
 * @param place the last accepted position; null if there has been none
 * @param placeUs the time of that position
 * @param pressureFt the pressure altitude on 1013.25 hPa
 * @param geometricFt the height above the W84 ellipsoid
 * @param clearedFt the cleared or selected level
 * @param leftOut the number of positions and heights that were discarded as implausible
 * @param repeated the number of positions that merely repeated the previous one while the aircraft
 *     was moving
 * @param assessment what the comparison of the sources has shown
 * @param isMeasured whether a radar or multilateration confirms the position, which then does not
 *     rest on the aircraft's own broadcasts
 */
public record Track(
    String id,
    @Nullable String callsign,
    @Nullable String squawk,
    String source,
    State state,
    long lastUs,
    @Nullable Place place,
    long placeUs,
    @Nullable Integer pressureFt,
    @Nullable Integer geometricFt,
    @Nullable Integer clearedFt,
    @Nullable Integer speedMilliknots,
    @Nullable Integer trackMillidegrees,
    @Nullable Integer climbFpm,
    boolean onGround,
    int leftOut,
    int repeated,
    TrackAssessment assessment,
    boolean isMeasured) {

  /** Creates a track whose position is not known to be measured. */
  public Track(
      String id,
      @Nullable String callsign,
      @Nullable String squawk,
      String source,
      State state,
      long lastUs,
      @Nullable Place place,
      long placeUs,
      @Nullable Integer pressureFt,
      @Nullable Integer geometricFt,
      @Nullable Integer clearedFt,
      @Nullable Integer speedMilliknots,
      @Nullable Integer trackMillidegrees,
      @Nullable Integer climbFpm,
      boolean onGround,
      int leftOut,
      int repeated,
      TrackAssessment assessment) {
    this(
        id,
        callsign,
        squawk,
        source,
        state,
        lastUs,
        place,
        placeUs,
        pressureFt,
        geometricFt,
        clearedFt,
        speedMilliknots,
        trackMillidegrees,
        climbFpm,
        onGround,
        leftOut,
        repeated,
        assessment,
        /* isMeasured= */ false);
  }

  /** Creates a trusted track. */
  public Track(
      String id,
      @Nullable String callsign,
      @Nullable String squawk,
      String source,
      State state,
      long lastUs,
      @Nullable Place place,
      long placeUs,
      @Nullable Integer pressureFt,
      @Nullable Integer geometricFt,
      @Nullable Integer clearedFt,
      @Nullable Integer speedMilliknots,
      @Nullable Integer trackMillidegrees,
      @Nullable Integer climbFpm,
      boolean onGround,
      int leftOut,
      int repeated) {
    this(
        id,
        callsign,
        squawk,
        source,
        state,
        lastUs,
        place,
        placeUs,
        pressureFt,
        geometricFt,
        clearedFt,
        speedMilliknots,
        trackMillidegrees,
        climbFpm,
        onGround,
        leftOut,
        repeated,
        TrackAssessment.TRUSTED);
  }

  /** How recently the aircraft was reported. */
  public enum State {
    /** Reported within {@link SilenceLimits#coastingUs}. */
    LIVE,
    /**
     * Not reported recently, but within {@link SilenceLimits#lostUs}. It is assumed to be still
     * flying.
     */
    COASTING,
    /**
     * Not reported within {@link SilenceLimits#lostUs}, or ended by its tracker. The position is
     * the last known one.
     */
    LOST
  }

  /**
   * Returns whether the aircraft is assumed to be still flying, but its position is too old for an
   * exact prediction. A coasting track is not predicted at all. A {@linkplain
   * TrackAssessment#isSlow slow} one is predicted with growing uncertainty once its position is
   * older than {@link Tracks#HELD_US}.
   */
  public boolean isTooOldToPredict(long nowUs) {
    return state == State.COASTING
        || (state == State.LIVE && place != null && nowUs - placeUs > Tracks.HELD_US);
  }

  /**
   * Returns whether the aircraft is on the ground and no faster than it taxis. The ground flag
   * alone is no proof of a landing, because it can stick.
   */
  public boolean hasLanded() {
    return onGround
        && speedMilliknots != null
        && speedMilliknots < GroundStatus.TAXI_MAX_KNOTS * 1000;
  }

  /** Returns whether the aircraft reports a height of either kind. */
  public boolean hasHeight() {
    return pressureFt != null || geometricFt != null;
  }

  /** Returns why the position may be false, or null if it is trusted. */
  public @Nullable Doubt doubt() {
    return assessment.doubt();
  }

  /** Returns whether the position may be false. */
  public boolean isDoubtful() {
    return assessment.doubt() != null;
  }

  /** Returns the transponder address, which several tracks may share, or null if there is none. */
  public @Nullable String address() {
    return assessment.address() != null || id.contains("/") ? assessment.address() : id;
  }

  /** Returns the ID of the aircraft's main track, which is this one unless it is an alias. */
  public String mainId() {
    return Objects.requireNonNullElse(assessment.aliasOf(), id);
  }

  /** Returns a copy with another assessment. */
  public Track withAssessment(TrackAssessment newAssessment) {
    return new Track(
        id,
        callsign,
        squawk,
        source,
        state,
        lastUs,
        place,
        placeUs,
        pressureFt,
        geometricFt,
        clearedFt,
        speedMilliknots,
        trackMillidegrees,
        climbFpm,
        onGround,
        leftOut,
        repeated,
        newAssessment,
        isMeasured);
  }
}
