package hotline.node.config;

import static hotline.node.config.SettingValues.require;

import hotline.airspace.conformance.Tolerance;

/**
 * When an own aircraft counts as outside of its notice, and who says so.
 *
 * @param raise who says that a notice is nonconforming
 * @param tolerance how far out it may be seen before that counts
 * @param afterS so long outside, 0 to 600, until NONCONFORMING is proposed or said; so long inside
 *     again until ACTIVATED is proposed
 * @param contingentS so long outside, 1 to 3,600, until CONTINGENT is proposed
 */
public record ConformanceConfig(Raise raise, Tolerance tolerance, int afterS, int contingentS) {

  private static final long MICROS = 1_000_000;

  /** Proposed to the officer; 0.2 NM, 200 ft and 30 s; after 10 s; contingent after a minute. */
  public static final ConformanceConfig STANDARD =
      new ConformanceConfig(Raise.PROPOSE, new Tolerance(370_400, 200, 30 * MICROS), 10, 60);

  /** The sender of the new state: an officer or the node. */
  public enum Raise {
    /** An officer, to whom it is proposed. */
    PROPOSE,
    /** The node, at once. An irreversible state is still only proposed. */
    SAY
  }

  public ConformanceConfig {
    require(afterS <= 600, "conformance: after: up to 600s");
    require(contingentS >= 1 && contingentS <= 3_600, "conformance: contingent: 1s to 3600s");
  }
}
