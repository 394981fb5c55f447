package hotline.line.evidence.bundle;

import hotline.line.evidence.bundle.BundleCheck.InvalidBundleException;
import hotline.record.merkle.Merkle;
import hotline.record.merkle.MerkleProofs;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.Parsed;
import hotline.record.proof.TlogProof;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * The inclusion proofs that a bundle contains for one log (the record or the outcome log). All of
 * them refer to the same checkpoint.
 */
final class BundleProofs {
  private final LongFunction<String> fileNameForIndex;
  private final SortedMap<Long, Proof> proofs;

  /** An inclusion proof, and the bytes of its leaf. */
  @SuppressWarnings("ArrayRecordComponent") // Proofs are never compared for equality.
  private record Proof(TlogProof path, byte[] leaf) {}

  private BundleProofs(LongFunction<String> fileNameForIndex, SortedMap<Long, Proof> proofs) {
    this.fileNameForIndex = fileNameForIndex;
    this.proofs = proofs;
  }

  static BundleProofs read(
      Map<String, byte[]> files, LongFunction<String> fileNameForIndex, List<Long> entryIndices)
      throws InvalidBundleException {
    SortedMap<Long, Proof> proofs = new TreeMap<>();
    byte[] sharedNote = null;
    for (long index : entryIndices) {
      String file = fileNameForIndex.apply(index);
      byte[] bytes = files.get(file);
      if (bytes == null) {
        throw new InvalidBundleException(file, "the file is missing");
      }
      switch (TlogProof.parse(bytes)) {
        case Parsed.Refused<TlogProof> refused ->
            throw new InvalidBundleException(file, refused.sentence());
        case Parsed.Good<TlogProof>(TlogProof proof) -> {
          byte[] checkpointNote = proof.note().bytes();
          if (proof.index() != index || proof.extra().isEmpty()) {
            throw new InvalidBundleException(
                file, "the file is not a proof that includes the bytes of entry " + index);
          }
          if (sharedNote != null && !Arrays.equals(sharedNote, checkpointNote)) {
            throw new InvalidBundleException(
                file, "the checkpoint of this proof differs from that of the other proofs");
          }
          sharedNote = checkpointNote;
          proofs.put(
              index, new Proof(proof, Base64.getDecoder().decode(proof.extra().orElseThrow())));
        }
      }
    }
    if (proofs.isEmpty()) {
      throw new InvalidBundleException("entries/", "the bundle contains no entries");
    }
    return new BundleProofs(fileNameForIndex, proofs);
  }

  /** Returns the signed checkpoint that all proofs share. */
  Note checkpointNote() {
    return proofs.values().iterator().next().path().note();
  }

  String firstProofFileName() {
    return fileNameForIndex.apply(proofs.firstKey());
  }

  int proofCount() {
    return proofs.size();
  }

  /**
   * Returns the bytes of the log entry at the given index. They are not verified until {@link
   * #verifyInclusion} is called.
   */
  byte[] leafBytesAt(long index) {
    Proof proof = proofs.get(index);
    if (proof == null) {
      throw new IllegalArgumentException("no proof of entry " + index);
    }
    return proof.leaf().clone();
  }

  /** Returns the indices of the entries for which there is a proof, in ascending order. */
  Iterable<Long> entryIndices() {
    return proofs.keySet();
  }

  void verifyInclusion(Checkpoint checkpoint) throws InvalidBundleException {
    for (Map.Entry<Long, Proof> each : proofs.entrySet()) {
      if (!MerkleProofs.verifyInclusion(
          Merkle.leaf(each.getValue().leaf()),
          each.getKey(),
          checkpoint.size(),
          each.getValue().path().path(),
          checkpoint.root())) {
        throw new InvalidBundleException(
            fileNameForIndex.apply(each.getKey()),
            "the inclusion proof does not lead to the checkpoint's root");
      }
    }
  }
}
