package hotline.spreadsheet;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.Chance;
import hotline.testkit.LongTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests random day plans in random layouts. */
@LongTest
class RandomPlanTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void everyFlightIsRightOrNotPreselectedAndMostAreRight(boolean isWorkbook) {
    RandomPlan.Score score = new RandomPlan.Score(0, 0);
    StringBuilder misses = new StringBuilder();
    for (long seed : Chance.seeds().toArray()) {
      Chance random = Chance.of(seed);
      RandomPlan plan = new RandomPlan(random);
      RandomLayout layout = new RandomLayout(random, plan, isWorkbook);
      RandomPlan.Score one = plan.check(layout.write(), "seed " + seed + "\n" + layout);
      score = score.plus(one);
      if (one.right() < one.total()) {
        misses.append(' ').append(seed);
      }
    }
    assertThat(100 * score.right())
        .as("%s; seeds%s", score, misses)
        .isGreaterThanOrEqualTo(95 * score.total());
  }
}
