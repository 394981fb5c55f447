package hotline.safetynet.area;

import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.area.AreaWarning;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.area.Intrusion;
import hotline.traffic.watch.Situation;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Recognises an orbit that points at an area or an agreed line on every lap. A lap is silent until
 * it comes clearly nearer to an entry than the last one that sounded, or until the aircraft flies
 * straight on and is about to enter. This class is not thread-safe.
 */
final class RepeatedApproaches {
  /** The longest lap. A later approach is news again. */
  private static final long LAP_MAX_US = 600_000_000;

  /** How long a warning must be interrupted for its return to count as another approach. */
  private static final long GAP_US = 5_000_000;

  /** A lap sounds if its time to the entry falls below this share of the time that last sounded. */
  private static final double NEARER_SHARE = 0.75;

  /** The least warning for an aircraft that is not turning, however near an earlier lap came. */
  private static final long STRAIGHT_WARNING_US = 35_000_000;

  /**
   * The approaches of one aircraft to one area.
   *
   * @param leastUs the least time to the entry during the last approach that sounded
   * @param isRenewed whether the latest update has ended a pause or a silent repetition
   */
  private record Laps(long lastUs, long leastUs, boolean isRepeated, boolean isRenewed) {}

  /**
   * Identifies an approach. One to a coarse extent and one to an exact volume are distinct, so that
   * the first does not silence the second.
   */
  private record Approach(String area, String track, boolean isExact) {
    Approach(String area, Intrusion intrusion) {
      this(area, intrusion.track(), intrusion.exact());
    }
  }

  private final Map<Approach, Laps> lapsByApproach = new HashMap<>();

  /**
   * Follows the open warnings of a watch, and forgets the approaches of those that do not sound.
   */
  void update(AreaWatch watch, Predicate<AreaWarning> sounds, TrafficPicture picture) {
    long nowUs = picture.nowUs();
    lapsByApproach.values().removeIf(each -> nowUs - each.lastUs > LAP_MAX_US);
    for (AreaWarning warning : watch.warnings()) {
      Set<String> lost = watch.lostIntrudersOf(warning);
      boolean isOpen = warning.state() != Situation.State.PAST;
      boolean isSilent = isOpen && !sounds.test(warning);
      for (Intrusion each : warning.intrusions()) {
        var key = new Approach(warning.area(), each);
        if (isSilent || each.inside() || lost.contains(each.track())) {
          lapsByApproach.remove(key);
        } else if (isOpen) {
          lapsByApproach.put(
              key,
              next(
                  lapsByApproach.get(key),
                  each.entryUs() - nowUs,
                  picture.scene().isTurning(each.track()),
                  nowUs));
        }
      }
    }
  }

  private static Laps next(@Nullable Laps known, long aheadUs, boolean isTurning, long nowUs) {
    if (known == null) {
      return new Laps(nowUs, aheadUs, false, false);
    }
    boolean hasReturned = known.isRepeated || nowUs - known.lastUs > GAP_US;
    boolean isRepeated =
        hasReturned
            && aheadUs > NEARER_SHARE * known.leastUs
            && (isTurning || aheadUs > STRAIGHT_WARNING_US);
    return new Laps(
        nowUs,
        isRepeated ? known.leastUs : Math.min(known.leastUs, aheadUs),
        isRepeated,
        hasReturned && !isRepeated);
  }

  boolean isRepeated(String area, Intrusion intrusion) {
    Laps known = lapsByApproach.get(new Approach(area, intrusion));
    return known != null && known.isRepeated;
  }

  boolean isRenewed(String area, Intrusion intrusion) {
    Laps known = lapsByApproach.get(new Approach(area, intrusion));
    return known != null && known.isRenewed;
  }
}
