package hotline.node.own;

import static hotline.node.store.NodeDatabase.Opener.FILE_OPENER;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.node.store.DatabaseDamage;
import hotline.node.store.NodeDatabase;
import hotline.testkit.GateTest;
import hotline.testkit.Released;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.ProgressHandler;

/** Migrates the databases that releases have written, and compares with what 0.11.0 reads. */
@GateTest
class PrivateMigrationTest {
  /** The query with which release 0.11.0 finds the request of each version. */
  private static final String RELEASED_REQUESTS_SQL =
      """
      SELECT n.entity, n.version, coalesce(s.typed, p.typed, n.typed) AS typed FROM own_notice n
      LEFT JOIN private_route p ON (p.entity, p.version, p.declared) = (n.entity, n.version, n.typed)
      LEFT JOIN sortie s ON (s.entity, s.version) = (n.entity, n.version)
        AND instr(coalesce(p.typed, n.typed), s.digest) > 0
      """;

  private static final String SORTIE = "(SELECT min(entity) FROM sortie)";

  @TempDir Path folder;
  private Path data;

  /** What a database holds, with one line for each version that has it. */
  private record Contents(List<String> requests, List<String> legs, List<String> rows) {}

  @BeforeEach
  void chooseParty() {
    data = folder.resolve("south");
  }

  static PrivateStore open(Path data) throws IOException {
    return open(data, FILE_OPENER);
  }

  private static PrivateStore open(Path data, NodeDatabase.Opener opener) throws IOException {
    return PrivateStore.open(
        data.resolve("private.db"), opener, _ -> Optional.empty(), InstantSource.system());
  }

  private Contents unpack(Released release, String zip, String... changes) throws IOException {
    release.unpackZip(zip, folder);
    try (var database =
        NodeDatabase.open(data.resolve("private.db"), FILE_OPENER, List.of(changes))) {
      var contents =
          new Contents(
              lines(database, "typed", "(" + RELEASED_REQUESTS_SQL + ")"),
              lines(database, "''", "sortie WHERE legs != ''"),
              lines(
                  database,
                  "content",
                  "(SELECT * FROM imported_row UNION SELECT * FROM private_row)"));
      assertThat(contents.legs()).isNotEmpty();
      return contents;
    }
  }

  private Contents unpackLatest(String... changes) throws IOException {
    return unpack(Released.V0_11_0, "changes.zip", changes);
  }

  private static List<String> lines(NodeDatabase database, String column, String source)
      throws IOException {
    return database.read(
        "SELECT lower(hex(entity)) || ' ' || version || ' ' || %s FROM %s ORDER BY entity, version"
            .formatted(column, source),
        row -> row.getString(1));
  }

  /** Opens the store, and lists only those legs from which the stored volumes follow. */
  private static Contents migrate(Path data) throws IOException {
    try (PrivateStore store = open(data)) {
      NodeDatabase database = store.recovery().database();
      List<String> legs = new ArrayList<>();
      for (NoticeRef each :
          database.read(
              "SELECT entity, version FROM own_notice ORDER BY 1, 2",
              row -> new NoticeRef(new EntityId(row.getBytes(1)), row.getLong(2)))) {
        if (store.ownAirspace(each).flown().sortie() != null) {
          legs.add(each.entity().hex() + " " + each.version() + " ");
        }
      }
      assertThat(
              database.read(
                  "SELECT type || ' ' || name FROM sqlite_schema", row -> row.getString(1)))
          .doesNotContain("table sortie", "table imported_row", "table private_row")
          .noneMatch(each -> each.startsWith("trigger"));
      assertThat(
              lines(
                  database,
                  "typed",
                  "own_notice JOIN (SELECT entity, version FROM private_route) USING (entity, version)"))
          .as("the requests that outlive the routes")
          .noneMatch(each -> each.contains("\"points\""));
      return new Contents(
          lines(database, "typed", OwnAirspaceStore.REQUESTS_SQL),
          legs,
          lines(database, "content", "spreadsheet_row"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "V0_9_0, sorties.zip",
    "V0_10_0, changes.zip",
    "V0_11_0, changes.zip",
    "V0_11_0, facts.zip"
  })
  void requestsLegsAndRowsAreKept(Released release, String zip) throws IOException {
    Contents released = unpack(release, zip);
    assertThat(migrate(data)).isEqualTo(released);
    assertThat(migrate(data)).isEqualTo(released);
    assertThat(DatabaseDamage.listIn(data)).isEmpty();
  }

  @Test
  void legsWithTheSpecialDigestAreKeptAndDamagedOnesAreNot() throws IOException {
    Contents released = unpackLatest();
    try (var database = NodeDatabase.open(data.resolve("private.db"), FILE_OPENER, List.of())) {
      String first = " WHERE entity = " + SORTIE + " AND version = 1";
      String legs =
          database.read("SELECT legs FROM sortie" + first, row -> row.getString(1)).getFirst();
      database.executeUpdate(
          "UPDATE sortie SET digest = ?" + first, SortieStore.digestOf("2" + legs));
      database.executeUpdate(
          "UPDATE sortie SET legs = legs || ' ' WHERE (entity, version) != (" + SORTIE + ", 1)");
    }
    assertThat(released.legs()).hasSizeGreaterThan(1);
    assertThat(migrate(data).legs()).containsExactly(released.legs().getFirst());
  }

  @Test
  void requestThatAnOlderReleaseHasStoredUnderTheSameVersionPrevails() throws IOException {
    Contents released = unpackLatest("UPDATE own_notice SET typed = '{}'");
    assertThat(migrate(data).requests())
        .isEqualTo(released.requests())
        .allMatch(each -> each.endsWith("{}"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void versionWithoutARowKeepsTheEarlierLegsUnlessAnOfficerHasReplacedThem(boolean isReplaced)
      throws IOException {
    String exact =
        " WHERE (entity, version) = (SELECT entity, version FROM sortie WHERE entity NOT IN (SELECT entity FROM private_route) ORDER BY version DESC, entity LIMIT 1)";
    unpackLatest(
        "INSERT INTO own_notice SELECT entity, 99, NULL, '{}' FROM own_notice" + exact,
        "INSERT INTO own_volume SELECT entity, 99, item, bytes FROM own_volume" + exact,
        "INSERT INTO sortie SELECT entity, 98, 'none', '', '' FROM sortie"
            + exact
            + " AND "
            + isReplaced);
    assertThat(migrate(data).legs())
        .filteredOn(each -> each.endsWith(" 99 "))
        .hasSize(isReplaced ? 0 : 1);
  }

  @ParameterizedTest
  @CsvSource({"imported_row, private_row", "private_row, imported_row"})
  void versionWithTwoRowsKeepsThatOfItsRequest(String present, String refused) throws IOException {
    String insert =
        "REPLACE INTO %s SELECT entity, version, 0, %s, '%s' FROM (" + RELEASED_REQUESTS_SQL + ")";
    Contents released =
        unpackLatest(
            insert.formatted(present, "typed", "present"),
            insert.formatted(refused, "'{}'", "refused"));
    assertThat(migrate(data).rows())
        .hasSameSizeAs(released.requests())
        .allMatch(each -> each.endsWith("present"));
  }

  /** Copies the files while SQLite works, as a crash at that moment would leave them. */
  @Test
  void crashAtAnyMomentIsMadeGoodByTheNextStart() throws Exception {
    Contents released = unpackLatest();
    List<Path> crashes = new ArrayList<>();
    var crash =
        new ProgressHandler() {
          @Override
          protected int progress() {
            crashes.add(copyFiles(folder.resolve("crash-" + crashes.size())));
            return 0;
          }
        };
    open(
            data,
            file -> {
              Connection connection = FILE_OPENER.open(file);
              // With a tiny cache, the open transaction reaches the write-ahead log.
              try (var statement = connection.createStatement()) {
                statement.execute("PRAGMA cache_size=1");
              }
              ProgressHandler.setHandler(connection, 500, crash);
              return connection;
            })
        .close();

    long interrupted = 0;
    for (Path each : crashes) {
      boolean hasLog = Files.size(each.resolve("private.db-wal")) > 0;
      try (var database = NodeDatabase.open(each.resolve("private.db"), FILE_OPENER, List.of())) {
        interrupted +=
            hasLog && database.hasTable("sortie_legs") && database.hasTable("sortie") ? 1 : 0;
      }
      assertThat(migrate(each)).isEqualTo(released);
      assertThat(DatabaseDamage.listIn(each)).isEmpty();
    }
    assertThat(interrupted).isGreaterThan(1);
  }

  private Path copyFiles(Path target) {
    try (Stream<Path> files = Files.list(data)) {
      Files.createDirectory(target);
      for (Path each :
          files.filter(it -> it.toString().matches(".*private.db(-wal|.copy)?")).toList()) {
        Files.copy(each, target.resolve(each.getFileName()));
      }
      return target;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void copyOfTheEarlierReleaseRestoresTheFlights(boolean wasMigrated) throws IOException {
    Contents released = unpackLatest();
    if (wasMigrated) {
      open(data).close();
    }
    Path file = data.resolve("private.db");
    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 4096));
    assertThat(migrate(data)).isEqualTo(released);
  }

  @Test
  void fileOfTheEarlierReleaseIsCompletedFromALaterCopy() throws IOException {
    Contents released = unpackLatest();
    Path older = Files.copy(data.resolve("private.db"), folder.resolve("older"));
    try (PrivateStore store = open(data)) {
      long _ = store.recovery().refreshCopy(Set.of());
    }
    Files.move(older, data.resolve("private.db"), REPLACE_EXISTING);
    assertThat(migrate(data)).isEqualTo(released);
  }

  @Test
  void wrongBitInTheDefinitionOfARetiredTableCostsNothing() throws IOException {
    Contents released = unpackLatest();
    Path file = data.resolve("private.db");
    Files.writeString(
        file, Files.readString(file, ISO_8859_1).replace("legs TEXT", "lefs TEXT"), ISO_8859_1);
    assertThat(migrate(data)).isEqualTo(released);
  }
}
