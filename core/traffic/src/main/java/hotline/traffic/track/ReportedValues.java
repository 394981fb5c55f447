package hotline.traffic.track;

import hotline.traffic.report.AircraftLimits;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The identity, heights and velocity that one source has reported for one aircraft. Impossible
 * values and implausible jumps in height are discarded. This class is not thread-safe.
 */
final class ReportedValues {
  /**
   * The codes that many aircraft share: those that end in 00, those for visual flight, and 7777.
   */
  private static final Pattern SHARED_SQUAWK = Pattern.compile("..00|70..|12..|7777");

  private static final int MAX_VERTICAL_RATE_FPS = 300;
  private static final int HEIGHT_TOLERANCE_FT = 300;
  private static final int REPLY_STEP_MAX_FT = 1_000;

  /** The number of consecutive reports after which a jump in height is accepted. */
  private static final int JUMP_CONFIRMATIONS_NEEDED = 3;

  /** Heights that differ by more than this, and by a steep climb, are those of two aircraft. */
  private static final double OTHER_AIRCRAFT_FT = 500;

  private static final double STEEP_CLIMB_FPS = 100;

  /** Two call signs that alternate this often are those of two aircraft. */
  private static final int CALLSIGN_RETURNS_NEEDED = 3;

  final TimedValue pressureFt = new TimedValue();
  final TimedValue geometricFt = new TimedValue();
  final TimedValue clearedFt = new TimedValue();
  final TimedValue speedMilliknots = new TimedValue();
  final TimedValue trackMillidegrees = new TimedValue();
  final TimedValue climbFpm = new TimedValue();
  final ReportedStatus status = new ReportedStatus();
  @Nullable String callsign;
  @Nullable String squawk;
  long callsignUs = Long.MIN_VALUE;
  long squawkUs = Long.MIN_VALUE;
  long lastReportUs = Long.MIN_VALUE;
  long discardedHeights;
  boolean isQnhAltitude;

  /** The call sign and pressure altitude in the last report that had a position, and its time. */
  private @Nullable String positionCallsign;

  private double positionFt = Double.NaN;
  private long positionUs;

  /** The call sign before its last change, and how often in a row it has changed back. */
  private @Nullable String formerCallsign;

  private long callsignChangedUs;
  private int callsignReturns;

  /** The last reported position, and whether the latest report has merely repeated it. */
  private @Nullable Place lastPlace;

  private boolean isRepetition;

  private double lastReportedFt = Double.NaN;
  private int pressureJumps;
  private int geometricJumps;
  private double eastShare;
  private double northShare;

  void update(TargetReport report) {
    long timeUs = report.timeUs();
    lastReportUs = Math.max(lastReportUs, timeUs);
    isRepetition =
        report.place() != null
            && report.place().equals(lastPlace)
            && knots(timeUs) >= GroundStatus.TAXI_MAX_KNOTS;
    if (report.place() != null) {
      lastPlace = report.place();
      positionCallsign = report.callsign();
      positionFt = report.pressureFt() == null ? Double.NaN : report.pressureFt();
      positionUs = timeUs;
    }
    if (report.callsign() != null && timeUs >= callsignUs) {
      noteCallsignChange(report.callsign(), timeUs);
      callsign = report.callsign();
      callsignUs = timeUs;
    }
    if (report.squawk() != null && timeUs >= squawkUs) {
      squawk = report.squawk();
      squawkUs = timeUs;
    }

    if (isUnconfirmedReply(report)) {
      pressureJumps = 1;
      discardedHeights++;
    } else {
      pressureJumps = updateHeight(pressureFt, pressureJumps, report.pressureFt(), report);
    }
    geometricJumps = updateHeight(geometricFt, geometricJumps, report.geometricFt(), report);
    if (report.geometricFt() != null) {
      isQnhAltitude = report.quality().qnhAltitude();
    }
    clearedFt.update(report.clearedFt(), timeUs);
    if (report.trackMillidegrees() != null && timeUs >= trackMillidegrees.timeUs()) {
      trackMillidegrees.update(report.trackMillidegrees(), timeUs);
      double radians = Math.toRadians(report.trackMillidegrees() / 1000.0);
      eastShare = Math.sin(radians);
      northShare = Math.cos(radians);
    }
    if (report.speedMilliknots() != null
        && AircraftLimits.isSpeed(report.speedMilliknots() / 1000.0)) {
      speedMilliknots.update(report.speedMilliknots(), timeUs);
    }
    if (report.climbFpm() != null && AircraftLimits.isRate(report.climbFpm())) {
      climbFpm.update(report.climbFpm(), timeUs);
    }
  }

  private void noteCallsignChange(String next, long timeUs) {
    if (TargetMerger.differ(callsign, next)) {
      boolean returns = next.equals(formerCallsign) && timeUs - callsignChangedUs <= Tracks.HELD_US;
      callsignReturns = returns ? callsignReturns + 1 : 0;
      formerCallsign = callsign;
      callsignChangedUs = timeUs;
    }
  }

  /**
   * Returns whether a height without a position is far from the last one, and fits no current one.
   * It may come from a garbled Mode S reply, whose parity cannot be checked, so it counts only once
   * the next agrees.
   */
  private boolean isUnconfirmedReply(TargetReport report) {
    Integer feet = report.pressureFt();
    if (feet == null) {
      return false;
    }
    boolean isFar =
        Math.abs(feet - lastReportedFt) > REPLY_STEP_MAX_FT
            && !(Math.abs(feet - pressureFt.orNaN(report.timeUs())) <= REPLY_STEP_MAX_FT);
    lastReportedFt = feet;
    return isFar && report.place() == null;
  }

  /** Updates a height, and returns the new number of consecutive jumps. */
  private int updateHeight(
      TimedValue height, int jumps, @Nullable Integer feet, TargetReport report) {
    long timeUs = report.timeUs();
    if (feet == null || timeUs < height.timeUs()) {
      return jumps;
    }
    if (!AircraftLimits.isHeight(feet)) {
      discardedHeights++;
      return jumps;
    }
    // A repeated report does not confirm a jump in height, because a receiver keeps repeating its
    // last values after a landing.
    long judgedUs = isRepetition ? height.timeUs() : timeUs;
    boolean isJump =
        height.isFresh(judgedUs)
            && Math.abs(feet - height.orNaN(judgedUs))
                > HEIGHT_TOLERANCE_FT + steepestFps(report) * (timeUs - height.timeUs()) / 1e6;
    if (isJump && isRepetition) {
      discardedHeights++;
      return jumps;
    }
    if (isJump && jumps + 1 < JUMP_CONFIRMATIONS_NEEDED) {
      discardedHeights++;
      return jumps + 1;
    }
    height.update(feet, timeUs);
    return 0;
  }

  /** Returns the fastest plausible change of height. A fighter reports a faster one in a dive. */
  private double steepestFps(TargetReport report) {
    Integer fpm = report.climbFpm();
    return fpm != null && AircraftLimits.isRate(fpm)
        ? Math.max(MAX_VERTICAL_RATE_FPS, Math.abs(fpm) / 60.0)
        : MAX_VERTICAL_RATE_FPS;
  }

  /**
   * Returns whether a report's call sign or height is not that which came with the position. While
   * two call signs alternate, any height may be the other aircraft's.
   */
  boolean isPositionOfOtherAircraft(TargetReport report) {
    return differ(report, positionCallsign, positionFt, positionUs)
        || (report.pressureFt() != null
            && callsignReturns >= CALLSIGN_RETURNS_NEEDED
            && report.timeUs() - callsignChangedUs <= Tracks.HELD_US);
  }

  /** Returns whether a report has the present height, and no other call sign. */
  boolean agreesWith(TargetReport report) {
    return report.pressureFt() != null
        && pressureFt.isFresh(report.timeUs())
        && !differ(report, callsign, pressureFt.orNaN(report.timeUs()), pressureFt.timeUs());
  }

  /**
   * Takes the call sign that a report is about to replace in a second aircraft with this address.
   * If call signs arrive in messages of their own, either of them may belong to either aircraft.
   */
  void takeReplacedCallsign(ReportedValues located, TargetReport report) {
    if (located.positionCallsign == null
        && located.callsign != null
        && report.callsign() != null
        && !located.callsign.equals(report.callsign())) {
      callsign = located.callsign;
      callsignUs = located.callsignUs;
    }
  }

  private static boolean differ(
      TargetReport report, @Nullable String callsign, double feet, long feetUs) {
    return (callsign != null && report.callsign() != null && !callsign.equals(report.callsign()))
        || (report.pressureFt() != null
            && Math.abs(report.pressureFt() - feet)
                > OTHER_AIRCRAFT_FT + STEEP_CLIMB_FPS * Math.abs(report.timeUs() - feetUs) / 1e6);
  }

  /** Returns the ground speed in knots, or NaN if it is unknown. */
  double knots(long nowUs) {
    return speedMilliknots.orNaN(nowUs) / 1000;
  }

  double eastMps(long nowUs) {
    return eastShare * speedAlongTrackMps(nowUs);
  }

  double northMps(long nowUs) {
    return northShare * speedAlongTrackMps(nowUs);
  }

  /** Returns the speed, or NaN if the velocity is unknown. A hovering aircraft needs no track. */
  private double speedAlongTrackMps(long nowUs) {
    double knots = knots(nowUs);
    return knots != 0 && !trackMillidegrees.isFresh(nowUs)
        ? Double.NaN
        : knots * AircraftLimits.MPS_PER_KNOT;
  }

  /** Returns the earlier of a time and that at which the first fresh value expires. */
  long limitToExpiry(long untilUs, long nowUs) {
    long firstUs = pressureFt.limitToExpiry(untilUs, nowUs);
    firstUs = geometricFt.limitToExpiry(firstUs, nowUs);
    firstUs = clearedFt.limitToExpiry(firstUs, nowUs);
    firstUs = speedMilliknots.limitToExpiry(firstUs, nowUs);
    firstUs = trackMillidegrees.limitToExpiry(firstUs, nowUs);
    return climbFpm.limitToExpiry(firstUs, nowUs);
  }

  /** Forgets the velocity, because it may belong to another aircraft. */
  void forgetVelocity() {
    speedMilliknots.forget();
    trackMillidegrees.forget();
    climbFpm.forget();
  }

  /** Returns whether both have the same call sign, or the same discrete code. */
  boolean identifies(ReportedValues other) {
    return (callsign != null && callsign.equals(other.callsign))
        || (squawk != null
            && squawk.equals(other.squawk)
            && !SHARED_SQUAWK.matcher(squawk).matches());
  }
}
