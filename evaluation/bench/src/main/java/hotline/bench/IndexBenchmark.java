package hotline.bench;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.VolumeIndex;
import java.util.List;
import java.util.SplittableRandom;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Measures overlap queries on a spatial index of one-hour notices in an area of 1,500 × 1,500 km.
 * The notices are spread over time so that about 1,000 are current at any moment, and each query
 * matches a few of them.
 */
@State(Scope.Benchmark)
public class IndexBenchmark {
  private static final long HOUR_US = 3_600_000_000L;
  private static final int CONCURRENT_NOTICES = 1_000;
  private static final int QUERY_COUNT = 1 << 12;

  @Param({"1000", "100000", "1000000"})
  private int notices;

  private final VolumeIndex<Integer> index = new VolumeIndex<>();
  private final Extent[] queries = new Extent[QUERY_COUNT];
  private int queryIndex;

  /** Fills the index and generates the queries. */
  @Setup(Level.Trial)
  public void fillIndex() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < notices; i++) {
      index.put(i, randomExtent(random));
    }
    for (int i = 0; i < QUERY_COUNT; i++) {
      queries[i] = randomExtent(random);
    }
  }

  /** Queries the index for the notices that overlap one random extent. */
  @Benchmark
  public List<Integer> query() {
    queryIndex = (queryIndex + 1) % QUERY_COUNT;
    return index.overlapping(queries[queryIndex], 3_000);
  }

  private Extent randomExtent(SplittableRandom random) {
    Position centre =
        new Position(
            random.nextLong(40_000_000_000L, 54_000_000_000L),
            random.nextLong(0L, 20_000_000_000L));
    Cells cells =
        Cells.covering(new Circle(centre, random.nextLong(5_000_000, 20_000_000)), 10, 16);
    long floor = random.nextLong(0, 40) * 1_000;
    long span = Math.max(1L, notices / CONCURRENT_NOTICES) * HOUR_US;
    long start = random.nextLong(span);
    return new Extent(
        cells,
        new HeightBand(Datum.STANDARD_PRESSURE, floor, floor + 2_000),
        new TimeInterval(start, start + HOUR_US));
  }
}
