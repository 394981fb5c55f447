package hotline.bench;

import hotline.api.query.LineApi;
import hotline.node.peer.PeerEndpoints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Measures the latency from submitting a statement at the host until it is recorded, until every
 * follower has applied it, and until it is confirmed. Statements are submitted one at a time, with
 * 1, 2 and 4 followers in this process, over loopback HTTP.
 */
public final class Following {
  private static final int[] FOLLOWER_COUNTS = {1, 2, 4};
  private static final int WARM_UP_STATEMENTS = 200;

  private Following() {}

  /**
   * Runs the benchmark. Usage: {@code Following [STATEMENTS]}, where STATEMENTS is the number of
   * statements to measure with each number of followers.
   */
  public static void main(String[] args) throws IOException {
    int count = args.length == 0 ? 1_000 : Integer.parseInt(args[0]);
    Path folder = Files.createTempDirectory("hotline-following");
    try {
      System.out.printf("%-34s %9s %9s%n", "one statement at a time", "p50 ms", "p99 ms");
      for (int followers : FOLLOWER_COUNTS) {
        try (LoopbackLine line =
            LoopbackLine.open(folder.resolve("line" + followers), followers, false)) {
          measureAndPrintLatencies(line, followers, count);
        }
      }
    } finally {
      Load.deleteRecursively(folder);
    }
  }

  private static void measureAndPrintLatencies(LoopbackLine line, int followers, int count)
      throws IOException {
    long[][] samples = new long[3][count];
    List<byte[]> statements =
        Load.newSignedChain(line.id(), line.northKeys().node(), count + WARM_UP_STATEMENTS);
    for (int i = 0; i < statements.size(); i++) {
      long[] elapsedNs = measureLatenciesNs(line, statements.get(i));
      if (i >= WARM_UP_STATEMENTS) {
        for (int step = 0; step < samples.length; step++) {
          samples[step][i - WARM_UP_STATEMENTS] = elapsedNs[step];
        }
      }
    }
    String[] steps = {"recorded", "applied at every follower", "receipt at the host"};
    for (int step = 0; step < steps.length; step++) {
      Percentiles times = new Percentiles(samples[step]);
      System.out.printf(
          "%d followers: %-21s %9.2f %9.2f%n",
          followers, steps[step], times.p50Ms(), times.p99Ms());
    }
  }

  private static long[] measureLatenciesNs(LoopbackLine line, byte[] statement) throws IOException {
    LineApi north = line.north().api();
    List<LineApi> others =
        line.otherParties(LoopbackLine.NORTH).stream().map(each -> line.node(each).api()).toList();
    long before = north.line().record().size();
    long startNs = System.nanoTime();
    Load.requireRecorded(
        line.north().peers().post(PeerEndpoints.Call.STATEMENTS, statement).status());
    long recordedNs = System.nanoTime() - startNs;
    for (LineApi other : others) {
      LoopbackLine.await(() -> other.record().entryBytes(before).isPresent());
    }
    long appliedNs = System.nanoTime() - startNs;
    LoopbackLine.await(() -> north.line().record().confirmedSize() > before);
    return new long[] {recordedNs, appliedNs, System.nanoTime() - startNs};
  }
}
