package hotline.node.record;

import hotline.node.peer.PeerEndpoints.Log;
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
 * The cosignatures of the other parties that the host shows to a follower. They count for
 * checkpoints that the follower has verified itself, and an entry has its receipt when both logs
 * have theirs. Thread-safe.
 */
final class SeenCosignatures {
  private final Keyring keys;

  /** The newest checkpoint of each log with all the cosignatures of a receipt. Guarded by this. */
  private final Map<Log, Note> confirmed = new EnumMap<>(Log.class);

  SeenCosignatures(Keyring keys) {
    this.keys = keys;
  }

  /**
   * Takes in the host's checkpoint of a log.
   *
   * @param key that the host signs it with
   * @param copy this node's own, verified
   */
  void take(Log log, VerifierKey key, LogStore copy, SignedCheckpoint shown) throws IOException {
    Checkpoint checkpoint = shown.checkpoint();
    Note newest = copy.published().orElse(null);
    if (newest == null
        || checkpoint.size() == 0
        || checkpoint.size() > Checkpoint.of(newest).size()
        || !copy.rootAt(checkpoint.size()).equals(checkpoint.root())) {
      return;
    }
    boolean isNewest = shown.note().text().equals(newest.text());
    Note known =
        isNewest
            ? newest
            : new Note(shown.note().text(), List.of(shown.note().lineOf(key).orElseThrow()));
    Note merged = known;
    for (Cosignature each : held(shown)) {
      if (merged.signatures().stream().noneMatch(has -> has.name().equals(each.cosigner()))) {
        merged = merged.with(each.line());
      }
    }
    if (isNewest && merged.signatures().size() > known.signatures().size()) {
      try {
        copy.publish(merged.bytes());
      } catch (LogException _) {
        // A newer one was published meanwhile.
      }
    }
    if (keys.judges(checkpoint.size()) && keys.counted(merged) >= keys.cosignersNeeded()) {
      keep(log, merged);
    }
  }

  private List<Cosignature> held(SignedCheckpoint shown) {
    List<VerifierKey> cosigners = new ArrayList<>(keys.cosigners().values());
    cosigners.addAll(keys.witnesses().values());
    return shown.cosignatures(cosigners).asOptional().orElse(List.of());
  }

  private synchronized void keep(Log log, Note note) {
    if (size(log) <= Checkpoint.of(note).size()) {
      confirmed.put(log, note);
    }
  }

  /** How many entries have their receipt, in both logs. */
  synchronized long size() {
    return Math.min(size(Log.RECORD), size(Log.OUTCOMES));
  }

  private long size(Log log) {
    Note note = confirmed.get(log);
    return note == null ? 0 : Checkpoint.of(note).size();
  }

  /** The newest checkpoint of a log with all the cosignatures of a receipt. */
  synchronized Optional<Note> note(Log log) {
    return Optional.ofNullable(confirmed.get(log));
  }
}
