package hotline.traffic.watch;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import hotline.traffic.watch.FlownEncounter.Kind;
import hotline.traffic.watch.FlownEncounter.Result;
import hotline.traffic.watch.FlownEncounter.ReviewingScreen;
import hotline.traffic.watch.FlownEncounter.Screen;
import hotline.traffic.watch.FlownEncounter.ThirdAircraftMiss;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that both parties can follow their advice at once, by flying {@link FlownEncounter}s. */
class ClosedLoopAdviceTest {
  private static final int ENCOUNTERS =
      Integer.getInteger("hotline.encounters", Suite.isLong() ? 600 : 150);

  /** The first seed, or null to use new seeds in each rotation. */
  private static final @Nullable Integer FIRST_SEED = Integer.getInteger("hotline.first-encounter");

  /**
   * The safety case promises that no pair ends closer only if it is seen this long before its
   * closest point.
   */
  private static final int SEEN_AHEAD_MIN_S = 50;

  /** The claimed share of the resolvable collision courses that the advice does not resolve. */
  private static final double MISSED_SHARE_MAX = 0.01;

  /** A number of misses refutes that claim if it has a lower probability than this. */
  private static final double SIGNIFICANCE = 0.001;

  /** The error of one feed in the distance between two aircraft: 100 ft of 1,000 ft. */
  private static final double FEED_ERROR = 0.1;

  /** The results of all encounters with one pair of screens. */
  private static final class Tally {
    final List<String> closer = new ArrayList<>();
    final List<String> closerToThird = new ArrayList<>();
    final List<String> unresolved = new ArrayList<>();

    /** The unresolved collision courses that some available manoeuvre would have resolved. */
    final List<String> missed = new ArrayList<>();

    final List<String> forbiddenLevels = new ArrayList<>();
    final List<String> reversed = new ArrayList<>();
    int closerIfSeenLate;
    int timelyCollisionCourses;
    int alertedBeforeClosest;
    int resolvedOfAlertedBeforeClosest;
    int resolvedOfAll;
    int nearCollisionsWithout;
    int nearCollisionsWith;

    Tally(String title, Kind kind, int count, Supplier<Screen> first, Supplier<Screen> second) {
      this(title, kind, IntStream.rangeClosed(1, count).toArray(), first, second);
    }

    Tally(String title, Kind kind, int[] seeds, Supplier<Screen> first, Supplier<Screen> second) {
      for (int seed : seeds) {
        FlownEncounter encounter = new FlownEncounter(kind, seed);
        add(
            seed,
            encounter,
            encounter.fly(Screen.BLANK, Screen.BLANK),
            encounter.fly(first.get(), second.get()));
      }
      System.out.printf(
          Locale.ROOT,
          "%s, %d encounters: %d end closer, and %d more that were seen late; %d closer to a third"
              + " aircraft; %d of %d collision courses alerted 60 s ahead are resolved (%.2f %%); risk ratio %d / %d = %.4f; %d with a change of advice%n",
          title,
          seeds.length,
          closer.size(),
          closerIfSeenLate,
          closerToThird.size(),
          timelyCollisionCourses - unresolved.size(),
          timelyCollisionCourses,
          100 * resolvedFraction(),
          nearCollisionsWith,
          nearCollisionsWithout,
          nearCollisionsWith / (double) nearCollisionsWithout,
          reversed.size());
      System.out.printf(
          Locale.ROOT,
          "  %d of the %d that a manoeuvre can resolve (%.2f %%); counting the 60 s to the closest"
              + " point instead, %d of %d; however late the alert, %d of %d%n",
          timelyCollisionCourses - unresolved.size(),
          timelyCollisionCourses - unresolved.size() + missed.size(),
          100 * fractionOfResolvable(),
          resolvedOfAlertedBeforeClosest,
          alertedBeforeClosest,
          resolvedOfAll,
          nearCollisionsWithout);
    }

    private void add(int seed, FlownEncounter encounter, Result without, Result with) {
      String description =
          "seed %d: %.2f instead of %.2f; %s; %s"
              .formatted(
                  seed, with.pair().distance, without.pair().distance, with.log(), encounter);
      if (isAnyPairCloser(with, without, encounter.seenByBothAtS() + SEEN_AHEAD_MIN_S)) {
        closer.add(description);
      } else if (isAnyPairCloser(with, without, 0)) {
        closerIfSeenLate++;
      }
      if (isCloserToThird(with, without)) {
        closerToThird.add(description);
      }
      AvoidingAction first = with.actions().getFirst();
      AvoidingAction second = with.actions().getLast();
      if ((isChangeOfLevel(first) && isChangeOfLevel(second) && first.target() == second.target())
          || encounter.descendsTooLow(0, first)
          || encounter.descendsTooLow(1, second)) {
        forbiddenLevels.add(description);
      }
      if (with.log().stream().map(each -> each.split("[:,]", -1)[1]).distinct().count()
          < with.log().size()) {
        reversed.add(description);
      }
      resolvedOfAll += without.pair().isNearCollision && !with.pair().isClose() ? 1 : 0;
      nearCollisionsWith += with.pair().isNearCollision ? 1 : 0;
      nearCollisionsWithout += without.pair().isNearCollision ? 1 : 0;
      if (without.pair().isNearCollision && without.pair().closestAtS - with.alertedAtS() >= 60) {
        alertedBeforeClosest++;
        resolvedOfAlertedBeforeClosest += with.pair().isClose() ? 0 : 1;
      }
      if (without.pair().isNearCollision && without.pair().closeAtS - with.alertedAtS() >= 60) {
        timelyCollisionCourses++;
        if (with.pair().isClose()) {
          unresolved.add(description);
          if (encounter
              .flyEveryManoeuvre((int) with.alertedAtS())
              .anyMatch(each -> !each.pair().isClose() && !isCloserToThird(each, without))) {
            missed.add(description);
          }
        }
      }
    }

    private static boolean isChangeOfLevel(AvoidingAction action) {
      return !action.isTurn() && action.manoeuvre() != Manoeuvre.MAINTAIN;
    }

    /** Considers only the pairs that would be closest at the given second or later. */
    private static boolean isAnyPairCloser(Result with, Result without, int closestFromS) {
      return IntStream.range(0, with.pairs().size())
          .filter(i -> without.pairs().get(i).closestAtS >= closestFromS)
          .anyMatch(i -> isCloser(with.pairs().get(i).distance, without.pairs().get(i).distance));
    }

    private static boolean isCloserToThird(Result with, Result without) {
      return IntStream.range(0, 2)
          .anyMatch(side -> {
            ThirdAircraftMiss advised = with.third().get(side);
            return isCloser(
                advised.distanceDuring(advised), without.third().get(side).distanceDuring(advised));
          });
    }

    /**
     * Aircraft that remain separated by the watch's minima do not count as closer. The allowance
     * for a feed's error shrinks with the distance, because it would otherwise excuse turning a
     * near miss into a collision.
     */
    private static boolean isCloser(double with, double without) {
      return with < Math.min(without, 1) - Math.min(FEED_ERROR, without / 4);
    }

    double fractionOfResolvable() {
      int resolved = timelyCollisionCourses - unresolved.size();
      return resolved / (double) (resolved + missed.size());
    }

    /**
     * Returns the probability of at least as many misses as were counted, if the claimed share is
     * true. A limit on the share itself would be exceeded by chance in a sample of this size.
     */
    double probabilityOfMisses() {
      int resolvable = timelyCollisionCourses - unresolved.size() + missed.size();
      double exactly = Math.pow(1 - MISSED_SHARE_MAX, resolvable);
      double fewer = 0;
      for (int count = 0; count < missed.size(); count++) {
        fewer += exactly;
        exactly *= (resolvable - count) / (count + 1.0) * MISSED_SHARE_MAX / (1 - MISSED_SHARE_MAX);
      }
      return 1 - fewer;
    }

    double resolvedFraction() {
      return 1 - unresolved.size() / (double) timelyCollisionCourses;
    }
  }

  @GateTest
  @Test
  void adviceBringsNoPairCloserAndResolvesCollisionCourses() {
    assertGoalsAreMet(Kind.JETS, ENCOUNTERS);
  }

  @GateTest
  @ParameterizedTest
  @EnumSource(names = "JETS", mode = EnumSource.Mode.EXCLUDE)
  void goalsAreMetInEveryOtherClass(Kind kind) {
    assertGoalsAreMet(kind, Suite.isLong() ? ENCOUNTERS : ENCOUNTERS / 3);
  }

  private static void assertGoalsAreMet(Kind kind, int encounters) {
    IntStream seeds =
        FIRST_SEED == null
            ? Suite.selectNewSeeds(encounters)
            : IntStream.range(FIRST_SEED, FIRST_SEED + encounters);
    Supplier<Screen> screen = () -> Screen.COORDINATED;
    Tally tally = new Tally(kind.name(), kind, seeds.toArray(), screen, screen);
    assertThat(tally.closer).isEmpty();
    assertThat(tally.closerToThird).isEmpty();
    assertThat(tally.forbiddenLevels).isEmpty();
    assertThat(tally.resolvedOfAll).isPositive();
    assertThat(tally.probabilityOfMisses()).as("%s", tally.missed).isGreaterThan(SIGNIFICANCE);
  }

  /**
   * Only one officer follows the advice. The usual right turn or level-off would not be enough, or
   * a third aircraft restricts it.
   */
  @GateTest
  @Test
  void slowAircraftTakesTheTurnThatAvertsTheCollision() {
    int[] seeds = {537, 990, 1385, 1530, 1700};
    Tally tally =
        new Tally(
            "Slow", Kind.LOW_AND_SLOW, seeds, () -> Screen.COORDINATED, () -> Screen.COORDINATED);
    assertThat(tally.timelyCollisionCourses).isEqualTo(seeds.length);
    assertThat(tally.unresolved).isEmpty();
    assertThat(tally.closerToThird).isEmpty();
  }

  /** In these encounters, the action that suits the pair best ends 700 or 800 ft from a third. */
  @GateTest
  @Test
  void levellingOffKeepsTheAgreedMinimumFromAThirdAircraft() {
    assertThat(flyCoordinated(3726, 6524).closerToThird).isEmpty();
  }

  /** A climb meets the third aircraft only if the pilot is neither prompt nor very slow. */
  @GateTest
  @Test
  void adviceAvoidsAThirdAircraftAfterEveryDelay() {
    assertThat(flyCoordinated(5052).closerToThird).isEmpty();
  }

  /** In these encounters, an aircraft meets the third one late, with or without advice. */
  @GateTest
  @Test
  void lateMeetingWithAThirdAircraftIsNotChargedToTheAdvice() {
    int[] seeds = {3820, 4492, 5247, 5364, 5644, 7038, 9730, 9911};
    Screen withoutAdvice = (_, _, _, _) -> Optional.empty();
    assertThat(
            new Tally("None", Kind.JETS, seeds, () -> withoutAdvice, () -> withoutAdvice)
                .closerToThird)
        .isEmpty();
    assertThat(flyCoordinated(seeds).closerToThird).isEmpty();
  }

  /** Only one officer follows the advice, for an aircraft that has no priority for turns. */
  @Test
  void aircraftWithoutPriorityResolvesACollisionCourseAlone() {
    Tally tally = flyCoordinated(8077, 9805);
    assertThat(tally.timelyCollisionCourses).isEqualTo(2);
    assertThat(tally.unresolved).isEmpty();
  }

  /** One node advises a climb, and 10 s later the other can no longer tell that it may have. */
  @GateTest
  @Test
  void lateAdviceDoesNotSendBothAircraftToOneLevel() {
    assertThat(flyCoordinated(100_356).forbiddenLevels).isEmpty();
    Supplier<Screen> screen = () -> Screen.COORDINATED;
    assertThat(
            new Tally("Late", Kind.FORMATIONS, new int[] {100_340}, screen, screen).forbiddenLevels)
        .isEmpty();
  }

  /** The second advice comes when the other aircraft has already begun to climb to its level. */
  @GateTest
  @Test
  void lateAdviceAvoidsTheLevelToWhichTheOtherAircraftIsClimbing() {
    Supplier<Screen> screen = () -> Screen.COORDINATED;
    int[] seeds = {706_598, 742_582, 746_692};
    assertThat(new Tally("Climbing", Kind.LOW_AND_SLOW, seeds, screen, screen).forbiddenLevels)
        .isEmpty();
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

  private static Tally flyCoordinated(int... seeds) {
    return new Tally(
        "Selected", Kind.JETS, seeds, () -> Screen.COORDINATED, () -> Screen.COORDINATED);
  }

  @GateTest
  @Test
  void changesOfAdviceAreRareAndBringNoPairCloser() {
    int encounters = Math.max(15, ENCOUNTERS / 20);
    Tally tally =
        new Tally(
            "Every change", Kind.JETS, encounters, ReviewingScreen::new, ReviewingScreen::new);
    assertThat(tally.closer).isEmpty();
    assertThat(tally.reversed).hasSizeLessThan(encounters / 5);
  }

  @GateTest
  @Test
  void releasedAdviceFailsAndOneUpgradedPartyDoesBetter() {
    int encounters = Math.max(150, ENCOUNTERS / 10);
    Tally released =
        new Tally(
            "Both released", Kind.JETS, encounters, () -> Screen.RELEASED, () -> Screen.RELEASED);
    Tally mixed =
        new Tally(
            "One released", Kind.JETS, encounters, () -> Screen.COORDINATED, () -> Screen.RELEASED);
    assertThat(released.resolvedFraction()).isLessThan(0.99);
    assertThat(mixed.resolvedFraction()).isGreaterThan(released.resolvedFraction());
  }
}
