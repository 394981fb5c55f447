package hotline.api.view.traffic;

import java.time.Instant;

/**
 * The closest point of two aircraft that are about to pass dangerously close, whatever their minima
 * are.
 *
 * @param at when they will be closest
 * @param horizontalMm their horizontal distance at that time
 * @param verticalFt their vertical distance at that time; 0 if a height is unknown
 */
public record PredictedMiss(MissThreat threat, Instant at, long horizontalMm, int verticalFt) {
  /** The degrees of danger, in ascending order. */
  public enum MissThreat {
    CLOSE_PASS,
    COLLISION_COURSE,
    IMMINENT_COLLISION
  }
}
