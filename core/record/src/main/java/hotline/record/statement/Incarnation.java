package hotline.record.statement;

import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * A random identifier that distinguishes the chains of one node. A node that has lost its outbox
 * chooses a new one, so it never reuses a sequence number.
 *
 * @param high the first 8 bytes
 * @param low the last 8 bytes
 */
public record Incarnation(long high, long low) implements Comparable<Incarnation> {
  /** The length of an incarnation, in bytes. */
  public static final int BYTES = 16;

  /**
   * Returns the incarnation with the given bytes.
   *
   * @throws IllegalArgumentException if there are not exactly 16 bytes
   */
  public static Incarnation of(byte[] bytes) {
    if (bytes.length != BYTES) {
      throw new IllegalArgumentException("an incarnation must have 16 bytes, not " + bytes.length);
    }
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    return new Incarnation(buffer.getLong(), buffer.getLong());
  }

  /** Returns the 16 bytes in a new array. */
  public byte[] bytes() {
    return ByteBuffer.allocate(BYTES).putLong(high).putLong(low).array();
  }

  /** Compares the bytes lexicographically, as unsigned values. */
  @Override
  public int compareTo(Incarnation other) {
    int first = Long.compareUnsigned(high, other.high);
    return first != 0 ? first : Long.compareUnsigned(low, other.low);
  }

  /** Returns the incarnation as 32 hexadecimal digits. */
  @Override
  public String toString() {
    return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
  }
}
