package hotline.simulator.world;

import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/** Counts how often each kind of fault has occurred. */
public final class FaultTally {
  private final Map<Fault, Long> countByFault = new EnumMap<>(Fault.class);

  /** Counts one occurrence of a fault. */
  public void recordFault(Fault fault) {
    countByFault.merge(fault, 1L, Long::sum);
  }

  /** Adds the fault counts of another simulation to this tally. */
  public void add(FaultTally other) {
    other.countByFault.forEach((fault, count) -> countByFault.merge(fault, count, Long::sum));
  }

  /** Returns whether the given kind of fault has occurred at least once. */
  public boolean hasOccurred(Fault kind) {
    return countByFault.containsKey(kind);
  }

  /** Returns whether each of the given kinds of fault has occurred at least once. */
  public boolean haveAllOccurred(Set<Fault> kinds) {
    return countByFault.keySet().containsAll(kinds);
  }

  /** Returns how often a fault has occurred. */
  public long countOf(Fault fault) {
    return countByFault.getOrDefault(fault, 0L);
  }
}
