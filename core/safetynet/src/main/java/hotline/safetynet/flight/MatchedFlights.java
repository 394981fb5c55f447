package hotline.safetynet.flight;

import hotline.line.base.EntityId;
import hotline.line.body.NoticeState;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Declarations;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * This party's flights and their aircraft, at one update.
 *
 * @param statuses the conformance of each current or imminent flight, with the active ones first
 * @param formations those of the flights that have several aircraft
 * @param deviations the comparison of each aircraft with each of its current flights
 * @param identified computes the tracks of every live flight, on the caller's thread
 * @param isComplete false if there were too many flights to check
 */
public record MatchedFlights(
    Strips strips,
    List<ConformanceStatus> statuses,
    Map<EntityId, FormationStatus> formations,
    List<Deviation> deviations,
    Declarations declarations,
    Supplier<List<IdentifiedFlight>> identified,
    boolean isComplete) {
  public static final MatchedFlights NONE =
      new MatchedFlights(
          Strips.NONE, List.of(), Map.of(), List.of(), Declarations.NONE, List::of, true);

  /** Returns these results with newer strips, which a failed comparison must not hold back. */
  public MatchedFlights withStrips(Strips next) {
    return new MatchedFlights(
        next, statuses, formations, deviations, declarations, identified, isComplete);
  }

  /** Returns the tracks of all of this party's aircraft. */
  public Set<String> trackIds() {
    return strips.trackIds();
  }

  /** Returns the worst deviation of each strip. Its active flights count, if it has any. */
  public Map<Long, Deviation> deviationsByStrip() {
    Comparator<Deviation> order =
        Comparator.comparing(
                (Deviation each) -> each.status().notice().state() != NoticeState.ACCEPTED)
            .thenComparing(Deviation::verdict);
    return deviations.stream()
        .collect(Collectors.toMap(Deviation::strip, each -> each, BinaryOperator.maxBy(order)));
  }

  /** Returns whether a track may be an aircraft of an active flight. */
  public boolean fliesActiveFlight(String trackId) {
    Set<String> flights =
        strips.claims().entrySet().stream()
            .filter(each -> each.getValue().trackIds().contains(trackId))
            .flatMap(each -> Stream.ofNullable(each.getKey().flight()))
            .collect(Collectors.toSet());
    return statuses.stream()
        .map(ConformanceStatus::notice)
        .anyMatch(
            each -> each.state() != NoticeState.ACCEPTED && flights.contains(each.entity().hex()));
  }

  /** Returns the further aircraft of a flight. */
  public List<FormationStatus.Member> membersOf(ConformanceStatus flight) {
    FormationStatus formation = formations.get(flight.notice().entity());
    return formation == null ? List.of() : formation.members();
  }

  /** Returns the tracks of a flight's leader and members, by ID. An ambiguous match has none. */
  public Map<String, Track> tracksOf(ConformanceStatus flight) {
    return Stream.concat(
            Stream.ofNullable(flight.track()),
            membersOf(flight).stream().flatMap(each -> Stream.ofNullable(each.track())))
        .collect(Collectors.toMap(Track::id, each -> each, (first, _) -> first));
  }

  /** Returns the track IDs of each flight that has several aircraft, even after its end. */
  public List<Set<String>> formationTrackIds() {
    return Stream.concat(
            statuses.stream()
                .filter(each -> !membersOf(each).isEmpty())
                .map(each -> tracksOf(each).keySet()),
            strips.endedFormations().stream())
        .toList();
  }
}
