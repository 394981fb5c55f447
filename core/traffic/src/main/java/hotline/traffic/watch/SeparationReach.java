package hotline.traffic.watch;

import hotline.airspace.Minima;
import hotline.traffic.separation.RelativeMotion;
import java.util.ArrayList;
import java.util.List;

/** Finds the pairs that could lose separation, whether or not that is predicted. */
public final class SeparationReach {
  /** The vertical closure that may begin at any moment, which is 6,000 ft/min. */
  private static final double UNANNOUNCED_RATE_FPS = 6_000 / 60.0;

  private SeparationReach() {}

  /**
   * Returns whether two watched aircraft could lose separation within the given time. Both may turn
   * towards each other at once. Their heights may go on converging, and either may also begin to
   * climb or descend. Unlike an alert, this ignores how likely that is.
   */
  public static boolean mayLoseSeparation(Scene scene, String first, String second, int seconds) {
    AircraftSnapshot one = scene.findAircraft(first);
    AircraftSnapshot other = scene.findAircraft(second);
    if (one == null || other == null) {
      return false;
    }
    Minima minima = scene.minimaOf(first, second).between(one, 0, other, 0);
    double reachM = (one.speedMps() + other.speedMps()) * seconds;
    for (RelativeMotion each : scene.possibleMotions(first, second)) {
      double closureFps = Math.max(0, -Math.signum(each.above()) * each.climb());
      double reachFt = (closureFps + UNANNOUNCED_RATE_FPS) * seconds;
      if (minima.areLost(
          Math.max(0, each.horizontalM(0) - reachM) * 1000,
          Math.max(0, each.vertical(0) - reachFt))) {
        return true;
      }
    }
    return false;
  }

  /** Divides aircraft into groups, each of which is linked by pairs that are within the minima. */
  public static List<List<String>> clustersOf(Scene scene, List<String> aircraft) {
    List<String> rest = new ArrayList<>(aircraft);
    List<List<String>> clusters = new ArrayList<>();
    while (!rest.isEmpty()) {
      List<String> cluster = new ArrayList<>(List.of(rest.removeFirst()));
      for (int i = 0; i < cluster.size(); i++) {
        String member = cluster.get(i);
        List<String> near =
            rest.stream().filter(each -> mayLoseSeparation(scene, member, each, 0)).toList();
        rest.removeAll(near);
        cluster.addAll(near);
      }
      clusters.add(cluster);
    }
    return clusters;
  }
}
