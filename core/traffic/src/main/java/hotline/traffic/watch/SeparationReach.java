package hotline.traffic.watch;

import hotline.airspace.Minima;
import hotline.traffic.separation.RelativeMotion;

/** Finds the pairs that could lose separation, whether or not that is predicted. */
public final class SeparationReach {
  private SeparationReach() {}

  /**
   * Returns whether two watched aircraft could lose separation within the given time. Each may
   * continue or end its present turn, climb or descent. Unlike an alert, this ignores how likely
   * that is.
   */
  public static boolean mayLoseSeparation(Scene scene, String first, String second, int seconds) {
    AircraftSnapshot one = scene.findAircraft(first);
    AircraftSnapshot other = scene.findAircraft(second);
    if (one == null || other == null) {
      return false;
    }
    Minima minima = scene.minimaOf(first, second).between(one, 0, other, 0);
    for (RelativeMotion each : scene.possibleMotions(first, second)) {
      double leastFt = Double.POSITIVE_INFINITY;
      for (int inS = 0; inS <= seconds; inS++) {
        leastFt = Math.min(leastFt, each.vertical(inS));
        double leastM =
            Math.max(
                each.horizontalM(inS) - turnedM(one, inS) - turnedM(other, inS),
                each.horizontalM(0) - (one.speedMps() + other.speedMps()) * inS);
        if (minima.areLost(Math.max(0, leastM) * 1000, leastFt)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns how far its present turn can take an aircraft from its straight course. */
  private static double turnedM(AircraftSnapshot state, int seconds) {
    return RelativePath.isTurning(state)
        ? state.speedMps() * Math.abs(state.turnRadiansPerS()) * seconds * seconds / 2
        : 0;
  }
}
