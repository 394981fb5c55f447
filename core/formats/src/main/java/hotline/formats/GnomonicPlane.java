package hotline.formats;

import hotline.airspace.Position;
import hotline.text.BadInput;
import java.util.Arrays;
import java.util.List;
import org.locationtech.jts.geom.Coordinate;

/**
 * A gnomonic projection around a set of positions, in metres. Great circles are straight lines in
 * it, so it is also valid for very large areas, across the antimeridian and around a pole.
 */
final class GnomonicPlane {
  private static final double EARTH_RADIUS_M = 6_350_000;

  /** The cosine of the largest angle from the centre that is projected, about 45 degrees. */
  private static final double COSINE_MIN = 0.7;

  private final double[] up;
  private final double[] north;
  private final double[] east;

  GnomonicPlane(List<Position> positions) {
    double[] sum = new double[3];
    positions.stream()
        .map(GnomonicPlane::toUnitVector)
        .forEach(point -> Arrays.setAll(sum, i -> sum[i] + point[i]));
    double lat = Math.atan2(sum[2], Math.hypot(sum[0], sum[1]));
    double lng = Math.atan2(sum[1], sum[0]);
    up = toUnitVector(lat, lng);
    north = toUnitVector(lat + Math.PI / 2, lng);
    east = toUnitVector(0, lng + Math.PI / 2);
  }

  /** Projects a position, or throws {@link BadInput} if it is too far from the centre. */
  Coordinate project(Position position) {
    double[] point = toUnitVector(position);
    if (dotProduct(point, up) < COSINE_MIN) {
      throw new BadInput("import.too-large");
    }
    double scale = EARTH_RADIUS_M / dotProduct(point, up);
    return new Coordinate(scale * dotProduct(point, east), scale * dotProduct(point, north));
  }

  Position unproject(Coordinate point) {
    double[] vector = new double[3];
    Arrays.setAll(vector, i -> EARTH_RADIUS_M * up[i] + point.x * east[i] + point.y * north[i]);
    return Position.ofDegrees(
        Math.toDegrees(Math.atan2(vector[2], Math.hypot(vector[0], vector[1]))),
        Math.toDegrees(Math.atan2(vector[1], vector[0])));
  }

  static double[] toUnitVector(Position position) {
    return toUnitVector(
        Math.toRadians(position.latNanodegrees() / 1e9),
        Math.toRadians(position.lngNanodegrees() / 1e9));
  }

  private static double[] toUnitVector(double latRadians, double lngRadians) {
    return new double[] {
      Math.cos(latRadians) * Math.cos(lngRadians),
      Math.cos(latRadians) * Math.sin(lngRadians),
      Math.sin(latRadians)
    };
  }

  private static double dotProduct(double[] a, double[] b) {
    return a[0] * b[0] + a[1] * b[1] + a[2] * b[2];
  }
}
