package hotline.testkit.runner;

import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Prints the summary of {@code mvn verify}: how many tests it left out, and its slowest classes.
 */
final class QuickSummary {
  private static final Pattern TEST_CASE_PATTERN =
      Pattern.compile("<testcase name=\"(\\w+)[^\"]*\" classname=\"([\\w.]+)[^\"]*\"");
  private static final Pattern TEST_CLASS_PATTERN =
      Pattern.compile("<testsuite [^>]*?\\bname=\"([\\w.]+)\" time=\"([0-9.]+)\"");

  private QuickSummary() {}

  /** Prints the summary. The argument is the instant at which the build started. */
  public static void main(String[] arguments) throws IOException {
    print(ProjectRoot.path(), Instant.parse(arguments[0]), System.out);
  }

  static void print(Path root, Instant buildStart, PrintStream out) throws IOException {
    Set<String> omitted = new HashSet<>();
    Map<String, Double> secondsByClass = new TreeMap<>();
    for (Path module : ProjectRoot.modulesOf(root)) {
      omitted.addAll(TestSources.findTestsIn(module));
      for (String report : readReports(module.resolve("target/surefire-reports"), buildStart)) {
        TEST_CASE_PATTERN
            .matcher(report)
            .results()
            .forEach(test -> omitted.remove(test.group(2) + "#" + test.group(1)));
        TEST_CLASS_PATTERN
            .matcher(report)
            .results()
            .forEach(type -> secondsByClass.put(type.group(1), Double.valueOf(type.group(2))));
      }
    }
    out.println(
        "Tests left out: "
            + omitted.size()
            + ". Run .ci/run for most of them, or .ci/long for all.");
    out.println("Slowest test classes:");
    secondsByClass.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .limit(10)
        .forEach(type -> out.printf(Locale.ROOT, "%7.1f s  %s%n", type.getValue(), type.getKey()));
  }

  private static List<String> readReports(Path folder, Instant since) throws IOException {
    List<String> reports = new ArrayList<>();
    if (Files.isDirectory(folder)) {
      try (var files = Files.newDirectoryStream(folder, "TEST-*.xml")) {
        for (Path file : files) {
          if (!Files.getLastModifiedTime(file).toInstant().isBefore(since)) {
            reports.add(Files.readString(file));
          }
        }
      }
    }
    return reports;
  }
}
