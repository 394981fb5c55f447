package hotline.terrain;

import hotline.airspace.typed.EarthSurface.SeaLevel;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.DoubleSummaryStatistics;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;

/**
 * The EGM96 geoid, which is the height of mean sea level above the WGS 84 ellipsoid. The grid is
 * loaded on first use, and is interpolated bilinearly. The methods are thread-safe.
 */
final class Geoid {
  private static final int ROWS = 721;
  private static final int COLUMNS = 1_440;
  private static final int NODES_PER_DEGREE = 4;

  /** Allows for the rounding of the grid to decimetres. */
  private static final long ROUNDING_MM = 50;

  private static final short[] DECIMETRES = loadGrid();

  private Geoid() {}

  private static short[] loadGrid() {
    try (InputStream in =
        new GZIPInputStream(Objects.requireNonNull(Geoid.class.getResourceAsStream("egm96.gz")))) {
      short[] values = new short[ROWS * COLUMNS];
      ByteBuffer.wrap(in.readAllBytes()).asShortBuffer().get(values);
      for (int i = 1; i < values.length; i++) {
        values[i] = (short) (values[i] + values[i - 1]);
      }
      return values;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the height of the geoid in metres. The longitude may lie beyond ±180°. */
  static double metres(double lat, double lng) {
    double y = (lat + 90) * NODES_PER_DEGREE;
    double x = (lng + 180) * NODES_PER_DEGREE;
    int row = Math.clamp((long) Math.floor(y), 0, ROWS - 2);
    int column = (int) Math.floor(x);
    double south = interpolate(gridValue(row, column), gridValue(row, column + 1), x - column);
    double north =
        interpolate(gridValue(row + 1, column), gridValue(row + 1, column + 1), x - column);
    return interpolate(south, north, y - row) / 10;
  }

  private static double interpolate(double from, double to, double fraction) {
    return from + (to - from) * fraction;
  }

  private static short gridValue(int row, int column) {
    return DECIMETRES[row * COLUMNS + Math.floorMod(column, COLUMNS)];
  }

  /**
   * Returns the lowest and highest geoid heights within the bounding box of a region. The surface
   * is bilinear, so it is sufficient to sample the points at which grid lines and box edges
   * intersect.
   */
  static SeaLevel range(Region region) {
    DoubleSummaryStatistics heights = new DoubleSummaryStatistics();
    double[] longitudes = gridLinesAndEnds(region.west(), region.east());
    for (double lat : gridLinesAndEnds(region.south(), region.north())) {
      for (double lng : longitudes) {
        heights.accept(metres(lat, lng));
      }
    }
    return new SeaLevel(
        (long) Math.floor(1_000 * heights.getMin()) - ROUNDING_MM,
        (long) Math.ceil(1_000 * heights.getMax()) + ROUNDING_MM);
  }

  private static double[] gridLinesAndEnds(double from, double to) {
    return IntStream.rangeClosed(
            (int) Math.floor(from * NODES_PER_DEGREE), (int) Math.ceil(to * NODES_PER_DEGREE))
        .mapToDouble(line -> Math.clamp((double) line / NODES_PER_DEGREE, from, to))
        .toArray();
  }
}
