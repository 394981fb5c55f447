package hotline.safetynet.picture;

import hotline.line.body.NoticeState;
import hotline.safetynet.flight.ConformanceStatus;
import hotline.safetynet.flight.MatchedFlights;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.flight.Strips;
import hotline.traffic.report.AircraftStatus.Emergency;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.IndexedTracks;
import hotline.traffic.track.Track;
import hotline.traffic.watch.AircraftState;
import hotline.traffic.watch.Formations;
import hotline.traffic.watch.Scene;
import hotline.traffic.watch.Situation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Everything that this node's own feeds show at one update. All checks read this one value, which
 * is never modified.
 *
 * @param nowUs the time on the clock of the tracks, which never steps; 0 before the first update
 * @param clockOffsetUs what must be added to a time on that clock to obtain UTC
 * @param situations the conflicts between the tracks, with their times on that clock
 * @param formations the aircraft that fly together, including those that were just not reported
 */
public record TrafficPicture(
    long nowUs,
    long clockOffsetUs,
    List<Track> tracks,
    Scene scene,
    List<Situation> situations,
    Formations formations,
    MatchedFlights flights,
    FeedOutages outages,
    Totals totals) {
  public static final TrafficPicture EMPTY =
      new TrafficPicture(
          0,
          0,
          List.of(),
          Scene.EMPTY,
          List.of(),
          Formations.NONE,
          MatchedFlights.NONE,
          FeedOutages.NONE,
          new Totals(0, 0, 0, true));

  /**
   * How much of the traffic is covered.
   *
   * @param watched the number of tracks with enough data for a prediction
   * @param evicted the number of silent tracks that were evicted to make room
   * @param dropped the number of reports of new aircraft that were dropped for lack of room
   * @param isComplete whether every pair was checked
   */
  public record Totals(int watched, long evicted, long dropped, boolean isComplete) {}

  /** Returns the time of the update, in µs since 1970 UTC. */
  public long utcUs() {
    return nowUs + clockOffsetUs;
  }

  public boolean isOwn(String trackId) {
    return flights.trackIds().contains(trackId);
  }

  /** Returns those of the given tracks that exist, by ID. */
  public Map<String, Track> find(Stream<String> ids) {
    var indexed = IndexedTracks.of(tracks);
    Map<String, Track> found = new HashMap<>();
    ids.map(indexed::find).filter(Objects::nonNull).forEach(each -> found.put(each.id(), each));
    return found;
  }

  /** Returns the states that count as a sighting, because their positions are not doubtful. */
  public List<AircraftState> trustedStates() {
    return scene.states().stream().filter(each -> !scene.isDoubtful(each.id())).toList();
  }

  /** Returns whether the leader of a flight is checked at a trusted position. */
  public boolean sees(ConformanceStatus flight) {
    return flight.track() != null && scene.isReliablyChecked(flight.track().id());
  }

  /**
   * Returns this party's aircraft that report an emergency, or did so when they were last heard.
   */
  public List<Track> ownEmergencies() {
    return IndexedTracks.of(tracks).assessed().stream()
        .filter(each -> each.assessment().emergency() != Emergency.NONE && isOwn(each.id()))
        .toList();
  }

  /**
   * Returns our aircraft that may be flying, and are not checked at a trusted position. A member of
   * an active flight that has never appeared counts too.
   */
  public Stream<Strip> unseenAircraft() {
    Set<String> active =
        flights.statuses().stream()
            .filter(each -> each.notice().state() != NoticeState.ACCEPTED)
            .map(each -> each.notice().entity().hex())
            .collect(Collectors.toSet());
    return flights.strips().all().stream()
        .filter(each -> each.track() == null || !scene.isReliablyChecked(each.track().id()))
        .map(Strips.Followed::strip)
        .filter(each ->
            each.state().mayBeFlying()
                || (each.seen() == null
                    && each.roles().stream()
                        .anyMatch(role -> role.name() != null && active.contains(role.flight()))));
  }
}
