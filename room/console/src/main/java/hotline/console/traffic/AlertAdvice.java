package hotline.console.traffic;

import hotline.api.view.traffic.AdviceEffect;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.AlertViews.Advice;
import hotline.api.view.traffic.AlertViews.Coordinated;
import hotline.api.view.traffic.AlertViews.Detail;
import hotline.api.view.traffic.PilotCall;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.TrafficViews.Aircraft;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Orders the advice of an alert for an officer. Advice for this party's aircraft comes first,
 * because the officer can reach its pilot directly.
 */
public final class AlertAdvice {
  private AlertAdvice() {}

  /** Returns the two aircraft of an alert, with this party's first. */
  public static List<Aircraft> ownAircraftFirst(Alert alert) {
    return alert.second().own() && !alert.first().own()
        ? List.of(alert.second(), alert.first())
        : List.of(alert.first(), alert.second());
  }

  /** Returns the aircraft that would make a manoeuvre. */
  public static Aircraft aircraftOf(Alert alert, Advice advice) {
    return aircraftOf(alert, advice.aircraft());
  }

  /** Returns the aircraft of an alert that has the given track. */
  public static Aircraft aircraftOf(Alert alert, String trackId) {
    return alert.first().id().equals(trackId) ? alert.first() : alert.second();
  }

  /** Returns all advice: what helps for our aircraft, what helps for the other, then the rest. */
  public static List<Advice> ordered(Detail detail) {
    return detail.advice().stream()
        .sorted(
            Comparator.comparing((Advice advice) -> advice.effect() == AdviceEffect.NONE)
                .thenComparing(advice -> !aircraftOf(detail.alert(), advice).own()))
        .toList();
  }

  /** Returns the aircraft of an open alert that get no manoeuvre, because they are doubtful. */
  public static List<Aircraft> doubtfulAircraft(Alert alert) {
    return ownAircraftFirst(alert).stream()
        .filter(each -> each.doubt() != null && alert.state() != AlertState.PAST)
        .toList();
  }

  /**
   * Returns the details of the alert whose advice the card of a formation shows. A member that has
   * passed, is doubtful or is no longer reported gets no manoeuvre, and must not hide that of the
   * others.
   *
   * @param details finds the details of an alert by its number
   */
  public static Optional<Detail> advisedAlertOf(
      List<Alert> alerts, LongFunction<Optional<Detail>> details) {
    List<Alert> preferred =
        alerts.stream()
            .sorted(
                Comparator.comparing((Alert each) -> each.closestApproach() == null)
                    .thenComparingInt(each -> doubtfulAircraft(each).size())
                    .thenComparing(
                        each -> PredictedPass.of(each).filter(PredictedPass::isCollision).isEmpty())
                    .thenComparing(each -> each.first().id())
                    .thenComparing(each -> each.second().id()))
            .toList();
    Optional<Detail> withoutAdvice = Optional.empty();
    for (Alert alert : preferred) {
      Optional<Detail> detail = details.apply(alert.number());
      if (detail.isPresent()
          && !detail.get().coordinated().isEmpty()
          && !AfterThePass.areMovingApart(detail.get())) {
        return detail;
      }
      withoutAdvice = withoutAdvice.or(() -> detail);
    }
    return withoutAdvice;
  }

  /** Returns the doubtful aircraft of a card's alerts that are not part of the shown alert. */
  public static List<Aircraft> otherDoubtfulAircraft(List<Alert> alerts, Alert shown) {
    return alerts.stream()
        .flatMap(each -> doubtfulAircraft(each).stream())
        .filter(each -> !List.of(shown.first().id(), shown.second().id()).contains(each.id()))
        .distinct()
        .toList();
  }

  /**
   * Returns the reported alert whose advice a card shows, by the rules of {@link #advisedAlertOf}.
   */
  public static ReportedAlert advisedReportOf(List<ReportedAlert> alerts) {
    return alerts.stream()
        .filter(each ->
            each.advice() != null && each.aircraft() != null && each.aircraft().doubt() == null)
        .min(
            Comparator.comparing((ReportedAlert each) -> each.closestApproach() == null)
                .thenComparing(
                    each -> PredictedPass.of(each).filter(PredictedPass::isCollision).isEmpty()))
        .orElse(alerts.getFirst());
  }

  /** Returns the coordinated advice for the trusted aircraft, with this party's first. */
  public static List<Coordinated> coordinated(Detail detail) {
    return detail.coordinated().stream()
        .filter(each ->
            aircraftOf(detail.alert(), each.aircraft()).doubt() == null || each.caution() != null)
        .sorted(Comparator.comparing(each -> !aircraftOf(detail.alert(), each.aircraft()).own()))
        .toList();
  }

  /**
   * Returns whether the advice is for the other aircraft of an alert in which one aircraft is ours.
   */
  public static boolean isForOtherSide(Alert alert, Coordinated advice) {
    return !aircraftOf(alert, advice.aircraft()).own()
        && (alert.first().own() || alert.second().own());
  }

  /** Returns the label of a call, which says for how long it holds. */
  public static Sentence labelOf(PilotCall call) {
    Integer seconds = call.holdsForSeconds();
    return seconds == null
        ? Sentence.of("say.label.until-pass")
        : Sentence.of("say.label.within", Duration.ofSeconds(seconds));
  }

  /** Returns everything that an officer must know before reading out a call. */
  public static List<Sentence> cautionsOf(Alert alert, Advice advice, PilotCall call) {
    Aircraft aircraft = aircraftOf(alert, advice);
    List<Sentence> all = new ArrayList<>(call.cautions());
    if (!aircraft.own()) {
      all.add(Sentence.of("say.not-own", TrafficText.displayName(aircraft)));
    }
    if (aircraft.formation() != null
        && !alert.first().formationOrId().equals(alert.second().formationOrId())) {
      all.add(Sentence.of("formation.advice"));
    }
    all.addAll(TrafficText.describeSideEffects(advice));
    return all;
  }
}
