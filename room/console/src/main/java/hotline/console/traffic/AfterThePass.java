package hotline.console.traffic;

import hotline.api.view.StripViews;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.AlertViews.Coordinated;
import hotline.api.view.traffic.AlertViews.Detail;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.TrackState;
import hotline.api.view.traffic.TrafficViews.Aircraft;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.api.view.traffic.TrafficViews.Track;
import hotline.console.page.PageContext;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a manoeuvre is no longer offered, and when a pilot may be told "clear of traffic".
 * Both require recent, trusted reports of both aircraft.
 */
public final class AfterThePass {
  /** An escort that merely drifts in and out stays below this rate, and keeps its advice. */
  private static final int OPENING_MIN_KNOTS = 30;

  private static final Duration CLEAR_SHOWN = Duration.ofSeconds(90);
  private static final int CLEAR_CALLS_MAX = 6;

  private AfterThePass() {}

  public static boolean areMovingApart(Detail detail) {
    return detail.alert().state() != AlertState.PAST
        && detail.alert().closestApproach() == null
        && PredictedPass.of(detail.alert()).isEmpty()
        && areMovingApart(detail.first(), detail.second());
  }

  public static boolean areMovingApart(PageContext page, Alert alert) {
    if (alert.closestApproach() != null || PredictedPass.of(alert).isPresent()) {
      return false;
    }
    Map<String, Track> tracks = TrafficText.tracksById(page);
    return alert.state() != AlertState.PAST
        && areMovingApart(tracks.get(alert.first().id()), tracks.get(alert.second().id()));
  }

  public static boolean areMovingApart(PageContext page, ReportedAlert alert) {
    Aircraft seen = alert.aircraft();
    return seen != null
        && alert.state() != AlertState.PAST
        && alert.closestApproach() == null
        && PredictedPass.of(alert).isEmpty()
        && page.sharedTraffic().stream()
            .flatMap(shared -> shared.tracks().stream())
            .filter(each -> each.entity().equals(alert.entity()))
            .anyMatch(
                each -> areMovingApart(TrafficText.tracksById(page).get(seen.id()), each.track()));
  }

  private static boolean areMovingApart(@Nullable Track first, @Nullable Track second) {
    return first != null
        && second != null
        && isTrusted(first)
        && isTrusted(second)
        && knotsTowards(first, second) + knotsTowards(second, first) <= -OPENING_MIN_KNOTS;
  }

  /**
   * Returns the part of an aircraft's speed that is directed at another, or NaN if it is unknown.
   */
  private static double knotsTowards(Track from, Track to) {
    if (from.latNanodegrees() == null
        || from.lngNanodegrees() == null
        || to.latNanodegrees() == null
        || to.lngNanodegrees() == null
        || from.speedKnots() == null
        || from.trackDegrees() == null) {
      return Double.NaN;
    }
    double north = (double) (to.latNanodegrees() - from.latNanodegrees());
    double east =
        Math.IEEEremainder((double) (to.lngNanodegrees() - from.lngNanodegrees()), 360e9)
            * Math.cos(Math.toRadians(from.latNanodegrees() / 1e9));
    return from.speedKnots()
        * Math.cos(Math.atan2(east, north) - Math.toRadians(from.trackDegrees()));
  }

  /** Returns whether withdrawn advice still matters. That it would not have sufficed does not. */
  public static boolean mustStillCancel(Coordinated advice) {
    Sentence reason = advice.reason();
    return reason != null
        && !Set.of("traffic.advice.change.insufficient", "traffic.advice.change.not-flown")
            .contains(reason.key());
  }

  private static boolean isTrusted(@Nullable Track track) {
    return track != null
        && track.state() == TrackState.LIVE
        && !track.tooOldToPredict()
        && track.doubt() == null
        && track.delayMs() == null;
  }

  /**
   * Returns the alerts that sounded and have just been seen to end, the latest first. The map shows
   * their outcome for as long as the list says "clear of traffic".
   */
  public static List<Alert> justEnded(PageContext page) {
    Instant now = page.api().traffic().trafficSummary().at();
    if (now == null) {
      return List.of();
    }
    return page.api().alerts().alerts(true).stream()
        .filter(each -> hasEnded(each) && each.last().isAfter(now.minus(CLEAR_SHOWN)))
        .filter(each -> !TrafficText.isSilent(each))
        .sorted(Comparator.comparing(Alert::last).reversed())
        .limit(CLEAR_CALLS_MAX)
        .toList();
  }

  /**
   * Returns the names of this party's aircraft whose last alert has just been seen to end. A
   * formation manoeuvres together, so none of its members is clear before the others.
   */
  public static List<String> clearAircraft(PageContext page) {
    var sky = page.api().traffic().trafficSummary();
    if (sky.at() == null || !sky.whole() || page.isReplay()) {
      return List.of();
    }
    Instant since = sky.at().minus(CLEAR_SHOWN);
    List<Alert> alerts =
        page.api().alerts().alerts(true).stream()
            .filter(each -> !hasEnded(each) || each.last().isAfter(since))
            .toList();
    List<Aircraft> candidates =
        alerts.stream()
            .filter(each -> hasEnded(each) && !TrafficText.isSilent(each))
            .flatMap(AfterThePass::aircraftOf)
            .filter(Aircraft::own)
            .toList();
    if (candidates.isEmpty()) {
      return List.of();
    }

    Map<String, Track> tracks = TrafficText.tracksById(page);
    Set<String> excluded = new HashSet<>();
    Set<String> excludedFormations = new HashSet<>();
    Consumer<Aircraft> exclude =
        each -> {
          excluded.add(each.id());
          excludedFormations.add(each.formationOrId());
        };
    tracks.values().stream().filter(Track::onGround).forEach(each -> excluded.add(each.id()));
    alerts.stream()
        .filter(alert ->
            !hasEnded(alert)
                || !aircraftOf(alert).allMatch(each -> isTrusted(tracks.get(each.id()))))
        .flatMap(AfterThePass::aircraftOf)
        .forEach(exclude);
    page.sharedTraffic().stream()
        .flatMap(shared -> shared.alerts().stream())
        .filter(each -> each.state() != AlertState.PAST || each.contactLost() != null)
        .flatMap(each -> Stream.ofNullable(each.aircraft()))
        .forEach(exclude);
    List<String> followingAdvisories =
        page.api().ownAircraft().stripsNeedingAttention().dangers().stream()
            .filter(each -> each.concern() == StripViews.Concern.ADVISORY)
            .flatMap(each -> Stream.ofNullable(each.aircraft().track()))
            .toList();
    excluded.addAll(followingAdvisories);
    return candidates.stream()
        .filter(each -> !excluded.contains(each.id()))
        // A strip does not name its formation, so any advisory may be that of a member.
        .filter(each ->
            each.formation() == null
                || (followingAdvisories.isEmpty()
                    && !excludedFormations.contains(each.formation())))
        .map(TrafficText::displayName)
        .distinct()
        .limit(CLEAR_CALLS_MAX)
        .toList();
  }

  private static boolean hasEnded(Alert alert) {
    return alert.state() == AlertState.PAST && alert.contactLost() == null;
  }

  private static Stream<Aircraft> aircraftOf(Alert alert) {
    return Stream.of(alert.first(), alert.second());
  }
}
