package hotline.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the partial runs of the CI suite ({@link Suite#GATE}) together cover every test of the
 * long suite, and contain nothing else.
 */
class SuiteTest {
  private static final List<Integer> FIRST_CI_RUN_NUMBERS = List.of(0, 7, 999_999_000);

  /** Declares one sample method for each way of annotating a test. */
  interface AnnotatedSamples {
    void unannotatedTest();

    @RotatingTest
    void rotatingTest();

    @GateTest
    void gateTest();

    /** A sample method that is annotated as a browser test. It is never run. */
    @InBrowser
    void browserTest();

    @InBrowser
    void secondBrowserTest();

    @InBrowser
    @GateTest
    void browserAndGateTest();

    /** A sample method that is annotated as a long test of the first CI group. It is never run. */
    @LongTest(slice = 0)
    void longTestInFirstSlice();

    /** A sample method that is annotated as a long test of the last CI group. It is never run. */
    @LongTest(slice = LongTest.SLICES - 1)
    void longTestInLastSlice();
  }

  @GateTest
  interface GateSamples {
    /** A sample method that is annotated as a long test in a class of gate tests. */
    @LongTest(slice = 1)
    void longTest();
  }

  @InBrowser
  static class BrowserBase {}

  static final class SubclassOfBrowserBase extends BrowserBase {}

  private static List<String> sampleMethodNamesInSuite(Suite suite, int ciRunNumber) {
    List<String> names = new ArrayList<>();
    for (Method method : AnnotatedSamples.class.getMethods()) {
      if (SuiteFilter.isIncludedInSuite(suite, ciRunNumber, AnnotatedSamples.class, method)) {
        names.add(method.getName());
      }
    }
    return names;
  }

  @Test
  void quickSuiteAlwaysRunsOnlyUnannotatedTests() {
    for (int ciRunNumber = 0; ciRunNumber < LongTest.SLICES; ciRunNumber++) {
      assertThat(sampleMethodNamesInSuite(Suite.QUICK, ciRunNumber))
          .containsExactlyInAnyOrder("unannotatedTest", "rotatingTest");
      assertThat(Suite.QUICK.selectSeeds(2, 9, ciRunNumber)).containsExactly(0L, 1L);
      assertThat(Suite.QUICK.selectCases(List.of("a", "b", "c"), 1, 2, ciRunNumber))
          .containsExactly("a");
    }
  }

  @Test
  void consecutiveCiRunsCoverEveryTestOfLongSuite() {
    assertThat(sampleMethodNamesInSuite(Suite.LONG, 0))
        .hasSameSizeAs(AnnotatedSamples.class.getMethods());
    for (int firstRunNumber : FIRST_CI_RUN_NUMBERS) {
      List<String> selectedNames = sampleMethodNamesInSuite(Suite.QUICK, 0);
      for (int ciRunNumber = firstRunNumber;
          ciRunNumber < firstRunNumber + LongTest.SLICES;
          ciRunNumber++) {
        assertThat(sampleMethodNamesInSuite(Suite.GATE, ciRunNumber))
            .contains("rotatingTest", "gateTest", "browserAndGateTest")
            .doesNotContain("unannotatedTest");
        selectedNames.addAll(sampleMethodNamesInSuite(Suite.GATE, ciRunNumber));
      }
      assertThat(selectedNames).hasSameElementsAs(sampleMethodNamesInSuite(Suite.LONG, 0));
      assertThat(selectedNames).containsOnlyOnce("longTestInFirstSlice", "longTestInLastSlice");
      assertThat(selectedNames)
          .filteredOn("browserTest"::equals)
          .hasSize(LongTest.SLICES / InBrowser.SLICES);
    }
  }

  @Test
  void longTestInAClassOfGateTestsRunsOnlyInItsSlice() throws NoSuchMethodException {
    Method method = GateSamples.class.getMethod("longTest");
    assertThat(
            IntStream.range(0, LongTest.SLICES)
                .filter(rotation ->
                    SuiteFilter.isIncludedInSuite(Suite.GATE, rotation, GateSamples.class, method)))
        .containsExactly(1);
  }

  @Test
  void consecutiveCiRunsCoverEverySeedAndCaseOfLongSuite() {
    for (int firstRunNumber : FIRST_CI_RUN_NUMBERS) {
      for (int caseCount = 1; caseCount <= 30; caseCount++) {
        List<Integer> cases = IntStream.range(0, caseCount).boxed().toList();
        for (int casesPerRun = 1; casesPerRun <= caseCount; casesPerRun++) {
          Set<Integer> seenCases = new HashSet<>();
          Set<Long> seenSeeds = new HashSet<>();
          List<Long> fixedSeeds =
              Suite.QUICK.selectSeeds(casesPerRun, caseCount, 0).boxed().toList();
          for (int ciRunNumber = firstRunNumber;
              ciRunNumber < firstRunNumber + Math.ceilDiv(caseCount, casesPerRun);
              ciRunNumber++) {
            List<Integer> selectedCases =
                Suite.GATE.selectCases(cases, 0, casesPerRun, ciRunNumber);
            assertThat(Set.copyOf(selectedCases)).hasSize(casesPerRun);
            seenCases.addAll(selectedCases);
            Suite.GATE.selectSeeds(casesPerRun, caseCount, ciRunNumber).forEach(seenSeeds::add);
          }
          assertThat(seenSeeds).doesNotContainAnyElementsOf(fixedSeeds);
          seenSeeds.addAll(fixedSeeds);
          assertThat(seenCases)
              .isEqualTo(Set.copyOf(Suite.LONG.selectCases(cases, 0, casesPerRun, 0)));
          assertThat(seenSeeds)
              .isEqualTo(
                  Set.copyOf(Suite.LONG.selectSeeds(casesPerRun, caseCount, 0).boxed().toList()));
        }
      }
    }
  }

  @Test
  void testsAreGroupedByModuleExceptBrowserTests() throws NoSuchMethodException {
    Method unannotatedMethod = AnnotatedSamples.class.getMethod("unannotatedTest");
    assertThat(SuiteFilter.moduleOf(AnnotatedSamples.class)).isEqualTo("testkit");
    assertThat(SuiteFilter.partsOf("app", AnnotatedSamples.class, unannotatedMethod))
        .containsExactlyInAnyOrder("app", "testkit");
    assertThat(SuiteFilter.partsOf("app", SubclassOfBrowserBase.class, unannotatedMethod))
        .containsExactly("browser");
  }

  @Test
  void summaryListsTestsThatDidNotRunInCurrentBuild(@TempDir Path root) throws IOException {
    String source =
        String.join(
            "\n  ",
            "class Sample {",
            "@Test",
            "void first() {}",
            "void helper() {}",
            "@ParameterizedTest",
            "@ValueSource(ints = 1)",
            "void second(int n) {}");
    writeFile(root.resolve("a/src/test/java/p/RanTest.java"), source);
    writeFile(root.resolve("a/src/full/java/p/StaleTest.java"), source);
    Instant started = Instant.now().minusSeconds(60);
    writeSurefireReport(root, "p.RanTest", "second(int)[1]");
    Files.setLastModifiedTime(
        writeSurefireReport(root, "p.StaleTest", "first"), FileTime.from(started.minusSeconds(1)));

    SuiteReport report = new SuiteReport(root, started);
    assertThat(report.testsNotRun())
        .containsExactly("p.RanTest#first", "p.StaleTest#first", "p.StaleTest#second");
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    report.printSummary(new PrintStream(text, true, StandardCharsets.UTF_8));
    assertThat(text.toString(StandardCharsets.UTF_8))
        .contains("RanTest (1) StaleTest (2)", "2.5 s  p.RanTest")
        .doesNotContain("s  p.StaleTest");

    Path omissions = root.resolve("target/left-out.txt");
    report.combineWithQuickSuite(Suite.QUICK, omissions);
    Files.delete(root.resolve("a/target/surefire-reports/TEST-p.RanTest.xml"));
    writeSurefireReport(root, "p.StaleTest", "first");
    SuiteReport gateReport = new SuiteReport(root, started);
    gateReport.combineWithQuickSuite(Suite.GATE, omissions);
    assertThat(gateReport.testsNotRun()).containsExactly("p.RanTest#first", "p.StaleTest#second");
  }

  @Test
  void runOfOnePartMissesOnlyTestsOfThatPart(@TempDir Path root) throws IOException {
    String source = String.join("\n  ", "class Sample {", "@Test", "void first() {}");
    writeFile(root.resolve("a/src/test/java/hotline/a/RanTest.java"), source);
    writeFile(root.resolve("a/src/full/java/hotline/b/GuestTest.java"), source);
    writeFile(root.resolve("a/src/full/java/hotline/a/MarkedTest.java"), "@InBrowser\n" + source);
    writeFile(root.resolve("a/src/browser/java/hotline/a/PageTest.java"), source);
    writeSurefireReport(root, "hotline.a.RanTest", "first");

    SuiteReport report = new SuiteReport(root, Instant.EPOCH);
    assertThat(report.testsNotRunIn("a")).containsExactly("hotline.b.GuestTest#first");
    assertThat(report.testsNotRunIn("b,c")).containsExactly("hotline.b.GuestTest#first");
    assertThat(report.testsNotRunIn("c")).isEmpty();
    assertThat(report.testsNotRunIn("browser"))
        .containsExactly("hotline.a.MarkedTest#first", "hotline.a.PageTest#first");
    assertThat(report.testsNotRunIn("")).hasSize(3);
  }

  private static Path writeSurefireReport(Path root, String testClassName, String testName)
      throws IOException {
    return writeFile(
        root.resolve("a/target/surefire-reports/TEST-" + testClassName + ".xml"),
        """
        <testsuite version="3.0.2" name="%s" time="2.5" tests="1">
          <testcase name="%s" classname="%s" time="2.4"/>
        </testsuite>
        """
            .formatted(testClassName, testName, testClassName));
  }

  private static Path writeFile(Path file, String text) throws IOException {
    Files.createDirectories(file.resolveSibling(""));
    return Files.writeString(file, text);
  }
}
