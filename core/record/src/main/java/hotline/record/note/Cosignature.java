package hotline.record.note;

import hotline.record.merkle.Hash;
import hotline.record.signature.Algorithm;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A cosigner's timestamped assertion that a checkpoint is the largest consistent tree that it has
 * seen (C2SP tlog-cosignature).
 *
 * @param cosigner the name of the cosigner's key
 * @param unixSeconds the time by the cosigner's clock, not negative; it is evidence, and is not
 *     checked here
 * @param line the signature line as it appears in the note
 */
public record Cosignature(String cosigner, long unixSeconds, NoteSignature line) {
  private static final List<Integer> VALID_BLOB_LENGTHS =
      List.of(
          Long.BYTES + Algorithm.ED25519.signatureBytes(),
          Long.BYTES + Algorithm.ML_DSA_44.signatureBytes());

  /**
   * The maximum length in bytes of a name that an ML-DSA-44 cosigner signs. The length is encoded
   * in one byte.
   */
  private static final int NAME_BYTES_MAX = 255;

  /**
   * Parses a signature line without verifying it. Returns empty unless the line has the exact
   * length of a supported algorithm and a time below 2⁶³ seconds.
   */
  public static Optional<Cosignature> parse(NoteSignature line) {
    byte[] blob = line.blob();
    if (!VALID_BLOB_LENGTHS.contains(blob.length)) {
      return Optional.empty();
    }
    long unixSeconds = ByteBuffer.wrap(blob).getLong();
    return unixSeconds < 0
        ? Optional.empty()
        : Optional.of(new Cosignature(line.name(), unixSeconds, line));
  }

  /** Returns the signature without its timestamp. */
  byte[] signatureWithoutTimestamp() {
    byte[] blob = line.blob();
    return Arrays.copyOfRange(blob, Long.BYTES, blob.length);
  }

  /** Returns the message that an Ed25519 cosigner signs. */
  static byte[] ed25519MessageToSign(long unixSeconds, String text) {
    return ("cosignature/v1\ntime " + unixSeconds + "\n" + text).getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Returns the message that an ML-DSA-44 cosigner signs, which includes the cosigner's name and
   * omits extension lines. Returns empty if the origin is too long.
   */
  static Optional<byte[]> mlDsaMessageToSign(
      String cosigner, long unixSeconds, Checkpoint checkpoint) {
    if (!fitsMlDsaNameLimit(checkpoint.origin())) {
      return Optional.empty();
    }
    byte[] name = cosigner.getBytes(StandardCharsets.UTF_8);
    byte[] origin = checkpoint.origin().getBytes(StandardCharsets.UTF_8);
    byte[] label = "subtree/v1\n\0".getBytes(StandardCharsets.US_ASCII);
    long start = 0; // The subtree is the whole tree.
    return Optional.of(
        ByteBuffer.allocate(
                label.length + 2 + name.length + origin.length + 3 * Long.BYTES + Hash.LENGTH)
            .put(label)
            .put((byte) name.length)
            .put(name)
            .putLong(unixSeconds)
            .put((byte) origin.length)
            .put(origin)
            .putLong(start)
            .putLong(checkpoint.size())
            .put(checkpoint.root().bytes())
            .array());
  }

  /** Returns whether a name is short enough for an ML-DSA-44 cosigner to sign. */
  static boolean fitsMlDsaNameLimit(String name) {
    return name.getBytes(StandardCharsets.UTF_8).length <= NAME_BYTES_MAX;
  }
}
