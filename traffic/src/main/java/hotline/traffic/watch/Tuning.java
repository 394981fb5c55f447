package hotline.traffic.watch;

/**
 * The numbers of {@link WayPredictor}, found by search on the even hours of the Swiss day
 * (docs/traffic.md), laid over each other with several shifts in time.
 *
 * <p>Changes that were tried there and are not used, with the percentages of losses foreseen and of
 * nuisance alerts:
 *
 * <pre>
 *                                                    declared ways   motion alone
 * none: alert from a chance of 0.35                  99.8  16.2      90.6  18.6
 * from 0.45                                          99.0  13.0      89.2  17.1
 * from 0.6                                           90.0   9.9      87.2  14.6
 * look 65 s ahead, not 75 s                          99.6  14.6      88.8  16.9
 * another party's declaration may silence an alert   99.8  11.9
 * learn where earlier flights turned or levelled     99.8  16.0      90.2  18.5
 * </pre>
 *
 * <p>What an aircraft did between a nuisance alert and its predicted loss, or in the minute before
 * a loss that was alerted late:
 *
 * <pre>
 *                      nuisance, motion   nuisance, declared   late, motion
 * left the recording   24                 25
 * left its level       12                 20                   36
 * levelled off         47                 27
 * turned               26                 21                    9
 * none of these        26                 22                    2
 * </pre>
 */
final class Tuning {
  /** An alert is raised from this share of the weight of all ways. */
  static final double RAISE = 0.35;

  /** An alert that stands is held from this share. */
  static final double HOLD = 0.2;

  /**
   * The weight of a declared way that the aircraft has kept so far. It is about half, so that
   * neither word nor motion silences the other.
   */
  static final double KEEPS_DECLARED = 0.56;

  /** From this rate of turn on an aircraft may go on turning. */
  static final double TURNING_DEGREES_PER_S = 0.19;

  /** How long it turns on in the second way. */
  static final double SHORT_TURN_S = 16.5;

  /** How long in the third. */
  static final double LONG_TURN_S = 30;

  /** The weight of ending the turn at once. */
  static final double STOP_WEIGHT = 0.2;

  /** The weight of the short turn; the long one has the rest. */
  static final double SHORT_WEIGHT = 0.35;

  /** An aircraft has passed a level when it is so far beyond it. */
  static final double PASSED_FT = 60;

  /** Log-odds of levelling off at a level, at 1,000 ft/min. */
  static final double LEVEL_ODDS = -0.3;

  /** The log-odds that climbing adds, and descending takes off. */
  static final double CLIMB_ODDS = 0.75;

  /** The log-odds that are added between aircraft of one party. */
  static final double PARTY_ODDS = 2;

  /** The log-odds that another 1,000 ft/min takes off. */
  static final double RATE_ODDS = 1.1;

  /**
   * Added at an even number of thousands from the last level, taken off at an odd one: the levels
   * of one direction are 2,000 ft apart.
   */
  static final double EVEN_ODDS = 0.3;

  /** Added at a level that its direction uses ({@link LevelUsage}), taken off at the others. */
  static final double USAGE_ODDS = 1.2;

  /** From this reported rate on a level aircraft is leaving its level. */
  static final double LEAVES_FPM = 300;

  /** The rate that an aircraft reaches soon after leaving its level. */
  static final double USUAL_FPM = 1200;

  /** Within so much of the level that it leaves, the rate still grows. */
  static final double LEAVING_FT = 50;

  /** Standard deviation of the horizontal distance now. */
  static final double SPREAD_M = 60;

  /** The spread that each second ahead adds. */
  static final double SPREAD_MPS = 5;

  /** Standard deviation of the difference in height. */
  static final double SPREAD_FT = 25;

  /** The share of a climb or descent under way that is added. */
  static final double SPREAD_OF_CLIMB = 0.08;

  private Tuning() {}
}
