package hotline.traffic.watch;

import hotline.traffic.watch.ActionPaths.Response;
import hotline.traffic.watch.PathGenerator.SampledPath;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * Tests whether an action that is advised to one aircraft of a pair would endanger a third
 * aircraft, which is any aircraft outside the pair. An action does so if it brings the two closer
 * than a required distance, and also closer than they would come without it.
 *
 * <p>Distances are fractions of the separation minima, as in {@link PathComparison}. Two sets of
 * minima are used. The <em>watch's minima</em> are those at which alerts are raised. By default,
 * their vertical minimum is 200 ft less than that of the <em>agreed minima</em>, so that errors in
 * the reported heights raise no alerts.
 *
 * <p>This class is not thread-safe.
 */
final class ThirdAircraftCheck {
  /**
   * The number of legs of a path, three minutes in all, that are checked for third aircraft and
   * terrain.
   */
  static final int HAZARD_LEGS = 180 / PathGenerator.LEG_DURATION_S;

  /**
   * The distance that a new action must keep from a third aircraft, as a fraction of the watch's
   * minima. It exceeds 1 to allow for errors in the reported positions.
   */
  private static final double KEPT_DISTANCE = 1.1;

  /**
   * The assumed maximum error in the reported height difference between two aircraft. By default,
   * the agreed vertical minimum exceeds the watch's by twice this value.
   */
  private static final double HEIGHT_ERROR_FT = 100;

  /**
   * The distance that a new action must keep if the height difference is wrong by {@link
   * #HEIGHT_ERROR_FT}, as a fraction of the agreed minima. Aircraft that are 1,000 ft apart then
   * have a distance of 0.9, so the level next to a third aircraft remains usable.
   */
  private static final double KEPT_DISTANCE_WITH_ERROR = 0.89;

  /** The largest reduction of the distance that is ignored when the height error is applied. */
  private static final double TOLERANCE_WITH_ERROR = 0.05;

  /**
   * An aircraft in level flight whose reported height is within this many feet of a whole thousand
   * is assumed to fly exactly at that flight level.
   */
  private static final double AT_LEVEL_FT = HEIGHT_ERROR_FT / 2;

  /**
   * The pilot responses with which each action is tested. Testing only the fastest and the slowest
   * is not enough: they can pass on opposite sides of a third aircraft, while a response between
   * them meets it.
   */
  private static final List<Response> RESPONSES = allResponses();

  private final Scene scene;
  private final ActionPaths self;
  private final List<ActionPaths> thirdAircraft = new ArrayList<>();

  /** The actions that the third aircraft have been advised in their own alerts, by ID. */
  private final Function<String, @Nullable AvoidingAction> advised;

  /**
   * Creates the check for one aircraft.
   *
   * @param others the states of the third aircraft
   */
  ThirdAircraftCheck(
      Scene scene,
      String id,
      AircraftSnapshot state,
      List<SceneStates.Possibility> others,
      Function<String, @Nullable AvoidingAction> advised) {
    this.scene = scene;
    this.advised = advised;
    self = new ActionPaths(id, atFlightLevel(state), state);
    others.forEach(each ->
        thirdAircraft.add(new ActionPaths(each.id(), atFlightLevel(each.state()), self.state)));
  }

  /**
   * Combines delays of 5 to 45 s with a gentle, a medium and a sharp manoeuvre. The longest delay
   * allows for the age of the position report, and for the time that the aircraft needs to change
   * its vertical rate.
   */
  private static List<Response> allResponses() {
    List<Response> all = new ArrayList<>();
    for (int delayS = 5; delayS <= 45; delayS += PathGenerator.LEG_DURATION_S) {
      all.add(new Response(delayS, 1.5, 1_000 / 60.0));
      all.add(new Response(delayS, 2, 1_500 / 60.0));
      all.add(new Response(delayS, 3, 2_500 / 60.0));
    }
    return List.copyOf(all);
  }

  private static AircraftSnapshot atFlightLevel(AircraftSnapshot state) {
    double errorFt = Math.IEEEremainder(state.heightFt(), PathGenerator.LEVEL_SPACING_FT);
    return state.geometricOnly() || state.filteredClimbFps() != 0 || Math.abs(errorFt) > AT_LEVEL_FT
        ? state
        : state.withHeight(state.heightFt() - errorFt, false, state.geometricOffsetFt() + errorFt);
  }

  /**
   * Returns whether a new action would endanger a third aircraft with at least one of the pilot
   * responses, on any likely path of either aircraft, or if the third follows its own advice.
   */
  boolean forbids(AvoidingAction action) {
    if (thirdAircraft.isEmpty()) {
      return false;
    }
    for (SampledPath without : self.unadvised) {
      List<SampledPath> flown =
          RESPONSES.stream().map(each -> self.fly(without, action, each)).toList();
      if (thirdAircraft.stream().anyMatch(third -> couldApproach(third, flown, without))) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether an action that begins after a delay leads too close to a third aircraft. */
  boolean approachesAfter(AvoidingAction action, int delayS, double keptDistance) {
    for (ActionPaths third : thirdAircraft) {
      for (SampledPath without : self.unadvised) {
        SampledPath flown = self.flyLate(without, action, delayS);
        if (approaches(third, flown, without, keptDistance)) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns whether any of the paths in {@code flown} endangers the third aircraft, under either
   * the watch's minima or the agreed ones. The watch's minima alone would not reserve the whole
   * margin for height errors, and could permit an action that ends less than the agreed minimum
   * below another aircraft.
   *
   * @param flown the paths with the action, one for each pilot response
   * @param without the path without the action
   */
  private boolean couldApproach(ActionPaths third, List<SampledPath> flown, SampledPath without) {
    return comparisons(third, flown.getLast()).stream()
        .anyMatch(watched -> couldApproach(third, flown, without, watched));
  }

  private boolean couldApproach(
      ActionPaths third, List<SampledPath> flown, SampledPath without, PathComparison watched) {
    PathComparison agreed = watched.withLargerVerticalMinimum(2 * HEIGHT_ERROR_FT);
    List<SampledPath> theirs = new ArrayList<>(third.unadvised);
    AvoidingAction theirAction = advised.apply(third.id);
    if (theirAction != null) {
      theirs.addAll(third.paths(theirAction).getFirst());
    }
    return approaches(theirs, flown, without, watched, KEPT_DISTANCE, PairGeometry.TOLERANCE)
        || DoubleStream.of(-HEIGHT_ERROR_FT, HEIGHT_ERROR_FT)
            .mapToObj(errorFt -> agreed.displaced(0, 0, errorFt))
            .anyMatch(each ->
                approaches(
                    theirs, flown, without, each, KEPT_DISTANCE_WITH_ERROR, TOLERANCE_WITH_ERROR));
  }

  /**
   * Returns whether an action that was advised earlier must be abandoned because of a third
   * aircraft. This is the case if continuing it would infringe the watch's minima, and would come
   * closer to that aircraft than abandoning it. The safety margins of {@link #forbids} do not
   * apply, so that small errors in the reports do not reverse the advice.
   *
   * @param ageS how many seconds ago the action was advised
   */
  boolean requiresAbandoning(AvoidingAction action, double ageS) {
    SampledPath remaining = self.remainingPath(action, ageS);
    SampledPath abandoned = self.abandonedPath(action);
    return thirdAircraft.stream().anyMatch(third -> approaches(third, remaining, abandoned, 1));
  }

  private List<PathComparison> comparisons(ActionPaths third, SampledPath path) {
    return scene.comparisonsWithThird(
        self, third, path.heightFt()[HAZARD_LEGS] - self.state.heightFt());
  }

  private boolean approaches(
      ActionPaths third, SampledPath flown, SampledPath without, double keptDistance) {
    return comparisons(third, flown).stream()
        .anyMatch(each ->
            approaches(
                third.unadvised,
                List.of(flown),
                without,
                each,
                keptDistance,
                PairGeometry.TOLERANCE));
  }

  /**
   * Returns whether any path in {@code flown} comes closer to the third aircraft than {@code
   * keptDistance}, and also closer than the path {@code without} does by more than {@code
   * tolerance}.
   */
  private static boolean approaches(
      List<SampledPath> thirdPaths,
      List<SampledPath> flown,
      SampledPath without,
      PathComparison comparison,
      double keptDistance,
      double tolerance) {
    for (SampledPath theirs : thirdPaths) {
      double required =
          Math.min(
              keptDistance, comparison.closestWithin(without, theirs, HAZARD_LEGS) - tolerance);
      for (SampledPath path : flown) {
        if (comparison.closestWithin(path, theirs, HAZARD_LEGS) < required) {
          return true;
        }
      }
    }
    return false;
  }
}
