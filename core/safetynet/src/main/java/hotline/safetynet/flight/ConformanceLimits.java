package hotline.safetynet.flight;

import hotline.airspace.conformance.Tolerance;

/**
 * The limits beyond which an aircraft has left its flight.
 *
 * @param tolerance the largest deviation that is ignored
 * @param afterS the seconds outside before NONCONFORMING is proposed, and inside before ACTIVATED
 *     is
 * @param contingentS the seconds outside before CONTINGENT is proposed
 */
public record ConformanceLimits(Tolerance tolerance, int afterS, int contingentS) {
  /** Tolerates 0.2 NM, 200 ft and 30 s, and proposes the reports after 10 s and after a minute. */
  public static final ConformanceLimits DEFAULT =
      new ConformanceLimits(new Tolerance(370_400, 200, 30_000_000), 10, 60);
}
