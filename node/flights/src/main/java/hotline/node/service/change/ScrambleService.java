package hotline.node.service.change;

import hotline.airspace.Position;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedPosition;
import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.input.SortieText;
import hotline.api.input.SortieText.Item;
import hotline.api.input.SortieText.Row;
import hotline.api.request.NoticeRequest;
import hotline.flight.ChangeOfPlan;
import hotline.flight.SortieBuilder.Clauses;
import hotline.flight.Tolerances;
import hotline.line.base.EntityId;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.rule.Refusals;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.points.ListedPlace;
import hotline.node.service.common.SigningContext;
import hotline.node.service.common.StatementService;
import hotline.node.service.declare.PlanningService;
import hotline.node.service.flown.MeasuredDelays;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.notice.WaitingNotices;
import hotline.node.service.sortie.SortieSteps;
import hotline.safetynet.flight.AircraftIdentifiers;
import hotline.safetynet.flight.LastSeen;
import hotline.safetynet.flight.PositionFix;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.flight.Strips;
import hotline.safetynet.picture.TrafficPicture;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Declares and activates a sortie for an aircraft of this party that is in the air without a
 * flight. The sortie leads from its track to a stay, and back to its base. This class is
 * thread-safe.
 */
public final class ScrambleService {
  private static final long SECOND_US = 1_000_000;

  /** A flight that begins within this time may be the one that the aircraft is flying. */
  private static final long DUE_US = 3_600 * SECOND_US;

  /** A sortie begins at the level of its first leg, so a short one has the present level. */
  private static final long FIRST_LEG_US = 10 * SECOND_US;

  // Nobody has briefed the pilot, so the party's tolerances apply only if they exceed these.
  private static final long WIDTH_MIN_MM = 10 * TypedDistance.NAUTICAL_MILE_MM;
  private static final long MARGIN_MIN_US = 120 * SECOND_US;

  private static final String STAY = "10 min";
  private static final String RADIUS = "10 NM";

  /**
   * Half the present rate of climb is taken as the slowest rate, if it lies within these limits.
   */
  private static final long RATE_MIN = 1_000;

  private static final long RATE_MAX = 3_000;

  /** How far an own airfield may be from where the aircraft has stood, or else from where it is. */
  private static final double SAME_FIELD_NM = 3;

  private static final double NEAREST_BASE_NM = 30;

  private final SigningContext context;
  private final PrivateStore store;
  private final NoticeService notices;
  private final PlanningService planning;
  private final MeasuredDelays delays;
  private final Supplier<TrafficPicture> traffic;

  /** Guards {@link #declaredByStrip}, which stops a second press until the strip has its flight. */
  private final Lock lock = new ReentrantLock();

  private final Map<Long, EntityId> declaredByStrip = new HashMap<>();

  public ScrambleService(
      SigningContext context,
      PrivateStore store,
      NoticeService notices,
      PlanningService planning,
      MeasuredDelays delays,
      Supplier<TrafficPicture> traffic) {
    this.context = context;
    this.store = store;
    this.notices = notices;
    this.planning = planning;
    this.delays = delays;
    this.traffic = traffic;
  }

  public Reply declare(NoticeRequest.Scramble request) {
    Terms terms = context.terms().orElse(null);
    if (terms == null) {
      return StatementService.refused(Refusals.NO_TERMS);
    }
    if (!lock.tryLock()) {
      return Reply.refused(RefusalCodes.AMENDMENT_WAITS, Sentence.of("scramble.busy"));
    }
    try {
      return declare(request, terms);
    } catch (BadInput input) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, input.sentence());
    } catch (IllegalArgumentException e) {
      return Reply.refused(RefusalCodes.IMPOSSIBLE_VOLUME, Sentence.from(e));
    } finally {
      lock.unlock();
    }
  }

  private Reply declare(NoticeRequest.Scramble request, Terms terms) {
    Strips strips = traffic.get().flights().strips();
    Strips.Followed aircraft =
        strips.all().stream()
            .filter(it -> it.strip().number() == request.strip())
            .filter(it -> it.strip().state() == Strip.State.AIRBORNE)
            .findAny()
            .orElse(null);
    if (aircraft == null) {
      return Reply.refused(RefusalCodes.STRIP_UNKNOWN, Sentence.of("strip.reply.unknown"));
    }
    Strip strip = aircraft.strip();
    requireNoFlight(strip, strips);
    ChangeOfPlan.Sighting sighting =
        Optional.ofNullable(aircraft.track())
            .flatMap(delays::sightingOf)
            .filter(it -> it.pressureFeet() != null && it.trackMillidegrees() != null)
            .orElseThrow(() -> new BadInput("scramble.no-track"))
            .extrapolated();
    NoticeRequest.Declare declaration =
        NoticeRequest.Declare.builder(
                Objects.requireNonNullElse(request.category(), terms.categories().getFirst()))
            .label(strip.name())
            .route(routeOf(request, strip, sighting, Clauses.of(terms)))
            .build();
    return planning.declareNewNotice(declaration, body -> submit(body, strip));
  }

  private void requireNoFlight(Strip strip, Strips strips) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    // The outbox is read before the record, so that a flight cannot be missed in between.
    declaredByStrip
        .values()
        .removeIf(it ->
            WaitingNotices.of(context.outbox(), it).isEmpty()
                && notices.findLiveNotice(it.hex()).isEmpty());
    if (declaredByStrip.containsKey(strip.number())
        || strips
            .flightsOf(strip)
            .flatMap(each -> notices.findLiveNotice(each).stream())
            .anyMatch(it ->
                it.state() != NoticeState.ACCEPTED
                    || (it.startUs() - DUE_US <= nowUs && nowUs < it.endUs()))) {
      throw new BadInput("scramble.has-flight");
    }
  }

  /** Ties the flight to its aircraft, and signs its declaration and its activation. */
  private Reply submit(NoticeBody declaration, Strip strip) {
    LastSeen seen = Objects.requireNonNull(strip.seen());
    if (seen.callsign() == null) {
      try {
        store
            .aircraftIdentifiers()
            .put(
                declaration.entity(),
                new AircraftIdentifiers(
                    null,
                    seen.address(),
                    seen.squawk(),
                    seen.address() == null ? seen.track() : null));
      } catch (IOException e) {
        return Reply.refused(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
      }
    }
    Reply reply = notices.submit(declaration);
    if (!reply.done()) {
      return reply;
    }
    declaredByStrip.put(strip.number(), declaration.entity());
    return InFlightAmendments.followedByActivation(
        reply, declaration.entity(), declaration.version(), notices);
  }

  private NoticeRequest.Route routeOf(
      NoticeRequest.Scramble request, Strip strip, ChangeOfPlan.Sighting aircraft, Clauses terms) {
    BandReader bands = context.bandReader();
    List<String> places = SortieText.placesIn(request.place());
    if (places.size() != 1 || request.place().lines().count() > 1) {
      throw new BadInput("scramble.place");
    }
    // An error that is found here is not attributed to a point of the route.
    var _ = bands.input().position(places.getFirst());
    String level = TypedLevel.require(request.level(), bands);
    long knots = Math.max(SortieSteps.KNOTS_MIN, Math.round(aircraft.knots()));
    Position ahead =
        aircraft
            .position()
            .toward(
                Objects.requireNonNull(aircraft.trackMillidegrees()),
                ChangeOfPlan.distanceMm((double) knots, FIRST_LEG_US));
    String present = TypedLevel.of(Objects.requireNonNull(aircraft.pressureFeet()));
    List<Row> rows =
        new ArrayList<>(
            List.of(
                new Row(
                    TypedPosition.write(aircraft.position()), Map.of(Item.SPEED, knots + " kt")),
                new Row(TypedPosition.write(ahead), Map.of(Item.LEVEL, present)),
                new Row(
                    places.getFirst(),
                    Map.of(Item.LEVEL, level, Item.STAY, STAY, Item.RADIUS, RADIUS))));
    landingOf(strip, aircraft.position()).ifPresent(rows::add);
    Tolerances usual = context.config().tolerances();
    var margin =
        new Tolerances.Margin(
            Math.max(MARGIN_MIN_US, usual.margin().takeOffUs()), usual.margin().percent());
    Map<Item, String> options = new EnumMap<>(Map.of(Item.MARGIN, margin.write()));
    options.put(Item.WIDTH, TypedDistance.writeExactly(Math.max(WIDTH_MIN_MM, usual.widthMm())));
    long rate = Math.min(RATE_MAX, aircraft.climbFeetPerMinute() / 200 * 100);
    if (rate > RATE_MIN) {
      options.put(Item.RATE, rate + " ft/min");
    }
    long startUs =
        SECOND_US * Math.floorDiv(Micros.fromInstant(context.clock().instant()), SECOND_US);
    var steps =
        new SortieSteps(
            SortieSteps.read(new SortieText(rows, options), startUs, bands, terms), bands.input());
    // The first two legs lead to the stay, and the aircraft keeps its level until it has left that.
    var _ = steps.buildWithRoomToLand(3, bands, terms);
    return steps.toRoute();
  }

  /**
   * Returns the landing where the aircraft has last stood, or else at the party's nearest airfield.
   * A base of the settings is preferred, because a loaded list can hold every field of a country.
   */
  private Optional<Row> landingOf(Strip strip, Position now) {
    Optional<Position> stood = Optional.ofNullable(strip.ground()).map(PositionFix::position);
    Position near = stood.orElse(now);
    List<ListedPlace> own =
        context
            .ownPoints()
            .airfields()
            .ownNear(near, stood.isPresent() ? SAME_FIELD_NM : NEAREST_BASE_NM);
    return own.stream()
        .filter(ListedPlace::comesFromSettings)
        .findFirst()
        .or(() -> own.stream().findFirst())
        .map(it ->
            landingAt(
                it.positions().getFirst(),
                it.elevationFt() == null ? "" : it.elevationFt() + " ft AMSL"))
        .or(() -> stood.map(it -> landingAt(it, "")));
  }

  private static Row landingAt(Position place, String elevation) {
    return new Row(TypedPosition.write(place), Map.of(Item.LAND, elevation));
  }
}
