package hotline.traffic.search;

import hotline.airspace.Ellipsoid;
import hotline.traffic.report.Place;
import hotline.traffic.separation.RelativeMotion;
import java.util.Arrays;

/**
 * The positions and velocities of many aircraft at one instant, stored in one flat array.
 *
 * <p>A position is the point of the W84 ellipsoid below the aircraft, in the Earth-centred frame,
 * and motion is straight in that frame. After 300 s at 300 m/s, such a line is 0.7 km above the
 * curved Earth. For two aircraft that come within 5 NM of each other, this changes their distance
 * by less than 30 m. This class is not thread-safe.
 */
public final class Movers {
  /** The sum of all positions, from which their mean direction is computed. */
  private final double[] positionSum = new double[3];

  private int size;
  private double[] stateTable;

  /**
   * The first of the column indices of {@link #stateTable}. Positions are in metres, velocities in
   * m/s, heights in feet and vertical rates in ft/s.
   */
  static final int X_COLUMN = 0;

  static final int Y_COLUMN = 1;
  static final int Z_COLUMN = 2;
  static final int VX_COLUMN = 3;
  static final int VY_COLUMN = 4;
  static final int VZ_COLUMN = 5;
  static final int HEIGHT_FT_COLUMN = 6;
  static final int VERTICAL_RATE_COLUMN = 7;
  static final int COLUMN_COUNT = 8;

  /** Creates an empty list with the given initial capacity. */
  public Movers(int capacity) {
    stateTable = new double[COLUMN_COUNT * Math.max(1, capacity)];
  }

  /**
   * Appends an aircraft. Its index is the number of aircraft added before it.
   *
   * @param place the position
   * @param heightFt the pressure altitude
   * @param eastMps the eastward speed in m/s, of magnitude below 2,000
   * @param northMps the northward speed in m/s, of magnitude below 2,000
   * @param climbFps the vertical rate in ft/s, of magnitude below 1,000
   */
  public void add(Place place, double heightFt, double eastMps, double northMps, double climbFps) {
    if (!(Math.abs(eastMps) < 2_000 && Math.abs(northMps) < 2_000 && Math.abs(climbFps) < 1_000)) {
      throw new IllegalArgumentException("the speed or vertical rate is out of range");
    }
    if (!(Math.abs(heightFt) < 1e6)) {
      throw new IllegalArgumentException("the height is out of range: " + heightFt + " ft");
    }
    int offset = COLUMN_COUNT * size++;
    if (offset == stateTable.length) {
      stateTable = Arrays.copyOf(stateTable, 2 * stateTable.length);
    }
    double lat = Math.toRadians(place.latNanodegrees() * 1e-9);

    Ellipsoid.put(place.latNanodegrees() * 1e-9, place.lngNanodegrees() * 1e-9, stateTable, offset);
    // This is nonzero even at a pole, because no double is exactly a right angle.
    double fromAxis =
        Math.sqrt(
            stateTable[offset + X_COLUMN] * stateTable[offset + X_COLUMN]
                + stateTable[offset + Y_COLUMN] * stateTable[offset + Y_COLUMN]);
    double sinLng = stateTable[offset + Y_COLUMN] / fromAxis;
    double cosLng = stateTable[offset + X_COLUMN] / fromAxis;
    double inward = northMps * Math.sin(lat);
    stateTable[offset + VX_COLUMN] = -eastMps * sinLng - inward * cosLng;
    stateTable[offset + VY_COLUMN] = eastMps * cosLng - inward * sinLng;
    stateTable[offset + VZ_COLUMN] = northMps * Math.cos(lat);
    stateTable[offset + HEIGHT_FT_COLUMN] = heightFt;
    stateTable[offset + VERTICAL_RATE_COLUMN] = climbFps;
    for (int axis = X_COLUMN; axis <= Z_COLUMN; axis++) {
      positionSum[axis] += stateTable[offset + axis];
    }
  }

  /** Returns the number of aircraft. */
  public int size() {
    return size;
  }

  /** Returns the motion of the second aircraft relative to the first. */
  public RelativeMotion seen(int first, int second) {
    return new RelativeMotion(
        valueAt(second, X_COLUMN) - valueAt(first, X_COLUMN),
        valueAt(second, Y_COLUMN) - valueAt(first, Y_COLUMN),
        valueAt(second, Z_COLUMN) - valueAt(first, Z_COLUMN),
        valueAt(second, VX_COLUMN) - valueAt(first, VX_COLUMN),
        valueAt(second, VY_COLUMN) - valueAt(first, VY_COLUMN),
        valueAt(second, VZ_COLUMN) - valueAt(first, VZ_COLUMN),
        valueAt(second, HEIGHT_FT_COLUMN) - valueAt(first, HEIGHT_FT_COLUMN),
        valueAt(second, VERTICAL_RATE_COLUMN) - valueAt(first, VERTICAL_RATE_COLUMN));
  }

  /** Returns the east and north unit vectors at the mean position of all aircraft. */
  double[][] meanEastNorthAxes() {
    double lng = Math.atan2(positionSum[Y_COLUMN], positionSum[X_COLUMN]);
    double lat =
        Math.atan2(positionSum[Z_COLUMN], Math.hypot(positionSum[X_COLUMN], positionSum[Y_COLUMN]));
    return new double[][] {
      {-Math.sin(lng), Math.cos(lng), 0},
      {-Math.sin(lat) * Math.cos(lng), -Math.sin(lat) * Math.sin(lng), Math.cos(lat)}
    };
  }

  /**
   * Returns the component along an axis of an aircraft's position ({@link #X_COLUMN}) or velocity
   * ({@link #VX_COLUMN}).
   */
  double componentAlong(double[] axis, int aircraftIndex, int column) {
    return axis[0] * valueAt(aircraftIndex, column)
        + axis[1] * valueAt(aircraftIndex, column + 1)
        + axis[2] * valueAt(aircraftIndex, column + 2);
  }

  double valueAt(int aircraftIndex, int column) {
    return stateTable[COLUMN_COUNT * aircraftIndex + column];
  }
}
