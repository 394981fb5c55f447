package hotline.bench;

import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures the latency of urgent messages. It times a WARNING from the call that sends it at North
 * until South raises the alarm, and until that call returns. The nodes are separate processes on
 * loopback. It measures an idle line, with and without mutual TLS, and a line whose host is
 * saturated by 64 writers in a third process.
 */
public final class Urgent {
  /** The number of messages sent before measuring, while the JIT compiler warms up both nodes. */
  private static final int WARM_UP_MESSAGES = 250;

  private static final int WRITER_COUNT = 64;

  /**
   * The pause between messages in a short run. A node accepts a burst of 600 alarms from a party,
   * and 600 per minute after that, so a run of 400 messages stays within the rate limit.
   */
  private static final Duration BURST_INTERVAL = Duration.ofMillis(50);

  /**
   * The pause between messages in a long run. It keeps the sender within the receiver's rate limit
   * for any number of messages.
   */
  private static final Duration SUSTAINED_INTERVAL = Duration.ofMillis(105);

  private static final int BURST_MAX_MESSAGES = 1_000;

  private final int messageCount;
  private final Duration messageInterval;

  private Urgent(int messageCount, Duration messageInterval) {
    this.messageCount = messageCount;
    this.messageInterval = messageInterval;
  }

  /**
   * Runs the benchmark. Usage: {@code Urgent [MESSAGES [all|goal]]}. MESSAGES is the number of
   * messages in each measurement. {@code goal} measures only the line whose host is saturated by
   * batched statements. With 400 messages, {@code goal} takes about a minute and {@code all} about
   * five.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    int messageCount = args.length == 0 ? 400 : Integer.parseInt(args[0]);
    String rows = args.length > 1 ? args[1] : "all";
    if (!rows.matches("all|goal")) {
      throw new IllegalArgumentException("The second argument must be all or goal, not " + rows);
    }
    boolean burst = rows.equals("goal") && WARM_UP_MESSAGES + messageCount <= BURST_MAX_MESSAGES;
    Urgent bench = new Urgent(messageCount, burst ? BURST_INTERVAL : SUSTAINED_INTERVAL);
    Path folder = Files.createTempDirectory("hotline-urgent");
    try {
      System.out.printf(
          "%-34s %19s %19s %14s%n",
          "WARNING, ms", "alarm p50, p99", "answer p50, p99", "entries/s");
      Path clear = folder.resolve("clear");
      try (LoopbackLine line = LoopbackLine.open(clear, 1, false);
          AlarmReceiverProcess south = new AlarmReceiverProcess(line, clear, false)) {
        if (rows.equals("all")) {
          bench.measureAndPrintLatencies("HTTP, quiet", line, south);
        }
        // The writers that saturate the host use plain HTTP, because over TLS the host limits each
        // party's request rate.
        bench.measureUnderWriteLoad(
            "HTTP, saturated by batches", line, south, Writers.SubmitMode.NODE);
        if (rows.equals("goal")) {
          return;
        }
        bench.measureUnderWriteLoad(
            "HTTP, saturated by single calls", line, south, Writers.SubmitMode.SINGLE);
      }
      Path secured = folder.resolve("tls");
      try (LoopbackLine line = LoopbackLine.open(secured, 1, true);
          AlarmReceiverProcess south = new AlarmReceiverProcess(line, secured, true)) {
        bench.measureAndPrintLatencies("TLS 1.3, quiet", line, south);
      }
    } finally {
      Load.deleteRecursively(folder);
    }
  }

  private void measureUnderWriteLoad(
      String name, LoopbackLine line, AlarmReceiverProcess south, Writers.SubmitMode submitMode)
      throws IOException, InterruptedException {
    try (Writers _ =
        new Writers(
            submitMode,
            WRITER_COUNT,
            WARM_UP_MESSAGES + messageCount,
            line.northAddress().getPort(),
            line.northKeysFolder().resolveSibling(""),
            ProcessHandle.current())) {
      measureAndPrintLatencies(name, line, south);
    }
  }

  private void measureAndPrintLatencies(String name, LoopbackLine line, AlarmReceiverProcess south)
      throws InterruptedException {
    Latencies _ = sendMessages(line, south, WARM_UP_MESSAGES);
    long before = recordSize(line);
    long startNs = System.nanoTime();
    Latencies times = sendMessages(line, south, messageCount);
    System.out.printf(
        "%-34s %9.2f %9.2f %9.2f %9.2f %,14d%n",
        name,
        times.alarm().p50Ms(),
        times.alarm().p99Ms(),
        times.answer().p50Ms(),
        times.answer().p99Ms(),
        (recordSize(line) - before) * 1_000_000_000L / (System.nanoTime() - startNs));
  }

  private static long recordSize(LoopbackLine line) {
    return line.north().api().line().record().size();
  }

  /**
   * The latencies of the urgent messages in one measurement.
   *
   * @param alarm the time until South's screens can read the alarm
   * @param answer the time until North learns that the message is durable at South
   */
  private record Latencies(Percentiles alarm, Percentiles answer) {}

  private Latencies sendMessages(LoopbackLine line, AlarmReceiverProcess south, int number)
      throws InterruptedException {
    long[] alarmNs = new long[number];
    long[] answerNs = new long[number];
    for (int i = 0; i < number; i++) {
      Instant start = Instant.now();
      LoopbackLine.requireDone(
          line.north()
              .api()
              .submit(MessageRequest.Send.toAll(MessageKind.WARNING, "Look out.", "en")));
      answerNs[i] = Duration.between(start, Instant.now()).toNanos();
      alarmNs[i] = Duration.between(start, south.awaitAlarm()).toNanos();
      LockSupport.parkNanos(Duration.between(Instant.now(), start.plus(messageInterval)).toNanos());
    }
    return new Latencies(new Percentiles(alarmNs), new Percentiles(answerNs));
  }
}
