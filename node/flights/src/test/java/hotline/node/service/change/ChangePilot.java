package hotline.node.service.change;

import hotline.airspace.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A pilot who flies a change second by second, with the latitude that the manual permits. The
 * extremes of each latitude are as likely as the values between them.
 */
final class ChangePilot {
  private static final double NM_MM = 1_852_000;

  record Point(Position position, long millidegrees) {
    Point moved(double mm, double turnDegrees) {
      long middle = millidegrees + Math.round(500 * turnDegrees);
      Position next = position.toward(middle, Math.round(mm));
      long arriving = next.initialBearingMillidegrees(position) + 180_000;
      return new Point(next, Math.floorMod(arriving + Math.round(500 * turnDegrees), 360_000L));
    }

    double degreesTo(Position target) {
      return Math.IEEEremainder(
              (double) (position.initialBearingMillidegrees(target) - millidegrees), 360_000)
          / 1e3;
    }
  }

  private final Random random;
  private final double mmPerSecond;
  private final double slowestFeetPerSecond;
  private final int reactionS;
  private final double degreesPerSecond;
  private final double rateFactor;

  ChangePilot(Random random, int knots, int feetPerMinute) {
    this.random = random;
    mmPerSecond = knots * NM_MM / 3_600;
    slowestFeetPerSecond = feetPerMinute / 60.0;
    reactionS = (int) (59 * fraction());
    double atBank = Math.toDegrees(9_807 * Math.tan(Math.toRadians(25)) / mmPerSecond);
    degreesPerSecond = Math.min(3, atBank) * (1 + 4 * Math.pow(fraction(), 3));
    rateFactor = 1 + 5 * fraction();
  }

  private double fraction() {
    return Math.clamp(random.nextDouble(-0.5, 1.5), 0, 1);
  }

  /** Flies along a leg, up to 28 s early or late, from the instruction until the pilot reacts. */
  List<Point> cruise(Position from, Position to, int second) {
    double flownMm = mmPerSecond * (second + 56 * fraction() - 28);
    List<Point> path = new ArrayList<>();
    path.add(new Point(from, from.initialBearingMillidegrees(to)).moved(flownMm, 0));
    while (path.size() <= reactionS) {
      path.add(path.getLast().moved(mmPerSecond, 0));
    }
    return path;
  }

  /**
   * Works like {@link #cruise} in a stay, where the aircraft may reach any point with any course.
   */
  List<Point> orbit(Position centre, int radiusNm) {
    double radiusMm = 0.999 * radiusNm * NM_MM;
    Position end = centre.toward(random.nextInt(360_000), Math.round(radiusMm * fraction()));
    Position far = centre.toward(random.nextInt(360_000), Math.round(radiusMm));
    long course = random.nextInt(360_000);
    List<Point> path = new ArrayList<>();
    for (int left = reactionS; left >= 0; left--) {
      long mm = Math.min(end.distanceMm(far), Math.round(left * mmPerSecond));
      path.add(new Point(end.toward(end.initialBearingMillidegrees(far), mm), course));
    }
    return path;
  }

  /**
   * Turns to the first of some points, flies straight through all of them, and holds at the last.
   */
  List<Point> proceed(
      List<Point> before, List<Position> points, boolean turnsEitherWay, int holdS) {
    List<Point> path = new ArrayList<>(before);
    if (points.isEmpty()) {
      // The aircraft remains in its stay.
      while (path.size() < 600) {
        path.add(path.getLast());
      }
      return path;
    }
    turnTo(points.getFirst(), turnsEitherWay, path);
    double spareMm = 0;
    for (Position each : points) {
      Point at = path.getLast();
      double legMm = (double) at.position.distanceMm(each);
      var start = new Point(at.position, at.position.initialBearingMillidegrees(each));
      double mm = mmPerSecond - spareMm;
      for (; mm < legMm; mm += mmPerSecond) {
        path.add(start.moved(Math.max(1, mm), 0));
      }
      spareMm = legMm - mm;
      path.add(new Point(each, 0));
    }
    for (int i = 0; i < holdS; i++) {
      double outMm = Math.min(7.9 * NM_MM, mmPerSecond * Math.min(i, holdS - 1 - i));
      path.add(new Point(points.getLast().toward(0, Math.round(outMm)), 0));
    }
    return path;
  }

  private void turnTo(Position target, boolean turnsEitherWay, List<Point> path) {
    Point start = path.getLast();
    double side =
        turnsEitherWay
            ? (random.nextBoolean() ? 1 : -1)
            : Math.copySign(1, start.degreesTo(target));
    long radiusMm = Math.round(mmPerSecond / Math.toRadians(degreesPerSecond));
    Position centre =
        start.position.toward(start.millidegrees + Math.round(side * 90_000), radiusMm);
    if (centre.distanceMm(target) < radiusMm + mmPerSecond) {
      side = -side;
    }
    for (double turned = 0;
        turned < 360 && Math.abs(path.getLast().degreesTo(target)) > degreesPerSecond;
        turned += degreesPerSecond) {
      path.add(path.getLast().moved(mmPerSecond, side * degreesPerSecond));
    }
  }

  /**
   * Returns the level in each second. A descent to a landing at sea level begins at most a minute
   * before the slowest rate requires it, and ends at the landing or earlier.
   */
  double[] levels(int reactedS, int lengthS, int feet, int nextFeet, boolean lands) {
    double rate = rateFactor * slowestFeetPerSecond;
    double earliestS = lengthS - nextFeet / slowestFeetPerSecond - 57;
    double descentS =
        lands ? earliestS + fraction() * (lengthS - nextFeet / rate - earliestS) : lengthS;
    double[] levels = new double[lengthS];
    double now = feet;
    for (int second = 0; second < lengthS; second++) {
      if (second >= reactedS) {
        now += Math.clamp((second >= descentS ? 100 : nextFeet) - now, -rate, rate);
      }
      levels[second] = now;
    }
    return levels;
  }

  @Override
  public String toString() {
    return "a pilot who reacts in %d s, turns at %.1f°/s, and climbs %.1f times as fast"
        .formatted(reactionS, degreesPerSecond, rateFactor);
  }
}
