package hotline.simulator.duty;

import java.util.ArrayList;
import java.util.List;

/**
 * Measures the grace periods of the to-do list checks in ticks. A tick is one run of those checks,
 * and ticks are at least one simulated second apart.
 *
 * <p>The simulator runs all nodes in one thread, so a slow step of one node stops the others. Such
 * a step counts as one tick, however long it takes. A node is therefore never blamed for time in
 * which it could not run.
 */
final class TickHistory {
  /**
   * A special value for the time since which a condition has held. It means that the condition does
   * not hold at present.
   */
  static final long NEVER_NS = Long.MAX_VALUE;

  private final List<Long> tickTimesNs = new ArrayList<>();

  void recordTick(long nowNs) {
    tickTimesNs.add(nowNs);
  }

  /**
   * Returns whether the given number of whole ticks (simulated seconds) has passed since the latest
   * of the given times.
   */
  boolean haveTicksElapsedSince(int ticks, long... sinceNs) {
    int start = tickTimesNs.size() - 1 - ticks;
    for (long each : sinceNs) {
      if (start < 0 || each > tickTimesNs.get(start)) {
        return false;
      }
    }
    return true;
  }
}
