package hotline.simulator.hostile;

import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.NoteSigner;
import hotline.record.tiles.LogStore;
import hotline.record.tiles.TileSource;
import hotline.record.tiles.VerifiedLog;
import hotline.record.witness.AddCheckpointRequest;
import hotline.simulator.world.Machine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A forged copy of the host's record or outcome log. It starts with the genuine entries up to some
 * index, and false entries can then be appended.
 */
final class ForgedLog implements AutoCloseable {
  private static final int ENTRIES_PER_COPY_BATCH = 256;

  private final Path folder;
  private final LogStore store;

  private ForgedLog(Path folder, LogStore store) {
    this.folder = folder;
    this.store = store;
  }

  /**
   * Copies the first {@code entryCount} entries of the log {@code logName} in the machine's data
   * folder.
   *
   * @param copyNumber a unique number for the copy's folder
   */
  static ForgedLog copyPrefix(Machine machine, String logName, long entryCount, long copyNumber)
      throws IOException {
    TileSource genuineTiles = TileSource.directory(machine.dataFolder().resolve(logName));
    Checkpoint published =
        genuineTiles
            .read(TileSource.CHECKPOINT, Note.NOTE_BYTES_MAX)
            .flatMap(bytes -> Note.parse(bytes).asOptional())
            .map(Checkpoint::of)
            .filter(checkpoint -> checkpoint.size() >= entryCount)
            .orElseThrow(() ->
                new IOException(
                    "the log to be copied has no published checkpoint with enough entries"));
    Path folder = machine.dataFolder().resolve("forged-" + copyNumber);
    LogStore store = LogStore.open(folder);
    VerifiedLog log = VerifiedLog.open(genuineTiles, published);
    for (long index = 0; index < entryCount; ) {
      List<byte[]> batch =
          log.entries(index, (int) Math.min(ENTRIES_PER_COPY_BATCH, entryCount - index));
      for (byte[] each : batch) {
        long _ = store.append(each);
      }
      index += batch.size();
    }
    return new ForgedLog(folder, store);
  }

  void append(byte[] entry) throws IOException {
    long _ = store.append(entry);
  }

  /**
   * Signs a checkpoint of the forged log, and returns a request that asks a follower to cosign it.
   */
  AddCheckpointRequest buildCosignRequest(long oldSize, NoteSigner signer) throws IOException {
    long entryCount = store.sync();
    Note note =
        signer.sign(
            new Checkpoint(signer.verifierKey().name(), entryCount, store.rootAt(entryCount)));
    store.publish(note.bytes());
    return new AddCheckpointRequest(oldSize, store.consistency(oldSize, entryCount), note);
  }

  TileSource tileSource() {
    return TileSource.directory(folder);
  }

  @Override
  public void close() throws IOException {
    store.close();
  }
}
