package hotline.simulator.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import hotline.testkit.MutantLoader;
import hotline.testkit.Suite;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/**
 * Tests that the simulator detects each deliberate defect (mutant) listed in {@code mutants.tsv}.
 * {@code -Dmutant=TEXT} runs the mutants whose names contain the text. The test prints a better
 * seed for {@code mutants.tsv} if there is one.
 *
 * <p>Some defects are not listed because a second safeguard hides them. A follower that does not
 * check consistency proofs still computes every root, and a host that does not check for a reused
 * sequence number finds it when applying the entry. Two more defects are not listed because the
 * simulator never reaches the state in which they matter:
 *
 * <ul>
 *   <li>{@code FramedFile.recoverBeforeWrite} does not truncate a partly written frame. That
 *       matters only for a batch of several frames, and the simulator writes one at a time. {@code
 *       FramedFileOnDiskTest} detects it.
 *   <li>{@code RecordMachine.rollBackPartialEntry} does nothing. That matters only after a failed
 *       read, and the simulated disk fails only writes and syncs.
 * </ul>
 */
class MutantsTest {
  private static final int MUTANTS_PER_CI_RUN = 3;
  private static final int PARALLEL_MUTANT_COUNT = 2;

  /**
   * The maximum number of consecutive seeds that are tried for each mutant. If none detects it, the
   * test fails. The seed in {@code mutants.tsv} is only a starting point, because any change to the
   * product alters the simulation.
   */
  private static final int SEEDS_TRIED_PER_MUTANT_MAX = 40;

  /**
   * Checks that the method that each mutant changes still exists. CI runs only a few mutants each
   * time, so without this test a renamed method would cause a later, unrelated commit to fail.
   */
  @Test
  void everyMutantNamesAnExistingMethod() throws ClassNotFoundException {
    List<Mutant> mutantsWithoutTarget = new ArrayList<>();
    for (Mutant each : Mutant.loadAll()) {
      MutantLoader loader =
          new MutantLoader(each.targetMethod(), each.change(), FaultyMethods.class);
      Class<?> _ =
          loader.loadClass(each.targetMethod().substring(0, each.targetMethod().indexOf('#')));
      if (!loader.isMutationApplied()) {
        mutantsWithoutTarget.add(each);
      }
    }
    assertThat(mutantsWithoutTarget).isEmpty();
  }

  @GateTest
  @Test
  void everyMutantIsKilled() throws Exception {
    List<Mutant> all = Mutant.loadAll();
    assertThat(all).hasSizeGreaterThanOrEqualTo(15);
    String nameFilter = System.getProperty("mutant");
    List<Mutant> selectedMutants =
        nameFilter != null
            ? all.stream().filter(each -> each.name().contains(nameFilter)).toList()
            : Suite.selectCases(all, MUTANTS_PER_CI_RUN, MUTANTS_PER_CI_RUN);
    assertThat(selectedMutants).isNotEmpty();
    // Initialise SLF4J before starting the threads. A thread that asked for the root logger during
    // initialisation would get a substitute, which the simulator cannot configure.
    var _ = LoggerFactory.getILoggerFactory();
    // Each mutant has its own class loader and simulation, so mutants can run in parallel.
    try (ExecutorService threads = Executors.newFixedThreadPool(PARALLEL_MUTANT_COUNT)) {
      for (Future<Long> seed :
          selectedMutants.stream()
              .map(each -> threads.submit(() -> findDetectingSeed(each)))
              .toList()) {
        long _ = seed.get();
      }
    }
  }

  /** Returns the first seed with which the simulator detects the mutant's defect. */
  private static long findDetectingSeed(Mutant mutant) throws ReflectiveOperationException {
    List<String> otherViolations = new ArrayList<>();
    MutantRunner runner = MutantRunner.of(mutant);
    for (long seed = mutant.seed(); seed < mutant.seed() + SEEDS_TRIED_PER_MUTANT_MAX; seed++) {
      String violations = runner.runAndGetViolations(mutant.scenario(), seed).toString();
      if (violations.contains(mutant.expectedViolation())) {
        if (seed != mutant.seed()) {
          IO.println(
              "mutants.tsv: write seed %d for “%s”, to save time".formatted(seed, mutant.name()));
        }
        return seed;
      }
      otherViolations.add(seed + " " + violations);
    }
    throw new AssertionError(
        "“" + mutant.name() + "” survives; the violations found instead were: " + otherViolations);
  }
}
