package hotline.line.disclosure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hotline.line.base.NoticeRef;
import hotline.line.commitment.Commitment;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.DeclaredVolumes;
import hotline.line.commitment.DisclosureSecret;
import hotline.line.commitment.ExactVolume;
import hotline.line.commitment.Opening;
import hotline.line.commitment.VolumeCodec;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.Field;
import hotline.record.merkle.Hash;
import hotline.record.statement.LineId;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that each volume of a commitment can be disclosed on its own, and that no other data
 * verifies against the commitment.
 */
class CommitmentTest {
  static LongStream seeds() {
    return Chance.seeds();
  }

  @GateTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void disclosedVolumeVerifiesOnlyWithCorrectLinePartyNoticeAndLeafCount(long seed) {
    Chance chance = Chance.of(seed);
    CommitmentSubject subject = RandomVolumes.randomCommitmentSubject(chance, "north");
    List<ExactVolume> volumes = RandomVolumes.randomVolumes(chance, 9);
    Commitment commitment =
        Commitment.of(
            subject,
            DeclaredVolumes.forDisclosure(volumes),
            RandomVolumes.randomDisclosureSecret(chance));
    Hash root = commitment.root();
    int leaves = commitment.leafCount();
    assertThat(Commitment.isValidLeafCount(leaves)).isTrue();
    for (int volumeIndex = 0; volumeIndex < volumes.size(); volumeIndex++) {
      Opening opening = commitment.createOpening(volumeIndex);
      assertThat(opening.verify(subject, root, leaves).orElseThrow())
          .isEqualTo(volumes.get(volumeIndex));
      NoticeRef notice = subject.notice();
      LineId otherLine = LineId.of(chance.bytes(LineId.BYTES));
      NoticeRef otherVersion =
          new NoticeRef(notice.entity(), notice.version() == 1 ? 2 : notice.version() - 1);
      for (CommitmentSubject other :
          List.of(
              new CommitmentSubject(otherLine, "north", notice),
              new CommitmentSubject(subject.line(), "south", notice),
              new CommitmentSubject(subject.line(), "north", RandomVolumes.randomNoticeRef(chance)),
              new CommitmentSubject(subject.line(), "north", otherVersion))) {
        assertThat(opening.verify(other, root, leaves).fault()).isPresent();
      }
      assertThat(opening.verify(subject, root, 2L * leaves).fault()).isPresent();
      assertThat(opening.verify(subject, root, leaves + 1).fault()).isPresent();
    }
  }

  @GateTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void flippingAnyBitInvalidatesVolumeOpening(long seed) {
    Chance chance = Chance.of(seed);
    CommitmentSubject subject = RandomVolumes.randomCommitmentSubject(chance, "north");
    List<ExactVolume> volumes = RandomVolumes.randomVolumes(chance, 5);
    Commitment commitment =
        Commitment.of(
            subject,
            DeclaredVolumes.forDisclosure(volumes),
            RandomVolumes.randomDisclosureSecret(chance));
    byte[] bytes =
        commitment.createOpening((int) chance.between(0, volumes.size() - 1)).encoded().encode();
    for (int i = 0; i < 60; i++) {
      byte[] changed = bytes.clone();
      changed[(int) chance.between(0, bytes.length - 1)] ^= (byte) (1 << chance.between(0, 7));
      if (decodeOpening(changed) instanceof Decoded.Value<Opening>(Opening opening)) {
        assertThat(opening.verify(subject, commitment.root(), commitment.leafCount()).fault())
            .isPresent();
      }
    }
  }

  /**
   * Checks that the encoded opening of one volume contains neither the data nor the salt of any
   * other volume.
   */
  @GateTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void disclosureOfOneVolumeRevealsNoOtherVolume(long seed) {
    Chance chance = Chance.of(seed);
    CommitmentSubject subject = RandomVolumes.randomCommitmentSubject(chance, "north");
    List<ExactVolume> volumes = RandomVolumes.randomVolumes(chance, 6);
    DisclosureSecret secret = RandomVolumes.randomDisclosureSecret(chance);
    Commitment commitment = Commitment.of(subject, DeclaredVolumes.forDisclosure(volumes), secret);
    for (int volumeIndex = 0; volumeIndex < volumes.size(); volumeIndex++) {
      String openingHex =
          HexFormat.of().formatHex(commitment.createOpening(volumeIndex).encoded().encode());
      for (int other = 0; other < volumes.size(); other++) {
        String volume = HexFormat.of().formatHex(VolumeCodec.encode(volumes.get(other)));
        assertThat(openingHex.contains(volume)).isEqualTo(other == volumeIndex);
        assertThat(openingHex.contains(secret.deriveSalt(subject, other).toString()))
            .isEqualTo(other == volumeIndex);
      }
    }
  }

  /**
   * Checks that neither the leaf count of a commitment nor the proof for a disclosed volume reveals
   * how many leaves of the Merkle tree are padding.
   */
  @Test
  void paddingHidesNumberOfVolumes() {
    Chance chance = Chance.of(1);
    DisclosureSecret secret = RandomVolumes.randomDisclosureSecret(chance);
    CommitmentSubject subject = RandomVolumes.randomCommitmentSubject(chance, "north");
    List<ExactVolume> eightVolumes =
        LongStream.range(0, 8).mapToObj(i -> RandomVolumes.randomVolume(Chance.of(i))).toList();
    int[] leaves = {4, 4, 4, 4, 8, 8, 8, 8};
    for (int count = 1; count <= 8; count++) {
      Commitment commitment =
          Commitment.of(
              subject, DeclaredVolumes.forDisclosure(eightVolumes.subList(0, count)), secret);
      assertThat(commitment.leafCount()).isEqualTo(leaves[count - 1]);
      assertThat(Commitment.paddedLeafCount(count)).isEqualTo(leaves[count - 1]);
      // The length of an opening depends only on its volume and the depth of the tree, not on the
      // number of padding leaves.
      int overheadBytes =
          commitment.createOpening(0).encoded().encode().length
              - commitment.createOpening(0).volumeBytes().length;
      assertThat(overheadBytes)
          .isEqualTo(
              Commitment.of(
                          subject,
                          DeclaredVolumes.forDisclosure(eightVolumes.subList(0, leaves[count - 1])),
                          secret)
                      .createOpening(0)
                      .encoded()
                      .encode()
                      .length
                  - VolumeCodec.encode(eightVolumes.getFirst()).length);
    }
    assertThat(secret.derivePadding(subject, 5))
        .hasSize(Hash.LENGTH)
        .isNotEqualTo(secret.derivePadding(subject, 6));
    assertThat(Commitment.paddedLeafCount(Commitment.VOLUMES_MAX))
        .isEqualTo(Commitment.VOLUMES_MAX);
    assertThat(Commitment.isValidLeafCount(2)).isFalse();
    assertThat(Commitment.isValidLeafCount(6)).isFalse();
    assertThat(Commitment.isValidLeafCount(2L * Commitment.VOLUMES_MAX)).isFalse();
  }

  @Test
  void secretDerivesDistinctSaltsAndIsHiddenInToString() {
    Chance chance = Chance.of(2);
    CommitmentSubject subject = RandomVolumes.randomCommitmentSubject(chance, "north");
    DisclosureSecret secret = RandomVolumes.randomDisclosureSecret(chance);
    assertThat(secret.deriveSalt(subject, 0)).isEqualTo(secret.deriveSalt(subject, 0));
    assertThat(secret.deriveSalt(subject, 0)).isNotEqualTo(secret.deriveSalt(subject, 1));
    assertThat(secret.deriveSalt(subject, 0).bytes())
        .isNotEqualTo(secret.derivePadding(subject, 0));
    assertThat(secret.deriveSalt(subject, 0))
        .isNotEqualTo(RandomVolumes.randomDisclosureSecret(chance).deriveSalt(subject, 0));
    assertThat(secret.toString()).isEqualTo("DisclosureSecret[hidden]");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Commitment.of(subject, DeclaredVolumes.forDisclosure(List.of()), secret));
  }

  private static Decoded<Opening> decodeOpening(byte[] bytes) {
    return CborReader.read(bytes, 1 << 16).then(value -> Field.decode(value, Opening.CODEC::read));
  }
}
