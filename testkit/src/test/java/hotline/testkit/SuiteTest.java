package hotline.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which tests each suite, stage and part contains. */
class SuiteTest {

  /** Declares one sample method for each way of annotating a test. */
  interface AnnotatedSamples {
    void unannotatedTest();

    @RealTime
    void realTimeTest();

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
  void quickSuiteRunsTheTestsThatNameNoOtherSuite() {
    assertThat(testsIn(Suite.QUICK, AnnotatedSamples.class))
        .containsExactly("realTimeTest", "unannotatedTest");
    assertThat(List.of(GateSamples.class, LongSamples.class, BrowserSamples.class))
        .allSatisfy(samples -> assertThat(testsIn(Suite.QUICK, samples)).isEmpty());
  }

  @Test
  void gateRepeatsAQuickTestOnlyWithRatis() {
    assertThat(testsIn(Suite.GATE, AnnotatedSamples.class)).containsExactly("gateTest");
    assertThat(testsIn(Suite.GATE, RatisSamples.class))
        .containsExactly("gateTest", "realTimeTest", "unannotatedTest");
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
        .containsExactly("gateTest", "realTimeTest", "unannotatedTest");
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
  void markedTestsAndBrowsersRunInTheRealTimeStage() throws NoSuchMethodException {
    Method unannotated = AnnotatedSamples.class.getMethod("unannotatedTest");
    Method marked = AnnotatedSamples.class.getMethod("realTimeTest");

    assertThat(SuiteFilter.stageOf(GateSamples.class, unannotated)).isEqualTo("simulated");
    assertThat(SuiteFilter.stageOf(GateSamples.class, marked)).isEqualTo("real-time");
    assertThat(SuiteFilter.stageOf(BrowserSamples.class, unannotated)).isEqualTo("real-time");
  }

  @Test
  void realTimeFixtureRefusesAnUnmarkedTest() {
    assertThatThrownBy(() -> TestClock.requireRealTime("A port"))
        .hasMessage("A port uses real time, so its test must be marked @RealTime");
  }

  @Test
  @RealTime
  void markedTestRunsInRealTime() {
    assertThat(TestClock.isRealTime()).isTrue();
  }

  @Test
  void browserTestBelongsToThePartBrowserInsteadOfItsModule() {
    assertThat(SuiteFilter.partsOf(GateSamples.class)).containsOnly("testkit", "GateSamples");
    assertThat(SuiteFilter.partsOf(BrowserSamples.class)).containsOnly("browser", "BrowserSamples");
  }
}
