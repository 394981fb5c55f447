package hotline.safetynet.flight;

import hotline.safetynet.flight.Strip.ExpectedLoss;
import hotline.safetynet.flight.Strip.State;
import hotline.traffic.track.Track;
import hotline.traffic.track.Tracks;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one strip. Only what the feeds show changes the state; no flight does.
 *
 * <pre>
 *   EXPECTED, LANDED   -- a track flies ------------&gt; AIRBORNE
 *   AIRBORNE           -- its track is lost --------&gt; NOT_SEEN
 *   NOT_SEEN           -- a succeeding track flies -&gt; AIRBORNE
 *   AIRBORNE, NOT_SEEN -- slow and on the ground ---&gt; LANDED
 * </pre>
 *
 * <p>This class is not thread-safe.
 */
final class OpenStrip {
  // A radar may show a parked aircraft without the ground flag, so a take-off needs one of these.
  static final int FLYING_KNOTS = 45;
  private static final int LIFT_OFF_CLIMB_FPM = 300;
  private static final int LIFT_OFF_HEIGHT_FT = 300;
  private static final double LIFT_OFF_DISTANCE_NM = 1.5;

  /**
   * The highest speed of a landing. Receivers may repeat that speed for a parked aircraft, so a
   * lower one shows a take-off only together with a run of some length.
   */
  private static final int LANDING_MAX_KNOTS = 200;

  private static final double TAKE_OFF_RUN_MIN_NM = 0.2;
  private static final long TAKE_OFF_RUN_MAX_US = 60_000_000;

  /**
   * How long a missing aircraft must be heard without a position before its loss ends. At the edge
   * of coverage, single replies come and go for minutes.
   */
  private static final long UNLOCATED_RETURN_US = 180_000_000;

  /** How long further messages may arrive with the timestamp of the last one. */
  private static final long SAME_REPORT_US = 5_000_000;

  private static final int FLOWN_MAX = 16;
  private static final int FORMER_TRACKS_MAX = 4;

  final long number;
  final Set<AircraftRole> roles = new LinkedHashSet<>();

  /** The latest tracks that the present one has succeeded, with the time of their last reports. */
  final SequencedMap<String, Long> formerTracks = new LinkedHashMap<>();

  private final SequencedSet<String> flown = new LinkedHashSet<>();
  private State state = State.EXPECTED;
  private long sinceUs;
  private AircraftIdentifiers identifiers;
  private @Nullable String flight;
  private @Nullable IdentifierKind by;
  private @Nullable LastSeen seen;
  private @Nullable PositionFix ground;
  private @Nullable PositionFix routeEnd;
  private @Nullable ExpectedLoss expectedLoss;
  private boolean isUnconfirmed;
  private boolean isReleased;

  // The remaining fields are not stored.
  private final GroundFlag groundFlag = new GroundFlag();
  private @Nullable Track track;
  private boolean isInContact;
  private boolean hasActiveRole;
  private long contactSinceUs;
  private long liftOffUs;

  /** Opens an expected strip for the aircraft of a role, without giving it that role. */
  OpenStrip(long number, AircraftRole role, long nowUs) {
    this.number = number;
    identifiers = role.identifiers();
    flight = role.flight();
    sinceUs = nowUs;
  }

  OpenStrip(Strip stored) {
    number = stored.number();
    state = stored.state();
    sinceUs = stored.sinceUs();
    identifiers = stored.identifiers();
    flight = stored.flight();
    roles.addAll(stored.roles());
    flown.addAll(stored.flown());
    by = stored.by();
    seen = stored.seen();
    ground = stored.ground();
    routeEnd = stored.routeEnd();
    expectedLoss = stored.expectedLoss();
    isUnconfirmed = stored.isUnconfirmed();
    isReleased = stored.isReleased();
    PositionFix fix = seen == null || !seen.onGround() ? null : seen.fix();
    if (state == State.AIRBORNE && fix != null && fix.isSlowerThan(FLYING_KNOTS)) {
      groundFlag.refute();
    }
  }

  /** Takes the aircraft's track of this update, which may be lost or missing. */
  void follow(@Nullable Track next, Airfields airfields, long nowUs) {
    contactSinceUs = isInContact ? contactSinceUs : nowUs;
    track = next;
    isInContact = next != null && TrackSuccession.isInContact(next, nowUs);
    LastSeen before = seen;
    if (next == null || !TrackSuccession.isCurrent(next, nowUs)) {
      if (!state.mayBeFlying() && wasLastSeenTakingOff()) {
        takeOff(nowUs);
      } else if (state == State.AIRBORNE
          && before != null
          && groundFlag.precededShutdown(before)
          && groundFlag.showsLanding(before, false, ground, airfields)) {
        stand(before, false, nowUs);
      }
      return;
    }
    if (hasOutdatedTrack() || (before != null && hasNoNewReport(next, before, nowUs))) {
      return;
    }
    noteFormerTrack(before, next.id());
    LastSeen now = LastSeen.of(next, before);
    seen = now;
    isUnconfirmed =
        next.address() == null
            && !isIdentified(next)
            && before != null
            && (isUnconfirmed
                || (before.squawk() != null && !before.squawk().equals(now.squawk())));
    if (before != null) {
      groundFlag.update(before, next);
      noteLiftOff(before, next);
    }
    // Most feeds report no height on the ground, so the first one after lift-off stands for it.
    if (ground != null
        && now.fix() != null
        && next.hasHeight()
        && next.lastUs() - liftOffUs <= Tracks.HELD_US) {
      ground = ground.withHeight(now.fix().heightFt());
      liftOffUs = 0;
    }
    if (!state.mayBeFlying() && isClimbingWithGroundFlag(next, airfields)) {
      groundFlag.refute();
      takeOff(nowUs);
    } else if (isOnGround(next, now, airfields)) {
      stand(now, next.hasHeight() && !isClimbing(next.climbFpm()), nowUs);
    } else if (state == State.NOT_SEEN) {
      boolean isLocated = next.place() != null && next.state() == Track.State.LIVE;
      if (isFlying(next)
          && (isLocated
              || isExpectedLoss()
              || next.lastUs() - contactSinceUs >= UNLOCATED_RETURN_US)) {
        enter(State.AIRBORNE, nowUs);
      }
    } else if (state != State.AIRBORNE && isFlying(next)) {
      takeOff(nowUs);
    }
  }

  /** Returns whether a track has changed only because its values or sources have expired. */
  private static boolean hasNoNewReport(Track next, LastSeen before, long nowUs) {
    return before.track().equals(next.id())
        && before.heardUs() == next.lastUs()
        && nowUs - next.lastUs() > SAME_REPORT_US;
  }

  /**
   * Returns whether a late feed has taken over the track with a report from before the present
   * state, such as one from the apron after the take-off. That report says nothing about now.
   */
  boolean hasOutdatedTrack() {
    long delayUs = track == null ? 0 : track.assessment().delayUs();
    return track != null
        && seen != null
        && delayUs > 0
        && !track.source().equals(seen.feed())
        && track.lastUs() - delayUs < Math.min(sinceUs, seen.heardUs());
  }

  private void takeOff(long nowUs) {
    flown.clear();
    routeEnd = null;
    enter(State.AIRBORNE, nowUs);
  }

  /**
   * Notes that the aircraft is on the ground, and where.
   *
   * @param hasElevation false if its last height was reported in flight or in a climb
   */
  private void stand(LastSeen now, boolean hasElevation, long nowUs) {
    PositionFix fix = now.fix();
    Integer knownFt = ground != null && isNear(fix, ground) ? ground.heightFt() : null;
    ground = fix == null || hasElevation ? fix : fix.withHeight(knownFt);
    seen = now.withoutDescent();
    enter(state == State.EXPECTED ? state : State.LANDED, nowUs);
  }

  /**
   * Returns whether the aircraft stands or taxis. An aircraft that is first seen on an airfield
   * needs no ground flag.
   */
  private boolean isOnGround(Track next, LastSeen now, Airfields airfields) {
    PositionFix fix = now.fix();
    if (!next.hasLanded()) {
      return state == State.EXPECTED
          && ground == null
          && fix != null
          && ExpectedLosses.isTaxiing(fix, null, airfields);
    }
    return state != State.AIRBORNE
        || groundFlag.showsLanding(now, next.hasHeight(), ground, airfields);
  }

  /** Returns whether a feed shows the aircraft climbing away from its stand despite its flag. */
  private boolean isClimbingWithGroundFlag(Track next, Airfields airfields) {
    PositionFix fix = next.hasLanded() && isClimbing(next.climbFpm()) ? PositionFix.of(next) : null;
    return fix != null
        && ground != null
        && ground.heightFt() != null
        && isNear(fix, ground)
        && !ExpectedLosses.isAtGroundLevel(fix, ground, airfields);
  }

  private static boolean isClimbing(@Nullable Integer climbFpm) {
    return climbFpm != null && climbFpm >= LIFT_OFF_CLIMB_FPM;
  }

  private boolean wasLastSeenTakingOff() {
    PositionFix last = seen == null ? null : seen.fix();
    return last != null
        && ground != null
        && last.atUs() - ground.atUs() <= TAKE_OFF_RUN_MAX_US
        && hasFlyingSpeed(last, ground);
  }

  private static boolean hasFlyingSpeed(PositionFix fix, PositionFix parked) {
    int knots = Objects.requireNonNullElse(fix.knots(), 0);
    return knots > LANDING_MAX_KNOTS
        || (knots >= FLYING_KNOTS && fix.distanceNm(parked) >= TAKE_OFF_RUN_MIN_NM);
  }

  private void noteFormerTrack(@Nullable LastSeen former, String presentId) {
    formerTracks.remove(presentId);
    if (former != null && !former.track().equals(presentId)) {
      formerTracks.putLast(former.track(), former.heardUs());
    }
    if (formerTracks.size() > FORMER_TRACKS_MAX) {
      formerTracks.pollFirstEntry();
    }
  }

  private boolean isIdentified(Track next) {
    String callsign = TrackIndex.identifierOf(next, IdentifierKind.CALLSIGN);
    return next.id().equals(identifiers.track())
        || (callsign != null && callsign.equals(identifiers.callsign()))
        || (next.squawk() != null && next.squawk().equals(identifiers.squawk()));
  }

  private static boolean isNear(@Nullable PositionFix one, PositionFix other) {
    return one != null && one.distanceNm(other) <= LIFT_OFF_DISTANCE_NM;
  }

  /** Notes the time at which the aircraft is seen to drop its ground flag near its stand. */
  private void noteLiftOff(LastSeen before, Track next) {
    PositionFix last = before.fix();
    PositionFix fix = before.onGround() && !next.onGround() ? PositionFix.of(next) : null;
    if (last != null
        && fix != null
        && fix.atUs() - last.atUs() <= Tracks.HELD_US
        && !state.mayBeFlying()
        && isNear(ground, fix)) {
      liftOffUs = fix.atUs();
    }
  }

  private boolean isFlying(Track next) {
    PositionFix fix = PositionFix.of(next);
    if (next.onGround() || (fix == null && !next.hasHeight())) {
      return false;
    }
    PositionFix parked = ground;
    if (state == State.NOT_SEEN || parked == null) {
      return true;
    }
    if (fix == null || fix.knots() == null) {
      return next.hasHeight() || (fix != null && !isNear(fix, parked));
    }
    return hasFlyingSpeed(fix, parked)
        || isClimbing(fix.climbFpm())
        || !isNear(fix, parked)
        || (fix.heightFt() != null
            && parked.heightFt() != null
            && fix.heightFt() - parked.heightFt() >= LIFT_OFF_HEIGHT_FT);
  }

  /** Notes that an airborne aircraft is no longer seen, and why that is expected, if it is. */
  void lose(@Nullable ExpectedLoss reason, long nowUs) {
    enter(State.NOT_SEEN, nowUs);
    expectedLoss = reason;
  }

  private void enter(State next, long nowUs) {
    if (next != state) {
      state = next;
      sinceUs = nowUs;
      expectedLoss = null;
    }
  }

  /**
   * Notes what the aircraft's roles say now.
   *
   * @param main the role that names the aircraft, with its flight if it has one
   * @param underWay the flights that the aircraft is flying if it is airborne
   */
  void assign(AircraftRole main, @Nullable OwnNotice mainFlight, List<String> underWay) {
    identifiers = main.identifiers();
    hasActiveRole = mainFlight != null && mainFlight.isFlying();
    if (state == State.AIRBORNE) {
      // A new flight renews the watch over a released aircraft.
      isReleased &= !flown.addAll(underWay);
      while (flown.size() > FLOWN_MAX) {
        flown.removeFirst();
      }
    }
    // An airborne aircraft keeps its ended flight until the next one is under way.
    if (mainFlight != null
        && (flight == null || !flown.contains(flight) || underWay.contains(mainFlight.id()))) {
      flight = mainFlight.id();
      routeEnd = mainFlight.routeEnd();
    }
  }

  void unassign() {
    hasActiveRole = false;
  }

  void matchedBy(IdentifierKind kind) {
    by = by == null || kind.compareTo(by) < 0 ? kind : by;
  }

  /** Takes over another strip that has turned out to be the same aircraft. */
  void absorb(OpenStrip other) {
    if (track != null) {
      noteFormerTrack(other.seen, track.id());
    }
    roles.addAll(other.roles);
    flown.addAll(other.flown);
    isReleased &= other.isReleased || !other.state.mayBeFlying();
    if (other.by != null) {
      matchedBy(other.by);
    }
  }

  /** Returns the present and former tracks, unless another aircraft now has that ID. */
  List<String> trackIds(TrackIndex index, long nowUs) {
    LastSeen last = seen;
    Track own = track;
    return last == null
        ? List.of()
        : Stream.concat(
                Stream.of(own == null ? null : own.id(), last.track()),
                formerTracks.keySet().stream())
            .flatMap(Stream::ofNullable)
            .filter(id ->
                (own != null && id.equals(own.id()))
                    || id.equals(last.address())
                    || index.find(IdentifierKind.HAND, id).stream()
                        .noneMatch(each -> TrackSuccession.isCurrent(each, nowUs)))
            .distinct()
            .toList();
  }

  void release() {
    isReleased = true;
  }

  boolean hasFlown(@Nullable String flightId) {
    return flown.contains(flightId);
  }

  State state() {
    return state;
  }

  long sinceUs() {
    return sinceUs;
  }

  AircraftIdentifiers identifiers() {
    return identifiers;
  }

  @Nullable IdentifierKind by() {
    return by;
  }

  @Nullable LastSeen seen() {
    return seen;
  }

  @Nullable Track track() {
    return track;
  }

  boolean isInContact() {
    return isInContact;
  }

  boolean hasActiveRole() {
    return hasActiveRole;
  }

  boolean isExpectedLoss() {
    return expectedLoss != null;
  }

  boolean isUnconfirmed() {
    return isUnconfirmed;
  }

  boolean isReleased() {
    return isReleased;
  }

  Strip toStrip() {
    return new Strip(
        number,
        state,
        sinceUs,
        identifiers,
        flight,
        List.copyOf(roles),
        List.copyOf(flown),
        by,
        seen,
        ground,
        routeEnd,
        expectedLoss,
        isUnconfirmed,
        isReleased);
  }
}
