package hotline.airspace;

/**
 * A 3-D vector. It is usually a unit vector: the ellipsoid's outward normal at a point, whose
 * spherical coordinates equal the point's geodetic latitude and longitude. This representation has
 * no singularity at the poles or at the antimeridian.
 */
record Vec(double x, double y, double z) {
  static Vec of(Position position) {
    return ofDegrees(position.latDegrees(), position.lngDegrees());
  }

  static Vec ofDegrees(double latDegrees, double lngDegrees) {
    double lat = Math.toRadians(latDegrees);
    double lng = Math.toRadians(lngDegrees);
    double cosLat = Math.cos(lat);
    return new Vec(cosLat * Math.cos(lng), cosLat * Math.sin(lng), Math.sin(lat));
  }

  Vec plus(Vec other) {
    return new Vec(x + other.x, y + other.y, z + other.z);
  }

  Vec minus(Vec other) {
    return new Vec(x - other.x, y - other.y, z - other.z);
  }

  Vec times(double k) {
    return new Vec(k * x, k * y, k * z);
  }

  Vec cross(Vec other) {
    return new Vec(y * other.z - z * other.y, z * other.x - x * other.z, x * other.y - y * other.x);
  }

  double dot(Vec other) {
    return x * other.x + y * other.y + z * other.z;
  }

  double norm() {
    return Math.sqrt(dot(this));
  }

  /** Returns the unit vector with the same direction. The zero vector yields NaN components. */
  Vec normalised() {
    return times(1 / norm());
  }

  double latDegrees() {
    return Math.toDegrees(Math.atan2(z, Math.hypot(x, y)));
  }

  double lngDegrees() {
    return Math.toDegrees(Math.atan2(y, x));
  }

  /** Returns the Euclidean distance to {@code other}, which is a chord length for unit vectors. */
  double chordLength(Vec other) {
    double dx = x - other.x;
    double dy = y - other.y;
    double dz = z - other.z;
    return Math.sqrt(dx * dx + dy * dy + dz * dz);
  }

  /** Returns the angle to {@code other} in radians. It is accurate even for very small angles. */
  double angleTo(Vec other) {
    return chordToAngle(chordLength(other));
  }

  /** Returns the angle subtended by a chord of the unit sphere. */
  static double chordToAngle(double chordLength) {
    return 2 * Math.asin(Math.min(1, chordLength / 2));
  }
}
