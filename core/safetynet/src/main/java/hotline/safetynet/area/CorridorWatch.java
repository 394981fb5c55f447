package hotline.safetynet.area;

import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.safetynet.flight.IdentifiedFlight;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.flight.Strips;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.area.AreaWarning;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.track.Track;
import hotline.traffic.watch.AircraftState;
import hotline.traffic.watch.Scene;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the tracked aircraft with declared paths, to decide which conflicts and area proximity
 * warnings need not sound. It relies only on this party's own feeds. An own flight's aircraft is
 * known by its identifiers; another party's is whichever foreign aircraft follows the path.
 *
 * <p>This class is not thread-safe.
 */
final class CorridorWatch {
  /** How early or late a foreign aircraft on a path is still taken for that flight's aircraft. */
  private static final long RECOGNITION_US = 300_000_000;

  /** How long an aircraft must be off its path, so that one bad report does not sound. */
  private static final long OFF_PATH_CONFIRMATION_US = 12_000_000;

  /** Separation is predicted until well after the last entry of which a warning can tell. */
  private static final int SEPARATED_FOR_S = 2 * AreaWatch.LOOK_AHEAD_S;

  private final Map<EntityId, Long> offPathSinceUs = new HashMap<>();
  private final Set<EntityId> flightsInSight = new HashSet<>();
  private Set<String> withUnseen = Set.of();
  private Scene scene = Scene.EMPTY;

  private List<AircraftState> foreignAircraft = List.of();
  private final Map<EntityId, List<AircraftState>> aircraftByOwnFlight = new HashMap<>();

  /**
   * Takes in the newest traffic, and returns the flights in conflicts of buffers that are off their
   * paths.
   */
  Set<EntityId> update(
      TrafficPicture picture, List<IdentifiedFlight> flights, CorridorSource source) {
    scene = picture.scene();
    Map<String, AircraftState> byId = new HashMap<>();
    // A doubtful position must not silence a conflict or a warning.
    List<AircraftState> all = picture.trustedStates();
    all.forEach(each -> byId.put(each.id(), each));
    foreignAircraft = all.stream().filter(each -> !picture.isOwn(each.id())).toList();
    aircraftByOwnFlight.clear();

    flightsInSight.clear();
    Set<String> seen = new HashSet<>();
    picture
        .find(picture.flights().trackIds().stream())
        .forEach((id, track) -> {
          if (byId.containsKey(track.mainId())
              || (track.onGround() && track.state() != Track.State.LOST)) {
            seen.add(id);
          }
        });
    withUnseen =
        picture
            .unseenAircraft()
            .filter(each -> each.seen() == null || !seen.contains(each.seen().track()))
            .flatMap(picture.flights().strips()::flightsOf)
            .collect(Collectors.toSet());
    for (IdentifiedFlight flight : flights) {
      if (flight.tracks().stream().anyMatch(seen::contains)
          && !withUnseen.contains(flight.notice().entity().hex())) {
        flightsInSight.add(flight.notice().entity());
      }
      aircraftByOwnFlight.put(
          flight.notice().entity(),
          flight.tracks().stream().filter(byId::containsKey).map(byId::get).toList());
    }
    Set<EntityId> offPath = findFlightsOffTheirPaths(source);
    var _ = offPathSinceUs.keySet().retainAll(offPath);
    offPath.forEach(each -> offPathSinceUs.putIfAbsent(each, picture.nowUs()));
    offPath.removeIf(
        each -> picture.nowUs() - offPathSinceUs.getOrDefault(each, 0L) < OFF_PATH_CONFIRMATION_US);
    return offPath;
  }

  private Set<EntityId> findFlightsOffTheirPaths(CorridorSource source) {
    Set<EntityId> offPath = new HashSet<>();
    source
        .flightsInMarginConflicts()
        .forEach((flight, isOwn) -> {
          DeclaredCorridor corridor = source.corridorOf(flight, isOwn);
          if (corridor.isFlownAt(scene.nowUs())
              && (isOwn ? hasStrayingAircraft(flight, corridor) : isFlownAtAnotherTime(corridor))) {
            offPath.add(flight.entity());
          }
        });
    return offPath;
  }

  private boolean hasStrayingAircraft(NoticeRef ownFlight, DeclaredCorridor corridor) {
    return aircraftByOwnFlight.getOrDefault(ownFlight.entity(), List.of()).stream()
        .anyMatch(each -> !corridor.isFollowedBy(each, scene.nowUs(), 0));
  }

  private boolean isFlownAtAnotherTime(DeclaredCorridor corridor) {
    return followersOf(corridor, foreignAircraft, 0).isEmpty()
        && !followersOf(corridor, foreignAircraft, RECOGNITION_US).isEmpty();
  }

  /** Returns what the last update has found out about the flights of this party's areas. */
  FlightsInSight findFlightsInSight(
      TrafficPicture picture,
      List<IdentifiedFlight> flights,
      List<DeclaredArea> areas,
      CorridorSource source) {
    Strips strips = picture.flights().strips();
    Set<EntityId> accountedFor = new HashSet<>(flightsInSight);
    strips.all().stream()
        .map(Strips.Followed::strip)
        .filter(each -> each.state() == Strip.State.LANDED)
        .flatMap(strips::flightsOf)
        .filter(each -> !withUnseen.contains(each))
        .forEach(each -> accountedFor.add(new EntityId(HexFormat.of().parseHex(each))));
    Map<EntityId, List<String>> airborne = findAirborne(flights);
    Set<EntityId> onTheirPaths =
        areas.stream()
            .filter(each -> isFlownInSight(each, airborne, source))
            .map(each -> each.title().flight())
            .collect(Collectors.toSet());
    return new FlightsInSight(picture.nowUs(), accountedFor, airborne, onTheirPaths);
  }

  /**
   * Returns {@link FlightsInSight#airborne}. Identifiers can be shared, as when a relief takes the
   * call sign of the aircraft on station. A track therefore stands for a flight's aircraft only if
   * no other track fits as well, and this is the only active flight that it fits.
   */
  private Map<EntityId, List<String>> findAirborne(List<IdentifiedFlight> flights) {
    Map<String, Set<EntityId>> activeFlightsByTrack = new HashMap<>();
    for (IdentifiedFlight flight : flights) {
      if (flight.notice().state() != NoticeState.ACCEPTED) {
        for (String id : flight.tracks()) {
          activeFlightsByTrack
              .computeIfAbsent(id, _ -> new HashSet<>())
              .add(flight.notice().entity());
        }
      }
    }
    Map<EntityId, List<String>> airborne = new HashMap<>();
    for (IdentifiedFlight flight : flights) {
      List<String> tracks =
          flight.unfinished().stream()
              .filter(each -> each.candidates() <= 1)
              .map(Strips.Claim::aircraft)
              .filter(each -> each.strip().state() == Strip.State.AIRBORNE)
              .filter(each -> !each.strip().isUnconfirmed())
              .flatMap(each -> Stream.ofNullable(each.track()))
              .map(Track::id)
              .filter(id -> Set.of(flight.notice().entity()).equals(activeFlightsByTrack.get(id)))
              .filter(id -> scene.isReliablyChecked(id) && scene.slowPositionAge(id).isEmpty())
              .toList();
      if (tracks.size() == flight.unfinished().size()) {
        airborne.put(flight.notice().entity(), tracks);
      }
    }
    return airborne;
  }

  private boolean isFlownInSight(
      DeclaredArea area, Map<EntityId, List<String>> airborne, CorridorSource source) {
    Notice notice = area.notice();
    if (notice == null
        || !area.area().own()
        || notice.state().isDeviating()
        || !flightsInSight.contains(notice.entity())) {
      return false;
    }
    DeclaredCorridor corridor = source.corridorOf(notice.versionRef(), true);
    // An aircraft on the ground can enter any block that is open, as when it takes off.
    boolean areAllInAir =
        !airborne.getOrDefault(notice.entity(), List.of()).isEmpty()
            && !aircraftByOwnFlight.getOrDefault(notice.entity(), List.of()).isEmpty();
    return (areAllInAir || corridor.isPathAt(scene.nowUs()))
        && !hasStrayingAircraft(notice.versionRef(), corridor);
  }

  /**
   * Returns whether the aircraft of another party's corridor is seen on its path, and is predicted
   * to stay separated from every intruder. The result is false for an area.
   */
  boolean isSeparatedFromIntruders(DeclaredArea area, AreaWarning warning, CorridorSource source) {
    Notice notice = area.notice();
    if (notice == null || area.area().own() || notice.state().isDeviating()) {
      return false;
    }
    List<AircraftState> followers =
        followersOf(source.corridorOf(notice.versionRef(), false), foreignAircraft, 0);
    return !followers.isEmpty()
        && warning.intrusions().stream()
            .allMatch(intruder ->
                followers.stream()
                    .allMatch(
                        each -> scene.staySeparated(each.id(), intruder.track(), SEPARATED_FOR_S)));
  }

  private List<AircraftState> followersOf(
      DeclaredCorridor corridor, List<AircraftState> candidates, long extraTimeUs) {
    return candidates.stream()
        .filter(each -> corridor.isFollowedBy(each, scene.nowUs(), extraTimeUs))
        .toList();
  }
}
