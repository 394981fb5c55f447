package hotline.record.tiles;

import hotline.record.disk.FileDisk;
import hotline.record.note.Note;
import hotline.record.note.Parsed;
import hotline.record.note.SignedCheckpoint;
import hotline.record.note.VerifierKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Provides the files of a log, from a directory or from another party's URL prefix. */
@FunctionalInterface
public interface TileSource {
  /** The name of the signed checkpoint beside the tiles. */
  String CHECKPOINT = "checkpoint";

  /**
   * Reads at most {@code bytesMax + 1} bytes of a file, so that an oversized file is detected
   * without being read in full. Returns empty if the file does not exist.
   *
   * @param path {@link #CHECKPOINT} or the text of a {@link TilePath}
   */
  Optional<byte[]> read(String path, int bytesMax) throws IOException;

  /**
   * Reads the log's checkpoint and verifies it with the given key, or returns empty if there is
   * none.
   */
  default Optional<Parsed<SignedCheckpoint>> checkpoint(VerifierKey log) throws IOException {
    return read(CHECKPOINT, Note.NOTE_BYTES_MAX).map(bytes -> SignedCheckpoint.open(bytes, log));
  }

  /** Returns a source that reads from the given directory. */
  static TileSource directory(Path folder) {
    return new FileDisk(folder)::read;
  }
}
