package hotline.record.merkle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

@GateTest
class MerkleProofsTest {
  private static final int TESTED_TREE_SIZE_MAX = Suite.isLong() ? 300 : 130;
  private static final List<byte[]> SAMPLE_ENTRIES = TlogVectors.firstEntries(TESTED_TREE_SIZE_MAX);
  private static final MemoryTree SAMPLE_TREE =
      TlogVectors.treeOfFirstEntries(TESTED_TREE_SIZE_MAX);

  static LongStream seeds() {
    return Chance.seeds();
  }

  @Test
  void hashesMatchTestVectors() {
    JsonNode hashing = TlogVectors.VECTORS_JSON.get("hashing");
    assertThat(Merkle.EMPTY_ROOT.hex()).isEqualTo(hashing.get("empty_tree_root_hex").asString());
    assertThat(Merkle.leaf(new byte[0]).hex())
        .isEqualTo(hashing.get("empty_entry_leaf_hash_hex").asString());
    hashing
        .get("leaf_hashes")
        .valueStream()
        .forEach(leaf ->
            assertThat(Merkle.leaf(TlogVectors.entryAt(leaf.get("index").asLong())).hex())
                .isEqualTo(leaf.get("leaf_hash_hex").asString()));
    assertThat(SAMPLE_TREE.node(1, 0).hex())
        .isEqualTo(hashing.get("node_hash_of_leaf0_leaf1_hex").asString());
  }

  @Test
  void rootsAndProofsMatchTestVectors() {
    MemoryTree tree = TlogVectors.treeOfFirstEntries(70_000);
    for (JsonNode root : TlogVectors.vectorsNamed("roots")) {
      assertThat(MerkleProofs.root(tree, root.get("size").asLong()).hex())
          .isEqualTo(root.get("root_hex").asString());
    }
    for (JsonNode vector : TlogVectors.vectorsNamed("inclusion_proofs")) {
      long index = vector.get("index").asLong();
      long size = vector.get("size").asLong();
      List<Hash> proof = TlogVectors.decodeHashes(vector.get("proof_b64"));
      assertThat(MerkleProofs.inclusion(tree, index, size)).isEqualTo(proof);
      assertThat(
              MerkleProofs.verifyInclusion(
                  TlogVectors.decodeHash(vector.get("leaf_hash_b64")),
                  index,
                  size,
                  proof,
                  TlogVectors.decodeHash(vector.get("root_b64"))))
          .isTrue();
    }
    for (JsonNode vector : TlogVectors.vectorsNamed("consistency_proofs")) {
      long oldSize = vector.get("old_size").asLong();
      long newSize = vector.get("new_size").asLong();
      List<Hash> proof = TlogVectors.decodeHashes(vector.get("proof_b64"));
      assertThat(MerkleProofs.consistency(tree, oldSize, newSize)).isEqualTo(proof);
      assertThat(
              MerkleProofs.verifyConsistency(
                  oldSize,
                  TlogVectors.decodeHash(vector.get("old_root_b64")),
                  newSize,
                  TlogVectors.decodeHash(vector.get("new_root_b64")),
                  proof))
          .isTrue();
    }
  }

  @Test
  void rootsOfSmallTreesMatchOracle() {
    Frontier frontier = Frontier.EMPTY;
    for (int size = 0; size <= TESTED_TREE_SIZE_MAX; size++) {
      Hash root = Hash.of(NaiveTree.rootHash(SAMPLE_ENTRIES.subList(0, size)));
      assertThat(MerkleProofs.root(SAMPLE_TREE, size)).isEqualTo(root);
      assertThat(frontier.root()).isEqualTo(root);
      assertThat(frontier).isEqualTo(Frontier.of(SAMPLE_TREE, size));
      assertThat(Frontier.parse(frontier.bytes())).contains(frontier);
      if (size < TESTED_TREE_SIZE_MAX) {
        frontier = frontier.append(Merkle.leaf(SAMPLE_ENTRIES.get(size)));
      }
    }
  }

  @Test
  void inclusionProofsMatchOracleAndFailWhenAltered() {
    for (int size = 1; size <= TESTED_TREE_SIZE_MAX; size++) {
      Hash root = MerkleProofs.root(SAMPLE_TREE, size);
      for (int index = 0; index < size; index++) {
        List<Hash> proof = MerkleProofs.inclusion(SAMPLE_TREE, index, size);
        if (size <= 40 || index % 17 == 0) {
          assertThat(proof)
              .isEqualTo(NaiveTree.inclusionProof(index, SAMPLE_ENTRIES.subList(0, size)));
        }
        Hash leaf = SAMPLE_TREE.node(0, index);
        assertThat(MerkleProofs.verifyInclusion(leaf, index, size, proof, root)).isTrue();
        assertThat(MerkleProofs.verifyInclusion(leaf, index, size, withExtraHash(proof), root))
            .isFalse();
        assertThat(MerkleProofs.verifyInclusion(root, index, size, proof, leaf))
            .isEqualTo(size == 1);
        if (!proof.isEmpty()) {
          assertThat(MerkleProofs.verifyInclusion(leaf, index, size, withoutLastHash(proof), root))
              .isFalse();
        }
      }
    }
  }

  @Test
  void consistencyProofsMatchOracleAndFailWhenAltered() {
    for (int newSize = 0; newSize <= TESTED_TREE_SIZE_MAX; newSize++) {
      Hash newRoot = MerkleProofs.root(SAMPLE_TREE, newSize);
      for (int oldSize = 0; oldSize <= newSize; oldSize++) {
        Hash oldRoot = MerkleProofs.root(SAMPLE_TREE, oldSize);
        List<Hash> proof = MerkleProofs.consistency(SAMPLE_TREE, oldSize, newSize);
        if (oldSize > 0 && (newSize <= 40 || oldSize % 17 == 0)) {
          assertThat(proof)
              .isEqualTo(NaiveTree.consistencyProof(oldSize, SAMPLE_ENTRIES.subList(0, newSize)));
        }
        assertThat(isConsistent(oldSize, oldRoot, newSize, newRoot, proof)).isTrue();
        assertThat(isConsistent(oldSize, oldRoot, newSize, newRoot, withExtraHash(proof)))
            .isFalse();
        assertThat(isConsistent(oldSize, newRoot, newSize, oldRoot, proof))
            .isEqualTo(oldSize == newSize);
        if (!proof.isEmpty()) {
          assertThat(isConsistent(oldSize, oldRoot, newSize, newRoot, withoutLastHash(proof)))
              .isFalse();
        }
      }
    }
  }

  /** Changing an index, a root or one bit of a proof makes verification fail. */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void mutatedProofsFailVerification(long seed) {
    Chance chance = Chance.of(seed);
    int size = (int) chance.between(2, TESTED_TREE_SIZE_MAX);
    int other = (int) chance.between(1, TESTED_TREE_SIZE_MAX);
    int index = (int) chance.between(0, size - 1);
    Hash root = MerkleProofs.root(SAMPLE_TREE, size);
    Hash leaf = SAMPLE_TREE.node(0, index);
    List<Hash> inclusion = MerkleProofs.inclusion(SAMPLE_TREE, index, size);
    List<Hash> consistency = MerkleProofs.consistency(SAMPLE_TREE, Math.min(size, other), size);
    assertThat(
            MerkleProofs.verifyInclusion(
                leaf, index, size, withOneBitFlipped(inclusion, chance), root))
        .isFalse();
    assertThat(MerkleProofs.verifyInclusion(leaf, (index + 1) % size, size, inclusion, root))
        .isFalse();
    if (!consistency.isEmpty()) {
      Hash oldRoot = MerkleProofs.root(SAMPLE_TREE, other);
      assertThat(isConsistent(other, oldRoot, size, root, withOneBitFlipped(consistency, chance)))
          .isFalse();
      assertThat(isConsistent(other, leaf, size, root, consistency)).isFalse();
      assertThat(isConsistent(other, oldRoot, size, leaf, consistency)).isFalse();
    }
  }

  @Test
  void verificationHandlesExtremeSizesWithoutThrowing() {
    Hash hash = Merkle.EMPTY_ROOT;
    long[] numbers = {Long.MIN_VALUE, -1, 0, 1, 2, 3, Long.MAX_VALUE - 1, Long.MAX_VALUE};
    List<List<Hash>> proofs = new ArrayList<>();
    for (int length = 0; length < 66; length++) {
      proofs.add(Collections.nCopies(length, hash));
    }
    for (long first : numbers) {
      for (long second : numbers) {
        for (List<Hash> proof : proofs) {
          assertThat(
                  MerkleProofs.verifyInclusion(hash, first, second, proof, hash)
                      && !(first == 0 && second == 1 && proof.isEmpty()))
              .isFalse();
          boolean trivial = first >= 0 && proof.isEmpty() && (first == second || first == 0);
          assertThat(isConsistent(first, hash, second, hash, proof))
              .isEqualTo(trivial && second >= 0);
        }
      }
    }
    assertThatThrownBy(() -> MerkleProofs.inclusion(SAMPLE_TREE, 5, 5))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> MerkleProofs.consistency(SAMPLE_TREE, 6, 5))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void frontierRejectsNonCanonicalEncodings() {
    byte[] bytes = Frontier.of(SAMPLE_TREE, 77).bytes();
    for (int length = 0; length < bytes.length; length++) {
      assertThat(Frontier.parse(Arrays.copyOf(bytes, length))).isEmpty();
    }
    assertThat(Frontier.parse(Arrays.copyOf(bytes, bytes.length + 1))).isEmpty();
    bytes[0] = (byte) 0x80;
    assertThat(Frontier.parse(bytes)).isEmpty();
  }

  private static boolean isConsistent(
      long oldSize, Hash oldRoot, long newSize, Hash newRoot, List<Hash> proof) {
    return MerkleProofs.verifyConsistency(oldSize, oldRoot, newSize, newRoot, proof);
  }

  private static List<Hash> withExtraHash(List<Hash> proof) {
    List<Hash> extended = new ArrayList<>(proof);
    extended.add(Merkle.EMPTY_ROOT);
    return extended;
  }

  private static List<Hash> withoutLastHash(List<Hash> proof) {
    return proof.subList(0, proof.size() - 1);
  }

  private static List<Hash> withOneBitFlipped(List<Hash> proof, Chance chance) {
    List<Hash> changed = new ArrayList<>(proof);
    int index = (int) chance.between(0, proof.size() - 1);
    byte[] bytes = changed.get(index).bytes();
    bytes[(int) chance.between(0, 31)] ^= (byte) (1 << chance.between(0, 7));
    changed.set(index, Hash.of(bytes));
    return changed;
  }
}
