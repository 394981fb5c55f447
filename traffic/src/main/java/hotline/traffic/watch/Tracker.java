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
 *       position is then extrapolated for at most {@link #CARRY_US}.
 *   <li>A height that is outside {@link AircraftLimits}, or implies a rate above {@link
 *       #FASTEST_CLIMB_FPS}, is treated as unknown. For an unknown height, speed, track or rate,
 *       the last known value is used for at most {@link #CARRY_US}. After that no prediction is
 *       made, unless only the rate is missing, in which case the aircraft counts as level.
 * </ul>
 *
 * <p>This class is not thread-safe.
 */
final class Tracker {
  static final long CARRY_US = 15_000_000;

  /**
   * The lowest selected level that is used. Where transition altitudes are highest, a lower one may
   * be a QNH altitude rather than a pressure altitude.
   */
  static final double CLEARED_LOWEST_FT = 18_000;

  static final double FASTEST_CLIMB_FPS = 300;

  private static final double SLACK_M = 500;
  private static final double SLACK_FT = 300;
  private static final int JUMPS_UNTIL_ACCEPTED = 3;
  private static final double MOVING_KNOTS = 50;

  private static final double LEVEL_FPM = 150;

  /** The interval at which a level aircraft is counted in the {@link LevelUsage}. */
  private static final long COUNTED_US = 60_000_000;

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

    double at(long nowUs) {
      return nowUs - timeUs <= CARRY_US ? value : Double.NaN;
    }
  }

  private final DerivedMotion derived = new DerivedMotion();
  private final RecentMotion recentMotion = new RecentMotion();
  private final TimedValue height = new TimedValue();
  private final TimedValue knots = new TimedValue();
  private final TimedValue track = new TimedValue();
  private final TimedValue climb = new TimedValue();
  private double latDegrees = Double.NaN;
  private double lngDegrees = Double.NaN;
  private long placeUs;
  private int rejectedJumps;
  private double levelFt = Double.NaN;
  private long countedUs = -COUNTED_US;
  private final LevelUsage usage;

  /** Creates a tracker. All aircraft of one watch share the same {@code usage}. */
  Tracker(LevelUsage usage) {
    this.usage = usage;
  }

  /**
   * The reported values of an aircraft at one instant. Unknown values are NaN.
   *
   * @param samePlace whether the position exactly equals the previous one
   * @param heightFt the pressure altitude
   * @param clearedFt the cleared or selected level
   */
  record Sight(
      long timeUs,
      double latDegrees,
      double lngDegrees,
      boolean samePlace,
      double heightFt,
      double knots,
      double trackDegrees,
      double climbFpm,
      double clearedFt) {}

  /**
   * Applies a report and returns the new state, or null if too little is known for a prediction.
   */
  @Nullable Snapshot update(Sight reported) {
    Sight sight = derived.withDerivedValues(reported);
    long timeUs = sight.timeUs();
    updateHeight(sight.heightFt(), timeUs);
    knots.update(sight.knots(), timeUs);
    track.update(sight.trackDegrees(), timeUs);
    climb.update(sight.climbFpm(), timeUs);
    boolean stale = sight.samePlace() && knots.at(timeUs) > MOVING_KNOTS;
    boolean fresh = !stale && updatePlace(sight.latDegrees(), sight.lngDegrees(), timeUs);
    double heightFt = height.at(timeUs);
    double speed = knots.at(timeUs) * AircraftLimits.MPS_PER_KNOT;
    double degrees = track.at(timeUs);
    double rate = Double.isNaN(climb.at(timeUs)) ? 0 : climb.at(timeUs);
    if (Double.isNaN(heightFt + speed + degrees) || timeUs - placeUs > CARRY_US) {
      return null;
    }
    double radians = Math.toRadians(degrees);
    double sinceS = fresh ? 0 : (timeUs - placeUs) / 1e6;
    double lat =
        latDegrees + sinceS * speed * Math.cos(radians) / Ellipsoid.northPerDegree(latDegrees);
    double lng =
        lngDegrees + sinceS * speed * Math.sin(radians) / Ellipsoid.eastPerDegree(latDegrees);
    recentMotion.advanceTo(timeUs);
    double turned = recentMotion.turnedDegrees(degrees);
    double steadyFpm = steadyFpm(recentMotion.climbedFpm(heightFt), rate);
    if (Math.abs(rate) >= Tuning.LEAVES_FPM && Math.abs(heightFt - levelFt) <= Tuning.LEAVING_FT) {
      steadyFpm = Math.copySign(Math.max(Math.abs(rate), Tuning.USUAL_FPM), rate);
    } else if (steadyFpm == 0) {
      levelFt = heightFt;
      if (timeUs - countedUs >= COUNTED_US) {
        usage.add(lat, lng, degrees, heightFt);
        countedUs = timeUs;
      }
    }
    recentMotion.add(heightFt, degrees);
    return new Snapshot(
        lat,
        lng,
        heightFt,
        speed,
        radians,
        rate / 60,
        steadyFpm / 60,
        Math.toRadians(turned),
        isUsableClearance(sight.clearedFt()) ? sight.clearedFt() : Double.NaN,
        new Snapshot.Trend(levelFt, usage.oddness(lat, lng, degrees, heightFt)),
        null,
        false,
        Double.NaN);
  }

  private static boolean isUsableClearance(double clearedFt) {
    return clearedFt >= CLEARED_LOWEST_FT && AircraftLimits.isHeight(clearedFt);
  }

  private void updateHeight(double reported, long timeUs) {
    double known = height.at(timeUs);
    double limit = SLACK_FT + FASTEST_CLIMB_FPS * (timeUs - height.timeUs) / 1e6;
    boolean isJump = !Double.isNaN(known) && Math.abs(reported - known) > limit;
    if (AircraftLimits.isHeight(reported) && !isJump) {
      height.update(reported, timeUs);
    }
  }

  /**
   * Updates the position and returns true, unless the new one is rejected as an implausible jump.
   */
  private boolean updatePlace(double lat, double lng, long timeUs) {
    double north = (lat - latDegrees) * Ellipsoid.northPerDegree(lat);
    double east = Snapshot.wrapLongitude(lng - lngDegrees) * Ellipsoid.eastPerDegree(lat);
    double reach = SLACK_M + AircraftLimits.FASTEST_MPS * (timeUs - placeUs) / 1e6;
    boolean isJump = north * north + east * east > reach * reach;
    if (isJump && ++rejectedJumps < JUMPS_UNTIL_ACCEPTED) {
      return false;
    }
    rejectedJumps = 0;
    latDegrees = lat;
    lngDegrees = lng;
    placeUs = timeUs;
    return true;
  }

  /**
   * Returns the filtered vertical rate, which is 0 in level flight. Filtering is needed because
   * heights have steps of 25 ft and jitter, and the reported rate lags behind a level-off.
   */
  private static double steadyFpm(double meanFpm, double reportedFpm) {
    if (!Double.isNaN(meanFpm)) {
      boolean opposed = Math.signum(meanFpm) != Math.signum(reportedFpm);
      if (Math.abs(meanFpm) < LEVEL_FPM || (opposed && Math.abs(meanFpm) < 2 * LEVEL_FPM)) {
        return 0;
      }
    }
    return Math.abs(reportedFpm) < LEVEL_FPM ? 0 : reportedFpm;
  }
}
