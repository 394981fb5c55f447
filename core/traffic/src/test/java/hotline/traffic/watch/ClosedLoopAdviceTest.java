package hotline.traffic.watch;

import static hotline.traffic.watch.EncounterOutcome.Finding.ADVICE_CHANGED;
import static hotline.traffic.watch.EncounterOutcome.Finding.ALERTED_EARLY;
import static hotline.traffic.watch.EncounterOutcome.Finding.ALERTED_IN_TIME;
import static hotline.traffic.watch.EncounterOutcome.Finding.BELOW_FLOOR;
import static hotline.traffic.watch.EncounterOutcome.Finding.CAUSED;
import static hotline.traffic.watch.EncounterOutcome.Finding.CLOSER_IN_TIME;
import static hotline.traffic.watch.EncounterOutcome.Finding.CLOSER_TO_THIRD;
import static hotline.traffic.watch.EncounterOutcome.Finding.COLLISION_COURSE;
import static hotline.traffic.watch.EncounterOutcome.Finding.MISSED;
import static hotline.traffic.watch.EncounterOutcome.Finding.NEAR_COLLISION;
import static hotline.traffic.watch.EncounterOutcome.Finding.RESOLVED;
import static hotline.traffic.watch.EncounterOutcome.Finding.SAME_LEVEL;
import static hotline.traffic.watch.EncounterOutcome.Finding.SEEN_IN_TIME;
import static hotline.traffic.watch.EncounterOutcome.Finding.WORSE;
import static hotline.traffic.watch.EncounterSample.ESTIMATED_GROUND;
import static hotline.traffic.watch.EncounterSample.UNKNOWN_GROUND;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.Suite;
import hotline.traffic.watch.EncounterOutcome.Finding;
import hotline.traffic.watch.FlownEncounter.Kind;
import hotline.traffic.watch.FlownEncounter.Passes;
import hotline.traffic.watch.FlownEncounter.Result;
import hotline.traffic.watch.FlownEncounter.ReviewingScreen;
import hotline.traffic.watch.FlownEncounter.Screen;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures how many near collisions the advice prevents and causes, by flying {@link
 * FlownEncounter}s. All seeds are fixed. Never raise a limit of this class, and do not add a
 * special case to the advice for the sake of one seed.
 */
class ClosedLoopAdviceTest {
  /** The claimed share of the resolvable collision courses that the advice does not resolve. */
  private static final double MISSED_SHARE_MAX = 0.01;

  /** A number of misses refutes that claim if it has a lower probability than this. */
  private static final double SIGNIFICANCE = 0.001;

  /** The limits lie just above the results for these seeds, so that a small loss is noticed. */
  @GateTest
  @Test
  void adviceKeepsItsResultsInASmallSample() {
    EncounterSample sample =
        EncounterSample.ofEveryClass(Passes.ORDINARY, UNKNOWN_GROUND, 60_000_001, 1_000_000, 500);
    sample.print("Small sample");
    assertThat(sample.count(COLLISION_COURSE)).isEqualTo(1_044);
    assertThat(sample.with(NEAR_COLLISION)).hasSizeLessThanOrEqualTo(34);
    assertThat(sample.with(CAUSED)).hasSizeLessThanOrEqualTo(1);
    assertThat(sample.with(NEAR_COLLISION, ALERTED_IN_TIME)).hasSizeLessThanOrEqualTo(2);
    assertThat(sample.with(WORSE)).hasSizeLessThanOrEqualTo(1);
    assertLevelsAndResolutions(sample);
  }

  /** Third aircraft that are 1,000 ft away then infringe the minima before any advice. */
  @LongTest
  @Test
  void adviceKeepsTheClaimedRatesWithoutRvsm() {
    EncounterSample sample =
        EncounterSample.ofEveryClass(
            Passes.WITHOUT_RVSM, UNKNOWN_GROUND, 60_000_001, 1_000_000, 500);
    sample.print("Without RVSM");
    assertClaimedRates(sample);
  }

  /** Checks the rates of the safety case's claim 10, and prints the figures of the manual. */
  @LongTest
  @Test
  void adviceKeepsTheClaimedRatesInThePublishedSample() {
    EncounterSample sample =
        EncounterSample.ofEveryClass(Passes.ORDINARY, ESTIMATED_GROUND, 500_001, 0, 12_000);
    sample.print("Published sample");
    assertClaimedRates(sample);
  }

  private static void assertClaimedRates(EncounterSample sample) {
    assertThat(sample.count(NEAR_COLLISION))
        .isLessThanOrEqualTo(sample.count(COLLISION_COURSE) * 5 / 100);
    assertThat(sample.with(NEAR_COLLISION, ALERTED_IN_TIME))
        .hasSizeLessThanOrEqualTo(sample.count(COLLISION_COURSE, ALERTED_IN_TIME) * 5 / 1_000);
    assertThat(sample.with(WORSE)).hasSizeLessThanOrEqualTo(sample.count(SEEN_IN_TIME) / 2_000);
    assertLevelsAndResolutions(sample);
  }

  /**
   * Advice can cause a near collision only in an encounter that is no collision course. The other
   * samples have few such close passes, and so understate that risk.
   */
  @LongTest
  @ParameterizedTest
  @CsvSource({"SPREAD_LATE, 70000001, 960", "SPREAD_EARLY, 80000001, 480"})
  void adviceCausesFewNearCollisionsAmongEvenlySpreadPasses(Passes passes, int first, int count) {
    EncounterSample sample =
        EncounterSample.ofEveryClass(passes, ESTIMATED_GROUND, first, 1_000_000, count);
    sample.print(passes.name());
    assertThat(sample.with(CAUSED))
        .hasSizeLessThanOrEqualTo(sample.count(COLLISION_COURSE) * 5 / 100);
    assertThat(sample.with(BELOW_FLOOR)).isEmpty();
  }

  private static void assertLevelsAndResolutions(EncounterSample sample) {
    assertThat(sample.with(BELOW_FLOOR)).isEmpty();
    assertThat(sample.with(SAME_LEVEL)).hasSizeLessThanOrEqualTo(sample.count() / 2_000);
    for (Kind kind : Kind.values()) {
      EncounterSample ofKind = sample.only(kind);
      assertThat(probabilityOfMisses(ofKind.count(MISSED), ofKind.count(RESOLVED, ALERTED_EARLY)))
          .as("%s", ofKind.with(MISSED))
          .isGreaterThan(SIGNIFICANCE);
    }
  }

  /**
   * Returns the probability of at least as many misses as were counted, if the claimed share is
   * true. A limit on the share itself would be exceeded by chance in a small sample.
   */
  private static double probabilityOfMisses(int missed, int resolved) {
    int resolvable = missed + resolved;
    double exactly = Math.pow(1 - MISSED_SHARE_MAX, resolvable);
    double fewer = 0;
    for (int count = 0; count < missed; count++) {
      fewer += exactly;
      exactly *= (resolvable - count) / (count + 1.0) * MISSED_SHARE_MAX / (1 - MISSED_SHARE_MAX);
    }
    return 1 - fewer;
  }

  /** If a change cures one of these encounters, remove it from this list and from the manual's. */
  @GateTest
  @ParameterizedTest
  @CsvSource({
    "FORMATIONS, 209230130, WORSE",
    "JETS, 745711, CAUSED",
    "DARK, 511303, CAUSED",
    "LOW_AND_SLOW, 784612, SAME_LEVEL"
  })
  void knownFailureOccursAsTheManualDescribesIt(Kind kind, int seed, Finding failure) {
    EncounterSample sample = EncounterSample.of(kind, seed);
    assertThat(sample.with(failure)).as("%s", sample).hasSize(1);
  }

  /**
   * Only one officer follows the advice. The usual right turn or level-off would not be enough, or
   * a third aircraft restricts it.
   */
  @GateTest
  @Test
  void slowAircraftTakesTheTurnThatAvertsTheCollision() {
    int[] seeds = {537, 990, 1385, 1530, 1700};
    EncounterSample sample = EncounterSample.of(Kind.LOW_AND_SLOW, seeds);
    assertThat(sample.outcomes()).allMatch(each -> each.has(ALERTED_EARLY, RESOLVED));
    assertThat(sample.with(CLOSER_TO_THIRD)).isEmpty();
  }

  /** In these encounters, the action that suits the pair best ends 700 or 800 ft from a third. */
  @GateTest
  @Test
  void levellingOffKeepsTheAgreedMinimumFromAThirdAircraft() {
    assertThat(flyCoordinated(3726, 6524).with(CLOSER_TO_THIRD)).isEmpty();
  }

  /** A climb meets the third aircraft only if the pilot is neither prompt nor very slow. */
  @GateTest
  @Test
  void adviceAvoidsAThirdAircraftAfterEveryDelay() {
    assertThat(flyCoordinated(5052).with(CLOSER_TO_THIRD)).isEmpty();
  }

  /** In these encounters, an aircraft meets the third one late, with or without advice. */
  @GateTest
  @Test
  void lateMeetingWithAThirdAircraftIsNotChargedToTheAdvice() {
    int[] seeds = {3820, 4492, 5247, 5364, 5644, 7038, 9730, 9911};
    Screen withoutAdvice = (_, _, _, _) -> Optional.empty();
    assertThat(EncounterSample.of(Kind.JETS, () -> withoutAdvice, seeds).with(CLOSER_TO_THIRD))
        .isEmpty();
    assertThat(flyCoordinated(seeds).with(CLOSER_TO_THIRD)).isEmpty();
  }

  /** Only one officer follows the advice, for an aircraft that has no priority for turns. */
  @Test
  void aircraftWithoutPriorityResolvesACollisionCourseAlone() {
    assertThat(flyCoordinated(8077, 9805).outcomes())
        .allMatch(each -> each.has(ALERTED_EARLY, RESOLVED));
  }

  /** One node advises a climb, and 10 s later the other can no longer tell that it may have. */
  @GateTest
  @Test
  void lateAdviceDoesNotSendBothAircraftToOneLevel() {
    assertLevelsArePermitted(flyCoordinated(100_356));
    assertLevelsArePermitted(EncounterSample.of(Kind.FORMATIONS, 100_340));
  }

  /** The second advice comes when the other aircraft has already begun to climb to its level. */
  @GateTest
  @Test
  void lateAdviceAvoidsTheLevelToWhichTheOtherAircraftIsClimbing() {
    assertLevelsArePermitted(EncounterSample.of(Kind.LOW_AND_SLOW, 706_598, 742_582, 746_692));
  }

  private static void assertLevelsArePermitted(EncounterSample sample) {
    assertThat(sample.with(SAME_LEVEL)).isEmpty();
    assertThat(sample.with(BELOW_FLOOR)).isEmpty();
  }

  /**
   * The slow aircraft's pilot reacts after 35 s, and the other party ignores its advice. A turn
   * would begin so late that it put the slow aircraft on the other aircraft's path.
   */
  @GateTest
  @ParameterizedTest
  @EnumSource(names = {"JETS", "DARK"})
  void slowAircraftChangesLevelInsteadOfTurningIntoANearMiss(Kind kind) {
    FlownEncounter encounter = new FlownEncounter(kind, 209_230_130);
    assertThat(encounter.fly(Screen.BLANK, Screen.BLANK).pair().isNearCollision).isTrue();
    Result advised = encounter.fly(Screen.COORDINATED, Screen.COORDINATED);
    assertThat(advised.pair().isNearCollision).isFalse();
    assertThat(advised.actions()).contains(new AvoidingAction(Manoeuvre.CLIMB, 32_500));
  }

  /**
   * In these encounters, the aircraft are at nearly the same height, so neither node can predict
   * whether the other will advise a climb or a descent.
   */
  @GateTest
  @ParameterizedTest
  @ValueSource(ints = {3_109_253, 3_111_044, 3_193_185, 3_462_716})
  void slowAircraftKeepsItsTurnIfTheOtherMayChangeLevelEitherWay(int seed) {
    Result advised =
        new FlownEncounter(Kind.JETS, seed).fly(Screen.COORDINATED, Screen.COORDINATED);
    assertThat(advised.actions()).filteredOn(AvoidingAction::isTurn).hasSize(1);
    assertThat(advised.pair().isNearCollision).isFalse();
  }

  private static EncounterSample flyCoordinated(int... seeds) {
    return EncounterSample.of(Kind.JETS, seeds);
  }

  @GateTest
  @Test
  void changesOfAdviceAreRareAndBringNoPairCloser() {
    int[] seeds = IntStream.rangeClosed(1, Suite.isLong() ? 30 : 15).toArray();
    EncounterSample sample = EncounterSample.of(Kind.JETS, ReviewingScreen::new, seeds);
    assertThat(sample.with(CLOSER_IN_TIME)).isEmpty();
    assertThat(sample.with(ADVICE_CHANGED)).hasSizeLessThan(seeds.length / 5);
  }
}
