package hotline.traffic.track;

import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Everything that is reported under one address, or under one track number without an address. It
 * assigns each report to a {@link SourceTrack}.
 *
 * <p>A position that continues no track of its source starts a candidate. If the source keeps
 * reporting the candidate alone, the aircraft has jumped. If it reports both in turn, two aircraft
 * share the address. Otherwise the position was an outlier. In the same way, heights without a
 * position that alternate with positions at another height reveal a second aircraft. This class is
 * not thread-safe.
 */
final class Target {
  private static final int TRACKS_MAX = 24;
  private static final int CANDIDATES_MAX = 16;

  /** The number of positions that confirm a candidate. */
  private static final int CONFIRMATIONS_NEEDED = 3;

  /** Two consecutive positions confirm a jump if they are at least this far apart in time. */
  private static final long SLOW_CONFIRMATION_US = 4_000_000;

  /** Within this distance, a second aircraft must be told from a source's recurring outliers. */
  private static final double NEAR_M = 5 * 1852;

  private static final int NEAR_CONFIRMATIONS_NEEDED = 6;

  /** A sequence of reports that continue no track of their source. */
  private static final class Candidate {
    private final SourceTrack track;
    private int positions;
    private int consecutivePositions;
    private long consecutiveSinceUs;

    /** The number of positions that the source has meanwhile reported for its tracks. */
    private int rivalPositions;

    Candidate(SourceTrack track) {
      this.track = track;
    }
  }

  /** The address, or the ID that is made of the track number. */
  final String key;

  /** The targets without an ICAO address that have been recognised as this aircraft. */
  final List<Target> guests = new ArrayList<>(0);

  /** The target of which this one is a guest. */
  @Nullable Target host;

  /** The ID that the aircraft had before its tracker learnt its address, and when that was. */
  @Nullable String formerKey;

  long formerKeyUs;

  /** The last fused track, if it may be used again, and the period in which it is valid. */
  private @Nullable Track reusable;

  private long reusableFromUs;
  private long reusableUntilUs;

  private final List<SourceTrack> tracks = new ArrayList<>(1);
  private final List<Candidate> candidates = new ArrayList<>(0);

  /** The candidate for a second aircraft that reports no position. */
  private @Nullable Candidate unlocated;

  private long discardedPositions;

  Target(String key) {
    this.key = key;
  }

  /**
   * Applies a report, and returns false if there was no room for it.
   *
   * @param numberedId the ID that is made of the report's track number, if it has one
   * @param mayGrow whether there is room for another track or candidate
   */
  boolean hear(
      String feed,
      SilenceLimits limits,
      TargetReport report,
      @Nullable String numberedId,
      boolean mayGrow) {
    root().reusable = null;
    reusable = null;
    Place place = report.place();
    SourceTrack numbered = null;
    SourceTrack latest = null;
    for (SourceTrack each : tracks) {
      if (each.isSourceOf(feed, report)) {
        if (report.trackNumber() != null && report.trackNumber().equals(each.trackNumber())) {
          numbered = each;
        }
        latest = latest == null || isLocatedLater(each, latest) ? each : latest;
      }
    }
    if (latest == null) {
      return (mayGrow || tracks.isEmpty()) && start(new SourceTrack(feed, limits, report), report);
    }
    if (place == null) {
      if (numbered == null && mayGrow && isTakenByUnlocatedAircraft(latest, report)) {
        return true;
      }
      SourceTrack owner = numbered == null ? ownerOfValues(latest, report) : numbered;
      if (owner != null) {
        owner.update(report);
      }
      return true;
    }
    SourceTrack continued = bestFit(latest, numbered, place, report);
    if (continued != null) {
      continued.update(report);
      interruptCandidates(continued);
      return true;
    }
    if (!mayGrow) {
      return false;
    }
    SourceTrack fresh = new SourceTrack(feed, limits, report);
    if (numbered == null && report.trackNumber() != null && latest.trackNumber() != null) {
      // The tracker itself says that this is another aircraft.
      fresh.numberedId = numberedId;
      return start(fresh, report);
    }
    discardedPositions++;
    return advance(
        candidateFor(fresh, place, report), Objects.requireNonNullElse(numbered, latest), report);
  }

  private static boolean isLocatedLater(SourceTrack one, SourceTrack other) {
    return (one.place() == null) == (other.place() == null)
        ? one.lastSeenUs() > other.lastSeenUs()
        : other.place() == null;
  }

  /**
   * Applies a report without a position to a second aircraft that has none, if the report fits no
   * located aircraft of its source. Returns false until that aircraft is confirmed.
   */
  private boolean isTakenByUnlocatedAircraft(SourceTrack latest, TargetReport report) {
    if (latest.place() == null || Boolean.TRUE.equals(report.onGround())) {
      return false;
    }
    SourceTrack known = null;
    boolean fitsLocated = !latest.isFresh(report.timeUs());
    for (SourceTrack each : tracks) {
      if (each.hasSameSource(latest)) {
        known = each.place() == null ? each : known;
        fitsLocated |=
            each.isFresh(report.timeUs()) && !each.values.isPositionOfOtherAircraft(report);
      }
    }
    if (known == null) {
      return !fitsLocated && advanceUnlocated(latest, report);
    }
    if (!fitsLocated || (!latest.isFresh(report.timeUs()) && known.values.agreesWith(report))) {
      known.update(report);
      return true;
    }
    known.values.takeReplacedCallsign(latest.values, report);
    return false;
  }

  private boolean advanceUnlocated(SourceTrack rival, TargetReport report) {
    if (report.pressureFt() == null) {
      return false;
    }
    Candidate candidate = unlocated;
    if (candidate == null
        || !candidate.track.hasSameSource(rival)
        || !candidate.track.values.agreesWith(report)) {
      candidate = new Candidate(new SourceTrack(rival.feed, rival.limits, report));
    } else if (rival.lastSeenUs() >= candidate.track.lastSeenUs()) {
      candidate.rivalPositions++;
    }
    candidate.track.update(report);
    boolean isConfirmed = candidate.rivalPositions == NEAR_CONFIRMATIONS_NEEDED;
    unlocated = isConfirmed ? null : candidate;
    return isConfirmed && add(candidate.track, report.timeUs());
  }

  private boolean start(SourceTrack track, TargetReport report) {
    track.update(report);
    return add(track, report.timeUs());
  }

  private boolean add(SourceTrack track, long nowUs) {
    if (tracks.size() == TRACKS_MAX) {
      SourceTrack oldest =
          tracks.stream().min(Comparator.comparingLong(SourceTrack::lastSeenUs)).orElseThrow();
      if (oldest.isFresh(nowUs)) {
        return false;
      }
      oldest.links.clear();
      tracks.remove(oldest);
    }
    track.key = key;
    return tracks.add(track);
  }

  /** Returns the track for a report without a position, or null if it cannot be determined. */
  private @Nullable SourceTrack ownerOfValues(SourceTrack latest, TargetReport report) {
    SourceTrack best = latest;
    for (SourceTrack each : tracks) {
      if (!each.equals(latest) && each.hasSameSource(latest) && each.isFresh(report.timeUs())) {
        double advantage = best.misfitOfValues(report) - each.misfitOfValues(report);
        if (Double.isNaN(advantage)) {
          return null;
        }
        best = advantage > 0 ? each : best;
      }
    }
    return best;
  }

  /** Returns the track that a position continues. A lost track yields to its source's others. */
  private @Nullable SourceTrack bestFit(
      SourceTrack latest, @Nullable SourceTrack numbered, Place place, TargetReport report) {
    SourceTrack best = null;
    double bestMisfitM = Double.POSITIVE_INFINITY;
    for (SourceTrack each : tracks) {
      boolean isEligible =
          numbered != null
              ? each.equals(numbered)
              : each.equals(latest)
                  || (each.hasSameSource(latest)
                      && each.state(report.timeUs()) != Track.State.LOST);
      double misfitM = isEligible ? each.misfitM(place, report) : Double.POSITIVE_INFINITY;
      if (isEligible && numbered == null && each.place() == null && !each.equals(latest)) {
        // An aircraft without a position gets only a position that no other track continues.
        misfitM = each.values.agreesWith(report) ? Double.MAX_VALUE : Double.POSITIVE_INFINITY;
      }
      if (misfitM < bestMisfitM) {
        best = each;
        bestMisfitM = misfitM;
      }
    }
    return best;
  }

  private void interruptCandidates(SourceTrack rival) {
    if (candidates.isEmpty()) {
      return;
    }
    dropSilentCandidates(rival.lastSeenUs());
    for (Candidate each : candidates) {
      if (each.track.hasSameSource(rival)) {
        each.consecutivePositions = 0;
        each.rivalPositions++;
      }
    }
  }

  private void dropSilentCandidates(long nowUs) {
    candidates.removeIf(
        each -> nowUs - each.track.lastSeenUs() > 2 * each.track.limits.coastingUs());
  }

  private Candidate candidateFor(SourceTrack fresh, Place place, TargetReport report) {
    dropSilentCandidates(report.timeUs());
    Candidate best = null;
    double bestMisfitM = Double.POSITIVE_INFINITY;
    for (Candidate each : candidates) {
      if (each.track.hasSameSource(fresh) && each.track.misfitM(place, report) < bestMisfitM) {
        best = each;
        bestMisfitM = each.track.misfitM(place, report);
      }
    }
    if (best == null) {
      if (candidates.size() == CANDIDATES_MAX) {
        candidates.removeFirst();
      }
      best = new Candidate(fresh);
      candidates.add(best);
    }
    return best;
  }

  /** Adds a position to a candidate, and accepts the candidate if that confirms it. */
  private boolean advance(Candidate candidate, SourceTrack rival, TargetReport report) {
    long timeUs = report.timeUs();
    if (timeUs < rival.lastSeenUs() - Tracks.HELD_US) {
      candidates.remove(candidate);
      return true;
    }
    long previousUs = candidate.track.lastSeenUs();
    candidate.track.update(report);
    if (candidate.track.lastSeenUs() == previousUs) {
      return true; // A repetition confirms nothing.
    }
    candidate.positions++;
    if (candidate.consecutivePositions++ == 0) {
      candidate.consecutiveSinceUs = timeUs;
    }
    SourceTrack stopped = stoppedTrack(candidate, timeUs);
    if (stopped != null && !stopped.equals(rival)) {
      candidates.remove(candidate);
      stopped.jumpTo(candidate.track, report);
    } else if (timeUs > rival.lastSeenUs()
        && (candidate.consecutivePositions >= CONFIRMATIONS_NEEDED
            || timeUs - candidate.consecutiveSinceUs >= SLOW_CONFIRMATION_US)) {
      candidates.remove(candidate);
      rival.jumpTo(candidate.track, report);
    } else if (isSecondAircraft(candidate, rival, timeUs)) {
      candidates.remove(candidate);
      rival.separateFromNamesake();
      return add(candidate.track, timeUs);
    }
    return true;
  }

  /** Returns a track at a confirmed candidate's height that has stopped as the candidate began. */
  private @Nullable SourceTrack stoppedTrack(Candidate candidate, long nowUs) {
    for (SourceTrack each : tracks) {
      if (candidate.positions >= CONFIRMATIONS_NEEDED
          && each.hasSameSource(candidate.track)
          && each.isFresh(nowUs)
          && each.lastSeenUs() < candidate.track.appearedUs()
          && !PairIdentity.heightsDiffer(
              each.lastState(), candidate.track.lastState(), TrackLinks.DATUM_MARGIN_FT, 1)) {
        return each;
      }
    }
    return null;
  }

  private static boolean isSecondAircraft(Candidate candidate, SourceTrack rival, long timeUs) {
    if (candidate.positions < CONFIRMATIONS_NEEDED || candidate.consecutivePositions > 1) {
      return false;
    }
    Kinematics one = candidate.track.motionAt(timeUs);
    Kinematics other = rival.motionAt(timeUs);
    if (one.distanceM(other) > NEAR_M
        || PairIdentity.heightsDiffer(one, other, TrackLinks.DATUM_MARGIN_FT, 2)) {
      return true;
    }
    return candidate.positions >= NEAR_CONFIRMATIONS_NEEDED
        && candidate.rivalPositions <= 2 * candidate.positions
        && one.distanceM(other) > 2 * PairIdentity.toleranceM(one, other);
  }

  /** Keeps the target's only track for the given period, unless the target changes. */
  void keep(Track track, long fromUs, long untilUs) {
    reusable = track;
    reusableFromUs = fromUs;
    reusableUntilUs = untilUs;
  }

  @Nullable Track keptTrack(long nowUs) {
    return nowUs >= reusableFromUs && nowUs <= reusableUntilUs ? reusable : null;
  }

  boolean hasOneSource() {
    return tracks.size() == 1 && guests.isEmpty() && host == null;
  }

  void markEnded() {
    root().reusable = null;
    tracks.forEach(SourceTrack::markEnded);
  }

  /** Returns the tracks of this target's own sources. The list must not be modified. */
  List<SourceTrack> ownTracks() {
    return tracks;
  }

  /** Returns a new list of the tracks of this target and of its guests. */
  List<SourceTrack> allTracks() {
    List<SourceTrack> all = new ArrayList<>(tracks);
    guests.forEach(each -> all.addAll(each.tracks));
    return all;
  }

  /** Returns the target under whose key this one is shown. */
  Target root() {
    return host == null ? this : host;
  }

  boolean hasAddress() {
    return key.indexOf('/') < 0;
  }

  boolean hasIcaoAddress() {
    return hasAddress() && !key.startsWith("~");
  }

  /** Makes another target, and its guests, guests of this one. */
  void admit(Target guest) {
    List<Target> all = new ArrayList<>(guest.guests);
    all.addFirst(guest);
    guest.guests.clear();
    guest.reusable = null;
    reusable = null;
    for (Target each : all) {
      each.host = this;
      each.tracks.forEach(track -> track.shownId = null);
      guests.add(each);
    }
  }

  /** Makes a guest a target of its own again. */
  void release(Target guest) {
    reusable = null;
    guest.reusable = null;
    guests.remove(guest);
    guest.host = null;
    for (SourceTrack each : guest.tracks) {
      each.shownId = null;
      each.formerId = null;
      each.doubts.setContradicted(false);
    }
  }

  /** Gives up the ID that a second aircraft has from its track number, which is to be reused. */
  void releaseId(String numberedId) {
    reusable = null;
    for (SourceTrack each : allTracks()) {
      if (numberedId.equals(each.numberedId)) {
        each.numberedId = null;
        each.markEnded();
      }
      each.shownId = numberedId.equals(each.shownId) ? null : each.shownId;
      each.formerId = numberedId.equals(each.formerId) ? null : each.formerId;
    }
  }

  /** Cuts all references from other targets to this one. */
  void discard() {
    if (host != null) {
      host.release(this);
    }
    List.copyOf(guests).forEach(this::release);
    tracks.forEach(each -> each.links.clear());
  }

  /** Returns the number of tracks and candidates. */
  int size() {
    return tracks.size() + candidates.size();
  }

  long discardedPositions() {
    return discardedPositions;
  }

  boolean isLive(long nowUs) {
    return allTracks().stream().anyMatch(each -> each.state(nowUs) == Track.State.LIVE);
  }

  /** Returns whether every source has long been silent, and none shows one of the given tracks. */
  boolean hasExpired(long nowUs, Set<String> retainedIds) {
    for (SourceTrack each : guests.isEmpty() ? tracks : allTracks()) {
      if (nowUs - each.values.lastReportUs <= each.limits.lostUs() + Tracks.LOST_RETENTION_US
          || retainedIds.contains(Objects.requireNonNullElse(each.shownId, key))) {
        return false;
      }
    }
    return true;
  }

  long lastSeenUs() {
    long latestUs = Long.MIN_VALUE;
    for (SourceTrack each : tracks) {
      latestUs = Math.max(latestUs, each.lastSeenUs());
    }
    return latestUs;
  }
}
