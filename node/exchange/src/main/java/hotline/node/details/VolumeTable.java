package hotline.node.details;

import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.commitment.VolumeCodec;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;

/**
 * A table that holds numbered volumes for each version of a notice. SQLite does not notice a wrong
 * bit in a value, so a second table holds a checksum of each version's volumes.
 *
 * <p>The owner's lock must keep the calls for one version from overlapping. {@link
 * #writeAdoptedChecksums} can be called at any time.
 */
public final class VolumeTable {
  private static final String OF_VERSION = " WHERE entity = ? AND version = ?";

  /** What the checksum says about the stored volumes of a version. */
  public enum Integrity {
    INTACT,
    /**
     * There is no checksum. A recovery has lost it, a release up to 0.8.0 has stored the volumes,
     * or there are none.
     */
    UNCHECKED,
    DAMAGED
  }

  /** The readable volumes of a version, by item number. */
  public record Stored(SortedMap<Integer, ExactVolume> byItem, Integrity integrity) {
    public List<ExactVolume> volumes() {
      return List.copyOf(byItem.values());
    }
  }

  private final NodeDatabase database;
  private final String name;
  private final Map<NoticeRef, Long> adoptedChecksums = new ConcurrentHashMap<>();

  public VolumeTable(NodeDatabase database, String name) {
    this.database = database;
    this.name = name;
  }

  /** Returns the definitions of a table without further columns. */
  public static List<String> schemaSql(String name) {
    return schemaSql(name, "");
  }

  static List<String> schemaSql(String name, String furtherColumns) {
    return List.of(
        ("CREATE TABLE IF NOT EXISTS %s (entity BLOB NOT NULL, version INTEGER NOT NULL,"
                + " item INTEGER NOT NULL, bytes BLOB NOT NULL,%s"
                + " PRIMARY KEY (entity, version, item)) STRICT")
            .formatted(name, furtherColumns),
        ("CREATE TABLE IF NOT EXISTS %s_checksum (entity BLOB NOT NULL, version INTEGER NOT NULL,"
                + " crc INTEGER NOT NULL, PRIMARY KEY (entity, version)) STRICT, WITHOUT ROWID")
            .formatted(name));
  }

  /** Replaces the volumes of a version, in the caller's transaction. */
  public void replace(NoticeRef notice, List<ExactVolume> volumes) throws IOException {
    delete(notice);
    SortedMap<Integer, ExactVolume> byItem = new TreeMap<>();
    for (int item = 0; item < volumes.size(); item++) {
      byItem.put(item, volumes.get(item));
      int _ =
          database.executeUpdate(
              "INSERT INTO " + name + " VALUES (?, ?, ?, ?)",
              notice.entity().bytes(),
              notice.version(),
              item,
              VolumeCodec.encode(volumes.get(item)));
    }
    if (!byItem.isEmpty()) {
      writeChecksum(notice, byItem);
    }
  }

  /** Deletes the volumes of a version, and then their checksum. */
  public void delete(NoticeRef notice) throws IOException {
    adoptedChecksums.remove(notice);
    for (String table : List.of(name, name + "_checksum")) {
      int _ =
          database.executeUpdate(
              "DELETE FROM " + table + OF_VERSION, notice.entity().bytes(), notice.version());
    }
  }

  /** Stores the checksum of all volumes of a version, in the transaction that inserted some. */
  void writeChecksum(NoticeRef notice, SortedMap<Integer, ExactVolume> all) throws IOException {
    adoptedChecksums.remove(notice);
    writeChecksum(notice, checksumOf(notice, all));
  }

  private void writeChecksum(NoticeRef notice, long checksum) throws IOException {
    int _ =
        database.executeUpdate(
            "INSERT OR REPLACE INTO " + name + "_checksum VALUES (?, ?, ?)",
            notice.entity().bytes(),
            notice.version(),
            checksum);
  }

  /** Reads the volumes of a version, and compares them with their checksum. */
  public Stored read(NoticeRef notice) throws IOException {
    byte[] entity = notice.entity().bytes();
    List<Map.Entry<Integer, Optional<ExactVolume>>> rows =
        database.read(
            "SELECT item, bytes FROM " + name + OF_VERSION,
            row -> Map.entry(row.getInt(1), VolumeCodec.decode(row.getBytes(2)).toOptional()),
            entity,
            notice.version());
    SortedMap<Integer, ExactVolume> byItem = new TreeMap<>();
    rows.forEach(row -> row.getValue().ifPresent(volume -> byItem.put(row.getKey(), volume)));
    Integrity integrity =
        database
            .readFirst(
                "SELECT crc FROM " + name + "_checksum" + OF_VERSION,
                row -> row.getLong(1),
                entity,
                notice.version())
            .map(crc -> crc == checksumOf(notice, byItem) ? Integrity.INTACT : Integrity.DAMAGED)
            .orElse(byItem.size() == rows.size() ? Integrity.UNCHECKED : Integrity.DAMAGED);
    return new Stored(Collections.unmodifiableSortedMap(byItem), integrity);
  }

  /**
   * Accepts volumes that lack a matching checksum, so that later damage is noticed. The checksum is
   * written by {@link #writeAdoptedChecksums}, because a start must not wait for a sync per flight.
   */
  public void adopt(NoticeRef notice, Stored stored) {
    if (stored.integrity() != Integrity.INTACT && !stored.byItem().isEmpty()) {
      adoptedChecksums.put(notice, checksumOf(notice, stored.byItem()));
    }
  }

  /** Stores the checksums of the volumes that have been adopted. */
  public void writeAdoptedChecksums() throws IOException {
    if (!adoptedChecksums.isEmpty()) {
      database.inTransaction(() -> {
        for (NoticeRef notice : List.copyOf(adoptedChecksums.keySet())) {
          Long checksum = adoptedChecksums.remove(notice);
          if (checksum != null) {
            writeChecksum(notice, checksum);
          }
        }
      });
    }
  }

  private static long checksumOf(NoticeRef notice, SortedMap<Integer, ExactVolume> volumes) {
    var crc = new CRC32C();
    crc.update(notice.entity().bytes());
    crc.update(ByteBuffer.allocate(Long.BYTES).putLong(notice.version()).flip());
    volumes.forEach((item, volume) -> {
      crc.update(ByteBuffer.allocate(Integer.BYTES).putInt(item).flip());
      crc.update(VolumeCodec.encode(volume));
    });
    return crc.getValue();
  }
}
