package hotline.node.oracle;

/**
 * A point or a vector in the flat coordinate system of one test scenario, in metres east and north
 * of the scenario's origin.
 */
record Point(double east, double north) {
  static final Point ORIGIN = new Point(0, 0);

  /**
   * Returns the point at the given bearing, in radians clockwise from north, and the given distance
   * from the origin.
   */
  static Point fromPolar(double bearingRad, double distanceM) {
    return new Point(distanceM * Math.sin(bearingRad), distanceM * Math.cos(bearingRad));
  }

  Point plus(Point other) {
    return new Point(east + other.east, north + other.north);
  }

  Point minus(Point other) {
    return new Point(east - other.east, north - other.north);
  }

  Point scaledBy(double factor) {
    return new Point(east * factor, north * factor);
  }

  double lengthM() {
    return Math.sqrt(east * east + north * north);
  }

  double bearingRad() {
    return Math.atan2(east, north);
  }

  /**
   * Returns the distance from this point to the line segment between {@code from} and {@code to}.
   */
  double distanceToSegmentM(Point from, Point to) {
    Point along = to.minus(from);
    Point offset = minus(from);
    double squared = along.east * along.east + along.north * along.north;
    double projected = offset.east * along.east + offset.north * along.north;
    double fraction = squared == 0 ? 0 : Math.clamp(projected / squared, 0, 1);
    return offset.minus(along.scaledBy(fraction)).lengthM();
  }

  /**
   * Returns whether this point lies to the left of the line that leads from {@code from} to {@code
   * to}.
   */
  boolean isLeftOf(Point from, Point to) {
    return (to.east - from.east) * (north - from.north)
        > (to.north - from.north) * (east - from.east);
  }
}
