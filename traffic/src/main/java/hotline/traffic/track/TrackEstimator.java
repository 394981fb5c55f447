package hotline.traffic.track;

import hotline.airspace.Ellipsoid;
import hotline.traffic.report.AircraftLimits;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Estimates the state of one aircraft from successive reports. This class is not thread-safe. */
final class TrackEstimator {
  /**
   * How much newer another feed's report must be before that feed takes over the position. The
   * delay prevents the position from alternating between feeds.
   */
  static final long FEED_TAKEOVER_DELAY_US = 4_000_000;

  static final double POSITION_TOLERANCE_M = 500;
  static final int MAX_VERTICAL_RATE_FPS = 300;
  static final int HEIGHT_TOLERANCE_FT = 300;

  /**
   * The maximum elevation of an airfield. If an aircraft is higher than this and also faster than
   * any ground roll, its on-ground flag is assumed to be stuck.
   */
  private static final int AIRFIELD_ELEVATION_MAX_FT = 16_000;

  private static final int GROUND_ROLL_MAX_MILLIKNOTS = 200_000;

  /** The number of consecutive, consistent reports after which an implausible jump is accepted. */
  private static final int JUMP_CONFIRMATIONS_NEEDED = 3;

  /** An upper bound on the length of one degree of latitude or longitude, in metres. */
  private static final double MAX_METRES_PER_DEGREE = 111_700;

  private static final int MOVING_THRESHOLD_MILLIKNOTS = 50_000;

  private final String id;
  private final FilteredHeight pressureAltitude = new FilteredHeight();
  private final FilteredHeight geometricHeight = new FilteredHeight();
  private final TimedValue clearedLevelFt = new TimedValue();
  private final TimedValue speedMilliknots = new TimedValue();
  private final TimedValue trackMillidegrees = new TimedValue();
  private final TimedValue verticalRateFpm = new TimedValue();
  private final TimedValue onGroundFlag = new TimedValue();
  private @Nullable String callsign;
  private @Nullable String squawk;
  private String positionFeed = "";
  private SilenceLimits limits = SilenceLimits.DEFAULT;
  private int positionTrackerCode;
  private boolean endedByTracker;
  private long groundSinceUs;
  private long lastReportTimeUs = Long.MIN_VALUE;
  private @Nullable Place position;
  private long positionTimeUs;

  /** The last track number under which a plausible position of this aircraft was reported. */
  private Tracks.@Nullable TrackNumberKey lastTrackNumber;

  private @Nullable Place unconfirmedPosition;
  private long unconfirmedPositionTimeUs;
  private int jumpReportCount;
  private int discardedCount;
  private int repeatedPositionCount;

  TrackEstimator(String id) {
    this.id = id;
  }

  /** A number and when it was reported. */
  private static final class TimedValue {
    private @Nullable Integer value;
    private long timeUs = Long.MIN_VALUE;

    void update(@Nullable Integer reported, long atUs) {
      if (reported != null && atUs >= timeUs) {
        value = reported;
        timeUs = atUs;
      }
    }

    @Nullable Integer valueIfFresh(long nowUs) {
      return value == null || nowUs - timeUs > Tracks.HELD_US ? null : value;
    }
  }

  /** A height that ignores impossible values and implausible jumps. */
  private final class FilteredHeight {
    private final TimedValue acceptedHeightFt = new TimedValue();
    private int jumpReportCount;

    void update(@Nullable Integer feet, long timeUs) {
      if (feet == null || timeUs < acceptedHeightFt.timeUs) {
        return;
      }
      Integer before = acceptedHeightFt.valueIfFresh(timeUs);
      boolean isJump =
          before != null
              && Math.abs((long) feet - before)
                  > HEIGHT_TOLERANCE_FT
                      + MAX_VERTICAL_RATE_FPS * (timeUs - acceptedHeightFt.timeUs) / 1_000_000;
      if (!AircraftLimits.isHeight(feet)
          || (isJump && ++jumpReportCount < JUMP_CONFIRMATIONS_NEEDED)) {
        discardedCount = saturatingIncrement(discardedCount);
        return;
      }
      jumpReportCount = 0;
      acceptedHeightFt.update(feet, timeUs);
    }
  }

  void update(String feed, SilenceLimits feedLimits, TargetReport report) {
    long timeUs = report.timeUs();
    boolean newest = timeUs >= lastReportTimeUs;
    lastReportTimeUs = Math.max(lastReportTimeUs, timeUs);
    if (newest || callsign == null) {
      callsign = report.callsign() == null ? callsign : report.callsign();
    }
    if (newest || squawk == null) {
      squawk = report.squawk() == null ? squawk : report.squawk();
    }
    pressureAltitude.update(report.pressureFt(), timeUs);
    geometricHeight.update(report.geometricFt(), timeUs);
    clearedLevelFt.update(report.clearedFt(), timeUs);
    trackMillidegrees.update(report.trackMillidegrees(), timeUs);
    if (report.speedMilliknots() != null
        && AircraftLimits.isSpeed(report.speedMilliknots() / 1000.0)) {
      speedMilliknots.update(report.speedMilliknots(), timeUs);
    }
    if (report.climbFpm() != null && AircraftLimits.isRate(report.climbFpm())) {
      verticalRateFpm.update(report.climbFpm(), timeUs);
    }
    Boolean onGround = report.onGround();
    if (onGround != null) {
      groundSinceUs = Objects.equals(onGroundFlag.valueIfFresh(timeUs), 1) ? groundSinceUs : timeUs;
      onGroundFlag.update(onGround ? 1 : 0, timeUs);
    }
    if (positionFeed.isEmpty()) {
      positionFeed = feed;
    }
    if (report.place() != null) {
      updatePosition(feed, report.tracker(), report.place(), timeUs);
    }
    if (feed.equals(positionFeed)) {
      limits = feedLimits;
    }
  }

  /**
   * Returns whether a report belongs to a different aircraft with the same address. That is the
   * case if the same feed has reported this aircraft under another track number, and it cannot have
   * reached the reported position.
   */
  boolean isDifferentAircraft(Tracks.TrackNumberKey trackNumber, TargetReport report) {
    Place reported = report.place();
    if (reported == null || trackNumber.equals(lastTrackNumber)) {
      return false;
    }
    if (position == null || canReach(position, positionTimeUs, reported, report.timeUs())) {
      lastTrackNumber = trackNumber;
      return false;
    }
    return lastTrackNumber != null && lastTrackNumber.feed().equals(trackNumber.feed());
  }

  /** Marks the track as ended by its tracker. It counts as lost until a new position arrives. */
  void markEnded() {
    endedByTracker = true;
  }

  private void updatePosition(String feed, int from, Place reported, long timeUs) {
    Place before = position;
    boolean sameSource =
        before == null || (feed.equals(positionFeed) && from == positionTrackerCode);
    if (before != null
        && (timeUs <= positionTimeUs
            || (!sameSource && timeUs - positionTimeUs < FEED_TAKEOVER_DELAY_US))) {
      return;
    }
    if (before != null && before.equals(reported) && isMoving(timeUs)) {
      repeatedPositionCount = saturatingIncrement(repeatedPositionCount);
      return;
    }
    if (before != null && !canReach(before, positionTimeUs, reported, timeUs)) {
      discardedCount = saturatingIncrement(discardedCount);
      Place last = unconfirmedPosition;
      boolean agrees = last != null && canReach(last, unconfirmedPositionTimeUs, reported, timeUs);
      jumpReportCount = agrees ? jumpReportCount + 1 : 1;
      unconfirmedPosition = reported;
      unconfirmedPositionTimeUs = timeUs;
      if (jumpReportCount < JUMP_CONFIRMATIONS_NEEDED) {
        return;
      }
    }
    unconfirmedPosition = null;
    jumpReportCount = 0;
    position = reported;
    positionTimeUs = timeUs;
    positionFeed = feed;
    positionTrackerCode = from;
    endedByTracker = false;
  }

  private boolean isMoving(long timeUs) {
    Integer known = speedMilliknots.valueIfFresh(timeUs);
    return known != null && known > MOVING_THRESHOLD_MILLIKNOTS;
  }

  /** Returns whether an aircraft could have flown between the two positions in the given time. */
  private static boolean canReach(Place from, long fromUs, Place to, long toUs) {
    double limitM =
        POSITION_TOLERANCE_M + AircraftLimits.FASTEST_MPS * Math.abs(toUs - fromUs) / 1e6;
    long degrees =
        Math.abs(from.latNanodegrees() - to.latNanodegrees())
            + Math.abs(from.lngNanodegrees() - to.lngNanodegrees());
    if (degrees * 1e-9 * MAX_METRES_PER_DEGREE <= limitM) {
      return true;
    }
    double[] one = Ellipsoid.ecef(from.latNanodegrees() * 1e-9, from.lngNanodegrees() * 1e-9);
    double[] other = Ellipsoid.ecef(to.latNanodegrees() * 1e-9, to.lngNanodegrees() * 1e-9);
    double metres = Math.hypot(Math.hypot(one[0] - other[0], one[1] - other[1]), one[2] - other[2]);
    return metres <= limitM;
  }

  private static int saturatingIncrement(int count) {
    return count == Integer.MAX_VALUE ? count : count + 1;
  }

  /**
   * Returns the time of the last accepted position or, if there has been none, of the last report.
   */
  long lastSeenTimeUs() {
    return position == null ? lastReportTimeUs : positionTimeUs;
  }

  Track.State state(long nowUs) {
    if (endedByTracker) {
      return Track.State.LOST;
    }
    long agoUs = nowUs - lastSeenTimeUs();
    return agoUs <= limits.coastingUs()
        ? Track.State.LIVE
        : agoUs <= limits.lostUs() ? Track.State.COASTING : Track.State.LOST;
  }

  /**
   * Returns a value if it is fresh. If the feed reports rarely, a value that was fresh at the time
   * of the position remains valid until the feed's limit for coasting.
   */
  private @Nullable Integer current(TimedValue timed, long nowUs) {
    return timed.value != null && nowUs - timed.timeUs <= limits.coastingUs()
        ? timed.valueIfFresh(Math.min(nowUs, lastSeenTimeUs()))
        : timed.valueIfFresh(nowUs);
  }

  private boolean isOnGround(long nowUs) {
    boolean airborne =
        pressureAltitude.acceptedHeightFt.timeUs >= groundSinceUs
            && Objects.requireNonNullElse(current(pressureAltitude.acceptedHeightFt, nowUs), 0)
                > AIRFIELD_ELEVATION_MAX_FT
            && Objects.requireNonNullElse(current(speedMilliknots, nowUs), 0)
                > GROUND_ROLL_MAX_MILLIKNOTS;
    return Objects.equals(current(onGroundFlag, nowUs), 1) && !airborne;
  }

  Track toTrack(long nowUs) {
    return new Track(
        id,
        callsign,
        squawk,
        positionFeed,
        state(nowUs),
        lastReportTimeUs,
        position,
        positionTimeUs,
        current(pressureAltitude.acceptedHeightFt, nowUs),
        current(geometricHeight.acceptedHeightFt, nowUs),
        current(clearedLevelFt, nowUs),
        current(speedMilliknots, nowUs),
        current(trackMillidegrees, nowUs),
        current(verticalRateFpm, nowUs),
        isOnGround(nowUs),
        discardedCount,
        repeatedPositionCount);
  }
}
