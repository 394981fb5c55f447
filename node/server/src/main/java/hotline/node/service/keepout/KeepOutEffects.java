package hotline.node.service.keepout;

import hotline.airspace.AgreedMinima;
import hotline.airspace.DeclaredVolume;
import hotline.airspace.Extent;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.api.view.KeepOutViews.AffectedAircraft;
import hotline.api.view.KeepOutViews.AffectedFlight;
import hotline.api.view.KeepOutViews.KeepOutEffect;
import hotline.api.view.NoticeStatus;
import hotline.api.view.traffic.FlightCoverage;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.Body;
import hotline.line.body.NoticeBody;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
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
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
  private static final int CACHED_KEEP_OUTS_MAX = 2_000;

  /** One version of a flight, which is recorded or still waits for the host. */
  private record OwnFlight(NoticeRef notice, NoticeStatus state, List<Extent> extents) {}

  private record CacheKey(List<Volume> volumes, Object termsHash, long localShiftCount) {}

  private final SigningContext context;
  private final PrivateStore store;
  private final LiveTraffic traffic;
  private final Supplier<FlightCoverage> coverage;

  /** For each keep-out, the crossings of the flights that its latest query examined. */
  private final Map<CacheKey, Map<NoticeRef, List<TimeInterval>>> cachedCrossings =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_KEEP_OUTS_MAX));

  public KeepOutEffects(
      SigningContext context,
      PrivateStore store,
      LiveTraffic traffic,
      Supplier<FlightCoverage> coverage) {
    this.context = context;
    this.store = store;
    this.traffic = traffic;
    this.coverage = coverage;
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
    List<OwnFlight> flights = ownFlights();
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
              findFlights(each, flights),
              aircraft.getOrDefault(each.id(), List.of()),
              unseen,
              unchecked));
    }
    return effects;
  }

  private List<OwnFlight> ownFlights() {
    // Read the outbox before the record, so that a notice that is recorded between the two reads is
    // not missed.
    List<Statement> waiting = List.copyOf(context.outbox().waitingStatements());
    Map<NoticeRef, OwnFlight> flights = new LinkedHashMap<>();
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
    return List.copyOf(flights.values());
  }

  private List<AffectedFlight> findFlights(KeepOutObstacle keepOut, List<OwnFlight> flights) {
    Terms terms = context.terms().orElse(null);
    if (terms == null) {
      return List.of();
    }
    AgreedMinima minima = terms.minima();
    List<DeclaredVolume> blocks = keepOut.blocksUnder(minima);
    CacheKey key = new CacheKey(keepOut.volumes(), terms.hash(), store.localShiftCount());
    Map<NoticeRef, List<TimeInterval>> known = cachedCrossings.getOrDefault(key, Map.of());
    Map<NoticeRef, List<TimeInterval>> examined = new HashMap<>();
    Map<EntityId, AffectedFlight> affected = new LinkedHashMap<>();
    for (OwnFlight flight : flights) {
      List<TimeInterval> inPeriod =
          flight.extents().stream()
              .flatMap(each -> each.times().widenedBy(1).common(blocks.getFirst().times()).stream())
              .toList();
      if (inPeriod.isEmpty()) {
        continue;
      }
      Optional<List<TimeInterval>> crossings =
          Optional.ofNullable(known.get(flight.notice()))
              .or(() ->
                  readVolumes(flight).map(each -> FlightCrossings.find(each, blocks, minima)));
      crossings.ifPresent(each -> examined.put(flight.notice(), each));
      // A flight whose volumes cannot be read is not known to be clear.
      toView(flight, crossings.orElse(inPeriod))
          .ifPresent(view -> affected.put(flight.notice().entity(), view));
    }
    cachedCrossings.put(key, examined);
    return affected.values().stream()
        .sorted(Comparator.comparing(AffectedFlight::enters).thenComparing(AffectedFlight::name))
        .toList();
  }

  private Optional<List<ExactVolume>> readVolumes(OwnFlight flight) {
    try {
      return Optional.of(store.ownAirspace(flight.notice()).flown().volumes())
          .filter(volumes -> !volumes.isEmpty());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** Describes the crossings of a flight that still lie ahead, if there are any. */
  private Optional<AffectedFlight> toView(OwnFlight flight, List<TimeInterval> crossings) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    List<TimeInterval> ahead = crossings.stream().filter(each -> each.endUs() > nowUs).toList();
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
