package hotline.record.witness;

import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.merkle.MerkleProofs;
import hotline.record.note.Checkpoint;
import hotline.record.note.Cosignature;
import hotline.record.note.Note;
import hotline.record.note.NoteSignature;
import hotline.record.note.NoteSigner;
import hotline.record.note.Parsed;
import hotline.record.note.VerifierKey;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Cosigns a checkpoint only if it extends the last checkpoint that this witness cosigned for the
 * same log. This is a strict implementation of C2SP tlog-witness (main branch of 2026-07-22).
 *
 * <p>This class is thread-safe: each request is compared, stored and answered atomically. The
 * cosignature is stored together with the new state, and is returned only once both are durable.
 */
public final class Witness {
  /** The logs that a witness accepts. A log may have several keys, one for each epoch. */
  @FunctionalInterface
  public interface KnownLogs {
    /**
     * Returns the keys that may sign checkpoints of this origin, or an empty list for an unknown
     * log.
     */
    List<VerifierKey> keysOf(String origin);
  }

  private final NoteSigner signer;
  private final KnownLogs knownLogs;
  private final WitnessStore store;

  /**
   * Creates a witness that cosigns with {@code signer}, a key of type 04 that must have no other
   * use.
   */
  public Witness(NoteSigner signer, KnownLogs knownLogs, WitnessStore store) {
    if (signer.verifierKey().type() != VerifierKey.Type.COSIGNATURE) {
      throw new IllegalArgumentException("a witness requires a cosigner's key");
    }
    this.signer = signer;
    this.knownLogs = knownLogs;
    this.store = store;
  }

  /** Returns the key that verifies this witness's cosignatures. */
  public VerifierKey verifierKey() {
    return signer.verifierKey();
  }

  /**
   * Handles an {@code add-checkpoint} request.
   *
   * @param body the request body, at most {@link AddCheckpointRequest#BYTES_MAX} bytes
   * @param unixSeconds the current time; if it is earlier than the last cosignature, the time of
   *     that cosignature is used instead
   * @throws IOException if the witness's state cannot be read or persisted; no cosignature has been
   *     released, and the request may be retried
   */
  public synchronized WitnessReply addCheckpoint(byte[] body, long unixSeconds) throws IOException {
    return switch (AddCheckpointRequest.parse(body)) {
      case Parsed.Refused<AddCheckpointRequest> refused ->
          WitnessReply.ofRefusal(400, refused.sentence());
      case Parsed.Good<AddCheckpointRequest> good ->
          authenticateAndProcess(good.value(), unixSeconds);
    };
  }

  /** Returns the stored state for the given origin. */
  public synchronized Optional<WitnessState> state(String origin) throws IOException {
    return store.load(origin);
  }

  /**
   * Checks that the note is a checkpoint signed by a known log, and then checks its consistency.
   */
  private WitnessReply authenticateAndProcess(AddCheckpointRequest request, long unixSeconds)
      throws IOException {
    Note note = request.note();
    Parsed<Checkpoint> checkpoint = Checkpoint.parse(note.text());
    if (checkpoint instanceof Parsed.Refused<Checkpoint> refused
        && !refused.code().equals(Checkpoint.EMPTY_ROOT)) {
      return WitnessReply.ofRefusal(400, refused.sentence());
    }
    String origin = note.text().substring(0, note.text().indexOf('\n'));
    List<VerifierKey> keys = knownLogs.keysOf(origin);
    if (keys.isEmpty()) {
      return WitnessReply.ofRefusal(404, "this witness does not know the log");
    }
    Parsed<List<VerifierKey>> signers = note.verify(keys);
    return switch (signers) {
      case Parsed.Refused<List<VerifierKey>> refused ->
          WitnessReply.ofRefusal(403, refused.sentence());
      case Parsed.Good<List<VerifierKey>> good ->
          switch (checkpoint) {
            case Parsed.Refused<Checkpoint> emptyRoot ->
                WitnessReply.ofRefusal(422, emptyRoot.sentence());
            case Parsed.Good<Checkpoint> parsed ->
                checkConsistency(
                    request,
                    parsed.value(),
                    withLogSignaturesOnly(note, good.value()),
                    unixSeconds);
          };
    };
  }

  /** Returns the note with only the log's own signature lines. */
  private static Note withLogSignaturesOnly(Note note, List<VerifierKey> signers) {
    return new Note(
        note.text(),
        note.signatures().stream()
            .filter(line -> signers.stream().anyMatch(key -> key.signed(line)))
            .toList());
  }

  /** Checks that the new tree extends the stored one. */
  private WitnessReply checkConsistency(
      AddCheckpointRequest request, Checkpoint next, Note signed, long unixSeconds)
      throws IOException {
    if (request.oldSize() > next.size()) {
      return WitnessReply.ofRefusal(400, "the old size is larger than the checkpoint's");
    }
    Optional<WitnessState> stored = store.load(next.origin());
    long storedSize = stored.map(state -> state.checkpoint().size()).orElse(0L);
    if (request.oldSize() != storedSize) {
      return WitnessReply.ofSizeConflict(storedSize);
    }
    Hash storedRoot = stored.map(state -> state.checkpoint().root()).orElse(Merkle.EMPTY_ROOT);
    if (!MerkleProofs.verifyConsistency(
        storedSize, storedRoot, next.size(), next.root(), request.proof())) {
      return WitnessReply.ofRefusal(
          422, "the proof does not show that the checkpoint extends the stored one");
    }
    return cosignAndStore(
        next, signed, storedSize, Math.max(unixSeconds, lastCosignatureUnixSeconds(stored)));
  }

  /**
   * Returns the time of the stored cosignature, or 0 if there is none. A cosignature asserts the
   * largest tree seen at its time, so times must not decrease when the clock is set back.
   */
  private long lastCosignatureUnixSeconds(Optional<WitnessState> stored) {
    return stored
        .flatMap(state -> state.note().lineOf(signer.verifierKey()))
        .flatMap(Cosignature::parse)
        .map(Cosignature::unixSeconds)
        .orElse(0L);
  }

  private WitnessReply cosignAndStore(
      Checkpoint next, Note signed, long storedSize, long unixSeconds) throws IOException {
    NoteSignature line = signer.cosign(signed.text(), unixSeconds);
    WitnessState state = new WitnessState(next, signed.with(line));
    if (!store.replace(next.origin(), storedSize, state)) {
      long currentSize =
          store.load(next.origin()).map(other -> other.checkpoint().size()).orElse(0L);
      return WitnessReply.ofSizeConflict(currentSize);
    }
    return WitnessReply.ofCosignature(line);
  }
}
