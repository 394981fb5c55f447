package hotline.node.order;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;

/**
 * Makes the directory entries of the Ratis log durable. Ratis syncs the contents of its files but
 * never the directory, so a power cut could lose a whole synced segment or restore the file of an
 * earlier vote. This class is thread-safe.
 */
final class DirectorySyncer {
  /**
   * The number of directory levels to sync. They are the directory of the Raft log and its three
   * ancestors: the Raft group's directory, the sequencer's directory and the parent of that.
   */
  private static final int DIRECTORY_LEVELS_TO_SYNC = 4;

  private final Path folder;

  /**
   * The identity (such as the inode) of each file in the directory at the last sync, by file name.
   * The map is empty before the first sync.
   */
  private Map<String, Object> lastSyncedFileKeys = Map.of();

  DirectorySyncer(Path folder) {
    this.folder = folder.toAbsolutePath();
  }

  /** Syncs the directory if its entries have changed since the last sync. The check is cheap. */
  synchronized void syncIfChanged() throws IOException {
    if (!readFileKeys().equals(lastSyncedFileKeys)) {
      sync();
    }
  }

  /**
   * Syncs the directory even if no change is visible. This is needed after a Raft vote, because the
   * new vote file may reuse the inode of the file that it replaces, so that {@link #syncIfChanged}
   * would miss it.
   */
  synchronized void sync() throws IOException {
    RatisMetadataBackup.backUp(folder);
    Map<String, Object> current = readFileKeys();
    syncDirectory(folder);
    Path ancestor = folder.getParent();
    for (int level = 1;
        lastSyncedFileKeys.isEmpty() && level < DIRECTORY_LEVELS_TO_SYNC && ancestor != null;
        level++) {
      syncDirectory(ancestor);
      ancestor = ancestor.getParent();
    }
    lastSyncedFileKeys = current;
  }

  /** Syncs the entries of the given directory to disk. */
  static void syncDirectory(Path folder) throws IOException {
    try (FileChannel names = FileChannel.open(folder, StandardOpenOption.READ)) {
      names.force(true);
    }
  }

  private Map<String, Object> readFileKeys() throws IOException {
    Map<String, Object> names = new HashMap<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      for (Path file : files) {
        try {
          Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
          names.put(file.toString(), key == null ? "" : key);
        } catch (NoSuchFileException _) {
          // Ratis has just renamed this temporary file. The next call sees its new name.
        }
      }
    }
    return names;
  }
}
