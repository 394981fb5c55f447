package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the real launcher and {@code find-jdk} scripts, in a checkout whose path contains spaces.
 * Maven and the JDK are replaced by stub scripts.
 */
class LauncherTest {
  private static final String UTF8_LOCALE = OS.MAC.isCurrentOs() ? "en_US.UTF-8" : "C.UTF-8";

  private static final String JAVA_STUB_SCRIPT =
      """
      #!/bin/sh
      for word; do
        case $word in -XX:AOTCacheOutput=*) echo "$*" >"${word#*=}"; exit 0 ;; esac
      done
      printf '%s ' "${LC_ALL:-}"
      printf '<%s>' "$@"
      echo
      """;
  private static final String MAVEN_STUB_SCRIPT =
      """
      #!/bin/sh
      echo "[INFO] a Maven log"
      echo "[INFO] Building hotline-text 1.0                [2/15]"
      echo "[INFO] Building jar: core/text/target/hotline-text.jar"
      echo built >>builds
      [ -z "${FAIL:-}" ] || { echo "[ERROR] no such symbol: Frobnicator"; exit 1; }
      sleep 0.3
      mkdir -p app/target
      echo jar >app/target/hotline.jar
      """;

  private static final String MODULES =
      """
      <module>core/text</module>
      <module>cli</module>
      <module>app</module>
      """;

  @TempDir private Path temp;
  private Path checkoutDirectory;
  private Path toolsDirectory;
  private final Map<String, String> extraEnvironment = new TreeMap<>();

  /** The exit code and output of a script. */
  private record ScriptResult(int code, String out, String err) {}

  @BeforeEach
  void createCheckout() throws IOException {
    checkoutDirectory = temp.resolve("check out");
    toolsDirectory = Files.createDirectory(temp.resolve("tools"));
    for (String name : List.of("hotline", "bin/find-jdk", "bin/jvm.sh", "bin/modules")) {
      Path to = checkoutDirectory.resolve(name);
      Files.createDirectories(to.resolveSibling(""));
      Files.copy(ProjectRoot.resolve(name), to);
      assertThat(to.toFile().setExecutable(true)).isTrue();
    }
    for (String name :
        List.of(
            "pom.xml",
            "app/pom.xml",
            "app/src/main/Main.java",
            "cli/pom.xml",
            "cli/src/main/java/A.java",
            "core/text/pom.xml",
            "core/text/src/main/java/B.java")) {
      Path to = checkoutDirectory.resolve(name);
      Files.createDirectories(to.resolveSibling(""));
      Files.writeString(to, name.equals("pom.xml") ? MODULES : name);
      backdate(to);
    }
    createStubJdk(temp.resolve("jdks/jdk 25"), "25.0.3");
    writeScript(toolsDirectory.resolve("mvn"), MAVEN_STUB_SCRIPT);
  }

  /** Backdates a file and its parent folders, so that they are older than the build. */
  private static void backdate(Path file) throws IOException {
    FileTime past = FileTime.from(Instant.now().minusSeconds(60));
    for (Path one = file; !one.endsWith("check out"); one = one.resolveSibling("")) {
      Files.setLastModifiedTime(one, past);
    }
  }

  @Test
  void finderSelectsOnlyTheRequiredJdkVersion() throws Exception {
    createStubJdk(temp.resolve("jdks/a 17"), "17.0.1");
    createStubJdk(temp.resolve("jdks/b 250"), "250");
    assertThat(runFindJdk("").out()).isEqualTo(temp.resolve("jdks/jdk 25") + "\n");

    Path own = temp.resolve("own jdk");
    createStubJdk(own, "25");
    assertThat(runFindJdk(own.toString()).out()).isEqualTo(own + "\n");
    assertThat(runFindJdk(temp.resolve("jdks/a 17").toString()).out())
        .isEqualTo(temp.resolve("jdks/jdk 25") + "\n");
  }

  @Test
  void finderFollowsSymbolicLinksOnThePath() throws Exception {
    Path elsewhere = temp.resolve("elsewhere");
    createStubJdk(elsewhere, "25.0.1");
    Files.createSymbolicLink(toolsDirectory.resolve("javac"), Path.of("link"));
    Files.createSymbolicLink(toolsDirectory.resolve("link"), elsewhere.resolve("bin/javac"));
    assertThat(runFindJdk("").out()).isEqualTo(elsewhere.toRealPath() + "\n");
  }

  @Test
  void missingJdkIsReportedWithAdvice() throws Exception {
    extraEnvironment.put("HOTLINE_JDKS", temp.resolve("none").toString());
    for (ScriptResult result :
        List.of(
            runFindJdk(""),
            runLauncher(checkoutDirectory, checkoutDirectory.resolve("hotline"), "demo"))) {
      assertThat(result.code()).isEqualTo(1);
      assertThat(result.out()).isEmpty();
      assertThat(result.err())
          .isEqualTo(
              "hotline needs JDK 25 and found none: install one,"
                  + " or set JAVA_HOME to its folder\n");
    }
  }

  @GateTest
  @ParameterizedTest
  @ValueSource(
      strings = {"cli/src/main/java/A.java", "core/text/src/main/java/B.java", "core/text/pom.xml"})
  void launcherRebuildsOnlyWhenSourcesAreNewer(String changed) throws Exception {
    Path hotline = checkoutDirectory.resolve("hotline");
    ScriptResult first = runLauncher(checkoutDirectory, hotline, "status", "show", "two words");
    assertThat(first.code()).isEqualTo(0);
    assertThat(first.err().lines()).hasSize(3).contains("hotline:   [2/15] hotline-text");
    assertThat(first.err()).doesNotContain("[INFO]");
    assertThat(first.out()).endsWith("<status><show><two words>\n");
    assertThat(first.out()).contains("<-XX:TieredStopAtLevel=1>").contains("<-XX:AOTCache=");

    assertThat(runLauncher(checkoutDirectory, hotline, "up").err()).isEmpty();
    for (String serverCommand : List.of("up", "trial", "witness", "host machine up")) {
      assertThat(runLauncher(checkoutDirectory, hotline, serverCommand.split(" ")).out())
          .doesNotContain("Tiered")
          .contains("<-XX:+ExitOnOutOfMemoryError>", "<-XX:+DisplayVMOutputToStderr>");
    }
    assertThat(countBuilds()).isEqualTo(1);

    Path source = checkoutDirectory.resolve(changed);
    Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(1)));
    assertThat(runLauncher(checkoutDirectory, hotline, "up").err()).contains("building");
    assertThat(countBuilds()).isEqualTo(2);
  }

  @GateTest
  @Test
  void noTrainingRunsBeforeOrBesideTheDemo() throws Exception {
    Path hotline = checkoutDirectory.resolve("hotline");
    assertThat(runLauncher(checkoutDirectory, hotline, "demo").out())
        .endsWith("<demo>\n")
        .doesNotContain("AOTCache");

    // This process takes the place of a demo that is still running.
    Path marker = checkoutDirectory.resolve("app/target/demo.pid");
    String endedDemo = Files.readString(marker);
    Files.writeString(marker, ProcessHandle.current().pid() + "\n");
    assertThat(runLauncher(checkoutDirectory, hotline, "status").out()).endsWith("<status>\n");
    assertThat(checkoutDirectory.resolve("app/target/rehearsal.log")).doesNotExist();

    Files.writeString(marker, endedDemo);
    assertThat(runLauncher(checkoutDirectory, hotline, "status").out()).contains("AOTCache=");
    assertThat(runLauncher(checkoutDirectory, hotline, "demo").out()).contains("AOTCache=");
  }

  /** The JDK would otherwise run cached machine code on a processor that lacks its instructions. */
  @GateTest
  @Test
  void aotCacheIsCreatedAndUsedWithAdapterCachingDisabled() throws Exception {
    assertThat(runLauncher(checkoutDirectory, checkoutDirectory.resolve("hotline"), "up").out())
        .contains("<-XX:+UnlockDiagnosticVMOptions><-XX:-AOTAdapterCaching>")
        .contains("<-XX:AOTCache=");
    try (var caches = Files.newDirectoryStream(checkoutDirectory.resolve("app/target"), "*.aot")) {
      assertThat(caches.iterator().next())
          .content()
          .contains("-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching");
    }
  }

  @GateTest
  @Test
  void launcherWorksFromAnyDirectoryAndThroughSymbolicLinks() throws Exception {
    Path link = temp.resolve("a link");
    Files.createSymbolicLink(link, Path.of("another"));
    Files.createSymbolicLink(temp.resolve("another"), checkoutDirectory.resolve("hotline"));
    assertThat(runLauncher(temp, link, "demo").out()).endsWith("<demo>\n");
  }

  @GateTest
  @Test
  void plainLocaleIsReplacedByAUtf8Locale() throws Exception {
    Path hotline = checkoutDirectory.resolve("hotline");
    assertThat(runLauncher(checkoutDirectory, hotline, "demo").out())
        .startsWith(UTF8_LOCALE + " <");
    extraEnvironment.put("LC_ALL", "POSIX");
    assertThat(runLauncher(checkoutDirectory, hotline, "demo").out())
        .startsWith(UTF8_LOCALE + " <");
    extraEnvironment.put("LC_ALL", "de_CH.UTF-8");
    assertThat(runLauncher(checkoutDirectory, hotline, "demo").out()).startsWith("de_CH.UTF-8 <");
  }

  @GateTest
  @Test
  void failedBuildShowsItsErrorAndTheLogFile() throws Exception {
    extraEnvironment.put("FAIL", "1");
    ScriptResult result =
        runLauncher(checkoutDirectory, checkoutDirectory.resolve("hotline"), "demo");
    assertThat(result.code()).isEqualTo(1);
    assertThat(result.err())
        .contains("Frobnicator")
        .contains(checkoutDirectory.resolve("app/target/build.log").toString())
        .doesNotContain("[INFO]");
    extraEnvironment.clear();
    assertThat(runLauncher(checkoutDirectory, checkoutDirectory.resolve("hotline"), "demo").code())
        .isEqualTo(0);
  }

  @Test
  void missingMavenIsReportedWithAdvice() throws Exception {
    Files.delete(toolsDirectory.resolve("mvn"));
    ScriptResult result =
        runLauncher(checkoutDirectory, checkoutDirectory.resolve("hotline"), "demo");
    assertThat(result.code()).isEqualTo(1);
    assertThat(result.err().lines()).hasSize(1);
    assertThat(result.err()).contains("Install Maven 3.8.7 or newer");
  }

  @GateTest
  @Test
  void concurrentLaunchesBuildOnlyOnce() throws Exception {
    List<Process> both = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      both.add(
          startScript(
              checkoutDirectory, List.of(checkoutDirectory.resolve("hotline").toString(), "demo")));
    }
    for (Process one : both) {
      assertThat(awaitExit(one).out()).endsWith("<demo>\n");
    }
    assertThat(countBuilds()).isEqualTo(1);
  }

  @GateTest
  @Test
  void staleBuildLockIsIgnored() throws Exception {
    Process dead = new ProcessBuilder("true").start();
    dead.waitFor();
    Path target = Files.createDirectories(checkoutDirectory.resolve("app/target"));
    Files.createSymbolicLink(target.resolve("build.lock"), Path.of(Long.toString(dead.pid())));
    assertThat(runLauncher(checkoutDirectory, checkoutDirectory.resolve("hotline"), "demo").code())
        .isEqualTo(0);
    assertThat(countBuilds()).isEqualTo(1);
  }

  private long countBuilds() throws IOException {
    return Files.readAllLines(checkoutDirectory.resolve("builds")).size();
  }

  private ScriptResult runFindJdk(String javaHome) throws Exception {
    extraEnvironment.put("JAVA_HOME", javaHome);
    return awaitExit(
        startScript(temp, List.of(checkoutDirectory.resolve("bin/find-jdk").toString())));
  }

  private ScriptResult runLauncher(Path workingDirectory, Path hotline, String... args)
      throws Exception {
    List<String> command = new ArrayList<>(List.of(hotline.toString()));
    command.addAll(List.of(args));
    return awaitExit(startScript(workingDirectory, command));
  }

  private Process startScript(Path workingDirectory, List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(workingDirectory.toFile());
    Map<String, String> environment = builder.environment();
    environment.clear();
    environment.put("PATH", toolsDirectory + ":" + basicToolsDirectory());
    environment.put("HOTLINE_JDKS", temp.resolve("jdks").toString());
    environment.putAll(extraEnvironment);
    return builder.start();
  }

  /** Returns a folder with wrappers for the basic system tools, but without Java or Maven. */
  private Path basicToolsDirectory() throws IOException {
    Path plain = temp.resolve("plain");
    if (!Files.exists(plain)) {
      Files.createDirectory(plain);
      for (String name :
          List.of(
              "dirname",
              "readlink",
              "ln",
              "rm",
              "mkdir",
              "rmdir",
              "cksum",
              "tr",
              "grep",
              "sed",
              "find",
              "head",
              "tail",
              "touch",
              "cat",
              "mv",
              "sleep")) {
        for (String folder : List.of("/usr/bin", "/bin")) {
          Path tool = Path.of(folder, name);
          if (Files.exists(tool) && !Files.exists(plain.resolve(name))) {
            writeScript(plain.resolve(name), "#!/bin/sh\nexec " + tool + " \"$@\"\n");
          }
        }
      }
    }
    return plain;
  }

  private static ScriptResult awaitExit(Process process) throws Exception {
    process.getOutputStream().close();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    return new ScriptResult(process.waitFor(), out, err);
  }

  private static void createStubJdk(Path home, String version) throws IOException {
    Files.createDirectories(home.resolve("bin"));
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
    writeScript(home.resolve("bin/javac"), "#!/bin/sh\n");
    writeScript(home.resolve("bin/java"), JAVA_STUB_SCRIPT);
  }

  private static void writeScript(Path file, String text) throws IOException {
    Files.writeString(file, text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }
}
