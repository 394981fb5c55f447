package hotline.traffic.separation;

import java.util.Optional;

/**
 * The well-clear volume of RTCA DO-365. An aircraft violates it if it is close vertically and,
 * horizontally, is either close or about to be.
 *
 * <p>The horizontal condition holds while the distance r is at most DMOD, or while the aircraft are
 * converging, the modified tau {@code (DMOD² − r²) / (s·v)} is at most TAU, and the miss distance
 * is at most HMD = DMOD. With {@code s·v < 0}, the tau condition is {@code v² t² + (2 s·v + TAU v²)
 * t + s² + TAU (s·v) − DMOD² ≤ 0}; because HMD = DMOD, the horizontal condition holds from then
 * until the distance exceeds DMOD again. The vertical condition is {@code |s_z| ≤ ZTHR}; time to
 * co-altitude is not used (TCOA = 0). Source: C. Muñoz, A. Narkawicz et al., “A Family of
 * Well-Clear Boundary Models for the Integration of UAS in the NAS”, AIAA 2014-2412 (WCV_TAUMOD).
 *
 * @param tauS the modified tau threshold, in seconds
 * @param radiusM DMOD and HMD, in metres
 * @param halfHeightM ZTHR, in metres
 */
public record WellClear(double tauS, double radiusM, double halfHeightM) {
  private static final double METRES_PER_NM = 1852;
  private static final double METRES_PER_FOOT = 0.3048;

  /** The thresholds of DO-365 as used by DAIDALUS: 35 s, 0.66 NM (4,000 ft) and 450 ft. */
  public static final WellClear DO_365 =
      new WellClear(35, 0.66 * METRES_PER_NM, 450 * METRES_PER_FOOT);

  /** Rejects thresholds that are out of range. */
  public WellClear {
    if (!(tauS >= 0 && tauS <= 1e4)) {
      throw new IllegalArgumentException("invalid tau: " + tauS + " s");
    }
    var _ = new Cylinder(radiusM, halfHeightM);
  }

  /**
   * Returns the period in which the volume is violated, limited to the look-ahead.
   *
   * @param lookAheadS the look-ahead in seconds, not negative
   */
  public Optional<Interval> within(RelativeState state, double lookAheadS) {
    return verticalViolation(state)
        .flatMap(band -> horizontalViolation(state).flatMap(band::meet))
        .flatMap(violation ->
            Interval.of(0, CylinderDetection.checkedLookAheadS(lookAheadS))
                .flatMap(violation::meet));
  }

  /**
   * Returns the period of vertical violation. The boundary counts as inside, so level flight
   * exactly ZTHR apart is not well clear.
   */
  private Optional<Interval> verticalViolation(RelativeState state) {
    return state.vzMps() == 0 && Math.abs(state.zM()) == halfHeightM
        ? Optional.of(Interval.ALL_TIME)
        : Interval.whereWithin(state.zM(), state.vzMps(), halfHeightM);
  }

  /**
   * Returns the period of horizontal violation: from when the tau condition holds or DMOD is
   * entered, until DMOD is left.
   */
  private Optional<Interval> horizontalViolation(RelativeState state) {
    RelativeMotion motion = state.toRelativeMotion();
    double square = motion.speedSquared();
    double closing = motion.positionDotVelocity();
    double apart = motion.distanceSquared() - radiusM * radiusM;
    return Interval.whereNegative(square, closing, apart)
        .map(near ->
            Interval.whereNegative(square, closing + tauS * square / 2, apart + tauS * closing)
                .map(soon -> new Interval(Math.min(near.fromS(), soon.fromS()), near.untilS()))
                .orElse(near));
  }
}
