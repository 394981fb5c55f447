package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoApi;
import hotline.api.request.CallRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.PlanRequest;
import hotline.api.view.MessageKind;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.config.NodeConfigFile;
import hotline.node.config.TrafficConfig;
import hotline.node.keys.SecretFiles;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.paging.ManualSettings;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a STOP sounds while another part of a node fails or hangs. */
@GateTest
@RealTime
class StopIsolationTest extends SharingScenario {
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private final Set<String> broken = ConcurrentHashMap.newKeySet();
  private final Set<String> reached = ConcurrentHashMap.newKeySet();

  /**
   * Runs real threads, and calls {@code before} with the name of a loop ahead of each iteration.
   */
  private record FaultyThreads(Threads real, Consumer<String> before) implements Threads {
    private Loop.IterationTask wrap(String name, Loop.IterationTask task) {
      return () -> {
        before.accept(name);
        return task.run();
      };
    }

    @Override
    public Loop newLoop(String name, Duration delay, Loop.IterationTask task) {
      return real.newLoop(name, delay, wrap(name, task));
    }

    @Override
    public Loop newDiskWriterLoop(String name, Duration delay, Loop.IterationTask task) {
      return real.newDiskWriterLoop(name, delay, wrap(name, task));
    }

    @Override
    public Threads withLoopFailureWarnings(Warnings warnings) {
      return new FaultyThreads(real.withLoopFailureWarnings(warnings), before);
    }

    @Override
    public long nanoTime() {
      return real.nanoTime();
    }

    @Override
    public Duration allowedBlockingTime(Duration requested) {
      return requested;
    }
  }

  private void disturb(String part, boolean hangs) {
    if (broken.contains(part) && !released.isDone()) {
      reached.add(part);
      if (!hangs) {
        throw new IllegalStateException("injected failure of " + part);
      }
      boolean _ = released.join();
    }
  }

  /** Waits without the usual diagnostics, because those would query a node that may be locked. */
  private static void sendStopUntilItSounds(TwoNodes line, String from, String to) {
    String id =
        Objects.requireNonNull(
            assertSucceeded(
                    line.api(from).submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null)))
                .id());
    Await.atMost(Duration.ofSeconds(60))
        .until(
            () ->
                line.api(to).todo().readList(TodoApi.Patience.BRIEF).items().stream()
                    .flatMap(each -> each.parts().stream())
                    .anyMatch(each ->
                        each.kind() == ItemKind.STOP && each.sounds() && each.key().contains(id)),
            "the STOP sounds at " + to);
  }

  private void assertStopsSound(TwoNodes line) {
    try {
      line.waitUntil(() -> reached.containsAll(broken), "the faults have occurred: " + broken);
      sendStopUntilItSounds(line, SOUTH, NORTH);
      sendStopUntilItSounds(line, NORTH, SOUTH);
    } finally {
      released.complete(true);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withoutFeedsSafetyNetAndPlanner(boolean hangs) throws IOException {
    try (TwoNodes line = newLine(OURS, DARK)) {
      line.threads = new FaultyThreads(line.threads, name -> disturb(name, hangs));
      // This thread drains the feeds and checks the pairs. It reads the clock while it holds its
      // lock.
      line.onClockRead =
          () -> {
            if (isCalledBy("adjustForClockStep")
                && Thread.currentThread().getName().endsWith("traffic")) {
              disturb("feeds", hangs);
            }
          };
      line.servesHttp = true;
      line.southTrafficConfig = TrafficConfig.WITHOUT_FEEDS;
      line.start().agreeOnTerms();
      runFeed(line.north());
      line.waitUntil(() -> !line.north().alerts().alerts(false).isEmpty(), "an alert is open");
      broken.addAll(List.of("proximity", "alerts", "dangers", "planner"));
      assertSucceeded(line.north().submit(new PlanRequest.Resolve(false)));
      line.waitUntil(() -> reached.contains("proximity"), "the traffic has woken the area check");
      broken.add("feeds");

      assertStopsSound(line);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withoutVoiceAndTheHostsServices(boolean hangs) throws IOException {
    try (TwoNodes line = TwoNodes.inRealTime(folder).start().agreeOnTerms()) {
      String call =
          Objects.requireNonNull(
              assertSucceeded(line.north().submit(new CallRequest.RingParty(SOUTH, "duty", "Ann")))
                  .id());
      line.waitUntil(() -> !line.south().calls().currentCalls().isEmpty(), "the call rings");
      broken.addAll(List.of("voice", "host"));
      line.interceptNorth(honest ->
          new PeerEndpoints() {
            @Override
            public PeerReply post(Call kind, byte[] body) {
              if (kind != Call.URGENT) {
                disturb(kind == Call.VOICE ? "voice" : "host", hangs);
              }
              return honest.post(kind, body);
            }

            @Override
            public PeerReply serveFile(Log log, String path) {
              disturb("host", hangs);
              return honest.serveFile(log, path);
            }
          });
      assertSucceeded(line.south().submit(new CallRequest.AnswerCall(call, "duty", "Bo")));

      assertStopsSound(line);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withoutAConnector(boolean hangs) throws IOException {
    try (TwoNodes line = TwoNodes.inRealTime(folder);
        var pager = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      Files.writeString(
          line.dataFolder(NORTH).resolve("pager.secret"), "whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3");
      line.northConnectors =
          ManualSettings.parse(
              """
              [connectors.pager]
              kind = "webhook"
              url = "http://127.0.0.1:%d/"
              secret-file = "pager.secret"
              after = "0s"
              """
                  .formatted(pager.getLocalPort()));
      line.start().agreeOnTerms();
      assertSucceeded(
          line.south().submit(MessageRequest.Send.toAll(MessageKind.DISTRESS, null, null)));

      assertStopsSoundWhileUnanswered(line, pager, hangs);
    }
  }

  @Test
  void whileTheRecordIsLocked() throws IOException {
    try (TwoNodes line = TwoNodes.inRealTime(folder).useRatis();
        ExecutorService officers = Executors.newCachedThreadPool()) {
      // Only a node with ports evaluates the rules of its list on separate threads.
      line.servesHttp = true;
      line.start().agreeOnTerms().awaitAllEntriesConfirmedAtSouth();
      broken.add("record");
      line.onClockRead =
          () -> {
            if (isCalledBy("recordStatement")) {
              disturb("record", true);
            }
          };
      try {
        officers.execute(() -> {
          var _ = line.north().submit(MessageRequest.Send.toAll(MessageKind.TEXT, "Now.", "en"));
        });
        Await.atMost(Duration.ofSeconds(60))
            .until(() -> reached.contains("record"), "the record is locked");

        sendStopUntilItSounds(line, SOUTH, NORTH);
        sendStopUntilItSounds(line, NORTH, SOUTH);
      } finally {
        released.complete(true);
      }
      line.waitUntil(
          () ->
              line.north().urgentOnly().isEmpty()
                  && line.north().messages().messages(9).stream()
                          .filter(each -> each.kind() == MessageKind.STOP && each.index() != null)
                          .count()
                      == 2,
          "the record recovers, and contains both STOPs");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withoutSingleSignOn(boolean hangs) throws IOException {
    try (TwoNodes line = TwoNodes.inRealTime(folder);
        var provider = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      SecretFiles.replace(line.dataFolder(NORTH).resolve("sso.secret"), "secret-of-the-client");
      line.northSso =
          NodeConfigFile.parse(
                  """
                  party = "north"
                  peer-listen = "127.0.0.1:0"
                  public-url = "http://127.0.0.1:9"
                  [sso]
                  issuer = "http://127.0.0.1:%d"
                  client-id = "hotline"
                  client-secret-file = "sso.secret"
                  roles.staff = "officer"
                  """
                      .formatted(provider.getLocalPort()))
              .toNodeConfig(line.dataFolder(NORTH))
              .sso();
      line.start();

      assertStopsSoundWhileUnanswered(line, provider, hangs);
    }
  }

  private void assertStopsSoundWhileUnanswered(TwoNodes line, ServerSocket server, boolean hangs)
      throws IOException {
    server.setSoTimeout(60_000);
    try (Socket request = server.accept()) {
      if (!hangs) {
        request.shutdownOutput();
        server.close();
      }
      assertStopsSound(line);
    }
  }

  private static boolean isCalledBy(String method) {
    return StackWalker.getInstance()
        .walk(all -> all.anyMatch(each -> each.getMethodName().equals(method)));
  }
}
