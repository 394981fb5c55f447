package hotline.traffic.watch;

import hotline.airspace.Minima;
import hotline.traffic.separation.Interval;
import hotline.traffic.separation.RelativeMotion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One way in which an aircraft may move relative to another. It consists of short legs while either
 * aircraft turns, and of one endless straight leg after them.
 *
 * @param horizonS how far ahead this path can be a threat. A manoeuvre ends sooner than a straight
 *     leg does.
 */
record RelativePath(List<RelativeMotion> legs, double horizonS) {
  private static final int LEG_S = DeclaredWay.SAMPLE_INTERVAL_S;

  static final double MANOEUVRE_HORIZON_S = 75;

  /** The horizon of a level-off at the other aircraft's height, of which there is no sign yet. */
  private static final double LEVEL_OFF_HORIZON_S = 45;

  /** The number of legs for which a turn is assumed to continue. */
  private static final int TURN_LEGS = 20 / LEG_S;

  private static final double TURN_MIN_RADIANS_PER_S = Math.toRadians(0.5);

  /**
   * Returns the straight path of two states, followed by those on which a climb or descent ends at
   * the other aircraft's height, or a present turn continues.
   */
  static List<RelativePath> of(
      AircraftSnapshot one, AircraftSnapshot other, RelativeMotion motion) {
    List<RelativePath> paths =
        new ArrayList<>(List.of(new RelativePath(List.of(motion), CourseTracker.FORESIGHT_S)));
    double passS = motion.nearest(0, CourseTracker.FORESIGHT_S);
    double levelS = -motion.above() / motion.climb();
    if (levelS > 0 && levelS < passS) {
      var levelling =
          new RelativeMotion(
              motion.xM(),
              motion.yM(),
              motion.vxM(),
              motion.vyM(),
              motion.above(),
              -motion.above() / passS);
      paths.add(new RelativePath(List.of(levelling), LEVEL_OFF_HORIZON_S));
    }
    if (isTurning(one)) {
      paths.add(turning(one, one.turnRadiansPerS(), other, 0, motion));
    }
    if (isTurning(other)) {
      paths.add(turning(one, 0, other, other.turnRadiansPerS(), motion));
    }
    if (isTurning(one) && isTurning(other)) {
      paths.add(turning(one, one.turnRadiansPerS(), other, other.turnRadiansPerS(), motion));
    }
    return paths;
  }

  /**
   * Returns the path of an aircraft that follows its declaration, relative to one that flies
   * straight.
   */
  static RelativePath declared(
      AircraftSnapshot own, DeclaredPathSamples path, AircraftSnapshot other) {
    double[] apart = own.horizontalOffsetFrom(other);
    List<RelativeMotion> legs = new ArrayList<>();
    for (int leg = 0; leg < path.eastM().length - 1; leg++) {
      legs.add(
          new RelativeMotion(
              apart[0] + path.eastM()[leg] - leg * LEG_S * other.eastMps(),
              apart[1] + path.northM()[leg] - leg * LEG_S * other.northMps(),
              (path.eastM()[leg + 1] - path.eastM()[leg]) / LEG_S - other.eastMps(),
              (path.northM()[leg + 1] - path.northM()[leg]) / LEG_S - other.northMps(),
              path.heightFt()[leg] - other.heightFt() - leg * LEG_S * other.filteredClimbFps(),
              (path.heightFt()[leg + 1] - path.heightFt()[leg]) / LEG_S
                  - other.filteredClimbFps()));
    }
    return new RelativePath(legs, MANOEUVRE_HORIZON_S);
  }

  static boolean isTurning(AircraftSnapshot state) {
    return Math.abs(state.turnRadiansPerS()) >= TURN_MIN_RADIANS_PER_S;
  }

  private static RelativePath turning(
      AircraftSnapshot one,
      double oneRate,
      AircraftSnapshot other,
      double otherRate,
      RelativeMotion motion) {
    List<RelativeMotion> legs = new ArrayList<>();
    double eastM = motion.xM();
    double northM = motion.yM();
    for (int leg = 0; leg <= TURN_LEGS; leg++) {
      double turnedS = Math.min(leg + 0.5, TURN_LEGS) * LEG_S;
      double oneTrack = one.trackRadians() + oneRate * turnedS;
      double otherTrack = other.trackRadians() + otherRate * turnedS;
      double eastMps =
          one.speedMps() * Math.sin(oneTrack) - other.speedMps() * Math.sin(otherTrack);
      double northMps =
          one.speedMps() * Math.cos(oneTrack) - other.speedMps() * Math.cos(otherTrack);
      legs.add(
          new RelativeMotion(
              eastM,
              northM,
              eastMps,
              northMps,
              motion.above() + leg * LEG_S * motion.climb(),
              motion.climb()));
      eastM += LEG_S * eastMps;
      northM += LEG_S * northMps;
    }
    return new RelativePath(legs, MANOEUVRE_HORIZON_S);
  }

  /**
   * Returns after how many seconds the path is within both distances, or infinity if it never is.
   */
  double entryS(double metres, double feet) {
    var limits = new Minima(Math.round(metres * 1000), Math.round(feet));
    for (int leg = 0; leg < legs.size(); leg++) {
      Interval inside = legs.get(leg).lost(limits).orElse(null);
      if (inside != null && inside.untilS() > 0 && inside.fromS() < durationS(leg)) {
        return leg * LEG_S + Math.max(0, inside.fromS());
      }
    }
    return Double.POSITIVE_INFINITY;
  }

  private double durationS(int leg) {
    return leg == legs.size() - 1 ? CourseTracker.FORESIGHT_S : LEG_S;
  }

  /** Returns the closest point of a path that begins at the given time. */
  Approach closest(long startUs) {
    return IntStream.range(0, legs.size())
        .mapToObj(
            leg -> closest(legs.get(leg), 0, durationS(leg), startUs + 1_000_000L * leg * LEG_S))
        .min(Comparator.comparingDouble(Approach::weightedDistanceM))
        .orElseThrow();
  }

  /**
   * Returns the point of a straight motion with the least {@link Approach#weightedDistanceM} in a
   * period.
   */
  static Approach closest(RelativeMotion motion, double fromS, double untilS, long startUs) {
    double atS =
        new RelativeMotion(
                motion.xM(),
                motion.yM(),
                motion.above() * Approach.METRES_PER_VERTICAL_FT,
                motion.vxM(),
                motion.vyM(),
                motion.climb() * Approach.METRES_PER_VERTICAL_FT,
                0,
                0)
            .nearest(fromS, untilS);
    return new Approach(
        startUs + Math.round(atS * 1e6),
        Math.round(motion.horizontalM(atS) * 1000),
        (int) Math.round(motion.vertical(atS)));
  }
}
