package hotline.node.service.notice;

import hotline.airspace.Position;
import hotline.api.query.FlightAttentionApi.LateFlight;
import hotline.api.view.FlightViews;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.line.LineState;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ViewContext;
import hotline.safetynet.flight.ConformanceStatus;
import hotline.safetynet.flight.PlanAdherence;
import hotline.safetynet.flight.Strips;
import hotline.safetynet.picture.TrafficPicture;
import hotline.text.Sentence;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Lists this party's flights that are flown at another time than declared, and checks each at the
 * time that it flies. It sends nothing. This class is thread-safe.
 */
public final class LateFlights {
  private static final int LISTED_MAX = 100;
  private static final int CONFLICTS_NAMED_MAX = 5;

  /** The list is computed at most this often, unless the record changes. */
  private static final long REFRESH_US = 5_000_000;

  /** How long a delay is kept while its aircraft is seen off the path, as it is in a turn. */
  private static final long KEPT_US = 180_000_000;

  /** The states in which an aircraft is airborne at a trusted position. */
  private static final Set<PlanAdherence> COMPARED =
      EnumSet.of(
          PlanAdherence.NOT_ACTIVE,
          PlanAdherence.INSIDE,
          PlanAdherence.LEAVING,
          PlanAdherence.OUTSIDE);

  private record Delay(NoticeRef flight, long us, boolean isSeen, long foundUs) {}

  /**
   * The offers at one time.
   *
   * @param delaysByTrack the delays that tracks have shown
   * @param warnings the conflicts and keep-outs that each offer has named since it appeared
   */
  private record Result(
      long atUs,
      long entryCount,
      Map<String, Delay> delaysByTrack,
      Map<NoticeRef, Set<Object>> warnings,
      List<LateFlight> flights) {}

  private final ViewContext context;
  private final PrivateStore store;
  private final NoticeService notices;
  private final PlanningService planning;
  private final Supplier<TrafficPicture> traffic;
  private volatile Result last = new Result(0, -1, Map.of(), Map.of(), List.of());

  public LateFlights(
      ViewContext context,
      PrivateStore store,
      NoticeService notices,
      PlanningService planning,
      Supplier<TrafficPicture> traffic) {
    this.context = context;
    this.store = store;
    this.notices = notices;
    this.planning = planning;
    this.traffic = traffic;
  }

  List<LateFlight> list() {
    long nowUs = Micros.fromInstant(context.clock().instant());
    long entryCount = context.read(LineState::appliedEntryCount);
    Result known = last;
    if (known.entryCount != entryCount || Math.abs(nowUs - known.atUs) >= REFRESH_US) {
      known = context.terms().map(terms -> find(terms, nowUs, entryCount)).orElse(known);
      last = known;
    }
    return known.flights;
  }

  private Result find(Terms terms, long nowUs, long entryCount) {
    TrafficPicture picture = traffic.get();
    Map<String, Delay> byTrack = findByTrack(picture, terms, nowUs);
    List<Delay> delays = new ArrayList<>(byTrack.values());
    Set<EntityId> seen =
        picture.flights().strips().all().stream()
            .map(Strips.Followed::strip)
            .filter(each -> each.seen() != null)
            .flatMap(picture.flights().strips()::flightsOf)
            .map(each -> new EntityId(HexFormat.of().parseHex(each)))
            .collect(Collectors.toCollection(HashSet::new));
    delays.forEach(each -> seen.add(each.flight.entity()));
    context
        .read(state ->
            state.notices().liveNotices().stream()
                .filter(each -> isOwn(each) && each.state() == NoticeState.ACTIVATED)
                .toList())
        .stream()
        .filter(each -> !seen.contains(each.entity()))
        .forEach(each -> fromActivation(each, nowUs).ifPresent(delays::add));
    Map<NoticeRef, Set<Object>> warnings = new HashMap<>();
    List<LateFlight> offers =
        delays.stream()
            .sorted(Comparator.comparing(Delay::flight))
            .flatMap(each -> toOffer(each, terms, nowUs, warnings).stream())
            .limit(LISTED_MAX)
            .toList();
    byTrack.values().removeIf(each -> !warnings.containsKey(each.flight));
    return new Result(nowUs, entryCount, byTrack, warnings, offers);
  }

  /**
   * Returns the delay of each aircraft. One that fits several flights is flying the one that is
   * nearest in time. An aircraft whose track is lost or doubtful keeps its last delay.
   */
  private Map<String, Delay> findByTrack(TrafficPicture picture, Terms terms, long nowUs) {
    Map<String, Delay> byTrack = new HashMap<>();
    Set<String> compared = new HashSet<>();
    for (ConformanceStatus status : picture.flights().statuses()) {
      Track track = status.track();
      if (track != null && COMPARED.contains(status.state())) {
        compared.add(track.mainId());
        measure(status.notice(), track, picture, terms, nowUs)
            .ifPresent(delay ->
                byTrack.merge(
                    track.mainId(),
                    delay,
                    BinaryOperator.minBy(Comparator.comparingLong(each -> Math.abs(each.us)))));
      }
    }
    last.delaysByTrack.forEach((track, delay) -> {
      if ((!compared.contains(track) || Math.abs(nowUs - delay.foundUs) < KEPT_US)
          && byTrack.values().stream().noneMatch(each -> each.flight.equals(delay.flight))) {
        byTrack.putIfAbsent(track, delay);
      }
    });
    return byTrack;
  }

  private boolean isOwn(Notice notice) {
    return notice.party().equals(context.party()) && notice.mode() == context.config().mode();
  }

  private Optional<Delay> measure(
      Notice flight, Track track, TrafficPicture picture, Terms terms, long nowUs) {
    Place place = track.place();
    Integer direction = track.trackMillidegrees();
    if (place == null || direction == null || !isOwn(flight)) {
      return Optional.empty();
    }
    return FlightDelay.measure(
            notices.ownAirspace(flight.versionRef()).flown().volumes(),
            new Position(place.latNanodegrees(), place.lngNanodegrees()),
            direction,
            track.placeUs() + picture.clockOffsetUs(),
            terms.separation())
        .stream()
        .mapToObj(us -> new Delay(flight.versionRef(), us, true, nowUs))
        .findAny();
  }

  /**
   * Takes the activation of an unseen flight for its take-off. That does not hold for a flight that
   * was declared after its departure, or that has been amended since the activation.
   */
  private Optional<Delay> fromActivation(Notice flight, long nowUs) {
    if (flight.index() > flight.stateIndex() || nowUs > flight.endUs() + FlightDelay.DELAY_MAX_US) {
      return Optional.empty();
    }
    return FlightDelay.departureUs(notices.ownAirspace(flight.versionRef())).stream()
        .filter(departureUs -> flight.saidUs() < departureUs)
        .map(departureUs -> UntimelyFlight.activatedUs(flight, context) - departureUs)
        .filter(us -> us > 0)
        .mapToObj(us -> new Delay(flight.versionRef(), us, false, nowUs))
        .findAny();
  }

  /** Checks the part of a shifted flight that has yet to be flown, and notes its warnings. */
  private Optional<LateFlight> toOffer(
      Delay delay, Terms terms, long nowUs, Map<NoticeRef, Set<Object>> warnings) {
    FlightAirspace airspace = notices.ownAirspace(delay.flight);
    long shiftUs = FlightDelay.shiftUs(airspace, delay.us, nowUs, terms.separation());
    Notice flight =
        context
            .read(state -> state.notices().findLive(delay.flight.entity()))
            .filter(each -> shiftUs != 0 && each.versionRef().equals(delay.flight))
            .orElse(null);
    FlightAirspace retimed = flight == null ? null : airspace.retimed(shiftUs).orElse(null);
    if (flight == null || retimed == null) {
      return Optional.empty();
    }
    List<ExactVolume> ahead =
        retimed.flown().volumes().stream()
            .filter(each -> each.volume().times().endUs() > nowUs)
            .toList();
    if (ahead.isEmpty()) {
      return Optional.empty();
    }
    List<String> conflicts =
        planning
            .previewAmendment(
                flight, retimed.isBroad() ? retimed : FlightAirspace.exact(ahead), terms)
            .conflicts()
            .stream()
            .map(FlightViews.Conflict::otherReference)
            .toList();
    List<Sentence> keepOuts =
        planning.keepOutWarnings(ahead, terms).stream()
            .filter(
                Predicate.not(
                    planning.keepOutWarnings(airspace.flown().volumes(), terms)::contains))
            .toList();
    Set<Object> named = new HashSet<>(last.warnings.getOrDefault(delay.flight, Set.of()));
    named.addAll(conflicts);
    named.addAll(keepOuts);
    warnings.put(delay.flight, named);
    return Optional.of(
        new LateFlight(
            flight.entity().hex(),
            UndeclaredFlights.displayName(store, flight.entity()),
            Math.toIntExact(flight.version()),
            TimeUnit.MICROSECONDS.toSeconds(shiftUs),
            delay.isSeen,
            airspace.isBroad(),
            conflicts.stream().limit(CONFLICTS_NAMED_MAX).toList(),
            keepOuts,
            named.size(),
            followersOf(flight)));
  }

  /** Returns the references of the linked flights from which a shift would tear a flight. */
  private List<String> followersOf(Notice flight) {
    Map<NoticeRef, Extents> own =
        context.read(state ->
            state.notices().liveNotices().stream()
                .filter(this::isOwn)
                .filter(each -> each.startUs() >= flight.startUs() || each.endUs() > flight.endUs())
                .collect(
                    Collectors.toMap(Notice::versionRef, each -> new Extents(each.extents()))));
    return LinkedFlights.among(own, each -> store.label(each.entity())).stream()
        .filter(group -> group.contains(flight.versionRef()))
        .flatMap(List::stream)
        .filter(each -> !each.equals(flight.versionRef()))
        .map(each -> NoticeText.shortReference(each.entity()))
        .limit(LISTED_MAX)
        .toList();
  }
}
