package hotline.safetynet.advice;

import hotline.positions.ReportedTracks;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerEvent;
import hotline.safetynet.danger.DangerFacts;
import hotline.safetynet.danger.Dangers;
import hotline.safetynet.danger.Outlook;
import hotline.traffic.watch.AircraftAdvice;
import hotline.traffic.watch.AvoidingAction;
import hotline.traffic.watch.PairAdvisor;
import hotline.traffic.watch.Scene;
import hotline.traffic.watch.Surroundings;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Holds the advice for the alerts of one source, so that every screen shows the same. An alert
 * sounds again if its advice must be cancelled. This class is thread-safe.
 */
public final class AlertAdvisor {
  private static final long REVIEW_INTERVAL_US = 2_000_000;

  /** How long advice outlasts its alert, which can resume within this time. */
  private static final long RETAINED_US = 60_000_000;

  /** Limits the time that one round of reviews takes. Further alerts wait for their turn. */
  private static final int REVIEWS_MAX = 8;

  /** The latest advice of an alert, and since when the history has each aircraft's advice. */
  private record Reviewed(long atUs, List<AircraftAdvice> advice, Map<String, Long> recorded) {}

  private final Dangers alerts;
  private final AdviceMemory memory;
  private final PairAdvisor advisor = new PairAdvisor(Surroundings.UNKNOWN);
  private final Map<Long, Reviewed> byNumber = new HashMap<>();

  public AlertAdvisor(Dangers alerts, AdviceMemory memory) {
    this.alerts = alerts;
    this.memory = memory;
  }

  public synchronized void setSurroundings(Surroundings surroundings) {
    advisor.setSurroundings(surroundings);
  }

  /**
   * Returns the advice for those aircraft of an open alert that the feeds show. The list is empty
   * if either aircraft is not watched.
   */
  public synchronized List<AircraftAdvice> adviceFor(Danger alert, Scene scene, long nowUs) {
    if (nowUs - validAtUs(alert, scene) >= REVIEW_INTERVAL_US) {
      List<Danger> recent =
          alerts.list().stream()
              .filter(
                  each -> scene.nowUs() - each.situation().lastUs() <= RETAINED_US || each.isOpen())
              .toList();
      advisor.retain(recent.stream().map(Danger::situation).toList());
      byNumber.keySet().retainAll(recent.stream().map(Danger::number).collect(Collectors.toSet()));
      List<AircraftAdvice> advice =
          advisor.advise(scene, alert.situation()).stream()
              .filter(each -> !ReportedTracks.isReported(each.aircraft()))
              .map(each -> memory.tell(each, this, scene, nowUs))
              .toList();
      Reviewed earlier = byNumber.get(alert.number());
      Map<String, Long> recorded = earlier == null ? new HashMap<>() : earlier.recorded();
      byNumber.put(alert.number(), new Reviewed(nowUs, advice, recorded));
      // While our aircraft has a resolution advisory, a card shows nothing for the other one.
      boolean isInCockpit =
          alert.facts().aircraft().stream()
              .anyMatch(each -> each.own() && scene.hasResolutionAdvisory(each.id()));
      advice.stream()
          .filter(each -> !isInCockpit || alert.aircraft(each.aircraft()).own())
          .filter(each -> scene.mayBeAdvised(each.aircraft()))
          .forEach(each -> record(alert, each, recorded, earlier != null));
    }
    return Objects.requireNonNull(byNumber.get(alert.number())).advice();
  }

  private void record(
      Danger alert, AircraftAdvice advice, Map<String, Long> recorded, boolean wasShown) {
    String id = advice.aircraft();
    if (Objects.equals(recorded.put(id, advice.sinceUs()), advice.sinceUs())) {
      return;
    }
    // Beside this party's aircraft, a card states only what to expect of the other one.
    var own =
        alert.facts().aircraft().stream()
            .filter(DangerFacts.Involved::own)
            .map(DangerFacts.Involved::id)
            .toList();
    if (wasShown && mustBePassedOn(advice, alert) && (own.isEmpty() || own.contains(id))) {
      alerts.soundForAdvice(alert.number(), id, advice.sinceUs());
    }
    AvoidingAction action = advice.action();
    String detail = action == null ? "" : action.manoeuvre() + " " + action.target();
    var event =
        new DangerEvent(DangerEvent.Type.ADVISED, advice.sinceUs(), alert.revision(), id, detail);
    alerts.record(Map.of(alert.number(), event));
  }

  /**
   * Returns whether the pilot must be told that advice has changed. There is nothing to tell if the
   * aircraft has flown beyond the earlier action, and the pair has passed and poses no threat.
   */
  private static boolean mustBePassedOn(AircraftAdvice advice, Danger alert) {
    Outlook outlook = alert.facts().outlook();
    boolean hasPassed =
        alert.situation().closestApproachUs() == null
            && outlook != null
            && outlook.threat() == null;
    return advice.withdrawn() != null
        && !(hasPassed && advice.change() == AircraftAdvice.Change.NOT_FLOWN);
  }

  /** Returns when an alert's advice was reviewed, or 0 if it has none or that has been replaced. */
  private long validAtUs(Danger alert, Scene scene) {
    Reviewed known = byNumber.get(alert.number());
    return known != null
            && known.advice().stream().allMatch(each -> advisor.isInEffect(scene, each))
        ? known.atUs()
        : 0;
  }

  /** Returns the advice of an alert without reviewing it, unless another alert has replaced it. */
  public synchronized List<AircraftAdvice> lastAdviceFor(Danger alert, Scene scene) {
    Reviewed known = byNumber.get(alert.number());
    return known == null || validAtUs(alert, scene) == 0 ? List.of() : known.advice();
  }

  public synchronized boolean hasAdvised(Danger alert) {
    return byNumber.containsKey(alert.number());
  }

  /** Advises those of the selected open alerts that have waited longest. */
  public void review(Predicate<Danger> isSelected, Scene scene, long nowUs) {
    List<Danger> due;
    synchronized (this) {
      due =
          alerts.list().stream()
              .filter(each -> each.isOpen() && isSelected.test(each))
              .sorted(
                  Comparator.comparingLong((Danger each) -> validAtUs(each, scene))
                      .thenComparingLong(each -> each.situation().beginsUs()))
              .limit(REVIEWS_MAX)
              .toList();
    }
    due.forEach(each -> adviceFor(each, scene, nowUs));
  }
}
