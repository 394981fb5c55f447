package hotline.traffic.watch;

import static hotline.traffic.watch.PathGenerator.LEG_DURATION_S;

import hotline.traffic.watch.PathGenerator.SampledPath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The actions that are open to one aircraft, and the paths that it may fly with or without them.
 * This class is not thread-safe.
 */
final class ActionPaths {
  /** How promptly and how sharply a pilot flies an action. */
  record Response(double delayS, double turnDegreesPerS, double climbFps) {}

  static final Response TYPICAL =
      new Response(
          PathGenerator.REACTION_TIME_S,
          PathGenerator.REQUESTED_TURN_DEGREES_PER_S,
          PathGenerator.REQUESTED_CLIMB_FPS);

  /** An action must be safe for the pair with each of these responses. */
  static final List<Response> RESPONSES =
      List.of(TYPICAL, new Response(5, 3, 2_500 / 60.0), new Response(40, 1.5, 1_000 / 60.0));

  /**
   * Generates paths of five minutes. They extend well beyond the look-ahead of the alerts, so that
   * an action that only postpones a loss of separation does not appear to prevent it.
   */
  static final PathGenerator GENERATOR = new PathGenerator(300);

  private static final int[] TURNS_DEGREES = {30, 60, 90};
  private static final int LEVELS_PER_DIRECTION = 3;

  final String id;
  final AircraftSnapshot state;

  /** The likely paths without advice. The first continues straight at the present vertical rate. */
  final List<SampledPath> unadvised;

  /** The possible actions, from the smallest to the largest in each direction. */
  final List<AvoidingAction> actions = new ArrayList<>();

  private final Map<AvoidingAction, List<List<SampledPath>>> pathsByAction = new HashMap<>();

  /** Creates the paths in the plane around {@code centre}. */
  ActionPaths(String id, AircraftSnapshot state, AircraftSnapshot centre) {
    this.id = id;
    this.state = state;
    double[] offset = state.horizontalOffsetFrom(centre);
    unadvised = GENERATOR.likelyPaths(state, offset[0], offset[1]);
    for (int degrees : TURNS_DEGREES) {
      actions.add(turn(Manoeuvre.TURN_RIGHT, degrees));
      actions.add(turn(Manoeuvre.TURN_LEFT, -degrees));
    }
    if (!state.geometricOnly()) {
      if (state.filteredClimbFps() != 0) {
        addLevels(Manoeuvre.STOP_CLIMB_OR_DESCENT, 0, 1);
      }
      addLevels(Manoeuvre.CLIMB, 1, LEVELS_PER_DIRECTION);
      addLevels(Manoeuvre.DESCEND, -1, LEVELS_PER_DIRECTION);
    }
  }

  private AvoidingAction turn(Manoeuvre side, int degrees) {
    return new AvoidingAction(
        side, Scene.toCompassDegrees(state.trackRadians() + Math.toRadians(degrees)));
  }

  private void addLevels(Manoeuvre manoeuvre, int direction, int count) {
    double levelFt = GENERATOR.targetLevelFt(state, manoeuvre);
    for (int i = 0; i < count; i++) {
      if (direction > 0 || levelFt >= Scene.MIN_ADVISED_LEVEL_FT) {
        actions.add(new AvoidingAction(manoeuvre, (int) Math.round(levelFt)));
      }
      levelFt =
          PathGenerator.usableLevelFt(
              levelFt + direction * PathGenerator.LEVEL_SPACING_FT, direction);
    }
  }

  /** Returns whether the action turns right, or leaves the aircraft lower than it would be. */
  boolean isRightOrDown(AvoidingAction action) {
    return switch (action.manoeuvre()) {
      case TURN_RIGHT, DESCEND -> true;
      case STOP_CLIMB_OR_DESCENT -> state.filteredClimbFps() > 0;
      case TURN_LEFT, CLIMB, MAINTAIN -> false;
    };
  }

  /** Returns the size of an action, in units of 30° or 1,000 ft. */
  double size(AvoidingAction action) {
    return action.isTurn()
        ? Math.abs(Math.IEEEremainder(action.target() - Math.toDegrees(state.trackRadians()), 360))
            / PathGenerator.REQUESTED_TURN_DEGREES
        : Math.abs(action.target() - state.heightFt()) / PathGenerator.LEVEL_SPACING_FT;
  }

  /** Returns the paths of an action, indexed like {@link #unadvised} and then by response. */
  List<List<SampledPath>> paths(AvoidingAction action) {
    return pathsByAction.computeIfAbsent(
        action,
        _ ->
            unadvised.stream()
                .map(base -> RESPONSES.stream().map(each -> fly(base, action, each)).toList())
                .toList());
  }

  /** Returns the path that follows {@code base}, except for what the action changes. */
  SampledPath fly(SampledPath base, AvoidingAction action, Response response) {
    int startStep = (int) Math.round(response.delayS() / LEG_DURATION_S);
    return action.isTurn()
        ? flyTurn(base, action, response, startStep)
        : flyToLevel(base, action.target(), response, startStep);
  }

  private SampledPath flyToLevel(SampledPath base, int levelFt, Response response, int startStep) {
    double[] heights = base.heightFt().clone();
    double presentFps = Math.signum(levelFt - heights[startStep]) * state.filteredClimbFps();
    double stepFt = Math.max(response.climbFps(), presentFps) * LEG_DURATION_S;
    for (int step = startStep + 1; step < heights.length; step++) {
      heights[step] = heights[step - 1] + Math.clamp(levelFt - heights[step - 1], -stepFt, stepFt);
    }
    return new SampledPath(base.eastM(), base.northM(), heights, base.trackRadians());
  }

  private SampledPath flyTurn(
      SampledPath base, AvoidingAction action, Response response, int startStep) {
    double[] east = base.eastM().clone();
    double[] north = base.northM().clone();
    double track =
        startStep == 0
            ? state.trackRadians()
            : Math.atan2(
                east[startStep] - east[startStep - 1], north[startStep] - north[startStep - 1]);
    double remaining = Math.IEEEremainder(Math.toRadians(action.target()) - track, 2 * Math.PI);
    double stepRadians = Math.toRadians(response.turnDegreesPerS()) * LEG_DURATION_S;
    double legM = state.speedMps() * LEG_DURATION_S;
    for (int step = startStep + 1; step < east.length; step++) {
      double turned = Math.clamp(remaining, -stepRadians, stepRadians);
      east[step] = east[step - 1] + legM * Math.sin(track + turned / 2);
      north[step] = north[step - 1] + legM * Math.cos(track + turned / 2);
      track += turned;
      remaining -= turned;
    }
    return new SampledPath(east, north, base.heightFt(), track);
  }
}
