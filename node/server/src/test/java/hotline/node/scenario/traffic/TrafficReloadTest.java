package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.alarm.CheckName;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.node.config.ConnectorsConfig;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.config.TrafficConfig;
import hotline.node.scenario.TwoNodes;
import hotline.node.wiring.Node;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import hotline.testkit.RecordingHttpServer;
import java.io.Closeable;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.junit.jupiter.api.Test;

/** Tests what a reload of the settings leaves running. */
@GateTest
@RealTime
class TrafficReloadTest extends SharingScenario {
  /** Returns the settings of a webhook that is paged at once, and only for traffic. */
  static ConnectorsConfig pagerAt(RecordingHttpServer pager, TwoNodes line) throws IOException {
    Files.writeString(
        line.dataFolder(NORTH).resolve("pager.secret"), "whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3\n");
    String settings =
        """
        party = 'north'
        [connectors.pager]
        kind = 'webhook'
        url = '%s'
        secret-file = 'pager.secret'
        alarms = ['traffic']
        after = '0s'
        """
            .formatted(pager.url());
    return NodeConfigFile.parse(settings).toNodeConfig(Path.of(".")).connectors();
  }

  private static void reload(TwoNodes line) {
    Objects.requireNonNull(line.nodes.get(NORTH)).reload(() -> line.config(NORTH));
    assertThat(line.north().line().troubles())
        .noneMatch(each -> each.code().equals("not-reloaded"));
  }

  @Test
  void firstFeedAndAPagerAreAddedAndRemovedWithoutReopeningTheRecord() throws IOException {
    try (RecordingHttpServer pager = new RecordingHttpServer();
        TwoNodes line = newLine()) {
      line.start().agreeOnTerms();
      ScriptedFlights.activate(line, line.north(), "OURS", "47 N 8.1 E", 30_000);
      Object servicesOfTheRecord = line.north().notices();

      line.northTrafficConfig = ScriptedFlights.feed(folder.resolve("north.csv"), OURS, DARK);
      line.northConnectors = pagerAt(pager, line);
      reload(line);
      runFeed(line.north());

      line.waitUntil(
          () -> pager.requests().stream().anyMatch(each -> each.body().contains("alarm.raised")),
          "the alert is paged");
      assertThat(line.north().alerts().alerts(false))
          .singleElement()
          .matches(each -> each.first().own() != each.second().own());
      assertThat(line.north().health().checks())
          .anyMatch(each -> each.name() == CheckName.FEED && each.subject().equals("own"));
      line.waitUntil(
          () ->
              line.north()
                          .encounters()
                          .encounterLog("", "", "alert", false, "", 0, 100)
                          .encounters()
                          .size()
                      == 1
                  && Files.exists(line.dataFolder(NORTH).resolve("tracks.db")),
          "the traffic is recorded");

      line.northTrafficConfig = TrafficConfig.WITHOUT_FEEDS;
      line.northConnectors = ConnectorsConfig.NONE;
      reload(line);

      assertThat(line.north().traffic().feeds()).isEmpty();
      assertThat(line.north().notices()).isSameAs(servicesOfTheRecord);
    }
  }

  @Test
  void alertIsListedAtEveryMomentOfAReopening() throws IOException {
    try (TwoNodes line = newLine(OURS, DARK)) {
      line.start().agreeOnTerms();
      runFeed(line.north());
      line.waitUntil(
          () -> !items(line.north(), ItemKind.PREDICTED_SEPARATION_LOSS).isEmpty(),
          "the alert is listed");
      Thread reloader = Thread.currentThread();
      List<Integer> countsWhileClosed = new ArrayList<>();
      AtomicBoolean isAsking = new AtomicBoolean();
      line.onClockRead =
          () -> {
            if (Thread.currentThread().equals(reloader) && !isAsking.getAndSet(true)) {
              if (line.north().urgentOnly().isPresent()) {
                countsWhileClosed.add(line.north().alerts().alerts(false).size());
              }
              isAsking.set(false);
            }
          };

      line.extraPeerNames.add("east");
      reload(line);
      line.onClockRead = () -> {};

      assertThat(countsWhileClosed).isNotEmpty().containsOnly(1);
    }
  }

  @Test
  void reopeningSoundsNothing() throws IOException {
    try (TwoNodes line = newLine()) {
      line.start().agreeOnTerms();
      Thread reloader = Thread.currentThread();
      List<TodoItem> itemsWhileClosed = new ArrayList<>();
      AtomicBoolean isAsking = new AtomicBoolean();
      line.onClockRead =
          () -> {
            if (Thread.currentThread().equals(reloader) && !isAsking.getAndSet(true)) {
              if (line.north().urgentOnly().isPresent()) {
                itemsWhileClosed.addAll(items(line.north(), ItemKind.URGENT_ONLY));
              }
              isAsking.set(false);
            }
          };

      line.extraPeerNames.add("east");
      reload(line);
      line.onClockRead = () -> {};
      assertThat(itemsWhileClosed).isNotEmpty().noneMatch(TodoItem::sounds);
    }
  }

  @Test
  void reopeningRetainsNeitherTheOldRecordNorItsPlaceholder() throws Exception {
    try (TwoNodes line = newLine(OURS)) {
      line.start().agreeOnTerms(termsWithSharing(line));
      line.extraPeerNames.add("east");
      reload(line);
      Node node = Objects.requireNonNull(line.nodes.get(NORTH));
      var services = new WeakReference<>(line.north().notices());
      var placeholder =
          new WeakReference<>(
              LastKnownFlightsTest.read(node, "wiring", "urgentOnlyService", "context"));

      line.extraPeerNames.add("west");
      reload(line);

      line.waitUntil(
          () -> {
            System.gc();
            return services.get() == null && placeholder.get() == null;
          },
          "both have been collected");
    }
  }

  @Test
  void requestThatIsRunningIsCompletedBeforeTheRecordCloses() throws Exception {
    try (TwoNodes line = newLine()) {
      line.start().agreeOnTerms();
      var flight = line.circleNotice("47 N 8 E", "4 NM", 30_000, 10);
      Thread requester = Thread.currentThread();
      Thread reloader = Thread.ofPlatform().unstarted(() -> reload(line));
      line.extraPeerNames.add("east");
      line.onClockRead =
          () -> {
            if (Thread.currentThread().equals(requester)
                && reloader.getState() == Thread.State.NEW) {
              reloader.start();
              line.waitUntil(
                  () ->
                      line.north().urgentOnly().isPresent()
                          && (reloader.getState() == Thread.State.TIMED_WAITING
                              || !reloader.isAlive()),
                  "the reload waits");
            }
          };

      assertSucceeded(line.north().submit(flight));

      reloader.join();
      line.waitUntil(
          () -> line.south().notices().notices(false).size() == 1, "the flight is recorded");
    }
  }

  @Test
  void reopeningDoesNotWaitForAFollowerThatHangs() throws Exception {
    try (TwoNodes line = newLine()) {
      line.servesHttp = true;
      Node south = line.start(SOUTH);
      List<URI> address = List.of(URI.create(south.address()));
      NodeConfig config = line.config(NORTH).withPeers(Map.of(SOUTH, address));
      Node north = Node.start(config);
      line.nodes.put(NORTH, north);
      line.agreeOnTerms().awaitAllEntriesConfirmedAtSouth();

      ReentrantReadWriteLock lock = LastKnownFlightsTest.lockOf(south);
      try (Closeable _ = LastKnownFlightsTest.hold(lock.writeLock())) {
        assertSucceeded(line.north().submit(line.circleNotice("47 N 8 E", "4 NM", 30_000, 10)));
        Thread reloader =
            Thread.ofPlatform()
                .start(() ->
                    north.reload(() -> config.withPeers(Map.of(SOUTH, address, "east", address))));

        // The request for South's cosignature would time out only after 20 s.
        assertThat(reloader.join(Duration.ofSeconds(12))).isTrue();
        assertThat(line.north().urgentOnly()).isEmpty();
      }
    }
  }
}
