package hotline.line.disclosure;

import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * A random 16-byte value that makes every signed document unique.
 *
 * @param high the first 8 bytes
 * @param low the last 8 bytes
 */
public record Nonce(long high, long low) {
  public static final int LENGTH_BYTES = 16;

  /**
   * Returns the nonce with the given bytes.
   *
   * @throws IllegalArgumentException if there are not exactly 16 bytes
   */
  public static Nonce of(byte[] bytes) {
    if (bytes.length != LENGTH_BYTES) {
      throw new IllegalArgumentException("a nonce must have 16 bytes, not " + bytes.length);
    }
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    return new Nonce(buffer.getLong(), buffer.getLong());
  }

  /** Returns the nonce as a new byte array. */
  public byte[] bytes() {
    return ByteBuffer.allocate(LENGTH_BYTES).putLong(high).putLong(low).array();
  }

  /** Returns the nonce as 32 lower-case hexadecimal digits. */
  @Override
  public String toString() {
    return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
  }
}
