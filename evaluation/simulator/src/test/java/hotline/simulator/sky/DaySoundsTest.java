package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.simulator.Simulator;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Measures what sounds in each room while plans and feeds are used together. It prints every sound,
 * the counts by kind, and the first sound before each real loss of separation.
 *
 * <p>{@code -Dseed=N} selects other delays. For the ordinary day, {@code -Dhotline.day.hours=N}
 * sets the length, and {@code -Dhotline.day.sheets=FOLDER} names other sheets.
 */
class DaySoundsTest {
  private static final long SEED = Long.getLong("seed", 1);

  @Test
  @GateTest
  void denseSlice() {
    SoundTally tally = play(DenseSlice.flights(SEED), true, DenseSlice.DURATION_S);

    assertThat(tally.warnings()).isNotEmpty();
  }

  @Test
  @LongTest
  void ordinaryDay() throws IOException {
    String sheets = System.getProperty("hotline.day.sheets");
    Path folder =
        sheets == null
            ? ProjectRoot.resolve("evaluation/demo/src/main/resources/hotline/demo/chapter")
            : Path.of(sheets);
    int hours = Integer.getInteger("hotline.day.hours", 4);

    SoundTally tally = play(SheetFlight.readDay(folder, SEED), false, hours * 3_600);

    assertThat(tally.count("north")).isPositive();
  }

  private static SoundTally play(List<WorkedFlight> flights, boolean isDense, int durationS) {
    SoundTally tally =
        Simulator.withLoggingDisabled(() -> {
          try (var day = new WorkedDay(SEED, flights, isDense)) {
            day.play(durationS);
            return day.tally;
          }
        });
    System.out.println(tally.report(durationS));
    return tally;
  }
}
