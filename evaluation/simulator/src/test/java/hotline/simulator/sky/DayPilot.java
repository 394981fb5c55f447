package hotline.simulator.sky;

import hotline.simulator.sky.DayRoute.Kind;
import hotline.simulator.sky.DayRoute.Leg;
import hotline.simulator.sky.DayRoute.Level;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A pilot of {@link FlownDayTest}, who keeps to the centre line, and uses the latitude in height
 * that "What the pilot must do" in the manual permits. The extremes of each latitude are as likely
 * as the values between them.
 *
 * @param driftS how many seconds the aircraft loses after its take-off; negative if it gains time
 * @param reactionS how long the pilot waits before setting out for a level
 * @param descentLeadS how much earlier than necessary a descent to the ground begins
 * @param rateFactor the rate of climb and descent, as a multiple of the slowest one
 * @param bandFraction where the aircraft flies in a band of levels, from 0 at its floor to 1
 */
record DayPilot(
    double driftS,
    double reactionS,
    double descentLeadS,
    double rateFactor,
    double bandFraction,
    double orbitBearing) {
  /** How early or late the default tolerances allow an aircraft to be from its take-off on. */
  static final int MARGIN_S = 120;

  /** The part of the margin that pilots use, which a change of speed makes up in five minutes. */
  private static final int USED_MARGIN_S = 28;

  private static final int DRIFT_DURATION_S = 300;

  /** The level of each leg, as a pilot was told at some second of the day. */
  record Clearance(int second, List<Level> levels) {}

  /** Where an aircraft is in each second from its take-off to its last landing. */
  static final class Track {
    final int takeOffS;
    private final DayPlace[] places;
    private final double[] feet;
    private final double driftS;

    private Track(int takeOffS, int length, double driftS) {
      this.takeOffS = takeOffS;
      this.places = new DayPlace[length];
      this.feet = new double[length];
      this.driftS = driftS;
    }

    int endS() {
      return takeOffS + places.length;
    }

    boolean isAirborneAt(int second) {
      return second >= takeOffS && second < endS() && feetAt(second) > DayRoute.GROUND_FT;
    }

    DayPlace placeAt(int second) {
      return places[second - takeOffS];
    }

    double feetAt(int second) {
      return feet[second - takeOffS];
    }

    /** Returns the take-off time for which the aircraft is exactly on time at a second. */
    double apparentTakeOffS(int second) {
      return takeOffS + driftS * Math.min(1, (second - takeOffS) / (double) DRIFT_DURATION_S);
    }

    /** Returns whether both aircraft are airborne, and closer than both given distances. */
    boolean isWithin(Track other, int second, double nm, double verticalFt) {
      return isAirborneAt(second)
          && other.isAirborneAt(second)
          && Math.abs(feetAt(second) - other.feetAt(second)) < verticalFt
          && placeAt(second).distanceNm(other.placeAt(second)) < nm;
    }
  }

  static DayPilot random(RandomGenerator random) {
    return new DayPilot(
        USED_MARGIN_S * (2 * fraction(random) - 1),
        59 * fraction(random),
        59 * fraction(random),
        1 + 0.5 * fraction(random),
        fraction(random),
        random.nextInt(360));
  }

  private static double fraction(RandomGenerator random) {
    return Math.clamp(random.nextDouble(-0.5, 1.5), 0, 1);
  }

  /**
   * Flies a route. A pilot who leaves within the used margin of the planned time stays within it.
   * Any other stays within that margin of the real take-off.
   *
   * @param clearances what the pilot was told, oldest first. The first applies from the take-off.
   */
  Track fly(DayRoute route, int plannedS, int takeOffS, List<Clearance> clearances) {
    int lateS = takeOffS - plannedS;
    double drift =
        Math.abs(lateS) <= USED_MARGIN_S
            ? Math.clamp(driftS, -USED_MARGIN_S - lateS, USED_MARGIN_S - lateS)
            : driftS;
    var track = new Track(takeOffS, (int) (route.durationS() + drift), drift);
    double feetPerSecond = rateFactor * route.feetPerMinute() / 60;
    double feet =
        route.isSortie() ? DayRoute.GROUND_FT : heightIn(clearances.getFirst().levels.getFirst());
    for (int second = takeOffS; second < track.endS(); second++) {
      double routeS = second - track.apparentTakeOffS(second);
      double target = targetFt(route, routeS, levelsAt(clearances, second));
      feet += Math.clamp(target - feet, -feetPerSecond, feetPerSecond);
      feet = Math.min(feet, DayRoute.GROUND_FT + feetPerSecond * secondsToDescend(route, routeS));
      track.places[second - takeOffS] = route.placeAt(routeS, orbitBearing);
      track.feet[second - takeOffS] = feet;
    }
    return track;
  }

  /**
   * Lets an orbit drift by 1.5 NM a minute. The aircraft flies home from where that has taken it.
   */
  Track withDriftingOrbit(Track track, DayRoute route) {
    for (Leg orbit : route.legs().stream().filter(each -> each.kind() == Kind.ORBIT).toList()) {
      for (int i = (int) orbit.startS(); i < track.places.length; i++) {
        double driftNm = (Math.min(i, orbit.endS()) - orbit.startS()) / 40;
        double left = Math.min(1, (track.places.length - i) / (track.places.length - orbit.endS()));
        track.places[i] = track.places[i].moved(orbitBearing, driftNm * left);
      }
    }
    return track;
  }

  /** Continues a track on another route, from the moment at which the pilot reacts to it. */
  Track flyOn(Track old, int toldS, DayRoute route, List<Level> levels) {
    int kept = (int) Math.min(toldS + reactionS, old.endS()) - old.takeOffS;
    var track =
        new Track(old.takeOffS, Math.max(kept, (int) (route.durationS() + old.driftS)), old.driftS);
    System.arraycopy(old.places, 0, track.places, 0, kept);
    System.arraycopy(old.feet, 0, track.feet, 0, kept);
    double feetPerSecond = rateFactor * route.feetPerMinute() / 60;
    for (int i = Math.max(1, kept); i < track.places.length; i++) {
      double routeS = i + track.takeOffS - track.apparentTakeOffS(i + track.takeOffS);
      DayPlace from = track.places[i - 1];
      DayPlace aim = route.placeAt(routeS, orbitBearing);
      // The laps of a changed orbit are elsewhere in its circle, and the aircraft joins them.
      track.places[i] =
          from.towards(aim, Math.min(1, 1.2 * route.knots() / 3_600 / from.distanceNm(aim)));
      double target = targetFt(route, routeS, levels);
      int next = Math.min(route.legAt(routeS) + 1, levels.size() - 1);
      Leg stay = route.legs().get(next);
      double stayFt = heightIn(levels.get(next));
      double leftS = stay.startS() - routeS - DayRoute.ORBIT_RADIUS_NM * 3_600.0 / route.knots();
      if (stay.kind() == Kind.ORBIT
          && route.legs().get(next - 1).kind() == Kind.TRANSIT
          && leftS - descentLeadS < Math.abs(stayFt - target) / feetPerSecond) {
        target = stayFt;
      } else if (route.legs().get(route.legAt(routeS)).kind() == Kind.ORBIT
          && route.legs().get(route.legAt(routeS - reactionS)).kind() == Kind.TRANSIT) {
        target = heightIn(levels.get(route.legAt(routeS)));
      }
      double feet =
          track.feet[i - 1] + Math.clamp(target - track.feet[i - 1], -feetPerSecond, feetPerSecond);
      track.feet[i] =
          Math.min(feet, DayRoute.GROUND_FT + feetPerSecond * secondsToDescend(route, routeS));
    }
    return track;
  }

  private List<Level> levelsAt(List<Clearance> clearances, int second) {
    for (Clearance each : clearances.reversed()) {
      if (each.second + reactionS <= second) {
        return each.levels;
      }
    }
    return clearances.getFirst().levels;
  }

  private double targetFt(DayRoute route, double routeS, List<Level> levels) {
    int leg = route.legAt(routeS - reactionS);
    boolean isOnGround = routeS < reactionS || route.legs().get(leg).kind() == Kind.STOP;
    return route.isSortie() && isOnGround ? DayRoute.GROUND_FT : heightIn(levels.get(leg));
  }

  private double heightIn(Level level) {
    return level.floorFt() + bandFraction * (level.ceilingFt() - level.floorFt());
  }

  /** Returns the time that is left until the aircraft must be on the ground. */
  private double secondsToDescend(DayRoute route, double routeS) {
    for (Leg leg : route.legs().subList(route.legAt(routeS), route.legs().size())) {
      if (leg.kind() == Kind.STOP) {
        return 0;
      }
      if (leg.kind() == Kind.APPROACH) {
        return Math.max(0, leg.endS() - routeS - descentLeadS);
      }
    }
    return Double.POSITIVE_INFINITY;
  }
}
