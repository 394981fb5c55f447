package hotline.traffic.watch;

import hotline.airspace.Minima;
import hotline.traffic.report.AircraftLimits;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Predicts losses of separation from several weighted hypotheses about each aircraft's path. An
 * alert depends on the total weight of the combinations that lead to a loss.
 *
 * <p>Horizontally, an aircraft flies straight. If it is turning, it may roll out at once, or after
 * a short or a long turn at the same rate. Vertically, it stays level, continues at its rate, or
 * levels off at one of the next thousands of feet. A level-off is more likely at a low rate, and
 * more likely still if one party's controllers separate both aircraft. If the cleared or selected
 * level is known, reaching it gets most of the weight. A declared path that the aircraft is
 * following is one more hypothesis, both horizontal and vertical.
 *
 * <p>Every hypothesis of one aircraft is combined with every hypothesis of the other. At steps of
 * {@link #TIME_STEP_S}, the probability of being inside the minima is computed from two normal
 * errors, using the logistic approximation, and the maximum along the path is taken. Paths are
 * followed for little more than a minute, even with a longer look-ahead, because beyond that most
 * alerts would be false. The parameters are in {@link PredictorParameters}.
 *
 * <p>On the tuning data, nothing was gained by looking farther ahead where the hypotheses agree, by
 * smoothing positions or rates, or by treating a decreasing rate as a sign of a level-off.
 *
 * <p>This class is not thread-safe.
 */
final class ProbabilisticPredictor implements Predictor {
  private static final double TIME_STEP_S = 5;
  private static final double MAX_CLOSING_SPEED_MPS = 1_100 * AircraftLimits.MPS_PER_KNOT;
  private static final int LEVEL_OFF_HYPOTHESES_MAX = 3;

  /** The probability that an aircraft moving towards its cleared level stops there. */
  private static final double STOP_AT_CLEARED_LEVEL_PROBABILITY = 0.9;

  /** The probability that an aircraft that is still level leaves for its cleared level now. */
  private static final double IMMEDIATE_DEPARTURE_PROBABILITY = 0.5;

  private static final double LEVEL_SPACING_FT = 1_000;

  /**
   * The slope at which the logistic function is within 0.01 of the normal distribution function.
   */
  private static final double LOGISTIC_SLOPE = 1.7;

  private final double horizontalMinimumM;
  private final double verticalMinimumFt;
  private final int stepCount;

  private final PathHypotheses firstHypotheses;
  private final PathHypotheses secondHypotheses;

  ProbabilisticPredictor(Minima minima, int lookAheadS) {
    horizontalMinimumM = minima.horizontalMm() / 1000.0;
    verticalMinimumFt = minima.verticalFeet();
    stepCount =
        1 + (int) (Math.min(lookAheadS, CandidatePairFinder.MAX_LOOK_AHEAD_S) / TIME_STEP_S);

    firstHypotheses = new PathHypotheses(stepCount);
    secondHypotheses = new PathHypotheses(stepCount);
  }

  /**
   * The path hypotheses of one aircraft: ground paths, height profiles and their weights. The first
   * ground path is straight, and the last height profile continues at the present rate. If {@link
   * #hasClearedLevelProfile} is set, the first profile leads to the cleared level.
   */
  private static final class PathHypotheses {
    private int groundPathCount;
    private int heightProfileCount;
    private boolean hasClearedLevelProfile;
    private boolean hasDeclaredPath;
    private int declaredStepCount;
    private final double[][] eastM;
    private final double[][] northM;
    private final double[][] heightFt;
    private final double[] groundPathWeights = new double[4];
    private final double[] heightProfileWeights = new double[LEVEL_OFF_HYPOTHESES_MAX + 3];

    PathHypotheses(int stepCount) {
      eastM = new double[4][stepCount];
      northM = new double[4][stepCount];
      heightFt = new double[LEVEL_OFF_HYPOTHESES_MAX + 3][stepCount];
    }

    boolean followsKnownIntent(int fillGroundPath, int band) {
      return isDeclaredPath(fillGroundPath) || (hasClearedLevelProfile && band == 0);
    }

    /**
     * Returns whether a ground path is the declared path, which comes last and has its own height
     * profile.
     */
    boolean isDeclaredPath(int fillGroundPath) {
      return hasDeclaredPath && fillGroundPath == groundPathCount - 1;
    }

    boolean hasDeclaredPathEnded(int fillGroundPath, int step) {
      return isDeclaredPath(fillGroundPath) && step >= declaredStepCount;
    }

    int firstProfileIndex(int fillGroundPath) {
      return isDeclaredPath(fillGroundPath) ? heightProfileCount : 0;
    }

    int endProfileIndex(int fillGroundPath) {
      return isDeclaredPath(fillGroundPath) ? heightProfileCount + 1 : heightProfileCount;
    }

    /**
     * Adds the declared path if its {@link DeclaredPathSamples#canOverridePrediction} equals {@code
     * own}, and returns whether it did.
     */
    boolean addDeclaredPaths(@Nullable DeclaredPathSamples by, boolean own) {
      if (by == null || by.canOverridePrediction() != own) {
        return false;
      }
      for (int fillGroundPath = 0; fillGroundPath < groundPathCount; fillGroundPath++) {
        groundPathWeights[fillGroundPath] *= 1 - PredictorParameters.DECLARED_PATH_WEIGHT;
      }
      int stepCount = eastM[groundPathCount].length;
      System.arraycopy(by.eastM(), 0, eastM[groundPathCount], 0, stepCount);
      System.arraycopy(by.northM(), 0, northM[groundPathCount], 0, stepCount);
      System.arraycopy(by.heightFt(), 0, heightFt[heightProfileCount], 0, stepCount);
      groundPathWeights[groundPathCount++] = PredictorParameters.DECLARED_PATH_WEIGHT;
      heightProfileWeights[heightProfileCount] = 1;
      hasDeclaredPath = true;
      declaredStepCount = by.declaredSampleCount();
      return true;
    }
  }

  @Override
  public Optional<Prediction> predict(
      AircraftSnapshot one, AircraftSnapshot other, boolean sameParty, boolean alertRaised) {
    double[] horizontalOffsetM = one.horizontalOffsetFrom(other);
    double reachM = horizontalMinimumM + MAX_CLOSING_SPEED_MPS * TIME_STEP_S * (stepCount - 1);
    if (horizontalOffsetM[0] * horizontalOffsetM[0] + horizontalOffsetM[1] * horizontalOffsetM[1]
        > reachM * reachM) {
      return Optional.empty();
    }
    generateHypotheses(firstHypotheses, one, sameParty);
    generateHypotheses(secondHypotheses, other, sameParty);
    double threshold =
        alertRaised
            ? PredictorParameters.MAINTAIN_ALERT_PROBABILITY
            : PredictorParameters.RAISE_ALERT_PROBABILITY;
    addDeclaredPaths(one, other, true);
    LossEstimate meeting = new LossEstimate(horizontalOffsetM);
    // Another party's declaration may add an alert, but never suppresses one.
    if (meeting.lossProbability < threshold && addDeclaredPaths(one, other, false)) {
      meeting = new LossEstimate(horizontalOffsetM);
    }
    return meeting.lossProbability >= threshold
        ? Optional.of(new Prediction(meeting.firstLossStep * TIME_STEP_S, meeting.cause))
        : Optional.empty();
  }

  private boolean addDeclaredPaths(AircraftSnapshot one, AircraftSnapshot other, boolean own) {
    boolean added = firstHypotheses.addDeclaredPaths(one.declaredPath(), own);
    return secondHypotheses.addDeclaredPaths(other.declaredPath(), own) || added;
  }

  /** Evaluates all combinations of the two aircraft's hypotheses. */
  private final class LossEstimate {
    private final double[] horizontalOffsetM;
    private final double[] horizontalLossProbabilities = new double[stepCount];
    private double lossProbability;
    private double maxContribution;
    private int firstLossStep = stepCount - 1;
    private Cause cause = Cause.STRAIGHT;

    LossEstimate(double[] horizontalOffsetM) {
      this.horizontalOffsetM = horizontalOffsetM;
      for (int fillGroundPath = 0;
          fillGroundPath < firstHypotheses.groundPathCount;
          fillGroundPath++) {
        for (int otherGroundPath = 0;
            otherGroundPath < secondHypotheses.groundPathCount;
            otherGroundPath++) {
          evaluateGroundPaths(fillGroundPath, otherGroundPath);
        }
      }
    }

    private void evaluateGroundPaths(int fillGroundPath, int otherGroundPath) {
      double max = 0;
      for (int step = 0; step < stepCount; step++) {
        double east =
            horizontalOffsetM[0]
                + firstHypotheses.eastM[fillGroundPath][step]
                - secondHypotheses.eastM[otherGroundPath][step];
        double north =
            horizontalOffsetM[1]
                + firstHypotheses.northM[fillGroundPath][step]
                - secondHypotheses.northM[otherGroundPath][step];
        double spread =
            PredictorParameters.HORIZONTAL_SIGMA_M
                + PredictorParameters.HORIZONTAL_SIGMA_GROWTH_MPS * step * TIME_STEP_S;
        boolean ended =
            firstHypotheses.hasDeclaredPathEnded(fillGroundPath, step)
                || secondHypotheses.hasDeclaredPathEnded(otherGroundPath, step);
        horizontalLossProbabilities[step] =
            ended
                ? 0
                : probabilityBelowZero(
                    (Math.sqrt(east * east + north * north) - horizontalMinimumM) / spread);
        max = Math.max(max, horizontalLossProbabilities[step]);
      }
      double weight =
          firstHypotheses.groundPathWeights[fillGroundPath]
              * secondHypotheses.groundPathWeights[otherGroundPath];
      if (max * weight < 0.001) {
        return;
      }
      for (int band = firstHypotheses.firstProfileIndex(fillGroundPath);
          band < firstHypotheses.endProfileIndex(fillGroundPath);
          band++) {
        for (int otherProfile = secondHypotheses.firstProfileIndex(otherGroundPath);
            otherProfile < secondHypotheses.endProfileIndex(otherGroundPath);
            otherProfile++) {
          evaluateHeightProfiles(
              weight
                  * firstHypotheses.heightProfileWeights[band]
                  * secondHypotheses.heightProfileWeights[otherProfile],
              firstHypotheses.heightFt[band],
              secondHypotheses.heightFt[otherProfile],
              firstHypotheses.followsKnownIntent(fillGroundPath, band)
                      || secondHypotheses.followsKnownIntent(otherGroundPath, otherProfile)
                  ? Cause.INTENT
                  : causeOf(
                      fillGroundPath + otherGroundPath > 0,
                      band < firstHypotheses.heightProfileCount - 1
                          || otherProfile < secondHypotheses.heightProfileCount - 1));
        }
      }
    }

    private void evaluateHeightProfiles(
        double weight, double[] heights, double[] theirHeights, Cause candidateCause) {
      double max = 0;
      int first = stepCount - 1;
      for (int step = stepCount - 1; step >= 0; step--) {
        double feet = Math.abs(heights[step] - theirHeights[step]) - verticalMinimumFt;
        double climbedFt = heightChangeFt(heights, step) + heightChangeFt(theirHeights, step);
        double both =
            horizontalLossProbabilities[step]
                * probabilityBelowZero(
                    feet
                        / (PredictorParameters.VERTICAL_SIGMA_FT
                            + PredictorParameters.VERTICAL_SIGMA_PER_FT_CLIMBED * climbedFt));
        max = Math.max(max, both);
        if (both >= 0.5) {
          first = step;
        }
      }
      lossProbability += weight * max;
      if (weight * max > maxContribution) {
        maxContribution = weight * max;
        firstLossStep = first;
        cause = candidateCause;
      }
    }
  }

  /**
   * Returns the height change of a profile so far, or 0 once it has levelled off, because levels
   * are held accurately.
   */
  private static double heightChangeFt(double[] heights, int step) {
    return step == 0 || heights[step] == heights[step - 1]
        ? 0
        : Math.abs(heights[step] - heights[0]);
  }

  private static Cause causeOf(boolean turns, boolean levels) {
    if (turns) {
      return Cause.TURN;
    }
    return levels ? Cause.LEVEL_OFF : Cause.STRAIGHT;
  }

  /**
   * Returns the probability that a normal variable is negative, given its mean in standard
   * deviations.
   */
  private static double probabilityBelowZero(double deviations) {
    return deviations > 8 ? 0 : 1 / (1 + Math.exp(LOGISTIC_SLOPE * deviations));
  }

  private void generateHypotheses(
      PathHypotheses hypotheses, AircraftSnapshot from, boolean sameParty) {
    boolean turning =
        Math.abs(Math.toDegrees(from.turnRadiansPerS()))
            >= PredictorParameters.TURN_THRESHOLD_DEGREES_PER_S;
    hypotheses.hasDeclaredPath = false;
    hypotheses.groundPathCount = turning ? 3 : 1;
    hypotheses.groundPathWeights[0] = turning ? PredictorParameters.ROLL_OUT_WEIGHT : 1;
    hypotheses.groundPathWeights[1] = PredictorParameters.SHORT_TURN_WEIGHT;
    hypotheses.groundPathWeights[2] =
        1 - PredictorParameters.ROLL_OUT_WEIGHT - PredictorParameters.SHORT_TURN_WEIGHT;
    for (int fillGroundPath = 0; fillGroundPath < hypotheses.groundPathCount; fillGroundPath++) {
      double turnS =
          fillGroundPath == 0
              ? 0
              : fillGroundPath == 1
                  ? PredictorParameters.SHORT_TURN_S
                  : PredictorParameters.LONG_TURN_S;
      fillGroundPath(
          hypotheses.eastM[fillGroundPath], hypotheses.northM[fillGroundPath], from, turnS);
    }
    double rate = from.filteredClimbFps();
    hypotheses.heightProfileCount = 0;
    double remainingWeight = 1;
    double continueWeight = 0;
    double clearedInS = (from.clearedFt() - from.heightFt()) / from.intendedClimbFps();
    hypotheses.hasClearedLevelProfile =
        from.isClearedToLeaveLevel()
            || (from.isMovingToClearedLevel() && clearedInS < TIME_STEP_S * (stepCount - 1));
    if (hypotheses.hasClearedLevelProfile) {
      double lossProbability =
          rate == 0 ? IMMEDIATE_DEPARTURE_PROBABILITY : STOP_AT_CLEARED_LEVEL_PROBABILITY;
      addHeightProfile(
          hypotheses, from, from.intendedClimbFps(), from.clearedFt(), lossProbability);
      remainingWeight = 1 - lossProbability;
    } else if (from.isMovingToClearedLevel()) {
      continueWeight = STOP_AT_CLEARED_LEVEL_PROBABILITY;
      remainingWeight = 1 - continueWeight;
    }
    if (rate != 0) {
      for (int later = 0; later < LEVEL_OFF_HYPOTHESES_MAX; later++) {
        double levelAheadFt = levelAheadFt(from.heightFt(), rate, later);
        if ((levelAheadFt - from.heightFt()) / rate > TIME_STEP_S * (stepCount - 1)) {
          break;
        }
        double lossProbability =
            1 / (1 + Math.exp(-levelOffLogOdds(from, levelAheadFt, sameParty)));
        addHeightProfile(hypotheses, from, rate, levelAheadFt, remainingWeight * lossProbability);
        remainingWeight *= 1 - lossProbability;
      }
    }
    addHeightProfile(
        hypotheses,
        from,
        rate,
        rate > 0 ? Double.MAX_VALUE : -Double.MAX_VALUE,
        remainingWeight + continueWeight);
  }

  /** Returns the log-odds that the aircraft levels off on reaching the given level. */
  private static double levelOffLogOdds(
      AircraftSnapshot from, double levelAheadFt, boolean sameParty) {
    double rate = from.filteredClimbFps();
    double odds =
        PredictorParameters.LEVEL_OFF_BASE_LOG_ODDS
            + (sameParty ? PredictorParameters.LEVEL_OFF_SAME_PARTY_LOG_ODDS : 0)
            + Math.signum(rate) * PredictorParameters.LEVEL_OFF_CLIMB_LOG_ODDS
            - PredictorParameters.LEVEL_OFF_RATE_LOG_ODDS * (Math.abs(rate) * 60 - 1_000) / 1_000
            + PredictorParameters.LEVEL_OFF_USUAL_LEVEL_LOG_ODDS
                * from.levelHistory().oddLevelPreference()
                * CruisingLevelStatistics.oddLevelPreference(levelAheadFt);
    double changeFt = Math.abs(levelAheadFt - from.levelHistory().lastLevelFt());
    if (changeFt < AircraftSnapshot.LEVEL_TOLERANCE_FT
        && Math.abs(rate) * 60 >= PredictorParameters.LEVEL_DEPARTURE_MIN_RATE_FPM) {
      return Double.NEGATIVE_INFINITY; // It cannot level off at the level that it is leaving.
    }
    return Double.isNaN(changeFt)
        ? odds
        : odds
            - PredictorParameters.LEVEL_OFF_EVEN_STEP_LOG_ODDS
                * CruisingLevelStatistics.oddLevelPreference(changeFt);
  }

  /**
   * Returns the level that lies {@code later} levels beyond the next one in the direction of
   * travel.
   */
  private double levelAheadFt(double heightFt, double rate, int later) {
    double passed = -PredictorParameters.LEVEL_PASSED_MARGIN_FT / LEVEL_SPACING_FT;
    double next =
        rate > 0
            ? Math.floor(heightFt / LEVEL_SPACING_FT + passed) + 1
            : Math.ceil(heightFt / LEVEL_SPACING_FT - passed) - 1;
    return LEVEL_SPACING_FT * (next + Math.signum(rate) * later);
  }

  private static void fillGroundPath(
      double[] east, double[] north, AircraftSnapshot from, double turnS) {
    double track = from.trackRadians();
    double x = 0;
    double y = 0;
    double stepEast = from.eastMps() * TIME_STEP_S;
    double stepNorth = from.northMps() * TIME_STEP_S;
    for (int step = 0; step < east.length; step++) {
      east[step] = x;
      north[step] = y;
      if (step * TIME_STEP_S < turnS) {
        track += from.turnRadiansPerS() * Math.min(TIME_STEP_S, turnS - step * TIME_STEP_S);
        stepEast = from.speedMps() * Math.sin(track) * TIME_STEP_S;
        stepNorth = from.speedMps() * Math.cos(track) * TIME_STEP_S;
      }
      x += stepEast;
      y += stepNorth;
    }
  }

  private static void addHeightProfile(
      PathHypotheses hypotheses,
      AircraftSnapshot from,
      double rate,
      double levelAheadFt,
      double weight) {
    double[] heights = hypotheses.heightFt[hypotheses.heightProfileCount];
    for (int step = 0; step < heights.length; step++) {
      double height = from.heightFt() + rate * step * TIME_STEP_S;
      heights[step] =
          rate > 0
              ? Math.min(height, levelAheadFt)
              : rate < 0 ? Math.max(height, levelAheadFt) : height;
    }
    hypotheses.heightProfileWeights[hypotheses.heightProfileCount++] = weight;
  }
}
