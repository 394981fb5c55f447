package hotline.traffic.watch;

import static hotline.traffic.watch.ThirdAircraftCheck.HAZARD_LEGS;

import hotline.traffic.watch.PathGenerator.SampledPath;
import java.util.List;

/** Checks the paths of one aircraft against the known terrain. */
record TerrainClearance(Scene scene, Surroundings surroundings, AircraftSnapshot state) {
  private static final double TERRAIN_TOLERANCE_FT = 100;

  /** Returns whether a path is too low, and lower over the ground than the one that it replaces. */
  boolean isApproached(SampledPath path, SampledPath without) {
    double clearanceFt = terrainClearanceFt(path);
    return clearanceFt < Surroundings.TERRAIN_CLEARANCE_FT
        && clearanceFt < Math.max(0, terrainClearanceFt(without) - TERRAIN_TOLERANCE_FT);
  }

  private double terrainClearanceFt(SampledPath path) {
    List<Advice.Point> way = scene.toAdvicePoints(state, path.firstLegs(HAZARD_LEGS));
    double least = Double.POSITIVE_INFINITY;
    for (int i = 1; i < way.size(); i++) {
      double groundFt = surroundings.highestGroundFt(way.get(i - 1), way.get(i));
      if (!Double.isNaN(groundFt)) {
        least = Math.min(least, way.get(i).heightFt() - groundFt);
      }
    }
    return least;
  }
}
