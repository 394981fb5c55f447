package hotline.bench;

import hotline.airspace.Cells;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.line.Entry;
import hotline.line.base.EntityId;
import hotline.line.body.NoticeBody;
import hotline.record.merkle.Merkle;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.Blackhole;

/**
 * Measures how fast entries are parsed and applied to the state of a line. Each entry is a new
 * version of a half-hour notice with one small extent. Signatures are marked as already verified,
 * as they are at the host. The JMH parameter {@code live} sets the number of current notices on the
 * line; for a million, use {@code -p liveNoticeCount=1000000}.
 */
@State(Scope.Benchmark)
public class FoldBenchmark {
  private static final int BATCH_SIZE = 1_000;
  private static final long MINUTE_US = 60_000_000;
  private static final int AREA_COUNT = 5_000;

  /** The number of current notices on the line. */
  @Param("10000")
  private int live;

  private final SplittableRandom random = new SplittableRandom(1);
  private final List<Cells> areas = new ArrayList<>();
  private final List<Entry> batch = new ArrayList<>();
  private @Nullable InMemoryLine line;
  private long declaredCount;

  /** Creates the line and declares its initial notices. */
  @Setup(Level.Trial)
  public void createLine() {
    areas.addAll(RandomLocations.randomAreas(random, AREA_COUNT));
    line = new InMemoryLine(List.of("north", "south"));
    while (declaredCount < live) {
      line().applyAccepted(nextNoticeEntry());
    }
  }

  /** Prepares a batch of entries, each the next version of a notice. */
  @Setup(Level.Invocation)
  public void prepareBatch() {
    batch.clear();
    for (int i = 0; i < BATCH_SIZE; i++) {
      batch.add(nextNoticeEntry());
    }
  }

  /**
   * Applies the prepared batch of entries to the line's state. JMH counts each entry as one
   * operation.
   */
  @Benchmark
  @OperationsPerInvocation(BATCH_SIZE)
  public void apply(Blackhole sink) {
    for (Entry entry : batch) {
      sink.consume(line().applyAccepted(entry).bytes());
    }
  }

  private InMemoryLine line() {
    if (line == null) {
      throw new IllegalStateException("the line has not been founded");
    }
    return line;
  }

  private Entry nextNoticeEntry() {
    long number = declaredCount % live;
    long floor = random.nextLong(0, 40) * 1_000;
    // Spread the start times, so that the number of concurrent notices is roughly constant.
    long startUs = InMemoryLine.START_US + random.nextLong(30 + live / 100) * MINUTE_US;
    Extent extent =
        new Extent(
            areas.get(random.nextInt(AREA_COUNT)),
            new HeightBand(Datum.STANDARD_PRESSURE, floor, floor + 1_000),
            new TimeInterval(startUs, startUs + 30 * MINUTE_US));
    NoticeBody.Declare notice =
        new NoticeBody.Declare(
            new EntityId(ByteBuffer.allocate(EntityId.LENGTH_BYTES).putLong(number).array()),
            1 + declaredCount / live,
            "transit",
            List.of(extent),
            Merkle.EMPTY_ROOT,
            32,
            Optional.empty());
    declaredCount++;
    return line().nextEntry(number % 2 == 0 ? "north" : "south", notice);
  }
}
