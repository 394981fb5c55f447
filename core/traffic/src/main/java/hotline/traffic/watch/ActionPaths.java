package hotline.traffic.watch;

import static hotline.traffic.watch.PathGenerator.LEG_DURATION_S;

import hotline.traffic.watch.PathGenerator.SampledPath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The actions that are open to one aircraft or formation, and the paths that it may fly with or
 * without them. This class is not thread-safe.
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
  private static final double PASSED_DEGREES = 10;
  private static final double PASSED_FT = 700;

  /** A smaller difference between the heights of two members can be an error of their reports. */
  private static final double STACK_MIN_FT = 200;

  /** The IDs of the aircraft, in ascending order. A formation has several. */
  final List<String> ids;

  /** The states of the aircraft, indexed like {@link #ids}. */
  final List<AircraftSnapshot> states;

  /** The ID of the first aircraft, from whose {@link #state} the actions are derived. */
  final String id;

  final AircraftSnapshot state;

  /**
   * The likely paths of all the aircraft without advice. The first is that on which the first
   * aircraft continues straight at its present vertical rate.
   */
  final List<SampledPath> unadvised = new ArrayList<>();

  /** The indexes in {@link #unadvised} of the paths that continue straight. */
  final List<Integer> straightIndexes = new ArrayList<>();

  /** The possible actions, from the smallest to the largest in each direction. */
  final List<AvoidingAction> actions = new ArrayList<>();

  private final IdentityHashMap<SampledPath, AircraftSnapshot> stateByPath =
      new IdentityHashMap<>();

  /** For the paths of members that keep their place in a stack, the height above the first. */
  private final IdentityHashMap<SampledPath, Integer> stackFtByPath = new IdentityHashMap<>();

  private final Map<AvoidingAction, List<List<SampledPath>>> pathsByAction = new HashMap<>();

  /** Creates the paths of one aircraft in the plane around {@code centre}. */
  ActionPaths(String id, AircraftSnapshot state, AircraftSnapshot centre) {
    this(List.of(id), List.of(state), centre);
  }

  /**
   * Creates the paths of aircraft that all fly the same action. A member that flies above or below
   * the first has two sets of paths: in a change of level, it may end at the advised level, or keep
   * its place in the stack.
   */
  ActionPaths(List<String> ids, List<AircraftSnapshot> states, AircraftSnapshot centre) {
    this.ids = ids;
    this.states = states;
    id = ids.getFirst();
    state = states.getFirst();
    for (AircraftSnapshot each : states) {
      double[] offset = each.horizontalOffsetFrom(centre);
      AircraftSnapshot aligned = each.withHeightAlignedTo(state);
      for (int stackFt : IntStream.of(0, stackFtOf(each)).distinct().toArray()) {
        straightIndexes.add(unadvised.size());
        for (SampledPath path : GENERATOR.likelyPaths(aligned, offset[0], offset[1])) {
          unadvised.add(path);
          stateByPath.put(path, aligned);
          stackFtByPath.put(path, stackFt);
        }
      }
    }
    for (int degrees : TURNS_DEGREES) {
      actions.add(turn(Manoeuvre.TURN_RIGHT, degrees));
      actions.add(turn(Manoeuvre.TURN_LEFT, -degrees));
    }
    if (states.stream().noneMatch(AircraftSnapshot::geometricOnly)) {
      if (state.filteredClimbFps() != 0) {
        addLevels(Manoeuvre.STOP_CLIMB_OR_DESCENT, 0, 1);
      }
      addLevels(Manoeuvre.CLIMB, 1, LEVELS_PER_DIRECTION);
      addLevels(Manoeuvre.DESCEND, -1, LEVELS_PER_DIRECTION);
    }
  }

  private int stackFtOf(AircraftSnapshot member) {
    double aboveFt = member.withHeightAlignedTo(state).heightFt() - state.heightFt();
    return Math.abs(aboveFt) > STACK_MIN_FT ? (int) Math.round(aboveFt) : 0;
  }

  /**
   * Returns the ways in which a member may fly an action: as advised and, if that differs, keeping
   * its place in the stack.
   */
  List<AvoidingAction> variantsFor(int member, AvoidingAction action) {
    int stackFt = action.isTurn() ? 0 : stackFtOf(states.get(member));
    return stackFt == 0
        ? List.of(action)
        : List.of(action, new AvoidingAction(action.manoeuvre(), action.target() + stackFt));
  }

  /** Returns the lowest level at which any member may end a change of level. */
  int lowestLevelFt(AvoidingAction action) {
    return action.target() + states.stream().mapToInt(this::stackFtOf).min().orElse(0);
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

  /** Returns climbs and descents that end halfway between two levels of {@link #actions}. */
  List<AvoidingAction> intermediateLevels() {
    List<AvoidingAction> all = new ArrayList<>();
    for (int i = 1; i < actions.size(); i++) {
      AvoidingAction nearer = actions.get(i - 1);
      AvoidingAction further = actions.get(i);
      if (!nearer.isTurn() && nearer.manoeuvre() == further.manoeuvre()) {
        all.add(new AvoidingAction(nearer.manoeuvre(), (nearer.target() + further.target()) / 2));
      }
    }
    return all;
  }

  /**
   * Returns whether the first aircraft may already be flying to the level of another aircraft's
   * climb or descent. Such a level can be too near to be among {@link #actions} any longer.
   */
  boolean mayBeFlyingTo(AvoidingAction level) {
    double toGoFt = level.target() - state.heightFt();
    return level.manoeuvre() != Manoeuvre.STOP_CLIMB_OR_DESCENT
        && toGoFt * state.filteredClimbFps() > 0
        && Math.abs(toGoFt) < 2 * PathGenerator.LEVEL_SPACING_FT;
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

  /**
   * Returns the degrees or feet that remain of an action. The result is 0 if the aircraft has
   * reached or passed the target.
   */
  int remaining(AvoidingAction action) {
    return (int) Math.round(Math.max(0, toGo(action)));
  }

  /** Returns whether the aircraft is so far beyond an action's target that its words are false. */
  boolean hasPassed(AvoidingAction action) {
    return action.manoeuvre() != Manoeuvre.STOP_CLIMB_OR_DESCENT
        && toGo(action) < -(action.isTurn() ? PASSED_DEGREES : PASSED_FT);
  }

  private double toGo(AvoidingAction action) {
    double toGo =
        action.isTurn()
            ? Math.IEEEremainder(action.target() - Math.toDegrees(state.trackRadians()), 360)
            : state.heightFt() - action.target();
    return isRightOrDownward(action) ? toGo : -toGo;
  }

  /** Unlike {@link #isRightOrDown}, this gives the direction in which the aircraft itself moves. */
  private boolean isRightOrDownward(AvoidingAction action) {
    return action.manoeuvre() == Manoeuvre.STOP_CLIMB_OR_DESCENT
        ? state.filteredClimbFps() < 0
        : isRightOrDown(action);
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

  /**
   * Returns the path on which a typical pilot of the first aircraft completes an action that was
   * advised {@code ageS} seconds ago.
   */
  SampledPath remainingPath(AvoidingAction action, double ageS) {
    return fly(unadvised.getFirst(), action, responseAfter(ageS));
  }

  /** Returns the {@linkplain #remainingPath remaining paths} of all the aircraft. */
  List<SampledPath> remainingPaths(AvoidingAction action, double ageS) {
    return straightIndexes.stream()
        .map(i -> fly(unadvised.get(i), action, responseAfter(ageS)))
        .toList();
  }

  private static Response responseAfter(double ageS) {
    double delayS = Math.clamp(TYPICAL.delayS() - ageS, 0, TYPICAL.delayS());
    return new Response(delayS, TYPICAL.turnDegreesPerS(), TYPICAL.climbFps());
  }

  /**
   * Returns the path of a typical pilot who hears an action only after a delay. A turn, and a
   * change of level at a low altitude, are worded as the amount that remains now, so such a pilot
   * adds that amount to whatever the aircraft has done meanwhile.
   */
  SampledPath flyLate(SampledPath base, AvoidingAction action, int delayS) {
    int step = delayS / LEG_DURATION_S;
    double drift;
    if (action.isTurn()) {
      double track =
          Math.atan2(
              base.eastM()[step] - base.eastM()[step - 1],
              base.northM()[step] - base.northM()[step - 1]);
      drift = Math.toDegrees(track - state.trackRadians());
    } else {
      boolean isRelative =
          Math.min(state.heightFt(), action.target()) < AvoidingAction.LOCAL_PRESSURE_BELOW_FT;
      drift = isRelative ? base.heightFt()[step] - base.heightFt()[0] : 0;
    }
    return fly(
        base,
        new AvoidingAction(action.manoeuvre(), action.target() + (int) Math.round(drift)),
        new Response(delayS, TYPICAL.turnDegreesPerS(), TYPICAL.climbFps()));
  }

  /** Returns the path of the first aircraft if it abandons an action now. */
  SampledPath abandonedPath(AvoidingAction action) {
    return action.isTurn()
        ? unadvised.getFirst()
        : remainingPath(
            new AvoidingAction(action.manoeuvre(), (int) state.heightFt()),
            Double.POSITIVE_INFINITY);
  }

  /** Returns the path that follows {@code base}, except for what the action changes. */
  SampledPath fly(SampledPath base, AvoidingAction action, Response response) {
    int startStep = (int) Math.round(response.delayS() / LEG_DURATION_S);
    return action.isTurn()
        ? flyTurn(base, action, response, startStep)
        : flyToLevel(
            base, action.target() + stackFtByPath.getOrDefault(base, 0), response, startStep);
  }

  private SampledPath flyToLevel(SampledPath base, int levelFt, Response response, int startStep) {
    AircraftSnapshot from = stateByPath.getOrDefault(base, state);
    double[] heights = base.heightFt().clone();
    double presentFps = Math.signum(levelFt - heights[startStep]) * from.filteredClimbFps();
    double stepFt = Math.max(response.climbFps(), presentFps) * LEG_DURATION_S;
    for (int step = startStep + 1; step < heights.length; step++) {
      heights[step] = heights[step - 1] + Math.clamp(levelFt - heights[step - 1], -stepFt, stepFt);
    }
    return new SampledPath(base.eastM(), base.northM(), heights, base.trackRadians());
  }

  private SampledPath flyTurn(
      SampledPath base, AvoidingAction action, Response response, int startStep) {
    AircraftSnapshot from = stateByPath.getOrDefault(base, state);
    double[] east = base.eastM().clone();
    double[] north = base.northM().clone();
    double track =
        startStep == 0
            ? from.trackRadians()
            : Math.atan2(
                east[startStep] - east[startStep - 1], north[startStep] - north[startStep - 1]);
    double remaining = Math.IEEEremainder(Math.toRadians(action.target()) - track, 2 * Math.PI);
    double stepRadians = Math.toRadians(response.turnDegreesPerS()) * LEG_DURATION_S;
    double legM = from.speedMps() * LEG_DURATION_S;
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
