package hotline.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the verdict on a module with one test in its sources. */
class TestSummaryTest {
  @TempDir Path module;
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @BeforeEach
  void writeSource() throws IOException {
    write("src/test/java/a/OneTest.java", "class OneTest {\n  @Test\n  void works() {}\n}\n");
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(module.resolve(name).getParent());
    Files.writeString(module.resolve(name), text);
  }

  private void report(String ending) throws IOException {
    write(
        "target/surefire-reports/gate/TEST-a.OneTest.xml",
        "<testcase name=\"works\" classname=\"a.OneTest\" time=\"0.5\"" + ending);
  }

  private boolean passes(Instant since, boolean isWholeGate) throws IOException {
    return new TestSummary(List.of(module), since)
        .print(isWholeGate, new PrintStream(output, true, UTF_8));
  }

  @Test
  void gatePassesIfEveryTestHasPassed() throws IOException {
    report("/>");

    assertThat(passes(Instant.EPOCH, true)).isTrue();
    assertThat(output.toString(UTF_8)).contains("1 passed, 0 failed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"failure", "error", "skipped"})
  void anyOtherResultFailsTheRun(String result) throws IOException {
    report(">\n    <" + result + " message=\"\"/>");

    assertThat(passes(Instant.EPOCH, false)).isFalse();
    assertThat(output.toString(UTF_8)).contains("FAILED a.OneTest#works (" + result + ")");
  }

  @Test
  void reportOfAnEarlierRunDoesNotPassTheGate() throws IOException {
    report("/>");

    assertThat(passes(Instant.MAX, false)).isTrue();
    assertThat(passes(Instant.MAX, true)).isFalse();
    assertThat(output.toString(UTF_8)).contains("FAILED a.OneTest#works (did not run)");
  }
}
