package hotline.node.cache;

import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.tiles.LogStore;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/**
 * Stores snapshots of the line's state at regular intervals of the record, so that neither starting
 * the node nor a query about the past has to replay the whole record.
 *
 * <p>Each snapshot is signed together with the cache version and with the root hashes that the
 * record and the outcome log had at that point. It may have been written by another program with
 * the same cache version. The signature proves where a snapshot came from, but not that its state
 * is correct; the caller verifies that.
 *
 * <p>This class is thread-safe.
 */
public final class Snapshots {
  /**
   * How many of the most recent snapshots are retained without exception. They cover about a
   * million record entries.
   */
  private static final int RECENT_SNAPSHOTS_RETAINED = 128;

  /**
   * The spacing of the older snapshots that are retained: one in this many is retained, and the
   * others are deleted.
   */
  private static final int OLD_SNAPSHOT_STRIDE = 16;

  /**
   * The maximum size of a snapshot in bytes, which depends on the size of the heap. A decoded state
   * needs about five times its encoded size, and the background verification of a snapshot holds a
   * second state and two encoded copies.
   */
  public static final int SNAPSHOT_BYTES_MAX =
      (int) Math.min(1 << 30, Runtime.getRuntime().maxMemory() / 24);

  private final CacheFolder cache;
  private final LogStore entryLog;
  private final LogStore outcomeLog;

  public Snapshots(CacheFolder cache, LogStore entryLog, LogStore outcomeLog) {
    this.cache = cache;
    this.entryLog = entryLog;
    this.outcomeLog = outcomeLog;
  }

  /** Returns whether a snapshot is retained for the state after {@code entryCount} entries. */
  public boolean isRetained(long entryCount) {
    long number = entryCount / cache.snapshotIntervalEntries();
    return entryCount > 0
        && entryCount % cache.snapshotIntervalEntries() == 0
        && (number % OLD_SNAPSHOT_STRIDE == 0
            || entryLog.size() / cache.snapshotIntervalEntries() - number
                < RECENT_SNAPSHOTS_RETAINED);
  }

  /**
   * Returns whether a snapshot falls due after {@code entryCount} record entries but is too old to
   * be retained.
   */
  public boolean isExpired(long entryCount) {
    return entryCount % cache.snapshotIntervalEntries() == 0 && !isRetained(entryCount);
  }

  /**
   * Returns the encoded state after {@code entryCount} entries, if there is a valid snapshot. An
   * empty array means that the state was larger than {@link #SNAPSHOT_BYTES_MAX}.
   */
  public Optional<byte[]> read(long entryCount) throws IOException {
    return exists(entryCount)
        ? cache.read(fileName(entryCount), combinedRootHash(entryCount))
        : Optional.empty();
  }

  /** Returns the digest of the state after {@code entryCount} entries, if there is a snapshot. */
  public Optional<Hash> digest(long entryCount) throws IOException {
    return exists(entryCount)
        ? cache.readSignedDigest(fileName(entryCount), combinedRootHash(entryCount))
        : Optional.empty();
  }

  public void write(long entryCount, byte[] state) throws IOException {
    cache.write(fileName(entryCount), combinedRootHash(entryCount), state);
  }

  /**
   * Returns the crash marker that is set while a loaded snapshot is being verified. Verification
   * holds a second copy of the state, and may therefore exhaust the heap.
   */
  public CrashMarker verificationCrashMarker() {
    return new CrashMarker(cache, "check");
  }

  /**
   * Returns the crash marker that is set while the snapshot of the state after {@code entryCount}
   * entries is being encoded and written.
   */
  public CrashMarker crashMarkerForWriting(long entryCount) {
    return new CrashMarker(cache, fileName(entryCount));
  }

  /**
   * Deletes the snapshot that expires when the record reaches {@code entryCount} entries, if any.
   */
  public void deleteExpired(long entryCount) throws IOException {
    long old = entryCount - (long) RECENT_SNAPSHOTS_RETAINED * cache.snapshotIntervalEntries();
    if (old > 0 && isExpired(old)) {
      delete(old);
    }
  }

  /** Deletes the snapshot of the state after {@code entryCount} entries, if there is one. */
  public void delete(long entryCount) throws IOException {
    Files.deleteIfExists(cache.resolveFile(fileName(entryCount)));
  }

  private boolean exists(long entryCount) {
    return entryCount <= Math.min(entryLog.size(), outcomeLog.size())
        && Files.exists(cache.resolveFile(fileName(entryCount)));
  }

  private Hash combinedRootHash(long entryCount) throws IOException {
    return Merkle.node(entryLog.rootAt(entryCount), outcomeLog.rootAt(entryCount));
  }

  private static String fileName(long entryCount) {
    return "state-" + entryCount;
  }
}
