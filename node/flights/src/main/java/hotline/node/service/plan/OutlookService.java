package hotline.node.service.plan;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.OutlookApi;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.FlightViews;
import hotline.flight.FlightAirspace;
import hotline.flight.KnownTraffic.Contact;
import hotline.flight.PlannerFlights;
import hotline.line.base.NoticeRef;
import hotline.line.notice.Notice;
import hotline.line.terms.Planning;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.service.common.LevelWarnings;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.SigningContext;
import hotline.node.service.notice.AmendmentTurns.Turn;
import hotline.node.service.notice.DeclaredExtents;
import hotline.node.service.notice.LinkedFlights;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.notice.PlanningService;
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
import java.util.function.Supplier;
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
  private final PlanningService planning;
  private final Supplier<List<Sentence>> blindSpots;

  /**
   * Creates the service.
   *
   * @param blindSpots gives the reasons why the record may lack flights at present
   */
  public OutlookService(
      PlanService planner,
      NoticeService notices,
      PlanningService planning,
      Supplier<List<Sentence>> blindSpots) {
    this.notices = notices;
    this.planning = planning;
    this.blindSpots = blindSpots;
    node = planner.advisor().surveyFactory();
    context = node.context();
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

  private static Displacement toMove(long feet, long seconds) {
    return new Displacement(
        Math.clamp(feet, -MOVE_MAX, MOVE_MAX),
        TimeUnit.SECONDS.toMicros(Math.clamp(seconds, -MOVE_MAX, MOVE_MAX)));
  }

  private FlightOutlook describe(Notice notice, Displacement wanted) {
    Terms terms = node.terms();
    MovableFlight flight = MovableFlight.load(notice, node);
    var prospects = new FlightProspects(node, flight, terms, blindSpots.get());
    Displacement move = prospects.isPossible(wanted) ? wanted : Displacement.NONE;
    FlightAirspace moved = prospects.after(move).orElseThrow();
    return new FlightOutlook(
        Math.toIntExact(notice.version()),
        Micros.toInstant(prospects.takeOffUs()),
        OutlookShapes.longestOf(OutlookShapes.levelsOf(flight.airspace().flown())),
        prospects.timesAt(move.feet()),
        prospects.levelsAt(move.us()),
        prospects.prospectOf(move),
        OutlookShapes.levelsOf(moved.flown()),
        OutlookShapes.periodsOf(prospects.conflictsAfter(move).map(Contact::times)),
        prospects.nearbyAfter(move),
        prospects.reasonsAfter(move),
        Stream.of(
                move.equals(Displacement.NONE)
                    ? List.<Sentence>of()
                    : cautionsFor(notice, flight, move, moved, terms),
                move.equals(Displacement.NONE)
                    ? List.<Sentence>of()
                    : List.of(
                        MoveCautions.describeSeparation(
                            flight.ref(), prospects.presentFindings(), node)),
                MoveCautions.describeMeetings(
                    Map.of(flight.ref(), flight.flown().with(moved)), prospects.traffic(), node),
                node.dangers().cautionsFor(flight.flown().with(moved), terms))
            .flatMap(List::stream)
            .filter(each -> !each.isEmpty())
            .toList(),
        prospects.isImprovedBy(move),
        findLock(flight, move)
            .or(() ->
                Optional.of(Sentence.of("board.suspended"))
                    .filter(_ ->
                        !move.equals(Displacement.NONE)
                            && DeclaredExtents.isRefusedBySuspension(
                                context, notice, moved.declared(), terms)))
            .orElse(null));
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
    if (endsAtOpposedLevel(flight, move, terms)) {
      cautions.add(Sentence.of("board.caution.opposed"));
    }
    if (LinkedFlights.among(
            node.flown().extentsByNotice(), each -> node.store().label(each.entity()))
        .stream()
        .anyMatch(group -> group.contains(flight.ref()))) {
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

  private static boolean endsAtOpposedLevel(MovableFlight flight, Displacement move, Terms terms) {
    Planning steps = terms.planning();
    long any = MoveConstraints.UNLIMITED_FEET;
    var constraints = new MoveConstraints(any, any, true, OptionalLong.empty());
    var alone =
        new PlanningProblem<NoticeRef>(
            List.of(
                PlannerFlights.toOwnFlight(
                    flight.ref(), flight.airspace(), flight.offset(), false, false, constraints)),
            List.of(),
            terms.minima(),
            new MoveLimits(steps.verticalStepFt(), 0, steps.timeStepUs(), 0),
            flight.readAtUs(),
            (_, _) -> MoveRestrictions.Permission.ALLOWED);
    return Planner.endsAtOpposedLevel(alone, flight.ref(), move);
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
    var before = new FlightProspects(node, flight, terms, List.of());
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
            each.conflictsAfter(move).findAny().isPresent()
                && !(isPartial && each.isImprovedBy(move));
    FlightProspects checked = before;
    if (!isRuledOut.test(before)) {
      enquireAround(flight, moved);
      checked = new FlightProspects(node, flight, terms, blindSpots.get());
    }
    return !isRuledOut.test(checked) && checked.isKnownAfter(move)
        ? turn.submit(() ->
            planning.declareMovedNotice(
                notice, shift, moved, terms, false, context.statements()::submit))
        : Reply.refused(
            isRuledOut.test(checked) ? RefusalCodes.MOVE_CONFLICTS : RefusalCodes.NOT_KNOWN,
            Sentence.of("board.not-applied")
                .followedBy(Sentence.join(" ", checked.reasonsAfter(move))));
  }

  /** Asks only about the airspace that the amendment would declare, because no move is searched. */
  private void enquireAround(MovableFlight flight, FlightAirspace moved) {
    node.newSurvey(false).addFlightRetryingOnRateLimit(flight.fixedAt(moved));
  }
}
