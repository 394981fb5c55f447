package hotline.node.details;

import hotline.line.base.EntityId;
import hotline.line.disclosure.SignedExchange;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Finds signed exchanges in the disclosure log. A search reads the whole log, so it suits only rare
 * investigations. It returns row IDs, because each answer can have a megabyte. This class is
 * thread-safe.
 */
public final class ExchangeLog {
  private final NodeDatabase database;

  ExchangeLog(NodeDatabase database) {
    this.database = database;
  }

  /** Returns the earliest exchanges whose request names a notice, as its basis or its subject. */
  public List<Long> findByNotice(EntityId notice, int limit) throws IOException {
    return database.read(
        "SELECT id FROM disclosure WHERE instr(request, ?) > 0 ORDER BY id LIMIT ?",
        row -> row.getLong(1),
        notice.bytes(),
        limit);
  }

  /**
   * Returns the earliest exchanges whose request has a digest with the given hexadecimal prefix.
   */
  public List<Long> findByDigest(String prefix, int limit) throws IOException {
    return database.read(
        "SELECT id FROM disclosure WHERE instr(digest, ?) = 1 ORDER BY id LIMIT ?",
        row -> row.getLong(1),
        prefix,
        limit);
  }

  /** Reads an exchange, or returns empty if it does not exist or is damaged. */
  public Optional<SignedExchange> read(long id) throws IOException {
    return database
        .read(
            "SELECT request, answer FROM disclosure WHERE id = ?",
            row -> SignedExchange.parse(row.getBytes(1), row.getBytes(2)),
            id)
        .stream()
        .flatMap(Optional::stream)
        .findFirst();
  }
}
