package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.NORTH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.alarm.WarningKind;
import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TodoItem;
import hotline.api.view.MessageKind;
import hotline.api.view.Views;
import hotline.api.view.traffic.EncounterViews.EncounterLog;
import hotline.node.scenario.TwoNodes;
import hotline.node.store.DamagedDatabaseException;
import hotline.node.store.NodeDatabase;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import hotline.testkit.SqliteDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that a node reports damaged databases, and continues to sound alerts and STOPs. */
@GateTest
@RealTime
class DamagedDatabaseTest extends OutageScenario {
  private static EncounterLog log(LineApi api) {
    return api.encounters().encounterLog("", "", "alert", false, "", 0, 100);
  }

  private static boolean isDamageWarning(TodoItem item) {
    return item.subject() instanceof Views.Trouble warning
        && warning.id().kind() == WarningKind.DATABASE_DAMAGED;
  }

  private void awaitSilentWarningAbout(LineApi api, List<String> databases) {
    await(
        api,
        "the warning names " + databases,
        () ->
            list(api).stream()
                .filter(each -> isDamageWarning(each) && !each.sounds())
                .map(each -> each.subjectAs(Views.Trouble.class).sentence().toString())
                .anyMatch(text -> databases.stream().allMatch(text::contains)));
  }

  private void awaitLoggedAlert(LineApi api) {
    await(api, "the alert is logged", () -> !log(api).encounters().isEmpty());
  }

  private void assertAlertAndStopWork(TwoNodes line) {
    assertThat(items(line.north(), ItemKind.PREDICTED_SEPARATION_LOSS)).isNotEmpty();
    var _ = awaitSound(line.north(), about(send(line.south(), MessageKind.STOP)));
  }

  @Test
  void filesThatAreDamagedAtTheStartAreSetAsideAndReportedUntilTheyAreMoved() throws IOException {
    List<String> names = List.of("alerts.db", "messages.db", "proximity.db", "tracks.db");
    try (TwoNodes line = start(newLine(OURS, DARK))) {
      Path data = line.dataFolder(NORTH);
      line.waitUntil(() -> Files.exists(data.resolve("tracks.db")), "the tracks are recorded");
      String earlierStop = send(line.south(), MessageKind.STOP);
      var _ = awaitSound(line.north(), about(earlierStop));
      line.stop(NORTH);
      for (String each : names) {
        SqliteDamage.zeroPages(data.resolve(each));
        Files.copy(data.resolve(each), folder.resolve(each));
      }

      LineApi north = line.start(NORTH).api();
      runFeed(north);

      awaitSilentWarningAbout(north, names);
      awaitLoggedAlert(north);
      assertThat(log(north).incompleteUntil()).isNotNull();
      assertAlertAndStopWork(line);
      var _ = awaitSound(north, about(earlierStop));
      for (String each : names) {
        Path setAside = data.resolve(each + ".damaged");
        assertThat(setAside).hasSameBinaryContentAs(folder.resolve(each));
        Files.delete(setAside);
      }
      awaitNone(north, DamagedDatabaseTest::isDamageWarning);
      assertThat(log(north).incompleteUntil()).isNotNull();
    }
  }

  @Test
  void historiesThatAreDamagedWhileRunningAreReplacedAndTheOthersAreReported() throws IOException {
    try (TwoNodes line = start(newLine(OURS, DARK))) {
      Path data = line.dataFolder(NORTH);
      LineApi north = line.north();
      ScriptedFlights.activate(line, north, "OURS", "47 N 8.1 E", 30_000);
      runFeed(north);
      awaitLoggedAlert(north);
      assertThat(log(north).incompleteUntil()).isNull();

      // The node finds this damage itself, when it next writes.
      SqliteDamage.zeroPages(data.resolve("alerts.db"));
      SqliteDamage.zeroPages(data.resolve("tracks.db"));

      await(
          north,
          "both files are set aside",
          () ->
              Stream.of("alerts.db.damaged", "tracks.db.damaged")
                      .allMatch(each -> Files.exists(data.resolve(each)))
                  && north.line().troubles().stream()
                      .map(each -> each.id().kind())
                      .noneMatch(
                          List.of(WarningKind.ALERTS_NOT_STORED, WarningKind.TRAFFIC_NOT_RECORDED)
                              ::contains));
      awaitLoggedAlert(north);
      assertThat(log(north).incompleteUntil()).isNotNull();
      await(north, "tracks are recorded again", () -> log(north).tracksSince() != null);
      try (var stored =
          NodeDatabase.open(
              data.resolve("alerts.db"), NodeDatabase.Opener.FILE_OPENER, List.of())) {
        assertThat(stored.read("SELECT number FROM strip", row -> row.getLong(1))).isNotEmpty();
      }

      List<String> others = List.of("messages.db", "private.db", "proximity.db");
      for (String each : others) {
        SqliteDamage.zeroPages(data.resolve(each));
        assertThatThrownBy(() -> NodeDatabase.check(data.resolve(each)))
            .isInstanceOf(DamagedDatabaseException.class);
      }

      awaitSilentWarningAbout(north, others);
      assertAlertAndStopWork(line);
      assertThat(data.resolve("messages.db.damaged")).doesNotExist();
      assertThat(data.resolve("proximity.db.damaged")).doesNotExist();
    }
  }
}
