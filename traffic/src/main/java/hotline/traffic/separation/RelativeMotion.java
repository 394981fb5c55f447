package hotline.traffic.separation;

import hotline.airspace.Minima;
import java.util.Optional;

/**
 * How one aircraft moves as seen from another while both go straight on, each at its speed. Says
 * when the two lose separation, and when they are nearest.
 *
 * <p>Horizontally {@code |s + t v| < D} is the quadratic inequality {@code v² t² + 2 (s·v) t + s² −
 * D² < 0}; its discriminant is D²v² − (s×v)², Δ in the literature. Vertically {@code |h + t w| < H}
 * is an interval. Separation is lost in the common part of both. Source: G. Dowek, A. Geser, C.
 * Muñoz, “Tactical Conflict Detection and Resolution in a 3-D Airspace”, ICASE Report 2001-7
 * (NASA/CR-2001-210853).
 *
 * @param xM metres apart over the ground, in a plane or in the earth-centred frame
 * @param yM the same along the second axis
 * @param zM the same along the third; 0 in a plane
 * @param vxM how each changes in a unit of time, which may be a second or any other
 * @param vyM the same along the second axis
 * @param vzM the same along the third
 * @param above difference in height, in feet wherever {@link Minima} are asked for
 * @param climb how that changes in a unit of time
 */
public record RelativeMotion(
    double xM,
    double yM,
    double zM,
    double vxM,
    double vyM,
    double vzM,
    double above,
    double climb) {
  /** In a plane. */
  public RelativeMotion(
      double eastM, double northM, double vEastM, double vNorthM, double above, double climb) {
    this(eastM, northM, 0, vEastM, vNorthM, 0, above, climb);
  }

  /** When separation is lost, if ever; a touch is no loss. */
  public Optional<Interval> lost(Minima minima) {
    return within(minima.horizontalMm() / 1000.0, (double) minima.verticalFeet());
  }

  Optional<Interval> within(double radiusM, double height) {
    return Interval.whereNegative(speedSquared(), closing(), distanceSquared() - radiusM * radiusM)
        .flatMap(level -> Interval.whereWithin(above, climb, height).flatMap(level::meet));
  }

  /** When they are horizontally nearest between two times, the earliest such. */
  public double nearest(double from, double until) {
    double square = speedSquared();
    return square == 0 ? from : Math.clamp(-closing() / square, from, until);
  }

  /** How far apart they are horizontally at a time. */
  public double horizontalM(double at) {
    double x = xM + at * vxM;
    double y = yM + at * vyM;
    double z = zM + at * vzM;
    return Math.sqrt(x * x + y * y + z * z);
  }

  /** Their difference in height at a time. */
  public double vertical(double at) {
    return Math.abs(above + at * climb);
  }

  /** The square of the horizontal distance. */
  double distanceSquared() {
    return xM * xM + yM * yM + zM * zM;
  }

  /** The square of the horizontal speed. */
  double speedSquared() {
    return vxM * vxM + vyM * vyM + vzM * vzM;
  }

  /** Place times speed, horizontally: below 0 while they close. */
  double closing() {
    return xM * vxM + yM * vyM + zM * vzM;
  }
}
