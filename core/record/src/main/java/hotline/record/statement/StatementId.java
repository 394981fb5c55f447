package hotline.record.statement;

import hotline.record.merkle.Hash;
import java.util.Arrays;

/**
 * SHA-256 of a statement's signed bytes. It does not depend on the signature.
 *
 * @param hash the 32 bytes
 */
public record StatementId(Hash hash) implements Comparable<StatementId> {
  /** The length of a statement ID, in bytes. */
  public static final int BYTES = Hash.LENGTH;

  /**
   * Returns the ID with the given bytes.
   *
   * @throws IllegalArgumentException if there are not exactly 32 bytes
   */
  public static StatementId of(byte[] bytes) {
    return new StatementId(Hash.of(bytes));
  }

  /** Returns the 32 bytes in a new array. */
  public byte[] bytes() {
    return hash.bytes();
  }

  /** Compares the bytes lexicographically, as unsigned values. */
  @Override
  public int compareTo(StatementId other) {
    return Arrays.compareUnsigned(bytes(), other.bytes());
  }

  /** Returns the ID as 64 hexadecimal digits. */
  @Override
  public String toString() {
    return hash.hex();
  }
}
