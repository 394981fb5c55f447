package hotline.traffic.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Synthesises declarations for recorded flights. Each is assumed to have declared the path that it
 * flew, shifted in time by up to {@link #TIME_SHIFT_MAX_S} seconds, the time buffer of the default
 * terms. The shifts are random, with a fixed seed.
 *
 * <p>These declarations are more accurate than those of flights that change their plans, and less
 * accurate than the notices of the demo, which match the flown track exactly.
 */
final class SyntheticDeclarations {
  static final int TIME_SHIFT_MAX_S = 30;
  private static final long RANDOM_SEED = 7;
  private static final long SECOND_US = 1_000_000;

  private SyntheticDeclarations() {}

  /**
   * Returns a path for each flight, in order, or null for a flight with fewer than two known
   * heights.
   */
  static List<@Nullable DeclaredWay> synthesisePaths(List<Flight> flights) {
    Random random = new Random(RANDOM_SEED);
    List<@Nullable DeclaredWay> paths = new ArrayList<>();
    for (Flight flight : flights) {
      long offUs = random.nextLong(-TIME_SHIFT_MAX_S, TIME_SHIFT_MAX_S + 1) * SECOND_US;
      List<DeclaredWay.Point> points = new ArrayList<>();
      for (int row = 0; row < flight.size() && points.size() < DeclaredWay.POINTS_MAX; row++) {
        double feet = flight.observationAt(row).heightFt();
        if (!Double.isNaN(feet)) {
          points.add(
              new DeclaredWay.Point(
                  flight.timeUs(row) + offUs,
                  CandidatePairFinder.toPlace(
                      flight.observationAt(row).latDegrees(),
                      flight.observationAt(row).lngDegrees()),
                  (int) Math.round(feet)));
        }
      }
      paths.add(points.size() < 2 ? null : new DeclaredWay(points, true));
    }
    return paths;
  }
}
