package hotline.testkit.runner;

import hotline.testkit.ProjectRoot;
import hotline.testkit.Suite;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Selects the jobs of a suite, runs them and records their results. */
record SuiteRunner(Suite suite, Path root, ResultFile results, PrintStream out) {
  private static final Duration SCRIPT_TIMEOUT = Duration.ofHours(3);
  private static final String USUAL_TIMES_FILE = ".ci/test-times.tsv";

  /** The checks of the long suite that are not test classes. */
  private static final List<Job> LONG_SCRIPTS =
      List.of(
          new Job.Script(".ci/scripts", List.of("browser")),
          new Job.Script(".ci/fuzz", List.of("traffic")),
          new Job.Script(".ci/jdk17", List.of("jdk17")),
          new Job.Script("release/test/run", List.of("release")));

  /**
   * Runs the current {@link Suite}, and exits with 1 if a job fails. The arguments are the folders
   * of the modules. The scripts in {@code .ci} also set the system properties {@code parts}, {@code
   * results}, {@code commit} and {@code resume}.
   */
  public static void main(String[] modules)
      throws IOException, InterruptedException, ExecutionException {
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroy)));
    String file = System.getProperty("results", "");
    String parts = System.getProperty("parts", "");
    var results =
        new ResultFile(
            file.isEmpty() ? null : Path.of(file), System.getProperty("commit", "unknown"));
    var runner = new SuiteRunner(Suite.current(), ProjectRoot.path(), results, System.out);
    List<Job> jobs;
    try {
      jobs =
          runner.select(
              List.of(modules), parts.isEmpty() ? List.of() : List.of(parts.split(" ", -1)));
    } catch (IllegalStateException e) {
      System.err.println("ci: " + e.getMessage());
      System.exit(1);
      return;
    }
    System.exit(runner.run(jobs, Boolean.getBoolean("resume")) ? 0 : 1);
  }

  /**
   * Returns the jobs of some parts, or all jobs if no part is named. The jobs that failed last time
   * come first. Long jobs follow, so that short ones fill the cores at the end: the modules run
   * from the top down, and their classes by their recorded or usual times.
   *
   * @throws IllegalStateException if there is no such job
   */
  List<Job> select(List<String> modules, List<String> parts) throws IOException {
    Map<String, Double> usualSeconds = readUsualSeconds();
    Comparator<Job> byTime =
        Comparator.comparingDouble(
            job -> Math.max(results.secondsOf(job), usualSeconds.getOrDefault(job.name(), 0.0)));
    List<Job> jobs = new ArrayList<>();
    for (String module : modules.reversed()) {
      new TestModule(root.resolve(module))
          .findTestClasses(suite).stream()
              .filter(job -> !isRepetition(job, parts))
              .sorted(byTime.reversed())
              .forEach(jobs::add);
    }
    if (suite == Suite.LONG) {
      jobs.addAll(LONG_SCRIPTS);
    }
    jobs.removeIf(job -> !parts.isEmpty() && Collections.disjoint(job.parts(), parts));
    if (jobs.isEmpty()) {
      throw new IllegalStateException(
          "the %s suite has no tests in %s. Name another part."
              .formatted(suite.name().toLowerCase(Locale.ROOT), parts));
    }
    jobs.sort(Comparator.comparing(job -> !results.hasFailed(job)));
    return jobs;
  }

  /** Returns whether the long suite omits a class, because it would only repeat the gate. */
  private boolean isRepetition(Job.TestClass job, List<String> parts) {
    return suite == Suite.LONG
        && !job.growsInLongSuite()
        && !Suite.includesAll()
        && !parts.contains(job.parts().getLast());
  }

  private Map<String, Double> readUsualSeconds() throws IOException {
    Path table = root.resolve(USUAL_TIMES_FILE);
    return (Files.exists(table) ? Files.readAllLines(table) : List.<String>of())
        .stream()
            .filter(line -> !line.startsWith("#"))
            .map(line -> line.split("\t", -1))
            .collect(Collectors.toMap(row -> row[0], row -> Double.valueOf(row[1])));
  }

  /**
   * Runs jobs, and returns whether all have passed.
   *
   * @param resume whether to leave out the jobs that are recorded as passed
   */
  boolean run(List<Job> selected, boolean resume)
      throws IOException, InterruptedException, ExecutionException {
    List<Job> jobs =
        selected.stream().filter(job -> !resume || results.passedOn(job).isEmpty()).toList();
    List<Job.TestClass> classes =
        jobs.stream()
            .filter(Job.TestClass.class::isInstance)
            .map(Job.TestClass.class::cast)
            .toList();
    out.printf(
        "Running %s test methods in %s classes.%n",
        classes.stream().mapToInt(Job.TestClass::methodCount).sum(), classes.size());
    results.markPending(jobs);
    SuiteReport report = new SuiteReport(out, jobs.size());
    Consumer<Job.Result> listener =
        result -> {
          results.add(result);
          report.add(result);
        };
    new JobQueue(suite, classes).run(listener);
    for (Job job : jobs) {
      if (job instanceof Job.Script script) {
        listener.accept(runScript(script));
      }
    }
    if (resume) {
      listEarlierPasses(selected.stream().filter(job -> !jobs.contains(job)).toList());
    }
    return report.finish();
  }

  private Job.Result runScript(Job.Script script) throws IOException, InterruptedException {
    long startNs = System.nanoTime();
    List<String> command = new ArrayList<>(List.of(root.resolve(script.name()).toString()));
    if (Suite.includesAll() && script.parts().contains("release")) {
      command.add("all");
    }
    Process process = new ProcessBuilder(command).inheritIO().start();
    boolean passed = process.waitFor(SCRIPT_TIMEOUT) && process.exitValue() == 0;
    TestJvm.kill(process.toHandle());
    return new Job.Result(
        script, passed ? 1 : 0, passed ? 0 : 1, Duration.ofNanos(System.nanoTime() - startNs));
  }

  private void listEarlierPasses(List<Job> omitted) {
    out.println("Not repeated, because they have already passed: " + omitted.size());
    for (Job job : omitted) {
      results
          .passedOn(job)
          .filter(commit -> !results.isCurrent(commit))
          .ifPresent(
              commit -> out.println("  " + job.name() + " passed on earlier sources: " + commit));
    }
  }
}
