package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the project's conventions that can be automated, across all source files. */
@GateTest
class SourceConventionsTest {
  /** Matches the source folders of the regular, full and browser tests. */
  private static final Pattern TEST_SOURCE_PATH_PATTERN =
      Pattern.compile("src/(test|full|browser)/java");

  private static final int CODE_LINES_PER_FILE_MAX = 400;
  private static final Set<String> SOURCE_EXTENSIONS =
      Set.of("java", "xml", "sh", "md", "css", "js", "html", "json", "toml", "properties", "txt");

  /** Matches paths and hosts that would tie the project to one machine or to one package mirror. */
  private static final Pattern MACHINE_SPECIFIC_PATTERN =
      Pattern.compile("(^|[^.\\w])/(work|root|farm)/|repo\\.maven|repo1\\.maven|proxy\\.golang");

  private static final Pattern PAUSE_CALL_PATTERN =
      Pattern.compile("\\b(parkNanos|waitForTimeout)\\(");

  /**
   * The number of pause calls that each test source file may contain. Except in the first file, the
   * pause is part of the fault or the load under test. To wait for a condition, use {@code Await}.
   */
  private static final Map<String, Long> ALLOWED_PAUSES =
      Map.of(
          "SoakWorkload.java", 1L, // A waiting helper whose deadline is on the soak test's clock.
          "LinearizabilityClient.java", 6L, // Paces a client, and backs off while its node is down.
          "GroupWriters.java", 2L, // Paces the writers of a fault run.
          "LinearizableTest.java", 1L, // The duration of an injected fault.
          "PausedHostTest.java", 1L, // The duration for which the host is suspended.
          "GroupNetwork.java", 1L, // Injected network latency.
          "HttpPeerTransportTest.java", 2L, // Servers that stall or answer slowly.
          "TimedBodyTest.java", 1L, // A response body that trickles.
          "TwoBrowsersTest.java", 1L); // Varies the moment of a key press during navigation.

  private static final Path PROJECT_ROOT = ProjectRoot.path();

  @Test
  void noSourceFileExceedsTheSizeLimit() throws IOException {
    List<String> tooLong = new ArrayList<>();
    for (Path file : listSourceFiles()) {
      if (Set.of("java", "js", "sh").contains(extension(file))) {
        long lines = linesOfCode(Files.readAllLines(file), extension(file));
        if (lines > CODE_LINES_PER_FILE_MAX) {
          tooLong.add(PROJECT_ROOT.relativize(file) + ": " + lines + " lines of code");
        }
      }
    }
    assertThat(tooLong)
        .as("files with more than %d lines of code, which should be split", CODE_LINES_PER_FILE_MAX)
        .isEmpty();
  }

  @Test
  void wholeBackstopStaysSmall() throws IOException {
    long lines = 0;
    Path folder = PROJECT_ROOT.resolve("core/safetynet/src/main/java/hotline/safetynet/backstop");
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        lines += linesOfCode(Files.readAllLines(file), "java");
      }
    }
    assertThat(lines).isBetween(1L, 550L);
  }

  @Test
  void commentsBlankLinesAndImportsDoNotCountAsCode() {
    String java =
        """
        import java.util.List;

        /**
         * A comment
           without a leading star.
         */
        class Product {
          /** One line. */
          // Another.
          /* A label. */ int area = 2
              * 3;
        }
        """;
    assertThat(linesOfCode(java.lines().toList(), "java")).isEqualTo(4);
    assertThat(linesOfCode(List.of("# A comment.", "", "rm build/*", "ls"), "sh")).isEqualTo(2);
  }

  /** Counts the lines that are not blank, an import or only a comment. */
  private static long linesOfCode(List<String> lines, String extension) {
    if (extension.equals("sh")) {
      return lines.stream().filter(line -> !line.matches("\\s*(#.*)?")).count();
    }
    long count = 0;
    boolean inComment = false;
    for (String line : lines) {
      String code = line.strip();
      if (inComment || code.startsWith("/*")) {
        int end = code.indexOf("*/");
        inComment = end < 0;
        code = inComment ? "" : code.substring(end + 2).strip();
      }
      if (!code.isEmpty() && !code.startsWith("//") && !code.startsWith("import ")) {
        count++;
      }
    }
    return count;
  }

  @Test
  void everyPackageHasAPackageInfo() throws IOException {
    List<String> undocumented = new ArrayList<>();
    for (Path file : listSourceFiles()) {
      Path folder = file.resolveSibling("");
      if (file.toString().endsWith(".java")
          && folder.toString().contains("src/main/java")
          && !Files.exists(folder.resolve("package-info.java"))) {
        undocumented.add(PROJECT_ROOT.relativize(folder).toString());
      }
    }
    assertThat(undocumented.stream().distinct()).as("packages without package-info.java").isEmpty();
  }

  @Test
  void classNamesAreUniqueAcrossPackages() throws IOException {
    List<String> names =
        listSourceFiles().stream()
            .filter(file -> file.toString().contains("src/main/java"))
            .map(file -> file.getFileName().toString().replace(".java", ""))
            .toList();
    Set<String> seen = new HashSet<>();
    // The last name belongs to two released classes, which cannot be renamed.
    assertThat(names.stream().filter(name -> !seen.add(name)))
        .containsOnly("package-info", "Parsed");
  }

  @Test
  void noFileRefersToTheBuildMachine() throws IOException {
    List<String> offending = new ArrayList<>();
    for (Path file : listSourceFiles()) {
      if (file.endsWith("SourceConventionsTest.java")) {
        continue;
      }
      for (String line : Files.readAllLines(file)) {
        if (MACHINE_SPECIFIC_PATTERN.matcher(line).find()) {
          offending.add(PROJECT_ROOT.relativize(file) + ": " + line.strip());
        }
      }
    }
    assertThat(offending).isEmpty();
  }

  @Test
  void noTestIsSkippedOrSleeps() throws IOException {
    Pattern forbidden =
        Pattern.compile("@Disabled|Assumptions\\.|\\bassume(True|False)\\(|Thread\\.sleep");
    List<String> found = new ArrayList<>();
    Map<String, Long> pauses = new TreeMap<>();
    for (Path file : listSourceFiles()) {
      if (TEST_SOURCE_PATH_PATTERN.matcher(file.toString()).find()
          && !file.endsWith("SourceConventionsTest.java")) {
        for (String line : Files.readAllLines(file)) {
          if (forbidden.matcher(line).find()) {
            found.add(PROJECT_ROOT.relativize(file) + ": " + line.strip());
          }
          // The programs in evaluation/bench/src/browser are measurements, not tests.
          if (PAUSE_CALL_PATTERN.matcher(line).find()
              && !file.startsWith(PROJECT_ROOT.resolve("evaluation/bench/src/browser"))) {
            pauses.merge(file.getFileName().toString(), 1L, Long::sum);
          }
        }
      }
    }
    assertThat(found).isEmpty();
    assertThat(pauses)
        .as("pauses in tests: wait with Await, or add a fault driver to ALLOWED_PAUSES")
        .containsExactlyInAnyOrderEntriesOf(ALLOWED_PAUSES);
  }

  private static List<Path> listSourceFiles() throws IOException {
    try (Stream<Path> files = Files.walk(PROJECT_ROOT)) {
      return files
          .filter(Files::isRegularFile)
          .filter(file -> SOURCE_EXTENSIONS.contains(extension(file)))
          .filter(file ->
              !PROJECT_ROOT.relativize(file).toString().matches("(.*/)?(target|\\.git|\\.mvn)/.*"))
          .toList();
    }
  }

  private static String extension(Path file) {
    String name = file.getFileName().toString();
    return name.substring(name.lastIndexOf('.') + 1);
  }
}
