package hotline.safetynet.flight;

import hotline.line.base.EntityId;
import hotline.traffic.watch.Declarations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Checks whether the aircraft of the strips conform to their flights. This class is not
 * thread-safe.
 */
public final class FlightWatch {
  /** The number of flights that are checked: first the active ones, then the nearest in time. */
  private static final int CHECKED_MAX = 1_000;

  /** A further aircraft that fits the identifiers of a flight. */
  private record Copy(EntityId flight, long strip) {}

  private Map<Copy, WatchedNotice> watchedCopies = Map.of();
  private final Map<EntityId, WatchedNotice> watchedNotices = new HashMap<>();
  private final Map<EntityId, WatchedFormation> watchedFormations = new HashMap<>();

  /**
   * Checks the strips at a time on the clock of the tracks, which is UTC once the offset is added.
   * The strips must have been updated with the same plans.
   */
  public MatchedFlights update(
      DeclaredPlans plans,
      Strips strips,
      ConformanceLimits limits,
      Predicate<Strip> isEndangered,
      long nowUs,
      long clockOffsetUs) {
    long utcUs = nowUs + clockOffsetUs;
    List<OwnNotice> all = plans.flights();
    List<OwnNotice> due =
        all.stream()
            .filter(each -> each.isFlyingOrImminent(utcUs))
            .sorted(OwnNotice.byRelevance(utcUs))
            .toList();
    var tracks = new FlightAircraft(due, strips, utcUs);
    long marginFt = plans.terms().map(terms -> terms.separation().datumMarginFt()).orElse(0L);
    var check = new FlightCheckContext(limits, marginFt, nowUs, clockOffsetUs, isEndangered);
    Map<EntityId, ConformanceStatus> statuses = new LinkedHashMap<>();
    Map<EntityId, FormationStatus> formations = new LinkedHashMap<>();
    List<Deviation> deviations = new ArrayList<>();
    List<OwnNotice> checked = due.subList(0, Math.min(due.size(), CHECKED_MAX));
    for (OwnNotice each : checked) {
      EntityId entity = each.notice().entity();
      WatchedNotice leader = watchedNotices.computeIfAbsent(entity, _ -> new WatchedNotice(nowUs));
      ConformanceStatus status = leader.updateConformance(each, tracks.leaderOf(each), check);
      if (each.members().isEmpty()) {
        leader.deviation().ifPresent(deviations::add);
      } else {
        var members = watchedFormations.computeIfAbsent(entity, _ -> new WatchedFormation());
        WatchedFormation.Result result =
            members.update(each, status, leader.deviation(), tracks, check);
        formations.put(entity, result.formation());
        deviations.addAll(result.deviations());
        status = result.conformance();
      }
      statuses.put(entity, status);
    }
    deviations.addAll(checkCopies(checked, tracks, check));
    watchedNotices.keySet().retainAll(statuses.keySet());
    watchedFormations.keySet().retainAll(formations.keySet());
    return new MatchedFlights(
        strips,
        List.copyOf(statuses.values()),
        formations,
        deviations,
        new Declarations(tracks.declaredPaths(due), plans.disclosedPaths()),
        () -> all.stream().map(each -> FlightAircraft.identify(each, strips)).toList(),
        due.size() <= CHECKED_MAX);
  }

  /**
   * Checks the further aircraft that fit a flight's identifiers. One that has never been inside its
   * volumes may be a stranger, and does not deviate.
   */
  private List<Deviation> checkCopies(
      List<OwnNotice> flights, FlightAircraft aircraft, FlightCheckContext check) {
    Map<Copy, WatchedNotice> next = new HashMap<>();
    List<Deviation> deviations = new ArrayList<>();
    for (OwnNotice flight : flights) {
      for (Strips.Followed each : aircraft.copiesOf(flight)) {
        var copy = new Copy(flight.notice().entity(), each.strip().number());
        WatchedNotice watched = watchedCopies.getOrDefault(copy, new WatchedNotice(check.nowUs()));
        next.put(copy, watched);
        var _ =
            watched.updateConformance(
                flight, new FlightAircraft.Match(each.track(), null, 0, each.strip()), check);
        watched.deviation().filter(_ -> watched.hasEntered()).ifPresent(deviations::add);
      }
    }
    watchedCopies = next;
    return deviations;
  }
}
