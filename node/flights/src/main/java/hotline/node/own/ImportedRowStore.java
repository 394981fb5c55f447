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
  static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS spreadsheet_row (entity BLOB NOT NULL, version INTEGER NOT NULL,"
          + " broad INTEGER NOT NULL, end_s INTEGER NOT NULL, request TEXT NOT NULL,"
          + " content TEXT NOT NULL, PRIMARY KEY (entity, version)) STRICT";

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

  /**
   * Saves a row durably, with the end of its flight in seconds since 1970. The row of a broad
   * flight expires like a route, even if the flight is never declared.
   */
  public void save(NoticeRef notice, long endS, String requestJson, String rowJson, boolean isBroad)
      throws IOException {
    int _ =
        database.executeUpdate(
            "INSERT OR REPLACE INTO spreadsheet_row VALUES (?, ?, ?, ?, ?, ?)",
            notice.entity().bytes(),
            notice.version(),
            isBroad ? 1 : 0,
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
            + " FROM spreadsheet_row r JOIN "
            + OwnAirspaceStore.REQUESTS_SQL
            + " n USING (entity, version)"
            + " WHERE r.end_s > ? AND n.typed = r.request ORDER BY r.version, r.rowid",
        row ->
            new SavedRow(
                new NoticeRef(new EntityId(row.getBytes(1)), row.getLong(2)),
                row.getString(3),
                row.getLong(4)),
        epochS);
  }

  boolean hasRow(EntityId flight) throws IOException {
    return database
        .readFirst(
            "SELECT 1 FROM spreadsheet_row WHERE entity = ? LIMIT 1",
            _ -> true,
            (Object) flight.bytes())
        .isPresent();
  }
}
