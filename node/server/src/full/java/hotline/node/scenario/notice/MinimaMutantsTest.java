package hotline.node.scenario.notice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Cells;
import hotline.testkit.LongTest;
import hotline.testkit.MutantLoader;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/**
 * Tests that {@code MinimaOracleTest} finds each deliberate fault in {@code minima-mutants.tsv}.
 */
@LongTest
class MinimaMutantsTest {
  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "minima-mutants.tsv", delimiter = '\t', numLinesToSkip = 1)
  void oracleKillsTheMutant(
      String fault, String mutatedMethod, String change, String violation, @TempDir Path folder)
      throws ReflectiveOperationException {
    MutantLoader loader = new MutantLoader(mutatedMethod, change, Faults.class);
    Method run = loader.loadClass(getClass().getName()).getDeclaredMethod("violations", Path.class);
    run.setAccessible(true);

    List<?> violations = (List<?>) run.invoke(null, folder);

    assertThat(loader.isMutationApplied()).as("%s is changed", mutatedMethod).isTrue();
    assertThat(violations).as(fault).anyMatch(each -> each.toString().startsWith(violation));
  }

  /** Runs the oracle. The test calls this by reflection, so that it runs on the mutated classes. */
  static List<String> violations(Path folder) throws IOException {
    return MinimaOracleTest.runOracle(
            folder, LongStream.range(0, MinimaOracleTest.FIXED_SEED_COUNT))
        .violations();
  }

  /** The faulty methods that mutants call instead of the real ones. */
  public static final class Faults {
    private Faults() {}

    public static boolean alwaysCovered(Collection<Cells> outer, Cells inner) {
      return true;
    }

    public static void keepOwnZones(BitSet own, BitSet other) {}
  }
}
