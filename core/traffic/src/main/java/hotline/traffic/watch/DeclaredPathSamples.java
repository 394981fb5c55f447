package hotline.traffic.watch;

/**
 * An aircraft's future path according to its declaration, sampled every {@link
 * DeclaredWay#SAMPLE_INTERVAL_S} seconds from now.
 *
 * @param eastM the eastward offsets from its present position
 * @param northM the northward offsets from its present position
 * @param heightFt the pressure altitudes
 * @param isOwnDeclaration whether this party declared the path
 * @param mismatchM the aircraft's distance from the path, plus one metre for each second that it is
 *     early or late
 * @param declaredSampleCount the number of samples before the path ends; later ones extrapolate its
 *     last leg
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared with equals.
record DeclaredPathSamples(
    double[] eastM,
    double[] northM,
    double[] heightFt,
    boolean isOwnDeclaration,
    double mismatchM,
    int declaredSampleCount) {
  /**
   * Returns whether this path may override an uncertain prediction. It must be this party's own,
   * and must cover the whole look-ahead.
   */
  boolean canOverridePrediction() {
    return isOwnDeclaration && declaredSampleCount == DeclaredWay.SAMPLE_COUNT;
  }

  /** Returns this path, marked as declared by this party or by another. */
  DeclaredPathSamples withOwnDeclaration(boolean isOwn) {
    return isOwnDeclaration == isOwn
        ? this
        : new DeclaredPathSamples(eastM, northM, heightFt, isOwn, mismatchM, declaredSampleCount);
  }

  /** Returns whether this path deviates from straight flight at the given velocity. */
  boolean deviatesFromStraightFlight(double eastMps, double northMps) {
    for (int step = 0; step < eastM.length; step++) {
      double seconds = (double) step * DeclaredWay.SAMPLE_INTERVAL_S;
      if (Math.hypot(eastM[step] - eastMps * seconds, northM[step] - northMps * seconds)
          > AircraftSnapshot.STRAIGHT_PATH_TOLERANCE_M) {
        return true;
      }
    }
    return false;
  }

  /** Returns the maximum deviation of this path's height from {@code feet}. */
  double maxDeviationFt(double feet) {
    double max = 0;
    for (double each : heightFt) {
      max = Math.max(max, Math.abs(each - feet));
    }
    return max;
  }
}
