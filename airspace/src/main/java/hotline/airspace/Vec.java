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

  Vec plus(Vec o) {
    return new Vec(x + o.x, y + o.y, z + o.z);
  }

  Vec minus(Vec o) {
    return new Vec(x - o.x, y - o.y, z - o.z);
  }

  Vec times(double k) {
    return new Vec(k * x, k * y, k * z);
  }

  Vec cross(Vec o) {
    return new Vec(y * o.z - z * o.y, z * o.x - x * o.z, x * o.y - y * o.x);
  }

  double dot(Vec o) {
    return x * o.x + y * o.y + z * o.z;
  }

  double norm() {
    return Math.sqrt(dot(this));
  }

  /** Returns the unit vector with the same direction. The zero vector yields NaN components. */
  Vec unit() {
    return times(1 / norm());
  }

  double latDegrees() {
    return Math.toDegrees(Math.atan2(z, Math.hypot(x, y)));
  }

  double lngDegrees() {
    return Math.toDegrees(Math.atan2(y, x));
  }

  /** Returns the Euclidean distance to {@code o}, which is a chord length for unit vectors. */
  double chord(Vec o) {
    double dx = x - o.x;
    double dy = y - o.y;
    double dz = z - o.z;
    return Math.sqrt(dx * dx + dy * dy + dz * dz);
  }

  /** Returns the angle to {@code o} in radians. It is accurate even for very small angles. */
  double angle(Vec o) {
    return arc(chord(o));
  }

  /** Returns the angle subtended by a chord of the unit sphere. */
  static double arc(double chord) {
    return 2 * Math.asin(Math.min(1, chord / 2));
  }
}
