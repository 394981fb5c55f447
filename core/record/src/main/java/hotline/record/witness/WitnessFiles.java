package hotline.record.witness;

import hotline.record.disk.AtomicFiles;
import hotline.record.disk.Disk;
import hotline.record.merkle.Merkle;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.Parsed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Stores the state of a witness in files. Each {@code <hex SHA-256 of the origin>/checkpoint} holds
 * the cosigned note, in the form in which C2SP tlog-witness serves it to readers.
 *
 * <p>The directory is locked, because two witnesses that shared it could cosign conflicting
 * histories. This class is thread-safe.
 */
public final class WitnessFiles implements WitnessStore, AutoCloseable {
  private final Disk disk;
  private final AtomicFiles atomicFiles;
  private final Disk.Lock directoryLock;

  /** Whether the store has been closed. It is guarded by this object's monitor. */
  private boolean closed;

  private WitnessFiles(Disk disk, AtomicFiles atomicFiles, Disk.Lock directoryLock) {
    this.disk = disk;
    this.atomicFiles = atomicFiles;
    this.directoryLock = directoryLock;
  }

  /** Opens and locks the store, which needs a directory of its own. */
  public static WitnessFiles open(Disk disk) throws IOException {
    Disk.Lock directoryLock = disk.lock(".lock");
    AtomicFiles atomicFiles = new AtomicFiles(disk);
    try {
      atomicFiles.clean();
    } catch (IOException e) {
      directoryLock.close();
      throw e;
    }
    return new WitnessFiles(disk, atomicFiles, directoryLock);
  }

  /** Returns the path of an origin's state file, relative to the directory. */
  public static String path(String origin) {
    return Merkle.plain(origin.getBytes(StandardCharsets.UTF_8)).hex() + "/checkpoint";
  }

  @Override
  public synchronized Optional<WitnessState> load(String origin) throws IOException {
    Optional<byte[]> bytes = disk.read(path(origin), Note.NOTE_BYTES_MAX);
    if (bytes.isEmpty()) {
      return Optional.empty();
    }
    Parsed<WitnessState> parsed =
        Note.parse(bytes.get())
            .then(note ->
                Checkpoint.parse(note.text())
                    .then(checkpoint -> Parsed.good(new WitnessState(checkpoint, note))));
    return switch (parsed) {
      case Parsed.Good<WitnessState> good when good.value().checkpoint().origin().equals(origin) ->
          Optional.of(good.value());
      case Parsed.Good<WitnessState> _ ->
          throw damagedStateError(origin, "it belongs to another origin");
      case Parsed.Refused<WitnessState> refused ->
          throw damagedStateError(origin, refused.sentence());
    };
  }

  /**
   * Returns the error for a damaged state file. The witness must stop, because without its state it
   * could cosign a conflicting tree.
   */
  private static IOException damagedStateError(String origin, String reason) {
    return new IOException(
        "the witness state "
            + path(origin)
            + " is damaged ("
            + reason
            + "); take it from a backup of the same witness, or retire this cosigner key");
  }

  @Override
  public synchronized boolean replace(String origin, long expectedSize, WitnessState next)
      throws IOException {
    if (closed) {
      throw new IOException("the witness has stopped; retry when it is running again");
    }
    long storedSize = load(origin).map(state -> state.checkpoint().size()).orElse(0L);
    if (storedSize != expectedSize) {
      return false;
    }
    atomicFiles.replace(path(origin), next.note().bytes());
    return true;
  }

  /**
   * Waits for any write in progress and releases the lock. Later writes fail, so nothing more is
   * cosigned.
   */
  @Override
  public synchronized void close() throws IOException {
    closed = true;
    directoryLock.close();
  }
}
