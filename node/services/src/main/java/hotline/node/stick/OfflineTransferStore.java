package hotline.node.stick;

import hotline.node.base.Micros;
import hotline.node.message.OfflineArrivals;
import hotline.node.store.FramedFile;
import hotline.node.store.StatementFrames;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/*
 * Each frame consists of the frame type (1 byte), the arrival time in microseconds (8 bytes) and
 * the statement.
 */
/**
 * Stores the statements that first arrived by offline transfer, such as on a USB stick. This class
 * is thread-safe.
 */
public final class OfflineTransferStore implements Closeable, OfflineArrivals {
  /** The maximum number of statements retained. Beyond it, the oldest is dropped. */
  private static final int RETAINED_STATEMENTS_MAX = 10_000;

  private static final byte IMPORT_FRAME_TYPE = 1;

  /** A statement and the time at which it was imported. */
  public record ImportedStatement(Statement statement, Instant at) {}

  private final FramedFile file;

  /** The statements, oldest first. Guarded by {@code this}. */
  private final Map<StatementId, ImportedStatement> statementsById;

  private OfflineTransferStore(
      FramedFile file, Map<StatementId, ImportedStatement> statementsById) {
    this.file = file;
    this.statementsById = statementsById;
  }

  /** Opens the file, creating it if necessary. */
  public static OfflineTransferStore open(Path path) throws IOException {
    FramedFile.OpenedFile opened = FramedFile.open(path);
    Map<StatementId, ImportedStatement> importedById = new LinkedHashMap<>();
    for (byte[] frame : opened.contents()) {
      ImportedStatement imported =
          parseFrame(ByteBuffer.wrap(frame))
              .orElseThrow(() ->
                  new IOException(
                      path
                          + " contains data that this version does not recognise; use the previous"
                          + " version"));
      importedById.put(imported.statement().id(), imported);
    }
    OfflineTransferStore store = new OfflineTransferStore(opened.file(), importedById);
    if (importedById.size() > RETAINED_STATEMENTS_MAX) {
      dropOldestBeyondLimit(importedById);
      opened
          .file()
          .rewrite(
              store,
              () -> importedById.values().stream().map(OfflineTransferStore::encodeFrame).toList());
    }
    return store;
  }

  /** Returns an empty store for use when the file cannot be opened. It writes nothing to disk. */
  public static OfflineTransferStore unavailable(Path path) throws IOException {
    return new OfflineTransferStore(FramedFile.unavailable(path), new LinkedHashMap<>());
  }

  private static void dropOldestBeyondLimit(Map<StatementId, ImportedStatement> importedById) {
    while (importedById.size() > RETAINED_STATEMENTS_MAX) {
      importedById.remove(importedById.keySet().iterator().next());
    }
  }

  private static Optional<ImportedStatement> parseFrame(ByteBuffer frame) {
    if (frame.remaining() < 1 + Long.BYTES || frame.get() != IMPORT_FRAME_TYPE) {
      return Optional.empty();
    }
    Instant at = Micros.toInstant(frame.getLong());
    return StatementFrames.parseStatement(frame)
        .map(statement -> new ImportedStatement(statement, at));
  }

  private static byte[] encodeFrame(ImportedStatement imported) {
    byte[] at = ByteBuffer.allocate(Long.BYTES).putLong(Micros.fromInstant(imported.at())).array();
    return StatementFrames.encode(IMPORT_FRAME_TYPE, at, imported.statement().bytes());
  }

  /** Adds a statement unless it is already stored. It is durable when this method returns. */
  public void add(ImportedStatement imported) throws IOException {
    synchronized (this) {
      if (statementsById.putIfAbsent(imported.statement().id(), imported) != null) {
        return;
      }
      dropOldestBeyondLimit(statementsById);
    }
    try {
      file.append(encodeFrame(imported));
    } catch (IOException e) {
      synchronized (this) {
        statementsById.remove(imported.statement().id());
      }
      throw e;
    }
  }

  /**
   * Returns the statement with the given ID and the time of its import, or empty if it did not
   * arrive by offline transfer.
   */
  public synchronized Optional<ImportedStatement> find(StatementId id) {
    return Optional.ofNullable(statementsById.get(id));
  }

  @Override
  public boolean contains(StatementId id) {
    return find(id).isPresent();
  }

  /** Returns all imported statements, newest first. */
  public synchronized List<ImportedStatement> statementsNewestFirst() {
    return new ArrayList<>(statementsById.values()).reversed();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
