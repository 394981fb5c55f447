package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.BuildInfo;
import hotline.testkit.GateTest;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a build reports its version and commit, whether it was made from a clone or from a
 * source archive.
 */
@GateTest
class SourceCommitTest {
  private static final Path PROJECT_ROOT = ProjectRoot.path();

  @Test
  void versionOptionPrintsTheVersionOfThePomAndTheCommit() throws IOException {
    BuildInfo build = BuildInfo.CURRENT;
    assertThat(Files.readString(PROJECT_ROOT.resolve("pom.xml")))
        .contains("<artifactId>hotline</artifactId>\n  <version>" + build.version() + "<");
    assertThat(build.commit()).matches("[0-9a-f]{40}(-dirty)?|unknown");
    assertThat(Cli.run("--version").out().strip())
        .isEqualTo("hotline " + build.version() + " (commit " + build.commit() + ")");
  }

  /** Needs Git, which {@code mvn verify} does not require. */
  @Test
  void cloneAndSourceArchiveNameTheSameCommit(@TempDir Path folder) throws IOException {
    for (String name : List.of("bin/source-commit", ".gitattributes")) {
      Files.createDirectories(folder.resolve(name).resolveSibling(""));
      Files.copy(PROJECT_ROOT.resolve(name), folder.resolve(name));
    }
    Files.writeString(
        Files.createDirectory(folder.resolve(".mvn")).resolve("commit"), "$Format:%H$\n");
    String commit =
        runShellScript(
            folder,
            """
            git init -q 2>/dev/null && git add .
            git -c user.name=test -c user.email=test@example.invalid -c commit.gpgsign=false \
              commit -qm test
            git rev-parse HEAD
            """);
    assertThat(runShellScript(folder, "sh bin/source-commit")).isEqualTo(commit);
    assertThat(
            runShellScript(
                folder, "git archive --prefix=tar/ HEAD | tar x; sh tar/bin/source-commit"))
        .isEqualTo(commit);
    assertThat(runShellScript(folder, "mkdir copy; cp -r bin .mvn copy; sh copy/bin/source-commit"))
        .isEqualTo("unknown");
    assertThat(runShellScript(folder, "echo >>.gitattributes; sh bin/source-commit"))
        .isEqualTo(commit + "-dirty");
  }

  private static String runShellScript(Path folder, String script) throws IOException {
    Process process =
        new ProcessBuilder("sh", "-ec", script)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.onExit().join().exitValue()).as(output).isZero();
    return output.strip();
  }
}
