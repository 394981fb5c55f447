package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the four rules of the safety nets. {@code -Dhotline.skies=FIRST,COUNT} selects other seeds.
 */
@GateTest
class SortieOracleTest {
  @Test
  void rulesHoldInEverySecondOfEverySortie() {
    List<String> violations = new ArrayList<>();
    int sorties = 0;
    for (long seed : SkyOracleTest.seeds(2, 15, 3).toArray()) {
      SkyOracle.Result result = SortieOracle.run(seed, _ -> true);
      result.violations().forEach(System.out::println);
      violations.addAll(result.violations());
      sorties += result.encounters();
    }
    System.out.printf("%d sorties, %d violations%n", sorties, violations.size());
    assertThat(violations.stream().limit(3)).as("the first violations").isEmpty();
  }

  /** In this sky, two of our aircraft vanish shortly before a restart, while many are doubtful. */
  @Test
  @LongTest
  void lossBeforeARestartDoesNotWaitForOtherAircraft() {
    assertThat(SortieOracle.run(9104, _ -> true).violations()).isEmpty();
  }
}
