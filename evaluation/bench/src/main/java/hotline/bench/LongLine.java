package hotline.bench;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.query.Past;
import hotline.api.request.MessageRequest;
import hotline.api.request.RecordRequest;
import hotline.api.view.EntryVerdict;
import hotline.api.view.MessageKind;
import hotline.api.view.SequencerState;
import hotline.api.view.Views;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Measures start-up time, historical queries and lookup of entries by id on a line with a very long
 * record, as written by {@link LineGenerator}.
 */
public final class LongLine {
  private static final int QUERY_REPETITIONS = 20;
  private static final int RECENT_ENTRY_COUNT = 1_000_000;
  private static final long TIMEOUT_NS = TimeUnit.HOURS.toNanos(1);

  private LongLine() {}

  /**
   * Runs the benchmark. Usage: {@code LongLine FOLDER [alone]}. The host starts first, and its
   * start-up is timed from the launch of this process. With {@code alone}, no follower is started
   * to confirm the host's state, so the run lasts until the host has verified its record by itself.
   */
  public static void main(String[] args) throws IOException {
    Path folder = Path.of(args[0]);
    if (!Files.exists(folder.resolve(LoopbackLine.NORTH))) {
      throw new IOException(folder + " has no line. Run LineGenerator FOLDER ENTRIES first.");
    }
    try (LoopbackLine line = LoopbackLine.reopen(folder, 1)) {
      line.startNode(LoopbackLine.NORTH);
      LineApi api = line.north().api();
      long size = api.line().record().size();
      printUptime("host started with %,d entries".formatted(size));
      if (args.length == 1) {
        line.startNode(LoopbackLine.SOUTH);
        printUptime("follower started");
      } else {
        Reply _ = api.submit(new RecordRequest.Sequencer(true));
      }
      LoopbackLine.await(
          () -> api.line().record().sequencer() == SequencerState.RUNNING, TIMEOUT_NS);
      LoopbackLine.requireDone(
          api.submit(MessageRequest.Send.toAll(MessageKind.TEXT, "again", "en")));
      printUptime("first new entry recorded");
      line.stopNode(LoopbackLine.SOUTH);
      measureQueries(api, size);
    }
  }

  private static void measureQueries(LineApi api, long size) {
    SplittableRandom random = new SplittableRandom(1);
    Function<Long, Views.Entry> randomEntryFrom =
        first -> api.record().entries(random.nextLong(first, size), 1).getFirst();
    Supplier<Views.Entry> recent =
        () -> randomEntryFrom.apply(Math.max(0, size - RECENT_ENTRY_COUNT));
    measureQuery("first historical query", 1, recent, entry -> runHistoricalQueries(api, entry));
    measureQuery(
        "query in the newest million entries",
        QUERY_REPETITIONS,
        recent,
        entry -> runHistoricalQueries(api, entry));
    measureQuery(
        "line statistics for a recent time",
        QUERY_REPETITIONS,
        recent,
        entry -> api.viewAsOf(entry.signed()).lineStatistics().statistics());
    if (size > 2 * RECENT_ENTRY_COUNT) {
      measureQuery(
          "historical query for a random time",
          5,
          () -> randomEntryFrom.apply(0L),
          entry -> runHistoricalQueries(api, entry));
    }
    measureQuery(
        "current line statistics",
        QUERY_REPETITIONS,
        recent,
        _ -> api.lineStatistics().statistics());
    measureQuery(
        "inclusion proof of a random entry",
        QUERY_REPETITIONS,
        () -> randomEntryFrom.apply(0L),
        entry -> api.record().inclusionProof(entry.id()).orElseThrow());
    System.gc();
    Runtime runtime = Runtime.getRuntime();
    System.out.printf(
        "heap in use: %,d MiB of %,d%n",
        (runtime.totalMemory() - runtime.freeMemory()) >> 20, runtime.maxMemory() >> 20);
  }

  /**
   * Runs the queries that the console needs to show the state of the line at the time when the
   * given entry was signed.
   */
  private static Object runHistoricalQueries(LineApi api, Views.Entry entry) {
    Past past = api.viewAsOf(entry.signed());
    return List.of(
        past.entries(),
        past.parties(),
        past.notices().notices(false),
        past.messages().messages(50),
        past.restorationOffers().offers());
  }

  private static void measureQuery(
      String name, int times, Supplier<Views.Entry> entries, Function<Views.Entry, Object> work) {
    double[] elapsedMs = new double[times];
    for (int i = 0; i < times; i++) {
      Views.Entry entry = entries.get();
      if (entry.verdict() != EntryVerdict.ACCEPTED) {
        throw new IllegalStateException("a generated entry was refused: " + entry);
      }
      long startNs = System.nanoTime();
      Object _ = work.apply(entry);
      elapsedMs[i] = (System.nanoTime() - startNs) / 1e6;
    }
    Arrays.sort(elapsedMs);
    System.out.printf(
        "%-36s median %,8.1f ms, maximum %,.1f ms (%d runs)%n",
        name, elapsedMs[times / 2], elapsedMs[times - 1], times);
  }

  private static void printUptime(String event) {
    System.out.printf(
        "%-36s %,8.1f s after the launch%n",
        event, ManagementFactory.getRuntimeMXBean().getUptime() / 1e3);
  }
}
