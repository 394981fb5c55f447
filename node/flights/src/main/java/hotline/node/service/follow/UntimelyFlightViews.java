package hotline.node.service.follow;

import hotline.airspace.Extent;
import hotline.api.query.FlightAttentionApi.OutOfTimeFlight;
import hotline.api.view.traffic.FlightCoverage;
import hotline.flight.CentreLines;
import hotline.flight.life.FlightPhase;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ViewContext;
import hotline.node.service.flown.FlownFlights;
import hotline.node.service.notice.UndeclaredFlights;
import hotline.node.service.notice.UntimelyFlight;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Lists this party's {@linkplain UntimelyFlight untimely flights}, and those of other parties that
 * are near one of its flights. This class is thread-safe.
 */
final class UntimelyFlightViews {
  /**
   * The number of each party's flights that are examined, the most recent first. One whose airspace
   * is still held is always examined.
   */
  private static final int FLIGHTS_PER_PARTY_MAX = 500;

  private static final int CACHED_SURROUNDINGS_MAX = 5_000;
  private static final int NEARBY_NAMED_MAX = 5;
  private static final long SOON_US = Duration.ofMinutes(15).toNanos() / 1_000;

  private record SurroundingsKey(NoticeRef notice, boolean early, long termsNumber) {}

  private final ViewContext context;
  private final PrivateStore store;
  private final FlownFlights flown;
  private final Supplier<FlightCoverage> coverage;
  private final Map<SurroundingsKey, List<Extent>> cachedSurroundings =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_SURROUNDINGS_MAX));

  UntimelyFlightViews(
      ViewContext context,
      PrivateStore store,
      FlownFlights flown,
      Supplier<FlightCoverage> coverage) {
    this.flown = flown;
    this.coverage = coverage;
    this.context = context;
    this.store = store;
  }

  List<OutOfTimeFlight> list() {
    Terms terms = context.terms().orElse(null);
    if (terms == null) {
      return List.of();
    }
    long nowUs = Micros.fromInstant(context.view().instant());
    Map<String, Integer> countByParty = new HashMap<>();
    List<UntimelyFlight> flights = new ArrayList<>(UntimelyFlight.findAll(context));
    flights.sort(Comparator.comparingLong(each -> -each.heldAirspace().times().startUs()));
    List<OutOfTimeFlight> views = new ArrayList<>();
    for (UntimelyFlight flight : flights) {
      // A flight that is reported as deviating is listed as such.
      if (flight.notice().state() == NoticeState.ACTIVATED
          && (countByParty.merge(flight.notice().party(), 1, Integer::sum) <= FLIGHTS_PER_PARTY_MAX
              || flight.isHeldAt(nowUs))) {
        List<Notice> nearby = findNearby(flight, terms, nowUs, nowUs + UntimelyFlight.HOLD_US);
        if (isOwn(flight.notice()) || !nearby.isEmpty()) {
          views.add(toView(flight, nearby, terms, nowUs));
        }
      }
    }
    return views;
  }

  private boolean isOwn(Notice notice) {
    return notice.party().equals(context.party());
  }

  /** Returns the flights of the opposite side that come near an untimely flight's airspace. */
  private List<Notice> findNearby(UntimelyFlight flight, Terms terms, long fromUs, long toUs) {
    Notice notice = flight.notice();
    List<Extent> surroundings =
        cachedSurroundings.computeIfAbsent(
            new SurroundingsKey(notice.versionRef(), flight.early(), terms.number()),
            _ -> flight.surroundings(terms).list());
    return context
        .read(state ->
            state
                .notices()
                .findOverlapping(
                    notice.party(),
                    notice.mode(),
                    UntimelyFlight.during(surroundings, fromUs, toUs).list(),
                    terms.separation().datumMarginFt()))
        .stream()
        .filter(each -> isOwn(notice) || isOwn(each))
        .toList();
  }

  private OutOfTimeFlight toView(
      UntimelyFlight flight, List<Notice> nearby, Terms terms, long nowUs) {
    Notice notice = flight.notice();
    boolean isHeld = flight.isHeldAt(nowUs);
    return new OutOfTimeFlight(
        notice.entity().hex(),
        nameOf(notice),
        notice.party(),
        isOwn(notice),
        Math.toIntExact(notice.version()),
        flight.early(),
        Micros.toInstant(flight.early() ? notice.startUs() : notice.endUs()),
        isHeld ? Micros.toInstant(flight.heldAirspace().times().endUs()) : null,
        nearby.stream().limit(NEARBY_NAMED_MAX).map(this::nameOf).toList(),
        isHeld
            && !findNearby(flight, terms, nowUs, nowUs + SOON_US).isEmpty()
            && (flight.early() || mayLingerUnnoticed(notice)));
  }

  private boolean mayLingerUnnoticed(Notice overdue) {
    return !(flown.phaseOf(overdue) instanceof FlightPhase.Landed)
        && !isKnownToFollowPath(overdue)
        && !isWatchedBroadFlight(overdue);
  }

  private String nameOf(Notice notice) {
    return isOwn(notice)
        ? UndeclaredFlights.displayName(store, notice.entity())
        : NoticeText.shortReference(notice.entity());
  }

  /** An overdue aircraft may well linger in an area, but has usually flown on from a leg. */
  private boolean isKnownToFollowPath(Notice notice) {
    try {
      Collection<ExactVolume> volumes =
          isOwn(notice)
              ? store.ownAirspace(notice.versionRef()).flown().volumes()
              : store.exchanges().disclosedVolumes(notice.versionRef()).values();
      return new CentreLines(volumes).areOnlyLegs();
    } catch (IOException unreadable) {
      return false;
    }
  }

  /**
   * A broad flight is not ended before its time, and sounds anyway if its aircraft is seen to
   * linger.
   */
  private boolean isWatchedBroadFlight(Notice notice) {
    try {
      return isOwn(notice)
          && store.ownAirspace(notice.versionRef()).isBroad()
          && coverage.get().flights().stream()
              .anyMatch(each ->
                  each.entity().equals(notice.entity().hex())
                      && each.sighting() == FlightCoverage.FlightSighting.SEEN);
    } catch (IOException unreadable) {
      return false;
    }
  }
}
