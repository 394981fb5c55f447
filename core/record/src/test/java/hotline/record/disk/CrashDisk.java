package hotline.record.disk;

import hotline.testkit.Chance;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An in-memory disk that simulates crashes and gives only the minimum durability guarantees. After
 * a crash, data that was not forced may be lost, truncated or intact, and each directory entry that
 * was not forced may independently be old or new. This is deliberately worse than a real file
 * system.
 */
public final class CrashDisk implements Disk {
  /** Thrown once the simulated machine has stopped. No later change reaches the disk. */
  public static final class MachineStoppedException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  /** The current and the durable content of a file, independent of its name. */
  private static final class Inode {
    private byte[] currentBytes = {};
    private byte[] durableBytes = {};
    private final boolean isDirectory;

    private Inode(boolean isDirectory) {
      this.isDirectory = isDirectory;
    }
  }

  /** What happens to unforced data in a crash. */
  public enum UnforcedDataOutcome {
    /** All unforced data is lost. */
    LOST,
    /** All data survives as if it had been forced. */
    KEPT,
    /** Each file is randomly lost, retained, truncated or zeroed. */
    CHANCE
  }

  private final Map<String, Inode> currentEntries = new TreeMap<>();
  private final Map<String, Inode> durableEntries = new TreeMap<>();
  private final TreeSet<String> lockedPaths = new TreeSet<>();
  private long writesUntilFailure = Long.MAX_VALUE;
  private long steps;
  private boolean failsAsDiskFull;
  private boolean skipFileForce;
  private boolean skipFolderForce;

  /** Creates an empty disk. */
  public CrashDisk() {
    Inode root = new Inode(true);
    currentEntries.put("", root);
    durableEntries.put("", root);
  }

  /** Stops the machine after the given number of further write operations. */
  public void stopAfterWrites(long writes) {
    writesUntilFailure = writes;
    failsAsDiskFull = false;
  }

  /** Makes one write operation fail as on a full disk, after the given number have succeeded. */
  public void failOnceAfterWrites(long writes) {
    writesUntilFailure = writes;
    failsAsDiskFull = true;
  }

  /** Returns the number of write operations attempted so far. */
  public long writeCount() {
    return steps;
  }

  /** Makes forcing a file a no-op, to check that tests detect a missing fsync. */
  public void skipFileForce(boolean skip) {
    skipFileForce = skip;
  }

  /** Makes forcing a directory a no-op, to check that tests detect a missing fsync. */
  public void skipFolderForce(boolean skip) {
    skipFolderForce = skip;
  }

  private void countWriteOrFail() throws IOException {
    steps++;
    if (writesUntilFailure-- <= 0) {
      if (failsAsDiskFull) {
        writesUntilFailure = Long.MAX_VALUE;
        throw new IOException("no space left on device");
      }
      throw new MachineStoppedException();
    }
  }

  /**
   * Returns the disk as it would be after a crash now. Seed 0 loses all unforced data, seed 1
   * retains it, and other seeds choose randomly.
   */
  public CrashDisk copyAfterCrash(long seed) {
    return seed == 0
        ? copyAfterCrash(UnforcedDataOutcome.LOST, 0, -1)
        : seed == 1
            ? copyAfterCrash(UnforcedDataOutcome.KEPT, 0, -1)
            : copyAfterCrash(UnforcedDataOutcome.CHANCE, seed, -1);
  }

  /** Returns the disk after a crash that truncates every unforced file to the given length. */
  public CrashDisk copyAfterTruncatingCrash(int length) {
    return copyAfterCrash(UnforcedDataOutcome.KEPT, 0, length);
  }

  private CrashDisk copyAfterCrash(UnforcedDataOutcome outcome, long seed, int truncatedLength) {
    Chance chance = Chance.of(seed);
    Map<Inode, byte[]> survivingBytes = new HashMap<>();
    CrashDisk after = new CrashDisk();
    TreeSet<String> names = new TreeSet<>(currentEntries.keySet());
    names.addAll(durableEntries.keySet());
    for (String name : names) {
      Inode old = durableEntries.get(name);
      Inode latest = currentEntries.get(name);
      Inode survivor =
          switch (outcome) {
            case LOST -> old;
            case KEPT -> latest;
            case CHANCE -> chance.between(0, 1) == 0 ? old : latest;
          };
      if (survivor == null
          || name.isEmpty()
          || !after.currentEntries.containsKey(parentDirectory(name))) {
        continue;
      }
      Inode copy = new Inode(survivor.isDirectory);
      copy.currentBytes =
          survivingBytes.computeIfAbsent(
              survivor, inode -> contentAfterCrash(inode, outcome, chance, truncatedLength));
      copy.durableBytes = copy.currentBytes;
      after.currentEntries.put(name, copy);
      after.durableEntries.put(name, copy);
    }
    return after;
  }

  private static byte[] contentAfterCrash(
      Inode inode, UnforcedDataOutcome outcome, Chance chance, int truncatedLength) {
    if (Arrays.equals(inode.currentBytes, inode.durableBytes)
        || outcome == UnforcedDataOutcome.LOST) {
      return inode.durableBytes;
    }
    if (outcome == UnforcedDataOutcome.KEPT) {
      return truncatedLength < 0
          ? inode.currentBytes
          : Arrays.copyOf(inode.currentBytes, Math.min(truncatedLength, inode.currentBytes.length));
    }
    return switch ((int) chance.between(0, 3)) {
      case 0 -> inode.durableBytes;
      case 1 -> inode.currentBytes;
      case 2 ->
          Arrays.copyOf(inode.currentBytes, (int) chance.between(0, inode.currentBytes.length));
      // The file's length was persisted, but its content was not.
      default -> new byte[inode.currentBytes.length];
    };
  }

  /** Returns the size in bytes of the largest unforced file, or zero if there is none. */
  public int largestUnforcedFileBytes() {
    return currentEntries.values().stream()
        .filter(inode -> !Arrays.equals(inode.currentBytes, inode.durableBytes))
        .mapToInt(inode -> inode.currentBytes.length)
        .max()
        .orElse(0);
  }

  private static String parentDirectory(String path) {
    int slash = path.lastIndexOf('/');
    return slash < 0 ? "" : path.substring(0, slash);
  }

  private Inode requireInode(String path) throws IOException {
    Inode inode = currentEntries.get(path);
    if (inode == null) {
      throw new IOException(path + " does not exist");
    }
    return inode;
  }

  @Override
  public synchronized Optional<byte[]> read(String path, int bytesMax) {
    Inode inode = currentEntries.get(path);
    return inode == null || inode.isDirectory
        ? Optional.empty()
        : Optional.of(
            Arrays.copyOf(inode.currentBytes, Math.min(inode.currentBytes.length, bytesMax + 1)));
  }

  @Override
  public synchronized void write(String path, byte[] bytes) throws IOException {
    countWriteOrFail();
    requireInode(parentDirectory(path));
    Inode inode = currentEntries.computeIfAbsent(path, _ -> new Inode(false));
    inode.currentBytes = bytes.clone();
  }

  @Override
  public synchronized void force(List<String> paths) throws IOException {
    for (String path : paths) {
      countWriteOrFail();
      Inode inode = requireInode(path);
      if (!skipFileForce) {
        inode.durableBytes = inode.currentBytes;
      }
    }
  }

  @Override
  public synchronized void forceDirectories(List<String> paths) throws IOException {
    for (String path : paths) {
      forceDirectory(path);
    }
  }

  private void forceDirectory(String path) throws IOException {
    countWriteOrFail();
    requireInode(path);
    if (skipFolderForce) {
      return;
    }
    for (String name : new ArrayList<>(durableEntries.keySet())) {
      if (!name.isEmpty()
          && parentDirectory(name).equals(path)
          && !currentEntries.containsKey(name)) {
        durableEntries.remove(name);
      }
    }
    for (Map.Entry<String, Inode> entry : currentEntries.entrySet()) {
      if (!entry.getKey().isEmpty() && parentDirectory(entry.getKey()).equals(path)) {
        durableEntries.put(entry.getKey(), entry.getValue());
      }
    }
  }

  @Override
  public synchronized void rename(String from, String to) throws IOException {
    countWriteOrFail();
    requireInode(parentDirectory(to));
    Inode inode = requireInode(from);
    currentEntries.remove(from);
    currentEntries.put(to, inode);
  }

  @Override
  public synchronized void createDirectory(String path) throws IOException {
    countWriteOrFail();
    requireInode(parentDirectory(path));
    currentEntries.computeIfAbsent(path, _ -> new Inode(true));
  }

  @Override
  public synchronized void delete(String path) throws IOException {
    countWriteOrFail();
    if (!list(path).isEmpty()) {
      throw new IOException(path + " is not empty");
    }
    currentEntries.remove(path);
  }

  @Override
  public synchronized List<String> list(String path) {
    return currentEntries.keySet().stream()
        .filter(name -> !name.isEmpty() && parentDirectory(name).equals(path))
        .map(name -> name.substring(path.isEmpty() ? 0 : path.length() + 1))
        .toList();
  }

  @Override
  public synchronized Lock lock(String path) throws IOException {
    if (!lockedPaths.add(path)) {
      throw new IOException(path + " is locked");
    }
    return () -> lockedPaths.remove(path);
  }
}
