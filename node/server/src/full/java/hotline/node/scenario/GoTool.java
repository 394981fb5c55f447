package hotline.node.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A third-party program that is installed with the Go toolchain through its module proxy. */
public final class GoTool {
  /**
   * The Go package of Tessera's log checker. The checker exits with 0 even on failure, so tests
   * must inspect its output.
   */
  public static final String FSCK_PACKAGE = "github.com/transparency-dev/tessera/cmd/fsck@v1.0.4";

  /** The Go package of litewitness, a witness that cosigns any log that is registered with it. */
  public static final String LITEWITNESS_PACKAGE = "filippo.io/torchwood/cmd/litewitness@v0.9.0";

  private final Path executable;

  private GoTool(Path executable) {
    this.executable = executable;
  }

  /** Installs the tool in {@code binFolder}, reusing Go's build cache where possible. */
  public static GoTool install(String goPackage, Path binFolder)
      throws IOException, InterruptedException {
    ProcessBuilder go = new ProcessBuilder("go", "install", goPackage).redirectErrorStream(true);
    go.environment().put("GOBIN", binFolder.toAbsolutePath().toString());
    Process build = go.start();
    build.getOutputStream().close();
    String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(build.waitFor()).as(output).isZero();
    return new GoTool(
        binFolder.resolve(Path.of(goPackage.substring(0, goPackage.indexOf('@'))).getFileName()));
  }

  /** Returns a process builder that runs the tool with the given arguments. */
  public ProcessBuilder newProcessBuilder(String... arguments) {
    List<String> command = new ArrayList<>(List.of(executable.toString()));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command).redirectErrorStream(true);
  }

  /**
   * Runs the command and returns its output. Kills it and fails if it runs for more than a minute.
   */
  public static String runAndReadOutput(ProcessBuilder command)
      throws IOException, InterruptedException {
    Path outputFile = Files.createTempFile("words", ".txt");
    try {
      Process process =
          command.redirectErrorStream(true).redirectOutput(outputFile.toFile()).start();
      process.getOutputStream().close();
      if (!process.waitFor(1, TimeUnit.MINUTES)) {
        int _ = process.destroyForcibly().waitFor();
        throw new AssertionError("the process timed out: " + Files.readString(outputFile));
      }
      return Files.readString(outputFile);
    } finally {
      Files.delete(outputFile);
    }
  }
}
