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
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a manoeuvre is no longer offered, and when a pilot may be told "clear of traffic".
 * Both require recent, trusted reports which show that the two aircraft are moving apart.
 */
public final class AfterThePass {
  /** An escort that merely drifts in and out stays below this rate, and keeps its advice. */
  private static final int OPENING_MIN_KNOTS = 30;

  private static final Duration CLEAR_SHOWN = Duration.ofSeconds(90);
  private static final int CLEAR_CALLS_MAX = 6;

  /**
   * How long after the end of an alert its aircraft may still be on their way to pass each other.
   * An avoiding action ends the alert long before that.
   */
  private static final Duration PASS_AWAITED = Duration.ofMinutes(5);

  /** The position and the velocity of one aircraft as another sees them. */
  private record RelativeMotion(
      double eastNm, double northNm, double eastKnots, double northKnots) {
    /** Returns the motion, or empty unless both tracks are trusted and have a velocity. */
    static Optional<RelativeMotion> of(@Nullable Track from, @Nullable Track to) {
      if (from == null || to == null || !isTrusted(from) || !isTrusted(to)) {
        return Optional.empty();
      }
      if (from.latNanodegrees() == null
          || from.lngNanodegrees() == null
          || from.speedKnots() == null
          || from.trackDegrees() == null
          || to.latNanodegrees() == null
          || to.lngNanodegrees() == null
          || to.speedKnots() == null
          || to.trackDegrees() == null) {
        return Optional.empty();
      }
      double fromTrack = Math.toRadians(from.trackDegrees());
      double toTrack = Math.toRadians(to.trackDegrees());
      return Optional.of(
          new RelativeMotion(
              60
                  * Math.IEEEremainder((to.lngNanodegrees() - from.lngNanodegrees()) / 1e9, 360)
                  * Math.cos(Math.toRadians(from.latNanodegrees() / 1e9)),
              60 * (to.latNanodegrees() - from.latNanodegrees()) / 1e9,
              to.speedKnots() * Math.sin(toTrack) - from.speedKnots() * Math.sin(fromTrack),
              to.speedKnots() * Math.cos(toTrack) - from.speedKnots() * Math.cos(fromTrack)));
    }

    private double openingKnots() {
      return (eastNm * eastKnots + northNm * northKnots) / Math.hypot(eastNm, northNm);
    }

    boolean isOpening() {
      return openingKnots() >= OPENING_MIN_KNOTS;
    }

    boolean isClosing() {
      return openingKnots() <= -OPENING_MIN_KNOTS;
    }

    /** Returns the time since the closest approach, if both have held their present velocities. */
    double secondsSincePass() {
      return 3_600
          * (eastNm * eastKnots + northNm * northKnots)
          / (eastKnots * eastKnots + northKnots * northKnots);
    }
  }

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
        && motionsOf(page, alert, TrafficText.tracksById(page).get(seen.id()))
            .anyMatch(RelativeMotion::isOpening);
  }

  private static boolean areMovingApart(@Nullable Track first, @Nullable Track second) {
    return RelativeMotion.of(first, second).filter(RelativeMotion::isOpening).isPresent();
  }

  private static Stream<RelativeMotion> motionsOf(
      PageContext page, ReportedAlert alert, @Nullable Track seen) {
    return page.sharedTraffic().stream()
        .flatMap(shared -> shared.tracks().stream())
        .filter(each -> each.entity().equals(alert.entity()))
        .flatMap(each -> RelativeMotion.of(seen, each.track()).stream());
  }

  /** Returns whether withdrawn advice still matters. That it would not have sufficed does not. */
  public static boolean mustStillCancel(Coordinated advice) {
    Sentence reason = advice.reason();
    return reason != null
        && !Set.of("traffic.advice.change.insufficient", "traffic.advice.change.not-flown")
            .contains(reason.key());
  }

  private static boolean isTrusted(Track track) {
    return track.state() == TrackState.LIVE
        && !track.tooOldToPredict()
        && track.doubt() == null
        && track.delayMs() == null;
  }

  /**
   * Returns the alerts that sounded and have just been seen to end, the latest first. The map shows
   * their outcome.
   */
  public static List<Alert> justEnded(PageContext page) {
    Instant now = page.api().traffic().trafficSummary().at();
    if (now == null) {
      return List.of();
    }
    return page.api().alerts().alerts(true).stream()
        .filter(each -> hasEnded(each) && isRecent(each, now))
        .filter(each -> !TrafficText.isSilent(each))
        .sorted(Comparator.comparing(Alert::last).reversed())
        .limit(CLEAR_CALLS_MAX)
        .toList();
  }

  /**
   * Returns the names of this party's aircraft whose alerts have all been seen to end, and that
   * have just passed their traffic. A formation manoeuvres together, so none of its members is
   * clear before the others. The call ends an avoiding action, so there is none without advice.
   */
  public static List<String> clearAircraft(PageContext page) {
    var sky = page.api().traffic().trafficSummary();
    Instant now = sky.at();
    if (now == null || !sky.whole() || page.isReplay()) {
      return List.of();
    }
    Instant since = now.minus(PASS_AWAITED);
    List<Alert> alerts =
        page.api().alerts().alerts(true).stream()
            .filter(each -> !hasEnded(each) || each.last().isAfter(since))
            .toList();
    List<Alert> ended =
        alerts.stream()
            .filter(each -> hasEnded(each) && !TrafficText.isSilent(each))
            .filter(each -> aircraftOf(each).anyMatch(Aircraft::own))
            .toList();
    if (ended.isEmpty()
        || page.api().alerts().alert(ended.getFirst().number()).stream()
            .anyMatch(Detail::adviceOff)) {
      return List.of();
    }

    Map<String, Track> tracks = TrafficText.tracksById(page);
    List<Aircraft> candidates =
        ended.stream()
            .filter(each -> hasJustPassed(each, tracks, now))
            .flatMap(AfterThePass::aircraftOf)
            .filter(Aircraft::own)
            .toList();
    Set<String> excluded = new HashSet<>();
    Set<String> excludedFormations = new HashSet<>();
    Consumer<Aircraft> exclude =
        each -> {
          excluded.add(each.id());
          excludedFormations.add(each.formationOrId());
        };
    tracks.values().stream().filter(Track::onGround).forEach(each -> excluded.add(each.id()));
    alerts.stream()
        .filter(each -> !isBehind(each, tracks, now))
        .flatMap(AfterThePass::aircraftOf)
        .forEach(exclude);
    page.sharedTraffic().stream()
        .flatMap(shared -> shared.alerts().stream())
        .filter(each ->
            each.state() != AlertState.PAST
                || each.contactLost() != null
                || (each.aircraft() != null
                    && each.raised().isAfter(since)
                    && motionsOf(page, each, tracks.get(each.aircraft().id()))
                        .anyMatch(RelativeMotion::isClosing)))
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

  private static boolean hasJustPassed(Alert alert, Map<String, Track> tracks, Instant now) {
    return motionOf(alert, tracks)
        .filter(RelativeMotion::isOpening)
        .filter(each -> isRecent(alert, now) || each.secondsSincePass() <= CLEAR_SHOWN.toSeconds())
        .isPresent();
  }

  /**
   * Returns whether an alert no longer withholds "clear of traffic". After a silent alert, such as
   * that of an escort, it is enough that the aircraft are not closing.
   */
  private static boolean isBehind(Alert alert, Map<String, Track> tracks, Instant now) {
    return hasEnded(alert)
        && motionOf(alert, tracks)
            .map(each -> TrafficText.isSilent(alert) ? !each.isClosing() : each.isOpening())
            .orElse(!isRecent(alert, now));
  }

  private static Optional<RelativeMotion> motionOf(Alert alert, Map<String, Track> tracks) {
    return RelativeMotion.of(tracks.get(alert.first().id()), tracks.get(alert.second().id()));
  }

  private static boolean isRecent(Alert alert, Instant now) {
    return alert.last().isAfter(now.minus(CLEAR_SHOWN));
  }

  private static boolean hasEnded(Alert alert) {
    return alert.state() == AlertState.PAST && alert.contactLost() == null;
  }

  private static Stream<Aircraft> aircraftOf(Alert alert) {
    return Stream.of(alert.first(), alert.second());
  }
}
