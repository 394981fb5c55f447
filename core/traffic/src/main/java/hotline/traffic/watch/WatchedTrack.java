package hotline.traffic.watch;

import hotline.airspace.Ellipsoid;
import hotline.traffic.report.Place;
import hotline.traffic.track.Doubt;
import hotline.traffic.track.Track;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The filtered state of one live track, retained between updates of the watch. This class is not
 * thread-safe.
 */
final class WatchedTrack {
  /**
   * A larger step restarts the filters, if a change of source, a doubt or a second place explains
   * it.
   */
  private static final double STEP_MAX_M = 500;

  private static final double STEP_MAX_FT = 300;

  /** Stands in for an unknown height. It is too low to enter the statistics of cruising levels. */
  private static final int NOMINAL_HEIGHT_FT = 15_000;

  private static final double TURN_MAX_DEGREES_PER_S = 10;

  final String id;

  /** The time of the first update in which the track was live and airborne. */
  long firstSeenUs = Long.MAX_VALUE;

  /** The position of the track in the last update; −1 before its first. */
  int index = -1;

  private final CruisingLevelStatistics levelStatistics;
  private Tracker pressureTracker;
  private final CruisingLevelStatistics geometricLevelStatistics;

  /**
   * The tracker that filters the geometric height, or null while the aircraft reports a pressure
   * altitude.
   */
  private @Nullable Tracker geometricTracker;

  /** The tracker that filters the motion of an aircraft without any height, and otherwise null. */
  private @Nullable Tracker heightlessTracker;

  private VerticalRateCheck rateCheck = new VerticalRateCheck();
  private long positionTimeUs = Long.MIN_VALUE;

  /** The time of the last update in which the track was live and airborne. */
  private long lastSeenUs;

  private @Nullable AircraftSnapshot latestSnapshot;

  // The lengths of a degree at the latest snapshot, from which each update extrapolates.
  private double northPerDegreeM;
  private double eastPerDegreeM;

  private String source = "";
  private @Nullable Doubt doubt;

  /**
   * Creates the state of a track. Geometric heights are not flight levels, so they have separate
   * level statistics.
   */
  WatchedTrack(
      String id,
      CruisingLevelStatistics levelStatistics,
      CruisingLevelStatistics geometricLevelStatistics) {
    this.id = id;
    this.levelStatistics = levelStatistics;
    pressureTracker = new Tracker(levelStatistics);
    this.geometricLevelStatistics = geometricLevelStatistics;
  }

  /**
   * Returns the track's state extrapolated to the given time, or null if no prediction is possible.
   */
  @Nullable AircraftSnapshot snapshotAt(long nowUs, Track track, Place place) {
    firstSeenUs = Math.min(firstSeenUs, nowUs);
    lastSeenUs = nowUs;
    boolean hasChanged = !source.equals(track.source()) || doubt != track.doubt();
    boolean isDisputed = hasChanged || !track.assessment().alternatives().isEmpty();
    if (((hasChanged || doubt != null || track.assessment().address() != null)
            && hasStepped(track, place))
        || (isDisputed && hasSwerved(track))) {
      pressureTracker = new Tracker(levelStatistics);
      geometricTracker = null;
      heightlessTracker = null;
      rateCheck = new VerticalRateCheck();
      positionTimeUs = Long.MIN_VALUE;
    }
    if (hasChanged) {
      source = track.source();
      doubt = track.doubt();
    }
    if (track.placeUs() > positionTimeUs) {
      positionTimeUs = track.placeUs();
      latestSnapshot = updateTrackers(track, place);
      if (latestSnapshot != null) {
        northPerDegreeM = Ellipsoid.northPerDegree(latestSnapshot.latDegrees());
        eastPerDegreeM = Ellipsoid.eastPerDegree(latestSnapshot.latDegrees());
      }
    }
    return latestSnapshot == null
            || (nowUs - positionTimeUs > Tracker.EXTRAPOLATION_MAX_US
                && !track.assessment().isSlow())
        ? null
        : latestSnapshot.extrapolatedBy(
            (nowUs - positionTimeUs) / 1e6, northPerDegreeM, eastPerDegreeM);
  }

  /** Returns whether a track is far from where its previous state has led. */
  private boolean hasStepped(Track track, Place place) {
    if (latestSnapshot == null) {
      return false;
    }
    AircraftSnapshot expected =
        latestSnapshot.extrapolatedBy((track.placeUs() - positionTimeUs) / 1e6);
    double latDegrees = expected.latDegrees();
    double northM =
        (place.latNanodegrees() * 1e-9 - latDegrees) * Ellipsoid.northPerDegree(latDegrees);
    double eastM =
        AircraftSnapshot.wrapLongitude(place.lngNanodegrees() * 1e-9 - expected.lngDegrees())
            * Ellipsoid.eastPerDegree(latDegrees);
    Integer feet = expected.geometricOnly() ? track.geometricFt() : track.pressureFt();
    return Math.hypot(eastM, northM) > STEP_MAX_M
        || (feet != null && Math.abs(feet - expected.heightFt()) > STEP_MAX_FT);
  }

  /** Returns whether a track's direction has changed faster than an aircraft turns. */
  private boolean hasSwerved(Track track) {
    if (latestSnapshot == null || track.trackMillidegrees() == null) {
      return false;
    }
    double degrees =
        Math.IEEEremainder(
            track.trackMillidegrees() / 1e3 - Math.toDegrees(latestSnapshot.trackRadians()), 360);
    double seconds = Math.abs(track.placeUs() - positionTimeUs) / 1e6;
    return Math.abs(degrees) > TURN_MAX_DEGREES_PER_S * (seconds + 1);
  }

  boolean wasSeenAt(long nowUs) {
    return lastSeenUs == nowUs;
  }

  private @Nullable AircraftSnapshot updateTrackers(Track track, Place place) {
    Integer feet = track.pressureFt() == null ? track.geometricFt() : track.pressureFt();
    double climbFpm =
        rateCheck.correct(track.placeUs(), scaledOrNaN(feet, 1), scaledOrNaN(track.climbFpm(), 1));
    boolean isSlow = track.assessment().isSlow();
    if (!track.hasHeight()) {

      heightlessTracker =
          Objects.requireNonNullElseGet(heightlessTracker, () -> new Tracker(levelStatistics));
      AircraftSnapshot found =
          heightlessTracker.update(
              toObservation(
                  track, place, NOMINAL_HEIGHT_FT, scaledOrNaN(track.climbFpm(), 1), null),
              isSlow);
      return found == null ? null : found.withoutHeight();
    }
    heightlessTracker = null;
    Integer pressureFt = track.pressureFt();
    Integer geometricFt = track.geometricFt();
    AircraftSnapshot byPressure =
        pressureTracker.update(
            toObservation(track, place, pressureFt, climbFpm, track.clearedFt()), isSlow);
    if (pressureFt != null || geometricFt == null) {
      geometricTracker = null;
      return byPressure == null || geometricFt == null || track.assessment().qnhAltitude()
          ? byPressure
          : byPressure.withHeight(
              byPressure.heightFt(), false, geometricFt - byPressure.heightFt());
    }
    if (geometricTracker == null) {
      geometricTracker = new Tracker(geometricLevelStatistics);
    }
    AircraftSnapshot found =
        geometricTracker.update(toObservation(track, place, geometricFt, climbFpm, null), isSlow);
    double offsetFt = track.assessment().qnhAltitude() ? Double.NaN : 0;
    return found == null ? byPressure : found.withHeight(found.heightFt(), true, offsetFt);
  }

  private static Tracker.Observation toObservation(
      Track track,
      Place place,
      @Nullable Integer heightFt,
      double climbFpm,
      @Nullable Integer clearedFt) {
    return new Tracker.Observation(
        track.placeUs(),
        place.latNanodegrees() * 1e-9,
        place.lngNanodegrees() * 1e-9,
        false,
        scaledOrNaN(heightFt, 1),
        scaledOrNaN(track.speedMilliknots(), 1e-3),
        scaledOrNaN(track.trackMillidegrees(), 1e-3),
        climbFpm,
        scaledOrNaN(clearedFt, 1));
  }

  private static double scaledOrNaN(@Nullable Integer value, double scale) {
    return value == null ? Double.NaN : value * scale;
  }
}
