package hotline.bench;

import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborValue;
import hotline.record.signature.Signer;
import hotline.record.statement.LineId;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Generates write load on a log server from a separate process. Each of several concurrent writers
 * repeatedly writes an entry and waits until it is recorded.
 */
final class Writers implements AutoCloseable {
  static final int ENTRY_BYTES = 300;

  /** The number of statements in one batch request, so that 1,000 writers fill eight batches. */
  private static final int BATCH_SIZE = 125;

  private final Process process;

  /** Writes one entry and waits until it is recorded. */
  interface Writer {
    void write() throws IOException;
  }

  /** The server that receives the entries, and how they are submitted. */
  enum SubmitMode {
    /** Each writer has its own connection to Tessera, and sends one request per entry. */
    TESSERA,
    /**
     * Each writer has its own chain and its own connection to the host, and sends one request per
     * statement.
     */
    SINGLE,
    /**
     * Groups of {@link #BATCH_SIZE} writers share one chain and one connection to the host, and
     * send their statements in one request.
     */
    BATCHED,
    /** All writers share one chain and one outbox, and submit to the host as a node does. */
    NODE,
    /** The same as {@link #NODE}, over mutual TLS. */
    NODE_WITH_TLS
  }

  /**
   * Starts {@code count} writers, which run for the given number of seconds. Only the last third of
   * that time is measured.
   *
   * @param port the server's port on loopback
   * @param data the data folder of the party that signs the statements
   * @param server the process that listens on {@code port}, whose CPU time is measured
   */
  Writers(SubmitMode submitMode, int count, int seconds, int port, Path data, ProcessHandle server)
      throws IOException {
    process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Writers.class.getName(),
                submitMode.name(),
                "" + count,
                "" + seconds,
                "" + port,
                data.toString(),
                "" + server.pid())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
  }

  /**
   * The measured throughput and latency.
   *
   * @param serverCpuUsPerEntry the server's CPU time for one entry
   * @param writerCpuUsPerEntry the writers' CPU time for one entry
   */
  record Result(
      double entriesPerSecond,
      double p50Ms,
      double p99Ms,
      double serverCpuUsPerEntry,
      double writerCpuUsPerEntry) {}

  /** Waits until the writers have finished, and returns their result. */
  Result awaitResult() throws IOException {
    String line = process.inputReader().lines().reduce("", (_, last) -> last);
    if (line.isEmpty()) {
      throw new IOException("The writers failed. Their error is on standard error.");
    }
    double[] figures = Stream.of(line.split(" ", -1)).mapToDouble(Double::parseDouble).toArray();
    return new Result(figures[0], figures[1], figures[2], figures[3], figures[4]);
  }

  /** Runs the child process: {@code Writers MODE COUNT SECONDS PORT DATA SERVER_PID}. */
  public static void main(String[] args) throws Exception {
    int count = Integer.parseInt(args[1]);
    long thirdNs = TimeUnit.SECONDS.toNanos(Integer.parseInt(args[2])) / 3;
    SubmitMode submitMode = SubmitMode.valueOf(args[0]);
    int entries = submitMode == SubmitMode.BATCHED ? BATCH_SIZE : 1;
    List<Writer> writers =
        createWriters(submitMode, count / entries, Integer.parseInt(args[3]), Path.of(args[4]));
    long fromNs = System.nanoTime() + 2 * thirdNs;
    LongStream.Builder samples = LongStream.builder();
    ProcessHandle server = ProcessHandle.of(Long.parseLong(args[5])).orElseThrow();
    long serverNs;
    long writersNs;
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<LongStream>> running =
          writers.stream()
              .map(
                  each -> threads.submit(() -> measureWriteTimesNs(each, fromNs, fromNs + thirdNs)))
              .toList();
      TimeUnit.NANOSECONDS.sleep(fromNs - System.nanoTime());
      serverNs = -cpuTimeNs(server);
      writersNs = -cpuTimeNs(ProcessHandle.current());
      TimeUnit.NANOSECONDS.sleep(fromNs + thirdNs - System.nanoTime());
      serverNs += cpuTimeNs(server);
      writersNs += cpuTimeNs(ProcessHandle.current());
      for (Future<LongStream> times : running) {
        times.get().forEach(samples);
      }
    }
    long[] timesNs = samples.build().toArray();
    Percentiles times = new Percentiles(timesNs);
    double written = (double) entries * timesNs.length;
    System.out.printf(
        Locale.ROOT,
        "%f %f %f %f %f%n",
        1e9 * written / thirdNs,
        times.p50Ms(),
        times.p99Ms(),
        serverNs / 1e3 / written,
        writersNs / 1e3 / written);
  }

  private static long cpuTimeNs(ProcessHandle process) {
    return process.info().totalCpuDuration().orElseThrow().toNanos();
  }

  private static List<Writer> createWriters(SubmitMode submitMode, int count, int port, Path data)
      throws IOException {
    if (submitMode == SubmitMode.NODE || submitMode == SubmitMode.NODE_WITH_TLS) {
      return Collections.nCopies(
          count, new NodeWriter(port, data, submitMode == SubmitMode.NODE_WITH_TLS));
    }
    List<Writer> all = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      all.add(
          switch (submitMode) {
            case TESSERA -> httpPostWriter(port, "/add", Writers::randomEntry);
            case BATCHED ->
                httpPostWriter(
                    port, "/peer/v1/batch", batchSupplier(signedStatementSupplier(data)));
            default -> httpPostWriter(port, "/peer/v1/statements", signedStatementSupplier(data));
          });
    }
    return all;
  }

  /** Returns the duration, in nanoseconds, of each write that ends between the two instants. */
  private static LongStream measureWriteTimesNs(Writer writer, long fromNs, long toNs)
      throws IOException {
    LongStream.Builder times = LongStream.builder();
    for (long startNs = System.nanoTime(); startNs < toNs; ) {
      writer.write();
      long nowNs = System.nanoTime();
      if (nowNs >= fromNs && nowNs < toNs) {
        times.add(nowNs - startNs);
      }
      startNs = nowNs;
    }
    return times.build();
  }

  private static byte[] randomEntry() {
    byte[] entry = new byte[ENTRY_BYTES];
    ThreadLocalRandom.current().nextBytes(entry);
    return entry;
  }

  private static Supplier<byte[]> signedStatementSupplier(Path data) throws IOException {
    LineId line = new LineFolder(data).readGenesis().orElseThrow().lineId();
    Signer signer = PartyKeys.openOrGenerate(data.resolve("keys"), new SecureRandom()).node();
    return Load.newSignedChain(line, signer, NodeWriter.SAMPLE_MESSAGE.content()).iterator()::next;
  }

  private static Supplier<byte[]> batchSupplier(Supplier<byte[]> signedStatementSupplier) {
    return () ->
        CborArray.of(
                Stream.generate(signedStatementSupplier).limit(BATCH_SIZE).toList(), CborValue::of)
            .encode();
  }

  /**
   * Returns a writer that posts over a raw socket, because the JDK's HTTP client would use more CPU
   * than either server.
   */
  private static Writer httpPostWriter(int port, String path, Supplier<byte[]> bodies)
      throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(30_000);
    var in =
        new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
    String head = "POST " + path + " HTTP/1.1\r\nHost: 127.0.0.1:" + port + "\r\nContent-Length: ";
    return () -> {
      String body = new String(bodies.get(), StandardCharsets.ISO_8859_1);
      socket
          .getOutputStream()
          .write((head + body.length() + "\r\n\r\n" + body).getBytes(StandardCharsets.ISO_8859_1));
      Load.requireRecorded(Integer.parseInt(in.readLine().split(" ", -1)[1]));
      long length = 0;
      for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
        if (line.startsWith("Content-Length:")) {
          length = Long.parseLong(line.split(" ", -1)[1]);
        }
      }
      long _ = in.skip(length);
    };
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
