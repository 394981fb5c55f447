package hotline.safetynet.flight;

import hotline.line.base.EntityId;
import hotline.traffic.report.AircraftStatus.Emergency;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Declarations;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Matches tracks to this party's flights, and checks whether the aircraft conform. This class is
 * thread-safe.
 */
public final class FlightWatch {
  /** The number of flights that are checked: first the active ones, then the nearest in time. */
  private static final int CHECKED_MAX = 1_000;

  private final Map<EntityId, WatchedNotice> watchedNotices = new HashMap<>();
  private final Map<EntityId, WatchedFormation> watchedFormations = new HashMap<>();

  /** The members that were identified by a track's number, and whose track has been lost since. */
  private final Set<String> lostTrackNumbers = new HashSet<>();

  /** The last squawk of each of this party's tracks that declared no emergency. */
  private final Map<String, String> ordinarySquawks = new HashMap<>();

  /** Checks the tracks at a time on their clock, which is UTC once the offset is added. */
  public synchronized MatchedFlights update(
      DeclaredPlans plans,
      List<Track> tracks,
      ConformanceLimits limits,
      long nowUs,
      long clockOffsetUs) {
    long utcUs = nowUs + clockOffsetUs;
    List<OwnNotice> all = plans.flights();
    TrackMatcher matcher = match(all, all.isEmpty() ? List.of() : tracks, utcUs);
    List<OwnNotice> due =
        all.stream()
            .filter(each -> each.isFlyingOrImminent(utcUs))
            .sorted(
                Comparator.comparing((OwnNotice each) -> !each.isFlying())
                    .thenComparingLong(each -> each.timeOutsideSpanUs(utcUs))
                    .thenComparing(each -> each.notice().entity()))
            .toList();
    long marginFt = plans.terms().map(terms -> terms.separation().datumMarginFt()).orElse(0L);
    var check = new FlightCheckContext(limits, marginFt, nowUs, clockOffsetUs);
    Map<EntityId, ConformanceStatus> statuses = new LinkedHashMap<>();
    Map<EntityId, FormationStatus> formations = new LinkedHashMap<>();
    for (OwnNotice each : due.subList(0, Math.min(due.size(), CHECKED_MAX))) {
      EntityId entity = each.notice().entity();
      WatchedNotice leader = watchedNotices.computeIfAbsent(entity, _ -> new WatchedNotice(nowUs));
      ConformanceStatus status = leader.updateConformance(each, matcher.matchFor(entity), check);
      if (!each.members().isEmpty()) {
        var members = watchedFormations.computeIfAbsent(entity, _ -> new WatchedFormation());
        WatchedFormation.Result result = members.update(each, status, matcher, check);
        formations.put(entity, result.formation());
        status = result.conformance();
      }
      statuses.put(entity, status);
    }
    watchedNotices.keySet().retainAll(statuses.keySet());
    watchedFormations.keySet().retainAll(formations.keySet());
    noteLostTrackNumbers(
        formations.values().stream().flatMap(each -> each.members().stream()).toList());
    return new MatchedFlights(
        List.copyOf(statuses.values()),
        formations,
        matcher.ownTrackIds(),
        new Declarations(matcher.declaredPaths(all), plans.disclosedPaths()),
        () -> all.stream().map(each -> identify(each, matcher)).toList(),
        due.size() <= CHECKED_MAX);
  }

  /** An aircraft that was matched by its squawk stays ours while it squawks an emergency code. */
  private TrackMatcher match(List<OwnNotice> flights, List<Track> tracks, long utcUs) {
    Map<String, String> former = new HashMap<>();
    for (Track each : tracks) {
      String squawk = ordinarySquawks.get(each.id());
      if (squawk != null && Emergency.ofSquawk(each.squawk()) != Emergency.NONE) {
        former.put(each.id(), squawk);
      }
    }
    TrackMatcher matcher =
        new TrackMatcher(flights, tracks, Set.copyOf(lostTrackNumbers), former, utcUs);
    Set<String> ownIds = matcher.ownTrackIds();
    ordinarySquawks.keySet().retainAll(ownIds);
    for (Track each : tracks) {
      if (each.squawk() != null
          && ownIds.contains(each.id())
          && Emergency.ofSquawk(each.squawk()) == Emergency.NONE) {
        ordinarySquawks.put(each.id(), each.squawk());
      }
    }
    return matcher;
  }

  private static IdentifiedFlight identify(OwnNotice notice, TrackMatcher matcher) {
    Set<String> tracks = matcher.identifiedTrackIds(notice.flownBy());
    for (String name : notice.members()) {
      tracks.addAll(matcher.identifiedTrackIds(MemberNames.toIdentifiers(name)));
    }
    return new IdentifiedFlight(notice.notice(), notice.volumes(), tracks);
  }

  private void noteLostTrackNumbers(List<FormationStatus.Member> members) {
    for (FormationStatus.Member each : members) {
      Track track = each.track();
      if (track != null
          && track.state() == Track.State.LOST
          && MemberNames.isTrackNumber(each.name())) {
        lostTrackNumbers.add(each.name());
      }
    }
    lostTrackNumbers.retainAll(members.stream().map(FormationStatus.Member::name).toList());
  }

  /** Lets a track number identify a member again, because an officer has just confirmed it. */
  public synchronized void onMemberIdentified(String trackId) {
    lostTrackNumbers.remove(trackId);
  }
}
