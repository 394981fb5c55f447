package hotline.bench.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.bench.outcome.ArmTally.Sum;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Flies one day of the study, with 25 drawn near collisions, on the demo's recording. */
@GateTest
class OutcomeStudyTest {
  private static final long SEED = 1;

  /** The base case under another name, for which no sounds are counted. */
  private static final Premises PREMISES =
      new Premises(
          "test",
          Premises.BASE.declaredShare(),
          Premises.BASE.delayMaxMinutes(),
          Premises.BASE.toPilotS(),
          Premises.BASE.followedShare());

  /**
   * Only the drawn near collisions are counted. At the rates in the manual, a day exceeds each
   * limit with a probability of under 2 %.
   */
  @Test
  void lineAndWatchPreventNearCollisions() throws IOException {
    Path recording =
        Path.of("../demo/src/main/resources/hotline/demo/stage/swiss-two-hours.csv.gz");
    var days = new Days(RecordedFlight.read(recording), 1, SEED);
    Map<Arm, ArmTally> tallies = new OutcomeStudy(days, PREMISES, SEED).measure(1);

    assertThat(remaining(tallies, Arm.NO_LINE)).isEqualTo(Days.HOURS);
    assertThat(remaining(tallies, Arm.EXACT)).isLessThanOrEqualTo(11);
    assertThat(remaining(tallies, Arm.BROAD)).isLessThanOrEqualTo(5);
    assertThat(remaining(tallies, Arm.WATCH)).isLessThanOrEqualTo(2);
    assertThat(remaining(tallies, Arm.EXACT_AND_WATCH)).isLessThanOrEqualTo(1);
    assertThat(remaining(tallies, Arm.BROAD_AND_WATCH)).isLessThanOrEqualTo(1);
  }

  private static long remaining(Map<Arm, ArmTally> tallies, Arm arm) {
    return Math.round(Objects.requireNonNull(tallies.get(arm)).get(Sum.DRAWN_COLLISIONS));
  }
}
