package hotline.traffic.separation;

import java.util.Optional;

/**
 * An encounter of two aircraft, with the parameters for evaluating it.
 *
 * @param state the own aircraft relative to the intruder
 * @param cylinder the separation minima
 * @param lookAheadS the look-ahead in seconds, not negative
 */
public record Encounter(RelativeState state, Cylinder cylinder, double lookAheadS) {
  /** Rejects an invalid look-ahead. */
  public Encounter {
    CylinderDetection.checkedLookAheadS(lookAheadS);
  }

  /** Evaluates this encounter in closed form. */
  public Verdict verdict() {
    return new Verdict(
        CylinderDetection.inside(state, cylinder),
        CylinderDetection.within(state, cylinder, lookAheadS),
        CylinderDetection.closest(state, lookAheadS),
        WellClear.DO_365.within(state, lookAheadS));
  }

  /**
   * The result of evaluating an encounter.
   *
   * @param lossNow whether the aircraft have lost separation at time 0
   * @param loss the period of lost separation within the look-ahead
   * @param closest their horizontal closest approach
   * @param notWellClear the period within the look-ahead in which the well-clear volume of DO-365
   *     is violated
   */
  public record Verdict(
      boolean lossNow,
      Optional<Interval> loss,
      CylinderDetection.Closest closest,
      Optional<Interval> notWellClear) {
    /** Returns whether the well-clear volume is violated at time 0. */
    public boolean notWellClearNow() {
      return notWellClear.filter(violation -> violation.fromS() == 0).isPresent();
    }
  }
}
