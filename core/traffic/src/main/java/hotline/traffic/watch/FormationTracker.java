package hotline.traffic.watch;

import hotline.traffic.report.AircraftLimits;
import hotline.traffic.separation.RelativeMotion;
import hotline.traffic.track.Doubt;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides which aircraft fly together, and which pairs therefore raise no alert.
 *
 * <p>A pair is silent only while it closes slowly, and only in two cases: both aircraft are members
 * of one of this party's flights, or neither is this party's and they have flown together since the
 * later of them appeared. The second case is decided for each pair separately, so a third track
 * cannot suppress the alert between two aircraft that have approached each other.
 *
 * <p>This class is not thread-safe.
 */
final class FormationTracker {
  private static final double SLOW_CLOSURE_MAX_MPS = MemberClosures.SLOW_MAX_MPS;

  /**
   * Members close fast vertically from 3,000 ft/min, unless they are so near that one merely
   * follows the other's pull-up.
   */
  private static final double SLOW_CLOSURE_MAX_FPS = 50;

  private static final double STACK_HEIGHT_FT = 500;

  /** How long the motion of a new pair is averaged, to tell a formation from an encounter. */
  private static final long PROBATION_US = 10_000_000;

  private static final double STEADY_CLOSURE_MAX_MPS = 25 / AircraftLimits.KNOTS_PER_MPS;
  private static final double STEADY_CLIMB_MAX_FPS = 1_000 / 60.0;

  /** The velocities of a turning formation differ by up to this fraction of its speed. */
  private static final double STEADY_VELOCITY_FRACTION = 0.25;

  /**
   * The largest distance at which a new pair is followed. It exceeds the formation distance,
   * because two aircraft can be in one group if other members fly between them.
   */
  private static final double GROUP_LENGTH_MAX_M = 4 * 1_852;

  private static final double GROUP_HEIGHT_MAX_FT = 1_500;

  /** How long a pair is remembered after it has parted, in case one of the positions was wrong. */
  private static final long PARTING_TOLERATED_US = 8_000_000;

  /** How long a pair is remembered while one of its aircraft is not reported. */
  private static final long RETENTION_US = 60_000_000;

  /** The maximum number of remembered pairs. Further pairs are not grouped. */
  private static final int LINKS_MAX = 10_000;

  private static final double METRES_PER_FOOT = 0.3048;

  /** What is known of two aircraft that fly, or may fly, together. */
  private static final class Link {
    final long createdUs;
    long comparedUs;
    long groupedUs;
    boolean wasGrouped;
    boolean isClose;
    boolean areMembers;
    boolean sinceFirstSeen;

    /**
     * Whether the pair includes an aircraft of this party, but the two are not members of the same
     * flight. The value is retained while neither is identified as this party's.
     */
    boolean isInterception;

    // During the probation, each update adds the difference between a measured speed and its limit
    // to one of these sums. A positive sum therefore means that the mean speed was too high.
    double closingExcess;
    double openingExcess;
    double velocityExcess;
    double climbExcess;

    Link(long nowUs, boolean sinceFirstSeen) {
      createdUs = nowUs;
      groupedUs = nowUs;
      this.sinceFirstSeen = sinceFirstSeen;
    }

    boolean hasAlwaysFlownTogether() {
      return sinceFirstSeen
          && !isInterception
          && Math.max(Math.max(closingExcess, openingExcess), Math.max(velocityExcess, climbExcess))
              <= 0;
    }

    boolean joinsGroups() {
      return isClose && (areMembers || hasAlwaysFlownTogether());
    }
  }

  private final Map<TrackIdPair, Link> links = new HashMap<>();
  private final MemberClosures memberClosures = new MemberClosures();
  private Map<String, Set<Integer>> flightsByMember = Map.of();
  private Formations remembered = Formations.NONE;

  void setOwnFlights(Collection<? extends Set<String>> flights) {
    Map<String, Set<Integer>> byMember = new HashMap<>();
    int number = 0;
    for (Set<String> members : flights) {
      for (String id : members) {
        byMember.computeIfAbsent(id, _ -> new HashSet<>()).add(number);
      }
      number++;
    }
    flightsByMember = byMember;
  }

  boolean areMembers(TrackIdPair pair) {
    return !Collections.disjoint(
        flightsByMember.getOrDefault(pair.first(), Set.of()),
        flightsByMember.getOrDefault(pair.second(), Set.of()));
  }

  /**
   * Compares the main readings of two aircraft that are near enough to come into conflict.
   *
   * @param involvesOwn whether at least one of them is this party's
   * @param isFirstSight tests whether a pair has just appeared, and has never been in conflict
   */
  void observe(
      Reading one,
      Reading other,
      boolean involvesOwn,
      Predicate<TrackIdPair> isFirstSight,
      long datumMarginFt,
      long nowUs) {
    TrackIdPair pair = TrackIdPair.of(one.track().id(), other.track().id());
    Link link = links.get(pair);
    RelativeMotion motion = motionOf(one, other, datumMarginFt);
    double metres = motion.horizontalM(0);
    double feet = motion.vertical(0);
    if (link == null) {
      if (metres > GROUP_LENGTH_MAX_M || feet > GROUP_HEIGHT_MAX_FT || links.size() >= LINKS_MAX) {
        return;
      }
      boolean isNew = !mayHaveJumped(one) && !mayHaveJumped(other) && isFirstSight.test(pair);
      if (!isNew && !areMembers(pair)) {
        return;
      }
      link = new Link(nowUs, isNew);
      links.put(pair, link);
    }
    link.comparedUs = nowUs;
    link.isClose = Formations.isFormationDistance(metres, feet, link.isClose);
    link.areMembers = areMembers(pair);
    if (involvesOwn || link.areMembers) {
      link.isInterception = !link.areMembers;
    }
    if (nowUs - link.createdUs <= PROBATION_US) {
      double closureMps = closureMps(motion);
      link.closingExcess += closureMps - STEADY_CLOSURE_MAX_MPS;
      link.openingExcess += -closureMps - STEADY_CLOSURE_MAX_MPS;
      link.velocityExcess +=
          Math.hypot(motion.vxM(), motion.vyM())
              - Math.max(SLOW_CLOSURE_MAX_MPS, STEADY_VELOCITY_FRACTION * one.state().speedMps());
      link.climbExcess += Math.abs(motion.climb()) - STEADY_CLIMB_MAX_FPS;
    }
  }

  private static boolean mayHaveJumped(Reading reading) {
    return reading.track().isDoubtful() && reading.track().doubt() != Doubt.LATE;
  }

  /** Ends an update, and returns the groups among the aircraft that it has compared. */
  Formations endUpdate(long nowUs) {
    links.values().removeIf(each -> Math.abs(nowUs - each.comparedUs) > RETENTION_US);
    memberClosures.expire(nowUs);
    remembered = groupsOf(Link::joinsGroups);
    links.forEach((pair, link) -> {
      if (remembered.areTogether(pair.first(), pair.second())) {
        link.groupedUs = nowUs;
        link.wasGrouped = true;
      }
    });
    // An interception is remembered while it is close, in case an officer identifies a member.
    links
        .values()
        .removeIf(each ->
            each.comparedUs == nowUs
                && !each.isClose
                && nowUs - each.groupedUs > PARTING_TOLERATED_US);
    return groupsOf(each -> each.comparedUs == nowUs && each.joinsGroups());
  }

  /** Returns the groups, including the aircraft that have not been reported for a short time. */
  Formations rememberedFormations() {
    return remembered;
  }

  private Formations groupsOf(Predicate<Link> isIncluded) {
    Map<String, List<String>> groupById = new HashMap<>();
    links.forEach((pair, link) -> {
      if (isIncluded.test(link)) {
        List<String> one = groupById.computeIfAbsent(pair.first(), FormationTracker::groupOfOne);
        List<String> other = groupById.computeIfAbsent(pair.second(), FormationTracker::groupOfOne);
        if (!one.getFirst().equals(other.getFirst())) {
          List<String> larger = one.size() < other.size() ? other : one;
          List<String> smaller = one.size() < other.size() ? one : other;
          larger.addAll(smaller);
          smaller.forEach(id -> groupById.put(id, larger));
        }
      }
    });
    groupById.entrySet().removeIf(each -> !each.getValue().getFirst().equals(each.getKey()));
    return Formations.of(groupById.values());
  }

  private static List<String> groupOfOne(String id) {
    return new ArrayList<>(List.of(id));
  }

  /** Returns whether two readings raise no alert, because their aircraft fly together. */
  boolean isSilent(
      Reading one, Reading other, boolean involvesOwn, long datumMarginFt, long nowUs) {
    if (links.isEmpty() && flightsByMember.isEmpty()) {
      return false;
    }
    TrackIdPair pair = TrackIdPair.of(one.track().mainId(), other.track().mainId());
    if (areMembers(pair)) {
      RelativeMotion motion = motionOf(one, other, datumMarginFt);
      return !memberClosures.isFast(pair, one, other, closureMps(motion), nowUs)
          && (motion.vertical(0) < STACK_HEIGHT_FT
              || motion.vertical(0) - motion.vertical(1) < SLOW_CLOSURE_MAX_FPS);
    }
    Link link = links.get(pair);
    if (involvesOwn || link == null || !link.wasGrouped || !link.hasAlwaysFlownTogether()) {
      return false;
    }
    RelativeMotion motion = motionOf(one, other, datumMarginFt);
    // The link was established from each aircraft's main source. A reading from another source may
    // place the aircraft elsewhere, so it is silent only if it is also at formation distance.
    return closureMps(motion) < SLOW_CLOSURE_MAX_MPS
        && ((one.isMain() && other.isMain())
            || Formations.isFormationDistance(motion.horizontalM(0), motion.vertical(0), true));
  }

  /**
   * Returns the relative motion. If the two have no common kind of height, their vertical distance
   * is reduced by the margin. The direction of the older report is extrapolated at its rate of turn
   * to the time of the newer one, because a turning formation would otherwise seem to close.
   */
  private static RelativeMotion motionOf(Reading first, Reading second, long datumMarginFt) {
    AircraftSnapshot one = first.state().withHeightAlignedTo(second.state());
    AircraftSnapshot other = second.state().withHeightAlignedTo(first.state());
    double lagS = (second.track().placeUs() - first.track().placeUs()) / 1e6;
    double oneRadians = one.trackRadians() + one.turnRadiansPerS() * Math.max(0, lagS);
    double otherRadians = other.trackRadians() + other.turnRadiansPerS() * Math.max(0, -lagS);
    double[] apart = one.horizontalOffsetFrom(other);
    double aboveFt = one.heightFt() - other.heightFt();
    if (first.state().heightBasisWith(second.state()) == HeightBasis.MIXED) {
      aboveFt = Math.copySign(Math.max(0, Math.abs(aboveFt) - (double) datumMarginFt), aboveFt);
    }
    return new RelativeMotion(
        apart[0],
        apart[1],
        one.speedMps() * Math.sin(oneRadians) - other.speedMps() * Math.sin(otherRadians),
        one.speedMps() * Math.cos(oneRadians) - other.speedMps() * Math.cos(otherRadians),
        aboveFt,
        one.filteredClimbFps() - other.filteredClimbFps());
  }

  /** Returns the rate at which the distance in space decreases. It is negative if they part. */
  private static double closureMps(RelativeMotion motion) {
    double aboveM = motion.above() * METRES_PER_FOOT;
    double rate =
        motion.xM() * motion.vxM()
            + motion.yM() * motion.vyM()
            + aboveM * motion.climb() * METRES_PER_FOOT;
    return -rate / Math.max(1, Math.hypot(motion.horizontalM(0), aboveM));
  }
}
