package hotline.line.base;

import hotline.record.merkle.Merkle;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a notice across all its versions. The id consists of 16 random bytes, which are
 * compared as unsigned values.
 *
 * <p>It is stored as two longs to save memory, because there may be a million live notices.
 */
public final class EntityId implements Comparable<EntityId> {
  public static final int LENGTH_BYTES = 16;

  /** 2⁶⁴ divided by the golden ratio, for multiplicative hashing (Knuth, TAOCP 3, §6.4). */
  private static final long GOLDEN_RATIO_HASH_MULTIPLIER = 0x9E3779B97F4A7C15L;

  private final long highBits;
  private final long lowBits;

  /**
   * Creates an id from its bytes.
   *
   * @throws IllegalArgumentException if there are not exactly 16 bytes
   */
  public EntityId(byte[] bytes) {
    if (bytes.length != LENGTH_BYTES) {
      throw new IllegalArgumentException("an entity id must have 16 bytes, not " + bytes.length);
    }
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    this.highBits = buffer.getLong();
    this.lowBits = buffer.getLong();
  }

  /**
   * Derives a new notice id from this one, which only the given party may use. The last four bytes
   * of the new id come from the hash of the party's name, and mark the id as reserved.
   */
  public EntityId deriveIdReservedTo(String party) {
    byte[] digest = Merkle.plain((party + "/" + hex()).getBytes(StandardCharsets.UTF_8)).bytes();
    return new EntityId(
        ByteBuffer.allocate(LENGTH_BYTES)
            .put(digest, 0, LENGTH_BYTES - Integer.BYTES)
            .putInt(partyHashSuffix(party))
            .array());
  }

  /**
   * Returns whether this id is reserved to the party, so that no other party can declare a notice
   * with it.
   */
  public boolean isReservedTo(String party) {
    return (int) lowBits == partyHashSuffix(party);
  }

  private static int partyHashSuffix(String party) {
    return ByteBuffer.wrap(Merkle.plain(party.getBytes(StandardCharsets.UTF_8)).bytes()).getInt();
  }

  /** Returns the id as a new byte array. */
  public byte[] bytes() {
    return ByteBuffer.allocate(LENGTH_BYTES).putLong(highBits).putLong(lowBits).array();
  }

  /** Returns the id as 32 lower-case hex digits. */
  public String hex() {
    HexFormat digits = HexFormat.of();
    return digits.toHexDigits(highBits) + digits.toHexDigits(lowBits);
  }

  @Override
  public int compareTo(EntityId other) {
    int byHigh = Long.compareUnsigned(highBits, other.highBits);
    return byHigh != 0 ? byHigh : Long.compareUnsigned(lowBits, other.lowBits);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof EntityId that && highBits == that.highBits && lowBits == that.lowBits;
  }

  /**
   * Returns a hash code that mixes all bits of the id, because another party may choose ids that
   * are not random.
   */
  @Override
  public int hashCode() {
    return (int)
        (((highBits ^ Long.rotateLeft(lowBits, Integer.SIZE)) * GOLDEN_RATIO_HASH_MULTIPLIER)
            >>> Integer.SIZE);
  }

  @Override
  public String toString() {
    return hex();
  }
}
