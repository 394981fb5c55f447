package hotline.voice.stream;

import hotline.record.merkle.Hash;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The length and the SHA-256 hash of a stream that is still growing. */
final class StreamDigest {
  private final MessageDigest digest;
  private long length;

  StreamDigest() {
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("the JDK does not provide SHA-256", e);
    }
  }

  private StreamDigest(MessageDigest digest, long length) {
    this.digest = digest;
    this.length = length;
  }

  void update(byte[] bytes) {
    digest.update(bytes);
    length += bytes.length;
  }

  long length() {
    return length;
  }

  Hash hash() {
    return Hash.of(copy().digest.digest());
  }

  StreamDigest copy() {
    try {
      return new StreamDigest((MessageDigest) digest.clone(), length);
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("the SHA-256 implementation does not support cloning", e);
    }
  }
}
