package hotline.record.tiles;

import hotline.record.disk.AtomicFiles;
import hotline.record.disk.Disk;
import hotline.record.disk.FileDisk;
import hotline.record.merkle.Frontier;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.merkle.MerkleProofs;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.Parsed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Stores a party's own copy of the log on disk, for one writer and any number of readers.
 *
 * <p>An entry passes through three stages. {@link #append} adds it in memory, where readers see it
 * immediately. {@link #sync} makes it durable in tiles and bundles. {@link #publish} covers it with
 * a signed checkpoint, which others can see. Only published entries survive a restart: durable
 * entries beyond the checkpoint are discarded, and the caller must replay them from its write-ahead
 * log.
 *
 * <p>{@code append}, {@code sync} and {@code publish} may be called from different threads, and
 * appending continues while a sync waits for the disk. A failed {@code sync} or {@code publish} has
 * no effect on readers and may be retried.
 */
public final class LogStore implements AutoCloseable {
  /** The maximum number of entries that are appended but not yet synced. */
  public static final long UNSYNCED_ENTRIES_MAX = 1 << 20;

  /** The maximum total size, in bytes, of entries that are appended but not yet synced. */
  public static final long UNSYNCED_BYTES_MAX = 128L << 20;

  /** The maximum number of entries that one call of {@link #entries} returns. */
  public static final int ENTRIES_MAX = 1024;

  private static final String LOCK_FILE_NAME = ".lock";

  /**
   * The number of full tiles before the end of the log that are searched for partial tiles left by
   * an earlier process.
   */
  private static final int PRUNE_LOOKBACK_TILES = 64;

  private final Disk disk;
  private final Disk.Lock directoryLock;
  private final AtomicFiles atomicFiles;
  private final InMemoryLogTail tail;
  private final TileReader tileReader;

  /**
   * The lock that is held while files are written. Operations that touch only memory do not take
   * it.
   */
  private final Object writeLock = new Object();

  /** The last checkpoint that was published; written under {@link #writeLock}. */
  private volatile Optional<Note> published;

  private volatile Checkpoint publishedCheckpoint;

  /**
   * Whether the log has been closed. It is written while holding both {@link #pruneLock} and {@link
   * #writeLock}.
   */
  private boolean closed;

  /** The lock that is held while partial tiles are removed. It guards {@link #prunedSize}. */
  private final Object pruneLock = new Object();

  /** The log size up to which superseded partial tiles have been removed. */
  private long prunedSize;

  private LogStore(
      Disk disk,
      Disk.Lock directoryLock,
      AtomicFiles atomicFiles,
      VerifiedLog log,
      Optional<Note> published)
      throws IOException {
    this.disk = disk;
    this.directoryLock = directoryLock;
    this.atomicFiles = atomicFiles;
    this.tail = new InMemoryLogTail(log);
    this.tileReader = new TileReader(disk::read, tail::findHash);
    this.publishedCheckpoint = log.checkpoint();
    this.published = published;
    this.prunedSize =
        Math.max(0, publishedCheckpoint.size() - PRUNE_LOOKBACK_TILES * TilePath.FULL);
  }

  /** Opens the log in the given directory, creating the directory if necessary. */
  public static LogStore open(Path folder) throws IOException {
    return open(FileDisk.create(folder));
  }

  /**
   * Opens a log at its published checkpoint. Only a few files are read, however large the log is.
   *
   * @throws LogDamage if the files do not hash to the checkpoint's root
   * @throws LogException if the checkpoint file is malformed ({@code log.checkpoint})
   */
  public static LogStore open(Disk disk) throws IOException {
    Disk.Lock directoryLock = disk.lock(LOCK_FILE_NAME);
    try {
      AtomicFiles atomicFiles = new AtomicFiles(disk);
      atomicFiles.clean();
      Optional<Note> note = readCheckpoint(disk);
      Checkpoint checkpoint =
          note.map(Checkpoint::of).orElse(new Checkpoint("unpublished", 0, Merkle.EMPTY_ROOT));
      VerifiedLog log = VerifiedLog.open(disk::read, checkpoint);
      return new LogStore(disk, directoryLock, atomicFiles, log, note);
    } catch (IOException | RuntimeException e) {
      directoryLock.close();
      throw e;
    }
  }

  private static Optional<Note> readCheckpoint(Disk disk) throws IOException {
    Optional<byte[]> bytes = disk.read(TileSource.CHECKPOINT, Note.NOTE_BYTES_MAX);
    if (bytes.isEmpty()) {
      return Optional.empty();
    }
    Parsed<Note> parsed =
        Note.parse(bytes.get())
            .then(note -> Checkpoint.parse(note.text()).then(_ -> Parsed.good(note)));
    return switch (parsed) {
      case Parsed.Good<Note> good -> Optional.of(good.value());
      case Parsed.Refused<Note> refused ->
          throw new LogException(
              "log.checkpoint",
              "the file "
                  + TileSource.CHECKPOINT
                  + " is damaged ("
                  + refused.sentence()
                  + "); take it, or the whole folder, from a backup or another party's copy");
    };
  }

  /**
   * Appends an entry and returns its index. The entry is not durable until {@link #sync}.
   *
   * @param entry at most 65,535 bytes; the array is not copied and must not be modified afterwards
   * @throws LogException if too much data is already waiting to be synced ({@code log.unsynced})
   */
  public long append(byte[] entry) throws LogException {
    if (entry.length > EntryBundle.ENTRY_BYTES_MAX) {
      throw new IllegalArgumentException("an entry has at most 65,535 bytes");
    }
    if (size() - syncedSize() >= UNSYNCED_ENTRIES_MAX
        || tail.unsyncedBytes() + entry.length > UNSYNCED_BYTES_MAX) {
      throw new LogException(
          "log.unsynced",
          "too many entries are waiting to be written to disk; sync, then append again");
    }
    return tail.append(entry);
  }

  /**
   * Makes all appended entries durable and returns the durable size of the log. Only the tiles that
   * changed are written, with a few fsyncs.
   *
   * @throws IOException if the disk failed or is full; nothing is lost, and the call may be retried
   */
  public long sync() throws IOException {
    synchronized (writeLock) {
      requireOpen();
      InMemoryLogTail.PendingWrite unsynced = tail.collectPendingWrite();
      if (unsynced.logSize() > tail.syncedSize()) {
        writeTilesAndBundles(unsynced);
        tail.markSynced(unsynced);
      }
      return unsynced.logSize();
    }
  }

  private void writeTilesAndBundles(InMemoryLogTail.PendingWrite unsynced) throws IOException {
    try (AtomicFiles.Batch batch = atomicFiles.batch()) {
      for (InMemoryLogTail.PendingWrite.Bundle bundle : unsynced.bundles()) {
        byte[] bytes = EntryBundle.encode(bundle.entries());
        batch.stage(bundle.path().toString(), bytes);
        if (bundle.path().isFull()) {
          tileReader.cacheBundle(bundle.path(), bundle.entries(), bytes.length);
        }
      }
      for (InMemoryLogTail.PendingWrite.Tile tile : unsynced.tiles()) {
        byte[] bytes = TileMath.encodeHashes(tile.hashes());
        batch.stage(tile.path().toString(), bytes);
        if (tile.path().isFull()) {
          tileReader.cacheTile(tile.path(), bytes);
        }
      }
      batch.commit();
    }
  }

  /**
   * Publishes a signed checkpoint by durably replacing the file {@code checkpoint}. This method
   * checks the size and root; verifying the signatures is the caller's responsibility.
   *
   * @throws LogException if the checkpoint is malformed, has a different origin or root, is smaller
   *     than the published one, or exceeds the durable size ({@code log.checkpoint-refused})
   * @throws IOException if the disk failed or is full; the call may be retried
   */
  public void publish(byte[] signedCheckpoint) throws IOException {
    Parsed<Note> note = Note.parse(signedCheckpoint);
    Parsed<Checkpoint> parsed = note.then(read -> Checkpoint.parse(read.text()));
    if (parsed instanceof Parsed.Refused<Checkpoint> refused) {
      throw checkpointRefusedError(refused.sentence());
    }
    Checkpoint next = parsed.orThrow();
    synchronized (writeLock) {
      requireOpen();
      requirePublishable(next);
      if (next.size() != tail.syncedSize() && next.size() != publishedCheckpoint.size()) {
        writeTilesAndBundles(tail.partialFilesForSize(next.size()));
      }
      atomicFiles.replace(TileSource.CHECKPOINT, signedCheckpoint);
      publishedCheckpoint = next;
      published = note.asOptional();
    }
  }

  private void requirePublishable(Checkpoint next) throws IOException {
    if (published.isPresent() && !next.origin().equals(publishedCheckpoint.origin())) {
      throw checkpointRefusedError("the checkpoint's origin differs from the one published before");
    }
    if (next.size() < publishedCheckpoint.size()) {
      throw checkpointRefusedError(
          "a checkpoint of size " + publishedCheckpoint.size() + " is published already");
    }
    if (next.size() > tail.syncedSize()) {
      throw checkpointRefusedError(
          "only " + tail.syncedSize() + " entries are durable; sync first");
    }
    if (!rootAt(next.size()).equals(next.root())) {
      throw checkpointRefusedError(
          "the checkpoint's root differs from that of this log at size " + next.size());
    }
  }

  /**
   * Removes partial tiles and bundles that full ones have superseded under the published
   * checkpoint. Readers of an older checkpoint find the same hashes at the beginning of the full
   * tile. Pruning only saves space, and deleting can be slower than writing, so call this
   * periodically and away from the path that appends entries.
   *
   * @throws IOException if the disk failed; nothing is lost, and the call may be retried
   */
  public void prune() throws IOException {
    synchronized (pruneLock) {
      requireOpen();
      long size = publishedCheckpoint.size();
      for (int level = 0; level <= TilePath.LEVEL_MAX; level++) {
        long end = TileMath.hashCountAtLevel(size, level) / TilePath.FULL;
        for (long i = TileMath.hashCountAtLevel(prunedSize, level) / TilePath.FULL; i < end; i++) {
          deleteDirectory(TilePath.ofHashTile(level, i, TilePath.FULL).partialFolder());
          if (level == 0) {
            deleteDirectory(TilePath.ofEntryBundle(i, TilePath.FULL).partialFolder());
          }
        }
      }
      prunedSize = size;
    }
  }

  /**
   * Deletes a directory and its files without an fsync. A file that reappears after a crash is
   * harmless.
   */
  private void deleteDirectory(String folder) throws IOException {
    List<String> names = disk.list(folder);
    for (String name : names) {
      disk.delete(folder + "/" + name);
    }
    if (!names.isEmpty()) {
      disk.delete(folder);
    }
  }

  private static LogException checkpointRefusedError(String sentence) {
    return new LogException("log.checkpoint-refused", sentence);
  }

  /** Returns the number of entries, including those that are not yet durable. */
  public long size() {
    return tail.frontier().size();
  }

  /** Returns the number of entries that have been synced to disk. */
  public long syncedSize() {
    return tail.syncedSize();
  }

  /** Returns the size of the published checkpoint, or zero if there is none. */
  public long publishedSize() {
    return publishedCheckpoint.size();
  }

  /** Returns the published checkpoint with its signatures. */
  public Optional<Note> published() {
    return published;
  }

  /** Returns the right edge of the Merkle tree over all entries, for use in a snapshot. */
  public Frontier frontier() {
    return tail.frontier();
  }

  /** Returns the root hash of the first {@code size} entries. */
  public Hash rootAt(long size) throws IOException {
    Frontier now = tail.frontier();
    return size == now.size()
        ? now.root()
        : MerkleProofs.root(tileReader, Objects.checkIndex(size, now.size() + 1));
  }

  /** Returns the leaf hash of an entry. */
  public Hash leafHash(long index) throws IOException {
    return tileReader.readHash(0, Objects.checkIndex(index, size()));
  }

  /** Returns the root of a complete subtree, which must lie inside the log. */
  Hash node(int height, long index) throws IOException {
    return tileReader.node(height, index);
  }

  /** Returns a copy of the entry at the given index. */
  public byte[] entry(long index) throws IOException {
    Objects.checkIndex(index, size());
    Optional<byte[]> inMemory = tail.findEntry(index);
    return inMemory.isPresent()
        ? inMemory.get().clone()
        : tileReader
            .readBundle(index / TilePath.FULL, TilePath.FULL)
            .get((int) (index % TilePath.FULL))
            .clone();
  }

  /**
   * Returns up to {@code max} consecutive entries, limited by {@link #ENTRIES_MAX} and by the end
   * of the log.
   */
  public List<byte[]> entries(long from, int max) throws IOException {
    long end = Math.min(Math.min(size() - from, max), ENTRIES_MAX) + from;
    List<byte[]> entries = new ArrayList<>();
    for (long index = from; index < end; index++) {
      entries.add(entry(index));
    }
    return entries;
  }

  /**
   * Returns a tile or a bundle as the log had it at the given size, even if its file has been
   * pruned since. Returns empty if it covers any later entry.
   */
  public Optional<byte[]> tileAt(TilePath path, long size) throws IOException {
    int level = Math.max(path.level(), 0);
    long first = path.index() * TilePath.FULL;
    if (first > TileMath.hashCountAtLevel(Math.min(size, size()), level) - path.width()) {
      return Optional.empty();
    }
    if (path.isEntries()) {
      return Optional.of(EntryBundle.encode(entries(first, path.width())));
    }
    List<Hash> hashes = new ArrayList<>();
    for (int i = 0; i < path.width(); i++) {
      hashes.add(tileReader.readHash(level, first + i));
    }
    return Optional.of(TileMath.encodeHashes(hashes));
  }

  /**
   * Returns the proof that entry {@code index} is included in the tree of the first {@code size}
   * entries.
   */
  public List<Hash> inclusion(long index, long size) throws IOException {
    return MerkleProofs.inclusion(tileReader, index, Objects.checkIndex(size, size() + 1));
  }

  /**
   * Returns the proof that the tree of {@code oldSize} entries is a prefix of the tree of {@code
   * newSize} entries.
   */
  public List<Hash> consistency(long oldSize, long newSize) throws IOException {
    return MerkleProofs.consistency(tileReader, oldSize, Objects.checkIndex(newSize, size() + 1));
  }

  private void requireOpen() throws LogException {
    if (closed) {
      throw new LogException("log.closed", "the log is closed; open it again");
    }
  }

  /**
   * Waits for any write in progress and releases the directory's lock. No file is changed
   * afterwards, so another writer may take over. Entries that were not synced are lost.
   */
  @Override
  public void close() throws IOException {
    synchronized (pruneLock) {
      synchronized (writeLock) {
        closed = true;
        directoryLock.close();
      }
    }
  }
}
