package hotline.testkit;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Prints the summary at the end of a build: the tests that were left out, and the ten slowest
 * classes.
 *
 * <p>It compares the test methods in the source files with those in Surefire's reports, and so does
 * not depend on {@link SuiteFilter}. A run of the long suite fails if a test of the selected parts
 * did not run, for example because no profile compiles its folder or Surefire ignores its name.
 */
public final class SuiteReport {
  private static final Pattern TEST_SOURCE_PATH_PATTERN =
      Pattern.compile("(?:[^/]+/)?([^/]+)/src/(test|full|browser)/java/(.*)\\.java");
  private static final Pattern TEST_METHOD_PATTERN =
      Pattern.compile(
          "^  @(?:Test|ParameterizedTest|RepeatedTest|TestFactory|FuzzTest)\\b.*?"
              + "^  [\\w<>]+ (\\w+)\\(",
          Pattern.MULTILINE | Pattern.DOTALL);
  private static final Pattern BROWSER_CLASS_PATTERN = Pattern.compile("(?m)^@InBrowser\\b");
  private static final Pattern REPORTED_TEST_CASE_PATTERN =
      Pattern.compile("<testcase name=\"(\\w+)[^\"]*\" classname=\"([\\w.]+)[^\"]*\"");
  private static final Pattern REPORTED_TEST_CLASS_PATTERN =
      Pattern.compile("<testsuite [^>]*?\\bname=\"([\\w.]+)\" time=\"([0-9.]+)\"");

  /** The file in which the quick suite lists the tests that it has left out. */
  private static final String QUICK_SUITE_OMISSIONS_FILE = "target/left-out.txt";

  private final Set<String> testsNotRun = new TreeSet<>();
  private final Map<String, List<String>> partsByTestClass = new TreeMap<>();
  private final Map<String, Double> secondsByTestClass = new TreeMap<>();

  /**
   * Creates a report from the test sources under {@code root} and from the Surefire reports that
   * were written since {@code buildStart}.
   */
  SuiteReport(Path root, Instant buildStart) throws IOException {
    List<String> executedTests = new ArrayList<>();
    for (Path file : listSourcesAndReports(root)) {
      String name = root.relativize(file).toString().replace('\\', '/');
      Matcher source = TEST_SOURCE_PATH_PATTERN.matcher(name);
      if (source.matches()) {
        String type = source.group(3).replace('/', '.');
        String text = Files.readString(file);
        boolean usesBrowser =
            source.group(2).equals("browser") || BROWSER_CLASS_PATTERN.matcher(text).find();
        partsByTestClass.put(
            type,
            usesBrowser
                ? List.of("browser")
                : List.of(source.group(1), type.replaceFirst("hotline\\.(\\w+).*", "$1")));
        TEST_METHOD_PATTERN
            .matcher(text)
            .results()
            .forEach(method -> testsNotRun.add(type + "#" + method.group(1)));
      } else if (name.matches(".+/target/surefire-reports/TEST-.*\\.xml")
          && !Files.getLastModifiedTime(file).toInstant().isBefore(buildStart)) {
        String report = Files.readString(file);
        REPORTED_TEST_CASE_PATTERN
            .matcher(report)
            .results()
            .forEach(test -> executedTests.add(test.group(2) + "#" + test.group(1)));
        Matcher type = REPORTED_TEST_CLASS_PATTERN.matcher(report);
        if (type.find()) {
          secondsByTestClass.put(type.group(1), Double.valueOf(type.group(2)));
        }
      }
    }
    executedTests.forEach(testsNotRun::remove);
  }

  /**
   * Prints the summary. The arguments are the project's root folder and the instant at which the
   * build started.
   */
  public static void main(String[] arguments) throws IOException {
    SuiteReport report = new SuiteReport(Path.of(arguments[0]), Instant.parse(arguments[1]));
    report.combineWithQuickSuite(
        Suite.current(), Path.of(arguments[0], QUICK_SUITE_OMISSIONS_FILE));
    report.printSummary(System.out);
    List<String> missed =
        report.testsNotRunIn(System.getProperty(SuiteFilter.PARTS_PROPERTY_NAME, ""));
    if (Suite.isLong() && !missed.isEmpty()) {
      System.out.println("The long suite must run every test of its parts, but missed " + missed);
      System.exit(1);
    }
  }

  /**
   * Lets the gate's summary cover both of its builds. The quick suite writes what it has left out
   * to {@code file}, and the gate reports only the tests that neither has run.
   */
  void combineWithQuickSuite(Suite suite, Path file) throws IOException {
    if (suite == Suite.QUICK) {
      Files.createDirectories(file.resolveSibling(""));
      Files.write(file, testsNotRun);
    } else if (suite == Suite.GATE && Files.exists(file)) {
      testsNotRun.retainAll(Set.copyOf(Files.readAllLines(file)));
    }
  }

  /** Returns the test methods that did not run, as {@code package.Class#method}. */
  Set<String> testsNotRun() {
    return testsNotRun;
  }

  /**
   * Returns the test methods of some parts of the long suite that did not run. A test in {@code
   * src/browser}, or in a class that is marked {@link InBrowser}, belongs to the part {@code
   * browser}. Any other belongs to its module, and to the module whose package it is in.
   *
   * @param parts the names of the parts, separated by commas; empty for all parts
   */
  List<String> testsNotRunIn(String parts) {
    List<String> names = List.of(parts.split(",", -1));
    return testsNotRun.stream()
        .filter(test ->
            parts.isEmpty()
                || partsByTestClass.getOrDefault(test.replaceFirst("#.*", ""), names).stream()
                    .anyMatch(names::contains))
        .toList();
  }

  void printSummary(PrintStream out) {
    if (testsNotRun.isEmpty()) {
      out.println("Every test has run.");
    } else {
      Map<String, Integer> counts = new TreeMap<>();
      testsNotRun.forEach(test -> counts.merge(test.replaceAll(".*\\.|#.*", ""), 1, Integer::sum));
      out.println("Tests left out: " + testsNotRun.size() + ". Run .ci/long for all of them.");
      StringBuilder line = new StringBuilder(" ");
      for (Map.Entry<String, Integer> type : counts.entrySet()) {
        if (line.length() > 72) {
          out.println(line);
          line.setLength(1);
        }
        line.append(' ').append(type.getKey()).append(" (").append(type.getValue()).append(')');
      }
      out.println(line);
    }
    out.println("Slowest test classes:");
    secondsByTestClass.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .limit(10)
        .forEach(type -> out.printf(Locale.ROOT, "%7.1f s  %s%n", type.getValue(), type.getKey()));
  }

  private static List<Path> listSourcesAndReports(Path root) throws IOException {
    List<Path> files = new ArrayList<>();
    try (Stream<Path> modules = Files.walk(root, 2)) {
      for (Path module : modules.toList()) {
        for (Path folder :
            List.of(module.resolve("src"), module.resolve("target/surefire-reports"))) {
          if (Files.isDirectory(folder)) {
            try (Stream<Path> paths = Files.walk(folder)) {
              paths.filter(Files::isRegularFile).forEach(files::add);
            }
          }
        }
      }
    }
    return files;
  }
}
