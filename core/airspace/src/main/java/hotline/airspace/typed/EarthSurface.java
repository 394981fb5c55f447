package hotline.airspace.typed;

import hotline.airspace.Footprint;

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
}
