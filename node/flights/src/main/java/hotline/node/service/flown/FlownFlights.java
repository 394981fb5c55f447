package hotline.node.service.flown;

import hotline.airspace.AgreedMinima;
import hotline.api.request.NoticeRequest;
import hotline.flight.ChangeOfPlan;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.flight.FlownFlight;
import hotline.flight.FlownRoute;
import hotline.flight.Timing;
import hotline.flight.life.FlightPhase;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.NoticeBody;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.own.AircraftIdentifierStore;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.SigningContext;
import hotline.node.service.notice.NoticeService;
import hotline.record.cbor.Decoded;
import hotline.record.statement.Statement;
import hotline.safetynet.flight.AircraftIdentifiers;
import hotline.safetynet.picture.TrafficPicture;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives this party's flights as they are really flown: each route with its local shift, and with
 * the timing that the node has measured. It sends nothing. This class is thread-safe.
 */
public final class FlownFlights {
  /** Everything from which a {@link FlownFlight} is computed. */
  private record Source(
      FlightAirspace airspace, Timing timing, FlownFlight.Company company, AgreedMinima minima) {}

  private record Prepared(Source source, FlownFlight flight) {}

  private final SigningContext context;
  private final PrivateStore store;
  private final NoticeService notices;
  private final MeasuredDelays delays;
  private final Supplier<TrafficPicture> traffic;
  private volatile Map<NoticeRef, Prepared> prepared = Map.of();

  public FlownFlights(
      SigningContext context,
      PrivateStore store,
      NoticeService notices,
      Supplier<TrafficPicture> traffic) {
    this.context = context;
    this.store = store;
    this.notices = notices;
    this.traffic = traffic;
    delays = new MeasuredDelays(context, store, notices, traffic);
  }

  public MeasuredDelays.Snapshot measurements() {
    return delays.current();
  }

  public MeasuredDelays delays() {
    return delays;
  }

  /** Returns the phase of any party's flight. */
  public FlightPhase phaseOf(Notice flight) {
    return notices.lives().phaseOf(flight);
  }

  /**
   * Returns the moment at which a flight would be given a new plan, or empty if it is not in the
   * air.
   *
   * @param earlier the old plan, at the times at which the aircraft flies it
   */
  public Optional<ChangeOfPlan> changeOf(
      Notice flight, List<ExactVolume> earlier, long fromUs, Terms terms) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    return Optional.of(
            new ChangeOfPlan(
                earlier,
                delays.sightingOf(flight.entity()).orElse(null),
                Math.min(nowUs, fromUs),
                fromUs,
                terms.separation().datumMarginFt()))
        .filter(each -> phaseOf(flight).mayHaveLeft() && each.isUnderWay());
  }

  /**
   * Returns the volumes that an amendment must add to a route because the aircraft is in the air,
   * which are none if it is not.
   */
  public List<ExactVolume> additionsTo(Notice flight, FlownRoute next, Terms terms) {
    FlownRoute present = notices.ownAirspace(latestVersionOf(flight)).flown();
    if (present.volumes().isEmpty() || next.volumes().isEmpty() || !phaseOf(flight).mayHaveLeft()) {
      return List.of();
    }
    long nowUs = Micros.fromInstant(context.clock().instant());
    Timing timing = delays.timingOn(flight.entity(), present, terms);
    List<ExactVolume> earlier =
        LongStream.of(timing.earliestUs(), timing.latestUs())
            .distinct()
            .boxed()
            .flatMap(us -> FlightDelay.delayed(present.volumes(), us).stream())
            .toList();
    long delayUs = delays.timingOn(flight.entity(), next, terms).latestUs();
    FlownRoute real = next.shifted(delayUs).orElse(next);
    List<ExactVolume> way =
        changeOf(flight, earlier, nowUs, terms).map(it -> it.additionsTo(real)).orElse(List.of());
    // The way is added twice: at its real times, and at the planned times of the route. The second
    // copy has the right times once the flight has been shifted by its delay.
    return Stream.concat(
            way.stream().filter(each -> delayUs == 0 || each.volume().times().endUs() > nowUs),
            FlightDelay.delayed(way, -delayUs).stream())
        .distinct()
        .toList();
  }

  /**
   * Returns the version that holds a flight's latest change in flight, even if that is not
   * recorded.
   */
  public NoticeRef latestVersionOf(Notice flight) {
    return new NoticeRef(
        flight.entity(),
        Math.max(flight.version(), store.flightChanges().of(flight.entity()).version()));
  }

  public Timing timingOn(EntityId flight, FlownRoute route, Terms terms) {
    return delays.timingOn(flight, route, terms);
  }

  /** Returns this party's recorded flights whose declared time is not over. */
  public List<Notice> recordedNotices() {
    long nowUs = Micros.fromInstant(context.clock().instant());
    return liveNotices(each -> each.endUs() >= nowUs);
  }

  private List<Notice> liveNotices(Predicate<Notice> selected) {
    return context.read(state ->
        state.notices().liveNotices().stream()
            .filter(each ->
                each.party().equals(context.party()) && each.mode() == context.config().mode())
            .filter(selected)
            .toList());
  }

  /**
   * Returns the extents of {@link #recordedNotices}, and of the versions that wait in the outbox.
   */
  public SortedMap<NoticeRef, Extents> extentsByNotice() {
    SortedMap<NoticeRef, Extents> all = new TreeMap<>();
    // The outbox is read before the record, so that a notice cannot be missed in between.
    for (Statement each : context.outbox().waitingStatements()) {
      if (each.header().kind() == Kind.NOTICE.code()
          && Body.decode(Kind.NOTICE, each.content())
              instanceof Decoded.Value<Body>(NoticeBody.Declare waiting)) {
        all.put(new NoticeRef(waiting.entity(), waiting.version()), new Extents(waiting.extents()));
      }
    }
    recordedNotices().forEach(each -> all.put(each.versionRef(), new Extents(each.extents())));
    return all;
  }

  /** Returns the recorded flights that may still be flown; see {@link #including}. */
  List<FlownFlight> recorded(Terms terms) {
    return including(Set.of(), terms).stream()
        .flatMap(each -> unflownPartOf(each).stream())
        .toList();
  }

  /** Returns a flight without the legs that a landing has freed, or empty if none is left. */
  Optional<FlownFlight> unflownPartOf(FlownFlight flight) {
    return LandedLegs.unflownPartOf(
        flight,
        1 + store.aircraftIdentifiers().membersOf(flight.id()).size(),
        traffic.get().flights().strips());
  }

  /**
   * Returns the given versions, and the recorded flights that are not over at their delays. Those
   * whose volumes are lost are omitted. A flight that has not changed is returned as the same
   * instance.
   */
  List<FlownFlight> including(Set<NoticeRef> versions, Terms terms) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    Map<EntityId, MeasuredDelays.Delay> measured = delays.current().byFlight();
    SortedSet<NoticeRef> refs = new TreeSet<>(versions);
    liveNotices(
            each -> {
              MeasuredDelays.Delay delay = measured.get(each.entity());
              return each.endUs()
                      + (delay == null ? 0 : Math.max(0, delay.timing(terms).latestUs()))
                  > nowUs;
            })
        .forEach(each -> refs.add(each.versionRef()));
    // Until a change in flight is recorded, the aircraft may be on either route.
    store
        .flightChanges()
        .all()
        .forEach((entity, changes) ->
            context
                .read(state -> state.notices().findLive(entity))
                .filter(
                    it -> it.mode() == context.config().mode() && it.version() < changes.version())
                .ifPresent(each -> refs.add(latestVersionOf(each))));
    AgreedMinima minima = terms.minima();
    Map<NoticeRef, Prepared> next = new LinkedHashMap<>();
    for (NoticeRef ref : refs) {
      FlightAirspace airspace = notices.ownAirspace(ref);
      if (!airspace.declared().isEmpty()) {
        Timing timing = delays.timingOn(ref.entity(), airspace.flown(), terms);
        var source = new Source(airspace, timing, companyOf(ref.entity(), null), minima);
        Prepared known = prepared.get(ref);
        next.put(
            ref,
            known != null && known.source.equals(source)
                ? known
                : new Prepared(
                    source, new FlownFlight(ref, airspace, timing, source.company, minima)));
      }
    }
    prepared = next;
    return next.values().stream().map(Prepared::flight).toList();
  }

  /**
   * Returns a flight as it would be flown with some airspace, which must not be empty.
   *
   * @param draft the request that is to declare it, or null if its call signs are stored
   */
  public FlownFlight flightOf(
      NoticeRef ref, FlightAirspace airspace, NoticeRequest.@Nullable Declare draft, Terms terms) {
    return new FlownFlight(
        ref,
        draft != null
            ? draft.category()
            : context
                .read(state -> state.notices().findLive(ref.entity()))
                .map(Notice::category)
                .orElse(""),
        airspace,
        delays.timingOn(ref.entity(), airspace.flown(), terms),
        companyOf(ref.entity(), draft),
        terms.minima());
  }

  private FlownFlight.Company companyOf(EntityId flight, NoticeRequest.@Nullable Declare draft) {
    Optional<NoticeRequest.Declare> entered = Optional.ofNullable(draft);
    AircraftIdentifierStore aircraft = store.aircraftIdentifiers();
    return new FlownFlight.Company(
        normalised(
            Stream.concat(
                entered.map(NoticeRequest.Declare::label).or(() -> store.label(flight)).stream(),
                aircraft.findIdentifiers(flight).map(AircraftIdentifiers::callsign).stream())),
        normalised(
            entered
                .map(NoticeRequest.Declare::members)
                .orElseGet(() -> aircraft.membersOf(flight))
                .stream()),
        store.intendedMeetings().partnersOf(flight));
  }

  private static Set<String> normalised(Stream<String> callSigns) {
    return callSigns
        .map(LinkedFlights::normalise)
        .filter(each -> !each.isEmpty())
        .collect(Collectors.toSet());
  }
}
