package hotline.traffic.separation;

import hotline.airspace.Minima;
import java.util.Optional;

/**
 * The motion of one aircraft relative to another, both at constant velocity. It computes when they
 * lose separation and when they are closest.
 *
 * <p>The horizontal condition {@code |s + t v| < D} is the quadratic inequality {@code v² t² + 2
 * (s·v) t + s² − D² < 0}, whose discriminant D²v² − (s×v)² is called Δ in the literature. The
 * vertical condition {@code |h + t w| < H} also holds in an interval. Separation is lost in the
 * intersection of the two. Source: G. Dowek, A. Geser, C. Muñoz, “Tactical Conflict Detection and
 * Resolution in a 3-D Airspace”, ICASE Report 2001-7 (NASA/CR-2001-210853).
 *
 * @param xM the relative ground position along the first axis, in metres, in a plane or in the
 *     Earth-centred frame
 * @param yM the relative position along the second axis
 * @param zM the relative position along the third axis; 0 in a plane
 * @param vxM the change of {@code xM} per unit of time, which need not be a second
 * @param vyM the change of {@code yM} per unit of time
 * @param vzM the change of {@code zM} per unit of time
 * @param above the height difference, which must be in feet for use with {@link Minima}
 * @param climb the change of the height difference per unit of time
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
  /** Creates a relative motion in a plane. */
  public RelativeMotion(
      double eastM, double northM, double vEastM, double vNorthM, double above, double climb) {
    this(eastM, northM, 0, vEastM, vNorthM, 0, above, climb);
  }

  /** Returns the period in which separation is lost, if any. Touching a minimum is not a loss. */
  public Optional<Interval> lost(Minima minima) {
    return intervalInsideCylinder(minima.horizontalMm() / 1000.0, (double) minima.verticalFeet());
  }

  Optional<Interval> intervalInsideCylinder(double radiusM, double height) {
    return Interval.whereNegative(
            speedSquared(), positionDotVelocity(), distanceSquared() - radiusM * radiusM)
        .flatMap(level -> Interval.whereWithin(above, climb, height).flatMap(level::meet));
  }

  /**
   * Returns the earliest time in the given range at which the aircraft are horizontally closest.
   */
  public double nearest(double from, double until) {
    double square = speedSquared();
    return square == 0 ? from : Math.clamp(-positionDotVelocity() / square, from, until);
  }

  /** Returns the horizontal distance at the given time. */
  public double horizontalM(double at) {
    double x = xM + at * vxM;
    double y = yM + at * vyM;
    double z = zM + at * vzM;
    return Math.sqrt(x * x + y * y + z * z);
  }

  /** Returns the vertical distance at the given time. */
  public double vertical(double at) {
    return Math.abs(above + at * climb);
  }

  /** Returns the square of the horizontal distance at time 0. */
  double distanceSquared() {
    return xM * xM + yM * yM + zM * zM;
  }

  /** Returns the square of the relative horizontal speed. */
  double speedSquared() {
    return vxM * vxM + vyM * vyM + vzM * vzM;
  }

  /**
   * Returns the dot product of relative position and velocity, which is negative if the aircraft
   * are converging.
   */
  double positionDotVelocity() {
    return xM * vxM + yM * vyM + zM * vzM;
  }
}
