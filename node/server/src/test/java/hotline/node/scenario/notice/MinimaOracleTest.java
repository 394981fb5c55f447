package hotline.node.scenario.notice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.oracle.MinimaOracle;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that flights without a conflict keep the minima that the watch applies to them, among
 * zones, their floors and ceilings, and around FL410.
 */
@GateTest
class MinimaOracleTest {
  /** The seeds that must detect every fault in {@code minima-mutants.tsv}. */
  static final int FIXED_SEED_COUNT = 24;

  @Test
  void plansAndWatchApplyTheSameMinima(@TempDir Path folder) throws IOException {
    MinimaOracle oracle = runOracle(folder, Suite.selectSeeds(2 * FIXED_SEED_COUNT, 400));
    assertThat(oracle.violations()).isEmpty();
    if (System.getProperty("seed") == null) {
      assertThat(oracle.situations())
          .contains("general", "zone", "above FL410", "margins", "clear under smaller minima")
          .contains("below a floor", "within levels", "above a ceiling");
    }
  }

  static MinimaOracle runOracle(Path folder, LongStream seeds) throws IOException {
    try (TwoNodes line = new TwoNodes(folder)) {
      MinimaOracle oracle = new MinimaOracle(line.defaultTerms());
      seeds.forEach(oracle::check);
      return oracle;
    }
  }
}
