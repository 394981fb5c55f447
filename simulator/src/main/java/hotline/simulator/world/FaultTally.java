package hotline.simulator.world;

import java.util.EnumMap;
import java.util.Map;

/** How often each kind of fault happened. */
public final class FaultTally {
  private final Map<Fault, Long> counts = new EnumMap<>(Fault.class);

  /** It happened once more. */
  public void count(Fault fault) {
    counts.merge(fault, 1L, Long::sum);
  }

  /** Adds the counts of another run. */
  public void add(FaultTally other) {
    other.counts.forEach((fault, count) -> counts.merge(fault, count, Long::sum));
  }

  /** How often. */
  public long of(Fault fault) {
    return counts.getOrDefault(fault, 0L);
  }
}
