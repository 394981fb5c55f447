package hotline.bench;

import hotline.node.api.AnswerWord;
import hotline.node.api.LineApi;
import hotline.node.api.MessageKind;
import hotline.node.api.MessageRequest;
import hotline.node.api.Views;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/**
 * From the call that sends a WARNING at North to its alarm at South, and to the answer of that
 * call; node to node over loopback: on a quiet line, and while 64 writers of another process
 * saturate the record, in clear; and on a quiet line over mutual TLS.
 */
public final class Urgent {
  private static final int WARM_UP = 50;
  private static final int WRITERS = 64;

  /** After this many statements the writers' code is compiled, more or less. */
  private static final int COMPILED_AFTER = 5_000;

  /** A node takes 600 urgent statements a minute of each party, and no more. */
  private static final long PAUSE_NS = 105_000_000;

  private static final long PATIENCE_NS = 10_000_000_000L;

  private Urgent() {}

  /** {@code Urgent [MESSAGES a row]}. */
  public static void main(String[] args) throws IOException, InterruptedException {
    int count = args.length == 0 ? 400 : Integer.parseInt(args[0]);
    Path folder = Files.createTempDirectory("hotline-urgent");
    try {
      System.out.printf(
          "%-34s %19s %19s %14s%n",
          "WARNING, ms", "alarm p50, p99", "answer p50, p99", "beside it, /s");
      for (boolean tls : new boolean[] {false, true}) {
        String way = tls ? "TLS 1.3" : "HTTP";
        try (LoopbackLine line = LoopbackLine.open(folder.resolve("line-" + tls), 1, tls)) {
          print(way + ", quiet", messages(line, count), 0);
          if (!tls) {
            // Over TLS a party may hand in no more than its share; on this machine anybody may.
            saturated(line, Writers.Way.NODE, "HTTP, saturated by batches", count);
            saturated(line, Writers.Way.SINGLE, "HTTP, saturated by single calls", count);
          }
        }
      }
    } finally {
      Load.delete(folder);
    }
  }

  private static void print(String what, Times times, long beside) {
    System.out.printf(
        "%-34s %9.2f %9.2f %9.2f %9.2f %,14d%n",
        what,
        times.alarm().p50Ms(),
        times.alarm().p99Ms(),
        times.answer().p50Ms(),
        times.answer().p99Ms(),
        beside);
  }

  private static void saturated(LoopbackLine line, Writers.Way writers, String name, int count)
      throws IOException, InterruptedException {
    try (Writers _ =
        new Writers(
            writers,
            WRITERS,
            60 + count,
            line.northAddress().getPort(),
            line.northFolder().resolveSibling(""))) {
      long first = size(line);
      LoopbackLine.await(() -> size(line) > first + COMPILED_AFTER);
      long before = size(line);
      long beganNs = System.nanoTime();
      Times times = messages(line, count);
      long tookNs = System.nanoTime() - beganNs;
      long placed = size(line) - before;
      print(name, times, placed * 1_000_000_000L / tookNs);
    }
  }

  private static long size(LoopbackLine line) {
    return line.north().api().line().record().size();
  }

  /**
   * @param alarm until South's screens can read it
   * @param answer until North is told that South has it on its disk
   */
  private record Times(Percentiles alarm, Percentiles answer) {}

  private static Times messages(LoopbackLine line, int count) throws InterruptedException {
    LineApi north = line.north().api();
    LineApi south = line.node(LoopbackLine.SOUTH).api();
    long[] alarmNs = new long[WARM_UP + count];
    long[] answerNs = new long[WARM_UP + count];
    try (ExecutorService officer = Executors.newSingleThreadExecutor()) {
      for (int i = 0; i < alarmNs.length; i++) {
        long beganNs = System.nanoTime();
        var answered = CompletableFuture.supplyAsync(() -> warn(north) - beganNs, officer);
        String id = awaitAlarm(south, beganNs);
        alarmNs[i] = System.nanoTime() - beganNs;
        answerNs[i] = answered.join();
        LoopbackLine.require(south.say(new MessageRequest.Answer(id, AnswerWord.WILCO, null)));
        LockSupport.parkNanos(PAUSE_NS);
      }
    }
    return new Times(
        new Percentiles(Arrays.copyOfRange(alarmNs, WARM_UP, alarmNs.length)),
        new Percentiles(Arrays.copyOfRange(answerNs, WARM_UP, answerNs.length)));
  }

  /** Sends a WARNING; when the answer came. */
  private static long warn(LineApi north) {
    LoopbackLine.require(
        north.say(MessageRequest.Send.toAll(MessageKind.WARNING, "Look out.", "en")));
    return System.nanoTime();
  }

  /** Looks after each change, as a screen does; the id of the message that alarms. */
  private static String awaitAlarm(LineApi south, long beganNs) throws InterruptedException {
    long seen = 0;
    while (System.nanoTime() - beganNs < PATIENCE_NS) {
      seen = south.awaitChange(seen, 100);
      List<Views.Message> alarms = south.messages().alarms();
      if (!alarms.isEmpty()) {
        return alarms.getFirst().id();
      }
    }
    throw new IllegalStateException("a WARNING did not come within 10 s");
  }
}
