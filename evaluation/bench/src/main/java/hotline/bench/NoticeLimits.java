package hotline.bench;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.line.Outcome;
import hotline.line.base.EntityId;
import hotline.line.body.NoticeBody;
import hotline.record.merkle.Merkle;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the worst-case load that notices can put on a node. It reports the heap used when ten
 * parties declare as many notices as the rules allow, and the time to apply one notice that
 * overlaps 100,000 others.
 */
public final class NoticeLimits {
  private static final long MINUTE_US = 60_000_000;
  private static final int SAMPLE_COUNT = 200;
  private static final int OVERLAPPING_NOTICE_COUNT = 100_000;
  private static final List<String> PARTIES =
      IntStream.range(0, 10).mapToObj(i -> "party-" + i).toList();

  private final SplittableRandom random = new SplittableRandom(1);
  private final List<Cells> smallAreas = RandomLocations.randomAreas(random, 2_000);
  private final List<Cells> wideAreas =
      Stream.generate(() -> new Circle(RandomLocations.randomPosition(random), 150_000_000))
          .limit(100)
          .map(circle -> Cells.covering(circle, 10, 32))
          .toList();
  private int declaredCount;

  private NoticeLimits() {}

  /**
   * Runs the selected measurements. Usage: {@code NoticeLimits [ordinary] [largest] [many]}. Run it
   * with the heap size of a production node.
   */
  public static void main(String[] args) {
    List<String> selected =
        args.length == 0 ? List.of("ordinary", "largest", "many") : List.of(args);
    if (selected.contains("ordinary")) {
      new NoticeLimits()
          .measureHeapAtNoticeLimit("ordinary notices (one extent of up to 8 cells)", false);
    }
    if (selected.contains("largest")) {
      new NoticeLimits()
          .measureHeapAtNoticeLimit("the largest notices (8 extents of up to 32 cells)", true);
    }
    if (selected.contains("many")) {
      new NoticeLimits().measureHeavilyOverlappingNotice();
    }
  }

  private void measureHeapAtNoticeLimit(String label, boolean largest) {
    long before = usedHeapBytes();
    InMemoryLine line = new InMemoryLine(PARTIES);
    long count = 0;
    for (String party : PARTIES) {
      Outcome outcome = line.applyAccepted(line.nextEntry(party, newNotice(largest)));
      while (outcome.code().equals(Outcome.OK)) {
        count++;
        outcome = line.apply(line.nextEntry(party, newNotice(largest)));
      }
      if (!outcome.code().equals("too-many-notices")) {
        throw new IllegalStateException(outcome.code() + ": " + outcome.sentence());
      }
    }
    long bytes = usedHeapBytes() - before;
    System.out.printf(
        "ten parties at their notice limit, with %s: %,d notices, %,d MiB of heap, %,d bytes per"
            + " notice%n",
        label, count, bytes >> 20, bytes / count);
    if (line.entryCount() == 0) {
      throw new IllegalStateException(
          "the line must stay reachable until the heap has been measured");
    }
  }

  /**
   * Measures the time to apply a notice of North that overlaps 100,000 notices of the other
   * parties.
   */
  private void measureHeavilyOverlappingNotice() {
    InMemoryLine line = new InMemoryLine(List.of("east", "north", "south", "west"));
    long staleBasis = line.entryCount();
    Extent sharedExtent = halfHourExtent(smallAreas.getFirst(), 0);
    for (int i = 0; i < OVERLAPPING_NOTICE_COUNT; i++) {
      line.applyAccepted(
          line.nextEntry(
              List.of("east", "south", "west").get(i % 3), newNotice(List.of(sharedExtent))));
    }
    printApplyTimes(
        OVERLAPPING_NOTICE_COUNT, "stale", measureApplyTimesNs(line, sharedExtent, staleBasis));
    printApplyTimes(OVERLAPPING_NOTICE_COUNT, "ok", measureApplyTimesNs(line, sharedExtent, -1));
  }

  private long[] measureApplyTimesNs(InMemoryLine line, Extent sharedExtent, long basis) {
    long[] elapsedNs = new long[SAMPLE_COUNT];
    for (int i = 0; i < SAMPLE_COUNT; i++) {
      NoticeBody body = newNotice(List.of(sharedExtent));
      var entry = line.nextEntry("north", body, basis < 0 ? line.entryCount() : basis);
      long startNs = System.nanoTime();
      String code = line.apply(entry).code();
      elapsedNs[i] = System.nanoTime() - startNs;
      if (!code.equals(basis < 0 ? Outcome.OK : "stale")) {
        throw new IllegalStateException(code);
      }
    }
    Arrays.sort(elapsedNs);
    return elapsedNs;
  }

  private static void printApplyTimes(int otherCount, String code, long[] elapsedNs) {
    System.out.printf(
        "applying one notice that overlaps %,d others (outcome %s): median %.2f ms, maximum of %d"
            + " runs %.2f ms%n",
        otherCount,
        code,
        elapsedNs[SAMPLE_COUNT / 2] / 1e6,
        SAMPLE_COUNT,
        elapsedNs[SAMPLE_COUNT - 1] / 1e6);
  }

  private NoticeBody.Declare newNotice(boolean largest) {
    List<Extent> extents = new ArrayList<>();
    if (largest) {
      for (int i = 0; i < 8; i++) {
        extents.add(halfHourExtent(wideAreas.get(random.nextInt(wideAreas.size())), i));
      }
    } else {
      extents.add(
          halfHourExtent(smallAreas.get(random.nextInt(smallAreas.size())), random.nextInt(600)));
    }
    return newNotice(extents);
  }

  private static Extent halfHourExtent(Cells cells, int minute) {
    long startUs = InMemoryLine.START_US / MINUTE_US * MINUTE_US + minute * MINUTE_US;
    return new Extent(
        cells,
        new HeightBand(Datum.STANDARD_PRESSURE, 10_000, 11_000),
        new TimeInterval(startUs, startUs + 30 * MINUTE_US));
  }

  private NoticeBody.Declare newNotice(List<Extent> extents) {
    return new NoticeBody.Declare(
        new EntityId(
            ByteBuffer.allocate(EntityId.LENGTH_BYTES)
                .putLong(random.nextLong())
                .putInt(declaredCount++)
                .array()),
        1,
        "transit",
        extents,
        Merkle.EMPTY_ROOT,
        4,
        Optional.empty());
  }

  private static long usedHeapBytes() {
    for (int i = 0; i < 3; i++) {
      System.gc();
    }
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }
}
