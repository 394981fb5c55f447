package hotline.testkit;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The three test suites, and the seeds and sizes that tests use in each. The system property {@code
 * hotline.suite} selects the suite.
 *
 * <p>The seeds and cases of {@link #QUICK} and {@link #GATE} are fixed, so that their verdict
 * depends only on the sources. Only {@link #LONG} explores {@linkplain #selectNewSeeds new seeds}.
 */
public enum Suite {
  /** The suite that {@code mvn verify} runs. It always contains the same tests. */
  QUICK,
  /**
   * The suite that the CI script {@code .ci/run} runs after the quick suite. It contains slower
   * tests, and repeats a quick test only with Ratis.
   */
  GATE,
  /**
   * The suite that the script {@code .ci/long} runs. It contains every test, each at its largest
   * size.
   */
  LONG;

  /** The system property that names the suite. */
  public static final String SUITE_PROPERTY_NAME = "hotline.suite";

  /** The system property that {@code .ci/long --all} sets. */
  public static final String ALL_PROPERTY_NAME = "hotline.suite.all";

  private static final int FIRST_NEW_SEED = 1_000_000;
  private static final int NEW_SEEDS_MAX = 10_000;

  /** Returns the suite that is running, which is {@link #QUICK} unless another one is named. */
  public static Suite current() {
    String caseName = System.getProperty(SUITE_PROPERTY_NAME, "quick");
    return switch (caseName) {
      case "quick", "gate", "long" -> valueOf(caseName.toUpperCase(Locale.ROOT));
      default ->
          throw new IllegalArgumentException(
              "-D"
                  + SUITE_PROPERTY_NAME
                  + "="
                  + caseName
                  + " is not a suite. Use quick, gate or long.");
    };
  }

  /**
   * Returns and prints seeds that nobody can have chosen, or none outside the long suite. They
   * follow from the system property {@code hotline.seed}, which {@code .ci/long} sets.
   *
   * @param count at most 10,000
   */
  public static IntStream selectNewSeeds(int count) {
    if (!isLong()) {
      return IntStream.empty();
    }
    int first = FIRST_NEW_SEED + Integer.getInteger("hotline.seed", 0) % 100_000 * NEW_SEEDS_MAX;
    System.out.printf("%d new seeds, from %d on%n", count, first);
    return IntStream.range(first, first + count);
  }

  /** Returns whether the long suite is running. */
  public static boolean isLong() {
    return current() == LONG;
  }

  /**
   * Returns whether the long suite also runs what it otherwise omits: the classes that the other
   * suites run unchanged, and the whole soak.
   */
  public static boolean includesAll() {
    return Boolean.getBoolean(ALL_PROPERTY_NAME);
  }

  /** Returns one of three test sizes, depending on which suite is running. */
  public static int sizeForCurrentSuite(int quickSize, int gateSize, int longSize) {
    return switch (current()) {
      case QUICK -> quickSize;
      case GATE -> gateSize;
      case LONG -> longSize;
    };
  }

  /**
   * Returns the seeds for an expensive property test, or only the seed given by {@code -Dseed=N}.
   *
   * @param usualCount the number of seeds in {@link #QUICK} and {@link #GATE}
   * @param longCount the number of seeds in {@link #LONG}
   */
  public static LongStream selectSeeds(int usualCount, int longCount) {
    Long selectedSeed = Long.getLong("seed");
    return selectedSeed == null
        ? LongStream.range(0, isLong() ? longCount : usualCount)
        : LongStream.of(selectedSeed);
  }

  /**
   * Returns the given number of first cases in {@link #QUICK} or {@link #GATE}, and all otherwise.
   */
  public static <T> List<T> selectCases(List<T> allCases, int quickCaseCount, int gateCaseCount) {
    return allCases.stream()
        .limit(sizeForCurrentSuite(quickCaseCount, gateCaseCount, allCases.size()))
        .toList();
  }

  /** Returns whether the scenario tests of a class order their statements with Ratis. */
  public boolean usesRatis(Class<?> testClass) {
    return this == LONG || (this == GATE && testClass.isAnnotationPresent(RatisInGate.class));
  }

  /** Returns whether this suite runs a test. A mark on the method overrides one on its class. */
  public boolean includes(Class<?> testClass, Method method) {
    for (AnnotatedElement marked : List.of(method, testClass)) {
      if (marked.isAnnotationPresent(GateTest.class)) {
        return this != QUICK;
      }
      if (marked.isAnnotationPresent(LongTest.class)
          || marked.isAnnotationPresent(InBrowser.class)) {
        return this == LONG;
      }
    }
    // The gate follows the quick suite, which has already run this test.
    return this != GATE || usesRatis(testClass);
  }
}
