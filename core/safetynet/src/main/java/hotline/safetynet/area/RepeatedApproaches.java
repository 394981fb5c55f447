package hotline.safetynet.area;

import hotline.safetynet.picture.TrafficPicture;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Recognises an orbit that points at an agreed line on every lap. A lap is silent until it comes
 * clearly nearer to a crossing than the last one that sounded, or until the aircraft flies straight
 * at the line and is about to cross it. This class is not thread-safe.
 */
final class RepeatedApproaches {
  /** The longest lap. A later approach is news again. */
  private static final long LAP_MAX_US = 600_000_000;

  /** The interruption that ends one approach. */
  private static final long GAP_US = 5_000_000;

  /** The share of the announced time to the line below which a lap sounds. */
  private static final double NEARER_SHARE = 0.75;

  /** The least warning for an aircraft that is not turning, however near an earlier lap came. */
  private static final long STRAIGHT_WARNING_US = 35_000_000;

  /**
   * The approaches of one aircraft to one line.
   *
   * @param leastUs the least time to the line during the last approach that sounded
   */
  private record Laps(long lastUs, long leastUs, boolean isRepeated) {}

  private final Map<List<String>, Laps> lapsByAreaAndTrack = new HashMap<>();

  void update(List<AreaCheck.Searched> lines, TrafficPicture picture) {
    long nowUs = picture.nowUs();
    lapsByAreaAndTrack.values().removeIf(each -> nowUs - each.lastUs > LAP_MAX_US);
    for (AreaCheck.Searched line : lines) {
      line.intrusions()
          .forEach((track, each) -> {
            List<String> key = List.of(line.id(), track);
            if (each.inside() || !line.isEnabled()) {
              lapsByAreaAndTrack.remove(key);
            } else {
              lapsByAreaAndTrack.put(
                  key,
                  next(
                      lapsByAreaAndTrack.get(key),
                      each.entryUs() - nowUs,
                      picture.scene().isTurning(track),
                      nowUs));
            }
          });
    }
  }

  private static Laps next(@Nullable Laps known, long aheadUs, boolean isTurning, long nowUs) {
    if (known == null) {
      return new Laps(nowUs, aheadUs, false);
    }
    boolean isRepeated =
        (known.isRepeated || nowUs - known.lastUs > GAP_US)
            && aheadUs > NEARER_SHARE * known.leastUs
            && (isTurning || aheadUs > STRAIGHT_WARNING_US);
    return new Laps(
        nowUs, isRepeated ? known.leastUs : Math.min(known.leastUs, aheadUs), isRepeated);
  }

  boolean isRepeated(String area, String track) {
    Laps known = lapsByAreaAndTrack.get(List.of(area, track));
    return known != null && known.isRepeated;
  }
}
