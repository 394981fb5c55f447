package hotline.traffic.watch;

import static hotline.traffic.watch.PairGeometry.CLEARANCE_GAIN;
import static hotline.traffic.watch.ThirdAircraftCheck.HAZARD_LEGS;

import hotline.traffic.watch.PathGenerator.SampledPath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the action for one aircraft or formation of a pair, by the rules that {@link PairAdvisor}
 * describes. This class is not thread-safe.
 */
final class ActionSelector {
  private static final int HOLDS_STEP_S = 10;

  /** The latest start that is checked, which lies beyond the foresight for a course. */
  private static final int HOLDS_MAX_S = (int) CourseTracker.FORESIGHT_S + HOLDS_STEP_S;

  // A late action may cost a quarter of the distance, within these shares of the minima.
  private static final double HOLDS_LOSS_MIN = 0.05;
  private static final double HOLDS_LOSS_MAX = 0.1;

  private static final double PRIORITY_BONUS = 0.2;
  private static final double PROTECTED_AIRSPACE_PENALTY = 0.4;

  /**
   * The amount by which a change of advice must increase the least distance between the pair, as a
   * fraction of the minima. For a smaller gain, the earlier advice is kept.
   */
  static final double REVERSAL_GAIN = 0.25;

  /**
   * The share of its own {@linkplain PairGeometry#clearance clearance} that a fallback turn must
   * keep if the other aircraft turns too.
   */
  private static final double KEPT_CLEARANCE = 0.7;

  /**
   * The usual difference between two nodes' pictures, as a share of the largest one that is
   * assumed. In simulation, a change of level that allows for this difference is safer than a turn
   * that narrows a near miss. With a value of 0.25, it causes more near collisions than the turn
   * when both parties follow their advice.
   */
  private static final double USUAL_DISAGREEMENT = 0.5;

  /**
   * A selected action.
   *
   * @param mayBeCancelled whether an action of the other aircraft could cancel its effect
   */
  record Choice(AvoidingAction action, boolean mayBeCancelled) {}

  private final Scene scene;
  private final Surroundings surroundings;
  private final ActionPaths self;
  private final PairGeometry geometry;
  private final TerrainClearance terrain;
  private final List<PairGeometry> picturesOfOtherNode;

  // For each member, these check the trusted states of third aircraft, and the merely possible
  // ones.
  private final List<ThirdAircraftCheck> thirdAircraft = new ArrayList<>();
  private final List<ThirdAircraftCheck> possibleAircraft = new ArrayList<>();

  /** Tests for the actions that the present selection avoids, although they are permitted. */
  private Predicate<AvoidingAction> isAvoided = _ -> false;

  /** What the other aircraft is advised on this node's screens. */
  private final List<AvoidingAction> shownForOther;

  /** What the other aircraft has been advised earlier, and may be about to fly. */
  private final List<AvoidingAction> earlierForOther;

  private @Nullable Set<AvoidingAction> possibleForOther;
  private @Nullable List<AvoidingAction> likelyTurnsOfOther;

  /**
   * Creates a selector.
   *
   * @param advised returns the action that an aircraft is advised at present
   * @param isAdviceForOtherNew whether the other aircraft's action has only just been selected. The
   *     other node selects its own at the same time, so neither can rely on the other's.
   */
  ActionSelector(
      Scene scene,
      Surroundings surroundings,
      ActionPaths self,
      ActionPaths other,
      Function<String, @Nullable AvoidingAction> advised,
      boolean isAdviceForOtherNew) {
    this.scene = scene;
    this.surroundings = surroundings;
    this.self = self;
    terrain = new TerrainClearance(scene, surroundings, self.state);
    geometry = new PairGeometry(self, other, scene.comparison(self, other));
    picturesOfOtherNode = geometry.picturesOfOtherNode();
    AvoidingAction shown = advised.apply(other.id);
    shownForOther = shown == null ? List.of() : List.of(shown);
    earlierForOther = isAdviceForOtherNew ? List.of() : shownForOther;
    List<String> involved =
        Stream.concat(self.ids.stream(), other.ids.stream().filter(id -> !scene.isDoubtful(id)))
            .toList();
    for (int i = 0; i < self.ids.size(); i++) {
      AircraftSnapshot state = self.states.get(i);
      var byTrust =
          scene.statesNear(state, involved, HAZARD_LEGS * PathGenerator.LEG_DURATION_S).stream()
              .filter(each -> !other.states.contains(each.state()))
              .collect(Collectors.partitioningBy(SceneStates.Possibility::isTrusted));
      thirdAircraft.add(
          new ThirdAircraftCheck(
              scene, self.ids.get(i), state, byTrust.getOrDefault(true, List.of()), advised));
      possibleAircraft.add(
          new ThirdAircraftCheck(
              scene, self.ids.get(i), state, byTrust.getOrDefault(false, List.of()), advised));
    }
  }

  /**
   * Returns the best safe action, or null if there is none.
   *
   * @param otherAlerts the selectors for the other alerts of the same aircraft
   */
  @Nullable Choice select(List<ActionSelector> otherAlerts, Predicate<AvoidingAction> avoided) {
    isAvoided = avoided;
    Map<Boolean, List<AvoidingAction>> byBlindDescent =
        geometry.helpfulActions().stream().collect(Collectors.partitioningBy(this::isBlindDescent));
    AvoidingAction action = selectFrom(byBlindDescent.getOrDefault(false, List.of()), otherAlerts);
    Choice best = action == null ? null : new Choice(action, false);
    double toExceed = action == null ? 0 : expectedClearance(action) + CLEARANCE_GAIN;
    Choice fallback = toExceed > 1 ? null : selectFallbackTurn(otherAlerts);
    if (fallback != null && expectedClearance(fallback.action()) >= toExceed) {
      best = fallback;
    }
    double required = best == null ? 0 : geometry.clearance(best.action(), null) + CLEARANCE_GAIN;
    AvoidingAction descent =
        selectFrom(
            byBlindDescent.getOrDefault(true, List.of()).stream()
                .filter(each -> self.lowestLevelFt(each) >= Surroundings.BLIND_DESCENT_FLOOR_FT)
                .filter(each -> geometry.clearance(each, null) >= required)
                .toList(),
            otherAlerts);
    if (descent != null) {
      return new Choice(descent, false);
    }
    Choice level = best == null ? null : selectLevelInsteadOf(best.action(), otherAlerts);
    return level == null ? best : level;
  }

  /**
   * Selects a change of level to replace a turn that {@linkplain PairGeometry#narrowsNearMiss
   * narrows a near miss}, or returns null. The change allows only for the {@linkplain
   * #USUAL_DISAGREEMENT usual disagreement} between the nodes, so the other aircraft may on rare
   * occasions be sent in the same direction. The two aircraft still end at different levels,
   * because only the slower one is sent to an intermediate level.
   */
  private @Nullable Choice selectLevelInsteadOf(
      AvoidingAction turn, List<ActionSelector> otherAlerts) {
    if (!turn.isTurn() || !geometry.isClearlySlower() || !geometry.narrowsNearMiss(turn)) {
      return null;
    }
    double required = geometry.clearance(turn, null) + CLEARANCE_GAIN;
    List<AvoidingAction> expected = new ArrayList<>(earlierForOther);
    geometry
        .picturesOfOtherNode(USUAL_DISAGREEMENT)
        .forEach(picture -> expected.addAll(picture.possibleActions()));
    return self.intermediateLevels().stream()
        .filter(level ->
            geometry.clearance(level, null) > required
                && geometry.isHarmless(level)
                && isCompatibleWithAll(level, expected, /* isLastResort= */ true)
                && !couldShareLevel(level)
                && !isBlindDescent(level)
                && otherAlerts.stream().allMatch(each -> each.tolerates(level))
                && !leadsIntoHazard(level))
        .findFirst()
        .map(level -> new Choice(level, true))
        .orElse(null);
  }

  /**
   * Returns the clearance of an action. For a turn without priority, this is the smaller of two
   * values: its clearance alone, and its mean clearance with the other aircraft's likely turns.
   */
  private double expectedClearance(AvoidingAction action) {
    double alone = geometry.clearance(action, null);
    return geometry.hasPriority(action) || !action.isTurn()
        ? alone
        : Math.min(alone, clearanceWithLikelyTurns(action));
  }

  private double clearanceWithLikelyTurns(AvoidingAction turn) {
    return likelyTurnsOfOther().stream()
        .mapToDouble(each -> geometry.clearance(turn, each))
        .average()
        .orElse(1);
  }

  /** Returns the other aircraft's preferred turn in each picture that its node may have. */
  private List<AvoidingAction> likelyTurnsOfOther() {
    List<AvoidingAction> all = likelyTurnsOfOther;
    if (all == null) {
      all = picturesOfOtherNode.stream().flatMap(each -> each.preferredTurn().stream()).toList();
      likelyTurnsOfOther = all;
    }
    return all;
  }

  private boolean isBlindDescent(AvoidingAction action) {
    return action.manoeuvre() == Manoeuvre.DESCEND
        && action.target() < Surroundings.ABOVE_ALL_TERRAIN_FT
        && surroundings.isBlindDescent(outcome(action, typicalPath(action)));
  }

  private @Nullable AvoidingAction selectFrom(
      List<AvoidingAction> candidates, List<ActionSelector> otherAlerts) {
    if (candidates.isEmpty()) {
      return null;
    }
    AvoidingAction best = selectFrom(candidates, otherAlerts, /* isLastResort= */ false);
    return best != null ? best : selectFrom(candidates, otherAlerts, /* isLastResort= */ true);
  }

  private @Nullable AvoidingAction selectFrom(
      List<AvoidingAction> candidates, List<ActionSelector> otherAlerts, boolean isLastResort) {
    List<AvoidingAction> conventional = geometry.conventionalActions();
    ToDoubleFunction<AvoidingAction> ranking =
        each -> rank(each) + distanceSum(otherAlerts, each, 0);
    AvoidingAction best = null;
    double bestRank = Double.NEGATIVE_INFINITY;
    AvoidingAction bestAnywhere = null;
    double bestAnywhereRank = Double.NEGATIVE_INFINITY;
    for (AvoidingAction action :
        candidates.stream().sorted(Comparator.comparingDouble(ranking).reversed()).toList()) {
      boolean hasPriority = geometry.hasPriority(action);
      boolean mustBeConventional = hasPriority || !geometry.isOrdered();
      double rank = ranking.applyAsDouble(action);
      if (rank <= bestRank
          || (mustBeConventional && !isInDirectionOfAny(action, conventional))
          || couldShareLevel(action)
          || !isCompatibleWithAll(action, earlierForOther, isLastResort)
          || !isCompatibleWithAll(action, actionsToYieldTo(action, hasPriority), isLastResort)
          || !otherAlerts.stream().allMatch(each -> each.tolerates(action))
          || leadsIntoHazard(action)) {
        continue;
      }
      if (rank > bestAnywhereRank) {
        bestAnywhere = action;
        bestAnywhereRank = rank;
      }
      if (trespasses(action)) {
        rank -= PROTECTED_AIRSPACE_PENALTY;
      }
      if (rank > bestRank) {
        best = action;
        bestRank = rank;
      }
    }
    return best != null && bestAnywhere != null && costsSeparation(best, bestAnywhere)
        ? bestAnywhere
        : best;
  }

  private boolean trespasses(AvoidingAction action) {
    Advice outcome = outcome(action, typicalPath(action));
    return surroundings.entersProtectedAirspace(outcome)
        || !surroundings.crossedLines(outcome).isEmpty();
  }

  /**
   * Selects a turn for an aircraft that has no better action. The turn is rated by the horizontal
   * distance alone, because a slow aircraft cannot gain a large share of the horizontal minimum. It
   * brings the pair no closer whatever the other node advises, and still works together with the
   * turns that the other node is likely to advise. If that node may not expect the turn, it could
   * advise any helpful turn of its own, so all of these are checked.
   */
  private @Nullable Choice selectFallbackTurn(List<ActionSelector> otherAlerts) {
    List<AvoidingAction> turns =
        geometry.horizontal().helpfulActions().stream().filter(AvoidingAction::isTurn).toList();
    if (turns.isEmpty()) {
      return null;
    }
    List<AvoidingAction> likely = likelyTurnsOfOther();
    List<AvoidingAction> preferred = geometry.preferredTurn().stream().toList();
    AvoidingAction best = null;
    double bestRank = Double.NEGATIVE_INFINITY;
    for (AvoidingAction turn : turns) {
      boolean isPreferred = isInDirectionOfAny(turn, preferred);
      if (!isPreferred && !geometry.mayTurnToEitherSide()) {
        continue;
      }
      double alone = geometry.clearance(turn, null);
      double together = clearanceWithLikelyTurns(turn);
      boolean hasPriority = isPreferred && geometry.hasPriority(turn);
      double rank = alone + (hasPriority ? alone : together) + (isPreferred ? CLEARANCE_GAIN : 0);
      if (trespasses(turn)) {
        rank -= PairGeometry.TOLERANCE;
      }
      if (rank > bestRank
          && (hasPriority || together >= KEPT_CLEARANCE * alone)
          && (hasPriority
              || likely.stream().allMatch(each -> geometry.areHarmlessTogether(turn, each)))
          && tolerates(turn)
          && (!geometry.isUnexpectedTurn(turn) || isHarmlessWithEveryTurn(turn))
          && otherAlerts.stream().allMatch(each -> each.tolerates(turn))
          && !leadsIntoHazard(turn)) {
        best = turn;
        bestRank = rank;
      }
    }
    return best == null ? null : new Choice(best, couldBeCancelled(best, likely));
  }

  private boolean isHarmlessWithEveryTurn(AvoidingAction turn) {
    return helpfulTurnsOfOther().stream()
        .allMatch(each -> geometry.areHarmlessTogether(turn, each));
  }

  private List<AvoidingAction> helpfulTurnsOfOther() {
    return picturesOfOtherNode.stream()
        .flatMap(each -> Stream.of(each, each.horizontal()))
        .flatMap(each -> each.helpfulActions().stream())
        .filter(AvoidingAction::isTurn)
        .distinct()
        .toList();
  }

  private boolean couldBeCancelled(AvoidingAction action, List<AvoidingAction> likely) {
    double alone = geometry.clearance(action, null);
    List<AvoidingAction> turns = geometry.isUnexpectedTurn(action) ? helpfulTurnsOfOther() : likely;
    return Stream.concat(turns.stream(), possibleForOther().stream())
        .anyMatch(each -> geometry.clearance(action, each) < alone - PairGeometry.PREFERENCE);
  }

  /** Returns whether an action brings this pair no closer, whatever the other node advises. */
  private boolean tolerates(AvoidingAction action) {
    boolean hasPriority =
        geometry.hasPriority(action) && isInDirectionOfAny(action, geometry.conventionalActions());
    return geometry.isHarmless(action)
        && !couldShareLevel(action)
        && Stream.concat(earlierForOther.stream(), actionsToYieldTo(action, hasPriority).stream())
            .allMatch(each -> geometry.areHarmlessTogether(action, each));
  }

  /** Returns whether the other aircraft is, or could be, sent to the level of an action. */
  private boolean couldShareLevel(AvoidingAction action) {
    if (action.isTurn()) {
      return false;
    }
    if (!geometry.hasPriority(action) && geometry.other.mayBeFlyingTo(action)) {
      return true;
    }
    Stream<AvoidingAction> possible =
        geometry.isOrdered()
            ? actionsToYieldTo(action, geometry.hasPriority(action)).stream()
            : picturesOfOtherNode.stream().flatMap(each -> each.helpfulActions().stream());
    if (geometry.isOrdered()
        && !geometry.hasPriority(action)
        && geometry.isAboutToPassAtSameHeight()) {
      possible = Stream.concat(possible, geometry.other.actions.stream());
    }
    return Stream.concat(shownForOther.stream(), possible)
        .anyMatch(each -> geometry.leadToSameLevel(action, each));
  }

  /** Returns the conventional actions that the other node could select from any of its pictures. */
  private Set<AvoidingAction> possibleForOther() {
    Set<AvoidingAction> all = possibleForOther;
    if (all == null) {
      all = new LinkedHashSet<>();
      for (PairGeometry picture : picturesOfOtherNode) {
        all.addAll(picture.possibleActions());
      }
      possibleForOther = all;
    }
    return all;
  }

  /** Returns the sum of an action's least distances, each at most 1, in the given alerts. */
  static double distanceSum(List<ActionSelector> alerts, AvoidingAction action, double ageS) {
    return alerts.stream()
        .mapToDouble(each -> Math.min(1, each.closestToOther(action, ageS)))
        .sum();
  }

  /** Returns the least distance of any member in an action that was advised {@code ageS} ago. */
  double closestToOther(AvoidingAction action, double ageS) {
    return self.remainingPaths(action, ageS).stream()
        .mapToDouble(geometry::closestToOther)
        .min()
        .orElseThrow();
  }

  /**
   * Returns within how many seconds a pilot must begin an action, or null if it holds until the
   * pass. It no longer holds once it could lead closer to any aircraft than the worst of the alerts
   * leads without it. An action on a collision course therefore always holds, and is never
   * withheld.
   */
  static @Nullable Integer holdsForS(List<ActionSelector> alerts, AvoidingAction action) {
    double without =
        alerts.stream()
            .mapToDouble(each -> each.geometry.closestWithoutAction())
            .min()
            .orElseThrow();
    double kept = without - Math.clamp(without / 4, HOLDS_LOSS_MIN, HOLDS_LOSS_MAX);
    ActionSelector first = alerts.getFirst();
    for (int delayS = HOLDS_STEP_S; kept > 0 && delayS <= HOLDS_MAX_S; delayS += HOLDS_STEP_S) {
      int afterS = delayS;
      if (alerts.stream().anyMatch(each -> each.geometry.closestAfter(action, afterS) < kept)
          || first.holdsForAnyMember(
              first.thirdAircraft,
              action,
              (check, flown) -> check.approachesAfter(flown, afterS, kept))) {
        return Math.max(PathGenerator.LEG_DURATION_S, delayS - HOLDS_STEP_S);
      }
    }
    return null;
  }

  /** Returns whether an action that avoids protected airspace separates less than another one. */
  boolean costsSeparation(AvoidingAction avoiding, AvoidingAction other) {
    if (avoiding.equals(other)) {
      return false;
    }
    SampledPath path = typicalPath(avoiding);
    SampledPath otherPath = typicalPath(other);
    return outcome(avoiding, path).effect() != Advice.Effect.SOLVES
        && (outcome(other, otherPath).effect() == Advice.Effect.SOLVES
            || geometry.closestToOther(path)
                < geometry.closestToOther(otherPath) - PairGeometry.TOLERANCE);
  }

  private double rank(AvoidingAction action) {
    return geometry.score(action)
        + (geometry.hasPriority(action) ? PRIORITY_BONUS : 0)
        - (action.manoeuvre() == Manoeuvre.TURN_LEFT ? PairGeometry.PREFERENCE : 0);
  }

  private boolean isInDirectionOfAny(AvoidingAction action, List<AvoidingAction> others) {
    return others.stream()
        .anyMatch(each ->
            each.isTurn() == action.isTurn()
                && self.isRightOrDown(each) == self.isRightOrDown(action));
  }

  /**
   * Returns those of the other aircraft's possible actions with which {@code action} must be
   * compatible. These are all of them if the action has no priority, only the turns if it is a
   * change of level with priority, and none if it is a turn with priority.
   */
  private List<AvoidingAction> actionsToYieldTo(AvoidingAction action, boolean hasPriority) {
    return possibleForOther().stream()
        .filter(each -> !hasPriority || (each.isTurn() && !action.isTurn()))
        .toList();
  }

  private boolean isCompatibleWithAll(
      AvoidingAction action, List<AvoidingAction> theirs, boolean isLastResort) {
    return theirs.stream().allMatch(each -> geometry.areCompatible(action, each, isLastResort));
  }

  private SampledPath typicalPath(AvoidingAction action) {
    return self.paths(action).getFirst().getFirst();
  }

  private Advice outcome(AvoidingAction action, SampledPath path) {
    return scene.evaluate(
        self.id, self.state, geometry.other.id, geometry.other.state, action, path);
  }

  /**
   * Returns whether the rest of an action is more hazardous than abandoning it now. It always is if
   * the other aircraft has been sent to the same level, which can date from before their alert.
   */
  boolean hasBecomeHazardous(AvoidingAction action, double ageS) {
    SampledPath remaining = self.remainingPath(action, ageS);
    SampledPath abandoned = self.abandonedPath(action);
    double closest = geometry.closestToOther(remaining);
    return isBlindChangeOfLevel(action)
        || (closest < PairGeometry.SAFE_DISTANCE
            && closest + REVERSAL_GAIN < geometry.closestToOther(abandoned))
        || shownForOther.stream().anyMatch(each -> geometry.leadToSameLevel(action, each))
        || holdsForAnyMember(
            thirdAircraft, action, (check, flown) -> check.requiresAbandoning(flown, ageS))
        || terrain.isApproached(remaining, abandoned);
  }

  boolean isBlindChangeOfLevel(AvoidingAction action) {
    return !action.isTurn()
        && (self.state.hasNoHeight() || scene.hasUnpredictableLevel(geometry.other.id));
  }

  /** Returns whether an action leads towards a place at which a third aircraft may be. */
  boolean mayMeetAircraft(AvoidingAction action, double ageS) {
    return holdsForAnyMember(
        possibleAircraft,
        action,
        (check, flown) -> ageS == 0 ? check.forbids(flown) : check.requiresAbandoning(flown, ageS));
  }

  boolean entersKeepOut(AvoidingAction action, double ageS) {
    return surroundings.entersKeepOut(outcome(action, self.remainingPath(action, ageS)));
  }

  private boolean holdsForAnyMember(
      List<ThirdAircraftCheck> checks,
      AvoidingAction action,
      BiPredicate<ThirdAircraftCheck, AvoidingAction> condition) {
    return IntStream.range(0, checks.size())
        .anyMatch(i ->
            self.variantsFor(i, action).stream()
                .anyMatch(flown -> condition.test(checks.get(i), flown)));
  }

  private boolean leadsIntoHazard(AvoidingAction action) {
    return isAvoided.test(action)
        || holdsForAnyMember(thirdAircraft, action, ThirdAircraftCheck::forbids)
        || self.paths(action).getFirst().stream()
            .anyMatch(path -> terrain.isApproached(path, self.unadvised.getFirst()));
  }
}
