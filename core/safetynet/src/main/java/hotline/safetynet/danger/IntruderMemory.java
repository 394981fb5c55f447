package hotline.safetynet.danger;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Remembers each pair of a flight and an intruder, while the intruder passes from one volume to the
 * next, and while the flight is amended. Only {@link #intrudingPairs} may be called by several
 * threads.
 */
public final class IntruderMemory {
  /** How long an aircraft remains an intruder after it has left the airspace. */
  private static final long INTRUDER_US = 120_000_000;

  /** How long a step, such as an approach or an entry, must be absent to sound again. */
  private static final long RETURN_US = 60_000_000;

  /** The maximum number of remembered steps. Any further one sounds whenever it returns. */
  private static final int STEPS_MAX = 10_000;

  private record Step(String area, Aspect aspect) {}

  private final Map<Step, Long> expiryUsByStep = new HashMap<>();
  private final Map<Set<String>, Long> expiryUsByPair = new HashMap<>();
  private volatile Set<Set<String>> intrudingPairs = Set.of();

  /**
   * Forgets what has been absent for long enough to be news again. It also forgets an area whose
   * warning has lost contact, or has ended before its sound was acknowledged.
   */
  void expire(List<Danger> dangers, long nowUs) {
    expiryUsByStep.values().removeIf(each -> each < nowUs);
    expiryUsByPair.values().removeIf(each -> each < nowUs);
    for (Danger each : dangers) {
      boolean isUnheard =
          !each.facts().isQuiet() && !each.has(DangerEvent.Type.ACKNOWLEDGED, each.revision());
      if (!each.isOpen() && (isUnheard || !each.hasEnded())) {
        expiryUsByStep.keySet().removeIf(step -> step.area.equals(each.warning().area()));
      }
    }
  }

  /** Notes that the officer is told of a step, and returns whether it is news. */
  boolean tell(String area, Aspect aspect, long nowUs) {
    var step = new Step(area, aspect);
    return (expiryUsByStep.size() >= STEPS_MAX && !expiryUsByStep.containsKey(step))
        || expiryUsByStep.put(step, nowUs + RETURN_US) == null;
  }

  /**
   * Notes that one aircraft intrudes on the airspace of another, and returns whether that is new.
   */
  boolean noteIntrusion(Set<String> pair, long nowUs) {
    return expiryUsByPair.put(pair, nowUs + INTRUDER_US) == null;
  }

  void publish() {
    intrudingPairs = Set.copyOf(expiryUsByPair.keySet());
  }

  /** Returns the pairs of which one aircraft has lately intruded on the airspace of the other. */
  public Set<Set<String>> intrudingPairs() {
    return intrudingPairs;
  }
}
