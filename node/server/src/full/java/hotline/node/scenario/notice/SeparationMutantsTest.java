package hotline.node.scenario.notice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Extent;
import hotline.airspace.Minima;
import hotline.flight.KnownTraffic;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.terms.Granularity;
import hotline.line.terms.Terms;
import hotline.node.service.flown.TrafficCollector;
import hotline.testkit.LongTest;
import hotline.testkit.MutantLoader;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/**
 * Tests that {@code SeparationOracleTest}, which cross-checks conflict detection, finds each
 * deliberate bug listed in {@code separation-mutants.tsv}.
 */
@LongTest
class SeparationMutantsTest {
  private static final int SEEDS_PER_LINE = 8;

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "separation-mutants.tsv", delimiter = '\t', numLinesToSkip = 1)
  void oracleKillsTheMutant(
      String fault, String mutatedMethod, String change, String violation, @TempDir Path folder)
      throws ReflectiveOperationException {
    MutantLoader loader = new MutantLoader(mutatedMethod, change, Faults.class);
    Method run =
        loader
            .loadClass(getClass().getName())
            .getDeclaredMethod("violations", Path.class, String.class);
    run.setAccessible(true);
    List<?> violations = (List<?>) run.invoke(null, folder, violation);
    assertThat(loader.isMutationApplied())
        .as("%s contains the code to be changed", mutatedMethod)
        .isTrue();
    assertThat(violations).as(fault).anyMatch(each -> each.toString().startsWith(violation));
  }

  /**
   * Runs the separation oracle until it finds the expected violation, and returns all that it has
   * found. The test calls this method by reflection, so that the oracle runs on the mutated
   * classes.
   */
  static List<String> violations(Path folder, String expected) throws IOException {
    List<String> found = new ArrayList<>();
    for (int first = 0;
        first < SeparationOracleTest.MIN_SEED_COUNT
            && found.stream().noneMatch(each -> each.startsWith(expected));
        first += SEEDS_PER_LINE) {
      List<Long> seeds = LongStream.range(first, first + SEEDS_PER_LINE).boxed().toList();
      Path line = Files.createDirectory(folder.resolve("from-" + first));
      found.addAll(SeparationOracleTest.runOracle(line, seeds).violations());
    }
    return found;
  }

  /**
   * The faulty methods that mutants call instead of the real ones. The first parameter of each is
   * the receiver of the original call.
   */
  public static final class Faults {
    private Faults() {}

    public static KnownTraffic trafficWithoutOwnFlights(
        TrafficCollector collector, List<Extent> reach, Terms terms) {
      return collector.within(reach, terms).withoutOwnFlights();
    }

    public static long verticalMinimumLessTenFeet(Minima minima) {
      return minima.verticalFeet() - 10;
    }

    public static long horizontalMinimumLessOnePercent(Minima minima) {
      return minima.horizontalMm() * 99 / 100;
    }

    public static Extents extentsWithoutMinima(
        List<ExactVolume> volumes, AgreedMinima minima, Granularity granularity) {
      return Extents.enclosing(volumes, granularity);
    }

    public static AgreedMinima verticalMinimumPlusOneFoot(Terms terms) {
      return AgreedMinima.of(terms.separation().minima().widened(0, 1), List.of());
    }

    public static long zeroDatumMargin(Minima minima) {
      return 0;
    }
  }
}
