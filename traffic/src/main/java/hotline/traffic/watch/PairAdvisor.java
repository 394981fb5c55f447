package hotline.traffic.watch;

import hotline.traffic.watch.PathGenerator.SampledPath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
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
 *   <li>Advice is kept until it becomes unsafe. An aircraft in several alerts receives at most one
 *       track and one level.
 *   <li>An aircraft whose position is doubtful gets no action.
 * </ul>
 *
 * <p>This class is not thread-safe.
 */
public final class PairAdvisor {
  /** An action is complete when at most 6° or 200 ft remain. */
  private static final double COMPLETED_SIZE = 0.2;

  private final Surroundings surroundings;
  private final Map<Long, List<AircraftAdvice>> adviceByAlert = new HashMap<>();

  /** Creates an advisor that has given no advice yet. */
  public PairAdvisor(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  /**
   * Returns the advice for the first and the second aircraft of an alert, after reviewing what was
   * advised earlier. The list is empty while either aircraft is not watched.
   */
  public List<AircraftAdvice> advise(Scene scene, Situation alert) {
    AircraftSnapshot first = scene.findAircraft(alert.first());
    AircraftSnapshot second = scene.findAircraft(alert.second());
    if (first == null || second == null) {
      return List.of();
    }
    List<AircraftAdvice> earlier = adviceByAlert.get(alert.number());
    if (earlier != null
        && !(earlier.getFirst().aircraft().equals(alert.first())
            && earlier.getLast().aircraft().equals(alert.second()))) {
      // The alert continues with another track of one of its aircraft.
      earlier = null;
    }
    AircraftAdvice earlierForSecond = earlier == null ? null : earlier.getLast();
    AircraftAdvice forFirst =
        review(
            scene,
            alert,
            new ActionPaths(alert.first(), first, first),
            new ActionPaths(alert.second(), second, first),
            earlier == null ? null : earlier.getFirst(),
            earlierForSecond);
    AircraftAdvice forSecond =
        review(
            scene,
            alert,
            new ActionPaths(alert.second(), second, second),
            new ActionPaths(alert.first(), first, second),
            earlierForSecond,
            earlier == null ? null : forFirst);
    List<AircraftAdvice> both = List.of(forFirst, forSecond);
    adviceByAlert.put(alert.number(), both);
    return both;
  }

  /** Forgets the advice of all alerts except the given ones. */
  public void retain(Collection<Situation> alerts) {
    Set<Long> numbers = alerts.stream().map(Situation::number).collect(Collectors.toSet());
    adviceByAlert.keySet().retainAll(numbers);
  }

  private AircraftAdvice review(
      Scene scene,
      Situation alert,
      ActionPaths self,
      ActionPaths other,
      @Nullable AircraftAdvice earlier,
      @Nullable AircraftAdvice earlierForOther) {
    ActionSelector selector = new ActionSelector(scene, surroundings, self, other);
    List<AvoidingAction> ours = actionsInOtherAlerts(self, alert);
    List<AvoidingAction> theirs = actionsInOtherAlerts(other, alert);
    if (earlierForOther != null && earlierForOther.action() != null) {
      theirs.add(earlierForOther.action());
    }
    AvoidingAction held = earlier == null ? null : earlier.action();
    AvoidingAction withdrawn = earlier == null ? null : earlier.withdrawn();
    long sinceUs = earlier == null ? scene.nowUs() : earlier.sinceUs();
    AvoidingAction action = held;
    if (scene.isDoubtful(self.id)) {
      action = null;
    } else if (held == null) {
      action = selector.select(ours, theirs);
    } else {
      SampledPath remaining = selector.remainingPath(held, (scene.nowUs() - sinceUs) / 1e6);
      if (selector.hasBecomeHazardous(held, remaining)) {
        action = selector.select(ours, theirs);
      } else if (selector.hasBecomeInsufficient(remaining)) {
        AvoidingAction next = selector.select(ours, theirs);
        action = next != null && selector.isClearlyBetter(next, remaining) ? next : held;
      }
    }
    if (!Objects.equals(action, held)) {
      sinceUs = scene.nowUs();
      withdrawn = held == null ? withdrawn : held;
    }
    Advice outcome =
        action == null
            ? null
            : selector.outcome(
                action, selector.remainingPath(action, (scene.nowUs() - sinceUs) / 1e6));
    return new AircraftAdvice(self.id, action, outcome, sinceUs, withdrawn);
  }

  /** Returns the actions that other alerts advise, and that the aircraft has not completed. */
  private List<AvoidingAction> actionsInOtherAlerts(ActionPaths aircraft, Situation alert) {
    List<AvoidingAction> all = new ArrayList<>();
    adviceByAlert.forEach((number, both) -> {
      for (AircraftAdvice each : both) {
        if (number != alert.number()
            && each.aircraft().equals(aircraft.id)
            && each.action() != null
            && aircraft.size(each.action()) > COMPLETED_SIZE) {
          all.add(each.action());
        }
      }
    });
    return all;
  }
}
