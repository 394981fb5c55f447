package hotline.record.signature;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A short identifier of a public key: the first 8 bytes of the SHA-256 hash of its encoded form.
 *
 * <p>It serves only to look up a key among those in the terms. It proves nothing, because two keys
 * with the same ID can be constructed.
 *
 * @param bits the 8 bytes, in big-endian order
 */
public record KeyId(long bits) implements Comparable<KeyId> {
  /** The length of a key ID, in bytes. */
  public static final int BYTES = 8;

  /** Returns the ID with the given bytes, or empty unless there are exactly 8. */
  public static Optional<KeyId> of(byte[] bytes) {
    return bytes.length == BYTES
        ? Optional.of(new KeyId(ByteBuffer.wrap(bytes).getLong()))
        : Optional.empty();
  }

  /** Returns the 8 bytes in a new array. */
  public byte[] bytes() {
    return ByteBuffer.allocate(BYTES).putLong(bits).array();
  }

  /** Compares IDs by their unsigned bytes. */
  @Override
  public int compareTo(KeyId other) {
    return Long.compareUnsigned(bits, other.bits);
  }

  /** Returns the ID as sixteen hexadecimal digits. */
  @Override
  public String toString() {
    return HexFormat.of().toHexDigits(bits);
  }
}
