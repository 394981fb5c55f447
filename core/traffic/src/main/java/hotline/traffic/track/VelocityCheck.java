package hotline.traffic.track;

import hotline.traffic.report.Place;

/**
 * Checks that an aircraft's positions move as its reported velocity says. The velocity is
 * integrated over windows of about ten seconds, so that a turn causes no difference. This class is
 * not thread-safe.
 */
final class VelocityCheck {
  private static final double WINDOW_S = 9.5;

  /** A reported velocity that changes by more than these limits is suspect at once. */
  private static final double VELOCITY_STEP_MPS = 20;

  private static final double ACCELERATION_MAX_MPS2 = 30;
  private static final double ERROR_MAX_M = 300;
  private static final double ERROR_MAX_SHARE = 0.3;
  private static final double SCATTER_MULTIPLE = 2;

  /** One window can fail because of a single wrong position or timestamp. */
  private static final int FAILED_WINDOWS_NEEDED = 2;

  private static final int IMPOSSIBLE_WINDOWS_NEEDED = 3;
  private static final double SPEED_RATIO_MAX = 2;

  /** Lower speeds prove nothing, because that of the landing is often repeated while taxiing. */
  private static final double IMPOSSIBLE_SPEED_MIN_MPS = 100;

  /** A smaller error than a failed window has is a drift, if it keeps its direction. */
  private static final double DRIFT_MIN_MPS = 20;

  private static final int DRIFTING_WINDOWS_NEEDED = 2;

  private double lastEastMps = Double.NaN;
  private double lastNorthMps = Double.NaN;
  private double eastErrorM;
  private double northErrorM;
  private double previousEastErrorM;
  private double previousNorthErrorM;
  private double pathM;
  private double elapsedS;
  private double movedEastM;
  private double movedNorthM;
  private int failedWindows;
  private int impossibleWindows;
  private int driftingWindows;

  /** Checks a position before it is added to the trail. */
  void update(Trail trail, Place place, long timeUs, ReportedValues values) {
    double seconds = (timeUs - trail.timeUs()) / 1e6;
    double eastMps = values.eastMps(timeUs);
    double northMps = values.northMps(timeUs);
    double eastM = seconds * (eastMps + lastEastMps) / 2;
    double northM = seconds * (northMps + lastNorthMps) / 2;
    if (Double.isNaN(eastM) || seconds * 1e6 > Tracks.HELD_US) {
      reset();
    } else if (Kinematics.length(eastMps - lastEastMps, northMps - lastNorthMps)
        > VELOCITY_STEP_MPS + ACCELERATION_MAX_MPS2 * seconds) {
      failedWindows = Math.max(failedWindows, 1);
      beginWindow();
    } else {
      eastErrorM += trail.eastM(place) - eastM;
      northErrorM += trail.northM(place) - northM;
      movedEastM += trail.eastM(place);
      movedNorthM += trail.northM(place);
      pathM += Kinematics.length(eastM, northM);
      elapsedS += seconds;
    }
    lastEastMps = eastMps;
    lastNorthMps = northMps;
    if (elapsedS >= WINDOW_S) {
      endWindow(trail.scatterM());
    }
  }

  /** Counts a failed window, unless its error cancels that of the last, as a wrong time does. */
  private void endWindow(double scatterM) {
    double limitM = ERROR_MAX_M + ERROR_MAX_SHARE * pathM + SCATTER_MULTIPLE * scatterM;
    double errorM = Kinematics.length(eastErrorM, northErrorM);
    boolean keepsDirection =
        eastErrorM * previousEastErrorM + northErrorM * previousNorthErrorM > 0;
    driftingWindows =
        errorM < DRIFT_MIN_MPS * elapsedS
            ? 0
            : keepsDirection ? Math.min(driftingWindows + 1, DRIFTING_WINDOWS_NEEDED) : 1;
    if (errorM <= limitM) {
      failedWindows = 0;
    } else if (keepsDirection) {
      failedWindows = Math.min(failedWindows + 1, FAILED_WINDOWS_NEEDED);
    } else {
      failedWindows = Math.max(failedWindows, 1);
    }
    double movedM = Kinematics.length(movedEastM, movedNorthM);
    boolean speedsDiffer =
        Math.max(movedM, pathM)
            > Math.max(
                IMPOSSIBLE_SPEED_MIN_MPS * elapsedS, SPEED_RATIO_MAX * Math.min(movedM, pathM));
    impossibleWindows =
        speedsDiffer ? Math.min(impossibleWindows + 1, IMPOSSIBLE_WINDOWS_NEEDED) : 0;
    previousEastErrorM = eastErrorM;
    previousNorthErrorM = northErrorM;
    beginWindow();
  }

  private void beginWindow() {
    eastErrorM = 0;
    northErrorM = 0;
    movedEastM = 0;
    movedNorthM = 0;
    pathM = 0;
    elapsedS = 0;
  }

  void reset() {
    beginWindow();
    failedWindows = 0;
    impossibleWindows = 0;
    driftingWindows = 0;
    lastEastMps = Double.NaN;
  }

  /** Returns whether the positions steadily depart from the reported velocity, however slowly. */
  boolean isDrifting() {
    return driftingWindows == DRIFTING_WINDOWS_NEEDED;
  }

  /** Returns whether the last window failed. */
  boolean isSuspect() {
    return failedWindows > 0;
  }

  /**
   * Returns whether the reported and the derived speed have long been far apart. A wrong direction
   * does not count, because receivers repeat an old velocity when they miss the new one.
   */
  boolean isImpossible() {
    return impossibleWindows == IMPOSSIBLE_WINDOWS_NEEDED;
  }

  /** Returns whether the derived velocity is more credible than the reported one. */
  boolean hasFailed() {
    return failedWindows >= FAILED_WINDOWS_NEEDED;
  }
}
