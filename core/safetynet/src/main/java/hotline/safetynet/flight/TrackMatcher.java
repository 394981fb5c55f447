package hotline.safetynet.flight;

import hotline.line.base.EntityId;
import hotline.traffic.track.Track;
import hotline.traffic.watch.DeclaredWay;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Matches tracks to this party's notices.
 *
 * <ul>
 *   <li>Identifiers are tried in this order: an officer's manual assignment, transponder address,
 *       call sign, squawk. The first that matches any track decides. A track with a different
 *       address from the one given is never matched by call sign or squawk.
 *   <li>The false position of an aircraft that another source shows is never matched. If several
 *       aircraft send one address, the call sign decides between them.
 *   <li>Among several candidates, a live track is preferred. If several are live, none is chosen
 *       and the match is reported as ambiguous.
 *   <li>A track is matched to at most one notice. Manual assignment has priority, then the notice
 *       nearest in time, then an active notice over one that is only accepted. An accepted notice
 *       is not matched more than an hour before it starts.
 *   <li>An aircraft always counts as this party's own if its address, call sign or manual
 *       assignment matches, unless its address differs. A squawk match counts only while the
 *       aircraft can be flying the notice, because squawks are reused.
 *   <li>The members of a formation are matched like its leader, but can belong to several flights.
 *       If no track matches the leader, the first member that has one takes its place.
 * </ul>
 */
final class TrackMatcher {
  /**
   * The track found for a notice.
   *
   * @param track the track, or null if there is none or the match is ambiguous
   * @param ambiguousCandidateCount the number of live candidates if the match is ambiguous,
   *     otherwise 0
   */
  record Match(@Nullable Track track, @Nullable IdentifierKind by, int ambiguousCandidateCount) {
    static final Match NONE = new Match(null, null, 0);
  }

  private final Map<EntityId, Match> matchByNotice = new TreeMap<>();
  private final Set<String> ownTrackIds = new HashSet<>();
  private final Map<EntityId, Map<String, Match>> membersByNotice = new HashMap<>();
  private final Map<String, TrackClaim> claimsByTrack = new HashMap<>();
  private final Set<String> lostTrackNumbers;

  private record TrackClaim(OwnNotice notice, Match match, boolean isStandIn) {}

  /**
   * The observed tracks, indexed by kind of identifier (such as call sign or squawk) and then by
   * its value. Only values that one of this party's notices uses are indexed.
   */
  private final Map<IdentifierKind, Map<String, List<Track>>> tracksByIdentifier = new HashMap<>();

  /** Computes the matches for all given notices and tracks. */
  TrackMatcher(Collection<OwnNotice> notices, List<Track> observedTracks, long nowUs) {
    this(notices, observedTracks, Set.of(), Map.of(), nowUs);
  }

  /**
   * Computes the matches.
   *
   * @param lostTrackNumbers the IDs of members' tracks that were lost. A new track with such an ID
   *     may be another aircraft, and is not matched by it.
   * @param formerSquawks the squawk that each track had before it declared an emergency
   */
  TrackMatcher(
      Collection<OwnNotice> notices,
      List<Track> observedTracks,
      Set<String> lostTrackNumbers,
      Map<String, String> formerSquawks,
      long nowUs) {
    this.lostTrackNumbers = lostTrackNumbers;
    for (IdentifierKind identifierKind : IdentifierKind.values()) {
      tracksByIdentifier.put(identifierKind, new HashMap<>());
    }
    for (OwnNotice each : notices) {
      prepareIndexFor(each.flownBy());
      each.members().forEach(name -> prepareIndexFor(MemberNames.toIdentifiers(name)));
    }
    for (Track each : observedTracks) {
      addToIndex(each);
      addToIndex(each, IdentifierKind.SQUAWK, formerSquawks.get(each.id()));
    }
    for (OwnNotice each : notices) {
      Stream.concat(
              Stream.of(each.flownBy()), each.members().stream().map(MemberNames::toIdentifiers))
          .forEach(by ->
              ownTrackIds.addAll(
                  identifiedTrackIds(
                      by, IdentifierKind.HAND, IdentifierKind.ADDRESS, IdentifierKind.CALLSIGN)));
    }
    assignTracks(notices, nowUs);
  }

  private void prepareIndexFor(AircraftIdentifiers identifiers) {
    for (IdentifierKind identifierKind : IdentifierKind.values()) {
      String identifier = identifierOf(identifiers, identifierKind);
      if (identifier != null) {
        var _ =
            tracksByIdentifierValue(identifierKind)
                .computeIfAbsent(identifier, _ -> new ArrayList<>());
      }
    }
  }

  private Map<String, List<Track>> tracksByIdentifierValue(IdentifierKind identifierKind) {
    return tracksByIdentifier.getOrDefault(identifierKind, Map.of());
  }

  private static @Nullable String identifierOf(
      AircraftIdentifiers aircraftIdentifiers, IdentifierKind identifierKind) {
    return switch (identifierKind) {
      case HAND -> aircraftIdentifiers.track();
      case ADDRESS -> aircraftIdentifiers.address();
      case CALLSIGN -> aircraftIdentifiers.callsign();
      case SQUAWK -> aircraftIdentifiers.squawk();
    };
  }

  private static @Nullable String identifierOf(Track track, IdentifierKind identifierKind) {
    return switch (identifierKind) {
      case HAND -> track.mainId();
      case ADDRESS -> track.address();
      case CALLSIGN ->
          track.callsign() == null ? null : track.callsign().strip().toUpperCase(Locale.ROOT);
      case SQUAWK -> track.squawk();
    };
  }

  private void addToIndex(Track track) {
    for (IdentifierKind identifierKind : IdentifierKind.values()) {
      addToIndex(track, identifierKind, identifierOf(track, identifierKind));
    }
    // An officer may have chosen a track that has since been merged into this one.
    for (String mergedId : track.assessment().mergedIds()) {
      addToIndex(track, IdentifierKind.HAND, mergedId);
    }
  }

  private void addToIndex(Track track, IdentifierKind identifierKind, @Nullable String identifier) {
    List<Track> candidates =
        identifier == null ? null : tracksByIdentifierValue(identifierKind).get(identifier);
    if (candidates != null
        && (track.state() == Track.State.LOST || !lostTrackNumbers.contains(identifier))) {
      candidates.add(track);
    }
  }

  private void assignTracks(Collection<OwnNotice> notices, long nowUs) {
    Comparator<TrackClaim> priority =
        Comparator.comparing(TrackClaim::isStandIn)
            .thenComparing(each -> each.match.by() != IdentifierKind.HAND)
            .thenComparingLong(each -> each.notice.timeOutsideSpanUs(nowUs))
            .thenComparing(each -> !each.notice.isFlying())
            .thenComparing(each -> each.notice.notice().entity());
    for (OwnNotice each : notices) {
      Match match = each.isFlyingOrImminent(nowUs) ? findMatch(each.flownBy()) : Match.NONE;
      boolean isStandIn = false;
      if (!each.members().isEmpty() && each.isFlyingOrImminent(nowUs)) {
        Collection<Match> members = matchMembers(each);
        isStandIn = match.equals(Match.NONE);
        match = isStandIn ? chooseStandIn(members) : match;
      }
      matchByNotice.put(each.notice().entity(), match);
      Track track = match.track();
      if (track == null) {
        continue;
      }
      TrackClaim claim = new TrackClaim(each, match, isStandIn);
      TrackClaim previous = claimsByTrack.get(track.id());
      boolean wins = previous == null || priority.compare(claim, previous) < 0;
      TrackClaim winner = wins ? claim : previous;
      TrackClaim loser = wins ? previous : claim;
      claimsByTrack.put(track.id(), winner);
      ownTrackIds.add(track.id());
      if (loser != null) {
        matchByNotice.put(loser.notice.notice().entity(), Match.NONE);
      }
    }
  }

  private Collection<Match> matchMembers(OwnNotice notice) {
    Map<String, Match> byName = new LinkedHashMap<>();
    notice.members().forEach(name -> byName.put(name, findMatch(MemberNames.toIdentifiers(name))));
    membersByNotice.put(notice.notice().entity(), byName);
    tracksOf(byName.values()).forEach(track -> ownTrackIds.add(track.id()));
    return byName.values();
  }

  private static Match chooseStandIn(Collection<Match> members) {
    return members.stream().filter(each -> each.track() != null).findFirst().orElse(Match.NONE);
  }

  private static Stream<Track> tracksOf(Collection<Match> matches) {
    return matches.stream().flatMap(each -> Stream.ofNullable(each.track()));
  }

  /** Returns the match for the name of each of a flight's members. */
  Map<String, Match> membersOf(EntityId notice) {
    return membersByNotice.getOrDefault(notice, Map.of());
  }

  boolean leadsAnotherActiveFlight(Track track, OwnNotice notice) {
    TrackClaim claim = claimsByTrack.get(track.id());
    return claim != null
        && claim.notice.isFlying()
        && !claim.notice.notice().entity().equals(notice.notice().entity());
  }

  private Match findMatch(AircraftIdentifiers aircraftIdentifiers) {
    for (IdentifierKind identifierKind : IdentifierKind.values()) {
      String identifier = identifierOf(aircraftIdentifiers, identifierKind);
      List<Track> candidates =
          identifier == null
              ? List.of()
              : tracksByIdentifierValue(identifierKind).getOrDefault(identifier, List.of()).stream()
                  .filter(each ->
                      identifierKind == IdentifierKind.HAND
                          || !hasDifferentTransponderAddress(aircraftIdentifiers.address(), each))
                  .filter(each -> each.id().equals(each.mainId()))
                  .toList();
      if (!candidates.isEmpty()) {
        List<Track> named =
            candidates.stream()
                .filter(each ->
                    aircraftIdentifiers.callsign() != null
                        && aircraftIdentifiers
                            .callsign()
                            .equals(identifierOf(each, IdentifierKind.CALLSIGN)))
                .toList();
        return chooseBestCandidate(
            named.isEmpty() || identifierKind != IdentifierKind.ADDRESS ? candidates : named,
            identifierKind);
      }
    }
    return Match.NONE;
  }

  private static boolean hasDifferentTransponderAddress(@Nullable String address, Track track) {
    return address != null && track.address() != null && !address.equals(track.address());
  }

  private static Match chooseBestCandidate(List<Track> candidates, IdentifierKind identifierKind) {
    List<Track> live =
        candidates.stream().filter(each -> each.state() == Track.State.LIVE).toList();
    if (live.size() > 1) {
      return new Match(null, identifierKind, live.size());
    }
    return live.isEmpty()
        ? new Match(
            candidates.stream().max(Comparator.comparingLong(Track::lastUs)).orElseThrow(),
            identifierKind,
            0)
        : new Match(live.getFirst(), identifierKind, 0);
  }

  /** Returns the track that was matched to a notice, or {@link Match#NONE} if no track was. */
  Match matchFor(EntityId notice) {
    return matchByNotice.getOrDefault(notice, Match.NONE);
  }

  /**
   * Returns the IDs of all tracks that match any of the given aircraft identifiers, including
   * tracks that have been matched to another notice.
   */
  Set<String> identifiedTrackIds(AircraftIdentifiers aircraftIdentifiers) {
    return identifiedTrackIds(aircraftIdentifiers, IdentifierKind.values());
  }

  private Set<String> identifiedTrackIds(
      AircraftIdentifiers aircraftIdentifiers, IdentifierKind... kinds) {
    Set<String> trackIds = new HashSet<>();
    for (IdentifierKind identifierKind : kinds) {
      String identifier = identifierOf(aircraftIdentifiers, identifierKind);
      for (Track track :
          identifier == null
              ? List.<Track>of()
              : tracksByIdentifierValue(identifierKind).getOrDefault(identifier, List.of())) {
        if (identifierKind == IdentifierKind.HAND
            || !hasDifferentTransponderAddress(aircraftIdentifiers.address(), track)) {
          trackIds.add(track.id());
        }
      }
    }
    return trackIds;
  }

  /**
   * Returns the declared flight paths of the given notices, keyed by the ID of the track that is
   * matched to each notice. Notices without a track or without a path are omitted.
   */
  Map<String, List<DeclaredWay>> declaredPaths(Collection<OwnNotice> notices) {
    Map<String, List<DeclaredWay>> declaredPaths = new HashMap<>();
    for (OwnNotice each : notices) {
      Track track = matchFor(each.notice().entity()).track();
      if (track != null && !each.ways().isEmpty()) {
        declaredPaths.put(track.id(), each.ways());
      }
    }
    return declaredPaths;
  }

  /** Returns the track IDs of this party's aircraft. */
  Set<String> ownTrackIds() {
    return Set.copyOf(ownTrackIds);
  }
}
