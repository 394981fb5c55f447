package hotline.traffic.watch;

import hotline.airspace.Minima;
import hotline.traffic.separation.RelativeMotion;

/**
 * The definition of a threat: the course leads within two distances in a given time.
 *
 * @param miss the distances within which the course must lead
 * @param horizonS how soon it must do so, in seconds
 * @param clear the distances from which the threat is clearly absent
 * @param closure how fast the aircraft must be closing
 */
record ThreatLimits(Miss miss, double horizonS, Miss clear, Closure closure) {
  /** The horizontal and the vertical distance at which two aircraft pass. */
  record Miss(double metres, double feet) {}

  /** The horizontal and the vertical rate of closure, of which either is sufficient. */
  record Closure(double metresPerS, double feetPerS) {}

  /** How far ahead a collision course with this party's aircraft is a threat. */
  static final int OWN_HORIZON_S = 120;

  private static final int HORIZON_S = 75;
  private static final int SHORT_HORIZON_S = 30;
  private static final double NM = 1852;

  private static final Miss PASS = new Miss(1.5 * NM, 800);
  private static final Miss CLEAR_OF_PASS = new Miss(1.8 * NM, 900);
  private static final Miss COLLISION = new Miss(NM, 500);
  private static final Miss CLEAR_OF_COLLISION = new Miss(1.5 * NM, 700);
  private static final Miss IMPACT = new Miss(0.15 * NM, 300);
  private static final Miss IMPACT_IN_FORMATION = new Miss(152, 200);
  private static final Miss CLEAR_OF_IMPACT = new Miss(0.3 * NM, 400);

  private static final Closure ANY_CLOSURE = new Closure(0, 0);

  /** A closure that is faster than drift: about 20 kt or 600 ft/min. */
  private static final Closure ABOVE_DRIFT = new Closure(10, 10);

  /** A closure that is faster than station keeping: about 50 kt or 1,500 ft/min. */
  private static final Closure ABOVE_STATION_KEEPING = new Closure(26, 25);

  /** A closure that is faster than joining a formation: about 50 kt or 3,000 ft/min. */
  private static final Closure ABOVE_JOINING = new Closure(26, 50);

  /** The largest distances at which any threat begins. */
  static final Minima LARGEST = new Minima(2_778_000, 800);

  static ThreatLimits of(Course.Threat threat, boolean involvesOwn) {
    int courseS = involvesOwn ? OWN_HORIZON_S : HORIZON_S;
    return switch (threat) {
      case CLOSE_PASS -> new ThreatLimits(PASS, HORIZON_S, CLEAR_OF_PASS, ANY_CLOSURE);
      case COLLISION_COURSE ->
          new ThreatLimits(COLLISION, courseS, CLEAR_OF_COLLISION, ANY_CLOSURE);
      case FAST_COLLISION_COURSE ->
          new ThreatLimits(COLLISION, courseS, CLEAR_OF_COLLISION, ABOVE_STATION_KEEPING);
      case IMMINENT_COLLISION ->
          new ThreatLimits(IMPACT, SHORT_HORIZON_S, CLEAR_OF_IMPACT, ANY_CLOSURE);
      case FAST_IMMINENT_COLLISION ->
          new ThreatLimits(IMPACT, SHORT_HORIZON_S, CLEAR_OF_IMPACT, ABOVE_DRIFT);
      case FORMATION_COLLISION ->
          new ThreatLimits(IMPACT_IN_FORMATION, SHORT_HORIZON_S, CLEAR_OF_IMPACT, ABOVE_JOINING);
    };
  }

  /**
   * Returns whether two aircraft close fast enough for this threat, horizontally or vertically.
   *
   * @param factor multiplies both required rates; a value below 1 provides hysteresis
   */
  boolean isClosing(RelativeMotion motion, double factor) {
    return closure.metresPerS() == 0
        || motion.horizontalM(0) - motion.horizontalM(1) > factor * closure.metresPerS()
        || motion.vertical(0) - motion.vertical(1) > factor * closure.feetPerS();
  }
}
