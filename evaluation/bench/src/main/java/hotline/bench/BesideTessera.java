package hotline.bench;

import hotline.api.query.LineApi;
import hotline.node.web.routes.PeerCallLimiter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Compares the write throughput of a Hotline host with that of Tessera, a transparency log server,
 * on one disk and over loopback HTTP. The writers run in another process, and each waits for the
 * index of its entry. Neither log is read during the test. The output also shows the CPU time that
 * the server and the writers use per entry. The main row uses mutual TLS, with the limit on one
 * party's statements raised.
 */
public final class BesideTessera {
  private static final int LOW_WRITER_COUNT = 64;
  private static final int HIGH_WRITER_COUNT = 1_000;

  private BesideTessera() {}

  /**
   * Runs the comparison. Usage: {@code BesideTessera [FOLDER [SECONDS [ROWS]]]}. FOLDER caches
   * Tessera's executables, and SECONDS is the duration of each measurement. ROWS selects the
   * measurements: {@code all}; {@code goal} for Tessera with its own load generator and one Hotline
   * node; or {@code node} for one Hotline node only, which is useful for profiling.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    String rows = args.length > 2 ? args[2] : "all";
    if (!rows.matches("all|goal|node")) {
      throw new IllegalArgumentException("ROWS must be all, goal or node, not " + rows);
    }
    System.setProperty(PeerCallLimiter.STATEMENT_RATE_PROPERTY, "100000");
    boolean allRows = rows.equals("all");
    int seconds = args.length > 1 ? Integer.parseInt(args[1]) : 12;
    Path folder = Files.createTempDirectory("hotline-tessera");
    Path programs = args.length > 0 ? Path.of(args[0]) : folder.resolve("programs");
    try {
      System.out.printf(
          "disk: %,d syncs per second%n", Load.measureFsyncsPerSecond(folder.resolve("sync")));
      System.out.printf(
          "%-30s %8s %10s %9s %9s %10s %10s%n",
          "", "writers", "entries/s", "p50 ms", "p99 ms", "server us", "writers us");
      if (rows.equals("node")) {
        double _ = measureHotlineRate(folder, seconds, false);
        return;
      }
      double tesseraRate = measureTesseraRate(programs, folder, seconds, allRows);
      System.out.printf(
          "Hotline (one node) relative to Tessera (its own load generator), %d writers: %.2f%n",
          HIGH_WRITER_COUNT, measureHotlineRate(folder, seconds, allRows) / tesseraRate);
    } finally {
      Load.deleteRecursively(folder);
    }
  }

  /** Returns the entries per second that Tessera reaches with its own load generator. */
  private static double measureTesseraRate(Path programs, Path folder, int seconds, boolean allRows)
      throws IOException, InterruptedException {
    try (TesseraServer log = new TesseraServer(programs, folder.resolve("tessera"))) {
      if (allRows) {
        // Tessera waits up to 1 s to fill a batch of 256 entries, so 64 writers are too few to
        // saturate it.
        measureAndPrintRate(
            Writers.SubmitMode.TESSERA, LOW_WRITER_COUNT, seconds, log.port, folder, log.process());
      }
      measureAndPrintRate(
          Writers.SubmitMode.TESSERA, HIGH_WRITER_COUNT, seconds, log.port, folder, log.process());
      double tesseraRate = log.measureRateWithHammer(HIGH_WRITER_COUNT, seconds / 2);
      System.out.printf(
          "%-30s %8d %,10.0f%n", "Tessera, own load generator", HIGH_WRITER_COUNT, tesseraRate);
      return tesseraRate;
    }
  }

  /**
   * Returns the number of statements per second that a Hotline host records when one node submits
   * them for 1,000 concurrent writers.
   */
  private static double measureHotlineRate(Path folder, int seconds, boolean allRows)
      throws IOException {
    if (allRows) {
      measureWithoutTls(folder.resolve("clear"), seconds);
    }
    try (LoopbackLine line = LoopbackLine.open(folder, 1, true)) {
      line.stopNode(LoopbackLine.SOUTH);
      // This measurement runs five times as long, because it includes JIT compilation of the host's
      // code.
      double rate =
          measureAndPrintRate(
              Writers.SubmitMode.NODE_WITH_TLS,
              HIGH_WRITER_COUNT,
              5 * seconds,
              line.northAddress().getPort(),
              folder.resolve(LoopbackLine.NORTH),
              ProcessHandle.current());
      LineApi host = line.north().api();
      byte[] last = host.record().entryBytes(host.line().record().size() - 1).orElseThrow();
      System.out.printf(
          "size: %d bytes per Tessera entry, %d per Hotline statement%n",
          Writers.ENTRY_BYTES, last.length);
      return rate;
    }
  }

  private static void measureWithoutTls(Path folder, int seconds) throws IOException {
    try (LoopbackLine line = LoopbackLine.open(folder, false)) {
      int port = line.northAddress().getPort();
      Path data = folder.resolve(LoopbackLine.NORTH);
      ProcessHandle self = ProcessHandle.current();
      measureAndPrintRate(
          Writers.SubmitMode.NODE, HIGH_WRITER_COUNT, 5 * seconds, port, data, self);
      measureAndPrintRate(Writers.SubmitMode.NODE, LOW_WRITER_COUNT, seconds, port, data, self);
      measureAndPrintRate(Writers.SubmitMode.BATCHED, HIGH_WRITER_COUNT, seconds, port, data, self);
      measureAndPrintRate(Writers.SubmitMode.SINGLE, LOW_WRITER_COUNT, seconds, port, data, self);
    }
  }

  private static double measureAndPrintRate(
      Writers.SubmitMode submitMode,
      int count,
      int seconds,
      int port,
      Path data,
      ProcessHandle server)
      throws IOException {
    String name =
        switch (submitMode) {
          case TESSERA -> "Tessera, one entry per request";
          case SINGLE -> "Hotline, one entry per request";
          case BATCHED -> "Hotline, 8 chains in batches";
          case NODE -> "Hotline, one node";
          case NODE_WITH_TLS -> "Hotline, one node, TLS";
        };
    try (Writers writers = new Writers(submitMode, count, seconds, port, data, server)) {
      Writers.Result result = writers.awaitResult();
      System.out.printf(
          "%-30s %8d %,10.0f %9.1f %9.1f %10.0f %10.0f%n",
          name,
          count,
          result.entriesPerSecond(),
          result.p50Ms(),
          result.p99Ms(),
          result.serverCpuUsPerEntry(),
          result.writerCpuUsPerEntry());
      return result.entriesPerSecond();
    }
  }
}
