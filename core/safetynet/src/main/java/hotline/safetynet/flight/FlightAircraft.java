package hotline.safetynet.flight;

import hotline.line.base.EntityId;
import hotline.traffic.track.Track;
import hotline.traffic.watch.DeclaredWay;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says which strips fly each of our current flights. An aircraft leads at most one flight: one for
 * which an officer has chosen its track, or else the nearest in time, or else an active one. It can
 * be a member of several. While a leader has no track, a member that has one takes its place.
 */
final class FlightAircraft {
  /**
   * The aircraft of a leader or member.
   *
   * @param track its track, which may be lost; null if it has none
   * @param several the number of live tracks that fit, if there is more than one; otherwise 0
   * @param strip its strip; null if the aircraft leads another flight instead
   */
  record Match(
      @Nullable Track track, @Nullable IdentifierKind by, int several, @Nullable Strip strip) {
    static final Match NONE = new Match(null, null, 0, null);

    boolean isHeard() {
      return track != null && track.state() != Track.State.LOST;
    }

    boolean mayBeFlying() {
      return strip != null && strip.state().mayBeFlying();
    }
  }

  private record Lead(OwnNotice flight, Match match, boolean isStandIn) {}

  private final Strips strips;
  private final Map<String, Strips.Followed> copiesByTrack = new HashMap<>();
  private final Map<EntityId, Match> leaders = new HashMap<>();
  private final Map<Long, Lead> leadsByStrip = new HashMap<>();

  FlightAircraft(List<OwnNotice> current, Strips strips, long utcUs) {
    this.strips = strips;
    for (Strips.Followed each : strips.all()) {
      LastSeen seen = each.strip().seen();
      if (seen != null && strips.flightsOf(each.strip()).findAny().isEmpty()) {
        copiesByTrack.put(seen.track(), each);
      }
    }
    Comparator<Lead> priority =
        Comparator.comparing(Lead::isStandIn)
            .thenComparing(each -> each.flight.flownBy().track() == null)
            .thenComparingLong(each -> each.flight.timeOutsideSpanUs(utcUs))
            .thenComparing(Lead::flight, OwnNotice.byRelevance(utcUs));
    for (Lead lead : current.stream().map(this::leadOf).sorted(priority).toList()) {
      Strip strip = lead.match.strip();
      boolean isFree = strip == null || leadsByStrip.putIfAbsent(strip.number(), lead) == null;
      leaders.put(lead.flight.notice().entity(), isFree ? lead.match : Match.NONE);
    }
  }

  private Lead leadOf(OwnNotice flight) {
    Match leader = matchOf(AircraftRole.ofLeader(flight));
    return leader.isHeard() || leader.mayBeFlying() || leader.several() > 0
        ? new Lead(flight, leader, false)
        : membersOf(flight).values().stream()
            .filter(each -> each.isHeard() || each.mayBeFlying())
            .min(Comparator.comparing(each -> !each.mayBeFlying()))
            .map(each -> new Lead(flight, each, true))
            .orElseGet(() -> new Lead(flight, leader, false));
  }

  private Match matchOf(AircraftRole role) {
    Strips.Claim claim = Objects.requireNonNull(strips.claims().get(role));
    Strip strip = claim.aircraft().strip();
    return new Match(
        claim.aircraft().track(),
        strip.by(),
        claim.candidates() > 1 ? claim.candidates() : 0,
        strip);
  }

  Match leaderOf(OwnNotice flight) {
    return leaders.getOrDefault(flight.notice().entity(), Match.NONE);
  }

  /** Returns the members of a flight by their names. */
  Map<String, Match> membersOf(OwnNotice flight) {
    Map<String, Match> byName = new LinkedHashMap<>();
    flight.members().forEach(name -> byName.put(name, matchOf(AircraftRole.ofName(flight, name))));
    return byName;
  }

  /** Returns the aircraft that a flight's identifiers fit, but that have no role in any flight. */
  List<Strips.Followed> copiesOf(OwnNotice flight) {
    return copiesByTrack.isEmpty()
        ? List.of()
        : identify(flight, strips).tracks().stream()
            .flatMap(id -> Stream.ofNullable(copiesByTrack.get(id)))
            .toList();
  }

  boolean leadsAnotherActiveFlight(Match member, OwnNotice flight) {
    Lead lead = member.strip() == null ? null : leadsByStrip.get(member.strip().number());
    return lead != null && lead.flight.isFlying() && !lead.flight.id().equals(flight.id());
  }

  /** Returns a flight with every track that may be one of its aircraft. */
  static IdentifiedFlight identify(OwnNotice flight, Strips strips) {
    Set<String> tracks = new HashSet<>();
    List<Strips.Claim> unfinished = new ArrayList<>();
    for (AircraftRole role : AircraftRole.allOf(flight).toList()) {
      Strips.Claim claim = Objects.requireNonNull(strips.claims().get(role));
      tracks.addAll(claim.trackIds());
      if (!flight.isFinishedBy(claim.aircraft().strip(), strips.clockOffsetUs())) {
        unfinished.add(claim);
      }
    }
    return new IdentifiedFlight(flight.notice(), flight.volumes(), tracks, unfinished);
  }

  /** Returns the declared paths of the given flights by the track of each leader. */
  Map<String, List<DeclaredWay>> declaredPaths(List<OwnNotice> flights) {
    Map<String, List<DeclaredWay>> paths = new HashMap<>();
    for (OwnNotice each : flights) {
      Track track = leaderOf(each).track();
      if (track != null && !each.ways().isEmpty()) {
        paths.put(track.id(), each.ways());
      }
    }
    return paths;
  }
}
