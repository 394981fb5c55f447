package hotline.node.service.traffic;

import hotline.node.alert.AlertTracker;
import hotline.node.alert.TrackedAlert;
import hotline.node.feed.LiveTraffic;
import hotline.traffic.watch.AircraftAdvice;
import hotline.traffic.watch.PairAdvisor;
import hotline.traffic.watch.Scene;
import hotline.traffic.watch.Situation;
import hotline.traffic.watch.Surroundings;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Holds the coordinated advice of this node's alerts, so that every screen shows the same. Advice
 * is first computed when it is requested, and is then reviewed while the alert lasts. If an action
 * is withdrawn, the alert sounds again. Advice is not stored on disk. This class is thread-safe.
 */
final class CoordinatedAdvice {
  private static final long REVIEW_INTERVAL_US = 2_000_000;

  /** How long advice outlasts its alert, which can resume within this time. */
  private static final long RETAINED_US = 60_000_000;

  private static final int BACKGROUND_REVIEWS_MAX = 8;

  private record Reviewed(long atUs, List<AircraftAdvice> advice) {}

  private final LiveTraffic traffic;
  private final AlertTracker alertTracker;

  /** The advisor. It and {@link #bySituationNumber} are guarded by this. */
  private final PairAdvisor advisor;

  private final Map<Long, Reviewed> bySituationNumber = new HashMap<>();

  CoordinatedAdvice(LiveTraffic traffic, AlertTracker alertTracker, Surroundings surroundings) {
    this.traffic = traffic;
    this.alertTracker = alertTracker;
    advisor = new PairAdvisor(surroundings);
  }

  /** Returns the advice for both aircraft, or an empty list if either is not watched. */
  List<AircraftAdvice> adviceFor(Situation situation) {
    List<AircraftAdvice> advice;
    boolean isReversed;
    synchronized (this) {
      Scene scene = traffic.scene();
      Reviewed earlier = bySituationNumber.get(situation.number());
      if (earlier != null
          && Math.abs(scene.nowUs() - earlier.atUs()) < REVIEW_INTERVAL_US
          && earlier.advice().stream().allMatch(each -> advisor.isInEffect(scene, each))) {
        return earlier.advice();
      }
      forgetEndedAlerts();
      advice = advisor.advise(scene, situation);
      if (advice.isEmpty()) {
        return advice;
      }
      bySituationNumber.put(situation.number(), new Reviewed(scene.nowUs(), advice));
      isReversed =
          earlier != null
              && (isReversal(earlier.advice().getFirst(), advice.getFirst())
                  || isReversal(earlier.advice().getLast(), advice.getLast()));
    }
    if (isReversed) {
      alertTracker.requireAcknowledgement(alertTracker.alertNumberOf(situation));
    }
    return advice;
  }

  private static boolean isReversal(AircraftAdvice earlier, AircraftAdvice now) {
    return now.withdrawn() != null && !Objects.equals(earlier.action(), now.action());
  }

  /** Reviews the advice that has waited longest, even if no screen is asking for it. */
  void review(List<TrackedAlert> openAlerts) {
    Map<Long, Reviewed> given;
    synchronized (this) {
      given = Map.copyOf(bySituationNumber);
    }
    openAlerts.stream()
        .map(TrackedAlert::situation)
        .filter(each -> given.containsKey(each.number()))
        .sorted(
            Comparator.comparingLong(
                each -> Objects.requireNonNull(given.get(each.number())).atUs()))
        .limit(BACKGROUND_REVIEWS_MAX)
        .forEach(this::adviceFor);
  }

  private void forgetEndedAlerts() {
    LiveTraffic.TrafficSnapshot snapshot = traffic.latestSnapshot();
    List<Situation> recent =
        snapshot.situations().stream()
            .filter(each -> Math.abs(snapshot.nowUs() - each.lastUs()) <= RETAINED_US)
            .toList();
    advisor.retain(recent);
    bySituationNumber
        .keySet()
        .retainAll(recent.stream().map(Situation::number).collect(Collectors.toSet()));
  }
}
