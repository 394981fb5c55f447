package hotline.node.details;

import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.commitment.VolumeCodec;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.util.List;

/** A table that holds a list of volumes for each version of a notice. */
public record VolumeTable(String name) {
  private static final String OF_VERSION = " WHERE entity = ? AND version = ?";

  public String createSql() {
    return "CREATE TABLE IF NOT EXISTS "
        + name
        + " (entity BLOB NOT NULL, version INTEGER NOT NULL, item INTEGER NOT NULL,"
        + " bytes BLOB NOT NULL, PRIMARY KEY (entity, version, item)) STRICT";
  }

  /** Replaces the volumes of a version, in the caller's transaction. */
  public void replace(NodeDatabase database, NoticeRef notice, List<ExactVolume> volumes)
      throws IOException {
    byte[] entity = notice.entity().bytes();
    int _ = database.executeUpdate("DELETE FROM " + name + OF_VERSION, entity, notice.version());
    for (int item = 0; item < volumes.size(); item++) {
      int _ =
          database.executeUpdate(
              "INSERT INTO " + name + " VALUES (?, ?, ?, ?)",
              entity,
              notice.version(),
              item,
              VolumeCodec.encode(volumes.get(item)));
    }
  }

  /** Returns the readable volumes of a version, in their order. */
  public List<ExactVolume> read(NodeDatabase database, NoticeRef notice) throws IOException {
    return database
        .read(
            "SELECT bytes FROM " + name + OF_VERSION + " ORDER BY item",
            row -> row.getBytes(1),
            notice.entity().bytes(),
            notice.version())
        .stream()
        .flatMap(bytes -> VolumeCodec.decode(bytes).toOptional().stream())
        .toList();
  }
}
