package hotline.testkit;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Summarises Surefire's reports of all modules, and gives the verdict on a run. Unlike Surefire, it
 * does not accept a skipped test, or a test in the source files that the gate has not run.
 */
final class TestSummary {
  private static final Pattern TEST_CASE_PATTERN =
      Pattern.compile(
          "<testcase name=\"(\\w*)[^\"]*\" classname=\"([\\w.]+)[^\"]*\" time=\"[0-9.]+\""
              + "(?:>\\s*<(failure|error|skipped))?");

  /** Matches a source file some of whose tests belong only to the long suite. */
  private static final Pattern LONG_SUITE_PATTERN =
      Pattern.compile("@LongTest|@InBrowser|extends (BrowserTest|CallPageTest)");

  private final List<Path> modules;
  private final Set<String> ranTests = new TreeSet<>();
  private final Set<String> failedTests = new TreeSet<>();
  private final RunTimes times = new RunTimes();
  private int passedCount;

  /** Reads the reports that have been written since the given instant. */
  TestSummary(List<Path> modules, Instant since) throws IOException {
    this.modules = modules;
    for (Path module : modules) {
      Path folder = module.resolve("target/surefire-reports");
      try (Stream<Path> files = Files.isDirectory(folder) ? Files.walk(folder) : Stream.empty()) {
        for (Path file : files.filter(each -> each.toString().endsWith(".xml")).toList()) {
          if (!Files.getLastModifiedTime(file).toInstant().isBefore(since)) {
            String report = Files.readString(file);
            TEST_CASE_PATTERN.matcher(report).results().forEach(this::add);
            times.addReport(folder.relativize(file), report);
          }
        }
      }
    }
  }

  /**
   * Prints the summary, and exits with 1 unless the run has passed. The arguments are the instant
   * at which the run started and, after the whole gate, the word {@code whole}.
   */
  public static void main(String[] arguments) throws IOException {
    Instant since = Instant.parse(arguments[0]);
    var summary = new TestSummary(ProjectRoot.modulesOf(ProjectRoot.path()), since);
    summary.times.finish(ProjectRoot.path().resolve("target"), since, System.out);
    System.exit(summary.print(List.of(arguments).contains("whole"), System.out) ? 0 : 1);
  }

  private void add(MatchResult testCase) {
    String name = testCase.group(2) + "#" + testCase.group(1);
    ranTests.add(name);
    if (testCase.group(3) == null) {
      passedCount++;
    } else {
      failedTests.add(name + " (" + testCase.group(3) + ")");
    }
  }

  /** Prints the summary, and returns whether every test has passed. */
  boolean print(boolean isWholeGate, PrintStream out) throws IOException {
    int omittedCount = 0;
    Set<String> problems = new TreeSet<>(failedTests);
    for (Path module : modules) {
      omittedCount += Math.toIntExact(omittedTests(module, false).count());
      if (isWholeGate) {
        omittedTests(module, true).forEach(test -> problems.add(test + " (did not run)"));
      }
    }
    out.println("Tests left out: " + omittedCount + ". Run .ci/run and .ci/long for all.");
    problems.forEach(problem -> out.println("FAILED " + problem));
    out.println(passedCount + " passed, " + problems.size() + " failed");
    return problems.isEmpty();
  }

  private Stream<String> omittedTests(Path module, boolean ofGateOnly) throws IOException {
    return TestSources.findTestsIn(
            module, text -> !ofGateOnly || !LONG_SUITE_PATTERN.matcher(text).find())
        .stream()
        .filter(test -> !ranTests.contains(test));
  }
}
