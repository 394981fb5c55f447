package hotline.node.service.plan;

import hotline.flight.KnownTraffic;
import hotline.flight.KnownTraffic.Finding;
import hotline.flight.KnownTraffic.Kind;
import hotline.line.base.NoticeRef;
import hotline.planner.Displacement;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
    List<Sentence> cautions = new ArrayList<>();
    List<Finding> remaining = new ArrayList<>();
    moves.forEach((ref, move) -> {
      MoveFindings findings = survey.findingsOf(ref);
      // The marks show the conflicts between this party's flights.
      findings
          .remainingAfter(move)
          .filter(each -> each.kind() != Kind.OWN_FLIGHT)
          .forEach(remaining::add);
      cautions.add(
          describeSeparation(
              ref,
              findings.present().stream()
                  .filter(it ->
                      it.source().notice() == null
                          || !move.equals(moves.get(it.source().flight()))),
              node));
      MovableFlight flight = survey.findMovableFlight(ref).orElseThrow();
      flight
          .after(move)
          .ifPresent(it ->
              cautions.addAll(node.dangers().cautionsFor(flight.flown().with(it), survey.terms())));
    });
    cautions.addFirst(node.traffic().name("plan.caution.remains", remaining.stream()));
    return cautions.stream().filter(each -> !each.isEmpty()).distinct().toList();
  }

  /** Says that a flight moves without those that it is meant to meet, if its findings have any. */
  static Sentence describeSeparation(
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
            "plan.caution.separates",
            node.traffic().nameOf(KnownTraffic.Source.of(node.context().party(), flight)),
            Sentence.join(", ", partners));
  }
}
