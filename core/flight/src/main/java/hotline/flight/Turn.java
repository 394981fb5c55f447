package hotline.flight;

/**
 * A turn that begins over a point, at a bank of 25 degrees or the standard rate, whichever is
 * wider.
 *
 * @param overshootMm how far the aircraft gets from the centre line of the next leg
 * @param reachMm the distance from the point within which it has returned to that line
 * @param durationUs the time in which it does so
 */
record Turn(long overshootMm, long reachMm, long durationUs) {
  private static final double MM_PER_SECOND_PER_KNOT = 1_852_000.0 / 3_600;
  private static final double SIDEWAYS_MM_PER_SECOND_SQUARED = 9_807 * Math.tan(Math.toRadians(25));
  private static final double STANDARD_RADIANS_PER_SECOND = Math.toRadians(3);

  static long radiusMm(double knots) {
    return Math.round(radiusAt(knots * MM_PER_SECOND_PER_KNOT));
  }

  private static double radiusAt(double speed) {
    return Math.max(
        speed * speed / SIDEWAYS_MM_PER_SECOND_SQUARED, speed / STANDARD_RADIANS_PER_SECOND);
  }

  static Turn of(double knots, double degrees) {
    double speed = knots * MM_PER_SECOND_PER_KNOT;
    double radiusMm = radiusAt(speed);
    double angle = Math.toRadians(degrees);
    double overshootMm = radiusMm * (1 - Math.cos(angle));
    // The aircraft is parallel to the leg after the turn, and then converges with it at 30 degrees.
    double reachMm = radiusMm * Math.sin(Math.min(angle, Math.PI / 2)) + overshootMm * Math.sqrt(3);
    return new Turn(
        Math.round(overshootMm),
        Math.round(reachMm),
        Math.round((radiusMm * angle + 2 * overshootMm) / speed) * 1_000_000);
  }
}
