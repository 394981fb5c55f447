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
  static final String STAGING = ".staging";

  private static final int DURABLE_DIRECTORIES_MAX = 4096;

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
    disk.createDirectory(STAGING);
    for (String name : disk.list(STAGING)) {
      disk.delete(STAGING + "/" + name);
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

  private static String parent(String path) {
    int slash = path.lastIndexOf('/');
    return slash < 0 ? "" : path.substring(0, slash);
  }

  /** A group of files that one {@link #commit} makes visible and durable. */
  public final class Batch implements AutoCloseable {
    private final List<String> staged = new ArrayList<>();
    private final List<String> paths = new ArrayList<>();

    private Batch() {}

    /** Writes a file under a temporary name. */
    public void stage(String path, byte[] bytes) throws IOException {
      String temporary = STAGING + "/" + nextTemporaryId++;
      staged.add(temporary);
      paths.add(path);
      disk.write(temporary, bytes);
    }

    /**
     * Syncs all files, renames them, and syncs their directories. Once this method returns, the
     * files survive any crash. If it throws, each file has either its old or its new contents.
     */
    public void commit() throws IOException {
      if (staged.isEmpty()) {
        return;
      }
      disk.force(List.copyOf(staged));
      Set<String> changed = new LinkedHashSet<>();
      Set<String> created = new LinkedHashSet<>();
      for (int i = 0; i < paths.size(); i++) {
        String folder = parent(paths.get(i));
        createDirectories(folder, created, changed);
        disk.rename(staged.get(i), paths.get(i));
        changed.add(folder);
      }
      staged.clear();
      disk.forceDirectories(List.copyOf(changed));
      if (durableDirectories.size() > DURABLE_DIRECTORIES_MAX) {
        durableDirectories.clear();
      }
      durableDirectories.addAll(created);
    }

    /** Creates a directory and its ancestors, and collects the directories that must be synced. */
    private void createDirectories(String folder, Set<String> created, Set<String> changed)
        throws IOException {
      if (folder.isEmpty() || durableDirectories.contains(folder) || created.contains(folder)) {
        return;
      }
      createDirectories(parent(folder), created, changed);
      disk.createDirectory(folder);
      created.add(folder);
      // Sync the parent even if the directory exists, since an earlier attempt may have failed
      // after creating it.
      changed.add(parent(folder));
    }

    /** Removes uncommitted files, ignoring failures. */
    @Override
    public void close() {
      for (String temporary : staged) {
        try {
          disk.delete(temporary);
        } catch (IOException ignored) {
          // The file is never read, and is removed at the next start.
        }
      }
    }
  }
}
