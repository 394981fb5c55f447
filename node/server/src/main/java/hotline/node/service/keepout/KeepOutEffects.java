package hotline.node.service.keepout;

import hotline.airspace.Extent;
import hotline.airspace.TimeInterval;
import hotline.api.view.KeepOutViews.AffectedAircraft;
import hotline.api.view.KeepOutViews.AffectedFlight;
import hotline.api.view.KeepOutViews.KeepOutEffect;
import hotline.api.view.NoticeStatus;
import hotline.api.view.traffic.FlightCoverage;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.Body;
import hotline.line.body.NoticeBody;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.SigningContext;
import hotline.node.watch.feed.LiveTraffic;
import hotline.node.watch.keepout.KeepOutObstacle;
import hotline.record.statement.Statement;
import hotline.safetynet.area.AreaCheck;
import hotline.safetynet.picture.TermsMinima;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.area.AreaWarning;
import hotline.traffic.area.Intrusion;
import hotline.traffic.track.Track;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Determines which of this party's flights and aircraft a keep-out affects. It reads only this
 * node's own data, so it needs neither the host nor the sender. This class is thread-safe.
 */
public final class KeepOutEffects {
  private static final Comparator<AffectedFlight> SOONEST_FIRST =
      Comparator.comparing(AffectedFlight::enters)
          .thenComparing(AffectedFlight::name)
          .thenComparing(AffectedFlight::entity);

  /** One version of a flight, which is recorded or still waits for the host. */
  private record OwnFlight(NoticeRef notice, NoticeStatus state, List<Extent> extents) {}

  private final SigningContext context;
  private final PrivateStore store;
  private final LiveTraffic traffic;
  private final Supplier<FlightCoverage> coverage;
  private final CachedCrossings crossings;

  public KeepOutEffects(
      SigningContext context,
      PrivateStore store,
      LiveTraffic traffic,
      Supplier<FlightCoverage> coverage) {
    this.context = context;
    this.store = store;
    this.traffic = traffic;
    this.coverage = coverage;
    crossings = new CachedCrossings(store);
  }

  /**
   * Returns the effect of each keep-out, by its id.
   *
   * @param allAircraft whether to list every aircraft of the feeds, and not only this party's
   * @param unchecked the names of this party's flights that the record does not contain yet
   */
  Map<String, KeepOutEffect> of(
      List<KeepOutObstacle> keepOuts, boolean allAircraft, List<String> unchecked) {
    if (keepOuts.isEmpty()) {
      return Map.of();
    }
    Map<String, List<AffectedFlight>> flights = findFlights(keepOuts);
    List<String> unseen =
        coverage.get().unseenFlights().stream()
            .filter(FlightCoverage.ExpectedFlight::own)
            .map(FlightCoverage.ExpectedFlight::name)
            .toList();
    Map<String, List<AffectedAircraft>> aircraft = findAircraft(keepOuts, allAircraft);
    Map<String, KeepOutEffect> effects = new HashMap<>();
    for (KeepOutObstacle each : keepOuts) {
      effects.put(
          each.id(),
          new KeepOutEffect(
              flights.getOrDefault(each.id(), List.of()),
              aircraft.getOrDefault(each.id(), List.of()),
              unseen,
              unchecked));
    }
    return effects;
  }

  private Map<NoticeRef, OwnFlight> ownFlights() {
    // Read the outbox before the record, so that a notice that is recorded between the two reads is
    // not missed.
    List<Statement> waiting = List.copyOf(context.outbox().waitingStatements());
    Map<NoticeRef, OwnFlight> flights = new HashMap<>();
    Map<EntityId, NoticeStatus> states = new HashMap<>();
    for (Notice each :
        context.read(state ->
            state.notices().liveNotices().stream()
                .filter(notice -> notice.party().equals(context.party()))
                .filter(notice -> notice.mode() == context.config().mode())
                .toList())) {
      NoticeStatus state = NoticeStatus.valueOf(each.state().name());
      states.put(each.entity(), state);
      flights.put(each.versionRef(), new OwnFlight(each.versionRef(), state, each.extents()));
    }
    for (Statement each : waiting) {
      Body.of(each, NoticeBody.Declare.class)
          .ifPresent(body -> {
            NoticeRef notice = new NoticeRef(body.entity(), body.version());
            NoticeStatus state = states.getOrDefault(body.entity(), NoticeStatus.ACCEPTED);
            flights.putIfAbsent(notice, new OwnFlight(notice, state, body.extents()));
          });
    }
    return flights;
  }

  private Map<String, List<AffectedFlight>> findFlights(List<KeepOutObstacle> keepOuts) {
    Terms terms = context.terms().orElse(null);
    if (terms == null) {
      return Map.of();
    }
    Map<NoticeRef, OwnFlight> flights = ownFlights();
    Map<NoticeRef, List<Extent>> extents = new HashMap<>();
    flights.forEach((notice, flight) -> extents.put(notice, flight.extents()));
    CachedCrossings.Query query = crossings.query(extents, terms);
    Map<String, List<AffectedFlight>> found = new HashMap<>();
    for (KeepOutObstacle keepOut : keepOuts) {
      // If several versions of a flight cross the keep-out, the latest describes it.
      Map<EntityId, AffectedFlight> affected = new HashMap<>();
      query.crossingsOf(keepOut).entrySet().stream()
          .sorted(Comparator.comparingLong(each -> each.getKey().version()))
          .forEachOrdered(each ->
              toView(Objects.requireNonNull(flights.get(each.getKey())), each.getValue())
                  .ifPresent(view -> affected.put(each.getKey().entity(), view)));
      found.put(keepOut.id(), affected.values().stream().sorted(SOONEST_FIRST).toList());
    }
    return found;
  }

  /** Describes the crossings of a flight that still lie ahead, if there are any. */
  private Optional<AffectedFlight> toView(OwnFlight flight, List<TimeInterval> times) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    List<TimeInterval> ahead = times.stream().filter(each -> each.endUs() > nowUs).toList();
    if (ahead.isEmpty()) {
      return Optional.empty();
    }
    EntityId entity = flight.notice().entity();
    return Optional.of(
        new AffectedFlight(
            entity.hex(),
            store
                .label(entity)
                .filter(label -> !label.isBlank())
                .orElseGet(() -> NoticeText.shortReference(entity)),
            flight.state(),
            earliestStart(flight.extents().stream().map(Extent::times).toList()),
            earliestStart(ahead),
            Micros.toInstant(ahead.stream().mapToLong(TimeInterval::endUs).max().orElseThrow())));
  }

  private static Instant earliestStart(List<TimeInterval> times) {
    return Micros.toInstant(times.stream().mapToLong(TimeInterval::startUs).min().orElseThrow());
  }

  private Map<String, List<AffectedAircraft>> findAircraft(
      List<KeepOutObstacle> keepOuts, boolean allAircraft) {
    TrafficPicture picture = traffic.picture();
    List<AreaWarning> warnings =
        AreaCheck.preview(
            picture,
            keepOuts.stream().map(each -> each.toArea(allAircraft)).toList(),
            TermsMinima.datumMarginFt(context.terms()));
    Map<String, Track> tracks =
        picture.find(
            warnings.stream().flatMap(each -> each.intrusions().stream()).map(Intrusion::track));
    Map<String, List<AffectedAircraft>> found = new HashMap<>();
    for (AreaWarning warning : warnings) {
      List<AffectedAircraft> listed = new ArrayList<>();
      for (var each : warning.intrusions()) {
        Track track = tracks.get(each.track());
        listed.add(
            new AffectedAircraft(
                each.track(),
                Objects.requireNonNullElse(track == null ? null : track.callsign(), each.track()),
                picture.isOwn(each.track()),
                each.inside(),
                Micros.toInstant(each.entryUs() + picture.clockOffsetUs())));
      }
      found.put(warning.area(), listed);
    }
    return found;
  }
}
