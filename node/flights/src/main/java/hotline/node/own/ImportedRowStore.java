package hotline.node.own;

import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.util.List;

/**
 * Records the spreadsheet row from which a version of a notice was declared. A row is saved before
 * its notice is signed, so a crash cannot leave a declared flight without it. A row counts only
 * while the stored request of that version is its own, because a refused version number is used
 * again. This class is thread-safe.
 */
public final class ImportedRowStore {
  private static final String COLUMNS_SQL =
      " (entity BLOB NOT NULL, version INTEGER NOT NULL, end_s INTEGER NOT NULL,"
          + " request TEXT NOT NULL, content TEXT NOT NULL, PRIMARY KEY (entity, version)) STRICT";

  static final String CREATE_TABLE_SQL = "CREATE TABLE IF NOT EXISTS imported_row" + COLUMNS_SQL;

  /** The rows of broad flights, which releases up to 0.7.0 must not see. */
  static final String CREATE_PRIVATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS private_row" + COLUMNS_SQL;

  /**
   * A saved row.
   *
   * @param nextEnteredVersion the first later version that is not a move; 0 if there is none
   */
  public record SavedRow(NoticeRef notice, String json, long nextEnteredVersion) {}

  private final NodeDatabase database;

  ImportedRowStore(NodeDatabase database) {
    this.database = database;
  }

  /** Saves a row durably, with the end of its flight in seconds since 1970. */
  public void save(NoticeRef notice, long endS, String requestJson, String rowJson, boolean isBroad)
      throws IOException {
    int _ =
        database.executeUpdate(
            "INSERT OR REPLACE INTO " + tableOf(isBroad) + " VALUES (?, ?, ?, ?, ?)",
            notice.entity().bytes(),
            notice.version(),
            endS,
            requestJson,
            rowJson);
  }

  /** Returns the rows whose flights end after the given time, in the order of their versions. */
  public List<SavedRow> rowsEndingAfter(long epochS) throws IOException {
    return database.read(
        "SELECT r.entity, r.version, r.content, (SELECT min(version) FROM own_notice later"
            + " WHERE later.entity = r.entity AND later.version > r.version"
            + " AND json_type(later.typed, '$.volumes') IS NOT NULL)"
            + " FROM (SELECT rowid AS number, * FROM imported_row"
            + " UNION ALL SELECT rowid, * FROM private_row) r JOIN "
            + OwnAirspaceStore.REQUESTS_SQL
            + " n USING (entity, version)"
            + " WHERE r.end_s > ? AND n.typed = r.request ORDER BY r.version, r.number",
        row ->
            new SavedRow(
                new NoticeRef(new EntityId(row.getBytes(1)), row.getLong(2)),
                row.getString(3),
                row.getLong(4)),
        epochS);
  }

  boolean hasRow(EntityId flight, boolean isBroad) throws IOException {
    return database
        .readFirst(
            "SELECT 1 FROM " + tableOf(isBroad) + " WHERE entity = ? LIMIT 1",
            _ -> true,
            (Object) flight.bytes())
        .isPresent();
  }

  private static String tableOf(boolean isBroad) {
    return isBroad ? "private_row" : "imported_row";
  }
}
