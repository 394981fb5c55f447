package hotline.record.note;

import hotline.record.merkle.Merkle;
import hotline.record.signature.Algorithm;
import hotline.record.signature.PublicKey;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The name, type and public key of a signer. Its text form is {@code name+keyid+base64}, the "vkey"
 * of C2SP signed-note.
 *
 * @param name not empty, and without spaces or plus signs; at most 255 bytes for an ML-DSA-44 key
 * @param type what a signature by this key asserts
 * @param key an Ed25519 key or, for a cosigner only, an ML-DSA-44 key
 */
public record VerifierKey(String name, Type type, PublicKey key) {
  /** The maximum length of a vkey, in characters. */
  public static final int LENGTH_MAX = 4096;

  /** The type byte of a cosigner's ML-DSA-44 key in a vkey. */
  private static final int ML_DSA_44_TYPE_BYTE = 6;

  /** The meaning of a signature line. A key pair serves only one type. */
  public enum Type {
    /** The log's own Ed25519 signature over the note's text. */
    SIGNATURE(1),
    /** A cosigner's assertion that this was the largest consistent tree that it had seen. */
    COSIGNATURE(4);

    private final int code;

    /** Creates a type whose Ed25519 keys are preceded by the byte {@code code} in a vkey. */
    Type(int code) {
      this.code = code;
    }

    private static Optional<Type> of(int code) {
      return code == ML_DSA_44_TYPE_BYTE
          ? Optional.of(COSIGNATURE)
          : Arrays.stream(values()).filter(type -> type.code == code).findFirst();
    }
  }

  /** Rejects an invalid name, and an algorithm that the type does not allow. */
  public VerifierKey {
    if (!isValidKeyName(name)) {
      throw new IllegalArgumentException("invalid key name '" + name + "'");
    }
    boolean postQuantum = key.algorithm() == Algorithm.ML_DSA_44;
    if (postQuantum ? type != Type.COSIGNATURE : key.algorithm() != Algorithm.ED25519) {
      throw new IllegalArgumentException(
          "notes are signed with Ed25519 keys, and by cosigners also with ML-DSA-44 keys");
    }
    if (postQuantum && !Cosignature.fitsMlDsaNameLimit(name)) {
      throw new IllegalArgumentException("the name of an ML-DSA-44 key has at most 255 bytes");
    }
  }

  /** Parses a vkey, and checks that its key ID matches its name and key. */
  public static Parsed<VerifierKey> parse(String vkey) {
    int afterName = vkey.indexOf('+');
    int afterId = vkey.indexOf('+', afterName + 1);
    if (vkey.length() > LENGTH_MAX || afterName < 0 || afterId < 0) {
      return invalidKeyResult("a vkey must have the form name+keyid+base64");
    }
    String name = vkey.substring(0, afterName);
    String id = vkey.substring(afterName + 1, afterId);
    Optional<byte[]> blob = Strict.base64(vkey.substring(afterId + 1));
    if (!isValidKeyName(name) || blob.isEmpty() || blob.get().length == 0) {
      return invalidKeyResult("the name or the base64 of the vkey is malformed");
    }
    byte[] typed = blob.get();
    Optional<Type> type = Type.of(typed[0]);
    Algorithm algorithm = typed[0] == ML_DSA_44_TYPE_BYTE ? Algorithm.ML_DSA_44 : Algorithm.ED25519;
    if (type.isEmpty() || typed.length != 1 + algorithm.keyBytes()) {
      return invalidKeyResult(
          "only Ed25519 keys of the types 01 and 04 and ML-DSA-44 keys of the type 06 are"
              + " supported");
    }
    if (algorithm == Algorithm.ML_DSA_44 && !Cosignature.fitsMlDsaNameLimit(name)) {
      return invalidKeyResult("the name of an ML-DSA-44 key has at most 255 bytes");
    }
    Optional<PublicKey> key =
        PublicKey.enrol(algorithm, Arrays.copyOfRange(typed, 1, typed.length));
    if (key.isEmpty()) {
      return invalidKeyResult("the public key of the vkey is not a canonical Ed25519 key");
    }
    VerifierKey parsed = new VerifierKey(name, type.get(), key.get());
    return HexFormat.of().toHexDigits(parsed.id()).equals(id)
        ? Parsed.good(parsed)
        : invalidKeyResult("the key id of the vkey does not belong to its name and key");
  }

  /** Returns those of the keys that have the given name. A log's key is named after its origin. */
  public static List<VerifierKey> named(String name, VerifierKey... keys) {
    return Stream.of(keys).filter(key -> key.name().equals(name)).toList();
  }

  /** Returns the key ID: the first four bytes of SHA-256 of name, newline, type and public key. */
  public int id() {
    ByteArrayOutputStream preimage = new ByteArrayOutputStream();
    preimage.writeBytes(name.getBytes(StandardCharsets.UTF_8));
    preimage.write('\n');
    preimage.writeBytes(typeByteAndPublicKey());
    return ByteBuffer.wrap(Merkle.plain(preimage.toByteArray()).bytes()).getInt();
  }

  /** Returns whether the line is a valid signature of the text by this key. */
  public boolean verifies(String text, NoteSignature line) {
    if (!signed(line)) {
      return false;
    }
    byte[] blob = line.blob();
    return switch (type) {
      case SIGNATURE -> key.verifies(text.getBytes(StandardCharsets.UTF_8), blob);
      case COSIGNATURE ->
          Cosignature.parse(line)
              .flatMap(parsed ->
                  cosignedMessage(text, parsed.unixSeconds())
                      .map(message -> key.verifies(message, parsed.signatureWithoutTimestamp())))
              .orElse(false);
    };
  }

  /** Returns the message that this cosigner signs, or empty if it cannot sign this text. */
  private Optional<byte[]> cosignedMessage(String text, long unixSeconds) {
    return key.algorithm() == Algorithm.ML_DSA_44
        ? Checkpoint.parse(text)
            .asOptional()
            .flatMap(checkpoint -> Cosignature.mlDsaMessageToSign(name, unixSeconds, checkpoint))
        : Optional.of(Cosignature.ed25519MessageToSign(unixSeconds, text));
  }

  /** Returns whether the line claims to be by this key. The signature is not verified. */
  public boolean signed(NoteSignature line) {
    return line.keyId() == id() && line.name().equals(name);
  }

  /** Returns the vkey. */
  @Override
  public String toString() {
    return name
        + "+"
        + HexFormat.of().toHexDigits(id())
        + "+"
        + Base64.getEncoder().encodeToString(typeByteAndPublicKey());
  }

  /** Returns whether a name is not empty, and has no whitespace, plus sign or control character. */
  static boolean isValidKeyName(String name) {
    return !name.isEmpty()
        && name.codePoints()
            .noneMatch(c ->
                c == '+'
                    || c == 0x85
                    || Character.isWhitespace(c)
                    || Character.isSpaceChar(c)
                    || c < 0x20
                    || (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE));
  }

  private byte[] typeByteAndPublicKey() {
    byte[] raw = key.bytes();
    int code = key.algorithm() == Algorithm.ML_DSA_44 ? ML_DSA_44_TYPE_BYTE : type.code;
    return ByteBuffer.allocate(1 + raw.length).put((byte) code).put(raw).array();
  }

  private static Parsed<VerifierKey> invalidKeyResult(String sentence) {
    return Parsed.refused("note.vkey", sentence);
  }
}
