package hotline.bench;

import com.sun.management.OperatingSystemMXBean;
import hotline.node.peer.PeerEndpoints;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures how fast a follower that was offline catches up with the host's record over loopback.
 * The follower fetches, verifies, applies and stores every entry. Host and follower share this
 * process, so the rate per CPU second includes the host's work of serving the entries.
 */
public final class CatchUp {
  private static final int WRITER_COUNT = 64;

  private CatchUp() {}

  /**
   * Runs the benchmark. Usage: {@code CatchUp [ENTRIES [tls]]}, where ENTRIES is the number of
   * entries that the follower has missed, and {@code tls} enables TLS.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    int entries = args.length == 0 ? 200_000 : Integer.parseInt(args[0]);
    boolean tls = args.length > 1 && args[1].equals("tls");
    Path folder = Files.createTempDirectory("hotline-catch-up");
    try (LoopbackLine line = LoopbackLine.open(folder.resolve("line"), 1, tls)) {
      long initialSize = line.node(LoopbackLine.SOUTH).api().line().record().size();
      line.stopNode(LoopbackLine.SOUTH);
      submitStatements(line, entries);
      long targetSize = line.north().api().line().record().size();
      var os = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
      long cpuNs = os.getProcessCpuTime();
      long startNs = System.nanoTime();
      line.startNode(LoopbackLine.SOUTH);
      var south = line.node(LoopbackLine.SOUTH).api();
      while (south.line().record().size() < targetSize) {
        LockSupport.parkNanos(5_000_000);
      }
      double elapsedS = (System.nanoTime() - startNs) / 1e9;
      double cpuS = (os.getProcessCpuTime() - cpuNs) / 1e9;
      System.out.printf(
          "caught up on %,d entries in %.1f s: %,.0f per second, %,.0f per CPU second%n",
          targetSize - initialSize,
          elapsedS,
          (targetSize - initialSize) / elapsedS,
          (targetSize - initialSize) / cpuS);
    } finally {
      Load.deleteRecursively(folder);
    }
  }

  private static void submitStatements(LoopbackLine line, int entries)
      throws IOException, InterruptedException {
    PeerEndpoints peers = line.north().peers();
    Thread[] writers = new Thread[WRITER_COUNT];
    for (int i = 0; i < writers.length; i++) {
      List<byte[]> chain =
          Load.newSignedChain(
              line.id(), line.northKeys().node(), Math.max(1, entries / WRITER_COUNT));
      writers[i] =
          Thread.ofVirtual()
              .start(() ->
                  chain.forEach(each ->
                      requireHttpOk(peers.post(PeerEndpoints.Call.STATEMENTS, each).status())));
    }
    for (Thread each : writers) {
      each.join();
    }
  }

  private static void requireHttpOk(int status) {
    if (status != 200) {
      throw new IllegalStateException(
          "the host did not record the statement: HTTP status " + status);
    }
  }
}
