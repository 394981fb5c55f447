package hotline.line.key;

import hotline.record.merkle.Hash;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * The latest {@value #RETAINED_SIGNATURES_MAX} signatures of one officer key. Each is packed into
 * 32 bytes, because a party may have thousands of keys.
 */
final class RecentOfficerSignatures {
  private static final int RETAINED_SIGNATURES_MAX = 256;

  /**
   * The number of {@code long} values that represent one signature: one for its time, two for the
   * first 16 bytes of the hash of its nonce, and one for the index of its entry.
   */
  private static final int LONGS_PER_SIGNATURE = 4;

  /**
   * The retained signatures, each packed into {@value #LONGS_PER_SIGNATURE} consecutive values,
   * sorted by time and then by nonce.
   */
  private long[] packedSignatures = new long[4 * LONGS_PER_SIGNATURE];

  private int signatureCount;
  private long lastEvictedSignatureUs = -1;

  void add(OfficerUse use) {
    long[] packedSignature = packNonce(use.nonce());
    packedSignature[0] = use.timeUs();
    packedSignature[3] = use.index();
    int insertionIndex = signatureCount;
    while (insertionIndex > 0 && isStoredSignatureAfter(insertionIndex - 1, packedSignature)) {
      insertionIndex--;
    }
    if (packedSignatures.length == signatureCount * LONGS_PER_SIGNATURE) {
      packedSignatures = Arrays.copyOf(packedSignatures, 2 * packedSignatures.length);
    }
    System.arraycopy(
        packedSignatures,
        insertionIndex * LONGS_PER_SIGNATURE,
        packedSignatures,
        (insertionIndex + 1) * LONGS_PER_SIGNATURE,
        (signatureCount - insertionIndex) * LONGS_PER_SIGNATURE);
    System.arraycopy(
        packedSignature,
        0,
        packedSignatures,
        insertionIndex * LONGS_PER_SIGNATURE,
        LONGS_PER_SIGNATURE);
    signatureCount++;
    if (signatureCount > RETAINED_SIGNATURES_MAX) {
      lastEvictedSignatureUs = packedSignatures[0];
      signatureCount--;
      System.arraycopy(
          packedSignatures,
          LONGS_PER_SIGNATURE,
          packedSignatures,
          0,
          signatureCount * LONGS_PER_SIGNATURE);
    }
  }

  private static long[] packNonce(Hash nonce) {
    ByteBuffer bytes = ByteBuffer.wrap(nonce.bytes());
    return new long[] {0, bytes.getLong(), bytes.getLong(), 0};
  }

  private boolean isStoredSignatureAfter(int signatureIndex, long[] packedSignature) {
    int first = signatureIndex * LONGS_PER_SIGNATURE;
    int byTime = Long.compare(packedSignatures[first], packedSignature[0]);
    int byHigh = Long.compareUnsigned(packedSignatures[first + 1], packedSignature[1]);
    int byLow = Long.compareUnsigned(packedSignatures[first + 2], packedSignature[2]);
    return byTime > 0 || (byTime == 0 && (byHigh > 0 || (byHigh == 0 && byLow > 0)));
  }

  /**
   * Returns the index of the entry whose officer's signature used the given nonce, or empty if no
   * retained signature used it.
   */
  OptionalLong findEntryIndexByNonce(Hash nonce) {
    long[] packedSignature = packNonce(nonce);
    for (int i = 0; i < signatureCount * LONGS_PER_SIGNATURE; i += LONGS_PER_SIGNATURE) {
      if (packedSignatures[i + 1] == packedSignature[1]
          && packedSignatures[i + 2] == packedSignature[2]) {
        return OptionalLong.of(packedSignatures[i + 3]);
      }
    }
    return OptionalLong.empty();
  }

  /**
   * Returns whether an officer's signature with the given time is so old that it may no longer be
   * among the retained signatures.
   */
  boolean mayHaveEvictedSignatureMadeAt(long timeUs) {
    return timeUs <= lastEvictedSignatureUs;
  }
}
