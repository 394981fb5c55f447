package hotline.safetynet.flight;

import hotline.line.base.EntityId;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Declarations;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * This party's flights and their aircraft, at one update.
 *
 * @param statuses the conformance of each current or imminent flight, with the active ones first
 * @param formations those of the flights that have several aircraft
 * @param trackIds the tracks of all of this party's aircraft
 * @param identified computes the tracks of every live flight, on the caller's thread
 * @param isComplete false if there were too many flights to check
 */
public record MatchedFlights(
    List<ConformanceStatus> statuses,
    Map<EntityId, FormationStatus> formations,
    Set<String> trackIds,
    Declarations declarations,
    Supplier<List<IdentifiedFlight>> identified,
    boolean isComplete) {
  public static final MatchedFlights NONE =
      new MatchedFlights(List.of(), Map.of(), Set.of(), Declarations.NONE, List::of, true);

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

  /** Returns the track IDs of each flight that has several aircraft. */
  public List<Set<String>> formationTrackIds() {
    return statuses.stream()
        .filter(each -> !membersOf(each).isEmpty())
        .map(each -> tracksOf(each).keySet())
        .toList();
  }
}
