package hotline.line.commitment;

import hotline.record.merkle.Hash;
import hotline.record.merkle.MemoryTree;
import hotline.record.merkle.Merkle;
import hotline.record.merkle.MerkleProofs;
import java.util.ArrayList;
import java.util.List;

/**
 * A cryptographic commitment that binds a party to the exact volumes of a notice through one hash
 * in the record. The party retains the volumes and can disclose each one separately.
 *
 * <p>The Merkle tree has one leaf per volume. It is padded to a power of two, at least {@link
 * #LEAVES_MIN}, with leaves that are indistinguishable from real ones. The leaf count therefore
 * reveals little, and a proof reveals only salted hashes of other volumes. The tree is
 * deterministic, so it is not stored, but rebuilt from the volumes and the secret. This class is
 * immutable.
 */
public final class Commitment {
  /**
   * The minimum number of leaves in the commitment's Merkle tree. Padding to this size hides
   * whether a notice has one volume or up to four.
   */
  public static final int LEAVES_MIN = 4;

  /** The maximum number of volumes in a commitment. The terms may set a lower limit. */
  public static final int VOLUMES_MAX = 1024;

  private final List<byte[]> encodedVolumes;
  private final List<Salt> salts;
  private final MemoryTree tree = new MemoryTree();

  private Commitment(List<byte[]> encodedVolumes, List<Salt> salts) {
    this.encodedVolumes = encodedVolumes;
    this.salts = salts;
  }

  /**
   * Creates the commitment to the given volumes. Each volume is later identified by its index in
   * the list.
   *
   * @throws IllegalArgumentException unless there are 1 to {@link #VOLUMES_MAX} volumes
   */
  public static Commitment of(
      CommitmentSubject subject, DeclaredVolumes exactVolumes, DisclosureSecret secret) {
    if (exactVolumes.isEmpty() || exactVolumes.size() > VOLUMES_MAX) {
      throw new IllegalArgumentException(
          "a commitment must have 1 to " + VOLUMES_MAX + " volumes, not " + exactVolumes.size());
    }
    Commitment commitment = new Commitment(new ArrayList<>(), new ArrayList<>());
    for (int volumeIndex = 0; volumeIndex < exactVolumes.size(); volumeIndex++) {
      byte[] bytes = VolumeCodec.encode(exactVolumes.get(volumeIndex));
      Salt salt = secret.deriveSalt(subject, volumeIndex);
      commitment.encodedVolumes.add(bytes);
      commitment.salts.add(salt);
      commitment.tree.append(subject.leafHash(volumeIndex, salt, bytes));
    }
    for (int volumeIndex = exactVolumes.size();
        volumeIndex < paddedLeafCount(exactVolumes.size());
        volumeIndex++) {
      commitment.tree.append(Merkle.leaf(secret.derivePadding(subject, volumeIndex)));
    }
    return commitment;
  }

  /**
   * Returns the number of leaves, including padding, in the Merkle tree of a commitment to the
   * given number of volumes.
   */
  public static int paddedLeafCount(int volumeCount) {
    return Math.max(LEAVES_MIN, volumeCount == 1 ? 1 : Integer.highestOneBit(volumeCount - 1) << 1);
  }

  /**
   * Returns whether a commitment's Merkle tree can have the given number of leaves, which must be a
   * power of two from {@link #LEAVES_MIN} to {@link #VOLUMES_MAX}.
   */
  public static boolean isValidLeafCount(long leafCount) {
    return leafCount >= LEAVES_MIN && leafCount <= VOLUMES_MAX && Long.bitCount(leafCount) == 1;
  }

  /** Returns the root hash of the commitment's Merkle tree. It is published in the notice. */
  public Hash root() {
    return tree.root();
  }

  /** Returns the number of leaves in the commitment's Merkle tree, including padding. */
  public int leafCount() {
    return Math.toIntExact(tree.size());
  }

  /**
   * Returns the data that discloses the volume at the given index: the volume, its salt and its
   * inclusion proof.
   */
  public Opening createOpening(int volumeIndex) {
    return new Opening(
        volumeIndex,
        salts.get(volumeIndex),
        encodedVolumes.get(volumeIndex),
        MerkleProofs.inclusion(tree, volumeIndex, tree.size()));
  }
}
