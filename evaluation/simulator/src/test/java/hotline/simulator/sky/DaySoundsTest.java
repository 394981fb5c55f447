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
 * the counts by kind, and the first sound before each real loss of separation. That sound must come
 * a minute ahead, or no later than the pair's first area proximity warning is listed.
 *
 * <p>{@code -Dseed=N} selects other delays. For the ordinary day, {@code -Dhotline.day.hours=N}
 * sets the length, and {@code -Dhotline.day.sheets=FOLDER} names other sheets.
 */
class DaySoundsTest {
  private static final long SEED = Long.getLong("seed", 1);

  /** The helicopters of the dense slice, which meet at the airfield that the parties share. */
  @Test
  @GateTest
  void helicoptersOfTheDenseSlice() {
    List<WorkedFlight> helicopters =
        DenseSlice.flights(1).stream()
            .filter(each -> each.callsign.matches("PEDRO.|HIP."))
            .toList();

    SoundTally tally = play(1, helicopters, true, 15 * 60);

    assertThat(tally.warnings()).isNotEmpty().allMatch(SoundTally.Warning::isAMinuteAhead);
    assertSoundsAtMost(tally, 13);
  }

  @Test
  @LongTest
  void denseSlice() {
    SoundTally tally = play(SEED, DenseSlice.flights(SEED), true, DenseSlice.DURATION_S);

    assertEachRoomSounds(tally);
    assertSoundsAtMost(tally, 130);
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

    SoundTally tally = play(SEED, SheetFlight.readDay(folder, SEED), false, hours * 3_600);

    assertEachRoomSounds(tally);
    assertSoundsAtMost(tally, 21L * hours);
  }

  private static void assertEachRoomSounds(SoundTally tally) {
    WorkedDay.PARTIES.forEach(room -> assertThat(tally.count(room)).as(room).isPositive());
  }

  private static void assertSoundsAtMost(SoundTally tally, long limit) {
    assertThat(WorkedDay.PARTIES.stream().map(tally::count))
        .as("the sounds of each room")
        .anyMatch(each -> each > 0)
        .allMatch(each -> each <= limit);
  }

  private static SoundTally play(
      long seed, List<WorkedFlight> flights, boolean isDense, int durationS) {
    SoundTally tally =
        Simulator.withLoggingDisabled(() -> {
          try (var day = new WorkedDay(seed, flights, isDense)) {
            day.play(durationS);
            return day.tally;
          }
        });
    System.out.println(tally.report(durationS));
    assertThat(tally.warnings()).allMatch(SoundTally.Warning::losesNothingBySilence);
    return tally;
  }
}
