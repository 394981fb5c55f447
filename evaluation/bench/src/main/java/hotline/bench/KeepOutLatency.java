package hotline.bench;

import static hotline.bench.LoopbackLine.NORTH;
import static hotline.bench.LoopbackLine.SOUTH;
import static hotline.bench.LoopbackLine.await;
import static hotline.bench.LoopbackLine.requireDone;

import hotline.api.query.LineApi;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.api.view.PartyState;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;

/**
 * Measures how soon a keep-out sounds, and how soon its receiver knows which of 215 routes it
 * affects. The line is suspended, and the host records nothing. Plain STOPs alternate with the
 * keep-outs, for comparison.
 */
public final class KeepOutLatency {
  private static final int FLIGHTS = 215;

  private KeepOutLatency() {}

  /** Runs the benchmark. Usage: {@code KeepOutLatency [ROUNDS]}; the default is 20. */
  public static void main(String[] args) throws IOException {
    int rounds = args.length == 0 ? 20 : Integer.parseInt(args[0]);
    double[] stopS = new double[rounds];
    double[] keepOutS = new double[rounds];
    double[] flightsS = new double[rounds];
    int affected = 0;
    Random random = new Random(1);
    try (LinkedNodePair line = new LinkedNodePair()) {
      LineApi south = line.api(SOUTH);
      prepare(line, random);
      for (int i = 0; i < rounds; i++) {
        answerAll(south);
        stopS[i] = secondsToAlarm(line, MessageRequest.Send.toAll(MessageKind.STOP, null, null));
        answerAll(south);
        var area =
            new KeepOutRequest.KeepOutVolume(
                List.of(randomPosition(random, 7, 9)), "20 NM", null, null, null, null, null);
        keepOutS[i] = secondsToAlarm(line, new KeepOutRequest.SendKeepOut(area, null));
        long alarmNs = System.nanoTime();
        var keepOut = south.keepOuts().keepOutsInEffect().getFirst();
        flightsS[i] = LinkedNodePair.secondsSince(alarmNs);
        affected += Objects.requireNonNull(keepOut.flights()).size();
      }
    }
    System.out.printf("%-28s %8s %8s %8s%n", rounds + " rounds, ms", "first", "median", "maximum");
    print("plain STOP to alarm", stopS);
    print("keep-out to alarm", keepOutS);
    print("alarm to affected flights", flightsS);
    System.out.printf("On average, %d of %d flights were affected.%n", affected / rounds, FLIGHTS);
  }

  private static void prepare(LinkedNodePair line, Random random) {
    for (int i = 0; i < FLIGHTS; i++) {
      var route =
          new NoticeRequest.Route(
              List.of(randomPosition(random, 5.5, 6.5), randomPosition(random, 9.5, 10.5)),
              "FL" + (300 + 10 * random.nextInt(10)),
              null,
              null,
              "+" + (10 + random.nextInt(60)),
              null,
              "450 kt");
      line.submit(
              SOUTH, NoticeRequest.Declare.builder("transit").label("SOU" + i).route(route).build())
          .join();
    }
    line.submit(NORTH, new StatusRequest.State(PartyState.SUSPENDED, null, null, "")).join();
    await(line::isSettled);
    line.submit(NORTH, new RecordRequest.Sequencer(false)).join();
  }

  private static String randomPosition(Random random, double westDegrees, double eastDegrees) {
    return String.format(
        Locale.ROOT,
        "%.3f N %.3f E",
        random.nextDouble(45.8, 47.8),
        random.nextDouble(westDegrees, eastDegrees));
  }

  private static void answerAll(LineApi node) {
    for (var alarm : node.messages().alarms()) {
      requireDone(node.submit(new MessageRequest.Answer(alarm.id(), AnswerWord.WILCO, null)));
    }
  }

  private static double secondsToAlarm(LinkedNodePair line, Request request) {
    var _ = line.submit(NORTH, request);
    return line.secondsUntil(() -> !line.api(SOUTH).messages().alarms().isEmpty());
  }

  private static void print(String name, double[] seconds) {
    double[] sorted = Arrays.stream(seconds).sorted().toArray();
    System.out.printf(
        "%-28s %8.0f %8.0f %8.0f%n",
        name, 1e3 * seconds[0], 1e3 * sorted[sorted.length / 2], 1e3 * sorted[sorted.length - 1]);
  }
}
