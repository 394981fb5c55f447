package hotline.node.store;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteException;
import org.sqlite.SQLiteOpenMode;

/**
 * One of the node's private databases, a single SQLite file. Every write is durable when it
 * returns. Any operation that finds damage records it as {@link DatabaseDamage}. This class is
 * thread-safe and runs one operation at a time.
 */
public final class NodeDatabase implements AutoCloseable {

  /**
   * The statement that copies each transaction into the main file before its write returns. After a
   * crash, SQLite silently drops its write-ahead log from the first bad checksum on, so no data may
   * remain only in the log. The copy costs two more syncs, so it begins after the table
   * definitions. SQLite cannot copy while another connection reads, so {@link #check} and {@link
   * #copy} make up for that when they have finished.
   */
  private static final String CHECKPOINT_EVERY_COMMIT = "PRAGMA wal_autocheckpoint=1";

  private static final Set<PosixFilePermission> OWNER_ONLY_PERMISSIONS =
      PosixFilePermissions.fromString("rw-------");

  // These values are from "The Database Header" in SQLite's file format.
  private static final int HEADER_BYTES = 100;
  private static final int WRITE_VERSION_OFFSET = 18;
  private static final int WRITE_VERSION_MAX = 2;
  private static final int SCHEMA_FORMAT_OFFSET = 47;
  private static final int SCHEMA_FORMAT_MAX = 4;

  /** The primary result code with which SQLite reports that access was denied. */
  private static final int SQLITE_PERM = 3;

  private static final int SQLITE_BUSY = 5;

  private static final int SQLITE_LOCKED = 6;
  private static final int SQLITE_READONLY = 8;
  private static final int SQLITE_CORRUPT = 11;
  private static final int SQLITE_FULL = 13;
  private static final int SQLITE_NOTADB = 26;

  private final Path file;
  private final Opener opener;
  private final List<String> tableDefinitions;

  // This object's monitor guards the remaining fields.
  private Connection connection;
  private StatementCache statementCache;
  private State state = State.OPEN;

  private enum State {
    OPEN,
    DAMAGED,
    /** The damaged file has been set aside, but an empty one could not be created yet. */
    SET_ASIDE,
    CLOSED
  }

  private NodeDatabase(Path file, Opener opener, List<String> tableDefinitions) throws IOException {
    this.file = file;
    this.opener = opener;
    this.tableDefinitions = tableDefinitions;
    connection = connect(file, opener, tableDefinitions);
    statementCache = new StatementCache(connection);
  }

  /** Opens or creates the database, checks its integrity and runs the given table definitions. */
  public static NodeDatabase open(Path file, Opener opener, List<String> tableDefinitions)
      throws IOException {
    try {
      return new NodeDatabase(file, opener, tableDefinitions);
    } catch (DamagedDatabaseException e) {
      DatabaseDamage.mark(file);
      throw e;
    }
  }

  /**
   * Works like {@link #open}, but sets a damaged file aside and creates an empty database. Use it
   * only for data whose loss is less serious than a closed record.
   */
  public static NodeDatabase openOrSetAside(Path file, Opener opener, List<String> tableDefinitions)
      throws IOException {
    try {
      return open(file, opener, tableDefinitions);
    } catch (DamagedDatabaseException _) {
      DatabaseDamage.setAside(file);
      return open(file, opener, tableDefinitions);
    }
  }

  /**
   * Leaves no earlier transactions in the log. If they stayed, damage to a later part of the log
   * would make SQLite apply them again, over newer data.
   */
  private static void emptyLog(Connection connection) {
    checkpoint(connection, "TRUNCATE");
  }

  /** Copies the transactions that a reader has held up into the main file, and blocks no writer. */
  private static void catchUpAfterReading(Connection connection) {
    checkpoint(connection, "PASSIVE");
  }

  private static void checkpoint(Connection connection, String mode) {
    try (Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA wal_checkpoint(" + mode + ")");
    } catch (SQLException _) {
      // The database can still be read on a full disk, and its next write reports the failure.
    }
  }

  private static Connection connect(Path file, Opener opener, List<String> tableDefinitions)
      throws IOException {
    try {
      Connection connection = opener.open(file);
      try (var statement = connection.createStatement()) {
        requireIntact(file, connection, DatabaseDamage.isMarked(file));
        statement.execute("PRAGMA journal_mode=WAL");
        statement.execute("PRAGMA synchronous=FULL");
        // On macOS a plain sync stops at the drive's cache. Other systems ignore this setting.
        statement.execute("PRAGMA fullfsync=ON");
        statement.execute("PRAGMA secure_delete=ON");
        for (String table : tableDefinitions) {
          statement.execute(table);
        }
        statement.execute(CHECKPOINT_EVERY_COMMIT);
        emptyLog(connection);
        return connection;
      } catch (SQLException | IOException failure) {
        connection.close();
        throw failure;
      }
    } catch (SQLException failure) {
      throw toIoException(file, failure);
    }
  }

  /**
   * Sets the file aside and continues with an empty database, if this or another process has found
   * it damaged. Returns whether it did, in which case the caller stores again what it still knows.
   */
  public synchronized boolean replaceIfDamaged() throws IOException {
    if (state == State.DAMAGED || (state == State.OPEN && DatabaseDamage.isMarked(file))) {
      closeConnection();
      DatabaseDamage.setAside(file);
      state = State.SET_ASIDE;
    }
    if (state != State.SET_ASIDE) {
      return false;
    }
    connection = connect(file, opener, tableDefinitions);
    statementCache = new StatementCache(connection);
    state = State.OPEN;
    return true;
  }

  /** Checks the integrity of a database, even while a node writes to it. */
  public static void check(Path file) throws IOException {
    SqliteLibrary.load(file.toAbsolutePath().resolveSibling(""));
    check(file, DatabaseDamage.isMarked(file));
  }

  private static void check(Path file, boolean isSuspect) throws IOException {
    try {
      try (Connection connection = connectToExisting(file)) {
        requireIntact(file, connection, isSuspect);
        catchUpAfterReading(connection);
      } catch (SQLException failure) {
        throw toIoException(file, failure);
      }
    } catch (DamagedDatabaseException e) {
      DatabaseDamage.mark(file);
      throw e;
    }
  }

  /**
   * Makes a consistent copy of a database, even while a node writes to it, and checks the copy.
   *
   * @throws DamagedDatabaseException only if the original is damaged
   */
  public static void copy(Path file, Path destination) throws IOException {
    SqliteLibrary.load(destination.toAbsolutePath().resolveSibling(""));
    if (DatabaseDamage.isMarked(file)) {
      check(file, true);
    }
    try {
      try (Connection connection = connectToExisting(file);
          PreparedStatement copy = connection.prepareStatement("VACUUM INTO ?")) {
        copy.setString(1, destination.toAbsolutePath().toString());
        copy.execute();
        catchUpAfterReading(connection);
      } catch (SQLException failure) {
        throw toIoException(file, failure);
      }
      new NodeDatabase(destination, Opener.FILE_OPENER, List.of()).close();
    } catch (IOException failure) {
      // The error does not show which of the two files has caused it.
      check(file, true);
      throw failure instanceof DamagedDatabaseException
          ? new IOException(
              "The copy of " + file + " is damaged. Check the disk to which it is written.",
              failure)
          : failure;
    }
  }

  private static Connection connectToExisting(Path file) throws SQLException, IOException {
    // SQLite would take a file that has lost all its contents for a new database.
    if (Files.size(file) == 0 || claimsLaterFormat(file)) {
      throw new DamagedDatabaseException(file, null);
    }
    SQLiteConfig config = new SQLiteConfig();
    config.resetOpenMode(SQLiteOpenMode.CREATE);
    // Disable generated keys, or the driver would run an additional query after every INSERT.
    config.setGetGeneratedKeys(false);
    return DriverManager.getConnection("jdbc:sqlite:" + file, config.toProperties());
  }

  /**
   * Returns whether the header names a format that does not exist. SQLite would not report that as
   * damage, but would refuse to write to the file or to read it. The process must have no
   * connection to the file, because closing any descriptor releases its POSIX locks.
   */
  private static boolean claimsLaterFormat(Path file) {
    try (var in = Files.newInputStream(file)) {
      byte[] header = Arrays.copyOf(in.readNBytes(HEADER_BYTES), HEADER_BYTES);
      return Byte.toUnsignedInt(header[WRITE_VERSION_OFFSET]) > WRITE_VERSION_MAX
          || Byte.toUnsignedInt(header[SCHEMA_FORMAT_OFFSET]) > SCHEMA_FORMAT_MAX;
    } catch (IOException _) {
      // SQLite meets the same failure, and tells damage from denied access.
      return false;
    }
  }

  /** Creates a database that only its owner can access. A crash never leaves an empty file. */
  private static void create(Path file) throws SQLException, IOException {
    Path draft = file.resolveSibling("." + file.getFileName() + ".new");
    Files.deleteIfExists(draft);
    restrictToOwner(Files.createFile(draft));
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + draft);
        var statement = connection.createStatement()) {
      statement.execute("PRAGMA journal_mode=WAL");
    }
    // SQLite would apply the write-ahead log of a file that has been moved away to the new one.
    Path orphan = file.resolveSibling(file.getFileName() + "-wal");
    if (StoredFiles.exists(orphan) && Files.size(orphan) > 0) {
      DatabaseDamage.setAside(file);
    }
    Files.move(draft, file);
  }

  static void restrictToOwner(Path file) throws IOException {
    if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.setPosixFilePermissions(file, OWNER_ONLY_PERMISSIONS);
    }
  }

  /**
   * Checks the structure of a database. A suspect one is also compared with its indexes, which is
   * slower, and is no longer marked as damaged if it passes.
   */
  private static void requireIntact(Path file, Connection connection, boolean isSuspect)
      throws SQLException, IOException {
    try (var statement = connection.createStatement();
        ResultSet result =
            statement.executeQuery(
                isSuspect ? "PRAGMA integrity_check(1)" : "PRAGMA quick_check(1)")) {
      if (!result.next() || !"ok".equals(result.getString(1))) {
        throw new DamagedDatabaseException(file, null);
      }
    }
    if (isSuspect) {
      DatabaseDamage.unmark(file);
    }
  }

  /** Converts the failure of an operation, and records any damage that it shows. */
  private IOException onFailure(SQLException failure) {
    IOException converted = toIoException(file, failure);
    if (converted instanceof DamagedDatabaseException && state == State.OPEN) {
      state = State.DAMAGED;
      DatabaseDamage.mark(file);
    }
    return converted;
  }

  private static IOException toIoException(Path file, SQLException failure) {
    // The lowest byte is the primary result code, and the next one is the extended code.
    int code = failure instanceof SQLiteException known ? known.getResultCode().code & 0xff : 0;
    if (code == SQLITE_FULL) {
      return new DiskFullException(
          file + " cannot be written: the disk is full. Free space.", failure);
    }
    if (code == SQLITE_CORRUPT || code == SQLITE_NOTADB) {
      return new DamagedDatabaseException(file, failure);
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
      throw onFailure(failure);
    }
  }

  /** Lends the connection to work that needs several statements outside a transaction. */
  synchronized void withConnection(ConnectionUser user) throws IOException {
    try {
      user.use(connection);
    } catch (SQLException failure) {
      throw onFailure(failure);
    }
  }

  @FunctionalInterface
  interface ConnectionUser {
    void use(Connection connection) throws SQLException, IOException;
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
      throw onFailure(failure);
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

  public boolean hasTable(String name) throws IOException {
    return readFirst("SELECT 1 FROM sqlite_schema WHERE name = ?", _ -> true, name).isPresent();
  }

  /**
   * Moves the rows of tables that only earlier releases have, and drops those tables, in one
   * transaction. This is the last step of opening the database, so a failure closes it.
   *
   * @param successors the table with the same columns that replaces each of them
   */
  public void mergeRetiredTables(Map<String, String> successors) throws IOException {
    try {
      inTransaction(() -> {
        for (String table : new TreeSet<>(successors.keySet())) {
          if (hasTable(table)) {
            executeUpdate(
                "REPLACE INTO %s SELECT * FROM %s".formatted(successors.get(table), table));
            executeUpdate("DROP TABLE " + table);
          }
        }
      });
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** Runs a query and returns its rows, each mapped by {@code rowMapper}. */
  public synchronized <T> List<T> read(
      String sql, RowMapper<T> rowMapper, @Nullable Object... parameters) throws IOException {
    try {
      return statementCache.run(sql, parameters, statement -> readRows(statement, rowMapper));
    } catch (SQLException failure) {
      throw onFailure(failure);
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
    state = State.CLOSED;
    closeConnection();
  }

  private void closeConnection() throws IOException {
    try (Connection _ = connection) {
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
          SqliteLibrary.load(file.toAbsolutePath().resolveSibling(""));
          if (!StoredFiles.exists(file)) {
            create(file);
          }
          restrictToOwner(file);
          return connectToExisting(file);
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
