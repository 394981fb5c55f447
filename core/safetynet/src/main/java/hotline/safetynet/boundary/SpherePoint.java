package hotline.safetynet.boundary;

import hotline.airspace.Position;

/** The unit normal of the ellipsoid at a place, or another vector in the same frame. */
record SpherePoint(double x, double y, double z) {
  static final double RADIUS_M = 6_371_000;

  static SpherePoint of(double latDegrees, double lngDegrees) {
    double lat = Math.toRadians(latDegrees);
    double lng = Math.toRadians(lngDegrees);
    return new SpherePoint(
        Math.cos(lat) * Math.cos(lng), Math.cos(lat) * Math.sin(lng), Math.sin(lat));
  }

  static SpherePoint of(Position position) {
    return of(position.latNanodegrees() / 1e9, position.lngNanodegrees() / 1e9);
  }

  Position toPosition() {
    return Position.ofDegrees(
        Math.toDegrees(Math.atan2(z, Math.hypot(x, y))), Math.toDegrees(Math.atan2(y, x)));
  }

  double dot(SpherePoint other) {
    return x * other.x + y * other.y + z * other.z;
  }

  /**
   * Returns the direction of the cross product, which points to the left of the way to the other.
   */
  SpherePoint poleWith(SpherePoint other) {
    return normalise(
        y * other.z - z * other.y, z * other.x - x * other.z, x * other.y - y * other.x);
  }

  /** Returns the point at a share of the way to another, which may exceed 1. */
  SpherePoint towards(SpherePoint other, double share) {
    return normalise(
        x + share * (other.x - x), y + share * (other.y - y), z + share * (other.z - z));
  }

  /** Returns the length of the chord, which is within 0.6 % of the distance for nearby points. */
  double distanceM(SpherePoint other) {
    return RADIUS_M * length(x - other.x, y - other.y, z - other.z);
  }

  private static double length(double x, double y, double z) {
    return Math.sqrt(x * x + y * y + z * z);
  }

  private static SpherePoint normalise(double x, double y, double z) {
    double length = Math.max(Double.MIN_NORMAL, length(x, y, z));
    return new SpherePoint(x / length, y / length, z / length);
  }
}
