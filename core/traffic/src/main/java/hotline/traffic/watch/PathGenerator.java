package hotline.traffic.watch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Generates the possible paths of aircraft in a plane centred on one of them. A path consists of
 * straight legs of {@link #LEG_DURATION_S} seconds each, so two paths can be compared leg by leg in
 * closed form.
 */
final class PathGenerator {
  /** The duration of one leg of a path, in seconds. */
  static final int LEG_DURATION_S = 5;

  /**
   * The assumed delay before an aircraft begins a requested manoeuvre: an officer asks by message
   * or voice, and the other party relays the request to the pilot. A relay with two hops takes
   * longer.
   */
  static final int REACTION_TIME_S = 20;

  static final double REQUESTED_TURN_DEGREES = 30;

  /** The assumed rate of turn, which is typical of an airliner in level flight. */
  static final double REQUESTED_TURN_DEGREES_PER_S = 1.5;

  static final double REQUESTED_CLIMB_FPS = 1_500 / 60.0;
  static final double LEVEL_SPACING_FT = 1_000;

  /** An aircraft within this distance of a level counts as being at it. */
  static final double LEVEL_TOLERANCE_FT = 100;

  /** How long an aircraft that is turning may continue its turn. */
  private static final double TURN_CONTINUATION_S = PredictorParameters.LONG_TURN_S;

  private final int legCount;

  /** Creates a generator for paths of the given duration, rounded up to whole legs. */
  PathGenerator(int lookAheadS) {
    legCount = Math.ceilDiv(lookAheadS, LEG_DURATION_S);
  }

  /**
   * A path, sampled at the ends of its legs.
   *
   * @param eastM the eastward offsets from the centre of the plane
   * @param northM the northward offsets from the centre of the plane
   * @param heightFt the heights
   * @param trackRadians the final track
   */
  @SuppressWarnings("ArrayRecordComponent") // Paths are never compared with equals.
  record SampledPath(double[] eastM, double[] northM, double[] heightFt, double trackRadians) {
    int legCount() {
      return eastM.length - 1;
    }

    SampledPath firstLegs(int count) {
      return new SampledPath(
          Arrays.copyOf(eastM, count + 1),
          Arrays.copyOf(northM, count + 1),
          Arrays.copyOf(heightFt, count + 1),
          trackRadians);
    }
  }

  /**
   * Returns the likely paths of an aircraft that receives no request. It may fly straight or
   * continue its turn; maintain its rate, level off or proceed to its cleared level; or follow its
   * declared path.
   */
  List<SampledPath> likelyPaths(AircraftSnapshot from, double eastM, double northM) {
    List<SampledPath> all = new ArrayList<>();
    double turn = from.turnRadiansPerS();
    boolean turns =
        Math.abs(Math.toDegrees(turn)) >= PredictorParameters.TURN_THRESHOLD_DEGREES_PER_S;
    double rate = from.filteredClimbFps();
    for (double turnS = 0;
        turnS <= (turns ? TURN_CONTINUATION_S : 0);
        turnS += TURN_CONTINUATION_S) {
      double untilS = turnS;
      TurnProfile turning = startS -> startS < untilS ? turn : 0;
      all.add(buildPath(from, eastM, northM, turning, atS -> from.heightFt() + rate * atS));
      if (rate != 0) {
        double level = nextLevelFt(from.heightFt(), rate);
        all.add(
            buildPath(
                from,
                eastM,
                northM,
                turning,
                atS -> moveTowardsLevel(from.heightFt(), level, Math.abs(rate) * atS)));
      }
      if (from.isClearedToLeaveLevel() || from.isMovingToClearedLevel()) {
        double fps = Math.abs(from.intendedClimbFps());
        all.add(
            buildPath(
                from,
                eastM,
                northM,
                turning,
                atS -> moveTowardsLevel(from.heightFt(), from.clearedFt(), fps * atS)));
      }
    }
    if (from.declaredPath() != null) {
      all.add(extendDeclaredPath(from, from.declaredPath(), eastM, northM));
    }
    return all;
  }

  /** Returns the declared path, extrapolated straight and level beyond its last sample. */
  private SampledPath extendDeclaredPath(
      AircraftSnapshot from, DeclaredPathSamples by, double eastM, double northM) {
    double[] east = new double[legCount + 1];
    double[] north = new double[legCount + 1];
    double[] height = new double[legCount + 1];
    int last = DeclaredWay.SAMPLE_COUNT - 1;
    for (int step = 0; step <= legCount; step++) {
      int known = Math.min(step, last);
      int beyond = step - known;
      east[step] = eastM + by.eastM()[known] + beyond * (by.eastM()[last] - by.eastM()[last - 1]);
      north[step] =
          northM + by.northM()[known] + beyond * (by.northM()[last] - by.northM()[last - 1]);
      height[step] = by.heightFt()[known];
    }
    return new SampledPath(east, north, height, from.trackRadians());
  }

  /**
   * Returns the path of an aircraft that continues unchanged during the reaction time and then
   * performs the manoeuvre.
   */
  SampledPath manoeuvrePath(
      AircraftSnapshot from, double eastM, double northM, Manoeuvre manoeuvre) {
    double rate = from.filteredClimbFps();
    double heightAtReactionFt = from.heightFt() + rate * REACTION_TIME_S;
    double turnRate = Math.toRadians(REQUESTED_TURN_DEGREES_PER_S);
    double turnsS = REQUESTED_TURN_DEGREES / REQUESTED_TURN_DEGREES_PER_S;
    TurnProfile turning =
        startS -> {
          if (startS < REACTION_TIME_S) {
            return from.turnRadiansPerS();
          }
          boolean turningNow = startS < REACTION_TIME_S + turnsS;
          return switch (manoeuvre) {
            case TURN_LEFT -> turningNow ? -turnRate : 0;
            case TURN_RIGHT -> turningNow ? turnRate : 0;
            case CLIMB, DESCEND, STOP_CLIMB_OR_DESCENT, MAINTAIN -> 0;
          };
        };
    double level = targetLevelFt(from, manoeuvre);
    double fps = Math.max(REQUESTED_CLIMB_FPS, Math.abs(rate));
    HeightProfile climbing =
        atS -> {
          if (atS <= REACTION_TIME_S) {
            return from.heightFt() + rate * atS;
          }
          return switch (manoeuvre) {
            case TURN_LEFT, TURN_RIGHT, MAINTAIN -> from.heightFt() + rate * atS;
            case CLIMB, DESCEND, STOP_CLIMB_OR_DESCENT ->
                moveTowardsLevel(heightAtReactionFt, level, fps * (atS - REACTION_TIME_S));
          };
        };
    return buildPath(from, eastM, northM, turning, climbing);
  }

  /**
   * Returns the target level of a manoeuvre or, if it has none, the height at the end of the path.
   */
  double targetLevelFt(AircraftSnapshot from, Manoeuvre manoeuvre) {
    double rate = from.filteredClimbFps();
    double heightAtReactionFt = from.heightFt() + rate * REACTION_TIME_S;
    return switch (manoeuvre) {
      case CLIMB ->
          usableLevelFt(
              LEVEL_SPACING_FT
                  * Math.ceil(
                      (heightAtReactionFt + LEVEL_SPACING_FT - LEVEL_TOLERANCE_FT)
                          / LEVEL_SPACING_FT),
              1);
      case DESCEND ->
          usableLevelFt(
              LEVEL_SPACING_FT
                  * Math.floor(
                      (heightAtReactionFt - LEVEL_SPACING_FT + LEVEL_TOLERANCE_FT)
                          / LEVEL_SPACING_FT),
              -1);
      case STOP_CLIMB_OR_DESCENT ->
          100
              * (rate > 0
                  ? Math.ceil(heightAtReactionFt / 100)
                  : Math.floor(heightAtReactionFt / 100));
      case TURN_LEFT, TURN_RIGHT, MAINTAIN -> from.heightFt() + rate * legCount * LEG_DURATION_S;
    };
  }

  /** Rounds to a usable level in the given direction. Above FL 410, only odd thousands are used. */
  static double usableLevelFt(double levelFt, int direction) {
    return levelFt > 41_000 && levelFt % (2 * LEVEL_SPACING_FT) == 0
        ? levelFt + direction * LEVEL_SPACING_FT
        : levelFt;
  }

  /** Returns the next whole thousand of feet in the direction of travel, however close it is. */
  private static double nextLevelFt(double heightFt, double rate) {
    return LEVEL_SPACING_FT
        * (rate > 0
            ? Math.floor(heightFt / LEVEL_SPACING_FT) + 1
            : Math.ceil(heightFt / LEVEL_SPACING_FT) - 1);
  }

  private static double moveTowardsLevel(double from, double level, double changeFt) {
    return level > from ? Math.min(level, from + changeFt) : Math.max(level, from - changeFt);
  }

  private interface TurnProfile {
    double radiansPerS(double startS);
  }

  private interface HeightProfile {
    double heightFt(double atS);
  }

  private SampledPath buildPath(
      AircraftSnapshot from,
      double eastM,
      double northM,
      TurnProfile turning,
      HeightProfile climbing) {
    double[] east = new double[legCount + 1];
    double[] north = new double[legCount + 1];
    double[] height = new double[legCount + 1];
    double track = from.trackRadians();
    east[0] = eastM;
    north[0] = northM;
    height[0] = climbing.heightFt(0);
    for (int step = 1; step <= legCount; step++) {
      track += turning.radiansPerS((step - 1) * (double) LEG_DURATION_S) * LEG_DURATION_S;
      east[step] = east[step - 1] + from.speedMps() * Math.sin(track) * LEG_DURATION_S;
      north[step] = north[step - 1] + from.speedMps() * Math.cos(track) * LEG_DURATION_S;
      height[step] = climbing.heightFt(step * (double) LEG_DURATION_S);
    }
    return new SampledPath(east, north, height, track);
  }
}
