package hotline.node.record.follower;

import hotline.line.evidence.accusation.Violation;
import hotline.node.record.EvidenceStore;
import hotline.record.merkle.Hash;
import hotline.record.merkle.MerkleProofs;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.SignedCheckpoint;
import hotline.record.tiles.LogDamage;
import hotline.record.tiles.LogStore;
import hotline.record.tiles.TileSource;
import hotline.record.tiles.VerifiedLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Detects that the host has signed two histories, that is, two checkpoints of one log that no
 * consistency proof connects. Because both are signed, a third party can verify the fork offline.
 */
final class ForkDetector {
  private final EvidenceStore evidenceStore;

  ForkDetector(EvidenceStore evidenceStore) {
    this.evidenceStore = evidenceStore;
  }

  /**
   * Compares a checkpoint that the host has signed with the local copy, and stores evidence of a
   * fork.
   *
   * @param localLog this node's verified copy of the log
   * @param source the untrusted source of the checkpoint's tiles, used if it is larger than the
   *     copy
   * @return the location of the evidence, or empty if the histories are consistent
   * @throws IOException if the comparison cannot be completed
   */
  Optional<String> detectFork(
      SignedCheckpoint shownCheckpoint, LogStore localLog, TileSource source, String host)
      throws IOException {
    long size = shownCheckpoint.checkpoint().size();
    Note note = localLog.published().orElse(null);
    if (note == null || size == 0 || Checkpoint.of(note).size() == 0) {
      return Optional.empty();
    }
    Checkpoint localCheckpoint = Checkpoint.of(note);
    PrefixProof prefix =
        size <= localCheckpoint.size()
            ? provePrefixOfOwnTree(localCheckpoint, size, localLog)
            : provePrefixOfShownTree(shownCheckpoint.checkpoint(), localCheckpoint, source);
    Checkpoint smallerCheckpoint =
        size <= localCheckpoint.size() ? shownCheckpoint.checkpoint() : localCheckpoint;
    return prefix.root().equals(smallerCheckpoint.root())
        ? Optional.empty()
        : Optional.of(
            storeEvidence(
                prefix, note, shownCheckpoint.note(), localCheckpoint.size() == size, host));
  }

  /**
   * The Merkle root of the first N entries of the larger of two logs, where N is the size of the
   * smaller log, and the consistency proof for that root.
   */
  private record PrefixProof(Hash root, List<Hash> path) {}

  private static PrefixProof provePrefixOfOwnTree(
      Checkpoint localCheckpoint, long size, LogStore localLog) throws IOException {
    Hash root = localLog.rootAt(size);
    List<Hash> path =
        size == localCheckpoint.size()
            ? List.of()
            : localLog.consistency(size, localCheckpoint.size());
    if (!MerkleProofs.verifyConsistency(
        size, root, localCheckpoint.size(), localCheckpoint.root(), path)) {
      // The local copy is corrupt, so the host must not be accused.
      throw new IOException("this node's own copy does not match its checkpoint");
    }
    return new PrefixProof(root, path);
  }

  private static PrefixProof provePrefixOfShownTree(
      Checkpoint shownCheckpoint, Checkpoint localCheckpoint, TileSource source)
      throws IOException {
    try {
      VerifiedLog log = VerifiedLog.open(source, shownCheckpoint);
      Hash root = log.rootAt(localCheckpoint.size());
      List<Hash> path = log.consistency(localCheckpoint.size(), shownCheckpoint.size());
      if (!MerkleProofs.verifyConsistency(
          localCheckpoint.size(), root, shownCheckpoint.size(), shownCheckpoint.root(), path)) {
        throw new IOException("the peer's tiles do not match its checkpoint");
      }
      return new PrefixProof(root, path);
    } catch (LogDamage e) {
      throw new IOException("the peer's tiles do not match its checkpoint", e);
    }
  }

  private String storeEvidence(
      PrefixProof prefix,
      Note localCheckpoint,
      Note shownCheckpoint,
      boolean sameSize,
      String host) {
    Map<String, byte[]> parts =
        new TreeMap<>(
            Map.of(
                "held", localCheckpoint.byLog().bytes(), "shown", shownCheckpoint.byLog().bytes()));
    Map<String, byte[]> files = new TreeMap<>();
    files.put("checkpoint-held", localCheckpoint.bytes());
    files.put("checkpoint-shown", shownCheckpoint.bytes());
    ByteArrayOutputStream path = new ByteArrayOutputStream();
    StringBuilder text = new StringBuilder();
    for (Hash hash : prefix.path()) {
      path.writeBytes(hash.bytes());
      text.append(hash.hex()).append('\n');
    }
    files.put("consistency.txt", text.toString().getBytes(StandardCharsets.US_ASCII));
    if (!sameSize) {
      parts.put("root", prefix.root().bytes());
      parts.put("path", path.toByteArray());
    }
    String explanation =
        "The two checkpoints contradict each other. At the size of the smaller checkpoint, the tree"
            + " of the larger one has the root "
            + prefix.root().hex()
            + ", as consistency.txt proves (RFC 6962). The smaller checkpoint states a different"
            + " root.\n";
    files.put("why.txt", explanation.getBytes(StandardCharsets.UTF_8));
    return evidenceStore.storeAccusation(Violation.TWO_HISTORIES, host, parts, files);
  }
}
