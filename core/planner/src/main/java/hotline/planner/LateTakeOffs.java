package hotline.planner;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The delays that a plan allows for, and the cost of the conflicts that they may bring. A flight
 * that is still on the ground is taken to leave between 0 and 10 whole minutes late, each equally
 * likely and independently of all other flights.
 */
public final class LateTakeOffs {
  public static final int MINUTES_MAX = 10;
  public static final long MINUTE_US = 60_000_000;
  public static final long DELAY_MAX_US = MINUTES_MAX * MINUTE_US;

  /** The bound that {@link #costOf} approaches. */
  static final int COST_MAX = 600;

  private static final int COST_PER_CONFLICT = 800;
  private static final double PROPORTIONAL_CONFLICTS_MAX = 0.625;

  private LateTakeOffs() {}

  /**
   * Returns the chance of each delay of one flight relative to another, in steps. The chance of a
   * delay that lies between two steps is divided between them.
   */
  public static SortedMap<Integer, Double> chanceByStep(
      boolean mayOneBeLate, boolean mayOtherBeLate, long stepUs) {
    int ones = mayOneBeLate ? MINUTES_MAX + 1 : 1;
    int others = mayOtherBeLate ? MINUTES_MAX + 1 : 1;
    double chance = 1.0 / (ones * others);
    SortedMap<Integer, Double> chances = new TreeMap<>();
    for (int one = 0; one < ones; one++) {
      for (int other = 0; other < others; other++) {
        long us = (one - other) * MINUTE_US;
        int step = Math.toIntExact(Math.floorDiv(us, stepUs));
        double beyond = (double) Math.floorMod(us, stepUs) / stepUs;
        chances.merge(step, chance * (1 - beyond), Double::sum);
        if (beyond > 0) {
          chances.merge(step + 1, chance * beyond, Double::sum);
        }
      }
    }
    return chances;
  }

  /**
   * Returns the cost of the conflicts that one flight must expect, in the points of {@link
   * Resolution.FlightMove#cost}. The cost is proportional at first. It then grows ever more slowly,
   * so that it never outweighs a conflict as planned or a level for the opposite direction.
   */
  public static int costOf(double expectedConflicts) {
    double kneeCost = COST_PER_CONFLICT * PROPORTIONAL_CONFLICTS_MAX;
    return (int)
        Math.round(
            expectedConflicts <= PROPORTIONAL_CONFLICTS_MAX
                ? COST_PER_CONFLICT * expectedConflicts
                : COST_MAX
                    - (COST_MAX - kneeCost) * PROPORTIONAL_CONFLICTS_MAX / expectedConflicts);
  }
}
