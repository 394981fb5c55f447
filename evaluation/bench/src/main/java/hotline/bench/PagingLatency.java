package hotline.bench;

import static hotline.bench.LoopbackLine.SOUTH;
import static hotline.bench.LoopbackLine.await;
import static hotline.bench.LoopbackLine.requireDone;

import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.testkit.RecordingHttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Measures how soon a STOP is paged. North sends a STOP, and South pages a webhook on loopback.
 * South has a second webhook that never answers, which must not delay the first.
 *
 * <p>The time of the alarm is when a thread that waits for changes, as a screen does, finds it at
 * South. No STOP is discarded as a warm-up, because the first one matters as much as any other.
 */
public final class PagingLatency {
  private PagingLatency() {}

  /** Runs the benchmark. Usage: {@code PagingLatency [STOPS]}; the default is 100. */
  public static void main(String[] args) throws IOException {
    int count = args.length == 0 ? 100 : Integer.parseInt(args[0]);
    long[] sendToAlarmNs = new long[count];
    long[] sendToRequestNs = new long[count];
    long[] alarmToRequestNs = new long[count];
    Path folder = Files.createTempDirectory("hotline-paging");
    try (RecordingHttpServer pager = new RecordingHttpServer();
        ServerSocket silent = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress());
        LoopbackLine line = LoopbackLine.open(folder, true)) {
      line.reloadWithConnectors(
          SOUTH,
          Map.of(
              "pager", webhook(pager.url()),
              "silent", webhook("http://127.0.0.1:" + silent.getLocalPort())));
      LineApi north = line.north().api();
      LineApi south = line.node(SOUTH).api();
      await(() ->
          south.connectors().connectorStatuses().stream().allMatch(c -> c.contactAgeMs() != null));
      for (int i = 0; i < count; i++) {
        var alarmNs =
            CompletableFuture.supplyAsync(() -> awaitAlarm(south), Thread.ofPlatform()::start);
        long sentNs = System.nanoTime();
        var reply = north.submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null));
        requireDone(reply);
        String id = Objects.requireNonNull(reply.id());
        long requestNs = awaitRequest(pager, "alarm.raised", id);
        sendToAlarmNs[i] = alarmNs.join() - sentNs;
        sendToRequestNs[i] = requestNs - sentNs;
        alarmToRequestNs[i] = requestNs - alarmNs.join();
        requireDone(south.submit(new MessageRequest.Accept(id, "duty", "bench")));
        long _ = awaitRequest(pager, "alarm.acknowledged", id);
      }
    } finally {
      Load.deleteRecursively(folder);
    }
    System.out.printf("%-28s %8s %8s %8s%n", count + " STOPs, ms", "first", "median", "maximum");
    print("sending to alarm", sendToAlarmNs);
    print("sending to request received", sendToRequestNs);
    print("alarm to request received", alarmToRequestNs);
  }

  private static Map<String, Object> webhook(String url) {
    String secret = "whsec_" + Base64.getEncoder().encodeToString(new byte[32]);
    return Map.of("kind", "webhook", "url", url, "secret", secret);
  }

  private static long awaitAlarm(LineApi api) {
    long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    try {
      for (long seen = 0; System.nanoTime() - deadlineNs < 0; ) {
        seen = api.awaitChange(seen, 1_000);
        if (api.messages().alarms().stream().anyMatch(each -> each.delivery().accepted() == null)) {
          return System.nanoTime();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new IllegalStateException("the STOP raised no alarm");
  }

  private static long awaitRequest(RecordingHttpServer pager, String type, String id) {
    await(() -> findRequest(pager, type, id).isPresent());
    return findRequest(pager, type, id).orElseThrow().receivedNs();
  }

  private static Optional<RecordingHttpServer.Received> findRequest(
      RecordingHttpServer pager, String type, String id) {
    return pager.requests().stream()
        .filter(each -> each.body().contains(type) && each.body().contains(id))
        .findFirst();
  }

  private static void print(String label, long[] timesNs) {
    System.out.printf(
        "%-28s %8.1f %8.1f %8.1f%n",
        label,
        timesNs[0] / 1e6,
        new Percentiles(timesNs).p50Ms(),
        Arrays.stream(timesNs).max().orElseThrow() / 1e6);
  }
}
