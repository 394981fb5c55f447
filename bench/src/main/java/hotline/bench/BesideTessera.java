package hotline.bench;

import hotline.node.api.LineApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Tessera and a Hotline host in turn, on one disk, over loopback HTTP. The writers are another
 * process, and each waits for its entry's place. Nobody reads either log meanwhile.
 */
public final class BesideTessera {
  private static final int FEW = 64;
  private static final int MANY = 1_000;

  private BesideTessera() {}

  /** {@code BesideTessera [FOLDER that keeps tessera's programs [SECONDS a row]]}. */
  public static void main(String[] args) throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("hotline-tessera");
    Path programs = args.length > 0 ? Path.of(args[0]) : folder.resolve("programs");
    int seconds = args.length > 1 ? Integer.parseInt(args[1]) : 12;
    try {
      System.out.printf("disk: %,d syncs a second%n", Load.fsyncs(folder.resolve("sync")));
      System.out.printf("%-30s %8s %10s %9s %9s%n", "", "writers", "entries/s", "p50 ms", "p99 ms");
      double hammered;
      double posted;
      try (Tessera log = new Tessera(programs, folder.resolve("tessera"))) {
        row(Writers.Way.TESSERA, FEW, seconds, log.port, folder);
        posted = row(Writers.Way.TESSERA, MANY, seconds, log.port, folder);
        hammered = log.hammer(MANY, seconds / 2);
        System.out.printf("%-30s %8d %,10.0f%n", "tessera, its own hammer", MANY, hammered);
      }
      double ours = hotline(folder, seconds);
      System.out.printf(
          "Hotline in 8 chains / tessera at %d writers: %.2f with hammer, %.2f with these writers%n",
          MANY, ours / hammered, ours / posted);
      System.out.println("Tessera waits up to 1 s for 256 entries, so 64 writers do not load it.");
    } finally {
      Load.delete(folder);
    }
  }

  /** Statements a second with many writers. */
  private static double hotline(Path folder, int seconds) throws IOException {
    try (LoopbackLine line = LoopbackLine.open(folder, false)) {
      int port = line.northAddress().getPort();
      Path data = folder.resolve(LoopbackLine.NORTH);
      // Longer: the host's code is compiled meanwhile.
      double many = row(Writers.Way.BATCHED, MANY, 5 * seconds, port, data);
      row(Writers.Way.NODE, MANY, seconds, port, data);
      row(Writers.Way.NODE, FEW, seconds, port, data);
      row(Writers.Way.SINGLE, FEW, seconds, port, data);
      LineApi host = line.north().api();
      byte[] last = host.record().entryBytes(host.line().record().size() - 1).orElseThrow();
      System.out.printf("bytes: %d an entry, %d a statement%n", Writers.ENTRY_BYTES, last.length);
      return many;
    }
  }

  private static double row(Writers.Way way, int count, int seconds, int port, Path data)
      throws IOException {
    String name =
        switch (way) {
          case TESSERA -> "tessera, a request each";
          case SINGLE -> "Hotline, a request each";
          case BATCHED -> "Hotline, 8 chains in batches";
          case NODE -> "Hotline, as a node sends";
        };
    try (Writers writers = new Writers(way, count, seconds, port, data)) {
      Writers.Result got = writers.result();
      System.out.printf(
          "%-30s %8d %,10.0f %9.1f %9.1f%n",
          name, count, got.perSecond(), got.p50Ms(), got.p99Ms());
      return got.perSecond();
    }
  }
}
