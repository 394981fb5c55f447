package hotline.bench.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.bench.outcome.Tally.Sum;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Flies one day of the study, with 25 drawn near collisions, on each recording in the repository.
 */
@GateTest
class OutcomeTest {
  private static final long SEED = 1;

  /** The base case under another name, for which no sounds are counted. */
  private static final Assumptions ASSUMPTIONS =
      new Assumptions(
          "test",
          Assumptions.BASE.declaredShare(),
          Assumptions.BASE.delayMaxMinutes(),
          Assumptions.BASE.toPilotS(),
          Assumptions.BASE.followedShare());

  @Test
  void lineAndWatchPreventNearCollisionsEnRoute() throws IOException {
    assertPrevented("../demo/src/main/resources/hotline/demo/stage/swiss-two-hours.csv.gz", 0);
  }

  /** Approaches are not flown as they are planned, so planning prevents fewer of them. */
  @LongTest
  @Test
  void lineAndWatchPreventNearCollisionsNearAirports() throws IOException {
    assertPrevented("src/test/resources/hotline/bench/sounds/paris-40min.csv.gz", 3);
  }

  private static void assertPrevented(String recording, int offPlanMax) throws IOException {
    var days = new Days(RecordedFlight.read(Path.of(recording)), 1, SEED);
    long undeclaredPairs =
        days.draw(0, ASSUMPTIONS).stream()
            .map(Sortie::draw)
            .filter(each -> each.pair() >= 0 && !each.isDeclared())
            .map(Sortie.Draw::pair)
            .distinct()
            .count();
    Map<Arm, Tally> tallies = new Outcome(days, ASSUMPTIONS, SEED).measure(1);

    assertThat(remaining(tallies, Arm.NO_LINE)).isEqualTo(Days.HOURS);
    assertThat(remaining(tallies, Arm.EXACT)).isLessThanOrEqualTo(undeclaredPairs + offPlanMax);
    assertThat(remaining(tallies, Arm.BROAD)).isLessThanOrEqualTo(undeclaredPairs + offPlanMax + 1);
    assertThat(remaining(tallies, Arm.WATCH)).isLessThanOrEqualTo(3);
    assertThat(remaining(tallies, Arm.EXACT_AND_WATCH)).isLessThanOrEqualTo(1);
    assertThat(remaining(tallies, Arm.BROAD_AND_WATCH)).isLessThanOrEqualTo(1);
  }

  private static long remaining(Map<Arm, Tally> tallies, Arm arm) {
    return Math.round(Objects.requireNonNull(tallies.get(arm)).get(Sum.DRAWN_COLLISIONS));
  }
}
