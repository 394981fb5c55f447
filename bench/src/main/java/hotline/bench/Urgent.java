package hotline.bench;

import hotline.node.api.MessageKind;
import hotline.node.api.MessageRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures the time from the call that sends a WARNING at North to its alarm at South, and to the
 * answer of that call. The nodes are separate processes on loopback. The rows are a quiet line, in
 * clear and over mutual TLS, and a line whose record 64 writers of a third process saturate.
 */
public final class Urgent {
  /** The messages that are not measured, while both nodes compile their code. */
  private static final int WARM_UP = 250;

  private static final int WRITERS = 64;

  /** A node takes 600 urgent statements a minute of each party, and no more. */
  private static final long PAUSE_NS = 105_000_000;

  private Urgent() {}

  /** {@code Urgent [MESSAGES a row [all|goal]]}; {@code goal} is the row with batches alone. */
  public static void main(String[] args) throws IOException, InterruptedException {
    int count = args.length == 0 ? 400 : Integer.parseInt(args[0]);
    String rows = args.length > 1 ? args[1] : "all";
    if (!rows.matches("all|goal")) {
      throw new IllegalArgumentException("The rows must be all or goal, not " + rows);
    }
    Path folder = Files.createTempDirectory("hotline-urgent");
    try {
      System.out.printf(
          "%-34s %19s %19s %14s%n",
          "WARNING, ms", "alarm p50, p99", "answer p50, p99", "beside it, /s");
      Path clear = folder.resolve("clear");
      try (LoopbackLine line = LoopbackLine.open(clear, 1, false);
          AlarmedNode south = new AlarmedNode(line, clear, false)) {
        if (rows.equals("all")) {
          row("HTTP, quiet", line, south, count);
        }
        // Over TLS a party may hand in no more than its share; on this machine anybody may.
        saturated("HTTP, saturated by batches", line, south, count, Writers.Way.NODE);
        if (rows.equals("goal")) {
          return;
        }
        saturated("HTTP, saturated by single calls", line, south, count, Writers.Way.SINGLE);
      }
      Path secured = folder.resolve("tls");
      try (LoopbackLine line = LoopbackLine.open(secured, 1, true);
          AlarmedNode south = new AlarmedNode(line, secured, true)) {
        row("TLS 1.3, quiet", line, south, count);
      }
    } finally {
      Load.delete(folder);
    }
  }

  private static void saturated(
      String name, LoopbackLine line, AlarmedNode south, int count, Writers.Way writers)
      throws IOException, InterruptedException {
    try (Writers _ =
        new Writers(
            writers,
            WRITERS,
            WARM_UP + count,
            line.northAddress().getPort(),
            line.northFolder().resolveSibling(""),
            ProcessHandle.current())) {
      row(name, line, south, count);
    }
  }

  private static void row(String name, LoopbackLine line, AlarmedNode south, int count)
      throws InterruptedException {
    Times _ = messages(line, south, WARM_UP);
    long before = size(line);
    long beganNs = System.nanoTime();
    Times times = messages(line, south, count);
    System.out.printf(
        "%-34s %9.2f %9.2f %9.2f %9.2f %,14d%n",
        name,
        times.alarm().p50Ms(),
        times.alarm().p99Ms(),
        times.answer().p50Ms(),
        times.answer().p99Ms(),
        (size(line) - before) * 1_000_000_000L / (System.nanoTime() - beganNs));
  }

  private static long size(LoopbackLine line) {
    return line.north().api().line().record().size();
  }

  /**
   * @param alarm until South's screens can read it
   * @param answer until North is told that South has it on its disk
   */
  private record Times(Percentiles alarm, Percentiles answer) {}

  private static Times messages(LoopbackLine line, AlarmedNode south, int count)
      throws InterruptedException {
    long[] alarmNs = new long[count];
    long[] answerNs = new long[count];
    for (int i = 0; i < count; i++) {
      Instant began = Instant.now();
      LoopbackLine.require(
          line.north()
              .api()
              .say(MessageRequest.Send.toAll(MessageKind.WARNING, "Look out.", "en")));
      answerNs[i] = Duration.between(began, Instant.now()).toNanos();
      alarmNs[i] = Duration.between(began, south.awaitAlarm()).toNanos();
      LockSupport.parkNanos(PAUSE_NS);
    }
    return new Times(new Percentiles(alarmNs), new Percentiles(answerNs));
  }
}
