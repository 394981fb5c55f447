package hotline.node.watch.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import hotline.node.base.Micros;
import hotline.node.store.NodeDatabase;
import hotline.node.watch.encounter.EncounterService;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.danger.AircraftCondition;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerEvent;
import hotline.safetynet.danger.DangerFacts;
import hotline.safetynet.danger.DangerKind;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * Opens a dump of a running node's {@code alerts.db}, so that renaming a stored field cannot go
 * unnoticed.
 */
class StoredDangersTest {
  private static final long STORED_US = 1_798_739_800_000_000L;

  private static Path loadDump(Path folder) throws IOException {
    Path file = folder.resolve("alerts.db");
    List<String> dump =
        Files.readAllLines(
            ProjectRoot.resolve(
                "node/watch/src/test/resources/hotline/node/watch/alert/alerts-0.6.0.sql"));
    NodeDatabase.open(file, NodeDatabase.Opener.FILE_OPENER, dump).close();
    return file;
  }

  @Test
  void expiryLeavesNoTrackInTheFileButKeepsTheStatistics(@TempDir Path folder) throws IOException {
    Path file = loadDump(folder);
    String[] tracks = {"a10002", "a10003", "a10007", "CROSS", "LOST1", "AEA1516", "LANDED1"};
    try (var database =
        NodeDatabase.open(file, NodeDatabase.Opener.FILE_OPENER, StripStore.SCHEMA)) {
      database.executeUpdate(
          "INSERT INTO strip VALUES (1, ?), (2, ?)",
          JsonMapper.shared().writeValueAsString(Map.of("state", "LANDED", "flight", "LANDED1")),
          JsonMapper.shared().writeValueAsString(Map.of("state", "AIRBORNE", "flight", "FLYING1")));
    }
    assertThat(file).content(StandardCharsets.ISO_8859_1).contains(tracks);

    try (var store = new DangerStore(file, NodeDatabase.Opener.FILE_OPENER)) {
      store.deleteBefore(STORED_US + 86_400_000_000L);
      assertThat(store.count(Micros.toInstant(STORED_US), 0).raised()).isEqualTo(2);
    }

    assertThat(file)
        .content(StandardCharsets.ISO_8859_1)
        .doesNotContain(tracks)
        .contains("FLYING1");
  }

  @Test
  void dangersDoubtsAndCrossingsAreRestored(@TempDir Path folder) throws IOException {
    Path file = loadDump(folder);
    SafetyNet net = new SafetyNet(() -> {});
    try (var store = new DangerStore(file, NodeDatabase.Opener.FILE_OPENER)) {
      store.restore(net, STORED_US, STORED_US);
      store.save(net.dangers().stream().toList(), _ -> false, STORED_US, Micros::toInstant);
      var log =
          new EncounterService(
              () -> Instant.parse("2027-01-01T00:00:00Z"),
              () -> Optional.of(store.encounters()),
              Optional::empty);
      assertThat(new String(log.exportEncounters("", "", "", false, ""), StandardCharsets.UTF_8))
          .contains(
              ",area,1,,LOST1,a10001,yes,The River,", ",6.258,,collision-course | contact-lost,")
          .contains(
              ",alert,39,,AEA1516 | RYR8809,'341583 | fca37c,no,,47.13286,7.39957,1.031,0,infringed",
              ",73,\"AEA1516 after 27 s: DESCEND TO FL360");
    }
    assertThat(net.dangers().stream())
        .hasSize(3)
        .noneMatch(Danger::hasEnded)
        .allMatch(each -> each.place() != null);
    Danger alert = net.alerts().find(2).orElseThrow();
    assertThat(alert.aircraft("a10002").name()).isEqualTo("NORDO2");
    assertThat(alert.latest(DangerEvent.Type.ADVISED).orElseThrow().detail())
        .startsWith("TURN_RIGHT");
    assertThat(net.dangers().of(DangerKind.AREA, "").list().getFirst().title().line())
        .isEqualTo("The River");
    assertThat(net.carried().doubts())
        .singleElement()
        .matches(each -> each.address().equals("a10007") && each.hasLostIntegrity());
    assertThat(net.crossings().list(STORED_US))
        .singleElement()
        .matches(each -> "CROSS".equals(each.callsign()) && each.toOurSide());
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "365, 0"})
  void doubtsAgeOnlyWithTheSettledTime(int settledDays, int doubts, @TempDir Path folder)
      throws IOException {
    SafetyNet net = new SafetyNet(() -> {});
    try (var store = new DangerStore(loadDump(folder), NodeDatabase.Opener.FILE_OPENER)) {
      long nowUs = STORED_US + TimeUnit.DAYS.toMicros(365);
      store.restore(net, nowUs, STORED_US + TimeUnit.DAYS.toMicros(settledDays));
      assertThat(net.carried().doubts())
          .filteredOn(each -> nowUs - each.seenUs() < TimeUnit.HOURS.toMicros(12))
          .hasSize(doubts);
    }
  }

  @Test
  void mergeThatFailsHalfWayChangesNothingAndIsRepeated(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("alerts.db");
    new DangerStore(file, NodeDatabase.Opener.FILE_OPENER).close();
    List<String> retired =
        List.of(
            "CREATE TABLE backstop_encounter AS SELECT * FROM encounter",
            "INSERT INTO backstop_encounter (kind, party, raised_us, number) VALUES ('BACKSTOP', '', 1, 1)",
            "CREATE TABLE level_danger (wrong)");
    NodeDatabase.open(file, NodeDatabase.Opener.FILE_OPENER, retired).close();
    assertThatIOException()
        .isThrownBy(() -> new DangerStore(file, NodeDatabase.Opener.FILE_OPENER));
    assertThat(kindsOfEncounters(file, "DROP TABLE level_danger")).isEmpty();

    new DangerStore(file, NodeDatabase.Opener.FILE_OPENER).close();
    assertThat(kindsOfEncounters(file)).containsExactly("BACKSTOP");
  }

  private static List<String> kindsOfEncounters(Path file, String... sql) throws IOException {
    try (var database = NodeDatabase.open(file, NodeDatabase.Opener.FILE_OPENER, List.of(sql))) {
      return database.read("SELECT kind FROM encounter", row -> row.getString(1));
    }
  }

  @ParameterizedTest
  @CsvSource({"EMERGENCY, aircraft_danger", "OTHER_LEVELS, level_danger"})
  void dangerInARetiredTableIsRestored(DangerKind kind, String table, @TempDir Path folder)
      throws IOException {
    Path file = folder.resolve("alerts.db");
    var facts =
        DangerFacts.of(
            new AircraftCondition("HAWK1", "7700", STORED_US),
            new DangerFacts.Involved("a10001", "HAWK1", true, false),
            null);
    var raised = new DangerEvent(DangerEvent.Type.RAISED, STORED_US, 1, "", "");
    SafetyNet net = new SafetyNet(() -> {});
    try (var store = new DangerStore(file, NodeDatabase.Opener.FILE_OPENER)) {
      store.save(
          List.of(new Danger(kind, "", 7, 1, null, facts, null, List.of(raised), null)),
          _ -> false,
          STORED_US,
          Micros::toInstant);
    }
    List<String> retiring =
        List.of("CREATE TABLE " + table + " AS SELECT * FROM danger", "DELETE FROM danger");
    NodeDatabase.open(file, NodeDatabase.Opener.FILE_OPENER, retiring).close();

    try (var store = new DangerStore(file, NodeDatabase.Opener.FILE_OPENER)) {
      store.restore(net, STORED_US, STORED_US);
    }
    assertThat(net.dangers().of(kind, "").find(7).orElseThrow().hasEnded()).isFalse();
    try (var database = NodeDatabase.open(file, NodeDatabase.Opener.FILE_OPENER, List.of())) {
      assertThat(database.hasTable(table)).isFalse();
    }
  }
}
