package hotline.record.disk;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The file operations on which crash safety depends, confined to one root directory.
 *
 * <p>Paths are relative and separated by {@code /}; the empty path is the root. Paths are trusted,
 * so a name from outside must be validated first. A crash may undo any part of what has not been
 * forced.
 */
public interface Disk {
  /**
   * Reads at most {@code bytesMax + 1} bytes of a file, so that the caller can detect an oversized
   * file without loading it. Returns empty if the file does not exist.
   */
  Optional<byte[]> read(String path, int bytesMax) throws IOException;

  /** Creates or replaces a file. Neither its bytes nor its name are durable yet. */
  void write(String path, byte[] bytes) throws IOException;

  /** Makes the contents of files durable, in any order, but not their directory entries. */
  void force(List<String> paths) throws IOException;

  /** Makes the entries of directories durable, in any order. */
  void forceDirectories(List<String> paths) throws IOException;

  /** Renames a file atomically, replacing any file with the new name. */
  void rename(String from, String to) throws IOException;

  /** Creates a directory whose parent exists. Does nothing if it already exists. */
  void createDirectory(String path) throws IOException;

  /** Removes a file or an empty directory. Does nothing if it does not exist. */
  void delete(String path) throws IOException;

  /** Returns the sorted names in a directory, or an empty list if it does not exist. */
  List<String> list(String path) throws IOException;

  /**
   * Acquires an exclusive lock on a path, against other processes and other callers in this one.
   *
   * @throws IOException if the lock is already held
   */
  Lock lock(String path) throws IOException;

  /** A lock that is held until closed. */
  interface Lock extends AutoCloseable {
    @Override
    void close() throws IOException;
  }
}
