package hotline.node.store;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteException;

/**
 * The node's private database, a single SQLite file. Every write is durable when it returns. This
 * class is thread-safe and runs one operation at a time.
 */
public final class NodeDatabase implements AutoCloseable {
  private static final Set<PosixFilePermission> OWNER_ONLY_PERMISSIONS =
      PosixFilePermissions.fromString("rw-------");

  /** Thrown when a file is not an intact database, as opposed to a failure that may pass. */
  private static final class DamagedException extends IOException {
    private static final long serialVersionUID = 1L;

    DamagedException(Path file, @Nullable SQLException cause) {
      super(
          file
              + " is damaged. Move it away and keep it, replace it with a backup if you have one,"
              + " and start the node again.",
          cause);
    }
  }

  /** The primary result code with which SQLite reports that access was denied. */
  private static final int SQLITE_PERM = 3;

  private static final int SQLITE_BUSY = 5;

  private static final int SQLITE_LOCKED = 6;
  private static final int SQLITE_READONLY = 8;
  private static final int SQLITE_CORRUPT = 11;
  private static final int SQLITE_FULL = 13;
  private static final int SQLITE_NOTADB = 26;

  /**
   * The connection to the database. This object's monitor guards it and {@link #statementCache}.
   */
  private final Connection connection;

  private final StatementCache statementCache;
  private final Path file;

  private NodeDatabase(Path file, Connection connection) {
    this.file = file;
    this.connection = connection;
    this.statementCache = new StatementCache(connection);
  }

  /** Opens or creates the database, runs the given table definitions and checks its integrity. */
  public static NodeDatabase open(Path file, Opener opener, List<String> tableDefinitions)
      throws IOException {
    try {
      Connection connection = opener.open(file);
      try (var statement = connection.createStatement()) {
        statement.execute("PRAGMA journal_mode=WAL");
        statement.execute("PRAGMA synchronous=FULL");
        // On macOS a plain sync stops at the drive's cache. Other systems ignore this setting.
        statement.execute("PRAGMA fullfsync=ON");
        statement.execute("PRAGMA secure_delete=ON");
        for (String table : tableDefinitions) {
          statement.execute(table);
        }
        requireIntegrityOk(file, statement.executeQuery("PRAGMA quick_check(1)"));
        return new NodeDatabase(file, connection);
      } catch (SQLException | IOException failure) {
        connection.close();
        throw failure;
      }
    } catch (SQLException failure) {
      throw toIoException(file, failure);
    }
  }

  /**
   * Works like {@link #open}, but gives a damaged file the suffix {@code .damaged} and creates an
   * empty database. Use it only for data whose loss is less serious than a closed record.
   */
  public static NodeDatabase openOrSetAside(Path file, Opener opener, List<String> tableDefinitions)
      throws IOException {
    try {
      return open(file, opener, tableDefinitions);
    } catch (DamagedException e) {
      for (String suffix : List.of("-shm", "-wal", "")) {
        Path part = file.resolveSibling(file.getFileName() + suffix);
        if (StoredFiles.exists(part)) {
          Files.move(
              part,
              file.resolveSibling(file.getFileName() + ".damaged" + suffix),
              StandardCopyOption.REPLACE_EXISTING);
        }
      }
      LoggerFactory.getLogger(NodeDatabase.class)
          .error("{} was damaged; it is now {}.damaged, and an empty one is used", file, file);
      return open(file, opener, tableDefinitions);
    }
  }

  /** Makes a consistent copy of a database, even while a node writes to it, and checks the copy. */
  public static void copy(Path file, Path destination) throws IOException {
    SqliteLibrary.load(destination.toAbsolutePath().resolveSibling(""));
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        PreparedStatement copy = connection.prepareStatement("VACUUM INTO ?")) {
      copy.setString(1, destination.toAbsolutePath().toString());
      copy.execute();
    } catch (SQLException failure) {
      throw toIoException(file, failure);
    }
    open(destination, Opener.FILE_OPENER, List.of()).close();
  }

  private static void requireIntegrityOk(Path file, ResultSet result)
      throws SQLException, IOException {
    try (result) {
      if (!result.next() || !"ok".equals(result.getString(1))) {
        throw new DamagedException(file, null);
      }
    }
  }

  private static IOException toIoException(Path file, SQLException failure) {
    // The lowest byte is the primary result code, and the next one is the extended code.
    int code = failure instanceof SQLiteException known ? known.getResultCode().code & 0xff : 0;
    if (code == SQLITE_FULL) {
      return new DiskFullException(
          file + " cannot be written: the disk is full. Free space.", failure);
    }
    if (code == SQLITE_CORRUPT || code == SQLITE_NOTADB) {
      return new DamagedException(file, failure);
    }
    return new IOException(
        switch (code) {
          case SQLITE_PERM, SQLITE_READONLY ->
              StoredFiles.describeFileError(new AccessDeniedException(file.toString()));
          case SQLITE_BUSY, SQLITE_LOCKED ->
              file + " is open in another program. Close that program.";
          default ->
              file
                  + " cannot be used ("
                  + failure.getMessage()
                  + "). Check that the disk is not full or failing.";
        },
        failure);
  }

  /**
   * Executes one SQL statement and returns the number of changed rows. Each parameter is a string,
   * an integer, a byte array or null.
   */
  public synchronized int executeUpdate(String sql, @Nullable Object... parameters)
      throws IOException {
    try {
      return statementCache.run(sql, parameters, PreparedStatement::executeUpdate);
    } catch (SQLException failure) {
      throw toIoException(file, failure);
    }
  }

  /** Runs the given writes in one transaction. */
  public synchronized void inTransaction(Transaction writes) throws IOException {
    try {
      connection.setAutoCommit(false);
      try {
        writes.run();
        connection.commit();
      } catch (IOException | RuntimeException | SQLException failure) {
        rollBack(failure);
        throw failure;
      }
      connection.setAutoCommit(true);
    } catch (SQLException failure) {
      throw toIoException(file, failure);
    }
  }

  /**
   * Rolls back the current transaction after a failure. An error during the rollback is added to
   * the failure as a suppressed exception. Such an error is expected on a full disk, where SQLite
   * has already rolled back and refuses to do so again.
   */
  private void rollBack(Exception failure) {
    try {
      connection.rollback();
    } catch (SQLException e) {
      failure.addSuppressed(e);
    }
    try {
      connection.setAutoCommit(true);
    } catch (SQLException e) {
      failure.addSuppressed(e);
    }
  }

  /** Runs a query and returns its rows, each mapped by {@code rowMapper}. */
  public synchronized <T> List<T> read(
      String sql, RowMapper<T> rowMapper, @Nullable Object... parameters) throws IOException {
    try {
      return statementCache.run(sql, parameters, statement -> readRows(statement, rowMapper));
    } catch (SQLException failure) {
      throw toIoException(file, failure);
    }
  }

  /** Runs a query and returns its first row, if any. */
  public <T> Optional<T> readFirst(
      String sql, RowMapper<T> rowMapper, @Nullable Object... parameters) throws IOException {
    return read(sql, rowMapper, parameters).stream().findFirst();
  }

  private static <T> List<T> readRows(PreparedStatement query, RowMapper<T> rowMapper)
      throws SQLException {
    List<T> rows = new ArrayList<>();
    try (ResultSet result = query.executeQuery()) {
      while (result.next()) {
        rows.add(rowMapper.mapRow(result));
      }
    }
    return rows;
  }

  @Override
  public synchronized void close() throws IOException {
    try (connection) {
      statementCache.close();
    } catch (SQLException failure) {
      throw toIoException(file, failure);
    }
  }

  /** Opens a connection to the database in a file. */
  @FunctionalInterface
  public interface Opener {
    /**
     * Opens a real file that only its owner can access. SQLite's auxiliary files inherit those
     * permissions.
     */
    Opener FILE_OPENER =
        file -> {
          if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            if (!Files.exists(file)) {
              Files.createFile(file, PosixFilePermissions.asFileAttribute(OWNER_ONLY_PERMISSIONS));
            }
            Files.setPosixFilePermissions(file, OWNER_ONLY_PERMISSIONS);
          }
          SqliteLibrary.load(file.toAbsolutePath().resolveSibling(""));
          SQLiteConfig config = new SQLiteConfig();
          // Disable generated keys, or the driver would run an additional query after every INSERT.
          config.setGetGeneratedKeys(false);
          return DriverManager.getConnection("jdbc:sqlite:" + file, config.toProperties());
        };

    /** Returns a connection to the database, which is created if it does not exist. */
    Connection open(Path file) throws SQLException, IOException;
  }

  /** Maps a row of a query to an object. */
  @FunctionalInterface
  public interface RowMapper<T> {
    /** Reads the current row. The result set must not be retained. */
    T mapRow(ResultSet row) throws SQLException;
  }

  /** The writes of one transaction. */
  @FunctionalInterface
  public interface Transaction {
    void run() throws IOException;
  }

  /** Returns the size of the database without its free pages. */
  public long usedBytes() throws IOException {
    return read(
            "SELECT (page_count - freelist_count) * page_size"
                + " FROM pragma_page_count, pragma_freelist_count, pragma_page_size",
            row -> row.getLong(1))
        .getFirst();
  }
}
