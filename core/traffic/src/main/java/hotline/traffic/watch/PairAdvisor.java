package hotline.traffic.watch;

import hotline.traffic.watch.ActionSelector.Choice;
import hotline.traffic.watch.AircraftAdvice.Change;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Advises both aircraft of an alert, such that either or both can follow the advice, even if each
 * receives it from a different node. The nodes exchange no messages, and need not know who owns an
 * aircraft.
 *
 * <ul>
 *   <li>The aircraft with the lower transponder address has priority for changes of level, and the
 *       other for turns. If either track has no address, neither has priority.
 *   <li>In that dimension, an aircraft uses only the direction that follows from the two tracks.
 *       Terrain and third aircraft, which the other node may not know, can forbid an action, but
 *       never select the opposite direction.
 *   <li>An aircraft uses the other dimension only if that is compatible with every action that the
 *       other node could select from a slightly different picture. If that leaves no action, it may
 *       reduce the effect of the other's, provided that the aircraft still pass clear.
 *   <li>An aircraft that still has no action, or one that averts a collision poorly, gets a turn
 *       that is harmless whatever the other node advises. Only this turn may be in the opposite
 *       direction. If the other's turn could cancel it, the advice says so.
 *   <li>If a late pilot's turn would narrow a near miss, the slower aircraft changes to an
 *       intermediate level instead. This allows for a smaller difference between the pictures, and
 *       the advice says that the other's action could cancel it.
 *   <li>An aircraft is not sent to a level that, as far as the tracks show, the other may have been
 *       given.
 *   <li>A {@linkplain Surroundings#isBlindDescent descent that may not clear unknown ground} is a
 *       last resort.
 *   <li>An aircraft has one action for all of its alerts, and aircraft that {@linkplain Formations
 *       fly together} have the same one. It is kept until it becomes unsafe.
 *   <li>An aircraft whose position is doubtful, or which reports a resolution advisory, gets no
 *       action. Its earlier action resumes afterwards.
 *   <li>Against an aircraft that has no height or reports such an advisory, only turns are advised.
 *   <li>Keep-outs, and places at which a third aircraft may be, are avoided if another action will
 *       do. They never leave an aircraft without advice.
 * </ul>
 *
 * <p>This class is not thread-safe.
 */
public final class PairAdvisor {
  /** An action is complete when at most 6° or 200 ft remain. */
  private static final double COMPLETED_SIZE = 0.2;

  /**
   * The share of the minima that an action must keep while it avoids a merely possible aircraft.
   */
  private static final double CAUTIOUS_DISTANCE_MIN = 0.5;

  /**
   * The number of an aircraft's other alerts that its action is chosen to resolve too. The aircraft
   * of any further alerts are treated as third aircraft.
   */
  private static final int OTHER_ALERTS_MAX = 3;

  /** Limits the work for a formation. Any further members are treated as third aircraft. */
  private static final int MEMBERS_MAX = 8;

  /**
   * The advice that an aircraft has been given.
   *
   * @param size the degrees or feet of the action when it was advised
   */
  private record Given(
      @Nullable Choice choice,
      int size,
      long sinceUs,
      @Nullable AvoidingAction withdrawn,
      int withdrawnSize,
      @Nullable Change change) {
    static Given nothing(Scene scene) {
      return new Given(null, 0, scene.elapsedUs, null, 0, null);
    }

    @Nullable AvoidingAction action() {
      return choice == null ? null : choice.action();
    }
  }

  /** The advice after a review, and for how many seconds from now it can be begun. */
  private record Reviewed(Given given, @Nullable Integer holdsForS) {}

  /** A choice, and the reason to give if it differs from the earlier one. */
  private record Decision(@Nullable Choice choice, Change reason) {}

  private Surroundings surroundings;
  private final Map<Long, Situation> alertsByNumber = new HashMap<>();

  /** The advice by the ID of each aircraft's main track. */
  private final Map<String, Given> givenById = new HashMap<>();

  /** The IDs of the aircraft that have been advised in each alert, including their formations. */
  private final Map<Long, Set<String>> advisedIdsByAlert = new HashMap<>();

  /** Creates an advisor that has given no advice yet. */
  public PairAdvisor(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  /** Replaces the surroundings, and keeps the advice that has been given. */
  public void setSurroundings(Surroundings next) {
    surroundings = next;
  }

  /**
   * Returns the advice for the first and the second aircraft of an alert, after reviewing what was
   * advised earlier. The list is empty while either aircraft is not watched, or has a slow source.
   */
  public List<AircraftAdvice> advise(Scene scene, Situation alert) {
    if (!scene.allowsAdvice(alert.first(), alert.second())) {
      return List.of();
    }
    alertsByNumber.put(alert.number(), alert);
    List<String> first = membersOf(scene, alert.first(), alert.second());
    List<String> second = membersOf(scene, alert.second(), alert.first());
    boolean isNew = !advisedIdsByAlert.containsKey(alert.number());
    boolean isFirstUnadvised = isNew && actionOf(scene, alert.first()) == null;
    Reviewed forFirst = review(scene, first, second, isNew, /* isAdviceForOtherNew= */ false);
    Reviewed forSecond = review(scene, second, first, isNew, isFirstUnadvised);
    advisedIdsByAlert.put(
        alert.number(),
        Set.copyOf(Stream.concat(first.stream(), second.stream()).map(scene::mainId).toList()));
    return List.of(
        toAdvice(scene, forFirst, alert.first(), first, alert.second(), second),
        toAdvice(scene, forSecond, alert.second(), second, alert.first(), first));
  }

  /**
   * Returns whether advice that {@link #advise} has returned is still in effect. The review of
   * another alert of the same aircraft can replace it.
   */
  public boolean isInEffect(Scene scene, AircraftAdvice advice) {
    return Objects.equals(
        advice.action(),
        !scene.mayBeAdvised(advice.aircraft()) ? null : actionOf(scene, advice.aircraft()));
  }

  /**
   * Forgets the advice of all alerts except the given ones. Later advice allows for all of them
   * that are open, even if their own advice has not been requested.
   */
  public void retain(Collection<Situation> alerts) {
    alertsByNumber.clear();
    alerts.forEach(each -> alertsByNumber.put(each.number(), each));
    advisedIdsByAlert.keySet().retainAll(alertsByNumber.keySet());
    Set<String> advisedIds = new HashSet<>();
    advisedIdsByAlert.values().forEach(advisedIds::addAll);
    givenById.keySet().retainAll(advisedIds);
  }

  private @Nullable AvoidingAction actionOf(Scene scene, String id) {
    Given given = givenById.get(scene.mainId(id));
    return given == null ? null : given.action();
  }

  /** Returns the aircraft that fly the same action as the given one, in ascending order. */
  private static List<String> membersOf(Scene scene, String id, String otherId) {
    List<String> members =
        scene.formations().groupOf(id).stream()
            .filter(each -> scene.findAircraft(each) != null && !scene.isDoubtful(each))
            .limit(MEMBERS_MAX)
            .toList();
    return members.contains(id) && !members.contains(otherId) ? members : List.of(id);
  }

  /** Returns the aircraft or formations of the other open alerts, the most urgent first. */
  private List<List<String>> otherOpponents(Scene scene, List<String> own, List<String> other) {
    Set<List<String>> all = new LinkedHashSet<>();
    List<Situation> open =
        alertsByNumber.values().stream()
            .filter(each -> each.state() != Situation.State.PAST)
            .filter(each -> own.contains(each.first()) != own.contains(each.second()))
            .sorted(Comparator.comparingLong(Situation::beginsUs))
            .toList();
    for (Situation alert : open) {
      String id = own.contains(alert.first()) ? alert.second() : alert.first();
      if (all.size() < OTHER_ALERTS_MAX && !other.contains(id) && scene.findAircraft(id) != null) {
        all.add(membersOf(scene, id, own.getFirst()));
      }
    }
    return List.copyOf(all);
  }

  private static ActionPaths pathsOf(Scene scene, List<String> ids, String centreId) {
    return new ActionPaths(
        ids, ids.stream().map(each -> stateOf(scene, each)).toList(), stateOf(scene, centreId));
  }

  private static AircraftSnapshot stateOf(Scene scene, String id) {
    return Objects.requireNonNull(scene.findAircraft(id));
  }

  private Reviewed review(
      Scene scene,
      List<String> own,
      List<String> other,
      boolean isNewAlert,
      boolean isAdviceForOtherNew) {
    if (!scene.mayBeAdvised(own.getFirst())) {
      return new Reviewed(Given.nothing(scene), null);
    }
    ActionPaths self = pathsOf(scene, own, own.getFirst());
    List<Given> ofMembers =
        own.stream()
            .map(each -> givenById.get(scene.mainId(each)))
            .filter(Objects::nonNull)
            .toList();
    Given earlier =
        ofMembers.stream()
            .min(Comparator.comparing(each -> each.choice() == null))
            .orElse(Given.nothing(scene));
    List<ActionSelector> selectors =
        Stream.concat(Stream.of(other), otherOpponents(scene, own, other).stream())
            .map(ids ->
                new ActionSelector(
                    scene,
                    surroundings,
                    self,
                    pathsOf(scene, ids, self.id),
                    id -> actionOf(scene, id),
                    isAdviceForOtherNew && ids.equals(other)))
            .toList();
    AvoidingAction held = earlier.action();
    if (isNewAlert && held != null && self.size(held) <= COMPLETED_SIZE) {
      // The action for an earlier alert has been flown, so there is nothing left to cancel.
      earlier = Given.nothing(scene);
      held = null;
    }
    Decision decision =
        held != null && self.hasPassed(held)
            ? new Decision(selectForAll(selectors, _ -> false), Change.NOT_FLOWN)
            : choose(selectors, earlier.choice(), ageS(scene, earlier), isNewAlert);
    decision =
        withCaution(
            selectors,
            decision,
            Objects.equals(decision.choice(), earlier.choice()) ? ageS(scene, earlier) : 0);
    Choice choice = decision.choice();
    AvoidingAction action = choice == null ? null : choice.action();
    Given given = earlier;
    if (!Objects.equals(action, held)) {
      AvoidingAction withdrawn = held == null ? earlier.withdrawn() : held;
      given =
          new Given(
              choice,
              action == null ? 0 : self.remaining(action),
              scene.elapsedUs,
              Objects.equals(withdrawn, action) ? null : withdrawn,
              held == null ? earlier.withdrawnSize() : earlier.size(),
              held == null ? earlier.change() : decision.reason());
    }
    if (held == null || held.equals(given.action())) {
      given = withdrawingOthers(given, ofMembers, self, scene.elapsedUs);
    }
    for (String id : own) {
      givenById.put(scene.mainId(id), given);
    }
    return new Reviewed(given, action == null ? null : ActionSelector.holdsForS(selectors, action));
  }

  /** Withdraws a different action that an aircraft was given before it joined the formation. */
  private static Given withdrawingOthers(
      Given given, List<Given> ofMembers, ActionPaths self, long nowUs) {
    for (Given each : ofMembers) {
      AvoidingAction action = each.action();
      if (action != null && !action.equals(given.action()) && self.size(action) > COMPLETED_SIZE) {
        return new Given(
            given.choice(), given.size(), nowUs, action, each.size(), Change.FORMATION);
      }
    }
    return given;
  }

  /** Returns the earlier choice, unless it has become unsafe or a new alert needs another. */
  private static Decision choose(
      List<ActionSelector> selectors, @Nullable Choice held, double ageS, boolean isNewAlert) {
    if (held == null
        || selectors.stream().anyMatch(each -> each.hasBecomeHazardous(held.action(), ageS))) {
      return new Decision(selectForAll(selectors, _ -> false), Change.UNSAFE);
    }
    double sufficient = isNewAlert ? 1 : PairGeometry.SAFE_DISTANCE;
    if (selectors.stream()
        .allMatch(each -> each.closestToOther(held.action(), ageS) >= sufficient)) {
      return new Decision(held, Change.INSUFFICIENT);
    }
    Choice next = selectForAll(selectors, _ -> false);
    boolean isBetter =
        next != null
            && distanceSum(selectors, next)
                > ActionSelector.distanceSum(selectors, held.action(), ageS)
                    + ActionSelector.REVERSAL_GAIN;
    return new Decision(isBetter ? next : held, Change.INSUFFICIENT);
  }

  /** Replaces a choice that may meet a third aircraft or enters a keep-out, if another will do. */
  private static Decision withCaution(
      List<ActionSelector> selectors, Decision decision, double ageS) {
    Choice choice = decision.choice();
    ActionSelector first = selectors.getFirst();
    if (choice != null && first.mayMeetAircraft(choice.action(), ageS)) {
      Choice next = selectForAll(selectors, each -> first.mayMeetAircraft(each, 0));
      if (next != null
          && selectors.stream()
              .allMatch(each ->
                  each.closestToOther(next.action(), 0)
                      >= Math.min(
                          CAUTIOUS_DISTANCE_MIN, each.closestToOther(choice.action(), ageS)))) {
        return new Decision(next, ageS == 0 ? decision.reason() : Change.UNSAFE);
      }
    }
    if (choice != null && first.entersKeepOut(choice.action(), ageS)) {
      Choice next =
          selectForAll(
              selectors, each -> first.entersKeepOut(each, 0) || first.mayMeetAircraft(each, 0));
      if (next != null
          && selectors.stream()
              .noneMatch(each -> each.costsSeparation(next.action(), choice.action()))) {
        return new Decision(next, ageS == 0 ? decision.reason() : Change.KEEP_OUT);
      }
    }
    return decision;
  }

  /** Selects an action for each alert, and returns the one that serves all of them best. */
  private static @Nullable Choice selectForAll(
      List<ActionSelector> selectors, Predicate<AvoidingAction> isAvoided) {
    Choice best = null;
    for (ActionSelector selector : selectors) {
      List<ActionSelector> others = new ArrayList<>(selectors);
      others.remove(selector);
      Choice next =
          selector.select(
              others,
              isAvoided.or(action ->
                  selectors.stream().anyMatch(each -> each.isBlindChangeOfLevel(action))));
      if (next != null
          && (best == null
              || distanceSum(selectors, next)
                  > distanceSum(selectors, best) + PairGeometry.TOLERANCE)) {
        best = next;
      }
    }
    return best;
  }

  private static double distanceSum(List<ActionSelector> selectors, Choice choice) {
    return ActionSelector.distanceSum(selectors, choice.action(), 0);
  }

  private static double ageS(Scene scene, Given given) {
    return (scene.elapsedUs - given.sinceUs()) / 1e6;
  }

  private static AircraftAdvice toAdvice(
      Scene scene,
      Reviewed reviewed,
      String id,
      List<String> own,
      String otherId,
      List<String> other) {
    Given given = reviewed.given();
    Choice choice = given.choice();
    if (choice == null) {
      return new AircraftAdvice(
          id,
          null,
          null,
          given.sinceUs(),
          given.withdrawn(),
          0,
          given.withdrawnSize(),
          false,
          given.change(),
          null);
    }
    ActionPaths formation = pathsOf(scene, own, own.getFirst());
    List<Advice> outcomes = new ArrayList<>();
    for (String member : own) {
      ActionPaths paths = pathsOf(scene, List.of(member), member);
      for (AvoidingAction flown : formation.variantsFor(own.indexOf(member), choice.action())) {
        outcomes.add(
            scene.evaluate(
                member,
                paths.state,
                otherId,
                stateOf(scene, otherId),
                flown,
                paths.remainingPath(flown, ageS(scene, given))));
      }
    }
    Advice outcome =
        outcomes.stream().filter(each -> each.aircraft().equals(id)).findFirst().orElseThrow();
    return new AircraftAdvice(
        id,
        choice.action(),
        combine(outcome, outcomes, own, other),
        given.sinceUs(),
        given.withdrawn(),
        formation.remaining(choice.action()),
        given.withdrawnSize(),
        choice.mayBeCancelled(),
        given.change(),
        reviewed.holdsForS());
  }

  /**
   * Adjusts the predicted outcome for one aircraft so that it covers both formations. The action
   * solves the conflict only if it does so for every member, and the result lists the third
   * aircraft that any member would meet.
   */
  private static Advice combine(
      Advice outcome, List<Advice> ofAllMembers, List<String> own, List<String> other) {
    List<String> met = ofAllMembers.stream().flatMap(each -> each.meets().stream()).toList();
    boolean clearsAll =
        ofAllMembers.stream().allMatch(each -> each.effect() == Advice.Effect.SOLVES)
            && met.stream().noneMatch(other::contains);
    return new Advice(
        outcome.aircraft(),
        outcome.manoeuvre(),
        outcome.trackDegrees(),
        outcome.levelFt(),
        outcome.effect() == Advice.Effect.SOLVES && !clearsAll
            ? Advice.Effect.SHORTENS
            : outcome.effect(),
        met.stream()
            .filter(each -> !own.contains(each) && !other.contains(each))
            .distinct()
            .limit(Scene.MEETS_MAX)
            .toList(),
        outcome.way());
  }
}
