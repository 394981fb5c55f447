package hotline.bench.outcome;

/**
 * What the study assumes about flights, sensors and people. The nodes use the default terms and
 * settings, and know no terrain. No controller separates the parties, and no aircraft has TCAS.
 * Each room knows all its aircraft from its standing list, even if their flights are undeclared.
 *
 * @param toPilotS the time from a phrase on the screen to the start of the manoeuvre
 * @param followedShare the share of aircraft whose officer passes advice on and whose pilot flies
 *     it
 */
record Premises(int toPilotS, double followedShare) {
  static final Premises BASE = new Premises(60, 0.9);

  /** The share of each party's flights that it declares. */
  static final double DECLARED_SHARE = 0.9;

  /** The share of the flights whose officer accepts the node's answers during the day. */
  static final double ACCEPTED_SHARE = 0.9;

  /**
   * A flight is ready late by a whole number of minutes up to this one. It takes off up to half a
   * minute before or after the time that its officer knows.
   */
  static final int DELAY_MAX_MINUTES = 10;

  /** In one arm, a flight then gains or loses up to this many minutes, which nobody notices. */
  static final int DRIFT_MAX_MINUTES = 2;

  /** No move lifts a flight above this level. */
  static final int CEILING_FT = 41_000;

  /** The time that an officer needs to shift a late flight, and again for each round of moves. */
  static final int AMENDING_S = 30;

  /** The hourly number of flights of each party, which spaces them so that they do not conflict. */
  static final int FLIGHTS_PER_HOUR = 10;

  /** Below this pressure altitude, a recorded flight belongs to an airfield and is not flown. */
  static final int LOWEST_FT = 2_000;

  /** A flight that begins or ends below this level is a departure or an approach. */
  static final int TERMINAL_FT = 10_000;

  /** A pass counts only after both flights have lasted this long, as recordings begin in flight. */
  static final int RUN_UP_S = 180;

  // A flight is declared as a sortie with at most this many points. Each leg has a whole level and
  // a rounded speed, and the slowest rate of climb and descent is the product's default.
  static final int PLAN_POINTS_MAX = 5;
  static final int PLAN_LEVEL_STEP_FT = 1_000;
  static final int PLAN_SPEED_STEP_KNOTS = 10;
  static final int PLAN_FEET_PER_MINUTE = 1_000;

  /** The time between two shared positions of an aircraft. */
  static final int SHARING_INTERVAL_S = 4;

  // A feed shows aircraft with their addresses. It has a constant error for each aircraft, and a
  // further one in each report. The errors are standard deviations.
  static final int REPORT_INTERVAL_S = 2;
  static final double POSITION_BIAS_M = 90;
  static final double POSITION_NOISE_M = 15;
  static final double HEIGHT_BIAS_FT = 40;
  static final int HEIGHT_STEP_FT = 25;

  // A pilot flies the words of the phrase at these rates, and holds the new track or level.
  static final double TURN_DEGREES_PER_S = 2;
  static final double BANK_MAX_DEGREES = 25;
  static final double CLIMB_FT_PER_S = 1_500 / 60.0;
}
