package hotline.node.record.host;

import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.record.LocalRecord;
import hotline.node.store.StoredFiles;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.NoteSigner;
import hotline.record.tiles.LogStore;
import hotline.record.tiles.TilePath;
import hotline.record.tiles.TileSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends both logs, as a former party or observer sees them, at its removal. It thereby learns that
 * it was removed, and nothing that is recorded afterwards.
 *
 * <p>The final checkpoint is the first one that confirms the removal, because its cosignatures let
 * the reader prove its copy to others. Only a machine that has led since before the removal can
 * tell which one that is, and stores it. Without it, the host signs a checkpoint that ends with the
 * removal itself, so a restart, a restore or a new leader never reveals more.
 *
 * <p>This class is thread-safe.
 */
final class FinalCheckpoints {
  private static final Logger LOG = LoggerFactory.getLogger(FinalCheckpoints.class);

  private final Path folder;
  private final LocalRecord record;
  private final NoteSigner recordSigner;
  private final NoteSigner outcomesSigner;

  /** The first index at which a removal still awaits its final checkpoint. Guarded by this. */
  private long firstAwaitedIndex = Long.MAX_VALUE;

  FinalCheckpoints(Host.HostDependencies dependencies) {
    folder = dependencies.data().resolve("removed");
    record = dependencies.record();
    recordSigner = dependencies.log();
    outcomesSigner = dependencies.outcomes();
  }

  /** Reports that this machine collects the cosignatures of all later entries. */
  synchronized void onLeading() {
    firstAwaitedIndex = record.size();
  }

  /** Stores two confirmed checkpoints for each removal that they are the first to cover. */
  synchronized void onConfirmed(Note entries, Note outcomes) {
    long size = sizeOf(outcomes);
    // A reader can verify only the outcomes of the entries that it has.
    if (size <= firstAwaitedIndex || size > sizeOf(entries)) {
      return;
    }
    try {
      for (long index : removalIndexes().values()) {
        if (index >= firstAwaitedIndex && index < size) {
          StoredFiles.replace(folder, fileName(index, Log.RECORD), entries.bytes());
          StoredFiles.replace(folder, fileName(index, Log.OUTCOMES), outcomes.bytes());
        }
      }
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("the checkpoint that confirms a removal cannot be stored");
    }
    firstAwaitedIndex = size;
  }

  /** Returns the files of a log that a former party or observer may read. */
  TileSource sourceFor(String name, Log log) {
    return (path, _) -> {
      LogStore store = log == Log.RECORD ? record.entries() : record.outcomes();
      Long index = removalIndexes().get(name);
      Note last = index == null ? null : finalCheckpoint(index, log, store).orElse(null);
      if (last == null) {
        return Optional.empty();
      }
      Optional<TilePath> tile = TilePath.parse(path);
      return tile.isPresent()
          ? store.tileAt(tile.get(), sizeOf(last))
          : Optional.of(last.bytes()).filter(_ -> path.equals(TileSource.CHECKPOINT));
    };
  }

  private Optional<Note> finalCheckpoint(long removalIndex, Log log, LogStore store)
      throws IOException {
    long size = removalIndex + 1;
    Optional<Note> published = store.published();
    if (published.isEmpty() || sizeOf(published.get()) <= size) {
      return published;
    }
    Optional<Note> stored =
        TileSource.directory(folder)
            .read(fileName(removalIndex, log), Note.NOTE_BYTES_MAX)
            .flatMap(bytes -> Note.parse(bytes).asOptional())
            .filter(note -> sizeOf(note) <= store.publishedSize());
    if (stored.isPresent()) {
      return stored;
    }
    NoteSigner signer = log == Log.RECORD ? recordSigner : outcomesSigner;
    return Optional.of(
        signer.sign(new Checkpoint(signer.verifierKey().name(), size, store.rootAt(size))));
  }

  private Map<String, Long> removalIndexes() {
    return record.read(state -> state.agreement().removalIndexes());
  }

  private static String fileName(long removalIndex, Log log) {
    return removalIndex + "." + log.name().toLowerCase(Locale.ROOT);
  }

  private static long sizeOf(Note checkpoint) {
    return Checkpoint.of(checkpoint).size();
  }
}
