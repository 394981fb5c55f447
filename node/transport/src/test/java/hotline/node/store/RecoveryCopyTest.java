package hotline.node.store;

import static hotline.node.store.NodeDatabase.Opener.FILE_OPENER;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import hotline.testkit.SqliteDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damages a database with a long log and a small table, of which only the latter is copied. */
class RecoveryCopyTest {
  private static final int PAGE_BYTES = 4_096;
  private static final int LOG_ROWS = 300;

  /** Each row of the log has 400 bytes, so a page holds at most this many. */
  private static final int ROWS_PER_PAGE = 10;

  private static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE IF NOT EXISTS log (id INTEGER PRIMARY KEY, text TEXT NOT NULL) STRICT",
          "CREATE TABLE IF NOT EXISTS flight (name TEXT PRIMARY KEY) STRICT, WITHOUT ROWID");

  @TempDir Path folder;
  private Path file;
  private final Set<String> damagedTables = new HashSet<>();

  @BeforeEach
  void fill() throws IOException {
    file = folder.resolve("a.db");
    try (NodeDatabase database = open(file)) {
      database.inTransaction(() -> {
        for (int id = 1; id <= LOG_ROWS; id++) {
          int _ = database.executeUpdate("INSERT INTO log VALUES (?, ?)", id, "x".repeat(400));
        }
      });
      int _ = database.executeUpdate("INSERT INTO flight VALUES ('KEPT'), ('DELETED')");
      long _ =
          new RecoveryCopy(file, Map.of())
              .write(database, Map.of("flight", "SELECT * FROM main.flight"), "");
      int _ = database.executeUpdate("DELETE FROM flight WHERE name = 'DELETED'");
      int _ = database.executeUpdate("INSERT INTO flight VALUES ('LATER')");
    }
  }

  private NodeDatabase open(Path database) throws IOException {
    damagedTables.clear();
    return new RecoveryCopy(database, Map.of())
        .openOrRecover(
            FILE_OPENER,
            SCHEMA,
            List.of(),
            damaged -> {
              damagedTables.addAll(damaged);
              return List.of();
            });
  }

  private static List<String> flightsIn(NodeDatabase database) throws IOException {
    return database.read("SELECT name FROM flight", row -> row.getString(1));
  }

  private static int logRowsIn(NodeDatabase database) throws IOException {
    return database.read("SELECT id FROM log", row -> row.getLong(1)).size();
  }

  @Test
  void lostHeaderCostsNoRow() throws IOException {
    SqliteDamage.zeroSector(file, 0);
    byte[] damaged = Files.readAllBytes(file);

    try (NodeDatabase database = open(file)) {
      assertThat(flightsIn(database)).containsOnly("KEPT", "LATER");
      assertThat(logRowsIn(database)).isEqualTo(LOG_ROWS);
    }
    assertThat(damagedTables).isEmpty();
    assertThat(folder.resolve("a.db.damaged")).hasBinaryContent(damaged);
    for (Path each : List.of(file, folder.resolve(".a.db.copy"))) {
      assertThat(Files.getPosixFilePermissions(each))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
  }

  @GateTest
  @Test
  void lostPageCostsOnlyItsRows() throws IOException {
    // The second page is the root of the log, and the third holds all the flights.
    for (long page = 3; page < Files.size(file) / PAGE_BYTES; page++) {
      Path other = Files.copy(file, folder.resolve(page + ".db"));
      SqliteDamage.zeroSector(other, page * PAGE_BYTES);

      try (NodeDatabase database = open(other)) {
        assertThat(logRowsIn(database))
            .as("page %s", page)
            .isBetween(LOG_ROWS - ROWS_PER_PAGE, LOG_ROWS - 1);
        assertThat(flightsIn(database)).containsOnly("KEPT", "LATER");
      }
      assertThat(damagedTables).containsOnly("log");
    }
  }

  @Test
  void lostTableComesFromTheCopy() throws IOException {
    SqliteDamage.zeroSector(file, 2 * PAGE_BYTES);

    try (NodeDatabase database = open(file)) {
      assertThat(flightsIn(database)).containsOnly("KEPT", "DELETED");
      assertThat(logRowsIn(database)).isEqualTo(LOG_ROWS);
    }
    assertThat(damagedTables).containsOnly("flight");
  }

  @Test
  void databaseOpensEmptyIfTheCopyIsDamagedToo() throws IOException {
    SqliteDamage.zeroSector(file, 0);
    SqliteDamage.zeroSector(folder.resolve(".a.db.copy"), 0);

    try (NodeDatabase database = open(file)) {
      assertThat(flightsIn(database)).isEmpty();
    }
    assertThat(damagedTables).containsOnly("flight", "log");
  }

  @Test
  void recoveryThatWasInterruptedBeforeItsLastStepIsCompleted() throws IOException {
    Files.move(file, folder.resolve(".a.db.recovered"));

    try (NodeDatabase database = open(file)) {
      assertThat(logRowsIn(database)).isEqualTo(LOG_ROWS);
    }
  }
}
