package hotline.node.service.flown;

import hotline.line.base.EntityId;
import hotline.safetynet.flight.ConformanceStatus;
import hotline.safetynet.flight.FormationStatus;
import hotline.safetynet.flight.MatchedFlights;
import hotline.safetynet.flight.PlanAdherence;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.flight.Strips;
import hotline.traffic.track.Track;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tracks from which the delays of this party's flights can be measured, at one update. Each
 * aircraft of a formation has a delay of its own, and each track belongs to one flight.
 */
final class MeasurableTracks {
  /** The states in which an aircraft is airborne at a trusted position. */
  private static final Set<PlanAdherence> COMPARED =
      EnumSet.of(
          PlanAdherence.NOT_ACTIVE,
          PlanAdherence.INSIDE,
          PlanAdherence.LEAVING,
          PlanAdherence.OUTSIDE);

  private static final int FLYING_MILLIKNOTS = 45_000;

  /**
   * An aircraft that is airborne at a trusted position.
   *
   * @param strip the number of its strip, or -1 if it has none
   */
  record Flying(EntityId flight, Track track, long strip) {}

  private record Aircraft(String flight, long strip) {}

  private final Map<String, Strip> stripsByTrack = new HashMap<>();
  private final Set<Aircraft> claimed = new HashSet<>();
  private final Set<Aircraft> leadersInAir = new HashSet<>();
  private final List<Flying> flying = new ArrayList<>();

  MeasurableTracks(MatchedFlights matched) {
    for (Strips.Followed each : matched.strips().all()) {
      if (each.track() != null) {
        stripsByTrack.putIfAbsent(each.track().id(), each.strip());
      }
    }
    matched
        .strips()
        .claims()
        .forEach((role, claim) -> {
          Strip strip = claim.aircraft().strip();
          if (role.flight() != null) {
            claimed.add(new Aircraft(role.flight(), strip.number()));
            if (role.name() == null && strip.state().mayBeFlying()) {
              leadersInAir.add(new Aircraft(role.flight(), strip.number()));
            }
          }
        });
    Set<String> assigned =
        matched.statuses().stream()
            .flatMap(each -> Stream.ofNullable(each.track()))
            .map(Track::id)
            .collect(Collectors.toCollection(HashSet::new));
    // The active flights come first, so a member of several flights is assigned to an active one.
    matched.statuses().forEach(each -> addFlight(each, matched.membersOf(each), assigned));
  }

  private void addFlight(
      ConformanceStatus flight, List<FormationStatus.Member> members, Set<String> assigned) {
    Track leader = flight.track();
    // The state of a formation is that of its worst aircraft, which need not be the leader.
    if (leader != null && (members.isEmpty() ? showsInFlight(flight) : isFlying(leader))) {
      add(flight, leader);
    }
    // If the leader is flying another flight, its members are taken to be with it.
    if (leader == null && flight.by() == null) {
      return;
    }
    for (FormationStatus.Member each : members) {
      Track track = each.track();
      if (track != null && assigned.add(track.id()) && isFlying(track)) {
        add(flight, track);
      }
    }
  }

  private void add(ConformanceStatus flight, Track track) {
    Strip strip = stripsByTrack.get(track.id());
    flying.add(new Flying(flight.notice().entity(), track, strip == null ? -1 : strip.number()));
  }

  /**
   * Returns whether a flight's track shows it in the air at a trusted position. If its height
   * cannot be compared with the plan, as is usual at a low altitude, it must be too fast to taxi.
   */
  static boolean showsInFlight(ConformanceStatus flight) {
    Track track = flight.track();
    return track != null
        && (COMPARED.contains(flight.state())
            || (flight.state() == PlanAdherence.NO_HEIGHT && isTooFastToTaxi(track)));
  }

  private boolean isFlying(Track track) {
    Strip strip = stripsByTrack.get(track.id());
    return strip != null
        && strip.state() == Strip.State.AIRBORNE
        && track.state() == Track.State.LIVE
        && !track.onGround()
        && !track.isDoubtful()
        && (track.hasHeight() || isTooFastToTaxi(track));
  }

  private static boolean isTooFastToTaxi(Track track) {
    return Objects.requireNonNullElse(track.speedMilliknots(), 0) >= FLYING_MILLIKNOTS;
  }

  List<Flying> flying() {
    return flying;
  }

  /** Returns whether a strip is that of a flight's leader or of one of its members. */
  boolean isAircraftOf(EntityId flight, long strip) {
    return claimed.contains(new Aircraft(flight.hex(), strip));
  }

  /** Returns whether a strip is that of a flight's leader, which has left and has not landed. */
  boolean isLeaderInAir(EntityId flight, long strip) {
    return leadersInAir.contains(new Aircraft(flight.hex(), strip));
  }
}
