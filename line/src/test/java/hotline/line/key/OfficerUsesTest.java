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
 * Compares the packed storage of {@code OfficerUses} with a model made of a sorted set and a map.
 */
class OfficerUsesTest {
  private static final int KEPT = 256;

  private final TreeSet<OfficerUse> latest =
      new TreeSet<>(
          Comparator.comparingLong(OfficerUse::timeUs).thenComparing(use -> use.nonce().hex()));
  private final Map<Hash, Long> entries = new HashMap<>();
  private final OfficerUses uses = new OfficerUses();
  private long forgottenUs = -1;

  @Test
  void latestUsesAreFoundByNonce() {
    Chance chance = Chance.of(7);
    for (int i = 0; i < 3 * KEPT; i++) {
      // Many uses share a time, and they arrive out of order.
      add(new OfficerUse(i / 4 + chance.between(0, 40), nonce(i), i));
      assertThat(uses.mayHaveForgotten(forgottenUs)).isTrue();
      assertThat(uses.mayHaveForgotten(forgottenUs + 1)).isFalse();
    }
    for (int i = 0; i < 3 * KEPT; i++) {
      Long entry = entries.get(nonce(i));
      assertThat(uses.entry(nonce(i)))
          .isEqualTo(entry == null ? OptionalLong.empty() : OptionalLong.of(entry));
    }
  }

  private void add(OfficerUse use) {
    uses.add(use);
    latest.add(use);
    entries.put(use.nonce(), use.index());
    if (latest.size() > KEPT) {
      OfficerUse oldest = latest.removeFirst();
      entries.remove(oldest.nonce());
      forgottenUs = oldest.timeUs();
    }
  }

  private static Hash nonce(int i) {
    return Merkle.plain(new byte[] {(byte) i, (byte) (i >> 8)});
  }
}
