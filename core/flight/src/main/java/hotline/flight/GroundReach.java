package hotline.flight;

import hotline.airspace.Circle;
import hotline.airspace.Ellipsoid;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.line.commitment.ExactVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * A ball in earth-centred coordinates, in metres, that contains the ground below some volumes and
 * their buffers. Flights whose balls are apart cannot conflict, which a few multiplications show
 * without the geometry of their volumes.
 */
record GroundReach(double x, double y, double z, double radiusM) {
  /** Covers the curvature of the edges between the corners, and all errors of rounding. */
  private static final double SLACK = 1.05;

  /** The slack is enough up to this radius. A larger ball is taken to contain everything. */
  private static final double RADIUS_MAX_M = 2_000_000;

  /** Returns the reach of at least one volume, with a buffer on every side. */
  static GroundReach of(List<ExactVolume> volumes, long bufferMm) {
    List<GroundReach> parts = new ArrayList<>();
    for (ExactVolume each : volumes) {
      switch (each.volume().footprint()) {
        case Circle circle -> parts.add(around(circle.centre(), circle.radiusMm()));
        case Outline outline -> outline.vertices().forEach(at -> parts.add(around(at, 0)));
      }
      var path = each.path();
      if (path != null) {
        path.points().forEach(point -> parts.add(around(point.position(), 0)));
      }
    }
    var centre =
        new GroundReach(
            mean(parts, GroundReach::x),
            mean(parts, GroundReach::y),
            mean(parts, GroundReach::z),
            0);
    double radiusM = SLACK * (centre.radiusFor(parts) + bufferMm / 1000.0);
    return new GroundReach(
        centre.x, centre.y, centre.z, radiusM > RADIUS_MAX_M ? Double.POSITIVE_INFINITY : radiusM);
  }

  private static double mean(List<GroundReach> parts, ToDoubleFunction<GroundReach> coordinate) {
    return parts.stream().mapToDouble(coordinate).average().orElseThrow();
  }

  private static GroundReach around(Position at, long radiusMm) {
    double[] ecef = Ellipsoid.ecef(at.latNanodegrees() / 1e9, at.lngNanodegrees() / 1e9);
    return new GroundReach(ecef[0], ecef[1], ecef[2], radiusMm / 1000.0);
  }

  /** Returns the radius that a ball with this centre needs in order to contain the others. */
  private double radiusFor(List<GroundReach> others) {
    return others.stream().mapToDouble(each -> distanceM(each) + each.radiusM).max().orElseThrow();
  }

  boolean touches(GroundReach other) {
    return distanceM(other) <= radiusM + other.radiusM;
  }

  private double distanceM(GroundReach other) {
    double dx = x - other.x;
    double dy = y - other.y;
    double dz = z - other.z;
    return Math.sqrt(dx * dx + dy * dy + dz * dz);
  }
}
