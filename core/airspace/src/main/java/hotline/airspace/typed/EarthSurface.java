package hotline.airspace.typed;

import hotline.airspace.Footprint;
import java.util.OptionalLong;

/**
 * The heights of sea level and of the ground, from which {@link BandReader} converts AMSL and AGL
 * heights. Implementations must be safe for use by several threads.
 */
public interface EarthSurface {
  /** The lowest and the highest height of sea level above the ellipsoid within a footprint. */
  record SeaLevel(long lowestMm, long highestMm) {}

  /**
   * The lowest and the highest known elevation above sea level within a footprint.
   *
   * @param marginMm the distance by which the real ground may exceed these limits
   */
  record Ground(long lowestMm, long highestMm, long marginMm) {}

  /** Returns the range of sea level within the footprint. */
  SeaLevel seaLevel(Footprint footprint);

  /**
   * Returns the range of the ground within the footprint.
   *
   * @throws hotline.text.BadInput if the elevation of any part of the footprint is unknown
   */
  Ground ground(Footprint footprint);

  /**
   * Estimates an upper bound of the ground within the footprint, above sea level. The result is
   * empty if there is no estimate for some part of it.
   *
   * <p>Use the estimate only where {@link #ground} has no answer. It usually lies thousands of feet
   * above the real ground, so it can show that a height is clear of the terrain, but never that it
   * is not. On rare occasions, it misses a summit.
   */
  default OptionalLong estimateHighestGroundMm(Footprint footprint) {
    return OptionalLong.empty();
  }
}
