package hotline.line.arrangement;

import hotline.line.message.Arrangement.Region;

/**
 * What only its owner knows about the levels that a sortie can keep. The results are reaches; see
 * {@link LevelSide}.
 */
public interface Performance {
  /** The time after an agreement in which the pilot is told, and begins to comply. */
  long REACTION_US = 120_000_000;

  /** Returns the greatest reach that the sortie can keep throughout a region at its rates. */
  long reachAtRates(Region region, LevelSide side);

  /** Returns the greatest reach that does not hold the sortie down towards the terrain there. */
  long reachOverTerrain(Region region, LevelSide side);
}
