package hotline.node.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteJDBCLoader;

/**
 * Loads SQLite's native library. By default the driver unpacks it into the temporary folder, from
 * which many systems do not allow execution, and leaves it there if the process is killed.
 */
final class SqliteLibrary {
  private static final Logger LOG = LoggerFactory.getLogger(SqliteLibrary.class);

  /** The system property that tells the driver where to unpack the library. */
  private static final String UNPACK_FOLDER_PROPERTY = "org.sqlite.tmpdir";

  private static boolean isLoaded;

  private SqliteLibrary() {}

  /**
   * Loads the library once for the process. It is unpacked into a subfolder of {@code dataFolder}
   * that is deleted afterwards, or into the temporary folder if execution from {@code dataFolder}
   * is not allowed.
   *
   * @throws IOException if neither works
   */
  static synchronized void load(Path dataFolder) throws IOException {
    if (!isLoaded) {
      boolean unpackFolderConfigured = System.getProperty(UNPACK_FOLDER_PROPERTY) != null;
      isLoaded = (!unpackFolderConfigured && tryLoad(dataFolder.resolve("sqlite"))) || tryLoad();
    }
    if (!isLoaded) {
      throw new IOException(
          "The system does not allow programs to run from "
              + dataFolder
              + " or from its temporary folder, so the database cannot be used. Specify a folder"
              + " where it does: JAVA_TOOL_OPTIONS=-D"
              + UNPACK_FOLDER_PROPERTY
              + "=DIR");
    }
  }

  private static boolean tryLoad(Path folder) {
    try {
      deleteFolder(folder);
      Files.createDirectory(folder);
      System.setProperty(UNPACK_FOLDER_PROPERTY, folder.toString());
      boolean loaded = tryLoad();
      deleteFolder(folder);
      return loaded;
    } catch (IOException e) {
      LOG.atWarn()
          .log(
              "SQLite cannot be unpacked into the data folder: {}",
              StoredFiles.describeFileError(e));
      return false;
    } finally {
      System.clearProperty(UNPACK_FOLDER_PROPERTY);
    }
  }

  private static boolean tryLoad() {
    try {
      return SQLiteJDBCLoader.initialize();
    } catch (Exception e) {
      LOG.atWarn().log("SQLite cannot be loaded: {}", e.getMessage());
      return false;
    }
  }

  private static void deleteFolder(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.toList()) {
          Files.delete(file);
        }
      }
      Files.delete(folder);
    }
  }
}
