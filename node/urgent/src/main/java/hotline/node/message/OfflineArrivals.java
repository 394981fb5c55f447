package hotline.node.message;

import hotline.record.statement.StatementId;

/** Knows, without reading a file, which statements were imported from a removable medium. */
public interface OfflineArrivals {
  boolean contains(StatementId id);
}
