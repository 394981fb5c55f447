package hotline.node.proximity;

import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.notice.Notice;
import hotline.line.planning.Conflict;
import hotline.node.conformance.IdentifiedFlight;
import hotline.node.details.ConflictTracker;
import hotline.node.details.ConflictTracker.ConflictAssessment;
import hotline.node.details.ConflictTracker.PairState;
import hotline.node.details.PrivateStore;
import hotline.node.service.common.ViewContext;
import hotline.traffic.area.AreaWarning;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.area.Intrusion;
import hotline.traffic.watch.AircraftState;
import hotline.traffic.watch.Scene;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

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

  private final ViewContext context;
  private final PrivateStore store;
  private final ConflictTracker conflictTracker;

  /** The corridors that were used in this update, and those of the previous one. */
  private Map<NoticeRef, DeclaredCorridor> corridors = new HashMap<>();

  private Map<NoticeRef, DeclaredCorridor> earlierCorridors = new HashMap<>();
  private long loadedDisclosureCount;
  private final Map<EntityId, Long> offPathSinceUs = new HashMap<>();
  private Scene scene = Scene.EMPTY;
  private Set<String> silentTracks = Set.of();
  private List<AircraftState> foreignAircraft = List.of();
  private final Map<EntityId, List<AircraftState>> aircraftByOwnFlight = new HashMap<>();

  /** The tracks that fly with their leader. They count as following the path if it does. */
  private final Set<String> wingmen = new HashSet<>();

  CorridorWatch(ViewContext context, PrivateStore store, ConflictTracker conflictTracker) {
    this.context = context;
    this.store = store;
    this.conflictTracker = conflictTracker;
  }

  /**
   * Takes in the newest traffic, and tells the conflict tracker which flights in conflicts of
   * margins are off their paths. Returns whether that set has changed.
   */
  boolean update(
      Scene newScene, List<IdentifiedFlight> flights, Set<String> ownTracks, Set<String> silent) {
    scene = newScene;
    silentTracks = silent;
    earlierCorridors = store.disclosureCount() == loadedDisclosureCount ? corridors : Map.of();
    loadedDisclosureCount = store.disclosureCount();
    corridors = new HashMap<>();
    Map<String, AircraftState> byId = new HashMap<>();
    // A doubtful position must not silence a conflict or a warning.
    List<AircraftState> all =
        scene.states().stream().filter(each -> !newScene.isDoubtful(each.id())).toList();
    all.forEach(each -> byId.put(each.id(), each));
    foreignAircraft = all.stream().filter(each -> !ownTracks.contains(each.id())).toList();
    aircraftByOwnFlight.clear();
    wingmen.clear();
    for (IdentifiedFlight flight : flights) {
      aircraftByOwnFlight.put(
          flight.notice().entity(),
          flight.tracks().stream().filter(byId::containsKey).map(byId::get).toList());
      wingmen.addAll(flight.wingmen());
    }
    Set<EntityId> offPath = findFlightsOffTheirPaths();
    var _ = offPathSinceUs.keySet().retainAll(offPath);
    offPath.forEach(each -> offPathSinceUs.merge(each, scene.nowUs(), Math::min));
    offPath.removeIf(
        each -> scene.nowUs() - offPathSinceUs.getOrDefault(each, 0L) < OFF_PATH_CONFIRMATION_US);
    boolean hasChanged = !offPath.equals(conflictTracker.flightsOffTheirPaths());
    conflictTracker.setFlightsOffTheirPaths(offPath);
    return hasChanged;
  }

  private Set<EntityId> findFlightsOffTheirPaths() {
    Map<NoticeRef, Boolean> isOwnByFlight = new HashMap<>();
    for (PairState pair : conflictTracker.allPairStates()) {
      if (!pair.hasEnded()
          && pair.assessment() instanceof ConflictAssessment.Exact(Conflict conflict)
          && conflict.marginsOnly()) {
        isOwnByFlight.put(pair.own(), true);
        isOwnByFlight.put(pair.other(), false);
      }
    }
    Set<EntityId> offPath = new HashSet<>();
    isOwnByFlight.forEach((flight, isOwn) -> {
      DeclaredCorridor corridor = corridorOf(flight, isOwn);
      if (corridor.isFlownAt(scene.nowUs())
          && (isOwn ? hasStrayingAircraft(flight, corridor) : isFlownAtAnotherTime(corridor))) {
        offPath.add(flight.entity());
      }
    });
    return offPath;
  }

  private boolean hasStrayingAircraft(NoticeRef ownFlight, DeclaredCorridor corridor) {
    return aircraftByOwnFlight.getOrDefault(ownFlight.entity(), List.of()).stream()
        .filter(each -> !wingmen.contains(each.id()))
        .anyMatch(each -> !corridor.isFollowedBy(each, scene.nowUs(), 0));
  }

  private boolean isFlownAtAnotherTime(DeclaredCorridor corridor) {
    return followersOf(corridor, foreignAircraft, 0).isEmpty()
        && !followersOf(corridor, foreignAircraft, RECOGNITION_US).isEmpty();
  }

  /**
   * Returns whether the aircraft of a warning's corridor is seen on its path, and is predicted to
   * stay separated from every intruder. The result is false for a block.
   */
  boolean isSeparatedFromIntruders(Notice notice, AreaWarning warning) {
    if (notice.state().isDeviating()) {
      return false;
    }
    boolean isOwn = notice.party().equals(context.party());
    List<AircraftState> candidates =
        isOwn ? aircraftByOwnFlight.getOrDefault(notice.entity(), List.of()) : foreignAircraft;
    DeclaredCorridor corridor = corridorOf(notice.versionRef(), isOwn);
    List<AircraftState> followers = followersOf(corridor, candidates, 0);
    if (followers.isEmpty() || (isOwn && hasStrayingAircraft(notice.versionRef(), corridor))) {
      return false;
    }
    List<AircraftState> flying = isOwn ? candidates : followers;
    for (Intrusion intrusion : warning.intrusions()) {
      if (flying.stream().anyMatch(each -> !staySeparated(each.id(), intrusion.track()))) {
        return false;
      }
    }
    return true;
  }

  private boolean staySeparated(String first, String second) {
    return !silentTracks.contains(first)
        && !silentTracks.contains(second)
        && !scene.isDoubtful(second)
        && scene.staySeparated(first, second, SEPARATED_FOR_S);
  }

  private List<AircraftState> followersOf(
      DeclaredCorridor corridor, List<AircraftState> candidates, long extraTimeUs) {
    return candidates.stream()
        .filter(each -> corridor.isFollowedBy(each, scene.nowUs(), extraTimeUs))
        .toList();
  }

  private DeclaredCorridor corridorOf(NoticeRef flight, boolean isOwn) {
    return corridors.computeIfAbsent(
        flight,
        _ -> {
          DeclaredCorridor known = earlierCorridors.get(flight);
          return known == null ? loadCorridor(flight, isOwn) : known;
        });
  }

  private DeclaredCorridor loadCorridor(NoticeRef flight, boolean isOwn) {
    try {
      return new DeclaredCorridor(
          isOwn
              ? store.ownVolumes(flight).orElse(List.of())
              : store.disclosedVolumes(flight).values(),
          context.terms().map(terms -> terms.separation().bufferTimeUs()).orElse(0L));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the volumes of a flight", e);
    }
  }
}
