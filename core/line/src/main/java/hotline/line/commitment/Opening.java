package hotline.line.commitment;

import static hotline.record.cbor.Key.key;

import hotline.line.base.Codecs;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Codec;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.RecordCodec;
import hotline.record.merkle.Hash;
import hotline.record.merkle.MerkleProofs;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One disclosed volume, with the proof that it is part of a commitment.
 *
 * <p>An opening received from another party must be checked with {@link #verify} before it is
 * trusted.
 */
public final class Opening {
  private static final int PROOF_HASHES_MAX = Integer.numberOfTrailingZeros(Commitment.VOLUMES_MAX);

  public static final Codec<Opening> CODEC =
      RecordCodec.of(
              key(0, "item", Codec.small(0, Commitment.VOLUMES_MAX - 1), Opening::volumeIndex),
              key(
                  1,
                  "salt",
                  Codec.bytes(Salt.LENGTH_BYTES).as(Salt::new, Salt::bytes),
                  each -> each.salt),
              key(2, "volume", Codec.bytes(1, VolumeCodec.BYTES_MAX), each -> each.encodedVolume),
              key(3, "proof", Codecs.HASH.list(0, PROOF_HASHES_MAX), each -> each.inclusionProof),
              Opening::new)
          .inArray()
          .documentedAs("");

  private final int volumeIndex;
  private final Salt salt;
  private final byte[] encodedVolume;
  private final List<Hash> inclusionProof;

  Opening(int volumeIndex, Salt salt, byte[] encodedVolume, List<Hash> inclusionProof) {
    this.volumeIndex = volumeIndex;
    this.salt = salt;
    this.encodedVolume = encodedVolume.clone();
    this.inclusionProof = List.copyOf(inclusionProof);
  }

  /** Returns the index of this volume in its notice, starting at 0. */
  public int volumeIndex() {
    return volumeIndex;
  }

  /** Returns a copy of the encoded volume, exactly as it was hashed into the commitment. */
  public byte[] volumeBytes() {
    return encodedVolume.clone();
  }

  /**
   * Verifies the inclusion proof against {@code commitmentRoot}, and decodes the disclosed volume.
   * Returns a {@code Decoded.Fault} if either step fails.
   */
  public Decoded<ExactVolume> verify(
      CommitmentSubject subject, Hash commitmentRoot, long leafCount) {
    if (!isCommitted(subject, commitmentRoot, leafCount)) {
      return new Decoded.Fault<>(
          "volume " + volumeIndex + " is not the one the notice in the record is committed to");
    }
    return VolumeCodec.decode(encodedVolume);
  }

  /** Verifies the inclusion proof against {@code commitmentRoot}, without decoding the volume. */
  public boolean isCommitted(CommitmentSubject subject, Hash commitmentRoot, long leafCount) {
    return Commitment.isValidLeafCount(leafCount)
        && MerkleProofs.verifyInclusion(
            subject.leafHash(volumeIndex, salt, encodedVolume),
            volumeIndex,
            leafCount,
            inclusionProof,
            commitmentRoot);
  }

  /**
   * Returns an upper bound, in bytes, for the encoded size of this opening. It assumes the longest
   * CBOR header for each part.
   */
  public int maxEncodedSizeBytes() {
    return 16
        + Salt.LENGTH_BYTES
        + encodedVolume.length
        + inclusionProof.size() * (Hash.LENGTH + 2);
  }

  /** Returns the canonical encoding. */
  public CborValue encoded() {
    return CODEC.write(this);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Opening that
        && volumeIndex == that.volumeIndex
        && salt.equals(that.salt)
        && Arrays.equals(encodedVolume, that.encodedVolume)
        && inclusionProof.equals(that.inclusionProof);
  }

  @Override
  public int hashCode() {
    return 31 * salt.hashCode() + Arrays.hashCode(encodedVolume);
  }

  @Override
  public String toString() {
    return "Opening[" + volumeIndex + "]";
  }
}
