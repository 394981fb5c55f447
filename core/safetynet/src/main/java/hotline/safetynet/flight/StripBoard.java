package hotline.safetynet.flight;

import hotline.safetynet.danger.Evidence;
import hotline.safetynet.flight.Strip.State;
import hotline.traffic.report.AircraftStatus.Emergency;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.SilenceLimits;
import hotline.traffic.track.Track;
import hotline.traffic.track.Tracks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one strip for each of our aircraft.
 *
 * <p>A {@link AircraftRole} only finds an aircraft. From then on the strip follows it by {@link
 * TrackSuccession}, and once it is airborne, only its landing or a release closes the strip. Two
 * strips that arrive at one track become one. A further airborne track that fits a role gets a
 * strip of its own, so that both are checked and neither hides the loss of the other.
 *
 * <p>This class is thread-safe, and does no I/O while it holds its lock.
 */
public final class StripBoard {
  /** Further losses sound, so that the silent ones cannot pile up unnoticed. */
  public static final int EXPECTED_LOSSES_MAX = 100;

  /** The number of strips that outlast their roles. The least important are closed above it. */
  static final int WITHOUT_ROLE_MAX = 2_000;

  /** Limits the strips for copies of one identifier. Further copies are still checked as ours. */
  private static final int COPIES_PER_ROLE_MAX = MemberNames.MEMBERS_MAX;

  /** How long a landed aircraft remains ours without a role: one shift. */
  static final long LANDED_RETENTION_US = 43_200_000_000L;

  private static final int RELEASES_MAX = 2 * WITHOUT_ROLE_MAX;

  /**
   * The input of one update.
   *
   * @param nowUs the time on the clock of the tracks, which is UTC once the offset is added
   * @param isEndangered tests whether a track is in an emergency or in an alarm that has not ended
   */
  public record Input(
      long nowUs,
      long clockOffsetUs,
      List<OwnNotice> flights,
      List<String> standing,
      List<Track> tracks,
      FeedOutages outages,
      Map<String, SilenceLimits> limitsByFeed,
      Airfields airfields,
      Predicate<Strip> isEndangered) {
    /** Returns how long a feed may take to report an aircraft. */
    private long lostUs(String feed) {
      return limitsByFeed.getOrDefault(feed, SilenceLimits.DEFAULT).lostUs();
    }
  }

  /**
   * The end of the watch over an aircraft that has not been seen to land.
   *
   * @param atUs the time in µs since 1970 UTC
   * @param officer who released it; null if the node did so to make room
   */
  public record Release(long atUs, @Nullable String officer, Strip strip) {}

  /**
   * What must survive a restart, with its times in µs since 1970 UTC.
   *
   * @param spentNumbers the track numbers that an officer has named, and whose tracks have ended
   */
  public record Stored(List<Strip> strips, long lastNumber, Set<String> spentNumbers) {}

  private final Map<Long, OpenStrip> strips = new TreeMap<>();
  private final Set<String> spentNumbers = new HashSet<>();
  private final Deque<Release> unsavedReleases = new ArrayDeque<>();
  private final Map<String, Long> lastFailedUsByFeed = new HashMap<>();
  private final TrackOrigins origins = new TrackOrigins();
  private AircraftRoles roles = AircraftRoles.NONE;
  private Airfields airfields = Airfields.NONE;
  private long lastNumber;
  private long restoredUs = Long.MIN_VALUE;
  private long clockOffsetUs;

  /** Continues from an earlier run. Each airborne aircraft has its feed's time to be seen again. */
  public synchronized void restore(Stored stored, long nowUs) {
    strips.clear();
    stored.strips().forEach(each -> strips.put(each.number(), new OpenStrip(each)));
    lastNumber = Math.max(lastNumber, stored.lastNumber());
    spentNumbers.addAll(stored.spentNumbers());
    restoredUs = nowUs;
    stored.strips().stream()
        .filter(Strip::isMissing)
        .flatMap(each -> Stream.ofNullable(each.seen()))
        .forEach(each -> lastFailedUsByFeed.put(each.feed(), nowUs));
  }

  public synchronized Stored stored() {
    return new Stored(
        strips.values().stream().map(each -> each.toStrip().shiftedBy(clockOffsetUs)).toList(),
        lastNumber,
        Set.copyOf(spentNumbers));
  }

  /** Returns whether any strip has had a track. */
  public synchronized boolean hasSeenAircraft() {
    return strips.values().stream().anyMatch(each -> each.seen() != null);
  }

  /** Follows the aircraft. The time must not decrease from call to call. */
  public synchronized Strips update(Input input) {
    clockOffsetUs = input.clockOffsetUs();
    long utcUs = input.nowUs() + clockOffsetUs;
    roles = roles.updated(input.flights(), input.standing());
    airfields = input.airfields();
    origins.update(strips.isEmpty() && roles.all().isEmpty() ? List.of() : input.tracks());
    TrackIndex index = indexOf(input.tracks());
    Map<String, OpenStrip> byTrack = followTracks(index, input.nowUs());
    noteLosses(input);
    noteFailedFeeds(input);
    noteSpentNumbers(index, input.nowUs());

    Map<AircraftRole, OpenStrip> holders = new HashMap<>();
    for (OpenStrip strip : strips.values()) {
      roles.retainRolesOf(strip);
      strip.roles.removeIf(
          each -> roles.all().contains(each) && holders.putIfAbsent(each, strip) != null);
    }
    Map<AircraftRole, Candidates> found = new LinkedHashMap<>();
    for (AircraftRole role : roles.all()) {
      OpenStrip holder = holders.computeIfAbsent(role, _ -> open(role, input.nowUs()));
      holder.roles.add(role);
      Candidates candidates =
          Candidates.find(
              role,
              index,
              spentNumbers,
              each -> squawkCounts(role, holder, each, input.nowUs()),
              input.nowUs());
      found.put(role, candidates);
      holders.put(role, bind(role, holder, candidates, byTrack, input.nowUs()));
    }
    Set<String> claimedIds = new HashSet<>();
    found.forEach((role, candidates) -> {
      candidates.all().forEach(each -> claimedIds.add(each.id()));
      openCopies(role, candidates, byTrack, input.nowUs());
    });
    strips.values().forEach(each -> roles.assign(each, utcUs));
    Map<Long, Evidence> closed = new HashMap<>();
    for (OpenStrip each : strips.values()) {
      if (isOver(each, claimedIds, input)) {
        closed.put(
            each.number,
            each.isReleased()
                ? Evidence.RELEASED
                : each.state() == State.NOT_SEEN ? Evidence.RECORDING_ENDED : Evidence.LANDED);
      }
    }
    strips.keySet().removeAll(closed.keySet());
    makeRoom(utcUs).forEach(each -> closed.put(each, Evidence.RELEASED));
    return publish(holders, found, closed, index, input.nowUs());
  }

  private TrackIndex indexOf(List<Track> tracks) {
    var index = new TrackIndex();
    for (AircraftRole role : roles.all()) {
      index.register(kind -> TrackIndex.identifierOf(role.identifiers(), kind));
    }
    for (OpenStrip strip : strips.values()) {
      LastSeen seen = strip.seen();
      if (seen != null) {
        index.register(kind -> TrackIndex.identifierOf(seen, kind));
        index.register(kind -> TrackIndex.identifierOf(strip.identifiers(), kind));
        strip
            .formerTracks
            .keySet()
            .forEach(id -> index.register(kind -> kind == IdentifierKind.HAND ? id : null));
      }
    }
    index.fill(tracks);
    return index;
  }

  /** Moves each strip to its track, and returns the strips that are in contact by track. */
  private Map<String, OpenStrip> followTracks(TrackIndex index, long nowUs) {
    var succession = new TrackSuccession(index, origins, spentNumbers, restoredUs, nowUs);
    strips.values().forEach(succession::noteFollower);
    Map<String, OpenStrip> byTrack = new HashMap<>();
    // Of two strips for one aircraft, that with the longer history of flight survives.
    for (OpenStrip strip :
        strips.values().stream()
            .filter(each -> each.seen() != null)
            .sorted(Comparator.comparing(each -> !each.state().mayBeFlying()))
            .toList()) {
      Track track = succession.trackOf(strip, Objects.requireNonNull(strip.seen()));
      boolean isInContact = track != null && TrackSuccession.isInContact(track, nowUs);
      OpenStrip same = track != null && isInContact ? byTrack.putIfAbsent(track.id(), strip) : null;
      if (same == null) {
        strip.follow(track, airfields, nowUs);
        succession.noteFollower(strip);
      } else {
        same.absorb(strip);
        strips.remove(strip.number);
      }
    }
    return byTrack;
  }

  private void noteLosses(Input input) {
    long expected = strips.values().stream().filter(OpenStrip::isExpectedLoss).count();
    for (OpenStrip strip : strips.values()) {
      LastSeen seen = strip.seen();
      if (seen != null && strip.state() == State.AIRBORNE && isLost(strip, seen, input)) {
        Strip last = strip.toStrip();
        boolean mayBeExpected =
            expected < EXPECTED_LOSSES_MAX
                && !input.outages().failedSinceUs().containsKey(seen.feed())
                && !input.isEndangered().test(last);
        strip.lose(
            mayBeExpected ? ExpectedLosses.of(last, roles, airfields, clockOffsetUs) : null,
            input.nowUs());
        expected += strip.isExpectedLoss() ? 1 : 0;
      } else if (strip.isExpectedLoss()
          && roles
              .stopOf(strip.toStrip(), clockOffsetUs)
              .filter(stop -> stop.isOverAt(input.nowUs() + clockOffsetUs))
              .isPresent()) {
        strip.lose(null, input.nowUs());
      }
    }
  }

  private void noteFailedFeeds(Input input) {
    long nowUs = input.nowUs();
    input.outages().failedSinceUs().keySet().forEach(each -> lastFailedUsByFeed.put(each, nowUs));
    lastFailedUsByFeed
        .entrySet()
        .removeIf(each -> nowUs - each.getValue() > input.lostUs(each.getKey()));
  }

  /**
   * Returns whether an airborne aircraft is no longer seen. A track that its radar has ended is
   * given time for its successor to appear.
   */
  private boolean isLost(OpenStrip strip, LastSeen seen, Input input) {
    Track track = strip.track();
    long nowUs = input.nowUs();
    long silentUs = nowUs - Math.max(seen.heardUs(), restoredUs);
    if (track == null || strip.hasOutdatedTrack()) {
      return silentUs > input.lostUs(seen.feed());
    }
    return TrackSuccession.isInContact(track, nowUs)
        ? !TrackSuccession.isCurrent(track, nowUs)
            && input.outages().failedSinceUs().containsKey(seen.feed())
        : silentUs > Tracks.HELD_US;
  }

  /** Notes the named track numbers that have ended, because a radar may use them again. */
  private void noteSpentNumbers(TrackIndex index, long nowUs) {
    Set<String> named = new HashSet<>();
    roles.all().forEach(each -> named.add(each.identifiers().track()));
    for (OpenStrip strip : strips.values()) {
      String number = strip.identifiers().track();
      named.add(number);
      if (number != null
          && MemberNames.isTrackNumber(number)
          && ((strip.state() == State.NOT_SEEN && strip.sinceUs() == nowUs && !strip.isInContact())
              || index.find(IdentifierKind.HAND, number).stream()
                  .anyMatch(each -> !TrackSuccession.isInContact(each, nowUs)))) {
        spentNumbers.add(number);
      }
    }
    spentNumbers.retainAll(named);
  }

  /**
   * Returns whether a squawk identifies a track. Squawks are reused, so one counts only if the
   * flight may be under way, and the aircraft is not known to be another track.
   */
  private boolean squawkCounts(AircraftRole role, OpenStrip holder, Track track, long nowUs) {
    OwnNotice flight = roles.flightOf(role);
    if (flight != null && !flight.isFlyingOrImminent(nowUs + clockOffsetUs)) {
      return false;
    }
    LastSeen seen = holder.seen();
    boolean isKnown =
        holder.state().mayBeFlying() || (flight != null && holder.hasFlown(flight.id()));
    return seen == null || !isKnown || !seen.conflictsWith(track);
  }

  /**
   * Returns the strip that holds a role from now on. An aircraft that may be flying gives up a role
   * only while it is seen, and only to a flying track that a stronger identifier fits. After an
   * expected loss, another aircraft may take over the role, as after a landing.
   */
  private OpenStrip bind(
      AircraftRole role,
      OpenStrip holder,
      Candidates found,
      Map<String, OpenStrip> byTrack,
      long nowUs) {
    List<Track> flying = found.best().stream().filter(each -> !each.onGround()).toList();
    List<Track> choice = flying.isEmpty() ? found.best() : flying;
    if (holder.track() != null && choice.contains(holder.track())) {
      holder.matchedBy(found.kind());
      return holder;
    }
    IdentifierKind by = holder.by();
    boolean mayMove =
        !holder.state().mayBeFlying()
            || (holder.isExpectedLoss()
                && !flying.isEmpty()
                && found.kind() != IdentifierKind.SQUAWK)
            || (holder.state() == State.AIRBORNE
                && !flying.isEmpty()
                && by != null
                && found.kind().compareTo(by) < 0);
    if (choice.size() != 1 || !mayMove) {
      return holder;
    }
    Track track = choice.getFirst();
    OpenStrip next = byTrack.get(track.id());
    if (next == null) {
      next = holder.seen() == null ? holder : open(role, nowUs);
      next.follow(track, airfields, nowUs);
      byTrack.put(track.id(), next);
    }
    holder.roles.remove(role);
    next.roles.add(role);
    next.matchedBy(found.kind());
    return next;
  }

  /** Opens a strip for each flying track that a role fits and that has none. A ghost gets none. */
  private void openCopies(
      AircraftRole role, Candidates found, Map<String, OpenStrip> byTrack, long nowUs) {
    long count = found.all().stream().filter(each -> byTrack.containsKey(each.id())).count();
    for (Track track : found.all()) {
      if (count <= COPIES_PER_ROLE_MAX
          && !byTrack.containsKey(track.id())
          && !track.onGround()
          && (!track.isDoubtful() || track.assessment().emergency() != Emergency.NONE)) {
        OpenStrip copy = open(role, nowUs);
        copy.follow(track, airfields, nowUs);
        byTrack.put(track.id(), copy);
        count++;
      }
    }
  }

  private OpenStrip open(AircraftRole role, long nowUs) {
    var strip = new OpenStrip(++lastNumber, role, nowUs);
    strips.put(strip.number, strip);
    return strip;
  }

  private boolean hasRole(OpenStrip strip) {
    return strip.roles.stream().anyMatch(roles.all()::contains);
  }

  /** Returns whether a strip closes. A role that loses its strip gets an expected one. */
  private boolean isOver(OpenStrip strip, Set<String> claimedIds, Input input) {
    LastSeen seen = strip.seen();
    if (seen == null) {
      return !hasRole(strip);
    }
    boolean isNamed = hasRole(strip) || claimedIds.contains(seen.track());
    if (strip.isReleased() && (strip.state() != State.AIRBORNE || !isNamed)) {
      return true;
    }
    return switch (strip.state()) {
      case EXPECTED -> !isNamed || !strip.isInContact();
      case AIRBORNE -> false;
      // The end of a recording is no loss.
      case NOT_SEEN -> input.outages().finished().contains(seen.feed());
      case LANDED -> input.nowUs() - strip.sinceUs() > LANDED_RETENTION_US;
    };
  }

  /**
   * Closes the oldest landed strips, and then the oldest that are not seen, which is logged.
   * Returns their numbers.
   */
  private List<Long> makeRoom(long utcUs) {
    if (strips.size() <= WITHOUT_ROLE_MAX) {
      return List.of();
    }
    List<OpenStrip> idle =
        strips.values().stream()
            .filter(each -> each.state() != State.AIRBORNE && !hasRole(each))
            .sorted(
                Comparator.comparing((OpenStrip each) -> each.state() == State.NOT_SEEN)
                    .thenComparingLong(OpenStrip::sinceUs))
            .toList();
    List<OpenStrip> excess = idle.subList(0, Math.max(0, idle.size() - WITHOUT_ROLE_MAX));
    for (OpenStrip each : excess) {
      strips.remove(each.number);
      if (each.state() == State.NOT_SEEN) {
        log(new Release(utcUs, null, each.toStrip().shiftedBy(clockOffsetUs)));
      }
    }
    return excess.stream().map(each -> each.number).toList();
  }

  private Strips publish(
      Map<AircraftRole, OpenStrip> holders,
      Map<AircraftRole, Candidates> found,
      Map<Long, Evidence> closed,
      TrackIndex index,
      long nowUs) {
    Map<Long, Strips.Followed> followed = new LinkedHashMap<>();
    Set<String> ownIds = new HashSet<>();
    for (OpenStrip each : strips.values()) {
      // A former track that reports again is a separate track, and may be another aircraft.
      each.formerTracks
          .entrySet()
          .removeIf(former ->
              index.find(IdentifierKind.HAND, former.getKey()).stream()
                  .anyMatch(track ->
                      track.id().equals(former.getKey()) && track.lastUs() > former.getValue()));
      followed.put(
          each.number,
          new Strips.Followed(
              each.toStrip(), each.track(), List.copyOf(each.formerTracks.keySet())));
      ownIds.addAll(each.trackIds(index, nowUs));
    }
    Map<AircraftRole, Strips.Claim> claims = new HashMap<>();
    found.forEach((role, candidates) -> {
      OpenStrip holder = Objects.requireNonNull(holders.get(role));
      if (!followed.containsKey(holder.number)) {
        holder = open(role, nowUs);
        holder.roles.add(role);
        followed.put(holder.number, new Strips.Followed(holder.toStrip(), null, List.of()));
      }
      List<String> ids = new ArrayList<>(holder.trackIds(index, nowUs));
      candidates.all().forEach(each -> ids.add(each.id()));
      ownIds.addAll(ids);
      claims.put(
          role,
          new Strips.Claim(
              Objects.requireNonNull(followed.get(holder.number)),
              candidates.best().size(),
              ids.isEmpty() ? Set.of() : index.withAliases(ids)));
    });
    return new Strips(
        clockOffsetUs,
        List.copyOf(followed.values()),
        index.withAliases(ownIds),
        claims,
        closed,
        Set.copyOf(lastFailedUsByFeed.keySet()));
  }

  /**
   * Releases those of the given strips that have been seen, and returns them as they were. The next
   * update shows the result.
   */
  public synchronized List<Strip> release(Predicate<Strip> which, String officer, long utcUs) {
    List<Strip> released = new ArrayList<>();
    for (OpenStrip each : strips.values()) {
      Strip strip = each.toStrip().shiftedBy(clockOffsetUs);
      if (strip.state() != State.EXPECTED && !strip.isReleased() && which.test(strip)) {
        each.release();
        released.add(strip);
        log(new Release(utcUs, officer, strip));
      }
    }
    return released;
  }

  private void log(Release release) {
    unsavedReleases.add(release);
    if (unsavedReleases.size() > RELEASES_MAX) {
      unsavedReleases.remove();
    }
  }

  /** Returns the releases that have not been stored, the oldest first. */
  public synchronized List<Release> unsavedReleases() {
    return List.copyOf(unsavedReleases);
  }

  public synchronized void onSaved(List<Release> saved) {
    saved.forEach(unsavedReleases::remove);
  }

  /** Lets a track number identify an aircraft again, because an officer has just chosen it. */
  public synchronized void onIdentified(String trackId) {
    spentNumbers.remove(trackId);
  }
}
