package hotline.terrain;

import hotline.airspace.Circle;
import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.InflaterInputStream;

/**
 * The built-in estimate of the highest ground in each cell of 5 minutes of arc. The methods are
 * thread-safe.
 *
 * <p>The resource consists of bands of five degrees, from the north. Each is a big-endian 32-bit
 * length and a zlib stream, which holds the band's rows from the north, and their cells from 180°
 * W. A cell is a big-endian 16-bit difference from the previous cell of its band. A band is
 * unpacked when it is first needed, because a node seldom needs more than a few of them.
 */
final class HighestGround {
  private static final int CELLS_PER_DEGREE = 12;
  private static final int ROWS = 180 * CELLS_PER_DEGREE;
  private static final int COLUMNS = 360 * CELLS_PER_DEGREE;
  private static final int ROWS_PER_BAND = 60;

  /** The unit of a cell, which is 100 ft. */
  private static final long STEP_MM = 30_480;

  /** The value of a cell without an estimate. It exceeds all others. */
  private static final int UNKNOWN = 999;

  /** The ellipsoid's smallest radius of curvature, on which a circle spans the greatest angle. */
  private static final double EARTH_RADIUS_MIN_MM = 6_335_439_000.0;

  /** Below 85° of latitude, a straight segment of this length is within 150 m of its geodesic. */
  private static final long SEGMENT_LENGTH_MM = 25_000_000;

  private static final byte[][] PACKED_BANDS = readBands();
  private static final Map<Integer, short[]> UNPACKED_BANDS = new ConcurrentHashMap<>();

  private HighestGround() {}

  /** Returns the highest cell that a footprint touches, or empty if any of them is unknown. */
  static OptionalLong under(Footprint footprint) {
    int steps =
        switch (footprint) {
          case Circle circle -> highestUnder(circle);
          case Outline outline -> highestUnder(Region.of(outline, SEGMENT_LENGTH_MM));
        };
    return steps == UNKNOWN ? OptionalLong.empty() : OptionalLong.of(steps * STEP_MM);
  }

  private static int highestUnder(Region region) {
    int highest = 0;
    int last = columnOf(region.east());
    for (int column = columnOf(region.west()); column <= last; column++) {
      double west = (double) column / CELLS_PER_DEGREE - 180;
      for (Region.Span span : region.spansBetween(west, west + 1.0 / CELLS_PER_DEGREE)) {
        for (int row = rowOf(span.north()); row <= rowOf(span.south()); row++) {
          highest = Math.max(highest, highestInRow(row, column, column));
        }
      }
    }
    return highest;
  }

  /**
   * Solves the haversine formula for the circle's greatest width in each row. The advice asks about
   * hundreds of circles at a time, for which a {@link Region} would be too slow.
   */
  private static int highestUnder(Circle circle) {
    double lat = circle.centre().latNanodegrees() / 1e9;
    double lng = circle.centre().lngNanodegrees() / 1e9;
    double radius = Math.toDegrees(circle.radiusMm() / EARTH_RADIUS_MIN_MM);
    int highest = 0;
    for (int row = rowOf(lat + radius); row <= rowOf(lat - radius); row++) {
      double north = 90 - (double) row / CELLS_PER_DEGREE;
      double south = north - 1.0 / CELLS_PER_DEGREE;
      double spare = haversine(radius) - haversine(Math.clamp(lat, south, north) - lat);
      double share = spare / (cos(lat) * Math.min(cos(north), cos(south)));
      double halfWidth = Math.toDegrees(2 * Math.asin(Math.sqrt(Math.clamp(share, 0, 1))));
      highest =
          Math.max(
              highest, highestInRow(row, columnOf(lng - halfWidth), columnOf(lng + halfWidth)));
    }
    return highest;
  }

  private static double haversine(double degrees) {
    double sine = Math.sin(Math.toRadians(degrees) / 2);
    return sine * sine;
  }

  private static double cos(double degrees) {
    return Math.abs(Math.cos(Math.toRadians(degrees)));
  }

  private static int rowOf(double lat) {
    return Math.clamp((long) Math.floor((90 - lat) * CELLS_PER_DEGREE), 0, ROWS - 1);
  }

  /** Returns the column of a longitude. Both may lie beyond the date line. */
  private static int columnOf(double lng) {
    return (int) Math.floor((lng + 180) * CELLS_PER_DEGREE);
  }

  private static int highestInRow(int row, int firstColumn, int lastColumn) {
    short[] band = UNPACKED_BANDS.computeIfAbsent(row / ROWS_PER_BAND, HighestGround::unpack);
    int start = row % ROWS_PER_BAND * COLUMNS;
    int highest = 0;
    for (int column = firstColumn; column <= lastColumn; column++) {
      highest = Math.max(highest, band[start + Math.floorMod(column, COLUMNS)]);
    }
    return highest;
  }

  private static byte[][] readBands() {
    InputStream resource = HighestGround.class.getResourceAsStream("highest-ground.bin");
    try (var in = new DataInputStream(Objects.requireNonNull(resource))) {
      byte[][] bands = new byte[ROWS / ROWS_PER_BAND][];
      for (int i = 0; i < bands.length; i++) {
        bands[i] = in.readNBytes(in.readInt());
      }
      return bands;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static short[] unpack(int band) {
    try (var in = new InflaterInputStream(new ByteArrayInputStream(PACKED_BANDS[band]))) {
      short[] steps = new short[ROWS_PER_BAND * COLUMNS];
      ByteBuffer.wrap(in.readAllBytes()).asShortBuffer().get(steps);
      for (int i = 1; i < steps.length; i++) {
        steps[i] = (short) (steps[i] + steps[i - 1]);
      }
      return steps;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
