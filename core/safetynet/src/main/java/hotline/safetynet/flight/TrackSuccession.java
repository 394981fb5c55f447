package hotline.safetynet.flight;

import hotline.traffic.track.Track;
import hotline.traffic.track.Tracks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which track continues the aircraft of a strip, across feeds, gaps, new track numbers and
 * restarts. A succeeding track shares an identifier with the aircraft or reports an emergency, and
 * has no other address. Unless it has the same address, it must have begun after the aircraft was
 * last seen, at a position that the aircraft can have reached. Lost tracks succeed nothing.
 */
final class TrackSuccession {
  /** How far apart two feeds may show one aircraft. */
  private static final double FEED_DISAGREEMENT_NM = 2;

  /** The allowance for an aircraft that has been faster than it was ever seen to be. */
  private static final double SPEED_FACTOR = 1.5;

  private static final int SPEED_MARGIN_KNOTS = 100;
  private static final int UNKNOWN_SPEED_KNOTS = 600;

  /** How long a track that already has a strip may be taken for a copy of one that fell silent. */
  private static final long COPY_GAP_MAX_US = 20_000_000;

  /** How long a squawk identifies an unseen aircraft. Squawks are reused within minutes. */
  private static final long SQUAWK_GAP_MAX_US = 600_000_000;

  /** How long a call sign identifies an unseen aircraft. Call signs are reused the next day. */
  private static final long CALLSIGN_GAP_MAX_US = 43_200_000_000L;

  /** The longest gap after which a new track with an emergency code is taken for the aircraft. */
  private static final long EMERGENCY_GAP_MAX_US = 120_000_000;

  /** How far from its stand a departing aircraft may first appear with only its squawk. */
  private static final double DEPARTURE_RANGE_NM = 10;

  /** Allows for the difference between a pressure altitude and a geometric height. */
  private static final int HEIGHT_MARGIN_FT = 3_000;

  private static final int CLIMB_MARGIN_FPM = 6_000;

  private final TrackIndex index;
  private final TrackOrigins origins;
  private final Map<String, OpenStrip> followersByTrack = new HashMap<>();
  private final Set<String> spentNumbers;
  private final long restoredUs;
  private final long nowUs;

  /**
   * Creates the rules for one update.
   *
   * @param spentNumbers the track numbers that no longer identify an aircraft
   * @param restoredUs when the node was restarted
   */
  TrackSuccession(
      TrackIndex index,
      TrackOrigins origins,
      Set<String> spentNumbers,
      long restoredUs,
      long nowUs) {
    this.index = index;
    this.origins = origins;
    this.spentNumbers = spentNumbers;
    this.restoredUs = restoredUs;
    this.nowUs = nowUs;
  }

  /** Notes the track that a strip follows, so that it does not continue a second aircraft. */
  void noteFollower(OpenStrip strip) {
    Track track = strip.track();
    if (track != null && strip.isInContact() && strip.state().mayBeFlying()) {
      followersByTrack.put(track.id(), strip);
    }
  }

  /** Returns whether a track is not lost, or is still heard without positions, as under jamming. */
  static boolean isInContact(Track track, long nowUs) {
    return track.state() != Track.State.LOST
        || (nowUs - track.lastUs() <= Tracks.LOST_US
            && track.lastUs() - track.placeUs() > Tracks.HELD_US);
  }

  /** Returns whether a track has reported as recently as its feed usually does. */
  static boolean isCurrent(Track track, long nowUs) {
    return track.state() == Track.State.LIVE
        || (isInContact(track, nowUs) && nowUs - track.lastUs() <= Tracks.HELD_US);
  }

  /** Returns the track of a strip that has been seen, which may be lost, or null if it has none. */
  @Nullable Track trackOf(OpenStrip strip, LastSeen seen) {
    Track own = null;
    for (Track each : index.find(IdentifierKind.HAND, seen.track())) {
      if (continues(strip, seen, each) && (own == null || each.lastUs() > own.lastUs())) {
        own = each;
      }
    }
    Track successor = own != null && isCurrent(own, nowUs) ? null : successorOf(strip, seen);
    return successor == null ? own : successor;
  }

  /**
   * Returns whether a track with the strip's latest ID is still its aircraft. A track that jumps
   * while it is followed remains so, because its doubt is reported separately. If it also takes an
   * unknown squawk, however, the radar has given its number to another aircraft.
   */
  private boolean continues(OpenStrip strip, LastSeen seen, Track track) {
    if (track.lastUs() <= seen.heardUs()) {
      return true;
    }
    if (seen.conflictsWith(track)) {
      return false;
    }
    boolean isUnbroken = strip.isInContact();
    return (isUnbroken
            && (track.address() != null || (track.isDoubtful() && !strip.isUnconfirmed())))
        || ((isUnbroken || track.lastUs() - seen.heardUs() <= Tracks.LOST_US)
            && isReachable(seen, track));
  }

  /** Tries the identifiers from the strongest to the weakest. An ambiguous one decides nothing. */
  private @Nullable Track successorOf(OpenStrip strip, LastSeen seen) {
    long gapUs = nowUs - seen.heardUs();
    for (IdentifierKind kind : IdentifierKind.values()) {
      if ((kind == IdentifierKind.CALLSIGN && gapUs > CALLSIGN_GAP_MAX_US)
          || (kind == IdentifierKind.SQUAWK && gapUs > SQUAWK_GAP_MAX_US && !strip.hasActiveRole())
          || (kind == IdentifierKind.HAND && spentNumbers.contains(strip.identifiers().track()))) {
        continue;
      }
      List<Track> entered = index.find(kind, strip.identifiers());
      List<Track> learnt =
          kind == IdentifierKind.HAND
                  || (kind == IdentifierKind.SQUAWK && gapUs > SQUAWK_GAP_MAX_US)
              ? List.of()
              : index.find(kind, TrackIndex.identifierOf(seen, kind));
      List<Track> found =
          Stream.concat(entered.stream(), learnt.stream())
              .filter(each -> succeeds(strip, seen, each, kind, entered.contains(each)))
              .distinct()
              .toList();
      if (!found.isEmpty()) {
        return found.size() == 1 ? found.getFirst() : null;
      }
    }
    return strip.state().mayBeFlying() && gapUs <= EMERGENCY_GAP_MAX_US
        ? successorInEmergency(strip, seen)
        : null;
  }

  /** Finds the aircraft after an emergency code has replaced the squawk that identified it. */
  private @Nullable Track successorInEmergency(OpenStrip strip, LastSeen seen) {
    List<Track> found =
        index.emergencies().stream()
            .filter(
                each -> seen.fix() != null && (each.callsign() == null || seen.callsign() == null))
            .filter(each -> succeeds(strip, seen, each, IdentifierKind.SQUAWK, false))
            .toList();
    return found.size() == 1 ? found.getFirst() : null;
  }

  /**
   * Returns whether a track that shares an identifier with a strip's aircraft continues it.
   *
   * @param isEntered whether an officer has entered that identifier, so that the track may already
   *     have received a strip as a copy
   */
  private boolean succeeds(
      OpenStrip strip, LastSeen seen, Track track, IdentifierKind kind, boolean isEntered) {
    if (!isCurrent(track, nowUs) || seen.conflictsWith(track)) {
      return false;
    }
    if (hasSameAddress(seen, track)) {
      return isReachable(seen, track);
    }
    OpenStrip follower = followersByTrack.getOrDefault(track.id(), strip);
    return (follower.equals(strip)
            ? isReachable(seen, track)
            : isEntered && follower.formerTracks.isEmpty() && isCopy(seen, track))
        && (kind == IdentifierKind.HAND || beganAsSuccessor(strip, seen, track, kind));
  }

  /** Returns whether a track began after the aircraft's last trusted position, and within reach. */
  private boolean beganAsSuccessor(
      OpenStrip strip, LastSeen seen, Track track, IdentifierKind kind) {
    PositionFix from = seen.fix();
    PositionFix origin = origins.of(track);
    if (from == null || origin == null) {
      return origin != null;
    }
    // A track that is there at a restart may have been there when the aircraft was lost.
    boolean mayBeOlder =
        strip.state() == Strip.State.NOT_SEEN && origin.atUs() <= restoredUs + Tracks.HELD_US;
    boolean isFarFromStand =
        !strip.state().mayBeFlying() && from.distanceNm(origin) > DEPARTURE_RANGE_NM;
    if (kind == IdentifierKind.SQUAWK && (mayBeOlder || isFarFromStand)) {
      return false;
    }
    // Two feeds may overlap too briefly for the tracker to merge their tracks.
    long overlapUs = track.source().equals(seen.feed()) ? 0 : Tracks.HELD_US;
    return origin.atUs() > from.atUs() - overlapUs
        && canFly(from, origin, track)
        && canChangeHeight(from, origin);
  }

  private static boolean canChangeHeight(PositionFix from, PositionFix to) {
    int fpm =
        CLIMB_MARGIN_FPM
            + Math.max(
                Math.abs(Objects.requireNonNullElse(from.climbFpm(), 0)),
                Math.abs(Objects.requireNonNullElse(to.climbFpm(), 0)));
    return from.heightFt() == null
        || to.heightFt() == null
        || Math.abs(to.heightFt() - from.heightFt())
            <= HEIGHT_MARGIN_FT + Math.abs(to.atUs() - from.atUs()) / 60e6 * fpm;
  }

  private static boolean hasSameAddress(LastSeen seen, Track track) {
    return seen.address() != null && seen.address().equals(track.address());
  }

  /** Without a position on either side, only the address can show that it is the same aircraft. */
  private static boolean isReachable(LastSeen seen, Track track) {
    PositionFix from = seen.fix();
    PositionFix to = PositionFix.of(track);
    if (from == null || to == null) {
      return to != null || hasSameAddress(seen, track);
    }
    return canFly(from, to, track);
  }

  private static boolean canFly(PositionFix from, PositionFix to, Track track) {
    return isWithin(from, to, SPEED_FACTOR * speedKnots(from, to) + SPEED_MARGIN_KNOTS, track);
  }

  /** Returns whether a track flew beside the aircraft until that fell silent. */
  private static boolean isCopy(LastSeen seen, Track track) {
    PositionFix from = seen.fix();
    PositionFix to = PositionFix.of(track);
    return from != null
        && to != null
        && to.atUs() - from.atUs() <= COPY_GAP_MAX_US
        && isWithin(from, to, speedKnots(from, to), track);
  }

  private static int speedKnots(PositionFix from, PositionFix to) {
    return Math.max(
        Objects.requireNonNullElse(from.knots(), UNKNOWN_SPEED_KNOTS),
        Math.min(Objects.requireNonNullElse(to.knots(), UNKNOWN_SPEED_KNOTS), UNKNOWN_SPEED_KNOTS));
  }

  private static boolean isWithin(PositionFix from, PositionFix to, double knots, Track track) {
    double hours = (Math.abs(to.atUs() - from.atUs()) + track.assessment().delayUs()) / 3_600e6;
    return from.distanceNm(to) <= FEED_DISAGREEMENT_NM + knots * hours;
  }
}
