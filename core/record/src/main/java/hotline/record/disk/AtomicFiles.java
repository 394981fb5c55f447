package hotline.record.disk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Writes files atomically and durably: after a crash at any moment, each file has either its old or
 * its new contents.
 *
 * <p>A file is written under a temporary name, synced and renamed, and then its directory is
 * synced. All temporary files are in one staging directory, so recovery has only one place to
 * clean. A failed step is never retried on the same file, because a second fsync may report success
 * although the first lost data. The caller must instead repeat the whole batch.
 *
 * <p>This class is not thread-safe.
 */
public final class AtomicFiles {
  /** The directory that holds files until they are complete. */
  static final String STAGING_DIRECTORY = ".staging";

  private static final int DURABLE_DIRECTORY_CACHE_SIZE_MAX = 4096;

  private final Disk disk;

  /** Caches the directories whose own entries are known to be durable. Cleared when it is full. */
  private final Set<String> durableDirectories = new HashSet<>();

  private long nextTemporaryId;

  /** Creates a writer for the given disk. */
  public AtomicFiles(Disk disk) {
    this.disk = disk;
  }

  /** Removes the unfinished files of an earlier process. */
  public void clean() throws IOException {
    disk.createDirectory(STAGING_DIRECTORY);
    for (String name : disk.list(STAGING_DIRECTORY)) {
      disk.delete(STAGING_DIRECTORY + "/" + name);
    }
  }

  /** Starts a batch, whose files remain invisible until {@link Batch#commit}. */
  public Batch batch() {
    return new Batch();
  }

  /** Creates or replaces one file, atomically and durably. */
  public void replace(String path, byte[] bytes) throws IOException {
    try (Batch batch = batch()) {
      batch.stage(path, bytes);
      batch.commit();
    }
  }

  private static String parentDirectory(String path) {
    int slash = path.lastIndexOf('/');
    return slash < 0 ? "" : path.substring(0, slash);
  }

  /** A group of files that one {@link #commit} makes visible and durable. */
  public final class Batch implements AutoCloseable {
    private final List<String> temporaryPaths = new ArrayList<>();
    private final List<String> targetPaths = new ArrayList<>();

    private Batch() {}

    /** Writes a file under a temporary name. */
    public void stage(String path, byte[] bytes) throws IOException {
      String temporary = STAGING_DIRECTORY + "/" + nextTemporaryId++;
      temporaryPaths.add(temporary);
      targetPaths.add(path);
      disk.write(temporary, bytes);
    }

    /**
     * Syncs all files, renames them, and syncs their directories. Once this method returns, the
     * files survive any crash. If it throws, each file has either its old or its new contents.
     */
    public void commit() throws IOException {
      if (temporaryPaths.isEmpty()) {
        return;
      }
      disk.force(List.copyOf(temporaryPaths));
      Set<String> directoriesToSync = new LinkedHashSet<>();
      Set<String> createdDirectories = new LinkedHashSet<>();
      for (int i = 0; i < targetPaths.size(); i++) {
        String folder = parentDirectory(targetPaths.get(i));
        createDirectories(folder, createdDirectories, directoriesToSync);
        disk.rename(temporaryPaths.get(i), targetPaths.get(i));
        directoriesToSync.add(folder);
      }
      temporaryPaths.clear();
      disk.forceDirectories(List.copyOf(directoriesToSync));
      if (durableDirectories.size() > DURABLE_DIRECTORY_CACHE_SIZE_MAX) {
        durableDirectories.clear();
      }
      durableDirectories.addAll(createdDirectories);
    }

    /** Creates a directory and its ancestors, and collects the directories that must be synced. */
    private void createDirectories(
        String folder, Set<String> createdDirectories, Set<String> directoriesToSync)
        throws IOException {
      if (folder.isEmpty()
          || durableDirectories.contains(folder)
          || createdDirectories.contains(folder)) {
        return;
      }
      createDirectories(parentDirectory(folder), createdDirectories, directoriesToSync);
      disk.createDirectory(folder);
      createdDirectories.add(folder);
      // Sync the parent even if the directory exists, since an earlier attempt may have failed
      // after creating it.
      directoriesToSync.add(parentDirectory(folder));
    }

    /** Removes uncommitted files, ignoring failures. */
    @Override
    public void close() {
      for (String temporary : temporaryPaths) {
        try {
          disk.delete(temporary);
        } catch (IOException ignored) {
          // The file is never read, and is removed at the next start.
        }
      }
    }
  }
}
