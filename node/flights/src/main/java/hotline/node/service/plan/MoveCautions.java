package hotline.node.service.plan;

import hotline.flight.BlindSpot;
import hotline.flight.FlownFlight;
import hotline.flight.KnownTraffic;
import hotline.flight.KnownTraffic.Finding;
import hotline.flight.KnownTraffic.Kind;
import hotline.flight.OwnPair;
import hotline.flight.StaySearch;
import hotline.line.base.NoticeRef;
import hotline.node.base.Micros;
import hotline.node.message.PlaceText;
import hotline.node.service.notice.DeclaredExtents;
import hotline.planner.Displacement;
import hotline.text.Sentence;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Words what an officer must know about proposed moves, beyond the conflicts that they resolve. */
final class MoveCautions {
  private MoveCautions() {}

  /**
   * Returns the cautions for moves that are made together.
   *
   * @param survey the survey whose last search has found them
   */
  static List<Sentence> of(
      Map<NoticeRef, Displacement> moves, TrafficSurvey survey, TrafficSurvey.Factory node) {
    return of(moves, Map.of(), survey, node);
  }

  /** Returns the cautions for a plan in which some of the flights also move a stay. */
  static List<Sentence> of(
      Map<NoticeRef, Displacement> moves,
      Map<NoticeRef, StaySearch.Choice> stays,
      TrafficSurvey survey,
      TrafficSurvey.Factory node) {
    Map<NoticeRef, FlownFlight> moved = flightsAfter(moves, survey);
    stays.forEach((ref, choice) -> moved.put(ref, choice.flight()));
    List<Sentence> cautions = new ArrayList<>();
    List<Finding> remaining = new ArrayList<>();
    moves.forEach((ref, move) -> {
      MoveFindings findings = survey.findingsOf(ref);
      // The marks show the conflicts between this party's flights.
      (stays.containsKey(ref)
              ? findings.remainingAt(Objects.requireNonNull(moved.get(ref)))
              : findings.remainingAfter(move))
          .filter(each -> each.kind() != Kind.OWN_FLIGHT)
          .forEach(remaining::add);
      cautions.add(
          warnOfMissedRendezvous(
              ref,
              findings.present().stream()
                  .filter(it ->
                      it.source().notice() == null
                          || !move.equals(moves.get(it.source().flight()))),
              node));
    });
    moved
        .values()
        .forEach(each -> cautions.addAll(node.dangers().cautionsFor(each, survey.terms())));
    if (!node.traffic().suspensions(survey.terms()).isEmpty()) {
      moved.values().forEach(each -> cautions.add(warnOfRefusal(each, survey, node)));
    }
    cautions.addAll(describeMeetings(moved, survey.traffic(), node));
    cautions.addFirst(node.traffic().name("plan.caution.remains", remaining.stream()));
    if (!stays.isEmpty()) {
      cautions.addFirst(Sentence.of("plan.caution.stays"));
    }
    cautions.addAll(0, survey.traffic().blindSpots().stream().map(BlindSpot::reason).toList());
    return cautions.stream().filter(each -> !each.isEmpty()).distinct().toList();
  }

  /** Returns the caution that a suspension will refuse a move, or an empty sentence. */
  private static Sentence warnOfRefusal(
      FlownFlight moved, TrafficSurvey survey, TrafficSurvey.Factory node) {
    return survey
        .findMovableFlight(moved.ref())
        .map(MovableFlight::notice)
        .filter(it ->
            DeclaredExtents.isRefusedBySuspension(
                node.context(), it, moved.airspace().declared(), survey.terms()))
        .map(_ -> Sentence.of("plan.caution.refused", nameOf(moved.ref(), node)))
        .orElse(Sentence.EMPTY);
  }

  /** Returns the flights as they are after their moves, including the way to a new level. */
  static Map<NoticeRef, FlownFlight> flightsAfter(
      Map<NoticeRef, Displacement> moves, TrafficSurvey survey) {
    Map<NoticeRef, FlownFlight> moved = new LinkedHashMap<>();
    moves.forEach((ref, move) -> {
      MovableFlight flight = survey.findMovableFlight(ref).orElseThrow();
      flight
          .afterLevelChange(move, survey.clearedByUs())
          .ifPresent(it -> moved.put(ref, flight.flown().with(it)));
    });
    return moved;
  }

  /** Names each new place at which a moved flight meets another flight of this party. */
  static List<Sentence> describeMeetings(
      Map<NoticeRef, FlownFlight> moved, KnownTraffic traffic, TrafficSurvey.Factory node) {
    Map<NoticeRef, FlownFlight> others = new LinkedHashMap<>();
    traffic.ownFlights().forEach(each -> others.put(each.ref(), each));
    List<Sentence> cautions = new ArrayList<>();
    moved.forEach((ref, after) -> {
      // A draft is not part of the traffic, and a pair is named only once.
      FlownFlight before = Objects.requireNonNullElse(others.remove(ref), after);
      for (FlownFlight other : others.values()) {
        if (!after.isExemptFrom(other)) {
          new OwnPair(after, moved.getOrDefault(other.ref(), other))
              .meetingsBeyond(new OwnPair(before, other), traffic.nowUs())
              .forEach(each ->
                  cautions.add(
                      Sentence.of(
                          "plan.caution.meets",
                          nameOf(ref, node),
                          nameOf(other.ref(), node),
                          PlaceText.describePosition(each.place(), node.context().terms()).text(),
                          Micros.toInstant(each.startUs()).truncatedTo(ChronoUnit.MINUTES))));
        }
      }
    });
    return cautions;
  }

  static Sentence nameOf(NoticeRef flight, TrafficSurvey.Factory node) {
    return node.traffic().nameOf(KnownTraffic.Source.of(node.context().party(), flight));
  }

  /**
   * Returns the caution that a flight moves without the flights that it is meant to meet, or an
   * empty sentence if its findings include no intended meeting.
   */
  static Sentence warnOfMissedRendezvous(
      NoticeRef flight, Stream<Finding> findings, TrafficSurvey.Factory node) {
    List<Sentence> partners =
        findings
            .filter(each -> each.kind() == Kind.INTENDED)
            .map(Finding::source)
            .distinct()
            .map(node.traffic()::nameOf)
            .toList();
    return partners.isEmpty()
        ? Sentence.EMPTY
        : Sentence.of(
            "plan.caution.separates", nameOf(flight, node), Sentence.join(", ", partners));
  }
}
