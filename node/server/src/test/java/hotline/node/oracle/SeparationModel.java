package hotline.node.oracle;

import hotline.node.oracle.Flight.HeightReference;
import java.util.Locale;
import java.util.Optional;

/**
 * Simulates two declared flights to determine whether they lose separation under the default terms.
 * It uses none of the main code's geometry, so tests can use it as an independent reference.
 *
 * <p>The simulation advances in steps of one second. At each step, an aircraft with a path is on
 * that path. An aircraft with a block is at the point of the block, edges included, that is nearest
 * to the other aircraft. If the two flights measure their heights from different references, the
 * model assumes the least favourable difference between the references that the terms allow for.
 */
final class SeparationModel {
  static final double HORIZONTAL_MINIMUM_M = 5 * 1_852;
  static final long VERTICAL_MINIMUM_FT = 1_000;
  private static final long DATUM_MARGIN_FT = 3_000;

  /**
   * An upper bound, in metres, on the distance error that comes from projecting a scenario onto a
   * plane and from rounding the positions entered as text.
   */
  private static final double MAX_PROJECTION_ERROR_M = 10;

  /**
   * An upper bound, in metres, on how far two aircraft move horizontally relative to each other in
   * half a simulation step (0.5 s).
   */
  private static final double HALF_STEP_HORIZONTAL_MARGIN_M = 300;

  private static final double HALF_STEP_VERTICAL_MARGIN_FT = 50;

  private SeparationModel() {}

  /** The horizontal and vertical distance between two aircraft at one instant. */
  record Approach(double timeS, double horizontalM, double verticalFt) {
    @Override
    public String toString() {
      return String.format(
          Locale.ROOT, "%.0f m and %.0f ft apart at %.0f s", horizontalM, verticalFt, timeS);
    }
  }

  /**
   * Returns an instant, with the distances at that instant, at which the two aircraft are certainly
   * inside both the horizontal and the vertical separation minimum. Returns empty if there is none.
   */
  static Optional<Approach> findLossOfSeparation(Flight a, Flight b) {
    return closestApproach(a, b, VERTICAL_MINIMUM_FT)
        .filter(at -> at.horizontalM() < HORIZONTAL_MINIMUM_M - MAX_PROJECTION_ERROR_M);
  }

  /**
   * Returns whether the two aircraft are certain to remain separated at all times, including
   * between the one-second steps of the simulation.
   */
  static boolean areSeparated(Flight a, Flight b) {
    boolean level =
        a.pieces().stream().allMatch(piece -> piece.climbFt() == 0)
            && b.pieces().stream().allMatch(piece -> piece.climbFt() == 0);
    return closestApproach(
            a, b, level ? VERTICAL_MINIMUM_FT : VERTICAL_MINIMUM_FT + HALF_STEP_VERTICAL_MARGIN_FT)
        .filter(at -> at.horizontalM() < HORIZONTAL_MINIMUM_M + HALF_STEP_HORIZONTAL_MARGIN_M)
        .isEmpty();
  }

  /**
   * Returns whether it would be an error for a node to report a conflict between the two flights. A
   * node may report a conflict as a precaution if the flights use different height references or
   * heights above sea level. If either flight has a path or is an imported corridor, only vertical
   * separation rules out a conflict. In all other cases, the node must apply the separation minima
   * exactly.
   */
  static boolean mustNotBeReportedAsConflict(Flight a, Flight b) {
    if (a.reference() != b.reference() || a.reference() == HeightReference.SEA_LEVEL) {
      return false;
    }
    boolean exactBlocks = a.form().isExactBlock() && b.form().isExactBlock();
    return exactBlocks ? areSeparated(a, b) : verticalGapFt(a, b) >= VERTICAL_MINIMUM_FT;
  }

  /**
   * Returns the vertical distance, in feet, from the top of the lower flight to the bottom of the
   * higher one. It is negative if their heights overlap.
   */
  static long verticalGapFt(Flight a, Flight b) {
    return Math.max(a.lowestFt() - b.highestFt(), b.lowestFt() - a.highestFt());
  }

  /**
   * Returns the maximum vertical distance, in feet, between two aircraft that state the same height
   * relative to the two given references.
   */
  static long datumUncertaintyFt(HeightReference a, HeightReference b) {
    return (a == HeightReference.PRESSURE) == (b == HeightReference.PRESSURE) ? 0 : DATUM_MARGIN_FT;
  }

  /**
   * Returns the instant at which the two aircraft are horizontally closest, considering only
   * instants at which their vertical distance is less than {@code verticalLimitFt}. Returns empty
   * if there is no such instant.
   */
  static Optional<Approach> closestApproach(Flight a, Flight b, double verticalLimitFt) {
    long datumUncertaintyFt = datumUncertaintyFt(a.reference(), b.reference());
    Approach best = null;
    for (FlightSegment one : a.pieces()) {
      for (FlightSegment two : b.pieces()) {
        long startS = Math.max(one.startS(), two.startS());
        long endS = Math.min(one.endS(), two.endS());
        double lastS = Math.min(one.lastInstantS(), two.lastInstantS());
        // If both segments are blocks, their distance is constant, so it is enough to examine one
        // instant.
        long untilS = one.isBlock() && two.isBlock() ? startS : endS;
        for (long second = startS; startS <= lastS && second <= untilS; second++) {
          double timeS = Math.min((double) second, lastS);
          double verticalFt = Math.max(0, one.verticalDistanceFt(two, timeS) - datumUncertaintyFt);
          if (verticalFt < verticalLimitFt) {
            double horizontalM = one.horizontalDistanceM(two, timeS);
            if (best == null || horizontalM < best.horizontalM()) {
              best = new Approach(timeS, horizontalM, verticalFt);
            }
          }
        }
      }
    }
    return Optional.ofNullable(best);
  }
}
