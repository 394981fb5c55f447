package hotline.node.service.change;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticePreview;
import hotline.flight.AllocationCheck;
import hotline.flight.ChangeOfPlan;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.flight.FlownRoute;
import hotline.flight.Itinerary;
import hotline.flight.Sortie;
import hotline.flight.SortieBuilder.Clauses;
import hotline.flight.TerrainCheck;
import hotline.flight.Timing;
import hotline.flight.life.FlightFact;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.own.EnteredFlightStore;
import hotline.node.own.FlightChangeStore.Changes;
import hotline.node.own.FlightChangeStore.Instruction;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.LevelWarnings;
import hotline.node.service.common.SigningContext;
import hotline.node.service.declare.FlightReader;
import hotline.node.service.declare.PlanningService;
import hotline.node.service.flown.FlownFlights;
import hotline.node.service.flown.LinkedFlights;
import hotline.node.service.flown.MeasuredDelays;
import hotline.node.service.notice.DeclaredExtents;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.notice.WaitingNotices;
import hotline.node.service.sortie.SortieSteps;
import hotline.planner.Displacement;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prepares, stores and signs the changes of sorties that are flying. This class is thread-safe. */
public final class InFlightAmendments {
  /**
   * A change that is ready to be checked.
   *
   * @param atUs when the pilot begins it
   * @param amends whether other parties see it
   * @param instruction null if the pilot has nothing to do
   * @param assumption what the change assumes against the plan, or an empty sentence
   * @param findings what the track shows against the plan, if the change follows the track
   * @param details what follows from those findings, in figures that vary from moment to moment
   */
  public record Option(
      long atUs,
      FlightAirspace airspace,
      boolean amends,
      NoticeRequest.@Nullable Route entered,
      @Nullable Instruction instruction,
      Sentence assumption,
      List<Sentence> findings,
      List<Sentence> details) {}

  private final SigningContext context;
  private final PrivateStore store;
  private final NoticeService notices;
  private final PlanningService planning;
  private final FlownFlights flown;

  public InFlightAmendments(
      SigningContext context,
      PrivateStore store,
      NoticeService notices,
      PlanningService planning,
      FlownFlights flown) {
    this.context = context;
    this.store = store;
    this.notices = notices;
    this.planning = planning;
    this.flown = flown;
  }

  /** Returns a flight's latest airspace, which includes a change that is not recorded. */
  public FlightAirspace latestAirspaceOf(Notice flight) {
    return notices.ownAirspace(flown.latestVersionOf(flight));
  }

  /**
   * Returns a change that begins at the given time.
   *
   * @throws BadInput if the flight cannot make that change then
   */
  public Option optionAt(
      Notice flight, NoticeRequest.ChangeInFlight request, long nowUs, long atUs, Terms terms) {
    FlightAirspace signed =
        notices.ownAirspace(WaitingNotices.latestVersionOf(context.outbox(), flight));
    FlightAirspace latest = latestAirspaceOf(flight);
    if (request.change() == FlightChange.DECLARE
        && flown.latestVersionOf(flight).version() > flight.version()) {
      if (WaitingNotices.latestVersionOf(context.outbox(), flight)
          .equals(flown.latestVersionOf(flight))) {
        throw new BadInput("notice.amendment-waits");
      }
      return new Option(atUs, latest, true, null, null, Sentence.EMPTY, List.of(), List.of());
    }
    boolean followsTrack = request.change() == FlightChange.AS_FLOWN;
    if (latest.flown().sortie() == null && !followsTrack) {
      throw new BadInput("change.no-legs");
    }
    if (!flown.phaseOf(flight).mayHaveLeft()) {
      throw new BadInput("change.not-flying");
    }
    MeasuredDelays.Delay measured = flown.measurements().byFlight().get(flight.entity());
    if (measured != null && Math.abs(measured.us()) > FlightDelay.DELAY_MAX_US) {
      throw new BadInput("change.far-off-time");
    }
    if (followsTrack) {
      return optionAsFlown(flight, signed, latest, nowUs, terms);
    }
    Itinerary.Progress progress = progressOf(flight, latest);
    FlownRoute real = asFlown(flight, latest, progress, terms);
    var change =
        new SortieChange(
            request,
            Objects.requireNonNull(real.sortie()),
            progress == null ? 0 : progress.leg(),
            nowUs,
            atUs,
            context.bandReader(),
            Clauses.of(terms));
    SortieChange.Result changed =
        change.apply(
            changesOf(flight, nowUs).hasPendingLevel(nowUs),
            latest.flown().appended().stream()
                .anyMatch(each -> each.volume().times().endUs() > atUs));
    // The old plan includes the way of an earlier change, which the aircraft may still be flying.
    FlownRoute earlier = FlownRoute.of(changed.flown()).followedBy(latest.flown().appended());
    ChangeOfPlan moment =
        changed.instruction().isOnGround()
            ? null
            : flown
                .changeOf(flight, earlier.volumes(), atUs, terms)
                .orElseThrow(() -> new BadInput("change.not-flying"));
    FlownRoute next = FlownRoute.of(moment == null ? changed.next() : changed.legs(moment));
    List<ExactVolume> way =
        moment == null ? List.of() : changed.way(moment, latest.flown().appended());
    FlightAirspace airspace = withWay(signed, next, way, terms);
    return new Option(
        atUs,
        airspace,
        !airspace.declared().equals(signed.declared()),
        changed.entered(),
        changed.instruction(),
        change.assumption(),
        List.of(),
        List.of());
  }

  private static FlightAirspace withWay(
      FlightAirspace signed, FlownRoute next, List<ExactVolume> way, Terms terms) {
    FlightAirspace airspace =
        signed.changedInFlight(
            next.followedBy(FlightReader.fitted(way, next, signed.isBroad(), terms)),
            terms.separation().datumMarginFt());
    FlightReader.requireAllowedCount(airspace, terms);
    return airspace;
  }

  /** Returns the change that follows a flight's track. A route or a circle becomes a sortie. */
  private Option optionAsFlown(
      Notice flight, FlightAirspace signed, FlightAirspace latest, long nowUs, Terms terms) {
    ChangeOfPlan.Sighting sighting =
        flown
            .delays()
            .sightingOf(flight.entity())
            .filter(each -> each.pressureFeet() != null)
            .orElseThrow(() -> new BadInput("as-flown.no-track"));
    FlownRoute route = latest.flown();
    Itinerary.Progress progress = progressOf(flight, latest);
    Sortie planned = route.sortie() != null ? route.sortie() : legsOf(flight, latest, terms);
    long delayUs =
        progress == null
            ? 0
            : FlightDelay.appliedUs(route, progress.measuredUs(), terms.separation());
    Sortie real =
        planned.moved(new Displacement(0, delayUs), Sortie.BEFORE_FLIGHT_US).orElse(planned);
    AsFlownChange.Result changed =
        new AsFlownChange(real, sighting, nowUs, context.bandReader(), Clauses.of(terms))
            .apply(route.sortie() == null ? OptionalInt.empty() : lastSeenLeg(flight, progress));
    Changes made = changesOf(flight, nowUs);
    if (made.hasPhrase()
        || (!changed.keepsLegs() && made.told().stream().anyMatch(each -> each.atUs() > nowUs))) {
      throw new BadInput("as-flown.instruction");
    }
    long marginUs = planned.assumptions().timeMarginUs();
    List<Sentence> findings = changed.findings();
    if (findings.isEmpty()) {
      boolean isOffTime = Math.abs(changed.next().endUs() - planned.endUs()) > marginUs;
      if (!isOffTime && !flight.state().isDeviating()) {
        throw new BadInput("as-flown.as-declared");
      }
      findings = List.of(Sentence.of("as-flown.on-route"));
    }
    ChangeOfPlan moment =
        flown
            .changeOf(flight, FlightDelay.delayed(route.volumes(), delayUs), nowUs, terms)
            .orElseThrow(() -> new BadInput("as-flown.no-track"));
    // An aircraft that is turning through the direction of its next point may overshoot it.
    boolean mayOvershoot = sighting.isTurning() && changed.turnsFrom() == null;
    FlownRoute next =
        FlownRoute.of(mayOvershoot ? changed.next() : moment.flownDirect(changed.next()));
    List<ExactVolume> way = moment.additionsTo(next, changed.turnsFrom(), marginUs);
    FlightAirspace airspace = withWay(signed, next, way, terms);
    Sentence end =
        Sentence.of(
            "as-flown.ends",
            Micros.toInstant(changed.next().endUs()).truncatedTo(ChronoUnit.SECONDS));
    return new Option(
        nowUs,
        airspace,
        !airspace.declared().equals(signed.declared()),
        null,
        null,
        Sentence.EMPTY,
        findings,
        Stream.of(changed.radius(), end).filter(each -> !each.isEmpty()).toList());
  }

  private Sortie legsOf(Notice flight, FlightAirspace airspace, Terms terms) {
    return notices
        .enteredFlight(flight.entity().hex(), Math.toIntExact(flight.version()))
        .filter(_ -> !airspace.hasLostRoute())
        .flatMap(
            it -> SortieSteps.legsOf(it, airspace.flown(), context.bandReader(), Clauses.of(terms)))
        .orElseThrow(() -> new BadInput("as-flown.no-legs"));
  }

  private OptionalInt lastSeenLeg(Notice flight, Itinerary.@Nullable Progress progress) {
    FlightFact.Seen seen = notices.lives().lifeOf(flight.entity()).seen();
    if (progress != null) {
      return OptionalInt.of(progress.leg());
    }
    return seen != null && seen.version() == flown.latestVersionOf(flight).version()
        ? OptionalInt.of(seen.leg())
        : OptionalInt.empty();
  }

  /**
   * Returns a sortie at its delay, and with the stay in which its aircraft has remained too long.
   */
  private FlownRoute asFlown(
      Notice flight, FlightAirspace airspace, Itinerary.@Nullable Progress progress, Terms terms) {
    FlownRoute route = airspace.flown();
    if (progress == null) {
      // An aircraft that was reported early may have left later.
      Timing timing = flown.timingOn(flight.entity(), route, terms);
      return SortieSteps.covering(route, timing, context.bandReader(), terms).orElse(route);
    }
    // A wide margin of time may cover the delay, but would leave the plan on another leg.
    long delayUs = FlightDelay.appliedUs(progress.measuredUs(), terms.separation().bufferTimeUs());
    FlightAirspace shifted = FlightAirspace.exact(route.shifted(delayUs).orElse(route));
    int stay = Objects.requireNonNull(route.sortie()).airborneStays().indexOf(progress.leg()) + 1;
    long overUs =
        stay == 0
            ? 0
            : Micros.fromInstant(context.clock().instant())
                + ChangeOfPlan.REACTION_US / 2
                - Objects.requireNonNull(shifted.flown().sortie())
                    .legs()
                    .get(progress.leg())
                    .endUs();
    return (progress.overstayUs() > 0
            ? shifted.withLongerStay(stay, overUs).orElse(shifted)
            : shifted)
        .flown();
  }

  /**
   * Returns what the terrain, the agreed lines, the conditions and the terms newly say against an
   * option.
   */
  public List<Sentence> cautionsFor(Notice flight, Option option, Terms terms) {
    FlightAirspace present = notices.ownAirspace(flight.versionRef());
    List<Sentence> cautions = new ArrayList<>(remarksOn(flight, option.airspace, terms));
    cautions.removeAll(remarksOn(flight, present, terms));
    cautions.add(option.assumption);
    Instruction instruction = option.instruction;
    boolean isNewGround =
        instruction != null
            && switch (instruction.change()) {
              case LEVEL -> instruction.climbs() <= 0;
              case RETURN, DIVERT -> true;
              case STAY, LEAVE, DECLARE, AS_FLOWN -> false;
            };
    if (isNewGround && terrainAhead(option.airspace, terms).isLowOverUnknownTerrain()) {
      cautions.add(Sentence.of("change.caution.terrain"));
    }
    if (option.amends
        && planning.previewAmendment(flight, option.airspace, terms).seen().late()
        && notices.notice(flight.entity().hex()).filter(FlightViews.Notice::late).isEmpty()) {
      cautions.add(Sentence.of("board.caution.late-notice"));
    }
    if (!LinkedFlights.followersOf(flight, context, store, notices).isEmpty()) {
      cautions.add(Sentence.of("board.caution.linked"));
    }
    return cautions;
  }

  private Itinerary.@Nullable Progress progressOf(Notice flight, FlightAirspace latest) {
    MeasuredDelays.Delay measured = flown.measurements().byFlight().get(flight.entity());
    return measured != null && measured.isSeen() && measured.route().equals(latest.flown())
        ? measured.progress()
        : null;
  }

  /** Returns whether a flight is a sortie that is in a stay or a stop, after which it continues. */
  public boolean hasStayToLeave(Notice flight, long nowUs, Terms terms) {
    FlightAirspace latest = latestAirspaceOf(flight);
    Itinerary.Progress progress = progressOf(flight, latest);
    Sortie real =
        latest.flown().sortie() == null ? null : asFlown(flight, latest, progress, terms).sortie();
    var leave = new NoticeRequest.ChangeInFlight(flight.entity().hex(), FlightChange.LEAVE);
    return real != null
        && new SortieChange(
                leave,
                real,
                progress == null ? 0 : progress.leg(),
                nowUs,
                nowUs,
                context.bandReader(),
                Clauses.of(terms))
            .hasStayToLeave();
  }

  private Changes changesOf(Notice flight, long nowUs) {
    return UntoldChanges.stillValid(
        store.flightChanges().of(flight.entity()), flight, notices, nowUs);
  }

  /** Returns what the pilot has to be told once an option has been applied. */
  public Changes changesAfter(Notice flight, Option option) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    return changesOf(flight, nowUs).followedBy(option.instruction, flight.version(), nowUs);
  }

  private TerrainCheck terrainAhead(FlightAirspace airspace, Terms terms) {
    return TerrainCheck.of(airspace.flown(), context.surface(), terms.separation().datumMarginFt())
        .from(Micros.fromInstant(context.clock().instant()) + 2 * ChangeOfPlan.REACTION_US);
  }

  private List<Sentence> remarksOn(Notice flight, FlightAirspace airspace, Terms terms) {
    NoticePreview preview = planning.previewAmendment(flight, airspace, terms);
    TerrainCheck terrain = terrainAhead(airspace, terms);
    long nowUs = Micros.fromInstant(context.clock().instant());
    List<Sentence> remarks = new ArrayList<>();
    remarks.add(LevelWarnings.describe(terrain, terms));
    remarks.add(
        LevelWarnings.describe(
            AllocationCheck.of(airspace.flown(), context.party(), LevelAllocation.of(terms), nowUs),
            terrain));
    preview.crossings().forEach(each -> remarks.add(Sentence.of("notice.crossing", each.words())));
    preview.seen().covered().stream()
        .filter(each -> !each.covered())
        .forEach(each -> remarks.add(each.why()));
    remarks.removeIf(Sentence::isEmpty);
    return remarks;
  }

  /**
   * Makes a change. This method must be called from within {@code AmendmentTurns.amendNotice}. A
   * change that a suspension keeps out of the record is still made, because the aircraft may have
   * no choice.
   */
  public Reply apply(Notice flight, Option option, Terms terms) {
    EntityId id = flight.entity();
    // The outbox keeps the order of the changes that wait for the host.
    NoticeRef signed = WaitingNotices.latestVersionOf(context.outbox(), flight);
    NoticeRef ref = option.amends ? new NoticeRef(id, signed.version() + 1) : signed;
    Changes earlier = store.flightChanges().of(id);
    NoticeRequest.Route route =
        option.entered != null
            ? option.entered
            : new SortieSteps(
                    Objects.requireNonNull(option.airspace.flown().sortie()), context.inputReader())
                .toRoute();
    String request =
        EnteredFlightStore.toJson(
            NoticeRequest.Declare.builder(flight.category())
                .route(route)
                .broad(option.airspace.isBroad())
                .build(),
            0);
    long nowUs = Micros.fromInstant(context.clock().instant());
    try {
      // The airspace is stored first, because the entry of the change refers to it.
      if (option.amends) {
        store.saveOwnNotice(ref, null, request, option.airspace);
      } else {
        store.replaceRoute(ref, request, option.airspace);
      }
      store
          .flightChanges()
          .update(
              id,
              it ->
                  UntoldChanges.stillValid(it, flight, notices, nowUs)
                      .followedBy(option.instruction, ref.version(), nowUs));
      boolean returns = !option.findings.isEmpty() && flight.state() == NoticeState.NONCONFORMING;
      if (!option.amends) {
        Reply stored = Reply.ok(Sentence.of(returns ? "as-flown.stored" : "change.stored"));
        return returns ? followedByActivation(stored, id, ref.version(), notices) : stored;
      }
      if (DeclaredExtents.isRefusedBySuspension(
          context, flight, option.airspace.declared(), terms)) {
        return Reply.ok(Sentence.of("change.not-told"));
      }
      Reply reply =
          planning.declare(
              ref,
              flight.category(),
              null,
              request,
              option.airspace,
              null,
              flight.release(),
              terms,
              context.statements()::submit);
      if (!reply.done()) {
        store.flightChanges().update(id, _ -> earlier);
      } else if (returns) {
        reply = followedByActivation(reply, id, ref.version(), notices);
      }
      return reply.state() == Reply.State.QUEUED
          ? reply.withState(
              reply.state(), Sentence.of("change.not-told-yet").followedBy(reply.sentence()))
          : reply;
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
    }
  }

  /** Reports a flight as flying as declared, and adds the reason to a reply if that is refused. */
  static Reply followedByActivation(
      Reply reply, EntityId flight, long version, NoticeService notices) {
    Reply activation =
        notices.submit(new NoticeBody.ChangeState(flight, version, NoticeState.ACTIVATED));
    return activation.done()
        ? reply
        : reply.withState(
            reply.state(),
            reply
                .sentence()
                .followedBy(Sentence.of("as-flown.not-activated", activation.sentence())));
  }
}
