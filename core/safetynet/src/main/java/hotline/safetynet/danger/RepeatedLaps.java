package hotline.safetynet.danger;

import hotline.traffic.watch.Approach;
import hotline.traffic.watch.Course;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Recognises an orbit that raises the same alert on every lap. An aspect that has sounded is silent
 * when it returns, until the pair comes clearly nearer than it has before, or is a threat. This
 * class is not thread-safe.
 */
final class RepeatedLaps {
  /** The maximum duration of a lap. An alert that returns later sounds again. */
  private static final long LAP_MAX_US = 600_000_000;

  /** How long an aspect must be absent for its return to count as another lap. */
  private static final long GAP_US = 5_000_000;

  /** A lap sounds if the pair comes nearer than this share of its least distance so far. */
  private static final double NEARER_SHARE = 0.85;

  /**
   * A threat during a turn sounds again only if it is at most this far ahead. An orbit sweeps
   * through a collision course on every lap, but leaves it again earlier than that.
   */
  private static final long TURNING_WARNING_US = 65_000_000;

  /** The maximum number of remembered pairs. Any further pair sounds on every lap. */
  private static final int PAIRS_MAX = 10_000;

  /** What is known of the laps of one pair. */
  private static final class Laps {
    final Map<Aspect, Long> lastPresentUs = new HashMap<>();
    final Set<Aspect> repeated = new HashSet<>();
    double leastM = Double.POSITIVE_INFINITY;
    boolean hasTurned;
    long lastUs;
  }

  private final Map<Set<String>, Laps> lapsByPair = new HashMap<>();

  void expire(long nowUs) {
    lapsByPair.values().removeIf(each -> nowUs - each.lastUs > LAP_MAX_US);
  }

  /** Makes a pair sound again, because its contact was lost. */
  void forget(List<String> ids) {
    lapsByPair.remove(Set.copyOf(ids));
  }

  /**
   * Follows a pair, and returns those of its sounding aspects that merely repeat an earlier lap.
   */
  Set<Aspect> update(
      List<String> ids, List<Aspect> sounding, Course course, CheckedTraffic traffic) {
    Set<String> pair = Set.copyOf(ids);
    if (!lapsByPair.containsKey(pair) && (sounding.isEmpty() || lapsByPair.size() >= PAIRS_MAX)) {
      return Set.of();
    }
    Laps laps = lapsByPair.computeIfAbsent(pair, _ -> new Laps());
    long nowUs = traffic.nowUs;
    boolean isTurning = ids.stream().anyMatch(traffic.scene::isTurning);
    double distanceM =
        traffic.scene.possibleMotions(ids.getFirst(), ids.getLast()).stream()
            .mapToDouble(each -> each.horizontalM(0))
            .min()
            .orElse(0);
    boolean isHarmless =
        laps.hasTurned
            && distanceM > NEARER_SHARE * laps.leastM
            && !isThreat(course, isTurning, traffic.utcUs());
    laps.lastPresentUs.values().removeIf(each -> nowUs - each > LAP_MAX_US);
    for (Aspect each : sounding) {
      Long lastUs = laps.lastPresentUs.put(each, nowUs);
      // A loss of separation that returns while both fly straight is a new pass, and sounds.
      if (lastUs != null
          && nowUs - lastUs > GAP_US
          && (isTurning || each.type() != DangerEvent.Type.INFRINGED)) {
        laps.repeated.add(each);
      }
    }
    if (!isHarmless) {
      laps.repeated.clear();
    }
    if (laps.repeated.isEmpty()) {
      laps.leastM = Math.min(laps.leastM, distanceM);
    }
    laps.hasTurned |= isTurning;
    laps.lastUs = nowUs;
    return laps.repeated;
  }

  private static boolean isThreat(Course course, boolean isTurning, long utcUs) {
    Approach miss = course.miss();
    return course.stages().containsValue(Course.Stage.PRESENT)
        && (!isTurning
            || course.has(Course.Threat.IMMINENT_COLLISION, Course.Stage.UNCONFIRMED)
            || miss == null
            || miss.atUs() - utcUs <= TURNING_WARNING_US);
  }
}
