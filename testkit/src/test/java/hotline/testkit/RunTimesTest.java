package hotline.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunTimesTest {
  @Test
  void keepsEveryTimeOfThisRunAndPrintsTheWorst(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("steps.tsv"),
        "2027-01-01T09:00:00Z\t99\tearlier\n2027-01-01T10:00:00Z\t42\tstatic checks\n");
    RunTimes times = new RunTimes();
    for (int i = 1; i <= 30; i++) {
      times.addReport(
          Path.of(i == 30 ? "real-time/TEST.xml" : "TEST.xml"),
          "<testsuite version=\"3\" name=\"a.Test%1$d\" time=\"%1$d.5\">".formatted(i));
    }
    var output = new ByteArrayOutputStream();

    times.finish(
        folder, Instant.parse("2027-01-01T10:00:00Z"), new PrintStream(output, true, UTF_8));

    assertThat(Files.readAllLines(folder.resolve("times.tsv")))
        .map(line -> line.strip().replaceAll("\\s+", " "))
        .hasSize(31)
        .startsWith("42.0 step static checks", "30.5 real-time a.Test30", "29.5 quick a.Test29")
        .endsWith("1.5 quick a.Test1");
    assertThat(output.toString(UTF_8)).contains("checks", "a.Test11").doesNotContain("a.Test10");
  }
}
