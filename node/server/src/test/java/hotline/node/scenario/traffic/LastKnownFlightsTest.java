package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.AlertRequest;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.TodoRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.ConformanceViews;
import hotline.api.view.FlightViews;
import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.config.AlertConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.scenario.TwoNodes;
import hotline.node.wiring.Node;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import hotline.testkit.RecordingHttpServer;
import hotline.testkit.TestClock;
import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that dangers begin, sound and are acknowledged while the record cannot be read. */
@GateTest
class LastKnownFlightsTest extends SharingScenario {
  /** The ways in which a record becomes unreadable. */
  enum Outage {
    /** An entry or a rollback holds the lock. */
    HUNG_WRITE,
    /** A reader holds the lock, and the next entry waits for it in front of all other readers. */
    HUNG_READ,
    /** A reload has closed the record, and it cannot be opened again. */
    CLOSED
  }

  /** Starts both nodes. In real time they get ports, without which the rules have no threads. */
  private static TwoNodes start(TwoNodes line) throws IOException {
    line.servesHttp = TestClock.isRealTime();
    return line.start();
  }

  /** Begins an outage, and waits until the list reports it. Closing the result ends it. */
  private static Closeable begin(Outage outage, TwoNodes line, String party) throws Exception {
    Node node = Objects.requireNonNull(line.nodes.get(party));
    Closeable end;
    if (outage == Outage.CLOSED) {
      // The node tests its disk with a file of this name.
      Path obstacle = Files.createDirectories(line.dataFolder(party).resolve("room/occupied"));
      line.extraPeerNames.add("east");
      node.reload(() -> line.config(party));
      end =
          () -> {
            Files.delete(obstacle);
            Files.delete(obstacle.getParent());
            line.extraPeerNames.add("west");
            node.reload(() -> line.config(party));
          };
    } else {
      var lock = lockOf(node);
      end = hold(outage == Outage.HUNG_READ ? lock.readLock() : lock.writeLock());
      if (outage == Outage.HUNG_READ) {
        Thread.ofVirtual().start(() -> takeAndRelease(lock.writeLock()));
      }
    }
    try {
      line.waitUntil(() -> usesLastKnownFlights(node.api()), "the list reports the outage");
      assertThat(list(node.api()))
          .noneMatch(each -> each.title().toString().contains("traffic are not being checked"));
    } catch (AssertionError e) {
      end.close();
      throw e;
    }
    return end;
  }

  static ReentrantReadWriteLock lockOf(Node node) throws ReflectiveOperationException {
    return (ReentrantReadWriteLock) read(node, "wiring", "recordState", "record", "record", "lock");
  }

  private static void takeAndRelease(Lock lock) {
    lock.lock();
    try {
      // Only the place in the queue matters.
    } finally {
      lock.unlock();
    }
  }

  /** Takes a lock on another thread, and holds it until the result is closed. */
  static Closeable hold(Lock lock) {
    CompletableFuture<Boolean> held = new CompletableFuture<>();
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    Thread test = Thread.currentThread();
    AtomicReference<List<StackTraceElement>> stuckAt = new AtomicReference<>(List.of());
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          lock.lock();
          try {
            held.complete(true);
            // The limit lets a test fail whose own thread waits for the lock.
            if (!released.completeOnTimeout(false, 50, TimeUnit.SECONDS).join()) {
              stuckAt.set(List.of(test.getStackTrace()));
            }
          } finally {
            lock.unlock();
          }
        });
    held.join();
    return () ->
        assertThat(released.complete(true))
            .as("the lock was held throughout, but the test waited at %s", stuckAt.get())
            .isTrue();
  }

  static Object read(Object start, String... path) throws ReflectiveOperationException {
    Object value = start;
    for (String name : path) {
      Field field = value.getClass().getDeclaredField(name);
      field.setAccessible(true);
      value = field.get(value);
    }
    return value;
  }

  private static Stream<TodoItem> list(LineApi api) {
    return api.todo().readList(TodoApi.Patience.BRIEF).items().stream();
  }

  private static boolean usesLastKnownFlights(LineApi api) {
    return list(api)
        .anyMatch(each -> each.title().toString().contains("use the last known flights"));
  }

  private static TodoItem awaitSound(TwoNodes line, String party, Predicate<TodoItem> isMeant) {
    List<TodoItem> found = new ArrayList<>();
    line.waitUntil(
        () -> found.addAll(list(line.api(party)).filter(TodoItem::sounds).filter(isMeant).toList()),
        "the danger sounds");
    return found.getFirst();
  }

  private static void acknowledge(TwoNodes line, String party, TodoItem item) {
    assertSucceeded(
        line.api(party).submit(new TodoRequest.AcknowledgeItems(List.of(item.key()), "duty", "")));
    assertThat(list(line.api(party)))
        .noneMatch(each -> each.key().equals(item.key()) && each.sounds());
  }

  @ParameterizedTest
  @CsvSource({"HUNG_WRITE,north", "HUNG_READ,south"})
  @RealTime
  void newDangersSoundAndNothingIsSentWhileTheRecordHangs(Outage outage, String party)
      throws Exception {
    assertDangersSoundAndNothingIsSent(outage, party);
  }

  @ParameterizedTest
  @CsvSource({"north", "south"})
  void newDangersSoundAndNothingIsSentWhileTheRecordIsClosed(String party) throws Exception {
    assertDangersSoundAndNothingIsSent(Outage.CLOSED, party);
  }

  private void assertDangersSoundAndNothingIsSent(Outage outage, String party) throws Exception {
    String other = party.equals(NORTH) ? SOUTH : NORTH;
    try (TwoNodes line = TwoNodes.forRunningTest(folder)) {
      TrafficConfig feed = ScriptedFlights.feed(folder.resolve("feed.csv"), OURS, DARK);
      TrafficConfig automatic =
          new TrafficConfig(
              feed.feeds(),
              feed.minima(),
              feed.jitterFt(),
              feed.lookAheadS(),
              feed.conformance(),
              new AlertConfig(
                  AlertConfig.WarningSender.AUTOMATIC,
                  true,
                  AlertConfig.AdviceSwitch.ON,
                  AlertConfig.SoundChoice.THREATS));
      line.northTrafficConfig = automatic;
      line.southTrafficConfig = automatic;
      start(line).agreeOnTerms();
      LineApi api = line.api(party);
      String foreign =
          ScriptedFlights.activate(line, line.api(other), "THEIRS", "47 N 8.15 E", 30_000);
      String own = ScriptedFlights.activate(line, api, "OURS", "47 N 8 E", 30_000);
      line.awaitAllEntriesConfirmedAtSouth();
      // The item of a conflict comes from the record, and stays in the list during the outage.
      line.waitUntil(
          () -> list(api).anyMatch(each -> each.subject() instanceof FlightViews.Conflict),
          "the conflict is listed");

      assertSucceeded(api.submit(new TrafficRequest.FlownBy(own, "OURS", null, null, null, null)));

      try (Closeable _ = begin(outage, line, party)) {
        runFeed(api);

        TodoItem alert =
            awaitSound(line, party, each -> each.subject() instanceof TrafficViews.Alert);
        AlertViews.Detail detail =
            api.alerts().alert(alert.subjectAs(TrafficViews.Alert.class).number()).orElseThrow();
        assertThat(List.of(detail.alert().first(), detail.alert().second()))
            .filteredOn(TrafficViews.Aircraft::own)
            .extracting(TrafficViews.Aircraft::callsign)
            .containsExactly("OURS");
        assertThat(detail.advice()).isNotEmpty();
        acknowledge(line, party, alert);

        acknowledge(
            line,
            party,
            awaitSound(
                line,
                party,
                each ->
                    each.subject() instanceof ProximityViews.Warning warning
                        && warning.entity().equals(foreign)));
        assertThat(api.ownAircraft().conformance())
            .extracting(ConformanceViews.Flight::label)
            .containsExactly("OURS");
        assertThat(api.alerts().alerts(true)).allMatch(each -> each.life().warned() == null);
        assertThat(line.api(other).messages().alarms()).isEmpty();
      }

      line.waitUntil(() -> !usesLastKnownFlights(api), "the flights are current again");
      line.waitUntil(() -> !line.api(other).messages().alarms().isEmpty(), "the WARNING is sent");
    }
  }

  @Test
  @RealTime
  void keepOutThatArrivesWhileTheRecordHangsIsChecked() throws Exception {
    assertKeepOutIsChecked(Outage.HUNG_WRITE);
  }

  @Test
  void keepOutThatArrivesWhileTheRecordIsClosedIsChecked() throws Exception {
    assertKeepOutIsChecked(Outage.CLOSED);
  }

  private void assertKeepOutIsChecked(Outage outage) throws Exception {
    try (TwoNodes line = newLine(OURS)) {
      start(line).agreeOnTerms();
      ScriptedFlights.activate(line, line.north(), "OURS", "47 N 8.05 E", 30_000);
      runFeed(line.north());
      line.waitUntil(
          () -> !line.north().boundaries().ownTrackIds().isEmpty(), "our aircraft is seen");

      try (Closeable _ = begin(outage, line, NORTH)) {
        var area =
            new KeepOutRequest.KeepOutVolume(
                List.of("47 N 8 E"), "20 NM", null, null, null, null, null);
        assertSucceeded(line.south().submit(new KeepOutRequest.SendKeepOut(area, null)));

        acknowledge(
            line,
            NORTH,
            awaitSound(
                line,
                NORTH,
                each ->
                    each.subject() instanceof ProximityViews.Warning warning && warning.keepOut()));
      }
    }
  }

  @Test
  @RealTime
  void sharedPositionsAreCheckedWhileTheRecordHangs() throws Exception {
    assertSharedPositionsAreChecked(Outage.HUNG_WRITE);
  }

  @Test
  void sharedPositionsAreCheckedWhileTheRecordIsClosed() throws Exception {
    assertSharedPositionsAreChecked(Outage.CLOSED);
  }

  private void assertSharedPositionsAreChecked(Outage outage) throws Exception {
    try (TwoNodes line = newLine(OURS)) {
      start(line).agreeOnTerms(termsWithSharing(line));
      String own = ScriptedFlights.activate(line, line.north(), "OURS", "47 N 8.1 E", 30_000);
      ScriptedFlights.activate(line, line.south(), "DARK", "47 N 8.4 E", 30_000);
      assertSucceeded(
          line.north().submit(new TrafficRequest.FlownBy(own, "OURS", null, null, null, null)));

      try (Closeable _ = begin(outage, line, NORTH)) {
        runFeed(line.north());
        runFeed(line.south());

        acknowledge(
            line, NORTH, awaitSound(line, NORTH, each -> each.kind() == ItemKind.REPORTED_ALERT));
      }
    }
  }

  @Test
  @RealTime
  void dangerIsPagedWhileTheRecordHangs() throws Exception {
    try (RecordingHttpServer pager = new RecordingHttpServer();
        TwoNodes line = newLine(OURS, DARK)) {
      line.northConnectors = TrafficReloadTest.pagerAt(pager, line);
      start(line).agreeOnTerms();

      try (Closeable _ = begin(Outage.HUNG_WRITE, line, NORTH)) {
        runFeed(line.north());
        line.waitUntil(() -> hasEvent(pager, "alarm.raised"), "the alert is paged");
        assertSucceeded(line.north().submit(new AlertRequest.Accept(List.of(1L), "duty", "")));
        line.waitUntil(
            () -> hasEvent(pager, "alarm.acknowledged"), "its acknowledgement is reported");
      }
    }
  }

  private static boolean hasEvent(RecordingHttpServer pager, String type) {
    return pager.requests().stream()
        .anyMatch(each -> each.body().contains(type) && each.body().contains("traffic"));
  }
}
