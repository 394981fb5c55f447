package hotline.node.service.plan;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.OutlookApi;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.FlightViews;
import hotline.flight.FlightAirspace;
import hotline.flight.FlownFlight;
import hotline.flight.KnownTraffic;
import hotline.flight.KnownTraffic.Contact;
import hotline.flight.PlannerFlights;
import hotline.flight.Sortie;
import hotline.line.base.NoticeRef;
import hotline.line.notice.Notice;
import hotline.line.terms.Planning;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.details.ConflictTracker;
import hotline.node.own.MoveRestrictionStore.FlightLocks;
import hotline.node.service.common.LevelWarnings;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.SigningContext;
import hotline.node.service.declare.PlanningService;
import hotline.node.service.flown.LinkedFlights;
import hotline.node.service.follow.TakeOffList;
import hotline.node.service.notice.AmendmentTurns.Turn;
import hotline.node.service.notice.DeclaredExtents;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.sortie.SortieViews;
import hotline.planner.Displacement;
import hotline.planner.MoveConstraints;
import hotline.planner.MoveLimits;
import hotline.planner.MoveRestrictions;
import hotline.planner.Planner;
import hotline.planner.PlanningProblem;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Gives the outlook of a flight, and applies the time and level that an officer has chosen from it.
 * Only {@link #reschedule} sends anything. This class is thread-safe.
 */
public final class OutlookService implements OutlookApi {
  /** A bound on the numbers of a requested move, which keeps the arithmetic from overflowing. */
  private static final long MOVE_MAX = 1_000_000;

  private final TrafficSurvey.Factory node;
  private final SigningContext context;
  private final NoticeService notices;
  private final ConflictTracker conflictTracker;
  private final TakeOffList answers;
  private final PlanningService planning;

  public OutlookService(
      PlanService planner, NoticeService notices, PlanningService planning, TakeOffList answers) {
    this.notices = notices;
    this.planning = planning;

    node = planner.advisor().surveyFactory();
    context = node.context();
    this.answers = answers;
    conflictTracker = planner.conflictAnswers.book();
  }

  @Override
  public Optional<FlightOutlook> outlook(String entity, SuggestedMove chosen) {
    try {
      return notices
          .findLiveNotice(entity)
          .filter(each -> each.party().equals(context.party()))
          .map(each -> describe(each, toMove(chosen.feet(), chosen.seconds())));
    } catch (RefusedException _) {
      return Optional.empty();
    }
  }

  @Override
  public Optional<FlightOutlook> outlookAfterChange(String entity, long answer) {
    try {
      return notices
          .findLiveNotice(entity)
          .flatMap(notice ->
              answers
                  .recent(notice.versionRef())
                  .filter(shown -> shown.answer().id() == answer)
                  .map(TakeOffList.Shown::changed)
                  .map(changed -> describeChanged(notice, changed)));
    } catch (RefusedException _) {
      return Optional.empty();
    }
  }

  private FlightOutlook describeChanged(Notice notice, FlownFlight changed) {
    var flight =
        new MovableFlight(
            changed,
            notice,
            Displacement.NONE,
            FlightLocks.BOTH,
            null,
            false,
            Micros.fromInstant(context.clock().instant()),
            true);
    var prospects = new FlightProspects(node, flight, node.terms());
    Sortie legs = changed.airspace().flown().sortie();
    Prospect asChanged = prospects.prospectOf(Displacement.NONE);
    return new FlightOutlook(
        Math.toIntExact(notice.version()),
        Micros.toInstant(prospects.takeOffUs()),
        OutlookShapes.longestOf(OutlookShapes.levelsOf(changed.airspace().flown())),
        List.of(),
        List.of(),
        List.of(),
        asChanged,
        asChanged,
        prospects.pictureAfter(
            Displacement.NONE,
            legs == null
                ? null
                : SortieViews.describe(legs, Sentence.EMPTY, context.bandReader().input())
                    .sortie()),
        prospects.doubtsAfter(Displacement.NONE),
        List.of(),
        null,
        null);
  }

  private static Displacement toMove(long feet, long seconds) {
    return new Displacement(
        Math.clamp(feet, -MOVE_MAX, MOVE_MAX),
        TimeUnit.SECONDS.toMicros(Math.clamp(seconds, -MOVE_MAX, MOVE_MAX)));
  }

  private FlightOutlook describe(Notice notice, Displacement wanted) {
    Terms terms = node.terms();
    MovableFlight flight = MovableFlight.load(notice, node);
    var prospects = new FlightProspects(node, flight, terms);
    Displacement move = prospects.isPossible(wanted) ? wanted : Displacement.NONE;
    FlightAirspace moved = prospects.after(move).orElseThrow();
    return new FlightOutlook(
        Math.toIntExact(notice.version()),
        Micros.toInstant(prospects.takeOffUs()),
        OutlookShapes.longestOf(OutlookShapes.levelsOf(flight.airspace().flown())),
        prospects.timesAt(move.feet()),
        prospects.levelsAt(move.us()),
        BoardProposals.of(prospects, each -> isAdvisable(notice, flight, each, prospects, terms)),
        prospects.prospectOf(Displacement.NONE),
        prospects.prospectOf(move),
        prospects.pictureAfter(move, null),
        prospects.doubtsAfter(move),
        Stream.of(
                move.equals(Displacement.NONE)
                    ? List.<Sentence>of()
                    : cautionsFor(notice, flight, move, moved, terms),
                move.equals(Displacement.NONE)
                    ? List.<Sentence>of()
                    : List.of(
                        MoveCautions.warnOfMissedRendezvous(
                            flight.ref(), prospects.presentFindings(), node)),
                MoveCautions.describeMeetings(
                    Map.of(flight.ref(), flight.flown().with(moved)), prospects.traffic(), node),
                node.dangers().cautionsFor(flight.flown().with(moved), terms))
            .flatMap(List::stream)
            .filter(each -> !each.isEmpty())
            .toList(),
        move.equals(Displacement.NONE) ? null : prospects.findObjection(move).orElse(null),
        findRefusal(notice, flight, move, moved, terms).orElse(null));
  }

  private Optional<Sentence> findRefusal(
      Notice notice, MovableFlight flight, Displacement move, FlightAirspace moved, Terms terms) {
    return findLock(flight, move)
        .or(() ->
            Optional.of(Sentence.of("board.suspended"))
                .filter(_ ->
                    !move.equals(Displacement.NONE)
                        && DeclaredExtents.isRefusedBySuspension(
                            context, notice, moved.declared(), terms)));
  }

  /**
   * Returns whether a possible move may be proposed. An officer can still choose a level of the
   * opposite direction or of another party, or part a flight from one that it is linked to or meant
   * to meet, and is then cautioned.
   */
  private boolean isAdvisable(
      Notice notice, MovableFlight flight, Displacement move, FlightProspects all, Terms terms) {
    FlightAirspace moved = all.after(move).orElseThrow();
    return !flight.awaitsPermission()
        && findRefusal(notice, flight, move, moved, terms).isEmpty()
        && MoveCautions.warnOfMissedRendezvous(flight.ref(), all.presentFindings(), node).isEmpty()
        && (move.us() == 0 || !isLinked(flight))
        && (move.feet() == 0
            || (Planner.endsAtCruisingLevels(problemOf(flight, terms), flight.ref(), move)
                && LevelWarnings.of(moved.flown(), context, terms).isEmpty()));
  }

  private boolean isLinked(MovableFlight flight) {
    return LinkedFlights.among(node.flown().extentsByNotice(), node.store()).stream()
        .anyMatch(group -> group.contains(flight.ref()));
  }

  private Optional<Sentence> findLock(MovableFlight flight, Displacement move) {
    return Optional.of(flight.ref().entity())
        .filter(_ -> flight.isLockedAgainst(move))
        .map(each -> node.store().label(each).orElseGet(() -> NoticeText.shortReference(each)))
        .map(name -> Sentence.of("plan.locked", name));
  }

  /** Returns what an amendment may do, although the planner would not propose it. */
  private List<Sentence> cautionsFor(
      Notice notice, MovableFlight flight, Displacement move, FlightAirspace moved, Terms terms) {
    List<Sentence> cautions = new ArrayList<>();
    cautions.add(LevelWarnings.of(moved.flown(), context, terms));
    if (Planner.endsAtOpposedLevel(problemOf(flight, terms), flight.ref(), move)) {
      cautions.add(Sentence.of("board.caution.opposed"));
    }
    if (isLinked(flight)) {
      cautions.add(Sentence.of("board.caution.linked"));
    }
    FlightViews.Notice seen = planning.previewAmendment(notice, moved, terms).seen();
    if (seen.late() && move.us() < 0) {
      cautions.add(Sentence.of("board.caution.late-notice"));
    }
    seen.covered().stream().filter(each -> !each.covered()).forEach(it -> cautions.add(it.why()));
    cautions.removeIf(Sentence::isEmpty);
    return cautions;
  }

  /** Returns a problem with this flight alone, which tells its cruising levels. */
  private PlanningProblem<NoticeRef> problemOf(MovableFlight flight, Terms terms) {
    Planning steps = terms.planning();
    long any = MoveConstraints.UNLIMITED_FEET;
    var constraints =
        new MoveConstraints(
            any, any, true, OptionalLong.empty(), flight.altitudes(context.inputReader()));
    return new PlanningProblem<>(
        List.of(
            PlannerFlights.toOwnFlight(
                flight.ref(), flight.airspace(), flight.offset(), false, false, constraints)),
        List.of(),
        terms.minima(),
        new MoveLimits(steps.verticalStepFt(), 0, steps.timeStepUs(), 0),
        flight.readAtUs(),
        (_, _) -> MoveRestrictions.Permission.ALLOWED);
  }

  /** Checks and amends a flight, and checks it again if the amendment is refused as stale. */
  public Reply reschedule(NoticeRequest.Reschedule request) {
    var shift =
        new NoticeRequest.Shift(
            request.entity(),
            request.feet(),
            request.seconds(),
            request.answers(),
            request.version(),
            true);
    try {
      return planning
          .turns()
          .moveNotice(
              shift.entity(),
              shift.version(),
              (each, turn) -> amend(each, shift, Boolean.TRUE.equals(request.partial()), turn));
    } catch (RefusedException refused) {
      return refused.reply();
    }
  }

  private Reply amend(Notice notice, NoticeRequest.Shift shift, boolean isPartial, Turn turn) {
    Terms terms = node.terms();
    Displacement move =
        toMove(
            Objects.requireNonNullElse(shift.verticalFeet(), 0L),
            Objects.requireNonNullElse(shift.seconds(), 0L));
    MovableFlight flight = MovableFlight.load(notice, node);
    var before = new FlightProspects(node, flight, terms);
    if (move.equals(Displacement.NONE) || before.hasStarted() || !before.isPossible(move)) {
      return Reply.refused(RefusalCodes.SHIFT_NOT_ALLOWED, Sentence.of("board.not-possible"));
    }
    Optional<Sentence> lock = findLock(flight, move);
    if (lock.isPresent()) {
      return Reply.refused(RefusalCodes.LOCKED, lock.get());
    }
    FlightAirspace moved = before.after(move).orElseThrow();
    // A known conflict settles the matter, and an enquiry would needlessly reveal the choice.
    Predicate<FlightProspects> isRuledOut =
        each ->
            isPartial
                ? each.findObjection(move).isPresent()
                : each.conflictsAfter(move).findAny().isPresent();
    FlightProspects checked = before;
    if (!isRuledOut.test(before)) {
      enquireAround(flight, moved);
      checked = new FlightProspects(node, flight, terms);
    }
    if (!isRuledOut.test(checked) && answersRemainingConflict(shift, flight, checked, move)) {
      return Reply.refused(RefusalCodes.MOVE_CONFLICTS, Sentence.of("board.answers-remaining"));
    }
    return !isRuledOut.test(checked) && checked.isKnownAfter(move)
        ? turn.submit(() ->
            planning.declareMovedNotice(
                notice, shift, moved, terms, false, context.statements()::submit))
        : Reply.refused(
            isRuledOut.test(checked) ? RefusalCodes.MOVE_CONFLICTS : RefusalCodes.NOT_KNOWN,
            explain(checked, move, isPartial));
  }

  private static Sentence explain(FlightProspects checked, Displacement move, boolean isPartial) {
    List<Sentence> parts = new ArrayList<>(List.of(Sentence.of("board.not-applied")));
    parts.add(
        isPartial
            ? checked.findObjection(move).orElse(Sentence.EMPTY)
            : checked.nameConflictsAfter(move));
    parts.addAll(checked.doubtsAfter(move));
    parts.removeIf(Sentence::isEmpty);
    return Sentence.join(" ", parts);
  }

  /** Returns whether the request would answer WILCO to a conflict that it does not end. */
  private boolean answersRemainingConflict(
      NoticeRequest.Shift shift, MovableFlight flight, FlightProspects checked, Displacement move) {
    String answers = shift.answers();
    return answers != null
        && checked
            .conflictsAfter(move)
            .map(Contact::finding)
            .filter(KnownTraffic.Finding::isDeclaredConflict)
            .map(KnownTraffic.Finding::source)
            .distinct()
            .flatMap(each ->
                conflictTracker
                    .requests()
                    .messagesOf(flight.ref(), each.flight(), each.party())
                    .stream())
            .anyMatch(each -> each.toString().equalsIgnoreCase(answers.strip()));
  }

  /** Asks only about the airspace that the amendment would declare, because no move is searched. */
  private void enquireAround(MovableFlight flight, FlightAirspace moved) {
    node.newSurvey(false).addFlightRetryingOnRateLimit(flight.fixedAt(moved));
  }
}
