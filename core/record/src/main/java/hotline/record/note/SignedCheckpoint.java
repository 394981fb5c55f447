package hotline.record.note;

import java.util.ArrayList;
import java.util.List;

/**
 * A checkpoint that its log has signed, together with all signature lines that came with it.
 *
 * @param checkpoint the content of the note
 * @param note the note, verbatim
 */
public record SignedCheckpoint(Checkpoint checkpoint, Note note) {
  /**
   * Parses and verifies a checkpoint. The name of the log's key must be the checkpoint's origin,
   * and the note must have exactly one line of that key, with a valid signature.
   */
  public static Parsed<SignedCheckpoint> open(byte[] bytes, VerifierKey log) {
    return Note.parse(bytes).then(note -> open(note, log));
  }

  /** Verifies a parsed note in the same way as {@link #open(byte[], VerifierKey)}. */
  public static Parsed<SignedCheckpoint> open(Note note, VerifierKey log) {
    return note.verify(List.of(log))
        .then(_ -> Checkpoint.parse(note.text()))
        .then(checkpoint ->
            checkpoint.origin().equals(log.name())
                ? Parsed.good(new SignedCheckpoint(checkpoint, note))
                : Parsed.refused(
                    "checkpoint.origin",
                    "the checkpoint's origin does not match the name of the key that signed it"));
  }

  /**
   * Returns the valid cosignatures by the given keys. If one of those keys has an invalid or
   * repeated line, the whole note is refused.
   */
  public Parsed<List<Cosignature>> cosignatures(List<VerifierKey> cosigners) {
    List<Cosignature> valid = new ArrayList<>();
    Parsed<List<VerifierKey>> verified = note.verify(cosigners);
    return switch (verified) {
      case Parsed.Refused<List<VerifierKey>> refused ->
          refused.code().equals("note.unsigned") ? Parsed.good(valid) : refused.as();
      case Parsed.Good<List<VerifierKey>> good -> {
        for (VerifierKey key : good.value()) {
          note.lineOf(key).flatMap(Cosignature::parse).ifPresent(valid::add);
        }
        yield Parsed.good(List.copyOf(valid));
      }
    };
  }
}
