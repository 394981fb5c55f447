package hotline.node.own;

import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.node.store.NodeDatabase;
import hotline.record.merkle.Hash;
import java.io.IOException;
import java.util.Optional;

/**
 * Stores which notice was signed for each of the most recent idempotency keys. This class is
 * thread-safe.
 */
public final class DeclarationKeyStore {
  static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS declaration_key (id INTEGER PRIMARY KEY, key BLOB NOT NULL UNIQUE,"
          + " request BLOB NOT NULL, entity BLOB NOT NULL, version INTEGER NOT NULL) STRICT";

  private static final long KEYS_MAX = 100_000;

  /** The hash of a request, and the version of the notice that it creates. */
  public record Declaration(Hash request, NoticeRef notice) {}

  private final NodeDatabase database;

  DeclarationKeyStore(NodeDatabase database) {
    this.database = database;
  }

  /** Stores a declaration under a key, and removes the oldest key if there are too many. */
  public void save(Hash key, Declaration declaration) throws IOException {
    database.inTransaction(() -> {
      int _ =
          database.executeUpdate(
              "INSERT OR REPLACE INTO declaration_key VALUES (NULL, ?, ?, ?, ?)",
              key.bytes(),
              declaration.request().bytes(),
              declaration.notice().entity().bytes(),
              declaration.notice().version());
      int _ =
          database.executeUpdate(
              "DELETE FROM declaration_key WHERE id <= (SELECT max(id) FROM declaration_key) - ?",
              KEYS_MAX);
    });
  }

  /** Returns the declaration that is stored under a key. */
  public Optional<Declaration> find(Hash key) throws IOException {
    return database.readFirst(
        "SELECT request, entity, version FROM declaration_key WHERE key = ?",
        row ->
            new Declaration(
                Hash.of(row.getBytes(1)),
                new NoticeRef(new EntityId(row.getBytes(2)), row.getLong(3))),
        (Object) key.bytes());
  }

  /**
   * Returns the request for which a version of one of this party's notices was last prepared. The
   * result is empty for a broad flight whose route is no longer stored.
   */
  public Optional<String> findRequestJson(NoticeRef notice) throws IOException {
    return database.readFirst(
        "SELECT typed FROM "
            + OwnAirspaceStore.REQUESTS_SQL
            + " WHERE entity = ? AND version = ?"
            + " AND (volumes IS NOT NULL OR instr(typed, '\"broad\":true') = 0)",
        row -> row.getString(1),
        notice.entity().bytes(),
        notice.version());
  }

  /** Removes a key, so that it can be used again. */
  public void remove(Hash key) throws IOException {
    int _ =
        database.executeUpdate("DELETE FROM declaration_key WHERE key = ?", (Object) key.bytes());
  }
}
