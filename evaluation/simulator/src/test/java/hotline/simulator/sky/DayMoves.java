package hotline.simulator.sky;

import hotline.api.query.FlightAttentionApi.LateFlight;
import hotline.api.query.FlightCheck;
import hotline.api.query.LineApi;
import hotline.api.query.OutlookApi.Finding;
import hotline.api.query.OutlookApi.Obstacle;
import hotline.api.query.OutlookApi.Prospect;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.request.Request;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightMoves;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PlanViews;
import hotline.simulator.sky.DayRoute.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The presses of a {@link FlownDay} that declare, move or amend a flight. Each method reads a
 * screen, and returns the button that it offers, if there is one.
 */
final class DayMoves {
  private static final int PLANNING_MAX_S = 30;

  private final FlownDay day;
  private final String party;

  DayMoves(FlownDay day, String party) {
    this.day = day;
    this.party = party;
  }

  private LineApi api() {
    return day.api(party);
  }

  Optional<DayPress> declare(DayFlight flight) {
    var route = flight.route.entered(flight.levels(), day.instantOf(flight.plannedS));
    List<String> members =
        day.flights.stream()
            .filter(each -> flight.label().equals(each.entry.leader()))
            .map(DayFlight::label)
            .toList();
    var request =
        NoticeRequest.Declare.builder("transit")
            .label(flight.label())
            .route(route)
            .members(members)
            .broad(flight.entry.isBroad())
            .build();
    return Optional.of(enter("Declare", flight, request));
  }

  /** Amends a flight on the ground to another time or level. */
  Optional<DayPress> amend(DayFlight flight) {
    int feet =
        flight.levels().getFirst().floorFt() < 10_000 ? 0 : 1_000 * day.random.nextInt(-1, 2);
    List<Level> levels = flight.levels().stream().map(each -> each.raised(feet)).toList();
    int takeOffS = Math.max(day.nowS() + 30, flight.plannedS) + 60 * day.random.nextInt(3);
    var route = flight.route.entered(levels, day.instantOf(takeOffS));
    return Optional.of(enter("Amend", flight, amendment(flight, route)));
  }

  /** Submits the form of an airborne flight as it opens, as if to correct a detail. */
  Optional<DayPress> amendUnchanged(DayFlight flight) {
    // The form cannot express the change of level that follows a move in the air.
    if (flight.hasChangedLevelInFlight()) {
      return Optional.empty();
    }
    EnteredFlight entered =
        api().notices().enteredFlight(flight.id(), flight.notice().version()).orElseThrow();
    var route = flight.route.entered(flight.levels(), entered.start());
    return Optional.of(DayPress.of("Amend in flight: unchanged", flight, amendment(flight, route)));
  }

  private static NoticeRequest.Declare amendment(DayFlight flight, NoticeRequest.Route route) {
    return NoticeRequest.Declare.builder("transit")
        .entity(flight.id())
        .version(flight.notice().version())
        .label(flight.label())
        .route(route)
        .build();
  }

  /** Submits the form of a flight, sometimes after pressing "Check for conflicts". */
  private DayPress enter(String button, DayFlight flight, NoticeRequest.Declare request) {
    if (day.random.nextInt(3) > 0) {
      return DayPress.of(button, flight, request);
    }
    FlightCheck check = api().flightChecks().checkFlight(request);
    FlightCheck.FreeAlternative alternative = check.alternative();
    if (!check.free() && alternative != null && day.random.nextBoolean()) {
      return DayPress.of(
              button + " the alternative: " + alternative.words(), flight, alternative.notice())
          .clearExceptOf(mentionedIn(check.summary()));
    }
    DayPress press = DayPress.of(button + " after Check: " + check.summary(), flight, request);
    // A flight that meets only the party's own flights must be clear of all that are not named.
    boolean meetsNoOther =
        check.preview().conflicts().isEmpty()
            && check.preview().obstacles().isEmpty()
            && check.preview().gaps().isEmpty();
    return meetsNoOther ? press.clearExceptOf(mentionedIn(check)) : press;
  }

  Optional<DayPress> findMove(DayFlight flight) {
    FlightMoves found = api().planner().findMoves(flight.id());
    List<SuggestedMove> moves =
        found.moves().stream().filter(each -> canFly(flight, each)).toList();
    if (moves.isEmpty()) {
      return Optional.empty();
    }
    SuggestedMove move = moves.get(day.random.nextBoolean() ? 0 : day.random.nextInt(moves.size()));
    Set<DayFlight> named = markedWith(List.of(flight));
    named.addAll(mentionedIn(String.valueOf(found.caution())));
    return Optional.of(
        DayPress.of("Move: " + describe(move), flight, shift(flight, move, found.version()))
            .clearExceptOf(named));
  }

  /** Applies a time or a level for which the board offers "Apply", even if conflicts remain. */
  Optional<DayPress> chooseOnBoard(DayFlight flight) {
    var outlooks = api().outlooks();
    var asDeclared = outlooks.outlook(flight.id(), new SuggestedMove(0, 0));
    int present = asDeclared.map(each -> each.present().conflicts()).orElse(0);
    List<SuggestedMove> moves =
        asDeclared.stream()
            .flatMap(each -> Stream.concat(each.times().stream(), each.levels().stream()))
            .filter(each -> each.finding() != Finding.CONFLICT || each.conflicts() < present)
            .map(Prospect::move)
            .filter(each -> each.feet() != 0 || each.seconds() != 0)
            .filter(each -> Math.abs(each.feet()) <= 2_000 && Math.abs(each.seconds()) <= 300)
            .filter(each -> canFly(flight, each))
            .toList();
    if (moves.isEmpty()) {
      return Optional.empty();
    }
    var outlook = outlooks.outlook(flight.id(), moves.get(day.random.nextInt(moves.size())));
    return outlook
        .filter(each -> each.refusal() == null && each.objection() == null)
        .map(each -> {
          SuggestedMove move = each.chosen().move();
          Request request =
              each.times().isEmpty()
                  ? shift(flight, move, each.version())
                  : new NoticeRequest.Reschedule(
                      flight.id(),
                      move.feet(),
                      move.seconds(),
                      null,
                      each.version(),
                      each.chosen().conflicts() > 0);
          // Apply asks the other party first, so a move that was "not known yet" is then clear.
          return DayPress.of("Board: " + describe(move) + " " + each.cautions(), flight, request)
              .clearExceptOf(
                  mentionedIn(
                      List.of(
                          each.picture().obstacles().stream().map(Obstacle::name).toList(),
                          each.doubts(),
                          each.cautions())));
        });
  }

  private static Request shift(DayFlight flight, SuggestedMove move, int version) {
    return new NoticeRequest.Shift(flight.id(), move.feet(), move.seconds(), null, version, true);
  }

  /** Plans moves for all conflicts, and applies those that can be flown. */
  Optional<DayPress> applyPlan() {
    if (!api()
        .submit(new PlanRequest.Resolve(day.random.nextInt(4) == 0, /* moveStays= */ true))
        .done()) {
      return Optional.empty();
    }
    PlanViews.Plan plan = awaitPlan();
    List<PlanViews.PlannedMove> moves =
        plan.moves().stream()
            .filter(each ->
                each.stay() == null || !day.named(List.of(each.entity())).getFirst().hasLeft())
            .filter(each ->
                canFly(
                    day.named(List.of(each.entity())).getFirst(),
                    new SuggestedMove(each.verticalFeet(), each.seconds())))
            .toList();
    if (plan.state() != PlanViews.PlanState.READY || moves.isEmpty()) {
      return Optional.empty();
    }
    List<String> ids = moves.stream().map(PlanViews.PlannedMove::entity).toList();
    Set<DayFlight> named = markedWith(day.named(ids));
    plan.remaining().forEach(each -> named.addAll(day.named(List.of(each.otherReference()))));
    List<String> words = moves.stream().map(each -> each.label() + " " + each.describe()).toList();
    String button =
        moves.stream().anyMatch(each -> each.stay() != null)
            ? "Plan with a moved stay: "
            : "Plan: ";
    return Optional.of(
        DayPress.of(button + words, day.named(ids), new PlanRequest.Apply(plan.id(), ids))
            .clearExceptOf(named));
  }

  private PlanViews.Plan awaitPlan() {
    PlanViews.Plan plan = api().planner().plan().orElseThrow();
    for (int i = 0; i < PLANNING_MAX_S && plan.state().inProgress(); i++) {
      day.advance(1);
      plan = api().planner().plan().orElseThrow();
    }
    return plan;
  }

  Optional<DayPress> acceptOffer(DayFlight flight) {
    return api().flightAttention().lateFlights().stream()
        .filter(each -> flight.hasName(each.entity()) && each.stay() == null)
        .findAny()
        .map(offer ->
            DayPress.of("Accept the offer: " + offer.seconds() + " s", flight, retime(offer)));
  }

  private static Request retime(LateFlight offer) {
    return new NoticeRequest.Retime(offer.entity(), offer.seconds(), offer.version());
  }

  /**
   * Returns whether a pilot can follow a move. The officer also refrains from moving an aircraft
   * that the node still takes to be on the ground.
   */
  private static boolean canFly(DayFlight flight, SuggestedMove move) {
    return !flight.hasLeft()
        || (move.seconds() == 0
            && (flight.isTakeOffReported || !flight.isIn(NoticeStatus.ACCEPTED)));
  }

  /**
   * Returns the own flights that are marked as meeting any of the given ones. The planner does not
   * claim to separate those.
   */
  private Set<DayFlight> markedWith(List<DayFlight> moved) {
    Set<DayFlight> marked = new HashSet<>();
    for (var meeting : api().flightAttention().ownMeetings()) {
      List<DayFlight> pair = day.named(List.of(meeting.firstEntity(), meeting.secondEntity()));
      if (pair.stream().anyMatch(moved::contains)) {
        marked.addAll(pair);
      }
    }
    return marked;
  }

  private Set<DayFlight> mentionedIn(Object screen) {
    String text = screen.toString();
    Set<DayFlight> named = new HashSet<>(day.flights);
    named.removeIf(each -> !DayCautions.mentions(text, each));
    return named;
  }

  private static String describe(SuggestedMove move) {
    return PlanViews.describeMove(move.feet(), move.seconds()).toString();
  }
}
