package hotline.node.service.follow;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedDistance;
import hotline.line.base.EntityId;
import hotline.line.body.NoticeState;
import hotline.positions.ReportedTracks;
import hotline.safetynet.flight.AircraftRole;
import hotline.safetynet.flight.MatchedFlights;
import hotline.safetynet.flight.PositionFix;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.flight.Strips;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/** The leader and the members of one flight, as one update of the strips shows them. */
final class FollowedAircraft {
  /** How far from its declared place a landing may be. */
  private static final long LANDING_DISTANCE_MAX_MM = 3 * TypedDistance.NAUTICAL_MILE_MM;

  /** How far from its leader a member may be, and still share the leader's delay. */
  private static final long FORMATION_MM = TypedDistance.NAUTICAL_MILE_MM;

  private final EntityId flight;
  private final MatchedFlights matched;
  private final Map<AircraftRole, Strips.Claim> claims = new HashMap<>();

  FollowedAircraft(EntityId flight, MatchedFlights matched) {
    this.flight = flight;
    this.matched = matched;
    String id = flight.hex();
    matched
        .strips()
        .claims()
        .forEach((role, claim) -> {
          if (id.equals(role.flight())) {
            claims.put(role, claim);
          }
        });
  }

  /**
   * Returns the aircraft with the given strip if its track is live and trusted. The result is empty
   * if another track fits its identifiers, or if its track leads another activated flight.
   */
  Optional<Strips.Followed> findTrusted(long strip) {
    return claims.values().stream()
        .filter(each -> each.aircraft().strip().number() == strip && isTrusted(each))
        .map(Strips.Claim::aircraft)
        .filter(each -> !leadsAnotherFlight(trackOf(each)))
        .findAny();
  }

  private boolean leadsAnotherFlight(Track track) {
    return matched.statuses().stream()
        .anyMatch(other ->
            !other.notice().entity().equals(flight)
                && other.notice().state() != NoticeState.ACCEPTED
                && other.track() != null
                && other.track().id().equals(track.id()));
  }

  private static boolean isTrusted(Strips.Claim claim) {
    Track track = claim.aircraft().track();
    Strip strip = claim.aircraft().strip();
    return claim.candidates() <= 1
        && track != null
        && track.state() == Track.State.LIVE
        && track.place() != null
        && !track.isDoubtful()
        && !ReportedTracks.isReported(track.id())
        && !strip.isUnconfirmed()
        && !strip.isReleased();
  }

  /** Returns the track of a trusted aircraft. */
  static Track trackOf(Strips.Followed trusted) {
    return Objects.requireNonNull(trusted.track());
  }

  boolean isLeader(long strip) {
    return claims.entrySet().stream()
        .anyMatch(each ->
            each.getKey().name() == null && each.getValue().aircraft().strip().number() == strip);
  }

  /**
   * Returns whether all aircraft are beside a trusted one. An aircraft without a position counts as
   * beside it, unless that aircraft has been seen to fly and may therefore be anywhere.
   */
  boolean areAllBeside(Strips.Followed trusted) {
    Position lead = positionOf(Objects.requireNonNull(trackOf(trusted).place()));
    return claims.values().stream()
        .map(Strips.Claim::aircraft)
        .allMatch(each -> {
          Place place = each.track() == null ? null : each.track().place();
          return place == null
              ? !each.strip().state().mayBeFlying()
              : positionOf(place).distanceMm(lead) <= FORMATION_MM;
        });
  }

  private static Position positionOf(Place place) {
    return new Position(place.latNanodegrees(), place.lngNanodegrees());
  }

  /**
   * Returns for how long all aircraft have been reported on the ground at a place. The result is
   * empty if one of them is not there, or has landed there before {@code earliestUs}.
   *
   * @param count the number of aircraft that the flight has
   */
  OptionalLong timeOnGroundUs(Position place, int count, long earliestUs) {
    Collection<Strips.Claim> all = claims.values();
    long offsetUs = matched.strips().clockOffsetUs();
    boolean areAllThere =
        all.size() >= count
            && all.stream()
                .allMatch(each ->
                    isOnGroundAt(each, place)
                        && each.aircraft().strip().sinceUs() + offsetUs >= earliestUs);
    return areAllThere
        ? all.stream()
            .map(Strips.Claim::aircraft)
            .mapToLong(each -> trackOf(each).placeUs() - each.strip().sinceUs())
            .min()
        : OptionalLong.empty();
  }

  private static boolean isOnGroundAt(Strips.Claim claim, Position place) {
    Strip strip = claim.aircraft().strip();
    PositionFix ground = strip.ground();
    return isTrusted(claim)
        && strip.state() == Strip.State.LANDED
        && trackOf(claim.aircraft()).onGround()
        && ground != null
        && ground.position().distanceMm(place) <= LANDING_DISTANCE_MAX_MM;
  }
}
