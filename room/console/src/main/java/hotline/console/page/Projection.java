package hotline.console.page;

import java.util.List;

/**
 * An equirectangular projection for a drawing of fixed size, with true scale at its middle
 * latitude. It is for display only. Longitudes are unwrapped around the centre, so a drawing can
 * span the antimeridian.
 */
public final class Projection {
  private static final double MARGIN_FRACTION = 0.08;
  private static final double MIN_SPAN_DEGREES = 0.1;
  private static final double DEGREES_PER_NANODEGREE = 1e-9;

  private final int width;
  private final int height;
  private final double centreLatDegrees;
  private final double centreLngDegrees;
  private final double unitsPerDegree;
  private final double longitudeScaleFactor;

  private Projection(
      int width,
      int height,
      double centreLatDegrees,
      double centreLngDegrees,
      double unitsPerDegree,
      double longitudeScaleFactor) {
    this.width = width;
    this.height = height;
    this.centreLatDegrees = centreLatDegrees;
    this.centreLngDegrees = centreLngDegrees;
    this.unitsPerDegree = unitsPerDegree;
    this.longitudeScaleFactor = longitudeScaleFactor;
  }

  /**
   * Returns a projection that shows all points, which are given as alternating latitudes and
   * longitudes in nanodegrees.
   *
   * @param width the width of the drawing, in its own units
   */
  public static Projection of(int width, int height, List<Long> latLng) {
    if (latLng.isEmpty()) {
      return new Projection(width, height, 0, 0, 3, 1);
    }
    double first = latLng.get(1) * DEGREES_PER_NANODEGREE;
    double south = 90;
    double north = -90;
    double west = 0;
    double east = 0;
    for (int i = 0; i + 1 < latLng.size(); i += 2) {
      double lat = latLng.get(i) * DEGREES_PER_NANODEGREE;
      double lng = wrapLongitude(latLng.get(i + 1) * DEGREES_PER_NANODEGREE - first);
      south = Math.min(south, lat);
      north = Math.max(north, lat);
      west = Math.min(west, lng);
      east = Math.max(east, lng);
    }
    double centreLatDegrees = (south + north) / 2;
    double longitudeScaleFactor = Math.max(0.05, Math.cos(Math.toRadians(centreLatDegrees)));
    double heightDegrees = Math.max(MIN_SPAN_DEGREES, north - south);
    double widthDegrees = Math.max(MIN_SPAN_DEGREES, (east - west) * longitudeScaleFactor);
    double unitsPerDegree =
        Math.min(height / heightDegrees, width / widthDegrees) / (1 + 2 * MARGIN_FRACTION);
    return new Projection(
        width,
        height,
        centreLatDegrees,
        first + (west + east) / 2,
        unitsPerDegree,
        longitudeScaleFactor);
  }

  private static double wrapLongitude(double degrees) {
    return degrees - 360 * Math.rint(degrees / 360);
  }

  public long toDrawingX(long lngNanodegrees) {
    return toDrawingX(lngNanodegrees * DEGREES_PER_NANODEGREE);
  }

  public long toDrawingY(long latNanodegrees) {
    return toDrawingY(latNanodegrees * DEGREES_PER_NANODEGREE);
  }

  public long toDrawingX(double lng) {
    return Math.round(
        width / 2.0
            + wrapLongitude(lng - centreLngDegrees) * longitudeScaleFactor * unitsPerDegree);
  }

  public long toDrawingY(double lat) {
    return Math.round(height / 2.0 - (lat - centreLatDegrees) * unitsPerDegree);
  }

  /** Converts a distance to drawing units. */
  public long toDrawingUnits(double metres) {
    return Math.round(metres / 111_195 * unitsPerDegree);
  }

  public double southEdge() {
    return centreLatDegrees - height / 2.0 / unitsPerDegree;
  }

  public double northEdge() {
    return centreLatDegrees + height / 2.0 / unitsPerDegree;
  }

  public double westEdge() {
    return centreLngDegrees - width / 2.0 / unitsPerDegree / longitudeScaleFactor;
  }

  public double eastEdge() {
    return centreLngDegrees + width / 2.0 / unitsPerDegree / longitudeScaleFactor;
  }

  /** Returns a grid spacing, in arc minutes, that gives about five lines across {@code degrees}. */
  public static int gridSpacingMinutes(double degrees) {
    for (int step : new int[] {1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1_200}) {
      if (degrees * 60 / step <= 7) {
        return step;
      }
    }
    return 1_800;
  }
}
