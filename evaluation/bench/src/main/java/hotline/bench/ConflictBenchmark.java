package hotline.bench;

import hotline.airspace.Minima;
import hotline.traffic.search.ConflictSearch;
import hotline.traffic.search.Movers;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Measures one all-pairs search for losses of separation (5 NM and 1,000 ft) within 300 s, on one
 * core.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
public class ConflictBenchmark {
  @Param({"10000", "100000"})
  private int tracks;

  private final ConflictSearch search = new ConflictSearch(new Minima(9_260_000, 1_000), 300);
  private Movers aircraft = new Movers(1);

  /** Generates the randomly placed aircraft. */
  @Setup
  public void generateAircraft() {
    aircraft = RandomAircraft.toMovers(RandomAircraft.generateScene(tracks));
  }

  /** Searches all pairs of aircraft once for predicted losses of separation. */
  @Benchmark
  public List<ConflictSearch.Found> update() {
    return search.search(aircraft);
  }
}
