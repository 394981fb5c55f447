package hotline.record.tiles;

import hotline.record.note.Parsed;
import hotline.record.note.SignedCheckpoint;
import hotline.record.note.VerifierKey;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Verifies an entire log: the checkpoint's signature, every tile and every entry. It trusts only
 * the log's key, and shares only hashing and file names with the writer. It does not check the
 * statements inside the entries.
 */
final class LogVerifier {
  /** Receives each entry after it has been checked, in order. */
  @FunctionalInterface
  interface EntryConsumer {
    /** Receives the verified entry at the given index. */
    void accept(long index, byte[] entry);
  }

  /** The result of the check. */
  sealed interface Verdict {
    /** Every file that the checkpoint requires is present and intact. */
    record Whole(SignedCheckpoint checkpoint) implements Verdict {}

    /**
     * The first damage that was found. Later entries were not checked.
     *
     * @param file the damaged file
     * @param firstEntry the index of the first affected entry
     * @param endEntry the index after the last affected entry
     * @param sentence a description of the damage and its remedy
     */
    record Damaged(String file, long firstEntry, long endEntry, String sentence)
        implements Verdict {}
  }

  private final TileSource source;
  private final VerifierKey logKey;

  /** Creates a verifier for the files in {@code source}, given the log's key. */
  LogVerifier(TileSource source, VerifierKey logKey) {
    this.source = source;
    this.logKey = logKey;
  }

  /**
   * Reads and verifies the entire log, calling the consumer on the calling thread.
   *
   * @throws IOException if the source cannot be read, which does not imply that the log is damaged
   */
  Verdict verify(EntryConsumer consumer) throws IOException {
    Optional<Parsed<SignedCheckpoint>> opened = source.checkpoint(logKey);
    if (opened.isEmpty()) {
      return damagedCheckpointVerdict("is missing");
    }
    return switch (opened.get()) {
      case Parsed.Refused<SignedCheckpoint> refused -> damagedCheckpointVerdict(refused.sentence());
      case Parsed.Good<SignedCheckpoint> good -> {
        try {
          verifyAllEntries(VerifiedLog.open(source, good.value().checkpoint()), consumer);
          yield new Verdict.Whole(good.value());
        } catch (LogDamage damage) {
          yield new Verdict.Damaged(
              damage.file(),
              damage.firstEntry(),
              damage.endEntry(),
              String.valueOf(damage.getMessage()));
        }
      }
    };
  }

  private static void verifyAllEntries(VerifiedLog verifiedLog, EntryConsumer consumer)
      throws IOException {
    long index = 0;
    while (index < verifiedLog.size()) {
      List<byte[]> entries = verifiedLog.entries(index, TilePath.FULL);
      for (byte[] entry : entries) {
        consumer.accept(index++, entry);
      }
    }
  }

  private static Verdict damagedCheckpointVerdict(String reason) {
    return new Verdict.Damaged(
        TileSource.CHECKPOINT,
        0,
        0,
        TileSource.CHECKPOINT + ": " + reason + "; nothing can be checked without it");
  }
}
