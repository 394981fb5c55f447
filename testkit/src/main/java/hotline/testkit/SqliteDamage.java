package hotline.testkit;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** Damages SQLite databases as a failing disk does. */
public final class SqliteDamage {
  private static final int PAGE_BYTES = 4_096;
  private static final int ATTEMPTS_MAX = 100;

  private SqliteDamage() {}

  /** Overwrites one sector of a closed database with zeros. */
  public static void zeroSector(Path file, long offset) throws IOException {
    try (var out = new RandomAccessFile(file.toFile(), "rw")) {
      out.seek(offset);
      out.write(new byte[512]);
    }
  }

  /** Deletes the copy from which a node would recover what is removed from a database. */
  public static void deleteRecoveryCopy(Path file) throws IOException {
    Files.deleteIfExists(file.resolveSibling("." + file.getFileName() + ".copy"));
  }

  /**
   * Puts a folder in the place of a closed database, so that it can be neither opened nor
   * recovered.
   */
  public static void obstruct(Path file) throws IOException {
    Files.delete(file);
    Files.createDirectory(file);
  }

  /**
   * Overwrites every page but the first with zeros, even while a node uses the database. The
   * write-ahead log is emptied first, because its pages would hide the damage.
   */
  public static void zeroPages(Path file) throws IOException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        var statement = connection.createStatement()) {
      for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
        statement.executeQuery("PRAGMA wal_checkpoint(TRUNCATE)").close();
        statement.execute("BEGIN IMMEDIATE");
        if (Files.size(Path.of(file + "-wal")) == 0) {
          try (var out = new RandomAccessFile(file.toFile(), "rw")) {
            out.seek(PAGE_BYTES);
            out.write(new byte[Math.toIntExact(out.length() - PAGE_BYTES)]);
          }
          return;
        }
        statement.execute("ROLLBACK");
      }
    } catch (SQLException e) {
      throw new IOException(e);
    }
    throw new IOException(file + " is written too often");
  }
}
