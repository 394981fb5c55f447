package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.LongTest;
import hotline.testkit.MutantLoader;
import hotline.traffic.report.Quality;
import hotline.traffic.track.IdentityMatcher;
import hotline.traffic.track.Kinematics;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/**
 * Tests that the sky oracle finds each deliberate fault in {@code sky-mutants.tsv}. A mutant gets
 * only the encounters that have the listed fault, or the sorties with the listed script.
 */
@LongTest
class SkyMutantsTest {
  private static final int SEEDS_TRIED = 8;

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "sky-mutants.tsv", delimiter = '\t', numLinesToSkip = 1)
  void oracleKillsTheMutant(
      String name,
      String mutatedMethod,
      String change,
      String fault,
      String violation,
      long firstSeed)
      throws ReflectiveOperationException {
    MutantLoader loader = new MutantLoader(mutatedMethod, change, Faults.class);
    Method find =
        loader
            .loadClass(getClass().getName())
            .getDeclaredMethod("findViolation", String.class, String.class, long.class);
    find.setAccessible(true);

    Object found = find.invoke(null, fault, violation, firstSeed);

    System.out.println(name + ": " + found);
    assertThat(loader.isMutationApplied()).as("%s is changed", mutatedMethod).isTrue();
    assertThat(found.toString()).as(name).startsWith(violation);
  }

  /** Runs the oracle. The test calls this by reflection, so that it runs on the mutated classes. */
  static String findViolation(String fault, String violation, long firstSeed) {
    for (long seed = firstSeed; seed < firstSeed + SEEDS_TRIED; seed++) {
      List<String> violations =
          (fault.startsWith("sortie ")
                  ? SortieOracle.run(seed, each -> fault.endsWith(" " + each))
                  : SkyOracle.run(seed, each -> each.contains(SkyFault.valueOf(fault))))
              .violations();
      for (String each : violations) {
        if (each.startsWith(violation)) {
          return each;
        }
      }
    }
    return "the mutant survived";
  }

  /** The faulty methods that mutants call instead of the real ones. */
  public static final class Faults {
    private Faults() {}

    public static Quality withoutDelay(Quality quality, long delayUs) {
      return quality;
    }

    public static boolean matchWithoutHistory(
        IdentityMatcher matcher,
        String firstId,
        Kinematics first,
        String secondId,
        Kinematics second,
        long marginFt) {
      return new IdentityMatcher().isSameAircraft(firstId, first, secondId, second, marginFt);
    }
  }
}
