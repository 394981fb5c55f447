package hotline.testkit.runner;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Prints the progress and the summary of a run. This class is not thread-safe. */
final class SuiteReport {
  private static final int EXPLAINED_FAILURES_MAX = 5;
  private static final int LINE_LENGTH_MAX = 400;

  private final PrintStream out;
  private final int jobCount;
  private final List<Job.Result> results = new ArrayList<>();
  private final long startNs = System.nanoTime();

  SuiteReport(PrintStream out, int jobCount) {
    this.out = out;
    this.jobCount = jobCount;
  }

  void add(Job.Result result) {
    results.add(result);
    out.printf(
        Locale.ROOT,
        "[%d/%d] %s ",
        results.size(),
        jobCount,
        result.hasPassed() ? "passed" : "FAILED");
    printTime(result.job().name(), result.time());
  }

  /** Prints the times and the failures, and returns whether every job has passed. */
  boolean finish() throws IOException {
    if (!results.isEmpty()) {
      printTimes();
    }
    List<Job> failed =
        results.stream().filter(each -> !each.hasPassed()).map(Job.Result::job).toList();
    for (int i = 0; i < failed.size(); i++) {
      out.println("FAILED: " + failed.get(i).name());
      if (i < EXPLAINED_FAILURES_MAX && failed.get(i) instanceof Job.TestClass job) {
        printLines(Files.readAllLines(TestJvm.failuresOf(job)).stream().limit(80).toList());
        Path log = TestJvm.logOf(job);
        out.println("The end of " + log + ":");
        printLines(Files.readAllLines(log).reversed().stream().limit(40).toList().reversed());
      }
    }
    out.printf(
        Locale.ROOT,
        "%d passed, %d failed%n",
        results.stream().mapToLong(Job.Result::passedCount).sum(),
        results.stream().mapToLong(Job.Result::failedCount).sum());
    return failed.isEmpty() && results.size() == jobCount;
  }

  private void printTimes() {
    out.println("The slowest classes and scripts:");
    results.stream()
        .sorted(Comparator.comparing(Job.Result::time).reversed())
        .limit(10)
        .forEach(each -> printTime(each.job().name(), each.time()));
    out.println("The sum of the times in each part, which overlap:");
    Map<String, Duration> sums = new TreeMap<>();
    results.forEach(each -> sums.merge(each.job().parts().getFirst(), each.time(), Duration::plus));
    sums.forEach(this::printTime);
    printTime("elapsed in all", Duration.ofNanos(System.nanoTime() - startNs));
  }

  private void printTime(String name, Duration time) {
    out.printf(Locale.ROOT, "%7.1f s  %s%n", time.toMillis() / 1e3, name);
  }

  private void printLines(List<String> lines) {
    lines.forEach(line -> out.println(line.substring(0, Math.min(line.length(), LINE_LENGTH_MAX))));
  }
}
