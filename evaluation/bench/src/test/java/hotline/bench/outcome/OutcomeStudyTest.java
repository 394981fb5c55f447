package hotline.bench.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.bench.outcome.ArmTally.Sum;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Flies one day of the study, with 25 drawn near collisions, on the demo's recording. */
@GateTest
class OutcomeStudyTest {
  /** The sounds are not counted on this day. */
  private static final int DAY = 1;

  /** Only the drawn near collisions are counted, because a day has too few new ones. */
  @Test
  void lineAndWatchPreventNearCollisions() throws IOException {
    Map<Arm, Integer> limits =
        Map.of(Arm.EXACT_READY, 11, Arm.LEVELS, 2, Arm.WATCH, 2, Arm.SHARED_WATCH, 3);
    List<RecordedFlight> flights = RecordedFlight.read(StraightFlights.SWISS_HOURS);
    OutcomeStudy.Day day =
        OutcomeStudy.measure(
            new Days(flights, DAY + 1, 1),
            DAY,
            new DividedLevels(flights),
            List.of(Arm.NO_LINE, Arm.EXACT_READY, Arm.LEVELS, Arm.WATCH, Arm.SHARED_WATCH));

    assertThat(day.tallies())
        .hasSize(limits.size() + 1)
        .allSatisfy((arm, tally) ->
            assertThat(tally.get(Sum.DRAWN_REMAINING))
                .as(arm.title)
                .isLessThanOrEqualTo(limits.getOrDefault(arm, Days.HOURS)));
    assertThat(new StudyReport(List.of(day)).toString())
        .contains("| No line | 1.000 | too few | 25 | 25 | 0 |");
  }
}
