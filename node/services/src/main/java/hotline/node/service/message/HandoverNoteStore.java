package hotline.node.service.message;

import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stores the note of the latest handover at each of this party's posts. The notes are private, so
 * they are not part of the record. Each mode has its own notes, as it has its own watches.
 *
 * <p>This class is thread-safe. Reading never waits for the disk.
 */
public final class HandoverNoteStore {
  public static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS handover_note (mode TEXT NOT NULL, post TEXT NOT NULL,"
          + " note TEXT NOT NULL, PRIMARY KEY (mode, post)) STRICT";

  private record Key(String mode, String post) {}

  private final NodeDatabase database;
  private final Map<Key, String> notes = new ConcurrentHashMap<>();

  public HandoverNoteStore(NodeDatabase database) throws IOException {
    this.database = database;
    database
        .read(
            "SELECT mode, post, note FROM handover_note",
            row -> Map.entry(new Key(row.getString(1), row.getString(2)), row.getString(3)))
        .forEach(each -> notes.put(each.getKey(), each.getValue()));
  }

  /** Returns the note of a post, if it has one. */
  public Optional<String> find(String mode, String post) {
    return Optional.ofNullable(notes.get(new Key(mode, post))).filter(note -> !note.isEmpty());
  }

  /** Replaces the note of a post durably. An empty text removes it. */
  public synchronized void replace(String mode, String post, String note) throws IOException {
    if (!note.equals(find(mode, post).orElse(""))) {
      int _ =
          database.executeUpdate(
              "INSERT OR REPLACE INTO handover_note VALUES (?, ?, ?)", mode, post, note);
      notes.put(new Key(mode, post), note);
    }
  }
}
