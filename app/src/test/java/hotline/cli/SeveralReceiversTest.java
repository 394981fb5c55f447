package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests {@code hotline replay} with recordings that merge receivers with different clocks. */
class SeveralReceiversTest {
  private static final List<String> POSITIONS =
      List.of("8d40621d58c382d690c8ac2863a7", "8d40621d58c386435cc412692ad6");

  private final Random random = new Random(Long.getLong("seed", 1));
  private final StringBuilder hex = new StringBuilder();
  @TempDir private Path temp;

  private static LongUnaryOperator counter(long originMs) {
    return ms -> (originMs + ms) * 12_000;
  }

  private static LongUnaryOperator gps(long originMs) {
    return ms -> (originMs + ms) / 1_000 % 86_400 << 30 | (originMs + ms) % 1_000 * 1_000_000;
  }

  /** Appends a period in which one of the receivers hears a frame at each step. */
  private void record(long fromMs, long untilMs, int stepMs, List<LongUnaryOperator> receivers) {
    for (long ms = fromMs; ms < untilMs; ms += stepMs) {
      long stamp = receivers.get(random.nextInt(receivers.size())).applyAsLong(ms);
      String frame = "%012x80%s".formatted(stamp, POSITIONS.get((int) (ms / stepMs % 2)));
      hex.append("1a33")
          .append(frame.replaceAll("(..)", "$1 ").replace("1a", "1a1a").replace(" ", ""));
    }
  }

  private Path save() throws IOException {
    Path file = Files.write(temp.resolve("feed"), HexFormat.of().parseHex(hex));
    hex.setLength(0);
    return file;
  }

  private void assertPlaysFor(double seconds) throws IOException {
    JsonNode result = Cli.runSuccessfully("replay", save(), "--json").outputAsJson();
    assertThat(result.at("/recording/seconds").asDouble()).isBetween(seconds - 3, seconds + 3);
    assertThat(result.at("/recording/notes").toString()).doesNotContain("Jumps");
  }

  @GateTest
  @Test
  void countersWithAnyOriginsGiveTheTrueDuration() throws IOException {
    for (int i = 0; i < 20; i++) {
      List<LongUnaryOperator> receivers = new ArrayList<>();
      for (int count = random.nextInt(2, 6); count > 0; count--) {
        receivers.add(counter(5_000_000 + random.nextLong(1L << random.nextInt(14, 32))));
      }
      // The first receiver and the last are each heard alone for a time.
      record(0, 20_000, 100, receivers.subList(0, 1));
      record(20_000, 40_000, 100, receivers);
      record(40_000, 60_000, 100, List.of(receivers.getLast()));
      record(60_000, 75_000, 100, receivers);
      assertPlaysFor(75);
    }
  }

  @Test
  void silenceOfAllReceiversRemainsAGap() throws IOException {
    List<LongUnaryOperator> receivers = List.of(counter(5_000_000), counter(5_400_000));
    record(0, 30_000, 250, receivers);
    record(100_000, 130_000, 250, receivers);
    assertPlaysFor(130);
  }

  @Test
  void gpsReceiversContinueAcrossMidnight() throws IOException {
    record(0, 75_000, 500, List.of(gps(86_370_000), gps(86_369_500)));
    assertPlaysFor(75);
  }

  @Test
  void clocksOfDifferentRatesAreRefusedWithTheReason() throws IOException {
    record(0, 30_000, 5, List.of(counter(5_000_000), gps(40_000_000)));
    assertThat(Cli.run("replay", save()).err()).contains("several receivers", "different rates");
  }

  @GateTest
  @Test
  void baseStationFromTwoClocksIsRefusedWithTheReason() throws IOException {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < 600; i++) {
      String time = Instant.ofEpochSecond(1_700_000_000 + i / 8 + i / 4 % 2 * 800).toString();
      lines.add(
          "MSG,3,,,4B180%d,,%s,,,,37975,,,46.9,7.1,,,0,0,0,0"
              .formatted(i / 4 % 2, time.replace('T', ',').replace("Z", "")));
    }
    assertThat(Cli.run("replay", Files.write(temp.resolve("feed"), lines)).err())
        .contains("receivers have different clocks");
  }

  @Test
  void receiverThatRestartsBesideAnotherKeepsTheTrueDuration() throws IOException {
    record(0, 30_000, 100, List.of(counter(5_000_000), counter(9_000_000)));
    record(30_000, 75_000, 100, List.of(counter(5_000_000), counter(-29_000)));

    assertPlaysFor(75);
  }

  @Test
  void receiversThatHearLittleKeepTheTrueDuration() throws IOException {
    record(0, 300_000, 1_000, List.of(counter(5_000_000), counter(9_000_000)));

    assertPlaysFor(300);
  }
}
