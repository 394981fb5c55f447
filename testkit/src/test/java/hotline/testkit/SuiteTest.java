package hotline.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which tests, seeds and cases each suite contains. */
class SuiteTest {
  private static final List<Integer> FIRST_CI_RUN_NUMBERS = List.of(0, 7, 999_999_000);

  /** Declares one sample method for each way of annotating a test. */
  interface AnnotatedSamples {
    void unannotatedTest();

    @RotatingTest
    void rotatingTest();

    @GateTest
    void gateTest();

    @LongTest
    void longTest();
  }

  @GateTest
  interface GateSamples extends AnnotatedSamples {}

  @LongTest
  interface LongSamples extends AnnotatedSamples {}

  @RatisInGate
  interface RatisSamples extends AnnotatedSamples {}

  @InBrowser
  abstract static class BrowserBase implements AnnotatedSamples {}

  abstract static class BrowserSamples extends BrowserBase {}

  private static List<String> testsIn(Suite suite, Class<?> samples) {
    return Stream.of(AnnotatedSamples.class.getMethods())
        .filter(method -> suite.includes(samples, method))
        .map(Method::getName)
        .sorted()
        .toList();
  }

  @Test
  void quickSuiteAlwaysRunsOnlyUnannotatedTests() {
    assertThat(testsIn(Suite.QUICK, AnnotatedSamples.class))
        .containsExactly("rotatingTest", "unannotatedTest");
    assertThat(List.of(GateSamples.class, LongSamples.class, BrowserSamples.class))
        .allSatisfy(samples -> assertThat(testsIn(Suite.QUICK, samples)).isEmpty());
    for (int ciRunNumber : FIRST_CI_RUN_NUMBERS) {
      assertThat(Suite.QUICK.selectSeeds(2, 9, ciRunNumber)).containsExactly(0L, 1L);
      assertThat(Suite.QUICK.selectCases(List.of("a", "b", "c"), 1, 2, ciRunNumber))
          .containsExactly("a");
    }
  }

  @Test
  void gateRepeatsAQuickTestOnlyWithOtherSeedsOrWithRatis() {
    assertThat(testsIn(Suite.GATE, AnnotatedSamples.class))
        .containsExactly("gateTest", "rotatingTest");
    assertThat(testsIn(Suite.GATE, RatisSamples.class))
        .containsExactly("gateTest", "rotatingTest", "unannotatedTest");
    assertThat(Suite.values())
        .filteredOn(suite -> suite.usesRatis(RatisSamples.class))
        .containsExactly(Suite.GATE, Suite.LONG);
    assertThat(Suite.values())
        .filteredOn(suite -> suite.usesRatis(GateSamples.class))
        .containsExactly(Suite.LONG);
  }

  @Test
  void markOnAMethodOverridesThatOnItsClass() {
    assertThat(testsIn(Suite.GATE, GateSamples.class))
        .containsExactly("gateTest", "rotatingTest", "unannotatedTest");
    assertThat(testsIn(Suite.GATE, LongSamples.class)).containsExactly("gateTest");
    assertThat(testsIn(Suite.GATE, BrowserSamples.class)).containsExactly("gateTest");
  }

  @Test
  void longSuiteRunsEveryTest() {
    assertThat(
            List.of(
                AnnotatedSamples.class, GateSamples.class, LongSamples.class, BrowserSamples.class))
        .allSatisfy(samples -> assertThat(testsIn(Suite.LONG, samples)).hasSize(4));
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
}
