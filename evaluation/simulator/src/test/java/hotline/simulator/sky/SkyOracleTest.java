package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the whole path from the bytes of faulty feeds to the to-do list, against skies whose truth
 * is known. {@code -Dhotline.skies=FIRST,COUNT} selects other seeds, and {@code
 * -Dhotline.sky.fault=NAME} only the encounters with one {@link SkyFault}.
 */
@GateTest
class SkyOracleTest {
  @Test
  void everyCollisionCourseIsWarnedOfUnderEveryPairOfFaults() {
    List<String> violations = new ArrayList<>();
    String fault = System.getProperty("hotline.sky.fault");
    long encounters = 0;
    long exempt = 0;
    for (long seed : seeds(1, 16, 6).toArray()) {
      SkyOracle.Result result =
          SkyOracle.run(seed, faults -> fault == null || faults.contains(SkyFault.valueOf(fault)));
      result.violations().forEach(System.out::println);
      violations.addAll(result.violations());
      encounters += result.encounters();
      exempt += result.exempt();
    }
    System.out.printf(
        "%d encounters, %d exempt, %d violations%n", encounters, exempt, violations.size());

    assertThat(violations.stream().limit(3)).as("the first violations").isEmpty();
    assertThat(exempt).as("exempt encounters").isLessThan(encounters / (fault == null ? 5 : 1));
  }

  /** Plays encounters that are too rare for the suites' seeds to contain them. */
  @ParameterizedTest
  @CsvSource({
    "1, STUCK_GROUND_FLAG, SPOOFED_DRIFT",
    "17, SHARED_ADDRESS, JAMMING",
    "26, SHARED_POSITION, FALSE_VELOCITY",
    "35, WRONG_CLOCK, LATE_FEED",
    "37, SHARED_ADDRESS, JAMMING",
    "1077, FALSE_VELOCITY, MULTILATERATION_JUMPS",
    "1078, SHARED_POSITION, LATE_FEED",
    "1086, CLOSING_IN, LATE_FEED",
    "2009, SHARED_ADDRESS, JAMMING",
    "2012, CLOSING_IN, DROPOUT",
    "5012, STUCK_GROUND_FLAG, SPOOFED_CIRCLE",
    "5033, STUCK_GROUND_FLAG, JAMMING",
    "5107, SPOOFED_OFFSET, SPOOFED_CIRCLE",
    "7027, JAMMING, DROPOUT",
    "7113, SPOOFED_DRIFT, MULTILATERATION_JUMPS",
    "7117, JAMMING, DROPOUT",
    "7121, SHARED_ADDRESS, JAMMING",
    "8000, CLOSING_IN, DROPOUT",
    "8024, CLOSING_IN, DROPOUT",
    "8054, SHARED_POSITION, FALSE_VELOCITY",
    "8069, STUCK_GROUND_FLAG, JAMMING",
    "8091, STUCK_GROUND_FLAG, JAMMING"
  })
  void rareEncounterIsWarnedOf(long seed, SkyFault first, SkyFault second) {
    SkyOracle.Result result = SkyOracle.run(seed, List.of(first, second)::equals);

    assertThat(result.encounters()).isEqualTo(1);
    assertThat(result.exempt()).isZero();
    assertThat(result.violations()).isEmpty();
  }

  /**
   * Half of this track's first positions are outliers, so it looks like a second aircraft for
   * longer than the oracle allows. The history must end with a minute of one alert.
   */
  @Test
  void trackThatBeginsWithOutliersMergesOnceTheyEnd() {
    var faults = List.of(SkyFault.SPOOFED_CIRCLE, SkyFault.MULTILATERATION_JUMPS);
    assertThat(SkyOracle.run(8086, faults::equals).violations())
        .singleElement()
        .asString()
        .startsWith("an alert against itself at 25 s")
        .contains("1".repeat(60) + "|");
  }

  static LongStream seeds(int inGate, int inLongSuite) {
    String[] range = System.getProperty("hotline.skies", "").split(",", -1);
    return range.length == 2
        ? LongStream.iterate(Long.parseLong(range[0]), each -> each + 1)
            .limit(Long.parseLong(range[1]))
        : Suite.selectSeeds(inGate, inLongSuite);
  }

  /** Returns the usual seeds, and in the long suite also new ones, unless seeds are named. */
  static LongStream seeds(int inGate, int inLongSuite, int newInLongSuite) {
    LongStream usual = seeds(inGate, inLongSuite);
    boolean areNamed = System.getProperty("hotline.skies") != null || Long.getLong("seed") != null;
    return areNamed
        ? usual
        : LongStream.concat(usual, Suite.selectNewSeeds(newInLongSuite).asLongStream());
  }
}
