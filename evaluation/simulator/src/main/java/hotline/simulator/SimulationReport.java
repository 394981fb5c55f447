package hotline.simulator;

import hotline.simulator.world.Fault;
import hotline.simulator.world.FaultTally;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of a simulation run.
 *
 * @param seeds the number of seeds that were completed
 * @param simulatedSeconds the total simulated time
 * @param statements the total number of entries in the simulated records
 * @param faults how often each kind of fault occurred
 * @param missing the kinds of fault that never occurred; empty if a single seed was requested
 * @param violations the invariant violations
 * @param failedSeed the seed that reproduces the violations; null if there are none
 * @param digest a digest of the last seed's event trace
 */
public record SimulationReport(
    long seeds,
    long simulatedSeconds,
    long statements,
    Map<String, Long> faults,
    List<String> missing,
    List<String> violations,
    @Nullable Long failedSeed,
    String digest) {

  /** Returns whether no invariant was violated and every required kind of fault occurred. */
  public boolean passed() {
    return violations.isEmpty() && missing.isEmpty();
  }

  /** Combines the results of several seeds. */
  static SimulationReport of(List<SeedRun.Result> results, boolean requireAllFaults) {
    FaultTally tally = new FaultTally();
    Duration simulatedTime = Duration.ZERO;
    long statements = 0;
    List<String> violations = new ArrayList<>();
    Long firstFailedSeed = null;
    for (SeedRun.Result each : results) {
      tally.add(each.tally());
      simulatedTime = simulatedTime.plus(each.simulatedTime());
      statements += each.entryCount();
      violations.addAll(each.violations());
      firstFailedSeed =
          firstFailedSeed == null && !each.violations().isEmpty()
              ? Long.valueOf(each.seed())
              : firstFailedSeed;
    }
    Map<String, Long> faults = new LinkedHashMap<>();
    Arrays.stream(Fault.values()).forEach(each -> faults.put(each.label(), tally.countOf(each)));
    List<String> missing =
        Arrays.stream(Fault.values())
            .filter(each -> requireAllFaults && tally.countOf(each) == 0)
            .map(Fault::label)
            .toList();
    return new SimulationReport(
        results.size(),
        simulatedTime.toSeconds(),
        statements,
        faults,
        violations.isEmpty() ? missing : List.of(),
        List.copyOf(violations),
        firstFailedSeed,
        results.isEmpty() ? "" : results.getLast().traceDigest());
  }
}
