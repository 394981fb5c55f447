package hotline.bench.outcome;

import java.util.List;

/**
 * What the study assumes about flights, sensors and people. The nodes use the default terms and
 * settings, and know no terrain. No controller separates the parties, and no aircraft has TCAS.
 * Each room knows all its aircraft from its standing list, even if their flights are undeclared.
 *
 * @param declaredShare the share of each party's flights that it declares
 * @param delayMaxMinutes a take-off is late by a whole number of minutes up to this one, and by up
 *     to half a minute more or less
 * @param toPilotS the time from a phrase on the screen to the start of the manoeuvre
 * @param followedShare the share of aircraft whose officer passes advice on and whose pilot flies
 *     it, and likewise for the offer for a late flight and for a move in flight
 * @param soundsAll whether the nodes are set to sound for every alert
 */
record Premises(
    String name,
    double declaredShare,
    int delayMaxMinutes,
    int toPilotS,
    double followedShare,
    boolean soundsAll) {
  Premises(
      String name, double declaredShare, int delayMaxMinutes, int toPilotS, double followedShare) {
    this(name, declaredShare, delayMaxMinutes, toPilotS, followedShare, false);
  }

  static final Premises BASE = new Premises("base case", 0.9, 10, 60, 0.9);

  /** The cases that differ from the base case in one value, and the remedy for a slow chain. */
  static final List<Premises> VARIATIONS =
      List.of(
          new Premises("70 % declared", 0.7, 10, 60, 0.9),
          new Premises("100 % declared", 1, 10, 60, 0.9),
          new Premises("no delay", 0.9, 0, 60, 0.9),
          new Premises("delays up to 20 min", 0.9, 20, 60, 0.9),
          new Premises("35 s to the pilot", 0.9, 10, 35, 0.9),
          new Premises("90 s to the pilot", 0.9, 10, 90, 0.9),
          new Premises("90 s to the pilot, and every alert sounds", 0.9, 10, 90, 0.9, true),
          // Pilots follow this share of TCAS advisories to climb or descend (Aerospace 10(11),
          // 952).
          new Premises("62 % followed", 0.9, 10, 60, 0.62));

  /** The time that an officer needs to shift a late flight, and again for each round of moves. */
  static final int AMENDING_S = 30;

  /**
   * The number of each party's flights. They are drawn so that they keep the minima among
   * themselves.
   */
  static final int FLIGHTS_PER_HOUR = 10;

  /** Below this pressure altitude, a recorded flight belongs to an airfield and is not flown. */
  static final int LOWEST_FT = 2_000;

  /** A pass counts only after both flights have lasted this long, as recordings begin in flight. */
  static final int RUN_UP_S = 180;

  // A flight is declared with one speed, and with at most this many points, each at a whole level.
  static final int PLAN_POINTS_MAX = 5;
  static final int PLAN_LEVEL_STEP_FT = 1_000;
  static final int PLAN_SPEED_STEP_KNOTS = 10;

  // Each party's own feed shows all aircraft with their addresses, so no position is shared. A
  // feed has a constant error for each aircraft, and a further one in each report. The errors are
  // standard deviations.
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
