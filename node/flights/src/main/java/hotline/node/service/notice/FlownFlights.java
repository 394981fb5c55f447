package hotline.node.service.notice;

import hotline.airspace.AgreedMinima;
import hotline.flight.FlightDelay;
import hotline.flight.FlownFlight;
import hotline.flight.FlownRoute;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ViewContext;
import hotline.safetynet.flight.AircraftIdentifiers;
import hotline.safetynet.picture.TrafficPicture;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives this party's live flights as they are really flown: each route with its local shift, and at
 * the delay that the node has measured. It sends nothing. This class is thread-safe.
 */
public final class FlownFlights {
  /** Everything from which a {@link FlownFlight} is computed. */
  private record Source(
      FlownRoute route, long delayUs, FlownFlight.Company company, AgreedMinima minima) {}

  private record Prepared(Source source, FlownFlight flight) {}

  private final ViewContext context;
  private final PrivateStore store;
  private final NoticeService notices;
  private final MeasuredDelays delays;
  private volatile Map<EntityId, Prepared> prepared = Map.of();

  public FlownFlights(
      ViewContext context,
      PrivateStore store,
      NoticeService notices,
      Supplier<TrafficPicture> traffic) {
    this.context = context;
    this.store = store;
    this.notices = notices;
    delays = new MeasuredDelays(context, store, notices, traffic);
  }

  MeasuredDelays.Snapshot measurements() {
    return delays.current();
  }

  /**
   * Returns the delay of each flight whose aircraft is later or earlier than its volumes allow. It
   * counts from the stored route, which includes any local shift.
   */
  public Map<NoticeRef, Long> delaysUs() {
    Map<NoticeRef, Long> delaysUs = new HashMap<>();
    context
        .terms()
        .ifPresent(terms -> {
          for (MeasuredDelays.Delay each : delays.current().byFlight().values()) {
            long us = FlightDelay.appliedUs(each.route(), each.us(), terms.separation());
            if (us != 0) {
              delaysUs.put(each.flight().versionRef(), us);
            }
          }
        });
    return delaysUs;
  }

  /** Returns the delay that a flight would have if it were amended to another route. */
  public long delayUsOn(EntityId flight, FlownRoute route, Terms terms) {
    return Optional.ofNullable(delays.current().byFlight().get(flight))
        .flatMap(delay -> FlightDelay.carriedOver(delay.progress(), delay.route(), route))
        .map(progress -> FlightDelay.appliedUs(route, progress.delayUs(), terms.separation()))
        .orElse(0L);
  }

  /**
   * Returns the recorded flights that have not ended at their delays, apart from those whose
   * volumes are lost. A flight that has not changed is returned as the same instance.
   */
  public List<FlownFlight> all(Terms terms) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    Map<NoticeRef, Long> delaysUs = delaysUs();
    List<Notice> live =
        context.read(state ->
            state.notices().liveNotices().stream()
                .filter(each ->
                    each.party().equals(context.party()) && each.mode() == context.config().mode())
                .filter(each -> each.endUs() + delaysUs.getOrDefault(each.versionRef(), 0L) > nowUs)
                .toList());
    AgreedMinima minima = terms.minima();
    Map<EntityId, Prepared> next = new HashMap<>();
    for (Notice each : live) {
      FlownRoute route = notices.ownAirspace(each.versionRef()).flown();
      if (!route.volumes().isEmpty()) {
        long delayUs = delaysUs.getOrDefault(each.versionRef(), 0L);
        var source = new Source(route, delayUs, companyOf(each.entity()), minima);
        next.put(each.entity(), prepare(each.entity(), source));
      }
    }
    prepared = next;
    return live.stream()
        .flatMap(each -> Stream.ofNullable(next.get(each.entity())))
        .map(Prepared::flight)
        .toList();
  }

  /**
   * Returns the flights whose aircraft are ahead of schedule. Unlike in {@link #all}, their routes
   * are not shifted to the measured time.
   */
  public List<FlownFlight> earlyAsDeclared(Terms terms) {
    return delays.current().byFlight().values().stream()
        .filter(each -> FlightDelay.appliedUs(each.route(), each.us(), terms.separation()) < 0)
        .map(each -> along(each.flight().entity(), each.route().volumes(), terms))
        .toList();
  }

  private Prepared prepare(EntityId flight, Source source) {
    Prepared known = prepared.get(flight);
    if (known != null && known.source.equals(source)) {
      return known;
    }
    List<ExactVolume> delayed = FlightDelay.delayed(source.route.volumes(), source.delayUs);
    return new Prepared(source, new FlownFlight(flight, delayed, source.company, source.minima));
  }

  /**
   * Returns a flight as it would be flown along at least one volume. Pass {@link #all} to its
   * {@link FlownFlight#meetingsWith} to find the flights that it would meet.
   */
  public FlownFlight along(EntityId flight, List<ExactVolume> route, Terms terms) {
    return new FlownFlight(flight, route, companyOf(flight), terms.minima());
  }

  private FlownFlight.Company companyOf(EntityId flight) {
    Optional<String> callSign =
        store.aircraftIdentifiers().findIdentifiers(flight).map(AircraftIdentifiers::callsign);
    return new FlownFlight.Company(
        Stream.concat(
                Stream.concat(store.label(flight).stream(), callSign.stream()),
                store.aircraftIdentifiers().membersOf(flight).stream())
            .map(LinkedFlights::normalise)
            .filter(each -> !each.isEmpty())
            .collect(Collectors.toSet()),
        store.intendedMeetings().partnersOf(flight));
  }
}
