package hotline.traffic.watch;

import hotline.traffic.report.AircraftLimits;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides whether two members of a flight close faster than in a join.
 *
 * <p>A radar's velocity scatters by more than the difference between a join and the limit, so one
 * scan above the limit proves nothing. Such a closure counts once the distance that it has gained
 * beyond the limit exceeds the scatter of a position. A steady closure reaches that distance long
 * before it becomes a threat, and a faster one reaches it sooner. Tracks that are updated about
 * every second are judged at once.
 *
 * <p>This class is not thread-safe.
 */
final class MemberClosures {
  static final double SLOW_MAX_MPS = 50 / AircraftLimits.KNOTS_PER_MPS;

  /** The error of a distance between two measured positions. */
  private static final double SCATTER_M = 0.06 * 1_852;

  /** A track whose position reaches this age is taken to come from a scanning sensor. */
  private static final long SCAN_AGE_US = 2_500_000;

  /** How long a pair, and the fact that it is scanned, are remembered. */
  private static final long RETENTION_US = 15_000_000;

  private static final class Gain {
    long updatedUs;
    long scannedUs = Long.MIN_VALUE / 2;
    double stepS;

    /** The distance gained beyond the limit up to the previous update. */
    double earlierM;

    /** The greatest such distance according to any readings of the present update. */
    double presentM;
  }

  private final Map<TrackIdPair, Gain> gains = new HashMap<>();

  /** Notes the closure of two readings of a pair, and returns whether it is fast. */
  boolean isFast(TrackIdPair pair, Reading one, Reading other, double closureMps, long nowUs) {
    Gain gain = gains.computeIfAbsent(pair, _ -> new Gain());
    if (gain.updatedUs != nowUs) {
      long stepUs = nowUs - gain.updatedUs;
      gain.stepS = stepUs > 0 && stepUs <= RETENTION_US ? stepUs / 1e6 : 0;
      gain.updatedUs = nowUs;
      gain.earlierM = gain.presentM;
      gain.presentM = 0;
    }
    if (nowUs - Math.min(one.track().placeUs(), other.track().placeUs()) >= SCAN_AGE_US) {
      gain.scannedUs = nowUs;
    }
    double gainedM =
        Math.clamp(gain.earlierM + (closureMps - SLOW_MAX_MPS) * gain.stepS, 0, 2 * SCATTER_M);
    gain.presentM = Math.max(gain.presentM, gainedM);
    boolean mayScatter = !one.isMain() || !other.isMain() || nowUs - gain.scannedUs <= RETENTION_US;
    return closureMps >= SLOW_MAX_MPS && (!mayScatter || gainedM >= SCATTER_M);
  }

  /** Forgets the pairs that are no longer compared. */
  void expire(long nowUs) {
    gains.values().removeIf(each -> Math.abs(nowUs - each.updatedUs) > RETENTION_US);
  }
}
