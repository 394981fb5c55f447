package hotline.node.oracle;

import static hotline.node.oracle.SortiePlan.NM_M;
import static hotline.node.oracle.SortiePlan.ORBIT_POINT;

import hotline.node.oracle.SeparationModel.Approach;
import hotline.testkit.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One way in which a pilot may fly a {@link SortiePlan}. It uses none of the main code.
 *
 * <p>The aircraft is slightly early or late, and follows the centre line of each leg. Within the
 * edge of its orbit, it is wherever it comes nearest to the other aircraft. It changes its level at
 * the slowest rate or at any faster one. It sets out for the level of a leg up to a minute late,
 * and begins its way to an orbit or a landing up to a minute before the slowest rate requires it.
 *
 * <p>An ordinary pilot also uses the default tolerances. The aircraft is then up to 5 NM off the
 * line, on the side of the other aircraft. It is up to 2 minutes early or late, and gains or loses
 * up to 15 % of the time on its legs. A slow one is up to 1,000 ft off its altitude.
 */
final class FlownSortie {
  private static final double LATE_MAX_S = 27;
  private static final double LATITUDE_S = 59;
  private static final double ORDINARY_LATE_MAX_S = 117;
  private static final double ORDINARY_DRIFT_MAX = 0.15;
  private static final double ORDINARY_OFF_LINE_M = 5 * NM_M;
  private static final double ORDINARY_OFF_ALTITUDE_FT = 1_000;

  /** The time that a pilot keeps for each further change before an orbit or a landing. */
  private static final double RESERVE_S = 40;

  private static final double PROJECTION_ERROR_MAX_M = 100;
  private static final int STEP_S = 3;

  private record Climb(double startS, double endS, double fromFt, double toFt) {}

  private final SortiePlan plan;
  private final Chance chance;
  private final List<Climb> climbs = new ArrayList<>();
  private final double[] legStartsS = new double[4];
  private final double[] legEndsS = new double[4];
  private final double entersOrbitS;
  private final double leavesOrbitS;
  private final double offLineM;
  private final double offLevelFt;

  /** How far the pressure altitude exceeds the reading of the altimeter. */
  private final double altimeterFt;

  /** The share of its time on the legs that the aircraft loses. It is negative if it gains. */
  private final double drift;

  /**
   * Flies a plan.
   *
   * @param weatherFt how far a pressure altitude exceeds the altitude on this day
   */
  FlownSortie(SortiePlan plan, boolean isOrdinary, long weatherFt, Chance chance) {
    this.plan = plan;
    this.chance = chance;
    double metresPerS = (double) plan.knots() * NM_M / 3_600;
    double lateness = 2 * drawShare() - 1;
    double timeS =
        (double) plan.takeOffS() + (isOrdinary ? ORDINARY_LATE_MAX_S : LATE_MAX_S) * lateness;
    drift = isOrdinary ? ORDINARY_DRIFT_MAX * lateness : 0;
    offLineM = isOrdinary ? ORDINARY_OFF_LINE_M : 0;
    offLevelFt = isOrdinary && plan.isSlow() ? ORDINARY_OFF_ALTITUDE_FT * (2 * drawShare() - 1) : 0;
    altimeterFt = plan.isSlow() ? (double) weatherFt : 0;
    for (int leg = 0; leg < 4; leg++) {
      legStartsS[leg] = timeS + (double) (leg == ORBIT_POINT ? plan.orbitS() : 0);
      timeS = legStartsS[leg] + wayOf(leg).lengthM() / metresPerS;
      legEndsS[leg] = timeS;
    }
    double crossingS = (double) plan.radiusNm() * NM_M / metresPerS;
    entersOrbitS = legEndsS[ORBIT_POINT - 1] - crossingS;
    leavesOrbitS = legStartsS[ORBIT_POINT] + crossingS;

    double groundFt = (double) (plan.elevationFt() + weatherFt);
    climbs.add(new Climb(legStartsS[0], legStartsS[0], groundFt, groundFt));
    setOut(0, legStartsS[0], entersOrbitS - 2 * RESERVE_S);
    setOut(1, legStartsS[1], entersOrbitS - RESERVE_S);
    arrive(
        altimeterFt + (double) plan.orbitFloorFt() + drawShare() * SortiePlan.ORBIT_DEPTH_FT,
        entersOrbitS);
    setOut(2, chance.oneIn(2) ? legStartsS[2] : leavesOrbitS, legEndsS[3] - 2 * RESERVE_S);
    setOut(3, legStartsS[3], legEndsS[3] - RESERVE_S);
    arrive(groundFt, legEndsS[3]);
  }

  /** Returns a number from 0 to 1, which is often one of the extremes. */
  private double drawShare() {
    return Math.clamp(2 * chance.fraction() - 0.5, 0, 1);
  }

  private double slowestS(double toFt) {
    return 60 * Math.abs(toFt - climbs.getLast().toFt()) / (double) plan.slowestFpm();
  }

  private double drawDurationS(double toFt) {
    return slowestS(toFt) / (1 + 7 * drawShare() * drawShare());
  }

  private void setOut(int leg, double atS, double byS) {
    Climb last = climbs.getLast();
    double toFt = (double) plan.levelsFt().get(leg) + altimeterFt + offLevelFt;
    double startS = Math.max(last.endS(), atS + LATITUDE_S * drawShare());
    climbs.add(new Climb(startS, Math.min(byS, startS + drawDurationS(toFt)), last.toFt(), toFt));
  }

  private void arrive(double toFt, double byS) {
    Climb last = climbs.getLast();
    double earliestS = Math.max(last.endS(), byS - slowestS(toFt) - LATITUDE_S);
    double durationS = Math.min(drawDurationS(toFt), byS - earliestS);
    double startS = earliestS + drawShare() * (byS - durationS - earliestS);
    climbs.add(new Climb(startS, startS + durationS, last.toFt(), toFt));
  }

  private Point wayOf(int leg) {
    return plan.points().get(leg + 1).minus(plan.points().get(leg));
  }

  private double feetAt(double timeS) {
    for (Climb each : climbs) {
      if (timeS <= each.startS()) {
        return each.fromFt();
      }
      if (timeS < each.endS()) {
        double share = (timeS - each.startS()) / (each.endS() - each.startS());
        return each.fromFt() + share * (each.toFt() - each.fromFt());
      }
    }
    return climbs.getLast().toFt();
  }

  private boolean orbitsAt(double timeS) {
    return entersOrbitS <= timeS && timeS <= leavesOrbitS;
  }

  private Point centreAt(double timeS) {
    if (orbitsAt(timeS)) {
      return plan.points().get(ORBIT_POINT);
    }
    int leg = 0;
    while (timeS > legEndsS[leg]) {
      leg++;
    }
    double share = (timeS - legStartsS[leg]) / (legEndsS[leg] - legStartsS[leg]);
    return plan.points().get(leg).plus(wayOf(leg).scaledBy(share));
  }

  private double radiusAtM(double timeS) {
    return orbitsAt(timeS) ? (double) plan.radiusNm() * NM_M : offLineM;
  }

  /** Returns when the aircraft really is where it would be at the given time without its drift. */
  private double realS(double timeS) {
    double flownS = 0;
    for (int leg = 0; leg < 4; leg++) {
      flownS += Math.clamp(timeS - legStartsS[leg], 0, legEndsS[leg] - legStartsS[leg]);
    }
    return timeS + drift * flownS;
  }

  /** Returns the inverse of {@link #realS}. Each step divides the error by more than six. */
  private double undriftedS(double realS) {
    double timeS = realS;
    for (int step = 0; drift != 0 && step < 6; step++) {
      timeS += realS - realS(timeS);
    }
    return Math.clamp(timeS, legStartsS[0], legEndsS[3]);
  }

  /** Returns the first instant at which this aircraft and another are within both minima. */
  Optional<Approach> findLossOfSeparation(FlownSortie other) {
    double startS = Math.max(legStartsS[0], other.legStartsS[0]);
    double endS = Math.min(realS(legEndsS[3]), other.realS(other.legEndsS[3]));
    for (double timeS = startS; timeS < endS; timeS += STEP_S) {
      double oneS = undriftedS(timeS);
      double otherS = other.undriftedS(timeS);
      double verticalFt = Math.abs(feetAt(oneS) - other.feetAt(otherS));
      if (verticalFt < SeparationModel.VERTICAL_MINIMUM_FT - 1) {
        double horizontalM =
            centreAt(oneS).minus(other.centreAt(otherS)).lengthM()
                - radiusAtM(oneS)
                - other.radiusAtM(otherS);
        if (horizontalM < SeparationModel.HORIZONTAL_MINIMUM_M - PROJECTION_ERROR_MAX_M) {
          return Optional.of(new Approach(timeS, Math.max(0, horizontalM), verticalFt));
        }
      }
    }
    return Optional.empty();
  }
}
