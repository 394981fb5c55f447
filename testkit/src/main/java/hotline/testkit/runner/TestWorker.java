package hotline.testkit.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * The main class of a {@link TestJvm}. It runs each test class whose name it reads from standard
 * input, and then prints a line with the numbers of tests that have passed and failed.
 */
final class TestWorker {
  /** The folder of a module that receives the output and the failures of each class. */
  static final String LOG_FOLDER = "target/test-logs";

  private static final int STACK_TRACE_LINES_MAX = 25;

  private TestWorker() {}

  /** Runs test classes until the input ends. The argument is the prefix of each result line. */
  public static void main(String[] arguments) {
    BufferedReader names = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    PrintStream out = System.out;
    System.setIn(InputStream.nullInputStream());
    try {
      for (String name = names.readLine(); name != null; name = names.readLine()) {
        out.println(arguments[0] + run(name));
      }
    } catch (IOException | RuntimeException | Error e) {
      e.printStackTrace(out);
    }
    // Tests may have left threads behind.
    System.exit(0);
  }

  private static String run(String className) throws IOException {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(className))
                .build(),
            listener);
    TestExecutionSummary summary = listener.getSummary();
    long passed = summary.getTestsSucceededCount();
    // A skipped or aborted test counts as failed, and so does a failure outside the test methods.
    long failed =
        Math.max(1, summary.getTestsFoundCount())
            - passed
            + summary.getContainersFoundCount()
            - summary.getContainersSucceededCount();
    if (failed > 0) {
      try (var report =
          new PrintWriter(Files.newBufferedWriter(Path.of(LOG_FOLDER, className + ".failures")))) {
        if (summary.getFailures().isEmpty()) {
          report.println("A test was skipped or aborted, or the class has no test.");
        }
        summary.printFailuresTo(report, STACK_TRACE_LINES_MAX);
      }
    }
    return passed + " " + failed;
  }
}
