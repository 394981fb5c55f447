package hotline.traffic.watch;

import static hotline.traffic.watch.ThirdAircraftCheck.HAZARD_LEGS;

import hotline.traffic.watch.PathGenerator.SampledPath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Selects the action for one aircraft of a pair, by the rules that {@link PairAdvisor} describes.
 * This class is not thread-safe.
 */
final class ActionSelector {
  /**
   * The required height above the ground: 1,000 ft of obstacle clearance, and another 1,000 ft
   * because the pressure altitude can differ from the true altitude.
   */
  private static final double TERRAIN_CLEARANCE_FT = 2_000;

  private static final double TERRAIN_TOLERANCE_FT = 100;

  private static final double PRIORITY_BONUS = 0.2;
  private static final double PROTECTED_AIRSPACE_PENALTY = 0.4;
  private static final double RELEASED_ADVICE_PENALTY = 0.8;

  /**
   * The amount by which a change of advice must increase the least distance between the pair, as a
   * fraction of the minima. For a smaller gain, the earlier advice is kept.
   */
  private static final double REVERSAL_GAIN = 0.25;

  private final Scene scene;
  private final Surroundings surroundings;
  private final ActionPaths self;
  private final PairGeometry geometry;
  private final ThirdAircraftCheck thirdAircraft;

  ActionSelector(Scene scene, Surroundings surroundings, ActionPaths self, ActionPaths other) {
    this.scene = scene;
    this.surroundings = surroundings;
    this.self = self;
    geometry = new PairGeometry(self, other, scene.comparison(self.state, other.state, 0));
    thirdAircraft = new ThirdAircraftCheck(scene, self, other.id);
  }

  /**
   * Returns the best safe action, or null if there is none.
   *
   * @param ours what this aircraft is advised in other alerts, which must not be contradicted
   * @param theirs what the other aircraft has been advised earlier, and may be about to fly
   */
  @Nullable AvoidingAction select(List<AvoidingAction> ours, List<AvoidingAction> theirs) {
    Set<AvoidingAction> possible = new LinkedHashSet<>();
    for (PairGeometry picture : geometry.picturesOfOtherNode()) {
      possible.addAll(
          geometry.isOrdered()
              ? picture.conventionalActions()
              : picture.conventionalActionsInAnyOrder());
    }
    AvoidingAction best = select(ours, theirs, possible, /* isLastResort= */ false);
    return best != null ? best : select(ours, theirs, possible, /* isLastResort= */ true);
  }

  private @Nullable AvoidingAction select(
      List<AvoidingAction> ours,
      List<AvoidingAction> theirs,
      Set<AvoidingAction> possible,
      boolean isLastResort) {
    List<AvoidingAction> conventional = geometry.conventionalActions();
    List<AvoidingAction> released = releasedAdviceForOther();
    AvoidingAction best = null;
    double bestRank = Double.NEGATIVE_INFINITY;
    AvoidingAction bestAnywhere = null;
    double bestAnywhereRank = Double.NEGATIVE_INFINITY;
    for (AvoidingAction action : candidates(ours)) {
      boolean hasPriority = geometry.hasPriority(action);
      boolean mustBeConventional = hasPriority || !geometry.isOrdered();
      double rank = rank(action);
      if (rank <= bestRank
          || (mustBeConventional && !isInDirectionOfAny(action, conventional))
          || !isCompatibleWithAll(action, theirs, isLastResort)
          || !isCompatibleWithAll(
              action, actionsToYieldTo(action, hasPriority, possible), isLastResort)
          || leadsIntoHazard(action)) {
        continue;
      }
      if (!isCompatibleWithAll(action, released, /* isLastResort= */ false)) {
        rank -= RELEASED_ADVICE_PENALTY;
      }
      if (rank > bestAnywhereRank) {
        bestAnywhere = action;
        bestAnywhereRank = rank;
      }
      if (surroundings.entersProtectedAirspace(outcome(action, typicalPath(action)))) {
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

  /** Returns whether an action that avoids protected airspace separates less than another one. */
  private boolean costsSeparation(AvoidingAction avoiding, AvoidingAction other) {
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

  /** Returns the actions that do not contradict those of other alerts, best first. */
  private List<AvoidingAction> candidates(List<AvoidingAction> ours) {
    List<AvoidingAction> all = new ArrayList<>(geometry.helpfulActions());
    all.removeIf(action -> ours.stream().anyMatch(each -> each.isTurn() == action.isTurn()));
    all.addAll(ours);
    all.sort(Comparator.comparingDouble(this::rank).reversed());
    return all;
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
  private static List<AvoidingAction> actionsToYieldTo(
      AvoidingAction action, boolean hasPriority, Set<AvoidingAction> possible) {
    return possible.stream()
        .filter(each -> !hasPriority || (each.isTurn() && !action.isTurn()))
        .toList();
  }

  private boolean isCompatibleWithAll(
      AvoidingAction action, List<AvoidingAction> theirs, boolean isLastResort) {
    return theirs.stream().allMatch(each -> geometry.areCompatible(action, each, isLastResort));
  }

  /** Returns what a node of release 0.3.0 or earlier shows for the other aircraft, if anything. */
  private List<AvoidingAction> releasedAdviceForOther() {
    return scene.advice(self.id, geometry.other.id).stream()
        .filter(each ->
            each.aircraft().equals(geometry.other.id)
                && each.effect() != Advice.Effect.NONE
                && each.manoeuvre() != Manoeuvre.MAINTAIN)
        .limit(1)
        .map(each -> {
          AvoidingAction turn = new AvoidingAction(each.manoeuvre(), each.trackDegrees());
          return turn.isTurn() ? turn : new AvoidingAction(each.manoeuvre(), each.levelFt());
        })
        .toList();
  }

  private SampledPath typicalPath(AvoidingAction action) {
    return self.paths(action).getFirst().getFirst();
  }

  /**
   * Returns the path on which a typical pilot completes an action that was advised {@code ageS}
   * seconds ago.
   */
  SampledPath remainingPath(AvoidingAction action, double ageS) {
    ActionPaths.Response typical = ActionPaths.TYPICAL;
    return self.fly(
        self.unadvised.getFirst(),
        action,
        new ActionPaths.Response(
            Math.clamp(typical.delayS() - ageS, 0, typical.delayS()),
            typical.turnDegreesPerS(),
            typical.climbFps()));
  }

  Advice outcome(AvoidingAction action, SampledPath path) {
    return scene.evaluate(
        self.id, self.state, geometry.other.id, geometry.other.state, action, path);
  }

  /** Returns whether the rest of an action is more hazardous than abandoning it now. */
  boolean hasBecomeHazardous(AvoidingAction action, SampledPath remaining) {
    SampledPath abandoned =
        action.isTurn()
            ? self.unadvised.getFirst()
            : remainingPath(
                new AvoidingAction(action.manoeuvre(), (int) self.state.heightFt()),
                Double.POSITIVE_INFINITY);
    double closest = geometry.closestToOther(remaining);
    return (closest < PairGeometry.SAFE_DISTANCE
            && closest + REVERSAL_GAIN < geometry.closestToOther(abandoned))
        || thirdAircraft.requiresAbandoning(remaining, abandoned)
        || approachesTerrain(remaining, abandoned);
  }

  /** Returns whether the rest of an action ends dangerously close to the other aircraft. */
  boolean hasBecomeInsufficient(SampledPath remaining) {
    return geometry.closestToOther(remaining) < PairGeometry.SAFE_DISTANCE;
  }

  /** Returns whether an action ends clearly further from the other aircraft than a given path. */
  boolean isClearlyBetter(AvoidingAction action, SampledPath path) {
    return geometry.closestToOther(typicalPath(action))
        > geometry.closestToOther(path) + REVERSAL_GAIN;
  }

  private boolean leadsIntoHazard(AvoidingAction action) {
    return thirdAircraft.forbids(action)
        || self.paths(action).getFirst().stream()
            .anyMatch(path -> approachesTerrain(path, self.unadvised.getFirst()));
  }

  /** Returns whether a path is too low, and lower over the ground than the one that it replaces. */
  private boolean approachesTerrain(SampledPath path, SampledPath without) {
    double clearanceFt = terrainClearanceFt(path);
    return clearanceFt < TERRAIN_CLEARANCE_FT
        && clearanceFt < Math.max(0, terrainClearanceFt(without) - TERRAIN_TOLERANCE_FT);
  }

  private double terrainClearanceFt(SampledPath path) {
    List<Advice.Point> way = scene.toAdvicePoints(self.state, path.firstLegs(HAZARD_LEGS));
    double least = Double.POSITIVE_INFINITY;
    for (int i = 1; i < way.size(); i++) {
      double groundFt = surroundings.highestGroundFt(way.get(i - 1), way.get(i));
      if (!Double.isNaN(groundFt)) {
        least = Math.min(least, way.get(i).heightFt() - groundFt);
      }
    }
    return least;
  }
}
