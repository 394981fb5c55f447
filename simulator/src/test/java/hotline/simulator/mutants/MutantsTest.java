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

/**
 * Each kept mutant of the product makes a checker fail. {@code -Dmutant=TEXT} tries those whose
 * names contain the text, and prints a better seed for {@code mutants.tsv} if there is one.
 *
 * <p>Some wrongs survive because two places refuse them, each alone: a follower that does not check
 * consistency proofs still computes every root, and a host that does not look for a number used
 * twice finds it when it folds. Two survive because the simulator never comes to where they matter:
 *
 * <ul>
 *   <li>{@code FramedFile.prepare} does not cut a torn end. That needs a batch of several frames;
 *       here each round waits for its own frame. {@code FramedFileOnDiskTest} kills it.
 *   <li>{@code RecordMachine.mend} does nothing. That needs a read that fails; the simulated disk
 *       fails writes and syncs alone.
 * </ul>
 */
class MutantsTest {
  private static final int PER_ROTATION = 3;
  private static final int AT_ONCE = 2;

  /**
   * The listed seed only saves time. Any change of the product shifts the traces, so a mutant
   * survives only if this many consecutive seeds miss it.
   */
  private static final int SEEDS = 40;

  /** The gate runs only a few mutants, so a renamed method would otherwise fail a later commit. */
  @Test
  void eachNamesAnExistingPlace() throws ClassNotFoundException {
    List<Mutant> misplaced = new ArrayList<>();
    for (Mutant each : Mutant.all()) {
      MutantLoader loader = new MutantLoader(each.place(), each.change(), Wrong.class);
      Class<?> _ = loader.loadClass(each.place().substring(0, each.place().indexOf('#')));
      if (!loader.hasChanged()) {
        misplaced.add(each);
      }
    }
    assertThat(misplaced).isEmpty();
  }

  @GateTest
  @Test
  void eachIsKilled() throws Exception {
    List<Mutant> all = Mutant.all();
    assertThat(all).hasSizeGreaterThanOrEqualTo(15);
    String one = System.getProperty("mutant");
    List<Mutant> tried =
        one != null
            ? all.stream().filter(each -> each.name().contains(one)).toList()
            : Suite.cases(all, PER_ROTATION, PER_ROTATION);
    assertThat(tried).isNotEmpty();
    // Each has classes and a world of its own, so they can run side by side.
    try (ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE)) {
      for (Future<Long> seed :
          tried.stream().map(each -> threads.submit(() -> killedIn(each))).toList()) {
        long _ = seed.get();
      }
    }
  }

  /** The first seed in which a checker sees it. */
  private static long killedIn(Mutant mutant) throws ReflectiveOperationException {
    List<String> said = new ArrayList<>();
    Trial trial = Trial.of(mutant);
    for (long seed = mutant.seed(); seed < mutant.seed() + SEEDS; seed++) {
      String violations = trial.violations(mutant.scenario(), seed).toString();
      if (violations.contains(mutant.said())) {
        if (seed != mutant.seed() && System.getProperty("mutant") != null) {
          IO.println(
              "mutants.tsv: write seed %d for “%s”, to save time".formatted(seed, mutant.name()));
        }
        return seed;
      }
      said.add(seed + " " + violations);
    }
    throw new AssertionError("“" + mutant.name() + "” survives; what was said instead: " + said);
  }
}
