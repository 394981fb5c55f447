package hotline.traffic.watch;

import hotline.airspace.Minima;
import hotline.traffic.separation.RelativeMotion;

/**
 * The definition of a threat: the course leads within two distances in a given time.
 *
 * @param clearM the horizontal miss from which the threat is clearly absent
 * @param clearFt the vertical miss from which it is clearly absent
 * @param closureMps the horizontal closure rate that the threat requires; 0 if it requires none
 * @param closureFps the vertical closure rate that is sufficient instead
 */
record ThreatLimits(
    double metres,
    double feet,
    double seconds,
    double clearM,
    double clearFt,
    double closureMps,
    double closureFps) {
  /** How far ahead a collision course with this party's aircraft is a threat. */
  static final int OWN_HORIZON_S = 120;

  private static final int HORIZON_S = 75;
  private static final double NM = 1852;

  /** The largest distances at which any threat begins. */
  static final Minima LARGEST = new Minima(2_778_000, 800);

  static ThreatLimits of(Course.Threat threat, boolean involvesOwn) {
    int courseS = involvesOwn ? OWN_HORIZON_S : HORIZON_S;
    return switch (threat) {
      case CLOSE_PASS -> new ThreatLimits(1.5 * NM, 800, HORIZON_S, 1.8 * NM, 900, 0, 0);
      case COLLISION_COURSE -> new ThreatLimits(NM, 500, courseS, 1.5 * NM, 700, 0, 0);
      case FAST_COLLISION_COURSE -> new ThreatLimits(NM, 500, courseS, 1.5 * NM, 700, 26, 25);
      case IMMINENT_COLLISION -> new ThreatLimits(0.15 * NM, 300, 30, 0.3 * NM, 400, 0, 0);
      case FAST_IMMINENT_COLLISION -> new ThreatLimits(0.15 * NM, 300, 30, 0.3 * NM, 400, 10, 10);
      case FORMATION_COLLISION -> new ThreatLimits(152, 200, 30, 0.3 * NM, 400, 26, 50);
    };
  }

  /**
   * Returns whether two aircraft close fast enough for this threat, horizontally or vertically.
   *
   * @param factor multiplies both required rates; a value below 1 provides hysteresis
   */
  boolean isClosing(RelativeMotion motion, double factor) {
    return closureMps == 0
        || motion.horizontalM(0) - motion.horizontalM(1) > factor * closureMps
        || motion.vertical(0) - motion.vertical(1) > factor * closureFps;
  }
}
