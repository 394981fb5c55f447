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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The durations of the steps and of the test classes of one run. */
final class RunTimes {
  private static final int PRINTED_CLASSES_MAX = 20;
  private static final Pattern TEST_SUITE_PATTERN =
      Pattern.compile("<testsuite [^>]*?\\bname=\"([^\"]+)\" time=\"([0-9.]+)\"");

  /** The duration of a step, or of a class with its fixtures. */
  private record Row(double seconds, String stage, String name) {
    @Override
    public String toString() {
      return String.format(Locale.ROOT, "%7.1f\t%-9s\t%s", seconds, stage, name);
    }
  }

  private final List<Row> classes = new ArrayList<>();

  /** Adds a report, whose path below {@code surefire-reports} begins with its stage, if any. */
  void addReport(Path path, String text) {
    Matcher suite = TEST_SUITE_PATTERN.matcher(text);
    if (suite.find()) {
      String stage = path.getNameCount() > 1 ? path.getName(0).toString() : "quick";
      classes.add(new Row(Double.parseDouble(suite.group(2)), stage, suite.group(1)));
    }
  }

  /**
   * Writes all times to {@code times.tsv} in a folder, and prints the steps and the slowest
   * classes. The steps are those that the scripts in {@code .ci} have added to {@code steps.tsv}
   * since the start of the run.
   */
  void finish(Path folder, Instant start, PrintStream out) throws IOException {
    List<Row> rows = new ArrayList<>();
    Path steps = folder.resolve("steps.tsv");
    for (String line : Files.exists(steps) ? Files.readAllLines(steps) : List.<String>of()) {
      String[] cells = line.split("\t", -1);
      if (!Instant.parse(cells[0]).isBefore(start)) {
        rows.add(new Row(Double.parseDouble(cells[1]), "step", cells[2]));
      }
    }
    int printedCount = rows.size() + PRINTED_CLASSES_MAX;
    classes.stream().sorted(Comparator.comparingDouble(Row::seconds).reversed()).forEach(rows::add);
    Path file = Files.createDirectories(folder).resolve("times.tsv");
    Files.write(file, rows.stream().map(Row::toString).toList());
    out.println("Seconds of the steps and of the slowest classes; target/times.tsv has all:");
    rows.stream().limit(printedCount).forEach(out::println);
  }
}
