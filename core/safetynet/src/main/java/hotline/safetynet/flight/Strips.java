package hotline.safetynet.flight;

import hotline.safetynet.danger.Evidence;
import hotline.traffic.track.Track;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The strips at one update, with their times on the clock of the tracks. This value alone says
 * which tracks are ours.
 *
 * @param clockOffsetUs what must be added to a time on that clock to obtain UTC
 * @param all the strips, the oldest first
 * @param trackIds the tracks of our aircraft, and every other track that cannot be told from one
 * @param claims what each role has found
 * @param closed why each strip that an update has just closed is over
 * @param interruptedFeeds the feeds that have failed, or have not worked for long enough since a
 *     failure or a restart to show all their aircraft again
 */
public record Strips(
    long clockOffsetUs,
    List<Followed> all,
    Set<String> trackIds,
    Map<AircraftRole, Claim> claims,
    Map<Long, Evidence> closed,
    Set<String> interruptedFeeds) {
  public static final Strips NONE =
      new Strips(0, List.of(), Set.of(), Map.of(), Map.of(), Set.of());

  /**
   * A strip with its track, which may be lost, and is null if it has expired or never existed.
   *
   * @param formerIds the silent tracks that this one has succeeded
   */
  public record Followed(Strip strip, @Nullable Track track, List<String> formerIds) {}

  /**
   * The aircraft of a role.
   *
   * @param candidates the number of live tracks that the role's identifiers fit equally well
   * @param trackIds the strip's tracks, and all others that the identifiers fit
   */
  public record Claim(Followed aircraft, int candidates, Set<String> trackIds) {}

  /**
   * Merges each former track of our aircraft into its successor, as the tracker does for tracks
   * that overlap in time. Every check then follows the aircraft across the gap. A ground flag that
   * has not landed its strip is removed, so that the aircraft is still checked.
   */
  public List<Track> withSuccessions(List<Track> tracks) {
    Map<String, List<String>> formerIdsById = new HashMap<>();
    Set<String> hovering = new HashSet<>();
    Set<String> succeeded = new HashSet<>();
    for (Followed each : all) {
      if (each.track() != null
          && each.track().hasLanded()
          && each.strip().state() == Strip.State.AIRBORNE) {
        hovering.add(each.track().id());
      }
      if (each.track() != null && !each.formerIds().isEmpty()) {
        formerIdsById.put(each.track().id(), each.formerIds());
        succeeded.addAll(each.formerIds());
      }
    }
    return succeeded.isEmpty() && hovering.isEmpty()
        ? tracks
        : tracks.stream()
            .filter(each -> !succeeded.contains(each.id()) || formerIdsById.containsKey(each.id()))
            .map(each -> hovering.contains(each.id()) ? withoutGroundFlag(each) : each)
            .map(each -> {
              List<String> formerIds = formerIdsById.get(each.id());
              return formerIds == null
                  ? each
                  : each.withAssessment(each.assessment().withMergedIds(formerIds));
            })
            .toList();
  }

  static Track withoutGroundFlag(Track track) {
    return new Track(
        track.id(),
        track.callsign(),
        track.squawk(),
        track.source(),
        track.state(),
        track.lastUs(),
        track.place(),
        track.placeUs(),
        track.pressureFt(),
        track.geometricFt(),
        track.clearedFt(),
        track.speedMilliknots(),
        track.trackMillidegrees(),
        track.climbFpm(),
        false,
        track.leftOut(),
        track.repeated(),
        track.assessment(),
        track.isMeasured());
  }

  /** Returns the tracks of the aircraft that still fly together after their flight has ended. */
  List<Set<String>> endedFormations() {
    Map<String, Set<String>> byFlight = new TreeMap<>();
    for (Followed each : all) {
      for (AircraftRole role : each.strip().roles()) {
        if (each.track() != null
            && role.flight() != null
            && role.flight().equals(each.strip().flight())
            && !claims.containsKey(role)) {
          byFlight.computeIfAbsent(role.flight(), _ -> new HashSet<>()).add(each.track().id());
        }
      }
    }
    return byFlight.values().stream().filter(each -> each.size() > 1).toList();
  }

  /** Returns whether one of our aircraft moves as in an approach or a landing run, at any place. */
  public boolean mayBeLanding(Track track) {
    return all.stream()
        .filter(each -> each.track() != null && each.track().id().equals(track.id()))
        .flatMap(each -> Stream.ofNullable(each.strip().seen()))
        .anyMatch(seen -> seen.fix() != null && ExpectedLosses.isNormalApproach(seen, seen.fix()));
  }

  /** Returns the live flights in which a strip has a role. */
  public Stream<String> flightsOf(Strip strip) {
    return strip.roles().stream()
        .filter(claims::containsKey)
        .flatMap(each -> Stream.ofNullable(each.flight()))
        .distinct();
  }

  /**
   * Returns a value that changes when a strip that has been seen opens, closes or changes its
   * state.
   */
  public List<Object> summary() {
    return all.stream()
        .map(Followed::strip)
        .filter(each -> each.seen() != null)
        .<Object>map(each -> List.of(each.number(), each.state(), each.isReleased()))
        .toList();
  }
}
