package hotline.traffic.watch;

/**
 * The parameters of {@link ProbabilisticPredictor}. They were found by a search on the even hours
 * of the Swiss day (docs/reference/accuracy.md), superimposed with several time shifts.
 *
 * <p>The following alternatives were evaluated on that data and rejected. Each pair of figures is
 * the percentage of losses foreseen and the percentage of nuisance alerts:
 *
 * <pre>
 *                                                    declared paths  motion alone
 * none: alert from a probability of 0.35             99.8  16.2      90.6  18.6
 * from 0.45                                          99.0  13.0      89.2  17.1
 * from 0.6                                           90.0   9.9      87.2  14.6
 * look 65 s ahead, not 75 s                          99.6  14.6      88.8  16.9
 * another party's declaration may silence an alert   99.8  11.9
 * learn where earlier flights turned or levelled     99.8  16.0      90.2  18.5
 * </pre>
 *
 * <p>The next table shows what an aircraft did between a nuisance alert and its predicted loss, or
 * in the minute before a loss that was alerted late:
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
final class PredictorParameters {
  /** The probability of a loss at which an alert is raised. */
  static final double RAISE_ALERT_PROBABILITY = 0.35;

  /** The probability of a loss down to which an active alert is maintained. */
  static final double MAINTAIN_ALERT_PROBABILITY = 0.2;

  /**
   * The weight of a declared path that the aircraft has followed so far. It is about one half, so
   * that neither the declaration nor the observed motion overrides the other.
   */
  static final double DECLARED_PATH_WEIGHT = 0.56;

  /** The minimum rate of turn at which an aircraft is considered to be turning. */
  static final double TURN_THRESHOLD_DEGREES_PER_S = 0.19;

  /** How long the turn continues in the short-turn hypothesis. */
  static final double SHORT_TURN_S = 16.5;

  /** How long the turn continues in the long-turn hypothesis. */
  static final double LONG_TURN_S = 30;

  /** The weight of the hypothesis that a turning aircraft rolls out immediately. */
  static final double ROLL_OUT_WEIGHT = 0.2;

  /** The weight of the short-turn hypothesis. The long-turn hypothesis has the remaining weight. */
  static final double SHORT_TURN_WEIGHT = 0.35;

  /** An aircraft has passed a level once it is this far beyond it. */
  static final double LEVEL_PASSED_MARGIN_FT = 60;

  /**
   * The log-odds that an aircraft with a vertical rate of 1,000 ft/min levels off at a given level.
   */
  static final double LEVEL_OFF_BASE_LOG_ODDS = -0.3;

  /**
   * The amount that is added to the log-odds of a level-off for a climb, and subtracted for a
   * descent.
   */
  static final double LEVEL_OFF_CLIMB_LOG_ODDS = 0.75;

  /**
   * The amount that is added to the log-odds of a level-off if both aircraft belong to one party.
   */
  static final double LEVEL_OFF_SAME_PARTY_LOG_ODDS = 2;

  /**
   * The amount that is subtracted from the log-odds of a level-off for each additional 1,000
   * ft/min.
   */
  static final double LEVEL_OFF_RATE_LOG_ODDS = 1.1;

  /**
   * The log-odds that are added for a level an even number of thousands of feet from the last one,
   * and subtracted for an odd number. The levels of one direction are 2,000 ft apart.
   */
  static final double LEVEL_OFF_EVEN_STEP_LOG_ODDS = 0.3;

  /**
   * The log-odds that are added for a level that the aircraft's direction uses ({@link
   * CruisingLevelStatistics}), and subtracted for the others.
   */
  static final double LEVEL_OFF_USUAL_LEVEL_LOG_ODDS = 1.2;

  /** The minimum reported rate at which a level aircraft counts as leaving its level. */
  static final double LEVEL_DEPARTURE_MIN_RATE_FPM = 300;

  /** The rate that an aircraft reaches soon after leaving its level. */
  static final double TYPICAL_VERTICAL_RATE_FPM = 1200;

  /**
   * Within this distance of the level that an aircraft is leaving, its vertical rate is assumed to
   * be still increasing.
   */
  static final double LEVEL_DEPARTURE_BAND_FT = 50;

  /** The standard deviation of the present horizontal distance. */
  static final double HORIZONTAL_SIGMA_M = 60;

  /** The growth of the horizontal standard deviation for each second of look-ahead. */
  static final double HORIZONTAL_SIGMA_GROWTH_MPS = 5;

  /** Standard deviation of the difference in height. */
  static final double VERTICAL_SIGMA_FT = 25;

  /**
   * The fraction of the height change in an ongoing climb or descent that is added to the vertical
   * standard deviation.
   */
  static final double VERTICAL_SIGMA_PER_FT_CLIMBED = 0.08;

  private PredictorParameters() {}
}
