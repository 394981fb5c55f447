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
 * <p>Each suite always contains the same tests. In {@link #GATE}, the system property {@code
 * rotation} selects their seeds and cases. Consecutive numbers together cover those of the long
 * suite. The number also selects the {@linkplain #selectNewSeeds new seeds} of any suite.
 */
public enum Suite {
  /** The suite that {@code mvn verify} runs. It always contains the same tests. */
  QUICK,
  /**
   * The suite that the CI script {@code .ci/run} runs after the quick suite. It contains slower
   * tests, and repeats a quick test only with other seeds or with Ratis.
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

  /** Returns the rotation number, or 0 if none is given. */
  private static int ciRunNumber() {
    String number = System.getProperty("rotation", "0");
    if (!number.matches("[0-9]{1,9}")) {
      throw new IllegalArgumentException(
          "-Drotation=" + number + " is not valid. Use a number from 0 to 999999999.");
    }
    return Integer.parseInt(number);
  }

  /**
   * Returns and prints seeds that no run with another rotation number has used, so that nobody can
   * have chosen them.
   *
   * @param count at most 10,000
   */
  public static IntStream selectNewSeeds(int count) {
    int first = FIRST_NEW_SEED + ciRunNumber() % 100_000 * NEW_SEEDS_MAX;
    System.out.printf("%d new seeds, from %d on%n", count, first);
    return IntStream.range(first, first + count);
  }

  /** Returns whether the long suite is running. */
  public static boolean isLong() {
    return current() == LONG;
  }

  /**
   * Returns whether the long suite also runs what it otherwise omits: the classes that the other
   * suites run unchanged, every earlier release, and the whole soak.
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
   * Returns the random seeds for an expensive property test in the running suite, or only the seed
   * given by {@code -Dseed=N}.
   *
   * @param fixedSeedCount the number of seeds that {@link #QUICK} runs; {@link #GATE} runs the same
   *     number of other seeds, chosen by the rotation number, if the test is a {@link RotatingTest}
   * @param totalSeedCount the number of seeds that the long suite runs
   */
  public static LongStream selectSeeds(int fixedSeedCount, int totalSeedCount) {
    Long selectedSeed = Long.getLong("seed");
    return selectedSeed == null
        ? current().selectSeeds(fixedSeedCount, totalSeedCount, ciRunNumber())
        : LongStream.of(selectedSeed);
  }

  LongStream selectSeeds(int fixedSeedCount, int totalSeedCount, int ciRunNumber) {
    return switch (this) {
      case QUICK -> LongStream.range(0, fixedSeedCount);
      case GATE ->
          consecutiveIndexesForCiRun(totalSeedCount - fixedSeedCount, fixedSeedCount, ciRunNumber)
              .mapToLong(index -> fixedSeedCount + index);
      case LONG -> LongStream.range(0, totalSeedCount);
    };
  }

  /**
   * Works like {@link #selectSeeds(int, int)}, but includes the fixed seeds in {@link #GATE} too.
   * Use it in a test that also asserts something about all of its seeds together, such as the cases
   * that they cover, which an arbitrary selection need not satisfy.
   */
  public static LongStream selectSeedsWithFixed(int fixedSeedCount, int totalSeedCount) {
    LongStream selected = selectSeeds(fixedSeedCount, totalSeedCount);
    return current() == GATE && Long.getLong("seed") == null
        ? LongStream.concat(LongStream.range(0, fixedSeedCount), selected)
        : selected;
  }

  /**
   * Selects the test cases for the running suite: the first {@code quickCaseCount} cases for {@link
   * #QUICK}, {@code gateCaseCount} cases chosen by the rotation number for {@link #GATE}, and all
   * cases for {@link #LONG}.
   */
  public static <T> List<T> selectCases(List<T> allCases, int quickCaseCount, int gateCaseCount) {
    return current().selectCases(allCases, quickCaseCount, gateCaseCount, ciRunNumber());
  }

  <T> List<T> selectCases(
      List<T> allCases, int quickCaseCount, int gateCaseCount, int ciRunNumber) {
    return switch (this) {
      case QUICK -> allCases.stream().limit(quickCaseCount).toList();
      case GATE ->
          consecutiveIndexesForCiRun(allCases.size(), gateCaseCount, ciRunNumber)
              .mapToObj(allCases::get)
              .toList();
      case LONG -> allCases;
    };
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
    return this != GATE || method.isAnnotationPresent(RotatingTest.class) || usesRatis(testClass);
  }

  /** Returns {@code count} consecutive indexes below {@code size}, wrapping around at the end. */
  private static IntStream consecutiveIndexesForCiRun(int size, int count, int ciRunNumber) {
    return IntStream.range(0, Math.min(count, size))
        .map(offset -> (int) (((long) ciRunNumber * count + offset) % size));
  }
}
