package hotline.node.store;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.WRITE;

import hotline.node.store.TableSalvage.OnConflict;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;

/**
 * A copy of the most important rows of a database, and the recovery of that database after damage.
 * The copy is a hidden file beside the database. It also records where each table begins, so that
 * the other rows can be found even if the database has lost its header or its schema.
 *
 * <p>A database that is missing, or holds less than its copy, is recovered like a damaged one. It
 * never replaces the copy before that.
 *
 * <p>Only one thread at a time may use an instance.
 */
public final class RecoveryCopy {
  /** What follows the name of the database in that of its copy, which begins with a dot. */
  static final String SUFFIX = ".copy";

  /** The size of a page in every database of a node, which is SQLite's default. */
  private static final int PAGE_BYTES = 4_096;

  /** Where the header stores the number of pages. If that is zero, SQLite uses the file's size. */
  private static final int PAGE_COUNT_OFFSET = 28;

  private static final long COPY_BYTES_MAX = 1L << 30;

  /** A new copy may take the free space of the disk divided by this number. */
  private static final int FREE_SPACE_DIVISOR = 10;

  private final Path file;
  private final Path copy;
  private final Path scratch;
  private final Path recovered;
  private final CopyComparison comparison;

  /** Identifies the file that has been opened, even after it has been renamed or deleted. */
  private Optional<Object> openedFileKey = Optional.empty();

  /** Whether a recovery has taken all that it could from the present copy. */
  private boolean isCopyUsedUp;

  /**
   * Creates the copy's handle for the database in the given file.
   *
   * @param permanentKeys the key columns of each copied table from which no key is ever removed
   */
  public RecoveryCopy(Path file, Map<String, List<String>> permanentKeys) {
    this.file = file;
    copy = pathFor(file);
    comparison = new CopyComparison(copy, permanentKeys);
    scratch = file.resolveSibling("." + file.getFileName() + ".scratch");
    recovered = file.resolveSibling("." + file.getFileName() + ".recovered");
  }

  private static Path pathFor(Path database) {
    return database.resolveSibling("." + database.getFileName() + SUFFIX);
  }

  /** Notes that a database has been in use, so that it is recovered if it is missing. */
  public static void expectDatabase(Path file) throws IOException {
    if (!StoredFiles.exists(file) && !StoredFiles.exists(pathFor(file))) {
      NodeDatabase.restrictToOwner(Files.createFile(pathFor(file)));
    }
  }

  /** Returns whether a database is missing although its copy shows that it has been in use. */
  static boolean isMissing(Path database) {
    return Files.notExists(database) && Files.exists(pathFor(database));
  }

  /** Marks the open database as damaged if its file has been deleted or replaced. */
  public void markIfDisplaced() throws IOException {
    if (!fileKey().equals(openedFileKey)) {
      DatabaseDamage.mark(file);
    }
  }

  private Optional<Object> fileKey() throws IOException {
    try {
      return Optional.ofNullable(Files.readAttributes(file, BasicFileAttributes.class).fileKey());
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  /**
   * Replaces the copy, and returns its size. The database is locked only while its rows are read.
   *
   * @param queriesByTable the query that selects the rows of each table
   * @param parameter the value of the parameter in those queries that have one
   * @throws DamagedDatabaseException if the database holds less than the present copy
   */
  public long write(NodeDatabase database, Map<String, String> queriesByTable, String parameter)
      throws IOException {
    try {
      createScratch();
      long bytesMax = Files.getFileStore(scratch).getUsableSpace() / FREE_SPACE_DIVISOR;
      long pagesMax = Math.max(1, Math.min(bytesMax, COPY_BYTES_MAX) / PAGE_BYTES);
      database.withConnection(connection -> {
        if (!isCopyUsedUp && holdsLessThanCopy(connection)) {
          DatabaseDamage.mark(file);
          throw new DamagedDatabaseException(file, null);
        }
        fill(connection, queriesByTable, parameter, pagesMax);
      });
      try (FileChannel channel = FileChannel.open(scratch, WRITE)) {
        channel.force(true);
      }
      Files.move(scratch, copy, ATOMIC_MOVE);
      isCopyUsedUp = false;
      return Files.size(copy);
    } finally {
      Files.deleteIfExists(scratch);
    }
  }

  private boolean holdsLessThanCopy(Connection database) {
    return comparison.isOlder(database) || comparison.lacksRows(database, Set.of());
  }

  /** Deletes the copy, for example because it holds rows that must no longer be stored. */
  public void delete() throws IOException {
    Files.deleteIfExists(copy);
  }

  private void createScratch() throws IOException {
    Files.deleteIfExists(scratch);
    NodeDatabase.restrictToOwner(Files.createFile(scratch));
  }

  private void fill(
      Connection connection, Map<String, String> queriesByTable, String parameter, long pagesMax)
      throws SQLException {
    // The database gets the number first, so that a crash cannot make it seem older than its copy.
    int generation = CopyComparison.generationOf(connection) + 1;
    execute(connection, "PRAGMA main.user_version=" + generation, "");
    execute(connection, "ATTACH ? AS copy", scratch.toAbsolutePath().toString());
    try (Statement statement = connection.createStatement()) {
      // Without a journal, a failed write would corrupt the attached file, and SQLite would report
      // that damage for every statement of this connection.
      statement.execute("PRAGMA copy.journal_mode=MEMORY");
      statement.execute("PRAGMA copy.synchronous=OFF");
      statement.execute("PRAGMA copy.max_page_count=" + pagesMax);
      statement.execute("PRAGMA copy.user_version=" + generation);
      statement.execute(
          "CREATE TABLE copy.root_page AS SELECT name, rootpage, sql FROM main.sqlite_schema"
              + " WHERE type = 'table'");
      for (Map.Entry<String, String> each : queriesByTable.entrySet()) {
        execute(
            connection, "CREATE TABLE copy." + each.getKey() + " AS " + each.getValue(), parameter);
      }
    } finally {
      execute(connection, "DETACH copy", "");
    }
  }

  /** Executes a statement, with the given value if it has a parameter. */
  private static void execute(Connection connection, String sql, String parameter)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      if (statement.getParameterMetaData().getParameterCount() > 0) {
        statement.setString(1, parameter);
      }
      statement.execute();
    }
  }

  /**
   * Opens the database. If it is damaged or missing, this method sets it aside, and replaces it
   * with one that has its readable rows. A table that was damaged also gets the rows of the copy.
   *
   * @param retired the definitions of the tables that only earlier releases have. A recovered
   *     database has these tables too, so that the caller can migrate their rows.
   * @param corrections returns the statements that make the recovered rows safe to use, given the
   *     names of the tables that may have lost rows
   */
  public NodeDatabase openOrRecover(
      NodeDatabase.Opener opener,
      List<String> schema,
      List<String> retired,
      Function<Set<String>, List<String>> corrections)
      throws IOException {
    if (!StoredFiles.exists(file) && hasSchema(recovered)) {
      // The node stopped between the last two steps of a recovery.
      Files.move(recovered, file);
    }
    NodeDatabase database;
    try {
      database = NodeDatabase.open(file, _ -> openAndCompare(opener, schema, retired), schema);
    } catch (DamagedDatabaseException _) {
      recover(Stream.concat(schema.stream(), retired.stream()).toList(), corrections);
      DatabaseDamage.setAside(file);
      Files.move(recovered, file);
      isCopyUsedUp = true;
      database = NodeDatabase.open(file, opener, schema);
    }
    openedFileKey = fileKey();
    return database;
  }

  /** Opens the database, and refuses it before the schema would create what it has lost. */
  private Connection openAndCompare(
      NodeDatabase.Opener opener, List<String> schema, List<String> retired)
      throws SQLException, IOException {
    if (isMissing(file)) {
      throw new DamagedDatabaseException(file, null);
    }
    Connection connection = opener.open(file);
    if (comparison.hasWrongDefinitions(connection, schema, retired)
        || holdsLessThanCopy(connection)) {
      connection.close();
      throw new DamagedDatabaseException(file, null);
    }
    return connection;
  }

  private void recover(List<String> schema, Function<Set<String>, List<String>> corrections)
      throws IOException {
    Files.deleteIfExists(scratch);
    for (String suffix : List.of("", "-wal", "-shm")) {
      Files.deleteIfExists(recovered.resolveSibling(recovered.getFileName() + suffix));
    }
    try (Connection target = NodeDatabase.Opener.FILE_OPENER.open(recovered);
        Statement statement = target.createStatement()) {
      statement.execute("PRAGMA secure_delete=ON");
      target.setAutoCommit(false);
      for (String each : schema) {
        statement.execute(each);
      }
      for (String each : corrections.apply(recoverRows(target))) {
        statement.execute(each);
      }
      statement.execute("PRAGMA user_version=" + comparison.copyGeneration());
      target.commit();
    } catch (SQLException failure) {
      throw new IOException(
          file
              + " is damaged, and cannot be recovered ("
              + failure.getMessage()
              + "). Check that the disk is not full or failing.",
          failure);
    } finally {
      Files.deleteIfExists(scratch);
    }
  }

  /** Fills the new database, and returns the tables that may have lost rows. */
  private Set<String> recoverRows(Connection target) throws SQLException, IOException {
    List<String> tables = listTables(target);
    Set<String> damagedTables = new HashSet<>();
    for (String table : tables) {
      if (!salvage(table, target)) {
        damagedTables.add(table);
        boolean _ = copyTable(copy, table, target, OnConflict.IGNORE);
      }
    }
    boolean isOlder = isFileOlderThanCopy();
    if (!isOlder && !comparison.lacksRows(target, damagedTables)) {
      return damagedTables;
    }
    // Nothing shows what else is lost.
    for (String table : tables) {
      boolean _ = copyTable(copy, table, target, isOlder ? OnConflict.REPLACE : OnConflict.IGNORE);
    }
    return Set.copyOf(tables);
  }

  private boolean isFileOlderThanCopy() {
    try (Connection damaged = openReadOnly(file)) {
      return comparison.isOlder(damaged);
    } catch (SQLException _) {
      return false;
    }
  }

  private static List<String> listTables(Connection connection) throws SQLException {
    List<String> names = new ArrayList<>();
    try (Statement query = connection.createStatement();
        ResultSet row =
            query.executeQuery(
                "SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY rowid")) {
      while (row.next()) {
        names.add(row.getString(1));
      }
    }
    return names;
  }

  /** Copies a table from the damaged database, and returns whether it was intact. */
  private boolean salvage(String table, Connection target) throws SQLException, IOException {
    if (hasSchema(file)) {
      return copyTable(file, table, target, OnConflict.IGNORE);
    }
    byte[] firstPage = firstPageFor(table);
    if (firstPage.length == 0 || !StoredFiles.exists(file)) {
      return false;
    }
    if (!StoredFiles.exists(scratch)) {
      copyLaterPagesToScratch();
    }
    try (FileChannel channel = FileChannel.open(scratch, WRITE)) {
      channel.write(ByteBuffer.wrap(firstPage, 0, PAGE_BYTES).putInt(PAGE_COUNT_OFFSET, 0), 0);
    }
    return copyTable(scratch, table, target, OnConflict.IGNORE);
  }

  /** Copies all but the first page, which may lie on a sector that cannot be read. */
  private void copyLaterPagesToScratch() throws IOException {
    createScratch();
    try (var in = Files.newInputStream(file);
        var out = Files.newOutputStream(scratch)) {
      out.write(new byte[Math.toIntExact(in.skip(PAGE_BYTES))]);
      in.transferTo(out);
    }
  }

  /**
   * Returns a database whose first page defines only the given table, at the page where it began
   * when the copy was written. The result is empty if the copy does not say where that was.
   */
  private byte[] firstPageFor(String table) {
    try (Connection stored = openReadOnly(copy);
        PreparedStatement query =
            stored.prepareStatement("SELECT rootpage, sql FROM root_page WHERE name = ?");
        Connection blank = DriverManager.getConnection("jdbc:sqlite::memory:");
        Statement statement = blank.createStatement()) {
      query.setString(1, table);
      try (ResultSet row = query.executeQuery()) {
        if (!row.next()) {
          return new byte[0];
        }
        statement.execute(row.getString(2));
        statement.execute("PRAGMA writable_schema=ON");
        statement.execute(
            "UPDATE sqlite_schema SET rootpage = " + row.getLong(1) + " WHERE type = 'table'");
      }
      return blank.unwrap(SQLiteConnection.class).serialize("main");
    } catch (SQLException _) {
      return new byte[0];
    }
  }

  private static boolean hasSchema(Path database) {
    try (Connection connection = openReadOnly(database)) {
      return !listTables(connection).isEmpty();
    } catch (SQLException _) {
      return false;
    }
  }

  private static boolean copyTable(
      Path from, String table, Connection target, OnConflict onConflict) throws SQLException {
    if (!hasSchema(from)) {
      return false;
    }
    try (Connection source = openReadOnly(from)) {
      return new TableSalvage(source, target, table, onConflict).run();
    }
  }

  static Connection openReadOnly(Path database) throws SQLException {
    if (!Files.exists(database)) {
      throw new SQLException(database + " does not exist");
    }
    SQLiteConfig config = new SQLiteConfig();
    config.setReadOnly(true);
    return DriverManager.getConnection("jdbc:sqlite:" + database, config.toProperties());
  }
}
