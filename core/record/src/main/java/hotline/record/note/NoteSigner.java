package hotline.record.note;

import hotline.record.signature.Signer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Signs notes, either as a log (key type 01) or as a cosigner (key type 04).
 *
 * <p>Use each key pair for only one type and one name, because the message that a type 04 cosigner
 * signs does not include its name.
 */
public final class NoteSigner {
  private final VerifierKey publicVerifierKey;
  private final Signer signer;

  private NoteSigner(VerifierKey publicVerifierKey, Signer signer) {
    this.publicVerifierKey = publicVerifierKey;
    this.signer = signer;
  }

  /** Returns a signer for the checkpoints of the log whose origin is {@code name}. */
  public static NoteSigner log(String name, Signer key) {
    return of(name, VerifierKey.Type.SIGNATURE, key);
  }

  /** Returns a signer that cosigns the checkpoints of any log as {@code name}. */
  public static NoteSigner cosigner(String name, Signer key) {
    return of(name, VerifierKey.Type.COSIGNATURE, key);
  }

  private static NoteSigner of(String name, VerifierKey.Type type, Signer key) {
    return new NoteSigner(new VerifierKey(name, type, key.publicKey()), key);
  }

  /** Returns the key that verifies this signer's lines. */
  public VerifierKey verifierKey() {
    return publicVerifierKey;
  }

  /**
   * Signs a note's text as the log.
   *
   * @throws IllegalStateException if this is a cosigner
   */
  public NoteSignature sign(String text) {
    requireKeyType(VerifierKey.Type.SIGNATURE);
    return NoteSignature.of(publicVerifierKey, signer.sign(text.getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * Signs a checkpoint as the log.
   *
   * @throws IllegalArgumentException if the checkpoint is of another origin
   */
  public Note sign(Checkpoint checkpoint) {
    if (!checkpoint.origin().equals(publicVerifierKey.name())) {
      throw new IllegalArgumentException("a log can sign only checkpoints with its own origin");
    }
    return Note.of(checkpoint.text()).with(sign(checkpoint.text()));
  }

  /**
   * Cosigns the text of a checkpoint.
   *
   * @param unixSeconds the time of the cosignature, not negative
   * @throws IllegalStateException if this signer is a log, not a cosigner
   */
  public NoteSignature cosign(String text, long unixSeconds) {
    requireKeyType(VerifierKey.Type.COSIGNATURE);
    if (unixSeconds < 0) {
      throw new IllegalArgumentException("the time of a cosignature must not be before 1970");
    }
    byte[] signature = signer.sign(Cosignature.ed25519MessageToSign(unixSeconds, text));
    return NoteSignature.of(
        publicVerifierKey,
        ByteBuffer.allocate(Long.BYTES + signature.length)
            .putLong(unixSeconds)
            .put(signature)
            .array());
  }

  private void requireKeyType(VerifierKey.Type type) {
    if (publicVerifierKey.type() != type) {
      throw new IllegalStateException(
          publicVerifierKey.name() + " has the wrong key type for this kind of signature");
    }
  }
}
