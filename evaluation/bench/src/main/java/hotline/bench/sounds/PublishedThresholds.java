package hotline.bench.sounds;

import hotline.traffic.separation.RelativeMotion;
import hotline.traffic.separation.RelativeState;
import hotline.traffic.separation.WellClear;
import java.util.List;

/**
 * The alerting thresholds of other systems, applied to the states that Hotline's tracker yields.
 * The values equal those of NASA's DAIDALUS, in its class {@code TCASTable} and in the alerter
 * {@code DWC_Phase_I} of its configuration {@code DO_365B_no_SUM.conf}.
 */
enum PublishedThresholds {
  /**
   * A traffic advisory of TCAS II version 7.1, as in table 2 of the FAA's introduction to it. The
   * pressure altitude stands in for the height above ground, and nothing is inhibited near the
   * ground.
   */
  TCAS_TA,
  /** The corrective alert of DO-365 en route: a loss of well clear within 55 s. */
  DO_365;

  private record Sensitivity(int belowFt, int tauS, double rangeNm, int verticalFt) {}

  private static final List<Sensitivity> LEVELS =
      List.of(
          new Sensitivity(1_000, 20, 0.30, 850),
          new Sensitivity(2_350, 25, 0.33, 850),
          new Sensitivity(5_000, 30, 0.48, 850),
          new Sensitivity(10_000, 40, 0.75, 850),
          new Sensitivity(20_000, 45, 1.0, 850),
          new Sensitivity(42_000, 48, 1.3, 850),
          new Sensitivity(Integer.MAX_VALUE, 48, 1.3, 1_200));

  boolean alerts(RelativeMotion motion, double ownFt) {
    if (this == DO_365) {
      var state =
          new RelativeState(
              motion.xM(),
              motion.yM(),
              motion.above() * 0.3048,
              motion.vxM(),
              motion.vyM(),
              motion.climb() * 0.3048);
      return WellClear.DO_365.within(state, 55).isPresent();
    }
    Sensitivity level =
        LEVELS.stream().filter(each -> ownFt < each.belowFt).findFirst().orElseThrow();
    double excess = Math.pow(motion.horizontalM(0), 2) - Math.pow(level.rangeNm * 1852, 2);
    double closing = -(motion.xM() * motion.vxM() + motion.yM() * motion.vyM());
    double levelInS = -motion.above() / motion.climb();
    return excess <= level.tauS * Math.max(0, closing)
        && (motion.vertical(0) <= level.verticalFt || (levelInS >= 0 && levelInS <= level.tauS));
  }
}
