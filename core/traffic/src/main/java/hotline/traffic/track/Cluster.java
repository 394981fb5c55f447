package hotline.traffic.track;

import hotline.traffic.report.AircraftLimits;
import hotline.traffic.report.AircraftStatus.Emergency;
import hotline.traffic.report.Place;
import hotline.traffic.track.SourceTrack.Rank;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The source tracks that show one aircraft at one place, in one snapshot. One of them, the primary,
 * supplies the position and the velocity. The others supply what it lacks. This class is not
 * thread-safe.
 */
final class Cluster {
  /**
   * How much newer another source's position must be before that source becomes the primary. The
   * delay prevents the position from alternating between sources.
   */
  static final long TAKEOVER_DELAY_US = 4_000_000;

  /** A state that differs from the primary's by more than one of these limits is checked too. */
  private static final double ALTERNATIVE_DISTANCE_M = 400;

  private static final double ALTERNATIVE_SPEED_MPS = 10;
  private static final double ALTERNATIVE_HEIGHT_FT = 150;
  private static final double ALTERNATIVE_CLIMB_FPS = 10;

  /**
   * The members in order of preference, beginning with the one to which the others are compared.
   */
  final List<SourceTrack> members = new ArrayList<>(2);

  String id = "";
  @Nullable String aliasOf;

  private final long nowUs;
  private final FeedTimings timings;

  Cluster(SourceTrack leader, long nowUs, FeedTimings timings) {
    members.add(leader);
    this.nowUs = nowUs;
    this.timings = timings;
  }

  SourceTrack leader() {
    return members.getFirst();
  }

  /** Returns whether a fresh member has the same source as the given track. */
  boolean hasSourceOf(SourceTrack track) {
    for (SourceTrack each : members) {
      if (each.hasSameSource(track) && each.isFresh(nowUs)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether one source reports both clusters, which makes them two aircraft. */
  boolean sharesSourceWith(Cluster other) {
    return other.members.stream().anyMatch(each -> each.isFresh(nowUs) && hasSourceOf(each));
  }

  /** Returns whether a member of each cluster has ever been one aircraft with the other. */
  boolean wasSameAs(Cluster other) {
    return members.stream()
        .anyMatch(each -> other.members.stream().anyMatch(each.links::wasSameAs));
  }

  /** Returns the highest rank of a timely member with no doubt of its own, or −1 without one. */
  int standing() {
    int highest = -1;
    for (SourceTrack each : members) {
      if (each.isFresh(nowUs)
          && each.doubts.ownDoubt() == null
          && !repeatsFailedNavigation(each)
          && timings.delayUs(each, nowUs) == 0) {
        highest = Math.max(highest, each.rank().weight);
      }
    }
    return highest;
  }

  /**
   * Returns whether a member may merely repeat a position that another knows to have no integrity.
   */
  private boolean repeatsFailedNavigation(SourceTrack member) {
    if (member.rank() != Rank.INDEPENDENT) {
      for (SourceTrack each : members) {
        if (each.doubts.hasLostIntegrity() && each.isFresh(nowUs)) {
          return true;
        }
      }
    }
    return false;
  }

  private @Nullable Doubt doubtOf(SourceTrack member) {
    Doubt doubt = member.doubts.doubt();
    if (doubt != null) {
      return doubt;
    }
    if (timings.isLate(member, nowUs)) {
      return Doubt.LATE;
    }
    return repeatsFailedNavigation(member) ? Doubt.INTEGRITY_LOST : null;
  }

  private SourceTrack choosePrimary() {
    SourceTrack best = leader();
    for (SourceTrack each : members) {
      if (each.place() != null && !each.equals(best) && isBetter(each, best)) {
        best = each;
      }
    }
    for (SourceTrack each : members) {
      each.isPrimary = each.equals(best);
    }
    return best;
  }

  private boolean isBetter(SourceTrack one, SourceTrack other) {
    if (other.place() == null || one.isFresh(nowUs) != other.isFresh(nowUs)) {
      return other.place() == null || one.isFresh(nowUs);
    }
    if (one.isFresh(nowUs) && demerit(one) != demerit(other)) {
      return demerit(one) < demerit(other);
    }
    if (outlasts(one, other) || outlasts(other, one)) {
      return outlasts(one, other);
    }
    return one.lastSeenUs() - other.lastSeenUs() >= TAKEOVER_DELAY_US;
  }

  /**
   * Returns whether a slow source is still on schedule after another has lost the flying aircraft.
   */
  private boolean outlasts(SourceTrack slow, SourceTrack other) {
    return slow.slowIntervalUs(nowUs) > 0
        && other.state(nowUs) != Track.State.LIVE
        && !other.isOnGround(other.lastSeenUs());
  }

  private int demerit(SourceTrack member) {
    return (timings.delayUs(member, nowUs) > 0 ? 4 : 0)
        + (doubtOf(member) == null ? 0 : 2)
        + (member.hasFalseVelocity() ? 1 : 0);
  }

  /**
   * Returns the fused track.
   *
   * @param address the address, if it is or was shown at several places
   */
  Track toTrack(@Nullable String address, List<String> mergedIds, long discardedPositions) {
    SourceTrack primary = choosePrimary();
    SourceTrack named = primary;
    SourceTrack squawking = primary;
    long lastUs = Long.MIN_VALUE;
    long leftOut = discardedPositions;
    long repeated = 0;
    Emergency emergency = Emergency.NONE;
    boolean hasAdvisory = false;
    for (SourceTrack each : members) {
      named = each.values.callsignUs > named.values.callsignUs ? each : named;
      squawking = each.values.squawkUs > squawking.values.squawkUs ? each : squawking;
      lastUs = Math.max(lastUs, each.values.lastReportUs);
      leftOut += each.values.discardedHeights;
      repeated += each.repeatedPositions();
      hasAdvisory |= each.values.status.hasAdvisory(nowUs);
      if (emergency == Emergency.NONE
          && each.values.lastReportUs >= primary.values.lastReportUs - Tracks.HELD_US) {
        emergency = each.values.status.emergency();
      }
    }
    boolean onGround = isOnGround(primary);
    Place place = primary.place();
    Doubt doubt = onGround || place == null ? null : doubtOf(primary);
    long delayUs = timings.delayUs(primary, nowUs);
    if (doubt == Doubt.LATE) {
      place = primary.lastState().after(delayUs / 1e6).toPlace();
    }
    Integer pressureFt = value(primary, each -> each.pressureFt);
    SourceTrack geometric = supplier(primary, each -> each.geometricFt);
    Integer geometricFt = geometric.current(geometric.values.geometricFt, nowUs);
    boolean isQnh = geometricFt != null && geometric.values.isQnhAltitude;
    Integer speed = value(primary, each -> each.speedMilliknots);
    Integer course = value(primary, each -> each.trackMillidegrees);
    if (usesDerivedVelocity(primary)) {
      Kinematics state = primary.lastState();
      speed = (int) Math.round(state.speedMps() * AircraftLimits.KNOTS_PER_MPS * 1000);
      double degrees = Math.toDegrees(Math.atan2(state.eastMps(), state.northMps()));
      course = Math.floorMod(Math.round(degrees * 1000), 360_000);
    }
    if (onGround && primary.isFresh(nowUs) && !Double.isNaN(primary.knotsIfFlagged(nowUs))) {
      speed = (int) Math.round(primary.knotsIfFlagged(nowUs) * 1000);
    }
    List<Kinematics> alternatives = onGround ? List.of() : alternatives(primary, doubt);
    Kinematics atLastHeight =
        onGround || pressureFt != null || geometricFt != null
            ? null
            : primary.motionAtLastHeight(nowUs);
    if (atLastHeight != null && atLastHeight.hasVelocity() && primary.isFresh(nowUs)) {
      alternatives = Stream.concat(alternatives.stream(), Stream.of(atLastHeight)).toList();
    }
    long slowIntervalUs = primary.slowIntervalUs(nowUs);
    boolean isPlain =
        doubt == null
            && slowIntervalUs == 0
            && delayUs == 0
            && address == null
            && aliasOf == null
            && !isQnh
            && emergency == Emergency.NONE
            && !hasAdvisory;
    return new Track(
        id,
        named.values.callsign,
        squawking.values.squawk,
        primary.feed,
        primary.state(nowUs),
        lastUs,
        place,
        place == null ? 0 : primary.lastSeenUs(),
        doubt == Doubt.LATE ? advance(pressureFt, primary, delayUs) : pressureFt,
        doubt == Doubt.LATE ? advance(geometricFt, primary, delayUs) : geometricFt,
        value(primary, each -> each.clearedFt),
        speed,
        course,
        value(primary, each -> each.climbFpm),
        onGround,
        Math.clamp(leftOut, 0, Integer.MAX_VALUE),
        Math.clamp(repeated, 0, Integer.MAX_VALUE),
        isPlain && mergedIds.isEmpty() && alternatives.isEmpty()
            ? TrackAssessment.TRUSTED
            : new TrackAssessment(
                doubt,
                delayUs,
                address,
                aliasOf,
                mergedIds,
                alternatives,
                isQnh,
                emergency,
                hasAdvisory,
                slowIntervalUs),
        isMeasured());
  }

  private boolean isMeasured() {
    for (SourceTrack each : members) {
      if (each.rank() == Rank.INDEPENDENT && each.isFresh(nowUs)) {
        return true;
      }
    }
    return false;
  }

  /** Returns a height of a late track, extrapolated to the present if the result is possible. */
  private static @Nullable Integer advance(@Nullable Integer feet, SourceTrack of, long delayUs) {
    if (feet == null) {
      return null;
    }
    double advancedFt = feet + of.lastState().climbFps() * delayUs / 1e6;
    return AircraftLimits.isHeight(advancedFt) ? (int) Math.round(advancedFt) : feet;
  }

  /**
   * Returns whether the velocity comes from the primary's positions. A lone source that reports
   * none keeps it unknown, but after a change of source the watch needs one at once.
   */
  private boolean usesDerivedVelocity(SourceTrack primary) {
    return primary.isFresh(nowUs)
        && primary.lastState().hasVelocity()
        && (primary.hasFalseVelocity()
            || (primary.links.hasPartners() && Double.isNaN(primary.values.eastMps(nowUs))));
  }

  private @Nullable Integer value(SourceTrack primary, Function<ReportedValues, TimedValue> field) {
    SourceTrack from = supplier(primary, field);
    return from.current(field.apply(from.values), nowUs);
  }

  /** Returns the primary if it has the value, and otherwise another timely member that has. */
  private SourceTrack supplier(SourceTrack primary, Function<ReportedValues, TimedValue> field) {
    if (members.size() > 1 && !primary.hasCurrent(field.apply(primary.values), nowUs)) {
      for (SourceTrack each : members) {
        if (!lags(each, primary) && each.hasCurrent(field.apply(each.values), nowUs)) {
          return each;
        }
      }
    }
    return primary;
  }

  private boolean lags(SourceTrack member, SourceTrack primary) {
    return timings.delayUs(member, nowUs) - timings.delayUs(primary, nowUs)
        > TrackLinks.DELAY_DIFFERENCE_MIN_US;
  }

  /** Returns whether a source flags the aircraft as on the ground, and none shows it flying. */
  private boolean isOnGround(SourceTrack primary) {
    boolean isFlagged = false;
    for (SourceTrack each : members) {
      if (lags(each, primary)) {
        continue;
      }
      if (each.isOnGround(nowUs)) {
        isFlagged = true;
      } else if (members.size() > 1
          && each.isFresh(nowUs)
          && (each.ground.flag.valueIfFresh(nowUs) != null
              || each.lastState().speedMps() * AircraftLimits.KNOTS_PER_MPS
                  >= GroundStatus.TAXI_MAX_KNOTS)) {
        return false;
      }
    }
    return isFlagged;
  }

  /** Returns the other states that the aircraft may have, if they differ from the primary's. */
  private List<Kinematics> alternatives(SourceTrack primary, @Nullable Doubt doubt) {
    if (!primary.isFresh(nowUs)) {
      return List.of();
    }
    Kinematics byOtherVelocity = primary.motionByOtherVelocityAt(nowUs);
    Kinematics beforeJump = doubt == null ? primary.motionBeforeJumpAt(nowUs) : null;
    if (members.size() == 1 && doubt == null && byOtherVelocity == null && beforeJump == null) {
      return List.of();
    }
    Kinematics shown = primary.motionAt(nowUs);
    List<Kinematics> all = new ArrayList<>();
    addIfDifferent(byOtherVelocity, shown, all);
    addIfDifferent(beforeJump, shown, all);
    if (doubt != null && aliasOf == null) {
      addIfDifferent(primary.doubts.deadReckoned(nowUs), shown, all);
    }
    for (SourceTrack each : members) {
      if (!each.equals(primary) && each.isFresh(nowUs) && !lags(each, primary)) {
        addIfDifferent(each.motionAt(nowUs), shown, all);
      }
    }
    return all;
  }

  private static void addIfDifferent(
      @Nullable Kinematics other, Kinematics shown, List<Kinematics> into) {
    if (other == null || !other.hasVelocity()) {
      return;
    }
    if (!shown.hasVelocity()
        || other.distanceM(shown) > ALTERNATIVE_DISTANCE_M
        || other.relativeSpeedMps(shown) > ALTERNATIVE_SPEED_MPS
        || other.heightDifferenceFt(shown, TrackLinks.DATUM_MARGIN_FT) > ALTERNATIVE_HEIGHT_FT
        || Math.abs(other.climbFps() - shown.climbFps()) > ALTERNATIVE_CLIMB_FPS) {
      into.add(other);
    }
  }
}
