package hotline.bench;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Position;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Generates random locations over Europe for the notices of benchmarks. */
final class RandomLocations {
  private static final long AREA_RADIUS_MM = 5_000_000;
  private static final int CELL_LEVEL = 10;
  private static final int CELLS_PER_AREA_MAX = 8;

  private RandomLocations() {}

  /** Returns a random position between 40° and 54° north and between 0° and 20° east. */
  static Position randomPosition(SplittableRandom random) {
    return new Position(
        random.nextLong(40_000_000_000L, 54_000_000_000L), random.nextLong(0L, 20_000_000_000L));
  }

  /**
   * Returns {@code count} random areas, each as the grid cells that cover a circle with a radius of
   * 5 km.
   */
  static List<Cells> randomAreas(SplittableRandom random, int count) {
    return Stream.generate(() -> new Circle(randomPosition(random), AREA_RADIUS_MM))
        .limit(count)
        .map(circle -> Cells.covering(circle, CELL_LEVEL, CELLS_PER_AREA_MAX))
        .toList();
  }
}
