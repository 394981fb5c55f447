package hotline.node.details;

import hotline.airspace.Extent;
import hotline.line.base.ExtentCodec;
import hotline.line.base.NoticeRef;
import hotline.node.base.BoundedMap;
import hotline.node.store.NodeDatabase;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.Field;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Stores the regions of airspace (extents) for which another party has already disclosed a notice's
 * volumes to this node. They are stored for each version of the notice. Two notices are known not
 * to conflict only if these extents cover everything within the separation minima of this party's
 * notice.
 *
 * <p>Which volumes an answer must include depends on the margin that the terms allow between height
 * datums, so each extent is stored with the margin that was in force. This class is not
 * thread-safe.
 */
final class AnsweredExtents {
  static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS answered (entity BLOB NOT NULL, version INTEGER NOT NULL,"
          + " datum_margin_ft INTEGER NOT NULL, extent BLOB NOT NULL,"
          + " PRIMARY KEY (entity, version, datum_margin_ft, extent)) STRICT, WITHOUT ROWID";

  private static final int EXTENT_BYTES_MAX = 4096;

  private static final int DECODED_EXTENTS_MAX = 4096;

  /** The limit on the cached extents of all notices together. */
  private static final int CACHED_ROWS_MAX = 100_000;

  private record Row(long datumMarginFt, Extent extent) {}

  private final NodeDatabase database;

  /** The stored rows of recently used notices, least recently used first. */
  private final SequencedMap<NoticeRef, Set<Row>> cachedRows = new LinkedHashMap<>(16, 0.75f, true);

  private int cachedRowCount;

  /** Extents by their encoding. One request covers many notices, which share its extents. */
  private final Map<String, Optional<Extent>> decodedExtents =
      BoundedMap.evictingLeastRecentlyUsed(DECODED_EXTENTS_MAX);

  AnsweredExtents(NodeDatabase database) {
    this.database = database;
  }

  /**
   * Records that the notice's volumes within the given extents have been disclosed. The volumes
   * themselves must be stored in the same transaction, and {@link #onCommitted} must follow it.
   */
  void add(NoticeRef notice, List<Extent> extents, long datumMarginFt) throws IOException {
    for (Extent extent : extents) {
      int _ =
          database.executeUpdate(
              "INSERT OR IGNORE INTO answered VALUES (?, ?, ?, ?)",
              notice.entity().bytes(),
              notice.version(),
              datumMarginFt,
              ExtentCodec.encode(extent).encode());
    }
  }

  /** Adds extents to the cache, once the transaction of {@link #add} is durable. */
  void onCommitted(NoticeRef notice, List<Extent> extents, long datumMarginFt) {
    Set<Row> rows = cachedRows.get(notice);
    if (rows != null) {
      for (Extent extent : extents) {
        cachedRowCount += rows.add(new Row(datumMarginFt, extent)) ? 1 : 0;
      }
      evictBeyondLimit();
    }
  }

  /**
   * Returns the extents within which the notice's volumes have been disclosed. An extent is
   * included only if the margin between height datums was at least {@code datumMarginFt} at the
   * time of disclosure.
   */
  List<Extent> findExtents(NoticeRef notice, long datumMarginFt) throws IOException {
    List<Extent> extents = new ArrayList<>();
    for (Row row : rowsOf(notice)) {
      if (row.datumMarginFt() >= datumMarginFt) {
        extents.add(row.extent());
      }
    }
    return extents;
  }

  private Set<Row> rowsOf(NoticeRef notice) throws IOException {
    Set<Row> cached = cachedRows.get(notice);
    if (cached != null) {
      return cached;
    }
    Set<Row> rows = new LinkedHashSet<>();
    for (Map.Entry<Long, byte[]> each :
        database.read(
            "SELECT datum_margin_ft, extent FROM answered WHERE entity = ? AND version = ?",
            row -> Map.entry(row.getLong(1), row.getBytes(2)),
            notice.entity().bytes(),
            notice.version())) {
      decode(each.getValue()).ifPresent(extent -> rows.add(new Row(each.getKey(), extent)));
    }
    cachedRows.put(notice, rows);
    cachedRowCount += rows.size();
    evictBeyondLimit();
    return rows;
  }

  private void evictBeyondLimit() {
    while (cachedRowCount + cachedRows.size() > CACHED_ROWS_MAX) {
      cachedRowCount -= cachedRows.pollFirstEntry().getValue().size();
    }
  }

  /** Forgets where a notice's volumes are known, because its owner's answers have proved false. */
  void removeAll(NoticeRef notice) throws IOException {
    Set<Row> cached = cachedRows.remove(notice);
    cachedRowCount -= cached == null ? 0 : cached.size();
    int _ =
        database.executeUpdate(
            "DELETE FROM answered WHERE entity = ? AND version = ?",
            notice.entity().bytes(),
            notice.version());
  }

  private Optional<Extent> decode(byte[] bytes) {
    return decodedExtents.computeIfAbsent(
        new String(bytes, StandardCharsets.ISO_8859_1),
        _ ->
            CborReader.read(bytes, EXTENT_BYTES_MAX)
                        .then((CborValue value) -> Field.decode(value, ExtentCodec::read))
                    instanceof Decoded.Value<Extent>(Extent extent)
                ? Optional.of(extent)
                : Optional.empty());
  }
}
