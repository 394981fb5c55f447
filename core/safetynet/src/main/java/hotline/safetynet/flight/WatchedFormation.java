package hotline.safetynet.flight;

import static hotline.airspace.typed.TypedDistance.NAUTICAL_MILE_MM;

import hotline.airspace.Position;
import hotline.line.body.NoticeState;
import hotline.safetynet.flight.FlightAircraft.Match;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Formations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Follows the members of one flight over time. Each is compared with the flight's volumes, unless
 * it leads another active flight.
 *
 * <p>This class uses the tracks and not the groups of the separation watch, which omit an aircraft
 * that reports no height. It is used only by the traffic thread.
 */
final class WatchedFormation {
  /** How long a member must be apart, so that one wrong position does not split it off. */
  private static final long SPLIT_CONFIRMATION_US = 5_000_000;

  /** How far a member may be from the leader if other members fly between them. */
  private static final long LENGTH_MAX_MM = 4 * NAUTICAL_MILE_MM;

  /**
   * The state of the formation, and the conformance of the flight as a whole and of each aircraft.
   */
  record Result(
      FormationStatus formation, ConformanceStatus conformance, List<Deviation> deviations) {}

  private final Map<String, Long> apartSinceUsByName = new HashMap<>();
  private final Map<String, WatchedNotice> watchedByName = new HashMap<>();
  private final Set<String> splitOff = new HashSet<>();

  /** Names the present deviation of the aircraft that fly together; empty if there is none. */
  private String commonCause = "";

  /** Updates the members, given the conformance of the leader. */
  Result update(
      OwnNotice notice,
      ConformanceStatus ofLeader,
      Optional<Deviation> deviationOfLeader,
      FlightAircraft matcher,
      FlightCheckContext check) {
    long nowUs = check.nowUs();
    Map<String, Match> matches = matcher.membersOf(notice);
    var _ = apartSinceUsByName.keySet().retainAll(matches.keySet());
    noteWhoIsApart(ofLeader.track(), matches, nowUs);
    List<FormationStatus.Member> members = new ArrayList<>();
    splitOff.clear();
    ConformanceStatus worst = ofLeader;
    String deviating = null;
    boolean hasUnrepresented = false;
    Map<Long, Deviation> together = new LinkedHashMap<>();
    List<Deviation> deviations = new ArrayList<>();
    deviationOfLeader.ifPresent(each -> together.put(each.strip(), each));
    for (Map.Entry<String, Match> each : matches.entrySet()) {
      String name = each.getKey();
      Track track = each.getValue().track();
      MemberPlace state = stateOf(name, each.getValue(), notice, matcher, nowUs);
      Strip strip = each.getValue().strip();
      members.add(
          new FormationStatus.Member(name, track, state, strip != null && strip.isMissing()));
      if (state == MemberPlace.SPLIT_OFF) {
        splitOff.add(name);
      }
      if (!matcher.leadsAnotherActiveFlight(each.getValue(), notice)) {
        hasUnrepresented |= !isRepresented(each.getValue(), state, ofLeader.track(), nowUs);
        WatchedNotice watched = watchedByName.computeIfAbsent(name, _ -> new WatchedNotice(nowUs));
        ConformanceStatus status = watched.updateConformance(notice, each.getValue(), check);
        watched
            .deviation()
            .ifPresent(
                state == MemberPlace.TOGETHER
                    ? one -> together.putIfAbsent(one.strip(), one)
                    : deviations::add);
        if (state != MemberPlace.NOT_SEEN && severityOf(status) > severityOf(worst)) {
          worst = status;
          deviating = name;
        }
      }
    }
    var _ = watchedByName.keySet().retainAll(matches.keySet());
    deviations.addAll(withCommonCause(together.values(), notice, nowUs));
    return new Result(
        new FormationStatus(
            notice.notice(), ofLeader.track(), List.copyOf(members), deviating, hasUnrepresented),
        worst.withAircraftOf(ofLeader),
        deviations);
  }

  /**
   * Returns whether the leader's shared position also represents a member. The member must be close
   * to the leader itself, because the other party does not learn of any members between them.
   */
  private static boolean isRepresented(
      Match member, MemberPlace state, @Nullable Track leader, long nowUs) {
    Track track = member.track();
    Strip strip = member.strip();
    boolean isLeaderFlying =
        leader != null && leader.state() == Track.State.LIVE && !leader.onGround();
    return switch (state) {
      case ON_GROUND, OWN_FLIGHT -> true;
      case SPLIT_OFF -> false;
      case TOGETHER ->
          isLeaderFlying
              && leader != null
              && track != null
              && isLocated(leader)
              && areClose(track, leader, false, nowUs);
      case NOT_SEEN ->
          (strip != null && strip.state() == Strip.State.NOT_SEEN)
              ? (!strip.isMissing() || strip.isReleased())
              : !isLeaderFlying;
    };
  }

  /** A formation that leaves its flight as a whole needs one sound for each report that is due. */
  private List<Deviation> withCommonCause(
      Collection<Deviation> together, OwnNotice notice, long nowUs) {
    if (together.stream().noneMatch(each -> each.verdict().isPresent())) {
      commonCause = "";
    } else if (commonCause.isEmpty()) {
      commonCause = "formation-" + notice.id() + "-" + nowUs;
    }
    return together.stream()
        .map(each ->
            new Deviation(
                each.strip(),
                each.verdict(),
                each.status(),
                commonCause + each.status().proposal()))
        .toList();
  }

  private static int severityOf(ConformanceStatus status) {
    if (status.proposal() == NoticeState.CONTINGENT) {
      return 3;
    }
    if (status.proposal() == NoticeState.NONCONFORMING) {
      return 2;
    }
    return status.state() == PlanAdherence.OUTSIDE ? 1 : 0;
  }

  private MemberPlace stateOf(
      String name, Match member, OwnNotice notice, FlightAircraft matcher, long nowUs) {
    Track track = member.track();
    if ((track != null && track.onGround())
        || (member.strip() != null && member.strip().state() == Strip.State.LANDED)) {
      apartSinceUsByName.remove(name);
      return MemberPlace.ON_GROUND;
    }
    if (nowUs - apartSinceUsByName.getOrDefault(name, nowUs) >= SPLIT_CONFIRMATION_US) {
      return matcher.leadsAnotherActiveFlight(member, notice)
          ? MemberPlace.OWN_FLIGHT
          : MemberPlace.SPLIT_OFF;
    }
    return isLocated(track) ? MemberPlace.TOGETHER : MemberPlace.NOT_SEEN;
  }

  /** Leaves a member as it was while its position, or the leader's, is missing or doubtful. */
  private void noteWhoIsApart(@Nullable Track leader, Map<String, Match> matches, long nowUs) {
    boolean isLeaderGone =
        leader != null && (leader.onGround() || leader.state() == Track.State.LOST);
    if (leader == null || !(isLeaderGone || isLocated(leader))) {
      return;
    }
    Map<String, Track> apart = new HashMap<>();
    matches.forEach((name, match) -> {
      Track track = match.track();
      if (track != null && isLocated(track)) {
        apart.put(name, track);
      }
    });
    List<Track> together = new ArrayList<>(isLeaderGone ? List.of() : List.of(leader));
    for (int i = 0; i < together.size(); i++) {
      for (var each : List.copyOf(apart.entrySet())) {
        String name = each.getKey();
        Track track = each.getValue();
        if (distanceMm(track, leader, nowUs) <= LENGTH_MAX_MM
            && areClose(track, together.get(i), !splitOff.contains(name), nowUs)) {
          together.add(track);
          apart.remove(name);
          apartSinceUsByName.remove(name);
        }
      }
    }
    apart.keySet().forEach(name -> apartSinceUsByName.putIfAbsent(name, nowUs));
  }

  private static boolean isLocated(@Nullable Track track) {
    return track != null
        && track.state() == Track.State.LIVE
        && track.place() != null
        && !track.isDoubtful();
  }

  /** Compares only the positions if the two have no common kind of height. */
  private static boolean areClose(Track one, Track other, boolean wereTogether, long nowUs) {
    boolean byPressure = one.pressureFt() != null && other.pressureFt() != null;
    double feet = Math.abs(heightFt(one, byPressure, nowUs) - heightFt(other, byPressure, nowUs));
    return Formations.isFormationDistance(
        distanceMm(one, other, nowUs) / 1e3, Double.isNaN(feet) ? 0 : feet, wereTogether);
  }

  private static double heightFt(Track track, boolean byPressure, long nowUs) {
    Integer feet = byPressure ? track.pressureFt() : track.geometricFt();
    return feet == null
        ? Double.NaN
        : feet + Objects.requireNonNullElse(track.climbFpm(), 0) * ageS(track, nowUs) / 60;
  }

  private static long distanceMm(Track one, Track other, long nowUs) {
    return positionAt(one, nowUs).distanceMm(positionAt(other, nowUs));
  }

  private static Position positionAt(Track track, long nowUs) {
    Place place = Objects.requireNonNull(track.place());
    Position reported = new Position(place.latNanodegrees(), place.lngNanodegrees());
    Integer speed = track.speedMilliknots();
    Integer direction = track.trackMillidegrees();
    return speed == null || direction == null
        ? reported
        : reported.toward(
            direction, Math.round(speed * ageS(track, nowUs) * NAUTICAL_MILE_MM / 3_600_000));
  }

  private static double ageS(Track track, long nowUs) {
    return Math.max(0, nowUs - track.placeUs()) / 1e6;
  }
}
