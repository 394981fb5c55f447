package hotline.record.statement;

import hotline.record.merkle.Hash;

/**
 * The unique identifier of a line: the SHA-256 hash of its genesis.
 *
 * @param hash the 32 bytes
 */
public record LineId(Hash hash) {
  /** The length of a line ID, in bytes. */
  public static final int BYTES = Hash.LENGTH;

  /**
   * Returns the ID with the given bytes.
   *
   * @throws IllegalArgumentException if there are not exactly 32 bytes
   */
  public static LineId of(byte[] bytes) {
    return new LineId(Hash.of(bytes));
  }

  /** Returns the 32 bytes in a new array. */
  public byte[] bytes() {
    return hash.bytes();
  }

  /** Returns the ID as 64 hexadecimal digits. */
  @Override
  public String toString() {
    return hash.hex();
  }
}
