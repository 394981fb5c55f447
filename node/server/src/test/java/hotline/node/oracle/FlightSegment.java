package hotline.node.oracle;

import java.util.List;

/**
 * The positions at which an aircraft may be during one time interval of a generated flight. A
 * segment is either a block or a leg. A block is a fixed area with a fixed band of heights. A leg
 * is a single point that moves in a straight line at a constant speed; it has either a band of
 * heights or one height, which may change at a constant rate.
 *
 * @param corners the shape at the start time: one point, the two ends of a line, or the corners of
 *     a polygon
 * @param radiusM how far the area extends beyond that shape, in metres
 * @param travel the horizontal movement between the start time and the end time
 * @param climbFt the vertical movement between the start time and the end time
 * @param startS the start time, inclusive, in seconds after the scenario's epoch
 * @param endS the end time, in seconds after the scenario's epoch; exclusive for a block and
 *     inclusive for a leg
 */
record FlightSegment(
    List<Point> corners,
    double radiusM,
    Point travel,
    long floorFt,
    long ceilingFt,
    long climbFt,
    long startS,
    long endS) {

  static FlightSegment block(
      List<Point> corners, double radiusM, long floorFt, long ceilingFt, long startS, long endS) {
    return new FlightSegment(corners, radiusM, Point.ORIGIN, floorFt, ceilingFt, 0, startS, endS);
  }

  FlightSegment movedBy(Point horizontalOffset, long verticalShiftFt, long timeShiftS) {
    return new FlightSegment(
        corners.stream().map(horizontalOffset::plus).toList(),
        radiusM,
        travel,
        floorFt + verticalShiftFt,
        ceilingFt + verticalShiftFt,
        climbFt,
        startS + timeShiftS,
        endS + timeShiftS);
  }

  boolean isBlock() {
    return travel.lengthM() == 0;
  }

  /** Returns the last instant, in seconds, at which the aircraft can be in this segment. */
  double lastInstantS() {
    return (double) endS - (isBlock() ? 0.001 : 0);
  }

  long lowestFt() {
    return floorFt + Math.min(0, climbFt);
  }

  long highestFt() {
    return ceilingFt + Math.max(0, climbFt);
  }

  /**
   * Returns the smallest possible vertical distance, at the given time, between an aircraft in this
   * segment and one in the other segment.
   */
  double verticalDistanceFt(FlightSegment other, double timeS) {
    double rise = climbFt * elapsedFraction(timeS) - other.climbFt * other.elapsedFraction(timeS);
    return Math.max(
        0, Math.max(floorFt + rise - other.ceilingFt, other.floorFt - rise - ceilingFt));
  }

  /**
   * Returns the smallest possible horizontal distance, at the given time, between an aircraft in
   * this segment and one in the other segment.
   */
  double horizontalDistanceM(FlightSegment other, double timeS) {
    Point drift =
        travel
            .scaledBy(elapsedFraction(timeS))
            .minus(other.travel.scaledBy(other.elapsedFraction(timeS)));
    if (other.polygonContains(corners.getFirst().plus(drift))
        || polygonContains(other.corners.getFirst().minus(drift))) {
      return 0;
    }
    double minDistance = Double.POSITIVE_INFINITY;
    for (int i = 0; i < corners.size(); i++) {
      for (int j = 0; j < other.corners.size(); j++) {
        double between =
            distanceBetweenLineSegmentsM(
                corner(i).plus(drift),
                corner(i + 1).plus(drift),
                other.corner(j),
                other.corner(j + 1));
        minDistance = Math.min(minDistance, between);
      }
    }
    return Math.max(0, minDistance - radiusM - other.radiusM);
  }

  private double elapsedFraction(double timeS) {
    return (timeS - startS) / (endS - startS);
  }

  private Point corner(int index) {
    return corners.get(index % corners.size());
  }

  /**
   * Returns whether the polygon formed by this segment's corners contains the point, using the
   * even-odd rule. Returns false if there are fewer than three corners.
   */
  private boolean polygonContains(Point point) {
    boolean inside = false;
    for (int i = 0; corners.size() > 2 && i < corners.size(); i++) {
      Point from = corner(i);
      Point to = corner(i + 1);
      boolean spans = (from.north() > point.north()) != (to.north() > point.north());
      inside ^= spans && point.isLeftOf(from, to) == (to.north() > from.north());
    }
    return inside;
  }

  /**
   * Returns the distance, in metres, between the line segment from {@code a} to {@code b} and the
   * one from {@code c} to {@code d}.
   */
  private static double distanceBetweenLineSegmentsM(Point a, Point b, Point c, Point d) {
    if (a.isLeftOf(c, d) != b.isLeftOf(c, d) && c.isLeftOf(a, b) != d.isLeftOf(a, b)) {
      return 0;
    }
    return Math.min(
        Math.min(a.distanceToSegmentM(c, d), b.distanceToSegmentM(c, d)),
        Math.min(c.distanceToSegmentM(a, b), d.distanceToSegmentM(a, b)));
  }
}
