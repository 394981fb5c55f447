package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.assertSucceeded;

import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.Request;
import hotline.api.request.TodoRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.Views;
import hotline.node.scenario.TwoNodes;
import hotline.node.wiring.Node;
import hotline.testkit.Await;
import hotline.testkit.TestClock;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Two nodes, and the means to take the record of one of them away. */
abstract class OutageScenario extends SharingScenario {
  /** The states in which a record cannot be read. */
  enum Outage {
    /** The record's lock is held, and the node has not noticed that yet. */
    LOCKED,
    /** The record's lock is held, and the node has noticed that. */
    STALLED,
    /** A reload has closed the record, and it cannot be opened again. */
    CLOSED
  }

  private @Nullable TwoNodes usedLine;

  /** Makes a line the one whose simulated time passes during {@link #await}. */
  TwoNodes use(TwoNodes line) {
    usedLine = line;
    return line;
  }

  /** Starts both nodes. In real time they get ports, without which the rules have no threads. */
  TwoNodes start(TwoNodes line) throws IOException {
    use(line).servesHttp = TestClock.isRealTime();
    line.start().agreeOnTerms().awaitAllEntriesConfirmedAtSouth();
    return line;
  }

  TwoNodes startWithoutFeeds() throws IOException {
    return start(TwoNodes.forRunningTest(folder));
  }

  /** Begins an outage. Closing the result ends it. All but {@code CLOSED} need real time. */
  static Closeable begin(Outage outage, TwoNodes line, String party) throws Exception {
    Node node = Objects.requireNonNull(line.nodes.get(party));
    if (outage == Outage.CLOSED) {
      // The node tests its disk with a file of this name.
      Path obstacle = Files.createDirectories(line.dataFolder(party).resolve("room/occupied"));
      reopen(line, party);
      return () -> {
        Files.delete(obstacle);
        Files.delete(obstacle.getParent());
        reopen(line, party);
      };
    }
    TestClock.requireRealTime("A locked record");
    Closeable held = LastKnownFlightsTest.hold(LastKnownFlightsTest.lockOf(node).writeLock());
    if (outage == Outage.LOCKED) {
      return held;
    }
    Object record = LastKnownFlightsTest.read(node, "wiring", "recordState", "record", "record");
    @SuppressWarnings("unchecked") // The class of the keys is not accessible.
    var operations =
        (Map<Object, Long>)
            LastKnownFlightsTest.read(record, "stallDetector", "startNsByOperation");
    Object operation = new Object();
    operations.put(operation, System.nanoTime() - Duration.ofMinutes(1).toNanos());
    return () -> {
      operations.remove(operation);
      held.close();
    };
  }

  static void reload(TwoNodes line, String party) {
    Objects.requireNonNull(line.nodes.get(party)).reload(() -> line.config(party));
  }

  /** Reloads settings that differ in a peer, so that the record is reopened. */
  static void reopen(TwoNodes line, String party) {
    line.extraPeerNames.add("guest" + line.extraPeerNames.size());
    reload(line, party);
  }

  static String submit(LineApi api, Request request) {
    return Objects.requireNonNull(assertSucceeded(api.submit(request)).id());
  }

  static String send(LineApi api, MessageKind kind) {
    return submit(api, MessageRequest.Send.toAll(kind, "Now.", "en"));
  }

  static KeepOutRequest.KeepOutVolume circle(String centre, String radius) {
    return new KeepOutRequest.KeepOutVolume(List.of(centre), radius, null, null, null, null, null);
  }

  static List<TodoItem> list(LineApi api) {
    return api.todo().readList(TodoApi.Patience.BRIEF).items();
  }

  static Predicate<TodoItem> warning(String code) {
    return each -> each.subject() instanceof Views.Trouble warning && warning.code().equals(code);
  }

  static String textOf(TodoItem warning) {
    return warning.subjectAs(Views.Trouble.class).sentence().toString();
  }

  static Predicate<TodoItem> about(String messageId) {
    return each -> messageId.equals(each.statementId());
  }

  /** Waits for a condition. In real time it omits the diagnostics, since a node may be locked. */
  void await(LineApi api, String description, BooleanSupplier condition) {
    if (!TestClock.isRealTime()) {
      Objects.requireNonNull(usedLine).waitUntil(condition, description);
      return;
    }
    Await.atMost(Duration.ofSeconds(40))
        .pollingEvery(Duration.ofMillis(25))
        .until(
            condition::getAsBoolean,
            () ->
                description
                    + list(api).stream().map(each -> each.key() + " " + each.state()).toList());
  }

  TodoItem awaitSound(LineApi api, Predicate<TodoItem> isMeant) {
    List<TodoItem> found = new ArrayList<>();
    await(
        api,
        "the item sounds",
        () -> found.addAll(list(api).stream().filter(isMeant.and(TodoItem::sounds)).toList()));
    return found.getFirst();
  }

  void awaitNone(LineApi api, Predicate<TodoItem> isMeant) {
    await(api, "no such item is listed", () -> list(api).stream().noneMatch(isMeant));
  }

  /** Waits until an item sounds, acknowledges it, and waits until it is silent. */
  void acknowledge(LineApi api, Predicate<TodoItem> isMeant) {
    String key = awaitSound(api, isMeant).key();
    assertSucceeded(api.submit(new TodoRequest.AcknowledgeItems(List.of(key), "duty", "")));
    awaitNone(api, isMeant.and(TodoItem::sounds));
  }
}
