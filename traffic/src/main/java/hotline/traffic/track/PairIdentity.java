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
  private static final double RELATIVE_SPEED_MAX_MPS = 15;

  /** The relative speed that is accepted as a share of the speed. It allows for 20° of track. */
  private static final double RELATIVE_SPEED_MAX_SHARE = 0.35;

  /** The time over which a velocity is derived from scattered positions. */
  private static final double VELOCITY_BASELINE_S = 10;

  /** Widens the limits for tracks that are already one, because a source lags in a turn. */
  private static final double KNOWN_PAIR_FACTOR = 2;

  /** How long the velocity of a new track may take to settle. */
  private static final long SETTLING_US = 22_000_000;

  /** How long tracks with one address must agree to become one again. */
  private static final long AGREEMENT_US = 5_000_000;

  private enum State {
    NEW,
    /** The first comparisons were inconclusive, and the velocities must decide. */
    SETTLING,
    /** The positions have always matched, and a velocity is still unknown. */
    PROVISIONAL,
    SAME,
    DISTINCT
  }

  private final long mismatchToleratedUs;
  private State state = State.NEW;
  private boolean wasSame;

  /** Whether a track began without a velocity, as in multilateration, whose outliers are common. */
  private boolean isWithoutVelocity;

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
      isWithoutVelocity = !one.hasVelocity() || !other.hasVelocity();
    }
    lastUs = nowUs;
    State next =
        switch (state) {
          case NEW, SETTLING ->
              sharesAddress && positionsMatch(one, other, datumMarginFt, KNOWN_PAIR_FACTOR)
                  ? State.SAME
                  : judgeNewPair(nowUs, one, other, datumMarginFt);
          case PROVISIONAL, SAME -> judgeKnownPair(nowUs, one, other, datumMarginFt);
          case DISTINCT -> judgeDistinctPair(nowUs, one, other, datumMarginFt, sharesAddress);
        };
    if (next != state) {
      supportedUs = nowUs;
    }
    state = next;
    boolean isSame = state == State.SAME || state == State.PROVISIONAL;
    wasSame |= isSame;
    return isSame;
  }

  private State judgeNewPair(long nowUs, Kinematics one, Kinematics other, long datumMarginFt) {
    if (nowUs - firstUs > SETTLING_US) {
      return State.DISTINCT;
    }
    if (!positionsMatch(one, other, datumMarginFt, 1)) {
      return isWithoutVelocity ? State.SETTLING : State.DISTINCT;
    }
    if (one.hasVelocity() && other.hasVelocity()) {
      return velocitiesDiffer(one, other, 1) ? State.SETTLING : State.SAME;
    }
    return state == State.SETTLING || Double.isNaN(one.anyHeightFt() + other.anyHeightFt())
        ? State.SETTLING
        : State.PROVISIONAL;
  }

  private State judgeKnownPair(long nowUs, Kinematics one, Kinematics other, long datumMarginFt) {
    if (!positionsMatch(one, other, datumMarginFt, KNOWN_PAIR_FACTOR)) {
      return nowUs - supportedUs > mismatchToleratedUs ? State.DISTINCT : state;
    }
    supportedUs = nowUs;
    if (state == State.PROVISIONAL && one.hasVelocity() && other.hasVelocity()) {
      return velocitiesDiffer(one, other, KNOWN_PAIR_FACTOR) ? State.SETTLING : State.SAME;
    }
    return state;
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

  /** Makes the next comparison decide afresh, because one of the tracks has jumped or returned. */
  void restart() {
    state = State.NEW;
  }

  /** Returns whether the tracks are, or have ever been, one aircraft. */
  boolean wasSame() {
    return wasSame;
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
        Math.max(RELATIVE_SPEED_MAX_MPS, RELATIVE_SPEED_MAX_SHARE * speedMps)
            + (one.scatterM() + other.scatterM()) / VELOCITY_BASELINE_S;
    return one.relativeSpeedMps(other) > factor * limitMps;
  }
}
