package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import hotline.api.Reply;
import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.AlertRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.request.StripRequest;
import hotline.api.request.TodoRequest;
import hotline.api.view.NoticeStatus;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.SqliteDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a node says when it cannot store an action, or has lost what it had stored. */
@GateTest
class LostDataTest extends OutageScenario {

  /** Lets our aircraft fly until the node has stored its strip, and returns the strip's number. */
  private static long fly(TwoNodes line) throws IOException {
    LineApi north = line.north();
    ScriptedFlights.activate(line, north, "OURS", "47 N 8.05 E", 30_000);
    runFeed(north);
    Path inventory = line.dataFolder(NORTH).resolve("watched.json");
    line.waitUntil(
        () -> Files.exists(inventory) && contentOf(inventory.toFile()).contains("OURS"),
        "the aircraft is noted");
    return north.ownAircraft().strips().getFirst().number();
  }

  private static LineApi restart(TwoNodes line) throws IOException {
    line.stop(NORTH);
    return line.start(NORTH).api();
  }

  /** Checks that a loss sounds at each start until it is acknowledged, and then at none. */
  private void assertSoundsOnce(TwoNodes line, Predicate<TodoItem> isLoss) throws IOException {
    acknowledge(restart(line), isLoss);
    LineApi north = restart(line);
    assertThat(north.todo().readList(TodoApi.Patience.LONG).items())
        .filteredOn(isLoss)
        .singleElement()
        .matches(each -> each.state() == TodoItem.State.ACCEPTED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void lostStripsSoundOnceAndNameTheAircraft(boolean isDeleted) throws IOException {
    try (TwoNodes line = start(newLine(OURS))) {
      var _ = fly(line);
      line.stop(NORTH);
      Path file = line.dataFolder(NORTH).resolve("alerts.db");
      if (isDeleted) {
        Files.delete(file);
      } else {
        SqliteDamage.zeroPages(file);
      }

      LineApi north = line.start(NORTH).api();
      assertThat(textOf(awaitSound(north, warning("strips-lost")))).contains("OURS");
      assertSoundsOnce(line, warning("strips-lost"));

      line.advanceClockMinutes(12 * 60 + 1);
      assertThat(list(restart(line))).anyMatch(warning("strips-lost"));
      line.stop(NORTH);
      line.settleClock(NORTH);
      awaitNone(line.start(NORTH).api(), warning("strips-lost"));
    }
  }

  @Test
  void nothingSoundsIfNothingWasLost() throws IOException {
    try (TwoNodes line = start(newLine(OURS))) {
      line.stop(NORTH);
      SqliteDamage.zeroPages(line.dataFolder(NORTH).resolve("alerts.db"));
      assertThat(list(line.start(NORTH).api())).noneMatch(warning("strips-lost"));

      var _ = fly(line);
      assertThat(restart(line).line().troubles()).noneMatch(each -> each.code().endsWith("s-lost"));
    }
  }

  @Test
  void lostVolumesSoundOnceUntilTheirFlightEnds() throws IOException {
    try (TwoNodes line = startWithoutFeeds()) {
      String flight = ScriptedFlights.activate(line, line.north(), "OURS", "47 N 8 E", 30_000);
      String reference = line.findNotice(line.north(), flight).reference();
      line.stop(NORTH);
      Files.delete(line.dataFolder(NORTH).resolve("private.db"));
      SqliteDamage.deleteRecoveryCopy(line.dataFolder(NORTH).resolve("private.db"));

      LineApi north = line.start(NORTH).api();
      assertThat(textOf(awaitSound(north, warning("volumes-lost")))).contains(reference);
      assertSoundsOnce(line, warning("volumes-lost"));

      assertSucceeded(
          line.north().submit(new NoticeRequest.ChangeState(flight, NoticeStatus.ENDED)));
      awaitNone(line.north(), warning("volumes-lost"));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 365})
  void clockThatIsAheadDoesNotEndTheAlarmForLostVolumes(int days) throws IOException {
    try (TwoNodes line = startWithoutFeeds()) {
      assertSucceeded(line.north().submit(line.circleNotice("47 N 8 E", "5 NM", 30_000, 60)));
      line.waitUntil(
          () -> !line.north().notices().notices(false).isEmpty(), "the flight is recorded");
      line.stop(NORTH);
      Files.delete(line.dataFolder(NORTH).resolve("private.db"));
      SqliteDamage.deleteRecoveryCopy(line.dataFolder(NORTH).resolve("private.db"));
      String alarm = awaitSound(line.start(NORTH).api(), warning("volumes-lost")).key();

      line.advanceClockMinutes(days * 24 * 60);
      assertThat(awaitSound(restart(line), warning("volumes-lost")).key()).isEqualTo(alarm);
      line.advanceClockMinutes(-days * 24 * 60);
      assertThat(awaitSound(restart(line), warning("volumes-lost")).key()).isEqualTo(alarm);

      line.advanceClockMinutes(days * 24 * 60);
      line.stop(NORTH);
      line.settleClock(NORTH);
      awaitNone(line.start(NORTH).api(), warning("volumes-lost"));
    }
  }

  @Test
  void actionsOnAircraftAreStoredOrSayThatTheyAreNot() throws Exception {
    try (TwoNodes line = start(newLine(OURS, DARK))) {
      LineApi north = line.north();
      long strip = fly(line);
      TodoItem alert = awaitSound(north, each -> each.kind() == ItemKind.PREDICTED_SEPARATION_LOSS);
      String url = "jdbc:sqlite:" + line.dataFolder(NORTH).resolve("alerts.db");

      try (Connection other = DriverManager.getConnection(url);
          var statement = other.createStatement()) {
        statement.execute("BEGIN IMMEDIATE");
        for (Request each :
            List.<Request>of(
                new TodoRequest.AcknowledgeItems(List.of(alert.key()), "duty", ""),
                new AlertRequest.Nuisance(1, true, "duty", ""),
                new StripRequest.Release(List.of(strip), "duty", ""))) {
          Reply reply = assertSucceeded(north.submit(each));
          assertThat(reply.notKept()).as("%s", each).isTrue();
          assertThat(reply.sentence().toString()).contains("NOT saved");
        }
        statement.execute("ROLLBACK");

        await(
            north,
            "a reply confirms the storage",
            () -> !north.submit(new AlertRequest.Nuisance(1, true, "duty", "")).notKept());
        try (var rows =
            statement.executeQuery("SELECT 1 FROM strip_release, alert WHERE nuisance_us")) {
          assertThat(rows.next()).isTrue();
        }
      }
    }
  }

  @Test
  void acknowledgementSaysThatItIsNotStored() throws IOException {
    try (TwoNodes line = startWithoutFeeds()) {
      // A folder in the place of the temporary file makes the write fail.
      Files.createDirectories(line.dataFolder(NORTH).resolve("acknowledged.json.new/occupied"));
      Objects.requireNonNull(line.nodes.get(NORTH))
          .reload(() -> {
            throw new IOException("hotline.toml cannot be parsed");
          });
      String key = awaitSound(line.north(), warning("not-reloaded")).key();

      Reply reply = line.north().submit(new TodoRequest.AcknowledgeItems(List.of(key), "duty", ""));
      assertThat(assertSucceeded(reply).notKept()).isTrue();
      awaitNone(line.north(), warning("not-reloaded").and(TodoItem::sounds));
    }
  }
}
