package hotline.bench;

import hotline.line.body.ChainBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.node.peer.PeerEndpoints;
import hotline.record.cbor.CborMap;
import hotline.record.signature.EngineReport;
import hotline.record.signature.Engines;
import hotline.record.signature.Signer;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Measures how many statements per second the host accepts at its peer endpoint. Each statement is
 * parsed, verified, ordered, synced to disk, applied to the state, and answered with a signed
 * promise. Statements are signed in advance. It uses only the loopback interface.
 */
public final class Load {
  private static final int WARM_UP_STATEMENTS = 20_000;
  private static final int FSYNC_SAMPLES = 500;
  private static final int PUBLICATION_SAMPLES = 200;

  private Load() {}

  /**
   * Runs the benchmark. Usage: {@code Load [STATEMENTS]}, where STATEMENTS is the number of
   * statements to submit in each throughput measurement. Measurements over HTTP or with a single
   * writer submit fewer.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    int count = args.length == 0 ? 60_000 : Integer.parseInt(args[0]);
    Path folder = Files.createTempDirectory("hotline-load");
    try {
      System.out.printf(
          "Java %s, %d processors, signatures checked by %s%n",
          Runtime.version(), Runtime.getRuntime().availableProcessors(), signatureEngineName());
      System.out.printf(
          "fsync of 4 KiB: %,d per second%n", measureFsyncsPerSecond(folder.resolve("fsync")));
      System.out.printf(
          "%-28s %8s %12s %9s %9s%n", "transport", "writers", "statements/s", "p50 ms", "p99 ms");
      try (LoopbackLine line = LoopbackLine.open(folder.resolve("alone"), false)) {
        Load.measureAndPrintThroughput(
            "in process", line, count, new int[] {1, 8, 64}, inProcessSubmitter(line));
        try (HttpClient client = HttpClient.newHttpClient()) {
          Load.measureAndPrintThroughput(
              "HTTP", line, count / 2, new int[] {1, 8, 64}, httpSubmitter(client, line));
        }
        measurePublication(line);
      }
      try (LoopbackLine line = LoopbackLine.open(folder.resolve("followed"), true)) {
        Load.measureAndPrintThroughput(
            "in process, one follower", line, count, new int[] {64}, inProcessSubmitter(line));
      }
    } finally {
      deleteRecursively(folder);
    }
  }

  /** Submits a statement to the host, and throws if it is not recorded. */
  private interface StatementSubmitter {
    void submit(byte[] statement) throws IOException, InterruptedException;
  }

  private static StatementSubmitter inProcessSubmitter(LoopbackLine line) {
    PeerEndpoints peers = line.north().peers();
    return bytes -> requireRecorded(peers.post(PeerEndpoints.Call.STATEMENTS, bytes).status());
  }

  private static StatementSubmitter httpSubmitter(HttpClient client, LoopbackLine line) {
    URI address = line.northAddress().resolve("/peer/v1/statements");
    return bytes ->
        requireRecorded(
            client
                .send(
                    HttpRequest.newBuilder(address)
                        .version(HttpClient.Version.HTTP_1_1)
                        .header("Content-Type", "application/cose")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(bytes))
                        .build(),
                    HttpResponse.BodyHandlers.ofByteArray())
                .statusCode());
  }

  static void requireRecorded(int status) throws IOException {
    if (status != 200) {
      throw new IOException("the host did not record the statement: HTTP status " + status);
    }
  }

  private static void measureAndPrintThroughput(
      String transportName,
      LoopbackLine line,
      int count,
      int[] writers,
      StatementSubmitter submitter)
      throws IOException, InterruptedException {
    measureThroughputAndLatency(line, WARM_UP_STATEMENTS, 64, submitter);
    for (int each : writers) {
      int total = each == 1 ? Math.max(1_000, count / 20) : count;
      long[] result = measureThroughputAndLatency(line, total, each, submitter);
      System.out.printf(
          "%-28s %8d %,12d %9.2f %9.2f%n",
          transportName, each, result[0], result[1] / 1e6, result[2] / 1e6);
    }
  }

  /**
   * Submits statements from concurrent writers, and returns three values: the statements per
   * second, the median latency and the 99th percentile of the latency. Latencies are in
   * nanoseconds.
   */
  private static long[] measureThroughputAndLatency(
      LoopbackLine line, int total, int writers, StatementSubmitter submitter)
      throws IOException, InterruptedException {
    Signer signer = line.northKeys().node();
    List<List<byte[]>> chains = new ArrayList<>();
    for (int i = 0; i < writers; i++) {
      chains.add(newSignedChain(line.id(), signer, total / writers));
    }
    long[][] times = new long[writers][];
    CountDownLatch ready = new CountDownLatch(writers);
    CountDownLatch startSignal = new CountDownLatch(1);
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < writers; i++) {
      int writer = i;
      threads.add(
          Thread.ofVirtual()
              .start(() ->
                  times[writer] =
                      submitAndTimeEach(chains.get(writer), submitter, ready, startSignal)));
    }
    ready.await();
    long startNs = System.nanoTime();
    startSignal.countDown();
    for (Thread each : threads) {
      each.join();
    }
    long elapsedNs = System.nanoTime() - startNs;
    long[] latenciesNs = Arrays.stream(times).flatMapToLong(Arrays::stream).sorted().toArray();
    return new long[] {
      latenciesNs.length * 1_000_000_000L / elapsedNs,
      latenciesNs[latenciesNs.length / 2],
      latenciesNs[latenciesNs.length * 99 / 100]
    };
  }

  private static long[] submitAndTimeEach(
      List<byte[]> statements,
      StatementSubmitter submitter,
      CountDownLatch ready,
      CountDownLatch startSignal) {
    long[] elapsedNs = new long[statements.size()];
    ready.countDown();
    try {
      startSignal.await();
      for (int i = 0; i < elapsedNs.length; i++) {
        long startNs = System.nanoTime();
        submitter.submit(statements.get(i));
        elapsedNs[i] = System.nanoTime() - startNs;
      }
      return elapsedNs;
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Returns a new chain of signed statements, which consists of a BEGIN statement followed by
   * routine TEXT messages.
   */
  static List<byte[]> newSignedChain(LineId line, Signer signer, int length) {
    return newSignedChain(line, signer, MessageBody.Message.withoutContent(Kind.TEXT).content())
        .limit(length)
        .toList();
  }

  /**
   * Returns a new chain of statements as an infinite stream. Each statement is signed when it is
   * consumed.
   */
  static Stream<byte[]> newSignedChain(LineId line, Signer signer, CborMap text) {
    byte[] name = new byte[Incarnation.BYTES];
    new SecureRandom().nextBytes(name);
    Chain chain = new Chain("north", "a", Incarnation.of(name), Lane.ROUTINE);
    CborMap begin = new ChainBody.Begin(List.of(), Optional.empty()).content();
    return Stream.iterate(
            Statements.sign(
                signer, statementHeader(line, chain, 0, null, Kind.BEGIN.code()), begin),
            last ->
                Statements.sign(
                    signer,
                    statementHeader(
                        line, chain, last.header().sequence() + 1, last.id(), Kind.TEXT.code()),
                    text))
        .map(Statement::bytes);
  }

  private static Header statementHeader(
      LineId line, Chain chain, long sequence, @Nullable StatementId previous, int kind) {
    long nowUs = System.currentTimeMillis() * 1_000;
    return new Header(line, chain, sequence, previous, null, null, Mode.LIVE, kind, nowUs);
  }

  /** Measures the time from submitting a statement until a published checkpoint includes it. */
  private static void measurePublication(LoopbackLine line) throws IOException {
    List<byte[]> statements =
        newSignedChain(line.id(), line.northKeys().node(), PUBLICATION_SAMPLES);
    PeerEndpoints peers = line.north().peers();
    long[] elapsedNs = new long[statements.size()];
    for (int i = 0; i < elapsedNs.length; i++) {
      long before = publishedSize(peers);
      long startNs = System.nanoTime();
      requireRecorded(peers.post(PeerEndpoints.Call.STATEMENTS, statements.get(i)).status());
      LoopbackLine.await(() -> publishedSize(peers) > before);
      elapsedNs[i] = System.nanoTime() - startNs;
    }
    Arrays.sort(elapsedNs);
    System.out.printf(
        "time from submission to published checkpoint: p50 %.1f ms, p99 %.1f ms (%d statements, one"
            + " at a time)%n",
        elapsedNs[elapsedNs.length / 2] / 1e6,
        elapsedNs[elapsedNs.length * 99 / 100] / 1e6,
        elapsedNs.length);
  }

  private static long publishedSize(PeerEndpoints peers) {
    String note =
        new String(
            peers.serveFile(PeerEndpoints.Log.RECORD, "checkpoint").body(),
            java.nio.charset.StandardCharsets.UTF_8);
    return Long.parseLong(note.lines().skip(1).findFirst().orElseThrow());
  }

  static long measureFsyncsPerSecond(Path file) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      ByteBuffer page = ByteBuffer.allocate(4096);
      long startNs = System.nanoTime();
      for (int i = 0; i < FSYNC_SAMPLES; i++) {
        channel.write(page.clear());
        channel.force(false);
      }
      return FSYNC_SAMPLES * 1_000_000_000L / (System.nanoTime() - startNs);
    }
  }

  static String signatureEngineName() {
    return Engines.report().stream()
        .filter(each -> each.standing() == EngineReport.Standing.USED)
        .map(EngineReport::engine)
        .findFirst()
        .orElse("nothing");
  }

  static void deleteRecursively(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
