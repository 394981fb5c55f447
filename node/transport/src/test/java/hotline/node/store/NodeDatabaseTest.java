package hotline.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.testkit.GateTest;
import hotline.testkit.SqliteDamage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.DriverManager;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeDatabaseTest {
  private static final List<String> SCHEMA_STATEMENTS =
      List.of("CREATE TABLE IF NOT EXISTS a (b TEXT)");

  @TempDir Path folder;

  /**
   * The database contains exact volumes and call signs, so only its owner may read it. Opening the
   * database corrects any looser file permissions.
   */
  @Test
  void databaseFilesAreOwnerOnly() throws Exception {
    Path file = folder.resolve("private.db");
    for (int start = 0; start < 2; start++) {
      try (NodeDatabase database = openDatabase(file)) {
        int _ = database.executeUpdate("INSERT INTO a VALUES (?)", "TEST01");
        try (Stream<Path> files = Files.list(folder)) {
          for (Path each : files.toList()) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(each)))
                .as(each.toString())
                .isEqualTo("rw-------");
          }
        }
      }
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    }
  }

  /**
   * Opening a database must not depend on the temporary directory for SQLite's native library,
   * because many systems forbid executing code from there.
   */
  @GateTest
  @Test
  void opensWithoutATemporaryDirectory() throws Exception {
    Process child =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + folder.resolve("none"),
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                OpenDatabaseMain.class.getName(),
                folder.resolve("private.db").toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(child.waitFor()).as(output).isZero();
    assertThat(folder).isDirectoryNotContaining(each -> !each.endsWith("private.db"));
  }

  /** The main class of a child process that opens and closes the database named by its argument. */
  static final class OpenDatabaseMain {
    private OpenDatabaseMain() {}

    public static void main(String[] arguments) throws IOException {
      openDatabase(Path.of(arguments[0])).close();
    }
  }

  private static NodeDatabase openDatabase(Path file) throws IOException {
    return NodeDatabase.open(file, NodeDatabase.Opener.FILE_OPENER, SCHEMA_STATEMENTS);
  }

  @Test
  void sqlStatementIsUsableAgainAfterFailure() throws Exception {
    try (NodeDatabase database = openDatabase(folder.resolve("private.db"))) {
      String insert = "INSERT INTO a VALUES (?)";
      int _ = database.executeUpdate(insert, "first");
      var _ = database.readFirst("PRAGMA max_page_count=1", row -> row.getInt(1));
      assertThatThrownBy(() -> database.executeUpdate(insert, "x".repeat(10_000)))
          .isInstanceOf(DiskFullException.class);
      int _ = database.executeUpdate(insert, "second");
      for (String each : List.of("first", "second")) {
        assertThat(database.read("SELECT b FROM a WHERE b = ?", row -> row.getString(1), each))
            .containsExactly(each);
      }
    }
  }

  /**
   * SQLite's {@code fullfsync} option must be on, because on macOS a plain fsync does not flush the
   * drive's cache.
   */
  @Test
  void fullFsyncIsEnabled() throws Exception {
    try (NodeDatabase database = openDatabase(folder.resolve("private.db"))) {
      assertThat(database.readFirst("PRAGMA fullfsync", row -> row.getInt(1))).contains(1);
    }
  }

  @Test
  void fullDiskAndCorruptionGiveClearErrors() throws Exception {
    Path file = folder.resolve("private.db");
    try (NodeDatabase database = openDatabase(file)) {
      var _ = database.readFirst("PRAGMA max_page_count=1", row -> row.getInt(1));
      String largeValue = "x".repeat(10_000);
      assertThatThrownBy(() -> database.executeUpdate("INSERT INTO a VALUES (?)", largeValue))
          .isInstanceOf(DiskFullException.class)
          .hasMessage(file + " cannot be written: the disk is full. Free space.");
    }
    Files.writeString(
        file, "no database, and long enough for its header to be looked at".repeat(9));
    assertThatThrownBy(() -> openDatabase(file))
        .hasMessageStartingWith(file + " is damaged. Move it away");
  }

  @Test
  void checkMovesTheCommitsThatAReaderHasHeldUpIntoTheMainFile() throws Exception {
    Path file = folder.resolve("private.db");
    try (NodeDatabase running = openDatabase(file)) {
      try (var reader = DriverManager.getConnection("jdbc:sqlite:" + file);
          var statement = reader.createStatement()) {
        reader.setAutoCommit(false);
        statement.executeQuery("SELECT * FROM a").close();
        int _ = running.executeUpdate("INSERT INTO a VALUES (?)", "HELD-UP");
      }
      assertThat(file).content(StandardCharsets.ISO_8859_1).doesNotContain("HELD-UP");

      NodeDatabase.check(file);

      assertThat(file).content(StandardCharsets.ISO_8859_1).contains("HELD-UP");
    }
  }

  @Test
  void wrongBitAnywhereInTheLogOfACrashLosesNoCommit() throws Exception {
    Path file = folder.resolve("private.db");
    List<String> schema = List.of(SCHEMA_STATEMENTS.getFirst(), "CREATE TABLE c (d)");
    try (var running = NodeDatabase.open(file, NodeDatabase.Opener.FILE_OPENER, schema)) {
      for (int rows = 1; rows <= 2; rows++) {
        int _ = running.executeUpdate("INSERT INTO a VALUES (?)", "x".repeat(5_000));
        byte[] log = Files.readAllBytes(folder.resolve("private.db-wal"));
        for (int offset = 20; offset < log.length; offset += 4_120) {
          Path copy = Files.copy(file, folder.resolve(rows + "-" + offset + ".db"));
          byte[] damaged = log.clone();
          damaged[offset] ^= 1;
          Files.write(Path.of(copy + "-wal"), damaged);
          try (NodeDatabase restarted = openDatabase(copy)) {
            assertThat(restarted.read("SELECT b FROM a", row -> row.getString(1))).hasSize(rows);
          }
        }
      }
    }
  }

  @Test
  void noFileThatHasBeenSetAsideIsOverwritten() throws Exception {
    Path file = folder.resolve("alerts.db");
    for (String damage : List.of("no database".repeat(99), "")) {
      Files.writeString(file, damage);
      NodeDatabase.openOrSetAside(file, NodeDatabase.Opener.FILE_OPENER, SCHEMA_STATEMENTS).close();
    }
    assertThat(folder.resolve("alerts.db.damaged")).content().startsWith("no database");
    assertThat(folder.resolve("alerts.db.damaged-2")).isEmptyFile();
    assertThat(DatabaseDamage.listIn(folder))
        .containsExactly(new DatabaseDamage("alerts.db", true));
  }

  @Test
  void damageThatAQueryFindsIsKnownUntilTheFileIsIntact() throws Exception {
    Path file = folder.resolve("private.db");
    openDatabase(file).close();
    byte[] intact = Files.readAllBytes(file);
    try (NodeDatabase database = openDatabase(file)) {
      int _ = database.executeUpdate("INSERT INTO a VALUES ('c')");
      SqliteDamage.zeroPages(file);
      assertThatThrownBy(() -> database.read("SELECT b FROM a", row -> row.getString(1)))
          .isInstanceOf(DamagedDatabaseException.class);
    }
    assertThat(DatabaseDamage.listIn(folder))
        .containsExactly(new DatabaseDamage("private.db", false));
    Files.write(file, intact);
    openDatabase(file).close();
    assertThat(DatabaseDamage.listIn(folder)).isEmpty();
  }

  @Test
  void damageThatAnotherProcessFindsReplacesTheFileOnce() throws Exception {
    Path file = folder.resolve("tracks.db");
    try (NodeDatabase database = openDatabase(file)) {
      assertThat(database.replaceIfDamaged()).isFalse();
      SqliteDamage.zeroPages(file);
      assertThatThrownBy(() -> NodeDatabase.copy(file, folder.resolve("copy")))
          .isInstanceOf(DamagedDatabaseException.class);
      assertThat(database.replaceIfDamaged()).isTrue();
      assertThat(database.replaceIfDamaged()).isFalse();
      assertThat(database.executeUpdate("INSERT INTO a VALUES ('c')")).isOne();
    }
  }
}
