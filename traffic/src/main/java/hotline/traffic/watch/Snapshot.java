package hotline.traffic.watch;

import hotline.airspace.Ellipsoid;
import hotline.traffic.separation.RelativeMotion;
import org.jspecify.annotations.Nullable;

/**
 * The state of one aircraft at one instant, ready for predicting.
 *
 * @param latDegrees W84
 * @param lngDegrees W84
 * @param heightFt pressure height
 * @param speedMps over ground
 * @param trackRadians over ground, clockwise from true north
 * @param climbFps reported vertical rate, feet a second
 * @param steadyClimbFps the same, 0 where the heights of the last seconds say that it is level
 * @param turnRadiansPerS rate of turn over the last seconds, clockwise; 0 where that is not known
 * @param clearedFt pressure height that it is cleared for, or has selected; NaN where that is not
 *     known
 * @param declared how it goes on by what was declared, if it keeps to that
 */
record Snapshot(
    double latDegrees,
    double lngDegrees,
    double heightFt,
    double speedMps,
    double trackRadians,
    double climbFps,
    double steadyClimbFps,
    double turnRadiansPerS,
    double clearedFt,
    Trend trend,
    @Nullable Declared declared) {
  /**
   * The trend from earlier reports.
   *
   * @param levelFt the height at which it last flew level; NaN if it has not
   * @param oddness how far aircraft of its direction prefer odd levels here: see {@link LevelUsage}
   */
  record Trend(double levelFt, double oddness) {
    static final Trend NONE = new Trend(Double.NaN, 0);
  }

  /** One that leaves its level for another climbs or descends so fast: 1,500 ft/min. */
  static final double LEAVING_FPS = 1_500 / 60.0;

  /** An aircraft within so much of a level is on it: reported heights jitter by 100 ft. */
  static final double ON_LEVEL_FT = 200;

  /** One of which nothing was declared. */
  Snapshot(
      double latDegrees,
      double lngDegrees,
      double heightFt,
      double speedMps,
      double trackRadians,
      double climbFps,
      double steadyClimbFps,
      double turnRadiansPerS,
      double clearedFt) {
    this(
        latDegrees,
        lngDegrees,
        heightFt,
        speedMps,
        trackRadians,
        climbFps,
        steadyClimbFps,
        turnRadiansPerS,
        clearedFt,
        Trend.NONE,
        null);
  }

  /** The same with its declaration. */
  Snapshot declared(@Nullable Declared by) {
    return new Snapshot(
        latDegrees,
        lngDegrees,
        heightFt,
        speedMps,
        trackRadians,
        climbFps,
        steadyClimbFps,
        turnRadiansPerS,
        clearedFt,
        trend,
        by);
  }

  /** The same with its declaration taken as this party's own word, or as another's. */
  Snapshot declaredBy(boolean own) {
    return declared == null || declared.own() == own ? this : declared(declared.by(own));
  }

  /** Whether it is level, and cleared for another level. */
  boolean isToLeave() {
    return steadyClimbFps == 0 && Math.abs(clearedFt - heightFt) > ON_LEVEL_FT;
  }

  /** Whether it climbs or descends to the level that it is cleared for. */
  boolean isOnTheWay() {
    return steadyClimbFps != 0
        && (clearedFt - heightFt) * Math.signum(steadyClimbFps) > ON_LEVEL_FT;
  }

  /** The rate at which its height changes, or will; signed. */
  double intendedClimbFps() {
    return isToLeave() ? Math.copySign(LEAVING_FPS, clearedFt - heightFt) : steadyClimbFps;
  }

  /** The same so much later, if it goes straight on. */
  Snapshot moved(double seconds) {
    return new Snapshot(
        latDegrees + seconds * northMps() / Ellipsoid.northPerDegree(latDegrees),
        lngDegrees + seconds * eastMps() / Ellipsoid.eastPerDegree(latDegrees),
        heightFt + seconds * steadyClimbFps,
        speedMps,
        trackRadians,
        climbFps,
        steadyClimbFps,
        turnRadiansPerS,
        clearedFt,
        trend,
        null);
  }

  /** A declared way that stays this near to going straight on is as good as that. */
  static final double STRAIGHT_M = 200;

  /** Whether it is declared to go otherwise than straight on. */
  boolean bends() {
    return declared != null && declared.bends(eastMps(), northMps());
  }

  /** How far it may go over the ground within a time. */
  double reachM(double seconds) {
    double straight = speedMps * seconds;
    return declared == null ? straight : DeclaredWay.reachM(straight);
  }

  /** By how much its height may change within a time. */
  double reachFt(double seconds) {
    double climbs = Math.abs(intendedClimbFps()) * seconds;
    return declared == null ? climbs : Math.max(climbs, declared.mostFtFrom(heightFt));
  }

  double eastMps() {
    return speedMps * Math.sin(trackRadians);
  }

  double northMps() {
    return speedMps * Math.cos(trackRadians);
  }

  /**
   * Metres east and north from the other aircraft to this one, in a plane through the middle
   * latitude: off by less than 0.1 % up to 100 km below 60° of latitude.
   */
  double[] from(Snapshot other) {
    double middle = (latDegrees + other.latDegrees) / 2;
    return new double[] {
      shortWay(lngDegrees - other.lngDegrees) * Ellipsoid.eastPerDegree(middle),
      (latDegrees - other.latDegrees) * Ellipsoid.northPerDegree(middle)
    };
  }

  /** How this one moves as seen from the other if both go straight on, in the same plane. */
  RelativeMotion seenFrom(Snapshot other) {
    double[] apart = from(other);
    return new RelativeMotion(
        apart[0],
        apart[1],
        eastMps() - other.eastMps(),
        northMps() - other.northMps(),
        heightFt - other.heightFt,
        steadyClimbFps - other.steadyClimbFps);
  }

  /** A difference of longitudes, not around the earth the other way. */
  static double shortWay(double lngDegrees) {
    return lngDegrees > 180 ? lngDegrees - 360 : lngDegrees < -180 ? lngDegrees + 360 : lngDegrees;
  }
}
