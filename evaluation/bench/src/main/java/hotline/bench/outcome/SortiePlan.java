package hotline.bench.outcome;

import hotline.airspace.Position;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.flight.FlownRoute;
import hotline.flight.SortieBuilder;
import hotline.flight.Tolerances;
import hotline.line.terms.TermsDefaults;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Enters a recorded flight as an officer would: as a sortie with a few legs, each with a whole
 * level and a rounded speed. A flight that reaches the lowest height of the study takes off or
 * lands there.
 */
final class SortiePlan {
  /** The time at which each route begins. A volume cannot begin before 1970. */
  static final long START_S = 3_600;

  private static final double MPS_PER_KNOT = 1_852 / 3_600.0;

  /** An officer adds a point where the flight is this far from the plan. */
  private static final FlownPath.Box TOLERANCE = new FlownPath.Box(1_852, 500);

  /** How late a pilot may set out for the level of a leg. */
  private static final int LATITUDE_S = 60;

  private static final String ELEVATION = Premises.LOWEST_FT + " ft AMSL";

  private SortiePlan() {}

  /** Returns the route of a path that begins at the time 0. */
  static FlownRoute of(FlownPath path, Tolerances tolerances) {
    long startUs = START_S * 1_000_000;
    var builder =
        new SortieBuilder(
            BandReader.withoutTerrain(
                new InputReader(startUs, List.of(), TermsDefaults.SEPARATION.datumMarginFt())),
            new SortieBuilder.Clauses(
                TermsDefaults.SEPARATION, TermsDefaults.PLANNING, TermsDefaults.LIMITS),
            new SortieBuilder.Options(Premises.PLAN_FEET_PER_MINUTE, tolerances, false),
            path.positionAt(0, 0, 0),
            startUs);
    if (isAtAirfield(path, 0)) {
      builder.ground(0, 0, ELEVATION);
    }
    long fromS = 0;
    int row = 0;
    for (long toS : pointsOf(path).tailSet(0L, false)) {
      Position to = path.positionAt(toS, 0, 0);
      double knots = metres(path.positionAt(fromS, 0, 0), to) / (toS - fromS) / MPS_PER_KNOT;
      int step = Premises.PLAN_SPEED_STEP_KNOTS;
      builder.flyTo(
          ++row,
          to,
          SortieBuilder.Level.of("FL%03d".formatted(levelAt(path, toS) / 100)),
          step * Math.max(1.0, Math.rint(knots / step)));
      fromS = toS;
    }
    if (isAtAirfield(path, path.endS())) {
      builder.ground(row, 0, ELEVATION);
    }
    return FlownRoute.of(builder.build(""));
  }

  private static boolean isAtAirfield(FlownPath path, long atS) {
    return levelAt(path, atS) <= Premises.LOWEST_FT;
  }

  private static long levelAt(FlownPath path, long atS) {
    long step = Premises.PLAN_LEVEL_STEP_FT;
    return step * Math.round(path.feetAt(atS) / step);
  }

  /** Returns the times of the points. Each is added where the flight is farthest from the plan. */
  private static NavigableSet<Long> pointsOf(FlownPath path) {
    NavigableSet<Long> points = new TreeSet<>(List.of(0L, path.endS()));
    while (points.size() < Premises.PLAN_POINTS_MAX) {
      long worstS = 0;
      double worst = 1;
      for (long atS = 5; atS < path.endS(); atS += 10) {
        long fromS = points.headSet(atS).last();
        long toS = points.tailSet(atS).first();
        double deviation =
            Math.max(
                metresAside(path, fromS, toS, atS) / TOLERANCE.metres(),
                feetOutside(path, fromS, toS, atS) / TOLERANCE.feet());
        // Of equally bad times, the last is taken, because a change of level begins there.
        if (deviation >= worst && atS != toS) {
          worst = deviation;
          worstS = atS;
        }
      }
      if (!points.add(worstS)) {
        break;
      }
    }
    return points;
  }

  /** Returns how far the aircraft is from the leg between two points. */
  private static double metresAside(FlownPath path, long fromS, long toS, long atS) {
    Position from = path.positionAt(fromS, 0, 0);
    Position to = path.positionAt(toS, 0, 0);
    Position at = path.positionAt(atS, 0, 0);
    double leg = Math.max(1, metres(from, to));
    double before = metres(from, at);
    double after = metres(at, to);
    double along = Math.clamp((before * before - after * after + leg * leg) / (2 * leg), 0, leg);
    return along == leg ? after : Math.sqrt(Math.max(0, before * before - along * along));
  }

  /**
   * Returns how far the aircraft is from the heights that a leg allows, to the nearest 250 ft. A
   * sortie that begins in the air has no change of level in its first leg.
   */
  private static double feetOutside(FlownPath path, long fromS, long toS, long atS) {
    double targetFt = (double) levelAt(path, toS);
    double firstFt = fromS == 0 && !isAtAirfield(path, 0) ? targetFt : levelAt(path, fromS);
    double changedFt = Math.max(0, atS - fromS - LATITUDE_S) * Premises.PLAN_FEET_PER_MINUTE / 60.0;
    double slowestFt = firstFt + Math.clamp(targetFt - firstFt, -changedFt, changedFt);
    double feet = path.feetAt(atS);
    double allowedFt =
        Math.clamp(feet, Math.min(slowestFt, targetFt), Math.max(slowestFt, targetFt));
    return 250 * Math.rint(Math.abs(feet - allowedFt) / 250);
  }

  private static double metres(Position from, Position to) {
    return from.distanceMm(to) / 1e3;
  }
}
