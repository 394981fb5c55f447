package hotline.node.own;

import hotline.line.base.EntityId;
import hotline.node.own.FlightLifeStore.ReleasedTime;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Moves the rows of the tables that only earlier releases have into the present tables of {@code
 * private.db}, and drops those tables. It does so in one transaction, so an interrupted migration
 * leaves nothing behind and runs again at the next start.
 *
 * <p>A recovered database has the retired tables again, with any rows that the damaged file or its
 * copy held. One of these two may have been migrated already, so no row of a new table is replaced.
 */
final class PrivateMigration {
  private static final String ROW_COLUMNS_SQL =
      " (entity BLOB NOT NULL, version INTEGER NOT NULL, end_s INTEGER NOT NULL,"
          + " request TEXT NOT NULL, content TEXT NOT NULL, PRIMARY KEY (entity, version)) STRICT";

  /** The definitions, exactly as they were released. Any other text counts as damage. */
  static final List<String> RETIRED_TABLES_SQL =
      List.of(
          "CREATE TABLE IF NOT EXISTS sortie (entity BLOB NOT NULL, version INTEGER NOT NULL,"
              + " digest TEXT NOT NULL, typed TEXT NOT NULL, legs TEXT NOT NULL,"
              + " PRIMARY KEY (entity, version)) STRICT",
          "CREATE TABLE IF NOT EXISTS imported_row" + ROW_COLUMNS_SQL,
          "CREATE TABLE IF NOT EXISTS private_row" + ROW_COLUMNS_SQL,
          "CREATE TABLE IF NOT EXISTS take_off (entity BLOB NOT NULL PRIMARY KEY,"
              + " version INTEGER NOT NULL, at_us INTEGER NOT NULL, waits INTEGER NOT NULL) STRICT",
          "CREATE TABLE IF NOT EXISTS take_off_time (entity BLOB NOT NULL PRIMARY KEY,"
              + " at_us INTEGER NOT NULL, lat INTEGER NOT NULL, lng INTEGER NOT NULL,"
              + " retracted INTEGER NOT NULL) STRICT");

  private static final List<String> RETIRED_TABLES =
      RETIRED_TABLES_SQL.stream().flatMap(FlightData::tablesIn).toList();

  /**
   * The request of a sortie was stored with its legs. In its place stood a request with volumes,
   * which had the digest of the legs unless a release up to 0.8.0 had used the version again.
   */
  private static final String RESTORE_REQUESTS_SQL =
      "UPDATE %s AS r SET typed = s.typed FROM sortie s"
          + " WHERE (s.entity, s.version) = (r.entity, r.version) AND instr(r.typed, s.digest) > 0";

  private static final List<String> STEPS_SQL =
      List.of(
          "DROP TRIGGER IF EXISTS own_volume_inserted",
          "DROP TRIGGER IF EXISTS private_volume_inserted",
          "DROP TRIGGER IF EXISTS opened_inserted",
          RESTORE_REQUESTS_SQL.formatted("own_notice"),
          RESTORE_REQUESTS_SQL.formatted("private_route"),
          // A version without a row had the latest earlier legs, and an empty row ended them.
          """
          INSERT OR IGNORE INTO sortie_legs SELECT v.entity, v.version, s.digest, s.legs
          FROM (SELECT entity, version FROM own_notice UNION SELECT entity, version FROM sortie) v
          JOIN sortie s ON s.entity = v.entity AND s.version =
            (SELECT max(version) FROM sortie WHERE entity = v.entity AND version <= v.version)
          WHERE s.legs != ''
          """,
          // If a version has a row in both tables, only that with its present request counts.
          """
          DELETE FROM imported_row AS r WHERE (entity, version) IN (SELECT entity, version FROM private_row)
            AND request IS NOT (SELECT typed FROM %s WHERE entity = r.entity AND version = r.version)
          """
              .formatted(OwnAirspaceStore.REQUESTS_SQL),
          """
          INSERT OR IGNORE INTO spreadsheet_row
          SELECT entity, version, 0, end_s, request, content FROM imported_row
          UNION ALL SELECT entity, version, 1, end_s, request, content FROM private_row
          """);

  private final NodeDatabase database;

  private PrivateMigration(NodeDatabase database) {
    this.database = database;
  }

  /** Migrates a database that has the present tables, if it still has any retired one. */
  static void run(NodeDatabase database) throws IOException {
    for (String table : RETIRED_TABLES) {
      if (database.hasTable(table)) {
        database.inTransaction(new PrivateMigration(database)::migrate);
        return;
      }
    }
  }

  private void migrate() throws IOException {
    execute(RETIRED_TABLES_SQL);
    execute(STEPS_SQL);
    correctDigests();
    moveTakeOffs();
    execute(RETIRED_TABLES.stream().map(table -> "DROP TABLE " + table).toList());
  }

  private void execute(List<String> statements) throws IOException {
    for (String each : statements) {
      int _ = database.executeUpdate(each);
    }
  }

  /** Releases 0.10.0 and 0.11.0 put a 2 before the legs of some sorties to compute their digest. */
  private void correctDigests() throws IOException {
    for (long id : database.read("SELECT rowid FROM sortie_legs", row -> row.getLong(1))) {
      String legs =
          database
              .read("SELECT legs FROM sortie_legs WHERE rowid = ?", row -> row.getString(1), id)
              .getFirst();
      int _ =
          database.executeUpdate(
              "UPDATE sortie_legs SET digest = ? WHERE rowid = ? AND digest = ?",
              SortieStore.digestOf(legs),
              id,
              SortieStore.digestOf("2" + legs));
    }
  }

  /** Releases up to 0.10.0 stored the accepted options and the times of take-off in two tables. */
  private void moveTakeOffs() throws IOException {
    for (String table : List.of("take_off", "take_off_time")) {
      execute(
          List.of("DELETE FROM " + table + " WHERE entity IN (SELECT entity FROM flight_life)"));
    }
    var lives = new FlightLifeStore(database);
    for (var row :
        database.read(
            "SELECT entity, version, at_us, waits FROM take_off",
            it ->
                Map.entry(
                    new EntityId(it.getBytes(1)),
                    FlightLifeStore.toPress(it.getLong(2), it.getLong(3), it.getBoolean(4))))) {
      lives.update(row.getKey(), life -> life.after(row.getValue()));
    }
    for (var row :
        database.read(
            "SELECT entity, at_us, lat, lng, retracted FROM take_off_time",
            it ->
                Map.entry(
                    new EntityId(it.getBytes(1)),
                    new ReleasedTime(
                        it.getLong(2), it.getLong(3), it.getLong(4), it.getBoolean(5))))) {
      lives.adopt(row.getKey(), row.getValue());
    }
  }
}
