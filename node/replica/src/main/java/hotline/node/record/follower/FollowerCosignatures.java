package hotline.node.record.follower;

import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.record.keys.Keyring;
import hotline.record.note.Checkpoint;
import hotline.record.note.Cosignature;
import hotline.record.note.Note;
import hotline.record.note.SignedCheckpoint;
import hotline.record.note.VerifierKey;
import hotline.record.tiles.LogException;
import hotline.record.tiles.LogStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Collects the other parties' cosignatures that a follower finds on the host's checkpoints. A
 * cosignature counts only if the follower has verified the checkpoint itself. An entry is confirmed
 * once both the record and the outcome log have enough cosignatures. This class is thread-safe.
 */
final class FollowerCosignatures {
  private final Keyring keys;

  /**
   * For each log, the latest checkpoint that has enough cosignatures to confirm its entries.
   * Guarded by this object's lock.
   */
  private final Map<Log, Note> confirmedCheckpointByLog = new EnumMap<>(Log.class);

  FollowerCosignatures(Keyring keys) {
    this.keys = keys;
  }

  /**
   * Merges the cosignatures on one of the host's checkpoints, if it matches the local copy.
   *
   * @param key the key with which the host signs this log
   * @param localLog this node's verified copy of the log
   */
  void mergeCosignatures(
      Log log, VerifierKey key, LogStore localLog, SignedCheckpoint hostCheckpoint)
      throws IOException {
    Checkpoint checkpoint = hostCheckpoint.checkpoint();
    Note newest = localLog.published().orElse(null);
    if (newest == null
        || checkpoint.size() == 0
        || checkpoint.size() > Checkpoint.of(newest).size()
        || !localLog.rootAt(checkpoint.size()).equals(checkpoint.root())) {
      return;
    }
    boolean isNewest = hostCheckpoint.note().text().equals(newest.text());
    Note known =
        isNewest
            ? newest
            : new Note(
                hostCheckpoint.note().text(),
                List.of(hostCheckpoint.note().lineOf(key).orElseThrow()));
    Note merged = known;
    for (Cosignature each : validCosignatures(hostCheckpoint)) {
      if (merged.signatures().stream()
          .noneMatch(existing -> existing.name().equals(each.cosigner()))) {
        merged = merged.with(each.line());
      }
    }
    if (isNewest && merged.signatures().size() > known.signatures().size()) {
      try {
        localLog.publish(merged.bytes());
      } catch (LogException _) {
        // A newer checkpoint was published in the meantime, so this one need not be republished.
      }
    }
    if (keys.isUnderCurrentTerms(checkpoint.size())
        && keys.countCosignatures(merged) >= keys.requiredCosignerCount()) {
      markConfirmed(log, merged);
    }
  }

  private List<Cosignature> validCosignatures(SignedCheckpoint hostCheckpoint) {
    List<VerifierKey> cosigners = new ArrayList<>(keys.cosignerKeys().values());
    cosigners.addAll(keys.witnessKeys().values());
    return hostCheckpoint.cosignatures(cosigners).asOptional().orElse(List.of());
  }

  private synchronized void markConfirmed(Log log, Note note) {
    if (confirmedSize(log) <= Checkpoint.of(note).size()) {
      confirmedCheckpointByLog.put(log, note);
    }
  }

  /** Returns the number of entries that are confirmed in both logs. */
  synchronized long confirmedSize() {
    return Math.min(confirmedSize(Log.RECORD), confirmedSize(Log.OUTCOMES));
  }

  private long confirmedSize(Log log) {
    Note note = confirmedCheckpointByLog.get(log);
    return note == null ? 0 : Checkpoint.of(note).size();
  }

  /** Returns the latest checkpoint of a log that has enough cosignatures to confirm its entries. */
  synchronized Optional<Note> latestConfirmedCheckpoint(Log log) {
    return Optional.ofNullable(confirmedCheckpointByLog.get(log));
  }
}
