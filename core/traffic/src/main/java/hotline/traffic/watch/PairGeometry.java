package hotline.traffic.watch;

import hotline.traffic.separation.RelativeMotion;
import hotline.traffic.watch.PathGenerator.SampledPath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rates the actions of one aircraft of a pair, {@link #self}, against the paths of the other. An
 * instance represents one <em>picture</em>: the relative position of the two aircraft as one node
 * sees it. It uses only the two tracks, so another node reaches the same ratings, apart from
 * differences between the nodes' feeds.
 *
 * <p>Distances are fractions of the separation minima, as in {@link PathComparison}. This class is
 * not thread-safe.
 */
final class PairGeometry {
  /** By how much two nodes may disagree on the relative position: 0.2 NM for each aircraft. */
  private static final double DISAGREEMENT_M = 0.4 * 1852;

  /** By how much two nodes may disagree on the relative height: 100 ft for each aircraft. */
  private static final double DISAGREEMENT_FT = 200;

  /**
   * The mean height of the pair above which the aircraft with priority for changes of level prefers
   * to descend. At or below it, that aircraft prefers to climb.
   */
  private static final double DESCENT_PREFERRED_ABOVE_FT = 15_500;

  /** Distances that differ by less than this share of the minima count as equal. */
  static final double TOLERANCE = 0.02;

  /**
   * The distance below which two aircraft count as dangerously close. An action must not bring the
   * pair below it if the other aircraft's action alone would keep them above it.
   */
  static final double SAFE_DISTANCE = 0.7;

  /**
   * The fraction of the horizontal minimum that is accepted in place of {@link #SAFE_DISTANCE} if
   * an aircraft would otherwise have no action. The required vertical distance is unchanged.
   */
  private static final double LAST_RESORT_HORIZONTAL_DISTANCE = 0.3;

  /** By how much the score of the other direction must be higher to override the convention. */
  static final double PREFERENCE = 0.1;

  /**
   * The amount by which a left turn must score higher than a right turn to be chosen. Under a
   * minimum of 5 NM, a position error of {@link #DISAGREEMENT_M} can favour either side by 0.16.
   * With a smaller preference, two nodes could therefore choose different sides for an aircraft on
   * a collision course. The other aircraft would have to allow for both, and could not turn at all.
   */
  private static final double RIGHT_TURN_PREFERENCE = 0.2;

  /**
   * The {@link #clearance} that an exceptional action must add to that of the usual one. This
   * applies to a fallback turn, a turn to the other side and a descent over unknown ground.
   */
  static final double CLEARANCE_GAIN = 0.1;

  /**
   * The difference in speed, about 10 kt, above which both nodes are expected to agree on which
   * aircraft is faster, although their tracks differ slightly.
   */
  private static final double CLEARLY_FASTER_MPS = 5;

  /** Below this distance, the errors of the tracks can conceal a collision course. */
  private static final double NEAR_MISS_DISTANCE = 0.2;

  /** A turn narrows a near miss if it leaves less than this share of the horizontal distance. */
  private static final double NEAR_MISS_KEPT = 0.75;

  /** At a lower relative speed, about 50 kt, two aircraft fly side by side and do not pass. */
  private static final double PASSING_MIN_MPS = 25;

  /** Two levels that are closer than this, and than the vertical minimum, count as the same. */
  private static final double SAME_LEVEL_FT = 500;

  private static final double MIN_BENEFIT = 0.03;
  private static final double SEPARATED_TIME_WEIGHT = 0.3;
  private static final double SIZE_WEIGHT = 0.04;
  private static final Pattern TRANSPONDER_ADDRESS = Pattern.compile("[0-9a-f]{6}");

  final ActionPaths self;
  final ActionPaths other;
  final PathComparison comparison;
  private final double heightErrorFt;
  private final boolean isOrdered;
  private final Map<AvoidingAction, Double> scores = new HashMap<>();

  PairGeometry(ActionPaths self, ActionPaths other, PathComparison comparison) {
    this(self, other, comparison, 0);
  }

  private PairGeometry(
      ActionPaths self, ActionPaths other, PathComparison comparison, double heightErrorFt) {
    this.self = self;
    this.other = other;
    this.comparison = comparison;
    this.heightErrorFt = heightErrorFt;
    isOrdered =
        Stream.concat(self.ids.stream(), other.ids.stream())
                .allMatch(TRANSPONDER_ADDRESS.asMatchPredicate())
            && (self.ids.getLast().compareTo(other.id) < 0
                || other.ids.getLast().compareTo(self.id) < 0);
  }

  /**
   * Returns whether all tracks are identified by transponder addresses. Only then do all nodes put
   * the two aircraft in the same order, and so agree on which has priority. A formation's addresses
   * must all be lower, or all be higher, because the other node may advise each pair separately.
   */
  boolean isOrdered() {
    return isOrdered;
  }

  /**
   * Returns whether {@link #self} may turn to the side that it does not {@linkplain #preferredTurn
   * prefer}. If there is no order, only the clearly faster aircraft may, because both would
   * otherwise adapt to the other's preferred turn.
   */
  boolean mayTurnToEitherSide() {
    return isOrdered || self.state.speedMps() > other.state.speedMps() + CLEARLY_FASTER_MPS;
  }

  /** Returns whether both nodes are expected to agree that {@link #self} is the slower aircraft. */
  boolean isClearlySlower() {
    return other.state.speedMps() > self.state.speedMps() + CLEARLY_FASTER_MPS;
  }

  /**
   * Returns whether the aircraft are about to pass at nearly the same height. Hardly any change of
   * level helps so late, so this picture does not reveal which one the other node advised earlier.
   */
  boolean isAboutToPassAtSameHeight() {
    RelativeMotion motion = self.state.relativeTo(other.state);
    double inS = motion.nearest(0, PathGenerator.REACTION_TIME_S);
    return inS > 0
        && inS < PathGenerator.REACTION_TIME_S
        && Math.hypot(motion.vxM(), motion.vyM()) > PASSING_MIN_MPS
        && motion.vertical(0) <= DISAGREEMENT_FT;
  }

  /** Returns this picture without the heights. */
  PairGeometry horizontal() {
    return new PairGeometry(self, other, comparison.horizontal(), heightErrorFt);
  }

  /**
   * Returns whether {@link #self} has priority for this kind of action. The aircraft with the
   * higher address has priority for turns, and the other for changes of level.
   */
  boolean hasPriority(AvoidingAction action) {
    return isOrdered() && action.isTurn() == (self.id.compareTo(other.id) > 0);
  }

  /**
   * Returns the pictures that the other aircraft's node may have, in which that aircraft is {@link
   * #self}. They are this picture and eight variants, which are displaced vertically, across the
   * direction of relative motion, or both, by as much as two nodes may disagree.
   */
  List<PairGeometry> picturesOfOtherNode() {
    return picturesOfOtherNode(1);
  }

  /** Returns the other node's pictures for the given share of the largest disagreement. */
  List<PairGeometry> picturesOfOtherNode(double share) {
    double across =
        Math.atan2(
            self.state.northMps() - other.state.northMps(),
            other.state.eastMps() - self.state.eastMps());
    PathComparison reversed = comparison.reversed();
    List<PairGeometry> all = new ArrayList<>();
    for (int side = -1; side <= 1; side++) {
      for (int up = -1; up <= 1; up++) {
        double asideM = side * share * DISAGREEMENT_M;
        double upFt = up * share * DISAGREEMENT_FT;
        PathComparison displaced =
            reversed.displaced(asideM * Math.sin(across), asideM * Math.cos(across), upFt);
        all.add(new PairGeometry(/* self= */ other, /* other= */ self, displaced, upFt));
      }
    }
    return all;
  }

  /** Returns the actions that help, and that bring the aircraft no closer on any likely path. */
  List<AvoidingAction> helpfulActions() {
    return self.actions.stream().filter(each -> score(each) > Double.NEGATIVE_INFINITY).toList();
  }

  /**
   * Returns the helpful actions that follow the convention, which permits one direction of turn and
   * one vertical direction. Turns are to the right, and the two aircraft change level in opposite
   * directions, unless the other direction is clearly better.
   */
  List<AvoidingAction> conventionalActions() {
    return conventionalActions(prefersDescent());
  }

  /** Returns the conventional actions for each order that a node may give the two aircraft. */
  private List<AvoidingAction> conventionalActionsInAnyOrder() {
    List<AvoidingAction> all = new ArrayList<>(conventionalActions(true));
    all.addAll(conventionalActions(false));
    return all;
  }

  /** Returns the conventional actions that a node with this picture could select. */
  List<AvoidingAction> possibleActions() {
    return isOrdered ? conventionalActions() : conventionalActionsInAnyOrder();
  }

  /**
   * Returns the turn that a node would advise if it did not have to allow for the other's. The
   * aircraft with priority for turns leaves the conventional side if the other side averts a
   * collision clearly better. The scores cannot show this for a slow aircraft, because none of its
   * turns gains as much as {@link #RIGHT_TURN_PREFERENCE} over another.
   */
  Optional<AvoidingAction> preferredTurn() {
    return bestConventionalTurn()
        .or(() -> horizontal().bestConventionalTurn())
        .map(turn -> hasPriority(turn) ? orClearerTurnToOtherSide(turn) : turn);
  }

  private AvoidingAction orClearerTurnToOtherSide(AvoidingAction turn) {
    if (clearance(turn, null) + CLEARANCE_GAIN > 1) {
      return turn;
    }
    AvoidingAction clearest = clearestTurn(self.isRightOrDown(turn));
    AvoidingAction opposite = clearestTurn(!self.isRightOrDown(turn));
    return clearance(opposite, null) >= clearance(clearest, null) + CLEARANCE_GAIN
        ? opposite
        : turn;
  }

  private AvoidingAction clearestTurn(boolean right) {
    return self.actions.stream()
        .filter(each -> each.isTurn() && self.isRightOrDown(each) == right)
        .max(Comparator.comparingDouble(each -> clearance(each, null)))
        .orElseThrow();
  }

  private Optional<AvoidingAction> bestConventionalTurn() {
    boolean right = prefersRightTurn();
    return self.actions.stream()
        .filter(each -> each.isTurn() && self.isRightOrDown(each) == right)
        .filter(each -> score(each) > Double.NEGATIVE_INFINITY)
        .max(Comparator.comparingDouble(this::score));
  }

  private List<AvoidingAction> conventionalActions(boolean prefersDescent) {
    boolean right = prefersRightTurn();
    boolean down =
        bestScore(false, true) + (prefersDescent ? PREFERENCE : -PREFERENCE)
            >= bestScore(false, false);
    return helpfulActions().stream()
        .filter(each -> self.isRightOrDown(each) == (each.isTurn() ? right : down))
        .toList();
  }

  /**
   * Returns whether {@link #self} descends if a climb and a descent are equally good. The aircraft
   * with priority for changes of level descends, except at low altitude, where the directions are
   * exchanged. Both nodes must apply the same rule, or they would choose the same direction.
   */
  private boolean prefersDescent() {
    double meanFt = (self.state.heightFt() + other.state.heightFt()) / 2 + heightErrorFt;
    return isOrdered()
        && (self.id.compareTo(other.id) < 0) == (meanFt > DESCENT_PREFERRED_ABOVE_FT);
  }

  /**
   * Returns whether an action is a turn with priority that is not to the conventional side. The
   * other node may not expect it.
   */
  boolean isUnexpectedTurn(AvoidingAction action) {
    return action.isTurn()
        && hasPriority(action)
        && self.isRightOrDown(action) != prefersRightTurn();
  }

  private boolean prefersRightTurn() {
    return bestScore(true, true) + RIGHT_TURN_PREFERENCE >= bestScore(true, false);
  }

  private double bestScore(boolean turn, boolean rightOrDown) {
    return self.actions.stream()
        .filter(each -> each.isTurn() == turn && self.isRightOrDown(each) == rightOrDown)
        .mapToDouble(this::score)
        .max()
        .orElse(Double.NEGATIVE_INFINITY);
  }

  /**
   * Rates an action on the assumption that the other aircraft does nothing. The result is negative
   * infinity if the action does not help, or could bring the aircraft closer.
   */
  double score(AvoidingAction action) {
    return scores.computeIfAbsent(action, this::computeScore);
  }

  private double computeScore(AvoidingAction action) {
    double without = Double.POSITIVE_INFINITY;
    double with = Double.POSITIVE_INFINITY;
    for (int i = 0; i < self.unadvised.size(); i++) {
      for (SampledPath theirs : other.unadvised) {
        double before = comparison.closest(self.unadvised.get(i), theirs);
        without = Math.min(without, merit(before, self.unadvised.get(i), theirs));
        double sum = 0;
        for (SampledPath ours : self.paths(action).get(i)) {
          double after = comparison.closest(ours, theirs);
          if (isCloser(after, before)) {
            return Double.NEGATIVE_INFINITY;
          }
          sum += merit(after, ours, theirs);
        }
        with = Math.min(with, sum / ActionPaths.RESPONSES.size());
      }
    }
    return with < without + MIN_BENEFIT
        ? Double.NEGATIVE_INFINITY
        : with - SIZE_WEIGHT * self.size(action);
  }

  /** Returns whether an action alone brings the aircraft no closer on any likely path. */
  boolean isHarmless(AvoidingAction action) {
    for (int i = 0; i < self.unadvised.size(); i++) {
      for (SampledPath theirs : other.unadvised) {
        double before = comparison.closest(self.unadvised.get(i), theirs);
        for (SampledPath ours : self.paths(action).get(i)) {
          if (isCloser(comparison.closest(ours, theirs), before)) {
            return false;
          }
        }
      }
    }
    return true;
  }

  /**
   * Returns whether a turn brings a near miss horizontally closer with some response. A turn across
   * the other aircraft's path does so if the pilot is too late to get beyond it. {@link
   * #isHarmless} can accept such a turn, because the whole distance is near {@link #TOLERANCE}, or
   * because a difference of heights remains that may be only an error of the tracks.
   */
  boolean narrowsNearMiss(AvoidingAction turn) {
    PathComparison horizontal = comparison.horizontal();
    for (int i : self.straightIndexes) {
      for (int j : other.straightIndexes) {
        SampledPath unchanged = self.unadvised.get(i);
        SampledPath theirs = other.unadvised.get(j);
        double kept = NEAR_MISS_KEPT * horizontal.closest(unchanged, theirs);
        if (comparison.closest(unchanged, theirs) <= NEAR_MISS_DISTANCE
            && self.paths(turn).get(i).stream()
                .anyMatch(ours -> horizontal.closest(ours, theirs) < kept)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns the least distance, at most 1, on any likely paths if neither aircraft acts. */
  double closestWithoutAction() {
    return Math.min(
        1, self.unadvised.stream().mapToDouble(this::closestToOther).min().orElseThrow());
  }

  /** Returns the least distance on any likely paths if an action begins after a delay. */
  double closestAfter(AvoidingAction action, int delayS) {
    return self.unadvised.stream()
        .mapToDouble(each -> closestToOther(self.flyLate(each, action, delayS)))
        .min()
        .orElseThrow();
  }

  private static boolean isCloser(double after, double before) {
    return after < Math.min(before, 1 + 5 * TOLERANCE) - TOLERANCE;
  }

  /** Rates two paths by their least distance, and by how soon a loss of separation ends. */
  private double merit(double closest, SampledPath ours, SampledPath theirs) {
    return closest >= 1
        ? 1 + SEPARATED_TIME_WEIGHT
        : closest + SEPARATED_TIME_WEIGHT * comparison.separatedFraction(ours, theirs);
  }

  /** Returns the least distance between a path and any likely path of the other aircraft. */
  double closestToOther(SampledPath ours) {
    return other.unadvised.stream()
        .mapToDouble(theirs -> comparison.closest(ours, theirs))
        .min()
        .orElseThrow();
  }

  /**
   * Returns whether both aircraft can fly their actions at once, however promptly each pilot
   * responds. Two conditions must hold. The actions together must not bring the aircraft closer
   * within the minima than they would come if neither acted. In addition, our action must not
   * reduce the distance that theirs alone would achieve, unless {@link #SAFE_DISTANCE} remains.
   *
   * @param isLastResort whether {@link #LAST_RESORT_HORIZONTAL_DISTANCE} also satisfies the second
   *     condition
   */
  boolean areCompatible(
      AvoidingAction ourAction, AvoidingAction theirAction, boolean isLastResort) {
    PathComparison lastResort = lastResortComparison();
    return holdsForAllResponses(
        ourAction,
        theirAction,
        (unchanged, before, ours, theirs) -> {
          double after = comparison.closest(ours, theirs);
          return after >= before - TOLERANCE
              && (after >= SAFE_DISTANCE
                  || after
                      >= Math.min(comparison.closest(unchanged, theirs), SAFE_DISTANCE) - TOLERANCE
                  || (isLastResort && lastResort.closest(ours, theirs) >= SAFE_DISTANCE));
        });
  }

  /**
   * Returns whether two actions together bring the aircraft no closer than they would come if
   * neither acted, or if only the other did. Unlike {@link #areCompatible}, this permits the
   * actions to cancel each other.
   */
  boolean areHarmlessTogether(AvoidingAction ourAction, AvoidingAction theirAction) {
    return !leadToSameLevel(ourAction, theirAction)
        && holdsForAllResponses(
            ourAction,
            theirAction,
            (unchanged, before, ours, theirs) -> {
              double after = comparison.closest(ours, theirs) + 2 * TOLERANCE;
              return after >= before || after >= comparison.closest(unchanged, theirs);
            });
  }

  /** Returns whether both actions are changes of level that end at the same one. */
  boolean leadToSameLevel(AvoidingAction ourAction, AvoidingAction theirAction) {
    return !ourAction.isTurn()
        && !theirAction.isTurn()
        && Math.abs(ourAction.target() - theirAction.target())
            < Math.min(SAME_LEVEL_FT, (double) comparison.minima().verticalFeet());
  }

  /**
   * Returns how well an action averts a collision, from 0 to 1, as the mean over the pilots'
   * responses. At 1, the aircraft always pass at the distance that is accepted as a last resort.
   *
   * @param theirAction the other aircraft's action, or null if it continues straight
   */
  double clearance(AvoidingAction ourAction, @Nullable AvoidingAction theirAction) {
    PathComparison lastResort = lastResortComparison();
    double least = 1;
    for (int i : self.straightIndexes) {
      for (int j : other.straightIndexes) {
        List<SampledPath> ourPaths = self.paths(ourAction).get(i);
        List<SampledPath> theirPaths =
            theirAction == null ? List.of(other.unadvised.get(j)) : other.paths(theirAction).get(j);
        double sum = 0;
        for (SampledPath ours : ourPaths) {
          for (SampledPath theirs : theirPaths) {
            sum += Math.min(1, lastResort.closest(ours, theirs) / SAFE_DISTANCE);
          }
        }
        least = Math.min(least, sum / (ourPaths.size() * theirPaths.size()));
      }
    }
    return least;
  }

  private PathComparison lastResortComparison() {
    return comparison.withScaledHorizontalMinimum(LAST_RESORT_HORIZONTAL_DISTANCE / SAFE_DISTANCE);
  }

  private interface PathCondition {
    /**
     * Tests one path of each aircraft.
     *
     * @param unchanged our path without the action
     * @param before the least distance, at most 1, if neither aircraft acts
     */
    boolean holds(SampledPath unchanged, double before, SampledPath ours, SampledPath theirs);
  }

  private boolean holdsForAllResponses(
      AvoidingAction ourAction, AvoidingAction theirAction, PathCondition condition) {
    for (int i : self.straightIndexes) {
      for (int j : other.straightIndexes) {
        SampledPath unchanged = self.unadvised.get(i);
        double before = Math.min(comparison.closest(unchanged, other.unadvised.get(j)), 1);
        for (SampledPath theirs : other.paths(theirAction).get(j)) {
          for (SampledPath ours : self.paths(ourAction).get(i)) {
            if (!condition.holds(unchanged, before, ours, theirs)) {
              return false;
            }
          }
        }
      }
    }
    return true;
  }
}
