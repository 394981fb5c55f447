package hotline.record.note;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/**
 * One signature line of a note. The key need not be known.
 *
 * @param name the name of the key, as given in the line
 * @param base64 the four-byte key ID followed by the signature, in canonical Base64
 */
public record NoteSignature(String name, String base64) {
  private static final String LINE_PREFIX = "— ";
  private static final int KEY_ID_BYTES = 4;

  /** Rejects an invalid key name, and Base64 that is not canonical or is too short. */
  public NoteSignature {
    if (!isWellFormed(name, base64)) {
      throw new IllegalArgumentException("invalid signature line: '" + name + " " + base64 + "'");
    }
  }

  /** Returns the line for a signature made with the given key. */
  static NoteSignature of(VerifierKey key, byte[] blob) {
    byte[] bytes =
        ByteBuffer.allocate(KEY_ID_BYTES + blob.length).putInt(key.id()).put(blob).array();
    return new NoteSignature(key.name(), Base64.getEncoder().encodeToString(bytes));
  }

  /** Parses a line without its newline, or returns empty if it is malformed. */
  static Optional<NoteSignature> parse(String line) {
    if (!line.startsWith(LINE_PREFIX)) {
      return Optional.empty();
    }
    int space = line.indexOf(' ', LINE_PREFIX.length());
    if (space < 0) {
      return Optional.empty();
    }
    String name = line.substring(LINE_PREFIX.length(), space);
    String base64 = line.substring(space + 1);
    return isWellFormed(name, base64)
        ? Optional.of(new NoteSignature(name, base64))
        : Optional.empty();
  }

  /** Returns the key ID, which identifies the key together with {@link #name()}. */
  public int keyId() {
    return ByteBuffer.wrap(decodeKeyIdAndBlob()).getInt();
  }

  /** Returns the bytes after the key ID: the signature, preceded by a time for a cosigner. */
  public byte[] blob() {
    byte[] bytes = decodeKeyIdAndBlob();
    return Arrays.copyOfRange(bytes, KEY_ID_BYTES, bytes.length);
  }

  /** Returns the line as it appears in a note, including its newline. */
  public String line() {
    return LINE_PREFIX + name + " " + base64 + "\n";
  }

  private byte[] decodeKeyIdAndBlob() {
    return Base64.getDecoder().decode(base64);
  }

  private static boolean isWellFormed(String name, String base64) {
    return VerifierKey.isValidKeyName(name)
        && Strict.base64(base64).filter(bytes -> bytes.length > KEY_ID_BYTES).isPresent();
  }
}
