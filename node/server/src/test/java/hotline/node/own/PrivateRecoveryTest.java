package hotline.node.own;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.flight.FlightAirspace;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.node.store.DamagedDatabaseException;
import hotline.node.store.DatabaseDamage;
import hotline.node.store.NodeDatabase;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Loses {@code private.db} in each of the ways that SQLite itself does not report as damage. */
@GateTest
class PrivateRecoveryTest {
  private static final Instant NOW = Instant.parse("2027-01-05T12:00:00Z");
  private static final EntityId FLIGHT = new EntityId(new byte[16]);
  private static final FlightAirspace AIRSPACE = PrivateStoreTest.BROAD;

  @TempDir Path folder;
  private Path file;
  private Path copy;
  private PrivateStore store;

  @BeforeEach
  void declareAndCopy() throws IOException {
    file = folder.resolve("private.db");
    copy = folder.resolve(".private.db.copy");
    open();
    store.saveOwnNotice(new NoticeRef(FLIGHT, 1), "OLD1", "{}", AIRSPACE);
    store.saveOwnNotice(new NoticeRef(FLIGHT, 2), "NEW1", "{}", AIRSPACE);
    refreshCopy();
    store.close();
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private void open() throws IOException {
    store =
        PrivateStore.open(
            file, NodeDatabase.Opener.FILE_OPENER, _ -> Optional.empty(), InstantSource.fixed(NOW));
  }

  private void refreshCopy() throws IOException {
    long _ = store.recovery().refreshCopy(Set.of(FLIGHT));
  }

  private static int execute(Path database, String sql) throws SQLException {
    try (var connection = DriverManager.getConnection("jdbc:sqlite:" + database);
        var statement = connection.createStatement()) {
      return statement.executeUpdate(sql);
    }
  }

  private void flipBit(int offset, int bit) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[offset] ^= (byte) (1 << bit);
    Files.write(file, bytes);
  }

  /** Opens the store, and checks that it can be written, and that the next copy has the flight. */
  private void assertThatFlightSurvives() throws Exception {
    open();
    assertThat(store.label(FLIGHT)).contains("NEW1");
    store.saveOwnNotice(new NoticeRef(FLIGHT, 3), null, "{}", AIRSPACE);
    refreshCopy();
    assertThat(execute(copy, "UPDATE own_volume SET item = item WHERE item = 0")).isEqualTo(3);
  }

  private void assertThatItIsRecovered(boolean hasGap) throws Exception {
    assertThatFlightSurvives();
    assertThat(store.recovery().logIncompleteUntil())
        .isEqualTo(Optional.of(NOW).filter(_ -> hasGap));
    store.close();
    open();
    assertThat(DatabaseDamage.listIn(folder))
        .containsExactly(new DatabaseDamage("private.db", true));
    assertThat(folder.resolve("private.db.damaged-2")).as("a second recovery").doesNotExist();
  }

  @Test
  void intactDatabaseIsLeftAlone() throws Exception {
    assertThatFlightSurvives();
    assertThat(DatabaseDamage.listIn(folder)).isEmpty();
    assertThat(store.recovery().logIncompleteUntil()).isEmpty();
  }

  @Test
  void missingFileIsReportedAndRecovered() throws Exception {
    Files.delete(file);
    assertThat(DatabaseDamage.listIn(folder))
        .containsExactly(new DatabaseDamage("private.db", false));
    assertThatItIsRecovered(true);
  }

  @Test
  void fileWithoutBytesIsRecovered() throws Exception {
    Files.write(file, new byte[0]);
    assertThatItIsRecovered(true);
  }

  @Test
  void newDatabaseInItsPlaceIsRecovered() throws Exception {
    Files.delete(file);
    int _ = execute(file, "PRAGMA journal_mode=WAL; CREATE TABLE other (value)");
    assertThatItIsRecovered(true);
  }

  @ParameterizedTest
  @ValueSource(ints = {18, 47})
  void headerThatNamesALaterFormatCostsNothing(int offset) throws Exception {
    flipBit(offset, 4);
    assertThatItIsRecovered(false);
  }

  @ParameterizedTest
  @ValueSource(strings = {"label TEXT", "callsign TEXT"})
  void wrongBitInTheNameOfAColumnCostsNothing(String definition) throws Exception {
    flipBit(Files.readString(file, ISO_8859_1).lastIndexOf(definition), 1);
    assertThatItIsRecovered(false);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM own_volume",
        "DELETE FROM own_notice WHERE version = 1",
        "DROP TABLE disclosure",
        "ALTER TABLE disclosure DROP COLUMN digest"
      })
  void databaseThatHoldsLessIsCompletedAndKeepsItsNewestLabel(String loss) throws Exception {
    int _ = execute(file, loss);
    assertThatItIsRecovered(true);
  }

  @Test
  void olderFileDoesNotUndoALock() throws Exception {
    open();
    store.moveRestrictions().setStaysLocked(FLIGHT, true);
    store.moveRestrictions().setStaysLocked(FLIGHT, false);
    store.close();
    Path older = Files.copy(file, folder.resolve("older"));
    open();
    store.moveRestrictions().setStaysLocked(FLIGHT, true);
    refreshCopy();
    store.close();
    Files.move(older, file, REPLACE_EXISTING);

    assertThatItIsRecovered(true);
    assertThat(store.moveRestrictions().areStaysLocked(FLIGHT)).isTrue();
  }

  @Test
  void openDatabaseThatLosesRowsDoesNotReplaceTheCopy() throws Exception {
    open();
    int _ = execute(file, "DELETE FROM own_volume");
    byte[] before = Files.readAllBytes(copy);

    assertThatThrownBy(this::refreshCopy).isInstanceOf(DamagedDatabaseException.class);
    assertThat(copy).hasBinaryContent(before);
    assertThat(DatabaseDamage.isMarked(file)).isTrue();
    store.close();
    assertThatItIsRecovered(true);
  }

  @Test
  void wrongBitInACallSignDoesNotKeepTheDatabaseClosed() throws Exception {
    int _ = execute(file, "INSERT INTO flown_by VALUES (zeroblob(16), 'HAW$1', NULL, NULL, NULL)");
    assertThatFlightSurvives();
  }

  @Test
  void restoredDatabaseAdmitsItsGapForGood() throws Exception {
    PrivateRecovery.markRestored(file);
    for (Instant start : List.of(NOW, NOW.plusSeconds(60))) {
      store.close();
      store =
          PrivateStore.open(
              file,
              NodeDatabase.Opener.FILE_OPENER,
              _ -> Optional.empty(),
              InstantSource.fixed(start));
      assertThat(store.recovery().logIncompleteUntil()).contains(NOW);
    }
    assertThat(DatabaseDamage.listIn(folder)).isEmpty();
  }
}
