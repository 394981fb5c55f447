package hotline.simulator.mutants;

import hotline.simulator.Scenarios;
import hotline.testkit.MutantLoader;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;

/**
 * Runs simulation scenarios with a deliberately faulty (mutated) class loaded in place of the
 * product's class.
 */
final class MutantRunner {
  private final MutantLoader loader;
  private final Method scenarioMethod;

  private MutantRunner(MutantLoader loader) throws ReflectiveOperationException {
    this.loader = loader;
    this.scenarioMethod =
        loader
            .loadClass(MutantRunner.class.getName())
            .getDeclaredMethod("runInThisLoader", String.class, long.class);
    scenarioMethod.setAccessible(true);
  }

  static MutantRunner of(Mutant mutant) throws ReflectiveOperationException {
    return new MutantRunner(
        new MutantLoader(mutant.targetMethod(), mutant.change(), FaultyMethods.class));
  }

  /** Runs a scenario and returns its violations, including any exception that it throws. */
  List<?> runAndGetViolations(String scenario, long seed) throws ReflectiveOperationException {
    List<?> violations;
    try {
      violations = (List<?>) scenarioMethod.invoke(null, scenario, seed);
    } catch (InvocationTargetException failed) {
      violations = List.of("failed: " + failed.getCause());
    }
    if (!loader.isMutationApplied()) {
      throw new IllegalStateException(
          "the mutation was not applied in " + scenario + ":" + seed + ": " + violations);
    }
    return violations;
  }

  /**
   * Runs a scenario with the classes of the loader that loaded this class. It is called by
   * reflection on the copy of this class in the mutant's class loader.
   */
  static List<String> runInThisLoader(String scenario, long seed) {
    return Scenarios.runAndGetViolations(scenario, seed);
  }
}
