package hotline.record.merkle;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;

/**
 * A literal, recursive implementation of RFC 6962 §2.1, used as a test oracle. It shares no tree
 * logic with the production code.
 */
final class NaiveTree {
  private NaiveTree() {}

  /** Returns the root hash, which RFC 6962 calls MTH(D[n]). */
  static byte[] rootHash(List<byte[]> data) {
    if (data.isEmpty()) {
      return sha256();
    }
    if (data.size() == 1) {
      return sha256(new byte[] {0}, data.getFirst());
    }
    int k = leftSubtreeSize(data.size());
    return sha256(
        new byte[] {1}, rootHash(data.subList(0, k)), rootHash(data.subList(k, data.size())));
  }

  /** Returns the inclusion proof of leaf {@code m}, which RFC 6962 calls PATH(m, D[n]). */
  static List<Hash> inclusionProof(int m, List<byte[]> data) {
    if (data.size() == 1) {
      return List.of();
    }
    int k = leftSubtreeSize(data.size());
    List<byte[]> left = data.subList(0, k);
    List<byte[]> right = data.subList(k, data.size());
    return m < k
        ? append(inclusionProof(m, left), Hash.of(rootHash(right)))
        : append(inclusionProof(m - k, right), Hash.of(rootHash(left)));
  }

  /**
   * Returns the consistency proof for the first {@code m} leaves, which RFC 6962 calls PROOF(m,
   * D[n]).
   */
  static List<Hash> consistencyProof(int m, List<byte[]> data) {
    return consistencySubproof(m, data, true);
  }

  private static List<Hash> consistencySubproof(int m, List<byte[]> data, boolean complete) {
    if (m == data.size()) {
      return complete ? List.of() : List.of(Hash.of(rootHash(data)));
    }
    int k = leftSubtreeSize(data.size());
    List<byte[]> left = data.subList(0, k);
    List<byte[]> right = data.subList(k, data.size());
    return m <= k
        ? append(consistencySubproof(m, left, complete), Hash.of(rootHash(right)))
        : append(consistencySubproof(m - k, right, false), Hash.of(rootHash(left)));
  }

  private static List<Hash> append(List<Hash> head, Hash last) {
    List<Hash> all = new ArrayList<>(head);
    all.add(last);
    return all;
  }

  private static int leftSubtreeSize(int n) {
    int k = 1;
    while (2 * k < n) {
      k *= 2;
    }
    return k;
  }

  private static byte[] sha256(byte[]... parts) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      for (byte[] part : parts) {
        digest.update(part);
      }
      return digest.digest();
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
