package hotline.node.scenario.notice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.flight.Tolerances;
import hotline.node.oracle.SeparationChecker;
import hotline.node.oracle.SeparationOracle;
import hotline.node.oracle.SortieOracle;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that flights shown as free of conflict are really separated. Random flights are declared on
 * two nodes, moved and flown.
 */
@GateTest
class SeparationOracleTest {
  /**
   * The number of random seeds that even the shortest test suite runs. These seeds alone must
   * detect every deliberate bug that {@code SeparationMutantsTest} injects.
   */
  static final int MIN_SEED_COUNT = 24;

  private static final int MIN_SORTIE_SEED_COUNT = 2;

  @Test
  void shownConflictsAndProposedMovesMatchTheSeparationModel(@TempDir Path folder)
      throws IOException {
    List<Long> seeds = Suite.selectSeeds(2 * MIN_SEED_COUNT, 400).boxed().toList();
    SeparationChecker findings = runOracle(folder, seeds);
    assertThat(findings.violations()).isEmpty();
    // A single seed, chosen with -Dseed, need not produce every one of the situations below.
    if (seeds.size() >= MIN_SEED_COUNT) {
      assertThat(findings.checkedCountBySituation())
          .containsKeys(
              "loss of separation",
              "exactly the vertical minimum",
              "separated",
              "free alternative",
              "find-shift beside an own flight",
              "plan beside an own flight",
              "plan beside another party",
              "single move applied",
              "single move refused");
    }
  }

  @Test
  void broadFlightsAreSeparatedFromAllOthers(@TempDir Path folder) throws IOException {
    List<Long> seeds = Suite.selectSeeds(2 * MIN_SEED_COUNT, 400).boxed().toList();
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      SeparationChecker findings = SeparationOracle.runWithBroadFlights(line, seeds);

      assertThat(findings.violations()).isEmpty();
      if (seeds.size() >= MIN_SEED_COUNT) {
        assertThat(findings.checkedCountBySituation())
            .containsKeys(
                "loss of separation",
                "broad flight shown on 0 screens",
                "broad flight shown on 2 screens",
                "move in an own pair with a broad flight")
            .doesNotContainKey("broad flight shown on 1 screens");
      }
    }
  }

  @ParameterizedTest(name = "with the default tolerances: {0}")
  @ValueSource(booleans = {false, true})
  void sortiesThatLoseSeparationAreShownAsConflicts(boolean hasDefaults, @TempDir Path folder)
      throws IOException {
    List<Long> seeds = Suite.selectSeeds(2 * MIN_SORTIE_SEED_COUNT, 30).boxed().toList();
    try (TwoNodes line = new TwoNodes(folder)) {
      line.tolerances = hasDefaults ? Tolerances.DEFAULT : Tolerances.NONE;
      var oracle = new SortieOracle(line.start().agreeOnTerms(), seeds, hasDefaults);
      oracle.shiftAtRandom();
      oracle.applyPlans();

      assertThat(oracle.violations()).isEmpty();
      if (seeds.size() >= MIN_SORTIE_SEED_COUNT) {
        assertThat(oracle.countBySituation())
            .containsKeys(
                "as declared: lost",
                "as declared: clear",
                "after shifts: lost",
                "after shifts: clear");
      }
    }
  }

  /** Shows that the oracle's pilots go far enough to detect missing tolerances. */
  @Test
  void ordinaryPilotsLoseSeparationUnseenWithoutTheTolerances(@TempDir Path folder)
      throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      assertThat(new SortieOracle(line, List.of(1L, 2L), true).violations()).isNotEmpty();
    }
  }

  static SeparationChecker runOracle(Path folder, List<Long> seeds) throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      return SeparationOracle.run(line, seeds);
    }
  }
}
