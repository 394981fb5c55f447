package hotline.traffic.watch;

import hotline.airspace.Ellipsoid;
import hotline.traffic.report.Place;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A flight's declared path: positions and pressure altitudes in time order, with linear
 * interpolation between them.
 *
 * <p>It applies to a track as long as the track follows it. An aircraft that is early, late or
 * laterally offset is assumed to remain so. One that is farther off than {@link #OFF_M} or {@link
 * #OFF_FT}, or is heading in another direction, has left the path, and its intent is unknown.
 */
public final class DeclaredWay {
  /** How early or late an aircraft may be and still count as following the path. */
  static final long OFF_US = 60_000_000;

  /** The maximum lateral deviation: 2.5 NM, the buffer of the default terms. */
  static final double OFF_M = 4_630;

  static final double OFF_FT = 500;

  /** The time step of {@link WayPredictor}, in seconds. */
  static final int STEP_S = 5;

  /** The number of samples in the look-ahead, including the present. */
  static final int STEPS = 16;

  /** The maximum number of points in a path. */
  public static final int POINTS_MAX = 20_000;

  private static final long STEP_US = STEP_S * 1_000_000L;

  /** The cosine of the maximum angle between the aircraft's track and the path. */
  private static final double COS_TRACK_DEVIATION_MAX = Math.cos(Math.toRadians(45));

  /** A path that requires more than this multiple of the aircraft's speed is not being followed. */
  private static final double SPEED_FACTOR_MAX = 1.3;

  private static final double REACH_SLACK_M = 1_000;

  /**
   * A vertical offset is assumed to be corrected within this time, because levels are held
   * accurately.
   */
  private static final double OFFSET_S = 30;

  private final long[] timesUs;
  private final double[] latDegrees;
  private final double[] lngDegrees;
  private final double[] heightsFt;
  private final double lowestLat;
  private final double highestLat;
  private final boolean own;

  /**
   * A point of a declared path.
   *
   * @param timeUs µs since 1970 UTC
   * @param heightFt the pressure altitude
   */
  public record Point(long timeUs, Place place, int heightFt) {}

  /**
   * Creates a path.
   *
   * @param points two or more, with strictly increasing times
   * @param own whether this party declared it; another party's path may add an alert, but never
   *     suppresses one
   */
  public DeclaredWay(List<Point> points, boolean own) {
    if (points.size() < 2 || points.size() > POINTS_MAX) {
      throw new IllegalArgumentException(
          "a path must have 2 to " + POINTS_MAX + " points, not " + points.size());
    }
    this.own = own;
    timesUs = new long[points.size()];
    latDegrees = new double[points.size()];
    lngDegrees = new double[points.size()];
    heightsFt = new double[points.size()];
    for (int i = 0; i < timesUs.length; i++) {
      Point point = points.get(i);
      if (i > 0 && point.timeUs() <= timesUs[i - 1]) {
        throw new IllegalArgumentException("the times of a path must be strictly increasing");
      }
      timesUs[i] = point.timeUs();
      latDegrees[i] = point.place().latNanodegrees() * 1e-9;
      double lng = point.place().lngNanodegrees() * 1e-9;
      // Unwrap longitudes, so that they continue beyond 180° across the antimeridian.
      lngDegrees[i] = i == 0 ? lng : lngDegrees[i - 1] + wrapDegrees(lng - lngDegrees[i - 1]);
      heightsFt[i] = point.heightFt();
    }
    lowestLat = Arrays.stream(latDegrees).min().orElseThrow();
    highestLat = Arrays.stream(latDegrees).max().orElseThrow();
  }

  private static double wrapDegrees(double degrees) {
    return Math.IEEEremainder(degrees, 360);
  }

  /**
   * Returns the aircraft's future path according to this declaration, or null if it is not
   * following it at this time.
   */
  @Nullable Declared from(Snapshot now, long nowUs) {
    double best = OFF_M;
    long bestUs = Long.MIN_VALUE;
    for (long offUs = -OFF_US; offUs <= OFF_US; offUs += STEP_US) {
      long atUs = nowUs + offUs;
      if (atUs < timesUs[0] || atUs > timesUs[timesUs.length - 1]) {
        continue;
      }
      double[] at = at(atUs);
      double off = Math.hypot(east(now, at[1], now.lngDegrees()), north(now, at[0]));
      // Among equally near points, prefer the one that is nearer in time.
      if (off + Math.abs(offUs) * 1e-6 < best) {
        best = off + Math.abs(offUs) * 1e-6;
        bestUs = atUs;
      }
    }
    return bestUs == Long.MIN_VALUE ? null : along(now, bestUs, best);
  }

  /**
   * Returns the maximum distance along a declared path in the time that straight flight takes for
   * {@code straightM}.
   */
  static double reachM(double straightM) {
    return REACH_SLACK_M + SPEED_FACTOR_MAX * straightM;
  }

  /**
   * Returns whether the time is within the path's times, allowing for an early or late aircraft.
   */
  public boolean isAt(long nowUs) {
    return nowUs >= timesUs[0] - OFF_US && nowUs <= timesUs[timesUs.length - 1] + OFF_US;
  }

  /** A cheap pre-check: returns whether the path's times and latitudes could match the aircraft. */
  boolean mayFly(Snapshot now, long nowUs) {
    double marginDegrees = OFF_M / Ellipsoid.northPerDegree(now.latDegrees());
    return isAt(nowUs)
        && now.latDegrees() >= lowestLat - marginDegrees
        && now.latDegrees() <= highestLat + marginDegrees;
  }

  private @Nullable Declared along(Snapshot now, long atUs, double offM) {
    double[] here = at(atUs);
    if (Math.abs(here[2] - now.heightFt()) > OFF_FT) {
      return null;
    }
    double[] east = new double[STEPS];
    double[] north = new double[STEPS];
    double[] feet = new double[STEPS];
    for (int step = 0; step < STEPS; step++) {
      double[] at = at(atUs + step * STEP_US);
      double remainingShare = Math.max(0, 1 - step * STEP_S / OFFSET_S);
      east[step] = east(now, at[1], here[1]);
      north[step] = (at[0] - here[0]) * Ellipsoid.northPerDegree(now.latDegrees());
      feet[step] = at[2] + remainingShare * (now.heightFt() - here[2]);
      if (Math.hypot(east[step], north[step]) > reachM(now.speedMps() * step * STEP_S)) {
        return null;
      }
    }
    // The last step is extrapolated for longer look-aheads, so its speed must be plausible too.
    int last = STEPS - 1;
    if (Math.hypot(east[last] - east[last - 1], north[last] - north[last - 1])
        > SPEED_FACTOR_MAX * now.speedMps() * STEP_S) {
      return null;
    }
    double ahead = Math.hypot(east[2], north[2]);
    double along = east[2] * now.eastMps() + north[2] * now.northMps();
    int steps = (int) Math.min(STEPS, 1 + (timesUs[timesUs.length - 1] - atUs) / STEP_US);
    return along < COS_TRACK_DEVIATION_MAX * ahead * now.speedMps()
        ? null
        : new Declared(east, north, feet, own, offM, steps);
  }

  /** Returns the distance north of the aircraft, in metres. */
  private static double north(Snapshot now, double lat) {
    return (lat - now.latDegrees()) * Ellipsoid.northPerDegree(now.latDegrees());
  }

  private static double east(Snapshot now, double lng, double from) {
    return wrapDegrees(lng - from) * Ellipsoid.eastPerDegree(now.latDegrees());
  }

  /**
   * Returns latitude, longitude and height at the given time. After the last point, the last leg is
   * extrapolated.
   */
  private double[] at(long timeUs) {
    int low = 0;
    int high = timesUs.length - 2;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (timesUs[middle] <= timeUs) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    double fraction = (double) (timeUs - timesUs[low]) / (timesUs[low + 1] - timesUs[low]);
    return new double[] {
      latDegrees[low] + fraction * (latDegrees[low + 1] - latDegrees[low]),
      lngDegrees[low] + fraction * (lngDegrees[low + 1] - lngDegrees[low]),
      // The height is not extrapolated beyond the end of the path.
      heightsFt[low] + Math.min(1, fraction) * (heightsFt[low + 1] - heightsFt[low])
    };
  }
}
