package hotline.node.wiring;

import hotline.airspace.Footprint;
import hotline.airspace.typed.EarthSurface;
import hotline.node.config.TerrainConfig;
import hotline.terrain.Terrain;
import java.util.OptionalLong;

/** The node's terrain, whose folder is read again after a reload. This class is thread-safe. */
final class ReloadableTerrain implements EarthSurface {

  private volatile Terrain current;

  ReloadableTerrain(TerrainConfig config) {
    current = new Terrain(config.folder());
  }

  void reload(TerrainConfig config) {
    current = new Terrain(config.folder());
  }

  @Override
  public SeaLevel seaLevel(Footprint footprint) {
    return current.seaLevel(footprint);
  }

  @Override
  public Ground ground(Footprint footprint) {
    return current.ground(footprint);
  }

  @Override
  public OptionalLong estimateHighestGroundMm(Footprint footprint) {
    return current.estimateHighestGroundMm(footprint);
  }
}
