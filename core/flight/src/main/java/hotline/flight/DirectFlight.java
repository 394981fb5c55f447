package hotline.flight;

import hotline.airspace.Footprint;
import hotline.airspace.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Bounds every path on which an aircraft can proceed direct to a point. The pilot begins one {@link
 * Turn}, or a tighter one, within the time to react, and then flies straight. An aircraft that
 * keeps a course turns the shorter way, and any other may turn either way.
 *
 * <p>The paths lie in the convex hull of the target and of some discs around the turns. That hull
 * is cut into strips, and the lengths of the shortest and the longest path give the time in which
 * the aircraft can be in each.
 *
 * <p>The computation uses an azimuthal equidistant projection about the target, in millimetres. Its
 * x axis points to the start, and angles are clockwise. Times count from the instruction.
 */
final class DirectFlight {
  /** How far the track of an aircraft may be from the course that it keeps. */
  static final long COURSE_TOLERANCE_MILLIDEGREES = 10_000;

  private static final double TOLERANCE_RADIANS = toRadians(COURSE_TOLERANCE_MILLIDEGREES);
  private static final double STRIP_MM = 5 * 1_852_000.0;
  private static final int STRIPS_MAX = 16;
  private static final int ARC_STEPS = 8;

  /** The number of tangents of the hull, on each side, from which the strips get their widths. */
  private static final int TANGENTS = 360;

  /**
   * A part of the hull.
   *
   * @param toGoMm its least distance from the target
   */
  record Strip(Footprint footprint, long toGoMm, long earliestUs, long latestUs) {}

  private record Disc(double x, double y, double radius) {}

  /** A line that the hull does not cross, with its distance from the x axis at the target. */
  private record Tangent(double slope, double offset) {}

  private final Position target;
  private final double knots;
  private final Disc start;
  private final long axisMillidegrees;

  /** How much an aircraft that is too fast can gain until it has turned. */
  private final double gainMm;

  private final List<Disc> discs = new ArrayList<>(List.of(new Disc(0, 0, 0)));

  /** The longest path that can remain when the pilot has reacted. */
  private final double longestMm;

  /**
   * Computes the paths.
   *
   * @param knots the speed on the straight leg
   * @param presentKnots the speed that the aircraft may keep until it has turned
   */
  DirectFlight(TurnStart from, Position target, double knots, double presentKnots) {
    this.target = target;
    this.knots = knots;
    Position centre = from.area().centre();
    start = new Disc((double) target.distanceMm(centre), 0, (double) from.area().radiusMm());
    axisMillidegrees = start.x == 0 ? 0 : target.initialBearingMillidegrees(centre);
    double fastest = Math.max(knots, presentKnots);
    gainMm =
        (double)
            ChangeOfPlan.distanceMm(
                fastest - knots, ChangeOfPlan.REACTION_US + TurnStart.fullTurnUs(fastest) / 2);
    double turnMm = (double) Turn.radiusMm(fastest);
    double reactionMm =
        from.staysInside()
            ? 0
            : (double) ChangeOfPlan.distanceMm(fastest, ChangeOfPlan.REACTION_US);
    Long course = from.courseMillidegrees();
    longestMm =
        course == null || start.x == 0
            ? addTurnsInAnyDirection(reactionMm, turnMm)
            : addTurnsFromCourse(
                Math.PI + toRadians(course - centre.initialBearingMillidegrees(target)),
                reactionMm,
                turnMm);
  }

  /**
   * Adds the discs, and returns the longest path. A turn through θ lengthens it by r(θ − sin θ).
   */
  private double addTurnsInAnyDirection(double reactionMm, double turnMm) {
    discs.add(new Disc(start.x, 0, start.radius + reactionMm + 2 * turnMm));
    return start.x + start.radius + reactionMm + 2 * Math.PI * turnMm;
  }

  /** Works like {@link #addTurnsInAnyDirection} for an aircraft that keeps a course. */
  private double addTurnsFromCourse(double course, double reactionMm, double turnMm) {
    double dx = Math.cos(course);
    double dy = Math.sin(course);
    double radius = start.radius + reactionMm * TOLERANCE_RADIANS;
    var end = new Disc(start.x + reactionMm * dx, reactionMm * dy, radius);
    double abeamMm = Math.clamp(-start.x * dx, 0, reactionMm);
    double nearestMm = Math.hypot(start.x + abeamMm * dx, abeamMm * dy);
    if (nearestMm - radius <= 2 * turnMm) {
      // The target may be inside the turn, so that the pilot has to turn the other way.
      return addTurnsInAnyDirection(reactionMm, turnMm);
    }
    double first = Math.IEEEremainder(Math.PI - course, 2 * Math.PI);
    double last = Math.IEEEremainder(Math.atan2(-end.y, -end.x) - course, 2 * Math.PI);
    double doubt = TOLERANCE_RADIANS + Math.asin(radius / nearestMm);
    // The turn carries the aircraft sideways, so it has to go on a little. Each step is a bound.
    double angle = Math.PI;
    for (int i = 0; i < 3; i++) {
      double sidewaysMm = turnMm * (1 - Math.cos(Math.min(Math.PI, angle)));
      angle =
          Math.min(Math.PI, Math.abs(last) + doubt) + Math.asin(sidewaysMm / (nearestMm - radius));
    }
    boolean isSideKnown = Math.abs(first) > doubt && Math.abs(last) + doubt < Math.PI;
    for (double side : isSideKnown ? new double[] {Math.signum(first)} : new double[] {-1, 1}) {
      for (int i = 0; i <= ARC_STEPS; i++) {
        double turned = angle * i / ARC_STEPS;
        double ahead = turnMm * Math.sin(turned);
        double across = side * turnMm * (1 - Math.cos(turned));
        double errorMm =
            Math.hypot(ahead, across) * TOLERANCE_RADIANS
                + turnMm * (1 - Math.cos(angle / ARC_STEPS));
        for (Disc each : List.of(start, end)) {
          discs.add(
              new Disc(
                  each.x + ahead * dx - across * dy,
                  each.y + ahead * dy + across * dx,
                  each.radius + errorMm));
        }
      }
    }
    return Math.hypot(end.x, end.y) + radius + turnMm * (angle - Math.sin(angle));
  }

  long earliestArrivalUs() {
    return earliestUs(0, 0);
  }

  long latestArrivalUs() {
    return ChangeOfPlan.REACTION_US + ChangeOfPlan.durationUs(longestMm, knots);
  }

  private long earliestUs(double nearX, double farX) {
    double gapMm = Math.max(start.x - farX, nearX - start.x) - start.radius - gainMm;
    return ChangeOfPlan.durationUs(Math.max(0, gapMm), knots);
  }

  /** Returns the strips from the start to the target, each with a buffer around it. */
  List<Strip> strips(long bufferMm) {
    double minX = discs.stream().mapToDouble(it -> it.x - it.radius).min().orElseThrow();
    double maxX = discs.stream().mapToDouble(it -> it.x + it.radius).max().orElseThrow();
    int count = Math.clamp((long) Math.ceil((maxX - minX) / STRIP_MM), 1, STRIPS_MAX);
    List<Tangent> right = tangents(1);
    List<Tangent> left = tangents(-1);
    List<Strip> strips = new ArrayList<>();
    for (int i = count; i > 0; i--) {
      double near = minX + (maxX - minX) * (i - 1) / count;
      double far = minX + (maxX - minX) * i / count;
      List<Position> corners =
          DoubleStream.of(widthMm(right, near, far), -widthMm(left, near, far))
              .boxed()
              .flatMap(y -> Stream.of(toPosition(near, y), toPosition(far, y)))
              .toList();
      double toGoMm = Math.max(0, Math.max(near, -far));
      strips.add(
          new Strip(
              FootprintEdges.around(corners, bufferMm),
              Math.round(toGoMm),
              earliestUs(near, far),
              Math.max(
                  ChangeOfPlan.REACTION_US,
                  latestArrivalUs() - ChangeOfPlan.durationUs(toGoMm, knots))));
    }
    return strips;
  }

  private List<Tangent> tangents(int side) {
    List<Tangent> tangents = new ArrayList<>();
    for (int i = 1; i < TANGENTS; i++) {
      double slope = Math.tan(Math.PI * i / TANGENTS - Math.PI / 2);
      double secant = Math.hypot(1, slope);
      double offset = 0;
      for (Disc each : discs) {
        offset = Math.max(offset, side * each.y - slope * each.x + each.radius * secant);
      }
      tangents.add(new Tangent(slope, offset));
    }
    return tangents;
  }

  private static double widthMm(List<Tangent> tangents, double nearX, double farX) {
    return tangents.stream()
        .mapToDouble(it -> it.offset + Math.max(it.slope * nearX, it.slope * farX))
        .min()
        .orElseThrow();
  }

  private Position toPosition(double x, double y) {
    long bearing = axisMillidegrees + Math.round(1e3 * Math.toDegrees(Math.atan2(y, x)));
    return target.toward(Math.floorMod(bearing, 360_000L), Math.round(Math.hypot(x, y)));
  }

  private static double toRadians(long millidegrees) {
    return Math.toRadians((double) millidegrees / 1e3);
  }
}
