package hotline.traffic.watch;

import hotline.traffic.watch.FlownEncounter.Kind;
import hotline.traffic.watch.FlownEncounter.Miss;
import hotline.traffic.watch.FlownEncounter.Passes;
import hotline.traffic.watch.FlownEncounter.Result;
import hotline.traffic.watch.FlownEncounter.Screen;
import hotline.traffic.watch.FlownEncounter.ThirdAircraftMiss;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * What the advice did to one {@link FlownEncounter}, compared with the same encounter without it.
 *
 * @param description the distances and the advice, for the message of a failed assertion
 */
record EncounterOutcome(Kind kind, int seed, Set<Finding> findings, String description) {
  /** An encounter is seen or alerted in time if this many seconds remain to its closest point. */
  private static final int IN_TIME_S = 50;

  /** The warning with which the advice should resolve a collision course, in seconds. */
  private static final int EARLY_S = 60;

  /** The error of one feed in the distance between two aircraft: 100 ft of 1,000 ft. */
  private static final double FEED_ERROR = 0.1;

  /** The facts that can hold for an encounter. */
  enum Finding {
    BOTH_FOLLOW,
    ONE_FOLLOWS,
    /** Without advice, it ends in a near collision. */
    COLLISION_COURSE,
    /** With advice, it ends in a near collision. */
    NEAR_COLLISION,
    /** It ends in a near collision only with advice. */
    CAUSED,
    /** Both feeds show a pair in time. */
    SEEN_IN_TIME,
    /** Every officer who follows advice is alerted in time. */
    ALERTED_IN_TIME,
    /** The alert comes 60 s before the aircraft would be within 1 NM and 500 ft. */
    ALERTED_EARLY,
    /** The alert comes 60 s before the closest point. */
    ALERTED_EARLY_FOR_CLOSEST_POINT,
    /** It is a collision course, and the aircraft stay 1 NM or 500 ft apart with advice. */
    RESOLVED,
    /** It is a collision course with an early alert, which only other manoeuvres would resolve. */
    MISSED,
    /** A pair that was seen in time ends closer. */
    CLOSER_IN_TIME,
    /** Only pairs that were seen later end closer. */
    CLOSER_IF_SEEN_LATE,
    CLOSER_TO_THIRD,
    /**
     * It is seen in time, and is {@link #CAUSED} or ends closer to the other or a third aircraft.
     */
    WORSE,
    SAME_LEVEL,
    BELOW_FLOOR,
    ADVICE_CHANGED
  }

  /** Flies an encounter without advice, and again with a new screen for each party. */
  static EncounterOutcome of(
      Kind kind, Passes passes, int seed, double estimatedGroundFt, Supplier<Screen> screens) {
    FlownEncounter encounter = new FlownEncounter(kind, passes, seed, estimatedGroundFt);
    Result without = encounter.fly(Screen.BLANK, Screen.BLANK);
    Result with = encounter.fly(screens.get(), screens.get());
    Set<Finding> findings = EnumSet.noneOf(Finding.class);
    for (Finding each : Finding.values()) {
      if (new Comparison(encounter, without, with).shows(each)) {
        findings.add(each);
      }
    }
    return new EncounterOutcome(
        kind,
        seed,
        findings,
        String.format(
            Locale.ROOT,
            "%.2f instead of %.2f; %s",
            with.pair().distance,
            without.pair().distance,
            with.log()));
  }

  boolean has(Finding... all) {
    return findings.containsAll(List.of(all));
  }

  private record Comparison(FlownEncounter encounter, Result without, Result with) {
    boolean shows(Finding finding) {
      Miss unadvised = without.pair();
      AvoidingAction first = with.actions().getFirst();
      AvoidingAction second = with.actions().getLast();
      int inTimeFromS = encounter.seenByBothAtS() + IN_TIME_S;
      return switch (finding) {
        case BOTH_FOLLOW -> encounter.doBothOfficersFollowAdvice();
        case ONE_FOLLOWS -> !encounter.doBothOfficersFollowAdvice();
        case COLLISION_COURSE -> unadvised.isNearCollision;
        case NEAR_COLLISION -> with.pair().isNearCollision;
        case CAUSED -> with.pair().isNearCollision && !unadvised.isNearCollision;
        case SEEN_IN_TIME ->
            without.pairs().stream().anyMatch(each -> each.closestAtS >= inTimeFromS);
        case ALERTED_IN_TIME -> unadvised.closestAtS - with.alertedAtS() >= IN_TIME_S;
        case ALERTED_EARLY -> unadvised.closeAtS - with.alertedAtS() >= EARLY_S;
        case ALERTED_EARLY_FOR_CLOSEST_POINT -> unadvised.closestAtS - with.alertedAtS() >= EARLY_S;
        case RESOLVED -> unadvised.isNearCollision && !with.pair().isClose();
        case MISSED ->
            unadvised.isNearCollision
                && shows(Finding.ALERTED_EARLY)
                && with.pair().isClose()
                && isResolvable();
        case CLOSER_IN_TIME -> isAnyPairCloser(inTimeFromS);
        case CLOSER_IF_SEEN_LATE -> isAnyPairCloser(0) && !isAnyPairCloser(inTimeFromS);
        case CLOSER_TO_THIRD -> isCloserToThird(with);
        case WORSE ->
            shows(Finding.SEEN_IN_TIME)
                && (shows(Finding.CAUSED) || isAnyPairCloser(inTimeFromS) || isCloserToThird(with));
        case SAME_LEVEL ->
            isChangeOfLevel(first) && isChangeOfLevel(second) && first.target() == second.target();
        case BELOW_FLOOR ->
            encounter.descendsTooLow(0, first) || encounter.descendsTooLow(1, second);
        case ADVICE_CHANGED ->
            with.log().stream().map(each -> each.split("[:,]", -1)[1]).distinct().count()
                < with.log().size();
      };
    }

    private boolean isResolvable() {
      return encounter
          .flyEveryManoeuvre((int) with.alertedAtS())
          .anyMatch(each -> !each.pair().isClose() && !isCloserToThird(each));
    }

    /** Considers only the pairs that would be closest at the given second or later. */
    private boolean isAnyPairCloser(int closestFromS) {
      return IntStream.range(0, with.pairs().size())
          .filter(i -> without.pairs().get(i).closestAtS >= closestFromS)
          .anyMatch(i -> isCloser(with.pairs().get(i).distance, without.pairs().get(i).distance));
    }

    private boolean isCloserToThird(Result flown) {
      return IntStream.range(0, 2)
          .anyMatch(side -> {
            ThirdAircraftMiss advised = flown.third().get(side);
            return isCloser(
                advised.distanceDuring(advised), without.third().get(side).distanceDuring(advised));
          });
    }
  }

  private static boolean isChangeOfLevel(AvoidingAction action) {
    return !action.isTurn() && action.manoeuvre() != Manoeuvre.MAINTAIN;
  }

  /**
   * Aircraft that remain separated by the watch's minima do not count as closer. The allowance for
   * a feed's error shrinks with the distance, because it would otherwise excuse turning a near miss
   * into a collision.
   */
  private static boolean isCloser(double with, double without) {
    return with < Math.min(without, 1) - Math.min(FEED_ERROR, without / 4);
  }
}
