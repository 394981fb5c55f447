package hotline.traffic.area;

import hotline.airspace.Ellipsoid;
import hotline.airspace.Position;

/** A vector in the earth-centred frame. */
record Vector3(double x, double y, double z) {
  /** One minus the square of the W84 eccentricity. */
  private static final double AXIS_RATIO_SQUARED = 1 - 6.69437999014e-3;

  static Vector3 of(double[] xyz) {
    return new Vector3(xyz[0], xyz[1], xyz[2]);
  }

  static Vector3 of(Position position) {
    return of(Ellipsoid.ecef(position.latNanodegrees() * 1e-9, position.lngNanodegrees() * 1e-9));
  }

  /** Returns the position of a point that is on or near the ellipsoid. */
  Position toPosition() {
    return Position.ofDegrees(
        Math.toDegrees(Math.atan2(z, AXIS_RATIO_SQUARED * Math.hypot(x, y))),
        Math.toDegrees(Math.atan2(y, x)));
  }

  Vector3 plus(Vector3 other) {
    return new Vector3(x + other.x, y + other.y, z + other.z);
  }

  Vector3 minus(Vector3 other) {
    return new Vector3(x - other.x, y - other.y, z - other.z);
  }

  Vector3 times(double factor) {
    return new Vector3(factor * x, factor * y, factor * z);
  }

  double dot(Vector3 other) {
    return x * other.x + y * other.y + z * other.z;
  }

  Vector3 cross(Vector3 other) {
    return new Vector3(
        y * other.z - z * other.y, z * other.x - x * other.z, x * other.y - y * other.x);
  }

  double length() {
    return Math.sqrt(dot(this));
  }

  /** Returns the unit vector in this direction, or the north pole's for the zero vector. */
  Vector3 normalised() {
    double length = length();
    return length == 0 ? new Vector3(0, 0, 1) : times(1 / length);
  }

  /** Returns some unit vector that is perpendicular to this unit vector. */
  Vector3 perpendicular() {
    return cross(Math.abs(z) < 0.8 ? new Vector3(0, 0, 1) : new Vector3(1, 0, 0)).normalised();
  }
}
