package hotline.record.merkle;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The two hash functions of RFC 6962 §2.1: one for leaves, one for inner nodes. */
public final class Merkle {
  /**
   * A SHA-256 digest that is cloned for each use, which is cheaper than looking up the algorithm
   * each time.
   */
  private static final MessageDigest SHA256_PROTOTYPE = createSha256Prototype();

  /** The root of the empty tree, which is the SHA-256 hash of empty input. */
  public static final Hash EMPTY_ROOT = Hash.wrapWithoutCopy(newSha256Digest().digest());

  private static final byte LEAF_HASH_PREFIX = 0;
  private static final byte NODE_HASH_PREFIX = 1;

  private Merkle() {}

  /** Returns the leaf hash: SHA-256 of the byte 0x00 followed by the data. */
  public static Hash leaf(byte[] data) {
    return leaf(data, 0, data.length);
  }

  /** Returns the leaf hash of {@code length} bytes of {@code data}, starting at {@code offset}. */
  public static Hash leaf(byte[] data, int offset, int length) {
    MessageDigest digest = newSha256Digest();
    digest.update(LEAF_HASH_PREFIX);
    digest.update(data, offset, length);
    return Hash.wrapWithoutCopy(digest.digest());
  }

  /** Returns the hash of an inner node: SHA-256 of the byte 0x01 followed by both children. */
  public static Hash node(Hash left, Hash right) {
    MessageDigest digest = newSha256Digest();
    digest.update(NODE_HASH_PREFIX);
    digest.update(left.internalBytes());
    digest.update(right.internalBytes());
    return Hash.wrapWithoutCopy(digest.digest());
  }

  /** Returns the SHA-256 hash of the data, without a prefix. */
  public static Hash plain(byte[] data) {
    return Hash.wrapWithoutCopy(newSha256Digest().digest(data));
  }

  private static MessageDigest newSha256Digest() {
    try {
      return (MessageDigest) SHA256_PROTOTYPE.clone();
    } catch (CloneNotSupportedException impossible) {
      throw new IllegalStateException("the JDK's SHA-256 digest cannot be cloned", impossible);
    }
  }

  private static MessageDigest createSha256Prototype() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("the JDK does not provide SHA-256", impossible);
    }
  }
}
