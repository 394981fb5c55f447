package hotline.traffic.watch;

import hotline.airspace.Ellipsoid;
import hotline.traffic.report.AircraftLimits;
import org.jspecify.annotations.Nullable;

/**
 * Filters the reports of one aircraft into a state for prediction, bridging short gaps and
 * discarding impossible values.
 *
 * <ul>
 *   <li>A position that the aircraft cannot have reached ({@link AircraftLimits#FASTEST_MPS}) is
 *       discarded, until the third such position in a row.
 *   <li>A position that is repeated exactly while the aircraft is moving is stale. The last fresh
 *       position is then extrapolated for at most {@link #EXTRAPOLATION_MAX_US}.
 *   <li>A height that is outside {@link AircraftLimits}, or implies a rate above {@link
 *       #MAX_VERTICAL_RATE_FPS} and above the reported one, is treated as unknown. For an unknown
 *       height, speed, track or rate, the last known value is used for at most {@link
 *       #EXTRAPOLATION_MAX_US}. After that no prediction is made, unless only the rate is missing,
 *       in which case the aircraft counts as level.
 * </ul>
 *
 * <p>This class is not thread-safe.
 */
final class Tracker {
  static final long EXTRAPOLATION_MAX_US = 15_000_000;

  /**
   * The lowest selected level that is used. Where transition altitudes are highest, a lower one may
   * be a QNH altitude rather than a pressure altitude.
   */
  static final double MIN_CLEARED_LEVEL_FT = 18_000;

  static final double MAX_VERTICAL_RATE_FPS = 300;

  /** Exceeds the length of every degree of latitude or longitude. */
  private static final double DEGREE_MAX_M = 112_000;

  private static final double POSITION_TOLERANCE_M = 500;
  private static final double HEIGHT_TOLERANCE_FT = 300;
  private static final int JUMPS_UNTIL_ACCEPTED = 3;
  private static final double MOVING_THRESHOLD_KNOTS = 50;

  private static final double LEVEL_FLIGHT_MAX_RATE_FPM = 150;

  /** The interval at which a level aircraft is counted in the {@link CruisingLevelStatistics}. */
  private static final long LEVEL_SAMPLE_INTERVAL_US = 60_000_000;

  /** A value and when it was reported. */
  private static final class TimedValue {
    private double value = Double.NaN;
    private long timeUs;

    void update(double reported, long atUs) {
      if (!Double.isNaN(reported)) {
        value = reported;
        timeUs = atUs;
      }
    }

    double valueIfFresh(long nowUs) {
      return nowUs - timeUs <= EXTRAPOLATION_MAX_US ? value : Double.NaN;
    }
  }

  private final DerivedMotion motionDeriver = new DerivedMotion();
  private final RecentMotion recentMotion = new RecentMotion();
  private final TimedValue reportedHeightFt = new TimedValue();
  private final TimedValue reportedSpeedKnots = new TimedValue();
  private final TimedValue reportedTrackDegrees = new TimedValue();
  private final TimedValue reportedClimbFpm = new TimedValue();
  private double latDegrees = Double.NaN;
  private double lngDegrees = Double.NaN;
  private long positionTimeUs;
  private int rejectedJumpCount;
  private double lastLevelFt = Double.NaN;
  private long lastLevelSampleUs = -LEVEL_SAMPLE_INTERVAL_US;
  private final CruisingLevelStatistics levelStatistics;

  /** Creates a tracker. All aircraft of one watch share the same {@code levelStatistics}. */
  Tracker(CruisingLevelStatistics levelStatistics) {
    this.levelStatistics = levelStatistics;
  }

  /**
   * The reported values of an aircraft at one instant. Unknown values are NaN.
   *
   * @param isPositionRepeated whether the position exactly equals the previous one
   * @param heightFt the pressure altitude
   * @param clearedFt the cleared or selected level
   */
  record Observation(
      long timeUs,
      double latDegrees,
      double lngDegrees,
      boolean isPositionRepeated,
      double heightFt,
      double speedKnots,
      double trackDegrees,
      double climbFpm,
      double clearedFt) {}

  /**
   * Applies a report and returns the new state, or null if too little is known for a prediction.
   */
  @Nullable AircraftSnapshot update(Observation reported) {
    return update(reported, false);
  }

  /** Applies a report like {@link #update(Observation)}, from a source that may be slow. */
  @Nullable AircraftSnapshot update(Observation reported, boolean isSlow) {
    Observation observation = motionDeriver.withDerivedValues(reported, isSlow);
    long timeUs = observation.timeUs();
    updateHeight(observation.heightFt(), observation.climbFpm(), timeUs);
    reportedSpeedKnots.update(observation.speedKnots(), timeUs);
    reportedTrackDegrees.update(observation.trackDegrees(), timeUs);
    reportedClimbFpm.update(observation.climbFpm(), timeUs);
    boolean stale =
        observation.isPositionRepeated()
            && reportedSpeedKnots.valueIfFresh(timeUs) > MOVING_THRESHOLD_KNOTS;
    boolean fresh =
        !stale && updatePosition(observation.latDegrees(), observation.lngDegrees(), timeUs);
    double heightFt = reportedHeightFt.valueIfFresh(timeUs);
    double speed = reportedSpeedKnots.valueIfFresh(timeUs) * AircraftLimits.MPS_PER_KNOT;
    double degrees = reportedTrackDegrees.valueIfFresh(timeUs);
    double rate =
        Double.isNaN(reportedClimbFpm.valueIfFresh(timeUs))
            ? 0
            : reportedClimbFpm.valueIfFresh(timeUs);
    if (Double.isNaN(heightFt + speed + degrees)
        || timeUs - positionTimeUs > EXTRAPOLATION_MAX_US) {
      return null;
    }
    double radians = Math.toRadians(degrees);
    double lat = latDegrees;
    double lng = lngDegrees;
    if (!fresh) {
      double sinceS = (timeUs - positionTimeUs) / 1e6;
      lat += sinceS * speed * Math.cos(radians) / Ellipsoid.northPerDegree(latDegrees);
      lng += sinceS * speed * Math.sin(radians) / Ellipsoid.eastPerDegree(latDegrees);
    }
    recentMotion.advanceTo(timeUs);
    double turned = recentMotion.turnRateDegreesPerS(degrees);
    double steadyFpm = filteredClimbFpm(recentMotion.meanClimbRateFpm(heightFt), rate);
    if (Math.abs(rate) >= PredictorParameters.LEVEL_DEPARTURE_MIN_RATE_FPM
        && Math.abs(heightFt - lastLevelFt) <= PredictorParameters.LEVEL_DEPARTURE_BAND_FT) {
      steadyFpm =
          Math.copySign(
              Math.max(Math.abs(rate), PredictorParameters.TYPICAL_VERTICAL_RATE_FPM), rate);
    } else if (steadyFpm == 0) {
      lastLevelFt = heightFt;
      if (timeUs - lastLevelSampleUs >= LEVEL_SAMPLE_INTERVAL_US) {
        levelStatistics.recordLevelFlight(lat, lng, degrees, heightFt);
        lastLevelSampleUs = timeUs;
      }
    }
    recentMotion.addSample(heightFt, degrees);
    return new AircraftSnapshot(
        lat,
        lng,
        heightFt,
        speed,
        radians,
        rate / 60,
        steadyFpm / 60,
        Math.toRadians(turned),
        isUsableClearance(observation.clearedFt()) ? observation.clearedFt() : Double.NaN,
        new AircraftSnapshot.LevelHistory(
            lastLevelFt, levelStatistics.oddLevelPreference(lat, lng, degrees, heightFt)),
        null,
        false,
        Double.NaN);
  }

  private static boolean isUsableClearance(double clearedFt) {
    return clearedFt >= MIN_CLEARED_LEVEL_FT && AircraftLimits.isHeight(clearedFt);
  }

  private void updateHeight(double reported, double climbFpm, long timeUs) {
    double fps =
        Math.abs(climbFpm) / 60 > MAX_VERTICAL_RATE_FPS
            ? Math.abs(climbFpm) / 60
            : MAX_VERTICAL_RATE_FPS;
    double known = reportedHeightFt.valueIfFresh(timeUs);
    double limit = HEIGHT_TOLERANCE_FT + fps * (timeUs - reportedHeightFt.timeUs) / 1e6;
    boolean isJump = !Double.isNaN(known) && Math.abs(reported - known) > limit;
    if (AircraftLimits.isHeight(reported) && !isJump) {
      reportedHeightFt.update(reported, timeUs);
    }
  }

  /**
   * Updates the position and returns true, unless the new one is rejected as an implausible jump.
   */
  private boolean updatePosition(double lat, double lng, long timeUs) {
    double north = lat - latDegrees;
    double east = AircraftSnapshot.wrapLongitude(lng - lngDegrees);
    double reach =
        POSITION_TOLERANCE_M + AircraftLimits.FASTEST_MPS * (timeUs - positionTimeUs) / 1e6;
    // The first test needs no trigonometry, and decides for almost every position.
    boolean isJump =
        exceeds(north * DEGREE_MAX_M, east * DEGREE_MAX_M, reach)
            && exceeds(
                north * Ellipsoid.northPerDegree(lat), east * Ellipsoid.eastPerDegree(lat), reach);
    if (isJump && ++rejectedJumpCount < JUMPS_UNTIL_ACCEPTED) {
      return false;
    }
    rejectedJumpCount = 0;
    latDegrees = lat;
    lngDegrees = lng;
    positionTimeUs = timeUs;
    return true;
  }

  private static boolean exceeds(double northM, double eastM, double distanceM) {
    return northM * northM + eastM * eastM > distanceM * distanceM;
  }

  /**
   * Returns the filtered vertical rate, which is 0 in level flight. Filtering is needed because
   * heights have steps of 25 ft and jitter, and the reported rate lags behind a level-off.
   */
  private static double filteredClimbFpm(double meanFpm, double reportedFpm) {
    if (!Double.isNaN(meanFpm)) {
      boolean opposed = Math.signum(meanFpm) != Math.signum(reportedFpm);
      if (Math.abs(meanFpm) < LEVEL_FLIGHT_MAX_RATE_FPM
          || (opposed && Math.abs(meanFpm) < 2 * LEVEL_FLIGHT_MAX_RATE_FPM)) {
        return 0;
      }
    }
    return Math.abs(reportedFpm) < LEVEL_FLIGHT_MAX_RATE_FPM ? 0 : reportedFpm;
  }
}
