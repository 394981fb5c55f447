package hotline.flight;

import hotline.airspace.Circle;
import org.jspecify.annotations.Nullable;

/**
 * Where an aircraft is when it is told to fly to another point, and what it does until its pilot
 * reacts.
 *
 * @param staysInside whether it remains in that area meanwhile, as it does in a stay
 * @param courseMillidegrees the course that it keeps meanwhile, or null if it may have any
 */
public record TurnStart(Circle area, boolean staysInside, @Nullable Long courseMillidegrees) {
  /** Returns the start of an aircraft that remains in an area. */
  public static TurnStart within(Circle area) {
    return new TurnStart(area, true, null);
  }

  /** Returns the start of an aircraft that may fly on in any direction. */
  public static TurnStart from(Circle area) {
    return new TurnStart(area, false, null);
  }

  /** Returns the time that the widest permitted turn takes for a full circle. */
  public static long fullTurnUs(double knots) {
    return ChangeOfPlan.durationUs(2 * Math.PI * (double) Turn.radiusMm(knots), knots);
  }
}
