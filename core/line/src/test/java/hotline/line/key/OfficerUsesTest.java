package hotline.line.key;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.testkit.Chance;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code RecentOfficerSignatures}, which remembers the nonces of an officer's most recent
 * signatures in a compact form, against a simple model made of a sorted set and a map.
 */
class OfficerUsesTest {
  private static final int RETAINED_SIGNATURE_COUNT = 256;

  private final TreeSet<OfficerUse> expectedRetainedSignatures =
      new TreeSet<>(
          Comparator.comparingLong(OfficerUse::timeUs).thenComparing(use -> use.nonce().hex()));
  private final Map<Hash, Long> entryIndexByNonce = new HashMap<>();
  private final RecentOfficerSignatures recentSignatures = new RecentOfficerSignatures();
  private long lastEvictedSignatureTimeUs = -1;

  @Test
  void mostRecentOfficerSignaturesAreFoundByNonce() {
    Chance chance = Chance.of(7);
    for (int i = 0; i < 3 * RETAINED_SIGNATURE_COUNT; i++) {
      // Many of the generated signatures have the same time, and they are added out of time order.
      addSignatureToCacheAndModel(new OfficerUse(i / 4 + chance.between(0, 40), nonce(i), i));
      assertThat(recentSignatures.mayHaveEvictedSignatureMadeAt(lastEvictedSignatureTimeUs))
          .isTrue();
      assertThat(recentSignatures.mayHaveEvictedSignatureMadeAt(lastEvictedSignatureTimeUs + 1))
          .isFalse();
    }
    for (int i = 0; i < 3 * RETAINED_SIGNATURE_COUNT; i++) {
      Long entry = entryIndexByNonce.get(nonce(i));
      assertThat(recentSignatures.findEntryIndexByNonce(nonce(i)))
          .isEqualTo(entry == null ? OptionalLong.empty() : OptionalLong.of(entry));
    }
  }

  private void addSignatureToCacheAndModel(OfficerUse use) {
    recentSignatures.add(use);
    expectedRetainedSignatures.add(use);
    entryIndexByNonce.put(use.nonce(), use.index());
    if (expectedRetainedSignatures.size() > RETAINED_SIGNATURE_COUNT) {
      OfficerUse oldest = expectedRetainedSignatures.removeFirst();
      entryIndexByNonce.remove(oldest.nonce());
      lastEvictedSignatureTimeUs = oldest.timeUs();
    }
  }

  private static Hash nonce(int nonceNumber) {
    return Merkle.plain(new byte[] {(byte) nonceNumber, (byte) (nonceNumber >> 8)});
  }
}
