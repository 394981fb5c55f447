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
 * laterally offset is assumed to remain so. One that is farther off than {@link
 * #LATERAL_DEVIATION_MAX_M} or {@link #VERTICAL_DEVIATION_MAX_FT}, or is heading in another
 * direction, has left the path, and its intent is unknown.
 */
public final class DeclaredWay {
  /**
   * How early or late an aircraft may be and still count as following the path. Beyond that, it may
   * be on another lap, so a path with a larger margin can add an alert, but suppresses none.
   */
  static final long TIME_DEVIATION_MAX_US = 60_000_000;

  /** Bounds the search along a path, whatever margin another party declares. */
  private static final long MARGIN_MAX_US = 900_000_000;

  /** The maximum lateral deviation: 2.5 NM, the buffer of the default terms. */
  static final double LATERAL_DEVIATION_MAX_M = 4_630;

  static final double VERTICAL_DEVIATION_MAX_FT = 500;

  /** The time step of {@link ProbabilisticPredictor}, in seconds. */
  static final int SAMPLE_INTERVAL_S = 5;

  /** The number of samples in the look-ahead, including the present. */
  static final int SAMPLE_COUNT = 16;

  /** The maximum number of points in a path. */
  public static final int POINTS_MAX = 20_000;

  private static final long SAMPLE_INTERVAL_US = SAMPLE_INTERVAL_S * 1_000_000L;

  /** The cosine of the maximum angle between the aircraft's track and the path. */
  private static final double COS_TRACK_DEVIATION_MAX = Math.cos(Math.toRadians(45));

  /** A path that requires more than this multiple of the aircraft's speed is not being followed. */
  private static final double SPEED_FACTOR_MAX = 1.3;

  private static final double TRAVEL_DISTANCE_TOLERANCE_M = 1_000;

  /**
   * A vertical offset is assumed to be corrected within this time, because levels are held
   * accurately.
   */
  private static final double HEIGHT_CORRECTION_TIME_S = 30;

  private final long[] timesUs;
  private final double[] latDegrees;
  private final double[] lngDegrees;
  private final double[] heightsFt;
  private final double minLatDegrees;
  private final double maxLatDegrees;
  private final boolean isOwnDeclaration;
  private final long marginUs;

  /** An upper bound of the distance along the path between two samples. */
  private final double sampleDistanceMaxM;

  /**
   * A point of a declared path.
   *
   * @param timeUs µs since 1970 UTC
   * @param heightFt the pressure altitude
   */
  public record Point(long timeUs, Place place, int heightFt) {}

  /** Creates a path without a margin of its own. */
  public DeclaredWay(List<Point> points, boolean isOwnDeclaration) {
    this(points, isOwnDeclaration, 0);
  }

  /**
   * Creates a path.
   *
   * @param points two or more, with strictly increasing times
   * @param isOwnDeclaration whether this party declared it; another party's path may add an alert,
   *     but never suppresses one
   * @param marginUs how early or late the flight declares that its aircraft may be
   */
  public DeclaredWay(List<Point> points, boolean isOwnDeclaration, long marginUs) {
    if (points.size() < 2 || points.size() > POINTS_MAX) {
      throw new IllegalArgumentException(
          "a path must have 2 to " + POINTS_MAX + " points, not " + points.size());
    }
    this.isOwnDeclaration = isOwnDeclaration;
    this.marginUs = Math.clamp(marginUs, TIME_DEVIATION_MAX_US, MARGIN_MAX_US);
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
    minLatDegrees = Arrays.stream(latDegrees).min().orElseThrow();
    maxLatDegrees = Arrays.stream(latDegrees).max().orElseThrow();
    double degreesPerUs = 0;
    for (int i = 1; i < timesUs.length; i++) {
      double degrees =
          Math.hypot(latDegrees[i] - latDegrees[i - 1], lngDegrees[i] - lngDegrees[i - 1]);
      degreesPerUs = Math.max(degreesPerUs, degrees / (double) (timesUs[i] - timesUs[i - 1]));
    }
    sampleDistanceMaxM = 1 + degreesPerUs * SAMPLE_INTERVAL_US * Ellipsoid.northPerDegree(90);
  }

  private static double wrapDegrees(double degrees) {
    return Math.IEEEremainder(degrees, 360);
  }

  /**
   * Returns the aircraft's future path according to this declaration, or null if it is not
   * following it at this time.
   */
  @Nullable DeclaredPathSamples predictFrom(AircraftSnapshot now, long nowUs) {
    DeclaredPathSamples punctual =
        predictWithin(now, nowUs, TIME_DEVIATION_MAX_US, isOwnDeclaration);
    return punctual != null || marginUs == TIME_DEVIATION_MAX_US
        ? punctual
        : predictWithin(now, nowUs, marginUs, false);
  }

  private @Nullable DeclaredPathSamples predictWithin(
      AircraftSnapshot now, long nowUs, long deviationMaxUs, boolean maySuppress) {
    double best = LATERAL_DEVIATION_MAX_M;
    long bestUs = Long.MIN_VALUE;
    for (long offUs = -deviationMaxUs; offUs <= deviationMaxUs; offUs += SAMPLE_INTERVAL_US) {
      long atUs = nowUs + offUs;
      if (atUs < timesUs[0] || atUs > timesUs[timesUs.length - 1]) {
        continue;
      }
      double[] interpolateAt = interpolateAt(atUs);
      double off =
          Math.hypot(
              eastOffsetM(now, interpolateAt[1], now.lngDegrees()),
              northOffsetM(now, interpolateAt[0]));
      // Among equally near points, prefer the one that is nearer in time.
      if (off + Math.abs(offUs) * 1e-6 < best) {
        best = off + Math.abs(offUs) * 1e-6;
        bestUs = atUs;
      }
      // The samples that cannot come nearer than the best one are skipped.
      offUs += SAMPLE_INTERVAL_US * (long) Math.max(0, (off - best) / sampleDistanceMaxM);
    }
    return bestUs == Long.MIN_VALUE ? null : samplePathAhead(now, bestUs, best, maySuppress);
  }

  /**
   * Returns the maximum distance along a declared path in the time that straight flight takes for
   * {@code straightM}.
   */
  static double maxTravelDistanceM(double straightM) {
    return TRAVEL_DISTANCE_TOLERANCE_M + SPEED_FACTOR_MAX * straightM;
  }

  /**
   * Returns whether the time is within the path's times, allowing for an early or late aircraft.
   */
  public boolean isAt(long nowUs) {
    return nowUs >= timesUs[0] - marginUs && nowUs <= timesUs[timesUs.length - 1] + marginUs;
  }

  /** A cheap pre-check: returns whether the path's times and latitudes could match the aircraft. */
  boolean couldBeFlownBy(AircraftSnapshot now, long nowUs) {
    double marginDegrees = LATERAL_DEVIATION_MAX_M / Ellipsoid.northPerDegree(now.latDegrees());
    return isAt(nowUs)
        && now.latDegrees() >= minLatDegrees - marginDegrees
        && now.latDegrees() <= maxLatDegrees + marginDegrees;
  }

  private @Nullable DeclaredPathSamples samplePathAhead(
      AircraftSnapshot now, long atUs, double offM, boolean maySuppress) {
    double[] here = interpolateAt(atUs);
    if (Math.abs(here[2] - now.heightFt()) > VERTICAL_DEVIATION_MAX_FT) {
      return null;
    }
    double[] eastOffsetM = new double[SAMPLE_COUNT];
    double[] northOffsetM = new double[SAMPLE_COUNT];
    double[] feet = new double[SAMPLE_COUNT];
    for (int step = 0; step < SAMPLE_COUNT; step++) {
      double[] interpolateAt = interpolateAt(atUs + step * SAMPLE_INTERVAL_US);
      double remainingShare = Math.max(0, 1 - step * SAMPLE_INTERVAL_S / HEIGHT_CORRECTION_TIME_S);
      eastOffsetM[step] = eastOffsetM(now, interpolateAt[1], here[1]);
      northOffsetM[step] =
          (interpolateAt[0] - here[0]) * Ellipsoid.northPerDegree(now.latDegrees());
      feet[step] = interpolateAt[2] + remainingShare * (now.heightFt() - here[2]);
      if (Math.hypot(eastOffsetM[step], northOffsetM[step])
          > maxTravelDistanceM(now.speedMps() * step * SAMPLE_INTERVAL_S)) {
        return null;
      }
    }
    // The last step is extrapolated for longer look-aheads, so its speed must be plausible too.
    int last = SAMPLE_COUNT - 1;
    if (Math.hypot(
            eastOffsetM[last] - eastOffsetM[last - 1], northOffsetM[last] - northOffsetM[last - 1])
        > SPEED_FACTOR_MAX * now.speedMps() * SAMPLE_INTERVAL_S) {
      return null;
    }
    double ahead = Math.hypot(eastOffsetM[2], northOffsetM[2]);
    double samplePathAhead = eastOffsetM[2] * now.eastMps() + northOffsetM[2] * now.northMps();
    int steps =
        (int) Math.min(SAMPLE_COUNT, 1 + (timesUs[timesUs.length - 1] - atUs) / SAMPLE_INTERVAL_US);
    return samplePathAhead < COS_TRACK_DEVIATION_MAX * ahead * now.speedMps()
        ? null
        : new DeclaredPathSamples(eastOffsetM, northOffsetM, feet, maySuppress, offM, steps);
  }

  /** Returns the distance north of the aircraft, in metres. */
  private static double northOffsetM(AircraftSnapshot now, double lat) {
    return (lat - now.latDegrees()) * Ellipsoid.northPerDegree(now.latDegrees());
  }

  private static double eastOffsetM(AircraftSnapshot now, double lng, double predictFrom) {
    return wrapDegrees(lng - predictFrom) * Ellipsoid.eastPerDegree(now.latDegrees());
  }

  /**
   * Returns latitude, longitude and height at the given time. After the last point, the last leg is
   * extrapolated.
   */
  private double[] interpolateAt(long timeUs) {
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
