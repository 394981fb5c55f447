package hotline.traffic.track;

/**
 * Decides whether two tracks from different sources show the same aircraft, from the history of the
 * pair.
 *
 * <p>The tracks are one aircraft if they have matched since they were first compared, or if they
 * share an address and agree again. Without a common address, tracks that have once differed remain
 * distinct however close they come. This class is not thread-safe.
 */
final class PairIdentity {
  private static final double DISTANCE_MAX_M = 926;

  /** By how much the times of two sources may differ unnoticed. */
  private static final double TIMING_ERROR_S = 2;

  private static final double HEIGHT_DIFFERENCE_MAX_FT = 300;
  private static final double HEIGHT_LAG_S = 5;

  /** The usual age of a position that is compared. */
  private static final double EXTRAPOLATION_S = 5;

  private static final double RELATIVE_SPEED_MAX_MPS = 15;

  /** The relative speed that is accepted as a share of the speed. It allows for 20° of track. */
  private static final double RELATIVE_SPEED_MAX_SHARE = 0.35;

  /** The time over which a velocity is derived from scattered positions. */
  private static final double VELOCITY_BASELINE_S = 10;

  /** Widens the limits for tracks that are already one, because a source lags in a turn. */
  private static final double KNOWN_PAIR_FACTOR = 2;

  /** How long the velocity of a new track may take to settle. */
  private static final long SETTLING_US = 22_000_000;

  /** A run of outliers is assumed to be shorter than this. */
  private static final long OUTLIERS_MAX_US = 8_000_000;

  /** The relative speed that scattered positions can feign while a pair settles. */
  private static final double SCATTER_SPEED_MPS = 20;

  /** How long tracks with one address must agree to become one again. */
  private static final long AGREEMENT_US = 5_000_000;

  private enum State {
    NEW,
    /** The first comparisons were inconclusive, and the velocities must decide. */
    SETTLING,
    /** The positions have mostly matched, and a velocity is still unknown or unreliable. */
    PROVISIONAL,
    SAME,
    DISTINCT
  }

  private final long mismatchToleratedUs;
  private State state = State.NEW;
  private boolean wasSame;
  private boolean wasConfirmed;

  /** Whether a track began without a velocity, as in multilateration, whose outliers are common. */
  private boolean isWithoutVelocity;

  /**
   * The distance up to which the tracks have kept together: the most by which they could have
   * parted at an accepted relative speed since any comparison, less their distance at that
   * comparison.
   */
  private double keptTogetherM;

  /** For how long the positions of a new pair have matched. */
  private long matchedUs;

  private double lastDistanceM;
  private long firstUs;
  private long lastUs;

  /** The last time at which a comparison supported the present state. */
  private long supportedUs;

  /** Creates a pair that, once it is one aircraft, may differ for the given time. */
  PairIdentity(long mismatchToleratedUs) {
    this.mismatchToleratedUs = mismatchToleratedUs;
  }

  /** Compares the states of the tracks at one time, and returns whether they are one aircraft. */
  boolean update(
      long nowUs, Kinematics one, Kinematics other, long datumMarginFt, boolean sharesAddress) {
    if (state == State.NEW) {
      firstUs = nowUs;
      lastUs = nowUs;
      isWithoutVelocity = !one.hasVelocity() || !other.hasVelocity();
      keptTogetherM = Double.NEGATIVE_INFINITY;
      matchedUs = 0;
    }
    State next =
        switch (state) {
          case NEW, SETTLING, PROVISIONAL ->
              sharesAddress && positionsMatch(one, other, datumMarginFt, KNOWN_PAIR_FACTOR)
                  ? State.SAME
                  : judgeNewPair(nowUs, one, other, datumMarginFt);
          case SAME -> judgeKnownPair(nowUs, one, other, datumMarginFt);
          case DISTINCT -> judgeDistinctPair(nowUs, one, other, datumMarginFt, sharesAddress);
        };
    lastDistanceM = next == State.SETTLING ? one.distanceM(other) : 0;
    lastUs = nowUs;
    if (next != state) {
      supportedUs = nowUs;
    }
    state = next;
    boolean isSame = state == State.SAME || state == State.PROVISIONAL;
    wasSame |= isSame;
    wasConfirmed |= state == State.SAME;
    return isSame;
  }

  private State judgeNewPair(long nowUs, Kinematics one, Kinematics other, long datumMarginFt) {
    if (nowUs - firstUs > SETTLING_US) {
      return State.DISTINCT;
    }
    boolean hasKeptTogether = updateKeptTogether(nowUs, one, other);
    boolean matches = positionsMatch(one, other, datumMarginFt, 1);
    if (!matches && !isWithoutVelocity && !mayHaveFalseVelocity(one, other, datumMarginFt)) {
      return State.DISTINCT;
    }
    // An outlier can match by chance, so the positions must have matched for most of the time.
    matchedUs += matches ? nowUs - lastUs : 0;
    boolean hasMostlyMatched = 2 * matchedUs >= nowUs - firstUs;
    if (!matches || !hasMostlyMatched) {
      return state == State.PROVISIONAL && hasMostlyMatched ? state : State.SETTLING;
    }
    boolean hasVelocities = one.hasVelocity() && other.hasVelocity();
    if ((hasKeptTogether || (hasVelocities && !velocitiesDiffer(one, other, 1)))
        && (!isWithoutVelocity || matchedUs >= OUTLIERS_MAX_US)) {
      return State.SAME;
    }
    return !isWithoutVelocity
            || velocitiesDiffer(one, other, KNOWN_PAIR_FACTOR)
            || Double.isNaN(one.anyHeightFt() + other.anyHeightFt())
        ? State.SETTLING
        : State.PROVISIONAL;
  }

  /**
   * Returns whether the distances alone prove that the velocities match. The velocities themselves
   * can differ for a long time, because an outlier spoils a derived one and a tracker lags in a
   * turn.
   */
  private boolean updateKeptTogether(long nowUs, Kinematics one, Kinematics other) {
    double speedMps =
        one.hasVelocity() && other.hasVelocity()
            ? Math.min(one.speedMps(), other.speedMps())
            : Math.max(one.speedMps(), other.speedMps());
    double limitMps = relativeSpeedLimitMps(speedMps) + (isWithoutVelocity ? SCATTER_SPEED_MPS : 0);
    double limitM = keptTogetherM + limitMps * (nowUs - lastUs) / 1e6;
    double distanceM = one.distanceM(other);
    keptTogetherM = Math.max(limitM, -distanceM);
    return distanceM < limitM;
  }

  /** Returns whether an extrapolation with a false velocity can explain the distance. */
  private static boolean mayHaveFalseVelocity(Kinematics one, Kinematics other, long marginFt) {
    return velocitiesDiffer(one, other, KNOWN_PAIR_FACTOR)
        && positionsMatch(
            one.widenedBy(one.relativeSpeedMps(other) * EXTRAPOLATION_S), other, marginFt, 1);
  }

  private State judgeKnownPair(long nowUs, Kinematics one, Kinematics other, long datumMarginFt) {
    if (!positionsMatch(one, other, datumMarginFt, KNOWN_PAIR_FACTOR)) {
      return nowUs - supportedUs > mismatchToleratedUs ? State.DISTINCT : State.SAME;
    }
    supportedUs = nowUs;
    return State.SAME;
  }

  private State judgeDistinctPair(
      long nowUs, Kinematics one, Kinematics other, long datumMarginFt, boolean sharesAddress) {
    if (sharesAddress
        && positionsMatch(one, other, datumMarginFt, 1)
        && !velocitiesDiffer(one, other, 1)) {
      return nowUs - supportedUs >= AGREEMENT_US ? State.SAME : State.DISTINCT;
    }
    supportedUs = nowUs;
    return State.DISTINCT;
  }

  /**
   * Restarts an undecided comparison if one track has leapt onto the other. No aircraft closes in
   * so fast, so the earlier positions were outliers.
   */
  void restartAfterOutliers(long nowUs, Kinematics one, Kinematics other) {
    double distanceM = one.distanceM(other);
    if (nowUs - lastUs <= TIMING_ERROR_S * 1e6
        && distanceM <= DISTANCE_MAX_M
        && lastDistanceM - distanceM > toleranceM(one, other)) {
      restart();
    }
  }

  /** Decides that the tracks are two aircraft, unless they have ever been one. */
  void refuteIfNew() {
    state = wasSame ? state : State.DISTINCT;
  }

  /** Makes the next comparison decide afresh, because one of the tracks has jumped or returned. */
  void restart() {
    state = State.NEW;
  }

  /** Returns whether the tracks are, or have ever been, one aircraft. */
  boolean wasSame() {
    return wasSame;
  }

  /**
   * Returns whether the tracks have been taken for one aircraft, but only provisionally. A pair
   * that is no longer compared does not count, because a third source has then decided the
   * question.
   */
  boolean isUnconfirmed(long nowUs) {
    return wasSame && !wasConfirmed && nowUs - lastUs <= OUTLIERS_MAX_US;
  }

  long lastComparedUs() {
    return lastUs;
  }

  /** Returns the distance up to which two new tracks match. */
  static double toleranceM(Kinematics one, Kinematics other) {
    return DISTANCE_MAX_M
        + TIMING_ERROR_S * Math.max(one.speedMps(), other.speedMps())
        + one.scatterM()
        + other.scatterM();
  }

  private static boolean positionsMatch(
      Kinematics one, Kinematics other, long marginFt, double factor) {
    return !heightsDiffer(one, other, marginFt, factor)
        && one.distanceM(other) <= factor * toleranceM(one, other);
  }

  /** Returns whether both heights are known and differ. */
  static boolean heightsDiffer(Kinematics one, Kinematics other, long marginFt, double factor) {
    double lagFt = HEIGHT_LAG_S * Math.max(Math.abs(one.climbFps()), Math.abs(other.climbFps()));
    return one.heightDifferenceFt(other, marginFt) > factor * (HEIGHT_DIFFERENCE_MAX_FT + lagFt);
  }

  /** Returns whether both velocities are known and differ. */
  static boolean velocitiesDiffer(Kinematics one, Kinematics other, double factor) {
    double speedMps = Math.max(one.speedMps(), other.speedMps());
    double limitMps =
        relativeSpeedLimitMps(speedMps) + (one.scatterM() + other.scatterM()) / VELOCITY_BASELINE_S;
    return one.relativeSpeedMps(other) > factor * limitMps;
  }

  /** Returns by how much two exact velocities of one aircraft at the given speed may differ. */
  static double relativeSpeedLimitMps(double speedMps) {
    return Math.max(RELATIVE_SPEED_MAX_MPS, RELATIVE_SPEED_MAX_SHARE * speedMps);
  }
}
