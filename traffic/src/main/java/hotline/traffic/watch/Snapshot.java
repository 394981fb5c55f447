package hotline.traffic.watch;

import hotline.airspace.Ellipsoid;
import hotline.traffic.separation.RelativeMotion;
import org.jspecify.annotations.Nullable;

/**
 * The state of one aircraft at one instant, ready for predicting.
 *
 * @param latDegrees W84
 * @param lngDegrees W84
 * @param heightFt pressure height, or geometric height if {@code geometricOnly}
 * @param speedMps over ground
 * @param trackRadians over ground, clockwise from true north
 * @param climbFps reported vertical rate, feet a second
 * @param steadyClimbFps the same, 0 where the heights of the last seconds say that it is level
 * @param turnRadiansPerS rate of turn over the last seconds, clockwise; 0 where that is not known
 * @param clearedFt pressure height that it is cleared for, or has selected; NaN where that is not
 *     known
 * @param declared how it goes on by what was declared, if it keeps to that
 * @param geometricOnly whether the aircraft reports no pressure height
 * @param geometricOffsetFt the geometric height minus {@code heightFt}; NaN if it reports none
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
    @Nullable Declared declared,
    boolean geometricOnly,
    double geometricOffsetFt) {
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
        null,
        false,
        Double.NaN);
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
        by,
        geometricOnly,
        geometricOffsetFt);
  }

  /** Returns a copy with another height and height reference. */
  Snapshot withHeight(double feet, boolean onlyGeometric, double offsetFt) {
    return new Snapshot(
        latDegrees,
        lngDegrees,
        feet,
        speedMps,
        trackRadians,
        climbFps,
        steadyClimbFps,
        turnRadiansPerS,
        clearedFt,
        trend,
        declared,
        onlyGeometric,
        offsetFt);
  }

  /** Returns how the heights of the two aircraft can be compared. */
  HeightBasis basis(Snapshot other) {
    if (!geometricOnly && !other.geometricOnly) {
      return HeightBasis.PRESSURE;
    }
    return Double.isNaN(geometricOffsetFt + other.geometricOffsetFt)
        ? HeightBasis.MIXED
        : HeightBasis.GEOMETRIC;
  }

  /** Returns what must be added to this height to compare it with that of the other aircraft. */
  double shiftFt(Snapshot other) {
    return basis(other) == HeightBasis.GEOMETRIC ? geometricOffsetFt - other.geometricOffsetFt : 0;
  }

  /**
   * Converts a geometric height into the other aircraft's pressure height, if that aircraft reports
   * both. Their difference is then the geometric one, and the other's flight levels stay valid.
   */
  Snapshot alignedWith(Snapshot other) {
    double shiftFt = geometricOnly ? shiftFt(other) : 0;
    return shiftFt == 0 ? this : withHeight(heightFt + shiftFt, true, -shiftFt);
  }

  AircraftState state(String id) {
    return new AircraftState(
        id,
        Math.clamp(latDegrees, -90, 90),
        lngDegrees,
        geometricOnly ? Double.NaN : heightFt,
        heightFt + geometricOffsetFt,
        eastMps(),
        northMps(),
        steadyClimbFps);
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
        null,
        geometricOnly,
        geometricOffsetFt);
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
