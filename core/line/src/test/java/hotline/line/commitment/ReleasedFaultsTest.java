package hotline.line.commitment;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.statement.LineId;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/**
 * Checks that the error texts for an invalid disclosure of a volume are the same as in release
 * 0.2.0. The report in a bundle quotes these texts, and a verifier compares the report byte for
 * byte. If this test fails, restore the message in the code: changing the expected text would make
 * existing bundles invalid.
 */
class ReleasedFaultsTest {
  private static final CommitmentSubject COMMITMENT_SUBJECT =
      new CommitmentSubject(
          LineId.of(new byte[Hash.LENGTH]), "north", new NoticeRef(new EntityId(new byte[16]), 1));
  private static final Salt SALT = new Salt(new byte[Salt.LENGTH_BYTES]);
  private static final Hash SIBLING_HASH = Merkle.EMPTY_ROOT;

  @ParameterizedTest
  @CsvFileSource(resources = "released-faults.tsv", delimiter = '\t')
  void invalidVolumeGivesSameErrorTextAsReleasedVersion(String volumeHex, String expectedFault) {
    byte[] volume = HexFormat.of().parseHex(volumeHex);
    Opening opening = new Opening(0, SALT, volume, List.of(SIBLING_HASH, SIBLING_HASH));

    assertThat(opening.verify(COMMITMENT_SUBJECT, rootWithFirstLeaf(volume), 4).fault())
        .contains(expectedFault);
  }

  @Test
  void wrongCommitmentGivesSameErrorTextAsReleasedVersion() {
    Opening opening = new Opening(0, SALT, new byte[] {0}, List.of(SIBLING_HASH, SIBLING_HASH));

    assertThat(opening.verify(COMMITMENT_SUBJECT, rootWithFirstLeaf(new byte[] {1}), 4).fault())
        .contains("volume 0 is not the one the notice in the record is committed to");
  }

  /** Returns the root of a tree of four leaves whose first leaf is the given volume. */
  private static Hash rootWithFirstLeaf(byte[] volume) {
    return Merkle.node(
        Merkle.node(COMMITMENT_SUBJECT.leafHash(0, SALT, volume), SIBLING_HASH), SIBLING_HASH);
  }
}
