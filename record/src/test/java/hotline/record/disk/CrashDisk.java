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
  public static final class Stopped extends IOException {
    private static final long serialVersionUID = 1L;
  }

  /** The current and the durable content of a file, independent of its name. */
  private static final class Inode {
    private byte[] current = {};
    private byte[] durable = {};
    private final boolean folder;

    private Inode(boolean folder) {
      this.folder = folder;
    }
  }

  /** What happens to unforced data in a crash. */
  public enum Fate {
    /** All unforced data is lost. */
    LOST,
    /** All data survives as if it had been forced. */
    KEPT,
    /** Each file is randomly lost, retained, truncated or zeroed. */
    CHANCE
  }

  private final Map<String, Inode> current = new TreeMap<>();
  private final Map<String, Inode> durable = new TreeMap<>();
  private final TreeSet<String> locked = new TreeSet<>();
  private long stepsLeft = Long.MAX_VALUE;
  private long steps;
  private boolean fullAfter;
  private boolean skipFileForce;
  private boolean skipFolderForce;

  /** Creates an empty disk. */
  public CrashDisk() {
    Inode root = new Inode(true);
    current.put("", root);
    durable.put("", root);
  }

  /** Stops the machine after the given number of further write operations. */
  public void stopAfter(long steps) {
    stepsLeft = steps;
    fullAfter = false;
  }

  /** Makes one write operation fail as on a full disk, after the given number have succeeded. */
  public void failOnceAfter(long steps) {
    stepsLeft = steps;
    fullAfter = true;
  }

  /** Returns the number of write operations attempted so far. */
  public long steps() {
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

  private void step() throws IOException {
    steps++;
    if (stepsLeft-- <= 0) {
      if (fullAfter) {
        stepsLeft = Long.MAX_VALUE;
        throw new IOException("no space left on device");
      }
      throw new Stopped();
    }
  }

  /**
   * Returns the disk as it would be after a crash now. Seed 0 loses all unforced data, seed 1
   * retains it, and other seeds choose randomly.
   */
  public CrashDisk crash(long seed) {
    return seed == 0
        ? crash(Fate.LOST, 0, -1)
        : seed == 1 ? crash(Fate.KEPT, 0, -1) : crash(Fate.CHANCE, seed, -1);
  }

  /** Returns the disk after a crash that truncates every unforced file to the given length. */
  public CrashDisk crashCut(int length) {
    return crash(Fate.KEPT, 0, length);
  }

  private CrashDisk crash(Fate fate, long seed, int truncatedLength) {
    Chance chance = Chance.of(seed);
    Map<Inode, byte[]> survivingBytes = new HashMap<>();
    CrashDisk after = new CrashDisk();
    TreeSet<String> names = new TreeSet<>(current.keySet());
    names.addAll(durable.keySet());
    for (String name : names) {
      Inode old = durable.get(name);
      Inode latest = current.get(name);
      Inode survivor =
          switch (fate) {
            case LOST -> old;
            case KEPT -> latest;
            case CHANCE -> chance.between(0, 1) == 0 ? old : latest;
          };
      if (survivor == null || name.isEmpty() || !after.current.containsKey(parent(name))) {
        continue;
      }
      Inode copy = new Inode(survivor.folder);
      copy.current =
          survivingBytes.computeIfAbsent(
              survivor, inode -> bytes(inode, fate, chance, truncatedLength));
      copy.durable = copy.current;
      after.current.put(name, copy);
      after.durable.put(name, copy);
    }
    return after;
  }

  private static byte[] bytes(Inode inode, Fate fate, Chance chance, int truncatedLength) {
    if (Arrays.equals(inode.current, inode.durable) || fate == Fate.LOST) {
      return inode.durable;
    }
    if (fate == Fate.KEPT) {
      return truncatedLength < 0
          ? inode.current
          : Arrays.copyOf(inode.current, Math.min(truncatedLength, inode.current.length));
    }
    return switch ((int) chance.between(0, 3)) {
      case 0 -> inode.durable;
      case 1 -> inode.current;
      case 2 -> Arrays.copyOf(inode.current, (int) chance.between(0, inode.current.length));
      // The file's length was persisted, but its content was not.
      default -> new byte[inode.current.length];
    };
  }

  /** Returns the size in bytes of the largest unforced file, or zero if there is none. */
  public int unforcedBytes() {
    return current.values().stream()
        .filter(inode -> !Arrays.equals(inode.current, inode.durable))
        .mapToInt(inode -> inode.current.length)
        .max()
        .orElse(0);
  }

  private static String parent(String path) {
    int slash = path.lastIndexOf('/');
    return slash < 0 ? "" : path.substring(0, slash);
  }

  private Inode file(String path) throws IOException {
    Inode inode = current.get(path);
    if (inode == null) {
      throw new IOException(path + " does not exist");
    }
    return inode;
  }

  @Override
  public synchronized Optional<byte[]> read(String path, int bytesMax) {
    Inode inode = current.get(path);
    return inode == null || inode.folder
        ? Optional.empty()
        : Optional.of(Arrays.copyOf(inode.current, Math.min(inode.current.length, bytesMax + 1)));
  }

  @Override
  public synchronized void write(String path, byte[] bytes) throws IOException {
    step();
    file(parent(path));
    Inode inode = current.computeIfAbsent(path, _ -> new Inode(false));
    inode.current = bytes.clone();
  }

  @Override
  public synchronized void force(List<String> paths) throws IOException {
    for (String path : paths) {
      step();
      Inode inode = file(path);
      if (!skipFileForce) {
        inode.durable = inode.current;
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
    step();
    file(path);
    if (skipFolderForce) {
      return;
    }
    for (String name : new ArrayList<>(durable.keySet())) {
      if (!name.isEmpty() && parent(name).equals(path) && !current.containsKey(name)) {
        durable.remove(name);
      }
    }
    for (Map.Entry<String, Inode> entry : current.entrySet()) {
      if (!entry.getKey().isEmpty() && parent(entry.getKey()).equals(path)) {
        durable.put(entry.getKey(), entry.getValue());
      }
    }
  }

  @Override
  public synchronized void rename(String from, String to) throws IOException {
    step();
    file(parent(to));
    Inode inode = file(from);
    current.remove(from);
    current.put(to, inode);
  }

  @Override
  public synchronized void createDirectory(String path) throws IOException {
    step();
    file(parent(path));
    current.computeIfAbsent(path, _ -> new Inode(true));
  }

  @Override
  public synchronized void delete(String path) throws IOException {
    step();
    if (!list(path).isEmpty()) {
      throw new IOException(path + " is not empty");
    }
    current.remove(path);
  }

  @Override
  public synchronized List<String> list(String path) {
    return current.keySet().stream()
        .filter(name -> !name.isEmpty() && parent(name).equals(path))
        .map(name -> name.substring(path.isEmpty() ? 0 : path.length() + 1))
        .toList();
  }

  @Override
  public synchronized Lock lock(String path) throws IOException {
    if (!locked.add(path)) {
      throw new IOException(path + " is locked");
    }
    return () -> locked.remove(path);
  }
}
