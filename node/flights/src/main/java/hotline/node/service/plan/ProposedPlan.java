package hotline.node.service.plan;

import hotline.airspace.HeightBand;
import hotline.airspace.Volume;
import hotline.api.view.EnteredFlight;
import hotline.api.view.PlanViews.LateConflicts;
import hotline.api.view.PlanViews.PlannedMove;
import hotline.api.view.PlanViews.RemainingConflict;
import hotline.api.view.PlanViews.RemainingReason;
import hotline.flight.FlightAirspace;
import hotline.flight.Sortie;
import hotline.flight.StayMove;
import hotline.flight.StaySearch;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.node.base.Micros;
import hotline.node.details.ConflictTracker.PairState;
import hotline.node.message.PlaceText;
import hotline.node.service.conflict.ConflictViews;
import hotline.planner.Displacement;
import hotline.planner.Obstacle;
import hotline.planner.Resolution;
import hotline.planner.Resolution.FlightMove;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The moves that the planner proposes and the conflicts that they leave unresolved, with the exact
 * versions of the notices concerned.
 *
 * @param moves the moves, earliest flight first
 * @param cautions what the officer must know before applying them
 * @param late null unless the plan has just been searched for
 */
record ProposedPlan(
    List<Move> moves,
    List<UnresolvedConflict> remaining,
    int conflicts,
    List<Sentence> cautions,
    @Nullable LateConflicts late) {
  static final ProposedPlan EMPTY = new ProposedPlan(List.of(), List.of(), 0, List.of(), null);

  /**
   * A conflict between a specific version of one of this party's notices and a specific version of
   * another party's notice.
   */
  record ConflictPair(NoticeRef own, NoticeRef other, String otherParty) {}

  /**
   * A proposed move. {@code requires} lists this party's flights that must move out of its way
   * first.
   *
   * @param stay null unless a stay also moves sideways
   */
  record Move(
      NoticeRef flight,
      Displacement by,
      List<ConflictPair> resolves,
      List<NoticeRef> requires,
      PlannedMove view,
      @Nullable StayMove stay) {}

  /** A conflict that the plan does not resolve. */
  record UnresolvedConflict(ConflictPair pair, RemainingConflict view) {}

  /**
   * Builds the proposed plan from the result of the planner's search.
   *
   * @param openConflicts the conflicts that were open when planning began
   * @param surveyFailureByFlight for each flight whose surrounding traffic could not be obtained,
   *     the reason
   * @param held the flights whose moves an officer has left out of an earlier plan
   */
  static ProposedPlan of(
      StayMoves.Result result,
      TrafficSurvey survey,
      List<PairState> openConflicts,
      Map<EntityId, Sentence> surveyFailureByFlight,
      Set<NoticeRef> held,
      TrafficSurvey.Factory node,
      Function<NoticeRef, Optional<EnteredFlight>> enteredFlights) {
    Resolution<NoticeRef> resolution = result.resolution();
    List<UnresolvedConflict> remaining = new ArrayList<>();
    for (PairState each : openConflicts) {
      Sentence failure = surveyFailureByFlight.get(each.own().entity());
      if (failure != null) {
        ConflictPair pair = new ConflictPair(each.own(), each.other(), each.otherParty());
        String reference =
            ConflictViews.conflictReference(each.own(), each.other(), each.mustOwnNoticeMove());
        remaining.add(toUnresolvedConflict(pair, reference, RemainingReason.NOT_KNOWN, failure));
      }
    }
    for (Resolution.RemainingConflict<NoticeRef> each : resolution.remaining()) {
      survey
          .findMovableFlight(each.flight())
          .filter(_ -> !node.traffic().arranged().isArranged(each.flight(), each.other()))
          .ifPresent(flight -> {
            Notice other = survey.otherPartyNotice(each.other());
            // If the traffic around some flights could not be obtained, a blocking flight of this
            // party might have been movable after all, so report the reason as unknown.
            RemainingReason reason =
                each.reason() == Obstacle.OWN_FLIGHTS && !surveyFailureByFlight.isEmpty()
                    ? RemainingReason.NOT_KNOWN
                    : PlanText.toRemainingReason(each.reason(), flight, survey);
            remaining.add(
                toUnresolvedConflict(
                    toConflictPair(flight, other),
                    conflictReference(flight, other),
                    reason,
                    each.reason() == Obstacle.ALLOCATED
                        ? Sentence.of("plan.why.allocated")
                        : node.traffic().arranged().hasArrangement(each.flight().entity())
                            ? Sentence.of("plan.arranged")
                            : held.contains(each.flight())
                                ? Sentence.of("plan.why.held")
                                : PlanText.explain(reason, flight, survey)));
          });
    }
    List<Move> moves =
        resolution.moves().stream()
            .map(each ->
                toProposedMove(
                    each,
                    result.choices().get(each.flight()),
                    survey,
                    node,
                    enteredFlights.apply(each.flight())))
            .sorted(Comparator.comparing(each -> each.view().start()))
            .toList();
    int resolved = moves.stream().mapToInt(each -> each.resolves().size()).sum();
    return new ProposedPlan(
        moves,
        List.copyOf(remaining),
        resolved + remaining.size(),
        List.of(),
        LateConflicts.of(resolution.expectedBefore(), resolution.expectedAfter()));
  }

  ProposedPlan withCautions(List<Sentence> all) {
    return new ProposedPlan(moves, remaining, conflicts, List.copyOf(all), late);
  }

  private static UnresolvedConflict toUnresolvedConflict(
      ConflictPair pair, String reference, RemainingReason reason, Sentence explanation) {
    return new UnresolvedConflict(
        pair,
        new RemainingConflict(
            reference,
            pair.own().entity().hex(),
            PlanText.shortReference(pair.own()),
            PlanText.shortReference(pair.other()),
            pair.otherParty(),
            reason,
            explanation));
  }

  private static Move toProposedMove(
      FlightMove<NoticeRef> plannedMove,
      StaySearch.@Nullable Choice stay,
      TrafficSurvey survey,
      TrafficSurvey.Factory node,
      Optional<EnteredFlight> entered) {
    MovableFlight flight = survey.findMovableFlight(plannedMove.flight()).orElseThrow();
    List<Notice> resolves = plannedMove.resolves().stream().map(survey::otherPartyNotice).toList();
    FlightAirspace after =
        stay == null
            ? flight.after(plannedMove.displacement()).orElseThrow()
            : stay.flight().airspace();
    List<Volume> moved = after.declared().stream().map(ExactVolume::volume).toList();
    long startUs = moved.stream().mapToLong(each -> each.times().startUs()).min().orElseThrow();
    long endUs = moved.stream().mapToLong(each -> each.times().endUs()).max().orElseThrow();
    Sortie sortie = after.flown().sortie();
    return new Move(
        flight.ref(),
        plannedMove.displacement(),
        resolves.stream().map(other -> toConflictPair(flight, other)).toList(),
        plannedMove.requires(),
        new PlannedMove(
            flight.ref().entity().hex(),
            PlanText.shortReference(flight.ref()),
            node.store().label(flight.ref().entity()).orElse(null),
            Math.toIntExact(flight.ref().version()),
            plannedMove.displacement().feet(),
            FlightAdvisor.timeShiftSeconds(plannedMove.displacement()),
            plannedMove.totalDisplacement().feet(),
            FlightAdvisor.timeShiftSeconds(plannedMove.totalDisplacement()),
            MovedLevels.asEntered(
                PlaceText.describeBand(
                    moved.stream()
                        .map(Volume::heights)
                        .reduce(HeightBand::including)
                        .orElseThrow()),
                after,
                entered.orElse(null),
                plannedMove.displacement().feet(),
                node.context().inputReader()),
            Micros.toInstant(sortie == null ? startUs : sortie.startUs()),
            Micros.toInstant(sortie == null ? endUs : sortie.endUs()),
            resolves.stream().map(other -> conflictReference(flight, other)).toList(),
            plannedMove.requires().stream().map(PlanText::shortReference).toList(),
            false,
            stay == null ? null : StayMoves.describe(flight.airspace(), stay)),
        stay == null ? null : stay.stay());
  }

  private static ConflictPair toConflictPair(MovableFlight flight, Notice other) {
    return new ConflictPair(flight.ref(), other.versionRef(), other.party());
  }

  private static String conflictReference(MovableFlight flight, Notice other) {
    boolean ownToMove = Objects.requireNonNull(flight.notice()).index() > other.index();
    return ConflictViews.conflictReference(flight.ref(), other.versionRef(), ownToMove);
  }

  /**
   * Returns a sentence that states how many moves the plan proposes and how many conflicts they
   * resolve.
   */
  Sentence summary() {
    if (conflicts == 0) {
      return Sentence.of("plan.ready.no-conflicts");
    }
    if (moves.isEmpty()) {
      return Sentence.of("plan.ready.no-moves", conflicts);
    }
    return Sentence.of("plan.ready", moves.size(), conflicts - remaining.size(), conflicts);
  }
}
