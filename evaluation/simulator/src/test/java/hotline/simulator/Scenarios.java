package hotline.simulator;

import hotline.simulator.greedy.AbuseRun;
import java.util.List;

/** Lets tests in other packages run a single simulation scenario with a given seed. */
public final class Scenarios {
  private Scenarios() {}

  /**
   * Runs one simulation scenario with the given seed, and returns the invariant violations.
   *
   * @param name {@code RANDOM} for the random simulation, {@code GREEDY} for the run in which one
   *     party abuses the rules, or the name of a {@link FaultScenario}
   */
  public static List<String> runAndGetViolations(String name, long seed) {
    return Simulator.withLoggingDisabled(() ->
        switch (name) {
          case "RANDOM" -> SeedRun.run(seed).violations();
          case "GREEDY" -> AbuseRun.run(seed).violations();
          default -> FaultScenario.valueOf(name).run(seed).violations();
        });
  }
}
