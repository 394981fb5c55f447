package hotline.record.statement;

import hotline.record.merkle.Hash;

/**
 * The prefix of the record that a signer had verified when it signed.
 *
 * @param size the number of entries, not negative
 * @param root the log's root at that size
 */
public record Basis(long size, Hash root) {
  public Basis {
    if (size < 0) {
      throw new IllegalArgumentException("the size of a log must not be negative: " + size);
    }
  }
}
