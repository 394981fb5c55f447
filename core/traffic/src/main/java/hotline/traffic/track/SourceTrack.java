package hotline.traffic.track;

import hotline.traffic.report.AircraftLimits;
import hotline.traffic.report.Place;
import hotline.traffic.report.Quality;
import hotline.traffic.report.Sensor;
import hotline.traffic.report.TargetReport;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state of one aircraft according to one source. A <em>source</em> is one kind of sensor behind
 * one tracker of one feed. This class is not thread-safe.
 */
final class SourceTrack {
  /** How much a source's position counts when another contradicts it. */
  enum Rank {
    REBROADCAST(0),
    ORDINARY(1),
    /** A tracker's output, which cannot merely repeat an ADS-B position that it contradicts. */
    TRACKER(2),
    INDEPENDENT(3);

    final int weight;

    Rank(int weight) {
      this.weight = weight;
    }
  }

  /** Timestamps that are older than this mean a wrong clock. */
  private static final long DELAY_MAX_US = 300_000_000;

  private static final double MOVING_THRESHOLD_KNOTS = 50;

  /** A jump is ordinary up to this distance, plus allowances for timing, scatter and the sensor. */
  private static final double ORDINARY_JUMP_M = 1_000;

  private static final double ORDINARY_JUMP_S = 4;
  private static final double ORDINARY_JUMP_SCATTER_MULTIPLE = 4;
  private static final double STALE_JUMP_MAX_M = 3 * 1852;
  private static final double MULTILATERATION_JUMP_M = 3 * 1852;

  private static final long JUMP_PROBATION_US = 30_000_000;

  /** A trail with fewer positions is no evidence against the position that replaces it. */
  private static final int ESTABLISHED_LENGTH = 3;

  /** The error of an extrapolation: from a turn, or from the speed if that is unknown. */
  private static final double TURN_ACCELERATION_MPS2 = 8;

  private static final double TYPICAL_SPEED_MPS = 250;

  /** How many metres of distance one foot of height is worth when a report is assigned. */
  private static final double METRES_PER_FOOT_OF_MISFIT = 3;

  /** A track that has been silent for this share of its interval has missed its turn. */
  private static final double MISSED_REPORT_SHARE = 0.7;

  final String feed;
  SilenceLimits limits;
  final ReportedValues values = new ReportedValues();
  final DoubtMonitor doubts = new DoubtMonitor();
  final GroundStatus ground = new GroundStatus();
  final TrackLinks links = new TrackLinks(this);

  /** The key of the target to which this track belongs. */
  String key = "";

  /** The ID of the track in which this one was last shown, and the ID before that. */
  @Nullable String shownId;

  @Nullable String formerId;

  /** The ID to use if another aircraft has the address; null if the source numbers no tracks. */
  @Nullable String numberedId;

  /** Whether this source supplied the position of its track at the last snapshot. */
  boolean isPrimary;

  /** The ID of the track whose aircraft this one last showed at a second place, and when. */
  @Nullable String aliasOf;

  long aliasUs = Long.MIN_VALUE / 2;

  private final int tracker;
  final Sensor sensor;
  private final VelocityCheck velocityCheck = new VelocityCheck();
  private @Nullable Trail trail;
  private @Nullable Kinematics state;

  // The heights of the last state that had one, until the aircraft lands; otherwise NaN.
  private double lastPressureFt = Double.NaN;
  private double lastGeometricFt = Double.NaN;

  private @Nullable Integer trackNumber;
  private Rank rank = Rank.ORDINARY;
  private @Nullable Kinematics beforeJump;
  private long beforeJumpUs;
  private long appearedUs;
  private long delayUs;

  /** The time between the last two positions; 0 after the first. */
  private long intervalUs;

  private long repeatedPositions;
  private boolean isEnded;

  SourceTrack(String feed, SilenceLimits limits, TargetReport first) {
    this.feed = feed;
    this.limits = limits;
    tracker = trackerOf(first);
    sensor = sensorOf(first);
  }

  /** Mode S replies do not name a sensor, but belong with the same aircraft's ADS-B messages. */
  private static Sensor sensorOf(TargetReport report) {
    return report.quality().sensor() == Sensor.ADS_B ? Sensor.UNKNOWN : report.quality().sensor();
  }

  boolean isAnonymousCopy() {
    return tracker == -1;
  }

  /** A ground station can relay one aircraft both under its address and as an anonymous track. */
  private static int trackerOf(TargetReport report) {
    return report.quality().sensor() == Sensor.REBROADCAST
            && report.aircraft() != null
            && report.aircraft().startsWith("~")
        ? -1
        : report.tracker();
  }

  boolean isSourceOf(String reportFeed, TargetReport report) {
    return tracker == trackerOf(report) && sensor == sensorOf(report) && feed.equals(reportFeed);
  }

  boolean hasSameSource(SourceTrack other) {
    return tracker == other.tracker && sensor == other.sensor && feed.equals(other.feed);
  }

  /** Returns how badly a position fits this track, or infinity if it cannot continue it. */
  double misfitM(Place place, TargetReport report) {
    if (trail == null || trail.endsAt(place)) {
      return 0;
    }
    double residualM = trail.residualM(place, report.timeUs(), values);
    return trail.isContinuedBy(place, report.timeUs(), residualM, values)
        ? residualM + heightMisfitM(report)
        : Double.POSITIVE_INFINITY;
  }

  /** Returns how badly a report without a position fits this track; NaN if that is unknown. */
  double misfitOfValues(TargetReport report) {
    if (trail == null || report.speedMilliknots() == null || report.trackMillidegrees() == null) {
      return heightMisfitM(report);
    }
    double mps = report.speedMilliknots() / 1000.0 * AircraftLimits.MPS_PER_KNOT;
    double radians = Math.toRadians(report.trackMillidegrees() / 1000.0);
    return Kinematics.length(
        mps * Math.sin(radians) - trail.eastMps(), mps * Math.cos(radians) - trail.northMps());
  }

  private double heightMisfitM(TargetReport report) {
    double knownFt = values.pressureFt.orNaN(report.timeUs());
    return Double.isNaN(knownFt) || report.pressureFt() == null
        ? 0
        : METRES_PER_FOOT_OF_MISFIT * Math.abs(knownFt - report.pressureFt());
  }

  /** Applies a report whose position, if it has one, continues this track. */
  void update(TargetReport report) {
    Place place = report.place();
    long timeUs = report.timeUs();
    double residualM = trail == null || place == null ? 0 : trail.residualM(place, timeUs, values);
    boolean wasHeardWithoutPosition = values.lastReportUs - lastSeenUs() > Tracks.HELD_US;
    updateValues(report);
    if (place == null || (trail != null && timeUs <= trail.timeUs())) {
      return;
    }
    updateGroundStatus(place, timeUs);
    if (trail == null) {
      trail = new Trail(place, timeUs);
      appearedUs = timeUs;
    } else if (trail.endsAt(place) && values.knots(timeUs) > MOVING_THRESHOLD_KNOTS) {
      repeatedPositions++;
      return;
    } else {
      if (timeUs - trail.timeUs() > limits.lostUs()) {
        appear(timeUs);
      }
      if (wasHeardWithoutPosition) {
        doubts.onPositionsResumed();
      }
      intervalUs = timeUs - trail.timeUs();
      velocityCheck.update(trail, place, timeUs, values);
      trail.add(place, timeUs, residualM);
    }
    judgePosition(trail, report);
  }

  private void updateGroundStatus(Place place, long timeUs) {
    double knots = values.knots(timeUs);
    if (!(knots >= GroundStatus.TAXI_MAX_KNOTS)) {
      knots = knotsIfFlagged(timeUs);
    }
    double stepM = trail == null ? 0 : Kinematics.length(trail.eastM(place), trail.northM(place));
    ground.updatePosition(stepM, values.pressureFt.orNaN(timeUs), knots, timeUs);
  }

  /** Returns the speed by which a ground flag is judged, or NaN if it is unknown. */
  double knotsIfFlagged(long timeUs) {
    return GroundStatus.judgeKnots(
        values.knots(timeUs),
        trail != null && trail.isVelocitySettled()
            ? trail.speedMps() * AircraftLimits.KNOTS_PER_MPS
            : Double.NaN);
  }

  private void updateValues(TargetReport report) {
    values.update(report);
    values.status.update(
        report,
        limits.coastingUs() >= Tracks.LOST_US && (intervalUs == 0 || intervalUs > Tracks.HELD_US));
    ground.updateFlag(report.onGround(), report.timeUs());
    trackNumber = report.trackNumber() == null ? trackNumber : report.trackNumber();
  }

  private void appear(long timeUs) {
    appearedUs = timeUs;
    rememberHeights(Double.NaN, Double.NaN);
    links.restartAll();
  }

  private void rememberHeights(double pressureFt, double geometricFt) {
    lastPressureFt = pressureFt;
    lastGeometricFt = geometricFt;
  }

  /** Continues this track at the place of a successor, whose latest report is given. */
  void jumpTo(SourceTrack successor, TargetReport report) {
    long timeUs = report.timeUs();
    boolean wasOnGround = isOnGround(lastSeenUs());
    Kinematics from = motionAt(timeUs);
    Kinematics to = successor.motionAt(timeUs);
    Trail before = Objects.requireNonNull(trail);
    Trail after = Objects.requireNonNull(successor.trail);
    updateGroundStatus(after.place(), timeUs);
    trail = after;
    values.pressureFt.copy(successor.values.pressureFt);
    values.geometricFt.copy(successor.values.geometricFt);
    updateValues(report);
    velocityCheck.reset();
    if (motionBeforeJumpAt(timeUs) == null) {
      beforeJump = from;
      beforeJumpUs = timeUs;
    }
    double ordinaryM =
        ORDINARY_JUMP_M
            + ORDINARY_JUMP_S * Math.max(from.speedMps(), to.speedMps())
            + Math.min(before.frozenS() * to.speedMps(), STALE_JUMP_MAX_M)
            + ORDINARY_JUMP_SCATTER_MULTIPLE * before.scatterM()
            + (sensor == Sensor.UNKNOWN ? 0 : MULTILATERATION_JUMP_M);
    if (before.length() < ESTABLISHED_LENGTH && doubts.doubt() == null) {
      beforeJump = null;
      appear(timeUs);
    } else if (from.distanceM(to) > ordinaryM && !wasOnGround) {
      if (doubts.judgeJump(from, to, highestKnots(after), timeUs)) {
        links.restartFormerMatches();
      } else {
        beforeJump = null;
        appear(timeUs);
      }
    }
    judgePosition(after, report);
  }

  private void judgePosition(Trail positions, TargetReport report) {
    long timeUs = positions.timeUs();
    Quality quality = report.quality();
    isEnded = false;
    rank = rankOf(report);
    delayUs = quality.delayUs() > DELAY_MAX_US ? 0 : Math.max(0, quality.delayUs());
    boolean isDerived =
        positions.isVelocitySettled()
            && (hasFalseVelocity() || Double.isNaN(values.eastMps(timeUs)));
    double climbFpm = values.climbFpm.orNaN(timeUs);
    Kinematics now =
        new Kinematics(
            positions.place().latNanodegrees() * 1e-9,
            positions.place().lngNanodegrees() * 1e-9,
            values.pressureFt.orNaN(timeUs),
            values.geometricFt.orNaN(timeUs),
            isDerived ? positions.eastMps() : values.eastMps(timeUs),
            isDerived ? positions.northMps() : values.northMps(timeUs),
            Double.isNaN(climbFpm) ? 0 : climbFpm / 60,
            positions.scatterM());
    links.noteManoeuvre(state, now);
    state = now;
    if (isOnGround(timeUs) && knotsIfFlagged(timeUs) < GroundStatus.TAXI_MAX_KNOTS) {
      rememberHeights(Double.NaN, Double.NaN);
    } else if (!Double.isNaN(now.anyHeightFt())) {
      rememberHeights(now.pressureFt(), now.geometricFt());
    }
    // A radar may repeat the aircraft's false speed beside its own true position.
    boolean isVelocityFalse = velocityCheck.isImpossible() && rank.weight < Rank.TRACKER.weight;
    doubts.update(now, timeUs, quality, highestKnots(positions), isVelocityFalse);
  }

  /** Returns NaN without a reported speed, because stale positions also imply a low one. */
  private double highestKnots(Trail positions) {
    double reported = values.knots(positions.timeUs());
    double derived = positions.speedMps() * AircraftLimits.KNOTS_PER_MPS;
    return derived > reported ? derived : reported;
  }

  private static Rank rankOf(TargetReport report) {
    return switch (report.quality().sensor()) {
      case INDEPENDENT -> Rank.INDEPENDENT;
      case REBROADCAST -> Rank.REBROADCAST;
      case ADS_B -> Rank.ORDINARY;
      case UNKNOWN -> report.trackNumber() == null ? Rank.ORDINARY : Rank.TRACKER;
    };
  }

  /** Discards what may stem from a second aircraft with this address, once that is known. */
  void separateFromNamesake() {
    values.forgetVelocity();
    velocityCheck.reset();
    doubts.excuseJump();
  }

  /** Returns the state at the last position. The track must have a position. */
  Kinematics lastState() {
    return Objects.requireNonNull(state);
  }

  /** Returns the state extrapolated to the given time. The track must have a position. */
  Kinematics motionAt(long nowUs) {
    double ageS = (nowUs - lastSeenUs()) / 1e6;
    Kinematics last = lastState();
    if (ageS == 0) {
      return last;
    }
    double errorM =
        last.hasVelocity()
            ? TURN_ACCELERATION_MPS2 * ageS * ageS / 2
            : TYPICAL_SPEED_MPS * Math.abs(ageS);
    return last.after(ageS).widenedBy(errorM);
  }

  /**
   * Returns the state with the velocity that {@link #motionAt} does not use, if the reported and
   * the derived one differ. Otherwise the result is null.
   */
  @Nullable Kinematics motionByOtherVelocityAt(long nowUs) {
    if (trail == null || !velocityCheck.isSuspect() || !showsFlight(trail)) {
      return null;
    }
    long timeUs = trail.timeUs();
    Kinematics other =
        velocityCheck.hasFailed()
            ? lastState().withVelocity(values.eastMps(timeUs), values.northMps(timeUs))
            : lastState().withVelocity(trail.eastMps(), trail.northMps());
    return other.after((nowUs - timeUs) / 1e6);
  }

  /** Returns a state with the velocity that this track's positions imply, if that is known. */
  Kinematics withDerivedVelocity(Kinematics motion) {
    return trail != null && trail.isVelocitySettled()
        ? motion.withVelocity(trail.eastMps(), trail.northMps())
        : motion;
  }

  /**
   * Returns where the aircraft is if its last jump was a run of outliers, until the new trail has
   * proved itself. Otherwise the result is null.
   */
  @Nullable Kinematics motionBeforeJumpAt(long nowUs) {
    return beforeJump == null || nowUs - beforeJumpUs > JUMP_PROBATION_US
        ? null
        : beforeJump.after((nowUs - beforeJumpUs) / 1e6);
  }

  /** Returns the state at the last known height if the height has ceased, and otherwise null. */
  @Nullable Kinematics motionAtLastHeight(long nowUs) {
    return (Double.isNaN(lastPressureFt) && Double.isNaN(lastGeometricFt))
            || !Double.isNaN(lastState().anyHeightFt())
        ? null
        : motionAt(nowUs).withHeights(lastPressureFt, lastGeometricFt);
  }

  /** Returns whether the track has no other state that could come to differ from its own. */
  boolean isSteady(long nowUs) {
    return !velocityCheck.isSuspect() && delayUs == 0 && motionBeforeJumpAt(nowUs) == null;
  }

  boolean reportsVelocity() {
    return !Double.isNaN(values.eastMps(lastSeenUs()));
  }

  /** Returns whether there is doubt, or a lesser sign that the position or velocity is false. */
  boolean isQuestionable() {
    return doubts.doubt() != null || velocityCheck.isDrifting() || velocityCheck.isSuspect();
  }

  /** Returns whether this aircraft can have flown to the position of another track. */
  boolean canHaveReached(SourceTrack other) {
    long elapsedUs = Math.abs(other.lastSeenUs() - lastSeenUs()) + delayUs + other.delayUs;
    return lastState().distanceM(other.lastState())
        <= MULTILATERATION_JUMP_M + AircraftLimits.FASTEST_MPS * elapsedUs / 1e6;
  }

  void markAlias(String mainId, long nowUs) {
    aliasOf = mainId;
    aliasUs = nowUs;
  }

  boolean hasFalseVelocity() {
    return velocityCheck.hasFailed() && trail != null && showsFlight(trail);
  }

  /** A taxiing aircraft often repeats its landing speed, and must not become an obstacle by it. */
  private static boolean showsFlight(Trail positions) {
    return positions.isVelocitySettled()
        && positions.speedMps() * AircraftLimits.KNOTS_PER_MPS >= GroundStatus.TAXI_MAX_KNOTS;
  }

  /**
   * Returns a value if it is fresh. If the feed reports rarely, a value that was fresh at the time
   * of the position remains valid until the feed's limit for coasting.
   */
  @Nullable Integer current(TimedValue timed, long nowUs) {
    return timed.valueIfFresh(judgedAtUs(timed, nowUs));
  }

  /** Returns whether {@link #current} has a result. */
  boolean hasCurrent(TimedValue timed, long nowUs) {
    return timed.isFresh(judgedAtUs(timed, nowUs));
  }

  private long judgedAtUs(TimedValue timed, long nowUs) {
    return timed.timeUs() >= nowUs - limits.coastingUs() ? Math.min(nowUs, lastSeenUs()) : nowUs;
  }

  boolean isOnGround(long nowUs) {
    return Objects.equals(current(ground.flag, nowUs), 1)
        && !doubts.hasJustBeenDisplaced()
        && !ground.isFlying(values, Math.min(nowUs, lastSeenUs()));
  }

  /** Returns the time of the last position or, if there has been none, of the last report. */
  long lastSeenUs() {
    return trail == null ? values.lastReportUs : trail.timeUs();
  }

  Track.State state(long nowUs) {
    long agoUs = nowUs - lastSeenUs();
    if (isEnded || agoUs > limits.lostUs()) {
      return Track.State.LOST;
    }
    return agoUs <= limits.coastingUs() ? Track.State.LIVE : Track.State.COASTING;
  }

  /** Returns until when a fresh track stays as it is now, if no report arrives. */
  long unchangedUntilUs(long nowUs) {
    long untilUs = lastSeenUs() + Math.min(Tracks.HELD_US, limits.coastingUs());
    return values.limitToExpiry(ground.flag.limitToExpiry(untilUs, nowUs), nowUs);
  }

  /** Returns whether the position is recent enough to be compared with another. */
  boolean isFresh(long nowUs) {
    return trail != null && !isEnded && nowUs - trail.timeUs() <= Tracks.HELD_US;
  }

  long intervalUs() {
    return intervalUs;
  }

  /** See {@link TrackAssessment#slowIntervalUs}. */
  long slowIntervalUs(long nowUs) {
    if (limits.coastingUs() <= Tracks.HELD_US
        || trail == null
        || state(nowUs) != Track.State.LIVE) {
      return 0;
    }
    long longestUs =
        intervalUs == 0 ? limits.coastingUs() : Math.max(intervalUs, nowUs - trail.timeUs());
    return longestUs > Tracks.HELD_US ? Math.min(longestUs, limits.coastingUs()) : 0;
  }

  /** Returns whether a numbered track's next report was due at the given time. */
  boolean isOverdueAt(long timeUs) {
    return trackNumber != null
        && intervalUs > 0
        && timeUs - lastSeenUs() >= MISSED_REPORT_SHARE * intervalUs;
  }

  /** Returns whether this track's source has reported the other in its place, and it no more. */
  boolean isReplacedBy(SourceTrack other) {
    return hasSameSource(other) && isOverdueAt(other.appearedUs);
  }

  /** Marks the track as ended by its tracker. It counts as lost until a new position arrives. */
  void markEnded() {
    isEnded = true;
  }

  @Nullable Place place() {
    return trail == null ? null : trail.place();
  }

  @Nullable Integer trackNumber() {
    return trackNumber;
  }

  Rank rank() {
    return rank;
  }

  long appearedUs() {
    return appearedUs;
  }

  /** Returns how old the timestamp of the last position was when it arrived; 0 if it was timely. */
  long delayUs() {
    return delayUs;
  }

  long repeatedPositions() {
    return repeatedPositions;
  }
}
