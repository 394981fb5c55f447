package hotline.interop;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.Main;
import hotline.testkit.FreePort;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.ProjectRoot;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs the conformance test against the example peer, which needs cbor2 and cryptography. */
@RealTime
class ExamplePeerTest {
  static final String PYTHON = System.getenv().getOrDefault("PYTHON", "/usr/bin/python3");

  private static final Path EXAMPLE = ProjectRoot.resolve("spec/example/peer.py");

  /** A run mostly waits for heartbeats and retries, so several can share a processor. */
  private static final int PARALLEL_RUNS = 5;

  @TempDir Path temp;

  private record Report(int exitCode, List<String> lines) {}

  @Test
  @GateTest
  void examplePassesEveryDuty() throws Exception {
    Report report = test(EXAMPLE, temp, 30);

    assertThat(report.lines().subList(0, ProfileDuty.values().length))
        .allMatch(line -> line.startsWith("pass "));
    assertThat(report.exitCode()).isZero();
  }

  @Test
  @LongTest
  void brokenVariantOfEachDutyFailsAtItsLine() throws Exception {
    List<String[]> variants = readVariants();
    assertThat(variants.stream().map(variant -> variant[0]).distinct())
        .hasSize(ProfileDuty.values().length);
    List<Future<Report>> reports = new ArrayList<>();
    try (ExecutorService executor = Executors.newFixedThreadPool(PARALLEL_RUNS)) {
      for (String[] variant : variants) {
        String source = Files.readString(EXAMPLE);
        assertThat(source).containsOnlyOnce(variant[1]);
        Path folder = Files.createTempDirectory(temp, "duty-" + variant[0]);
        Path program =
            Files.writeString(folder.resolve("peer.py"), source.replace(variant[1], variant[2]));
        reports.add(executor.submit(() -> test(program, folder, 12)));
      }
    }
    SoftAssertions softly = new SoftAssertions();
    for (int i = 0; i < variants.size(); i++) {
      int duty = Integer.parseInt(variants.get(i)[0]);
      Report report = reports.get(i).get();
      softly.assertThat(report.exitCode()).as("duty %d", duty).isEqualTo(1);
      softly
          .assertThat(
              report.lines().stream()
                  .filter(line -> !line.startsWith("pass"))
                  .findFirst()
                  .orElse(""))
          .matches("FAIL +duty +" + duty + ",.*")
          .contains(variants.get(i)[3]);
    }
    softly.assertAll();
  }

  private static List<String[]> readVariants() throws IOException {
    try (InputStream in = ExamplePeerTest.class.getResourceAsStream("broken-peers.tsv")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split("\t", -1))
          .toList();
    }
  }

  private static Report test(Path program, Path folder, int timeoutSeconds) throws Exception {
    Path data = folder.resolve("south");
    String url = "https://127.0.0.1:" + FreePort.next();
    Process init =
        new ProcessBuilder(
                PYTHON, program.toString(), "init", data.toString(), "south", url, "test")
            .redirectErrorStream(true)
            .start();
    String initOutput = new String(init.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(init.waitFor()).as(initOutput).isZero();
    String[] arguments = {
      "test-peer",
      "--fail-fast",
      "--timeout=" + timeoutSeconds,
      "--port=" + FreePort.next(),
      "--out=" + folder.resolve("files"),
      "--script='%s' '%s' run '%s'".formatted(PYTHON, program, data),
      data.resolve("south.party").toString()
    };
    StringWriter output = new StringWriter();
    CommandLine command = Main.commandLine(arguments);
    command.setOut(new PrintWriter(output)).setErr(new PrintWriter(output));
    int exitCode = command.execute(arguments);
    return new Report(exitCode, output.toString().lines().toList());
  }
}
