package hotline.node.record.host;

import hotline.node.facts.Confirmations;
import hotline.node.peer.PeerEndpoints;
import hotline.node.record.LocalRecord;
import hotline.node.record.keys.Keyring;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.NoteSignature;
import hotline.record.tiles.LogException;
import hotline.record.tiles.LogStore;
import java.io.IOException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Holds the cosignatures that the host has collected, and computes how many entries they confirm.
 * This class is thread-safe.
 */
final class HostCosignatures {
  /**
   * The prefix of the query with which another machine of the host requests the latest confirmed
   * checkpoint.
   */
  static final String CONFIRMED_CHECKPOINT_QUERY_PREFIX = "confirmed/";

  private final LocalRecord record;
  private final Keyring keys;
  private final Confirmations confirmations;
  private final InstantSource clock;

  /**
   * For each log, the size of the largest checkpoint that each party has cosigned. Guarded by this
   * object's lock.
   */
  private final Map<PeerEndpoints.Log, Map<String, Long>> cosignedSizeByLogAndParty =
      new HashMap<>();

  /** The largest size of the record that each witness has cosigned. Guarded by this. */
  private final Map<String, Long> cosignedSizeByWitness = new HashMap<>();

  /**
   * For each log, the latest checkpoint that has enough cosignatures to confirm its entries.
   * Guarded by this object's lock.
   */
  private final Map<PeerEndpoints.Log, Note> confirmedCheckpointByLog = new HashMap<>();

  HostCosignatures(
      LocalRecord record, Keyring keys, Confirmations confirmations, InstantSource clock) {
    this.record = record;
    this.keys = keys;
    this.confirmations = confirmations;
    this.clock = clock;
  }

  /** Adds a party's verified cosignature, {@code cosignature}, on the given checkpoint. */
  synchronized void addCosignature(
      String party, PeerEndpoints.Log log, Note note, NoteSignature cosignature) {
    long size = Checkpoint.of(note).size();
    if (keys.isValidCosigner(party)) {
      cosignedSizeByLogAndParty
          .computeIfAbsent(log, _ -> new HashMap<>())
          .merge(party, size, Math::max);
    } else if (!keys.isParty(party) && log == PeerEndpoints.Log.RECORD) {
      cosignedSizeByWitness.merge(party, size, Math::max);
    }
    LogStore store = log == PeerEndpoints.Log.RECORD ? record.entries() : record.outcomes();
    attachCosignature(store, note, cosignature)
        .ifPresent(cosignedNote -> {
          if (keys.isUnderCurrentTerms(size)
              && keys.countCosignatures(cosignedNote) >= keys.requiredCosignerCount()) {
            confirmedCheckpointByLog.put(log, cosignedNote);
          }
        });
    confirmations.confirmUpTo(
        Math.min(
            sufficientlyCosignedSize(PeerEndpoints.Log.RECORD),
            sufficientlyCosignedSize(PeerEndpoints.Log.OUTCOMES)),
        clock.instant());
  }

  /**
   * Returns the checkpoint with the cosignature added, or empty if writing it fails. The checkpoint
   * is republished if it is still the log's latest.
   */
  private static Optional<Note> attachCosignature(
      LogStore store, Note note, NoteSignature cosignature) {
    Note latest = store.published().orElse(note);
    if (!latest.text().equals(note.text())) {
      return Optional.of(note.with(cosignature));
    }
    if (latest.signatures().stream()
        .anyMatch(existing -> existing.name().equals(cosignature.name()))) {
      return Optional.of(latest);
    }
    try {
      store.publish(latest.with(cosignature).bytes());
    } catch (LogException _) {
      // A newer checkpoint was published in the meantime, so this one need not be republished.
    } catch (IOException e) {
      return Optional.empty();
    }
    return Optional.of(latest.with(cosignature));
  }

  /**
   * Returns the number of entries of a log that enough parties have cosigned. Returns 0 if those
   * entries do not include the one that put the current terms in force.
   */
  private long sufficientlyCosignedSize(PeerEndpoints.Log log) {
    List<Long> sizes =
        cosignedSizeByLogAndParty.getOrDefault(log, Map.of()).entrySet().stream()
            .filter(each -> keys.isParty(each.getKey()))
            .map(Map.Entry::getValue)
            .sorted()
            .toList()
            .reversed();
    int needed = keys.requiredCosignerCount();
    long agreed = sizes.size() < needed ? 0 : sizes.get(needed - 1);
    return keys.isUnderCurrentTerms(agreed) ? agreed : 0;
  }

  /** Returns the largest size of the record that a witness has cosigned since this node started. */
  synchronized Optional<Long> sizeCosignedByWitness(String witness) {
    return Optional.ofNullable(cosignedSizeByWitness.get(witness));
  }

  /** Returns the latest checkpoint of a log that has enough cosignatures to confirm its entries. */
  synchronized Optional<Note> latestConfirmedCheckpoint(PeerEndpoints.Log log) {
    return Optional.ofNullable(confirmedCheckpointByLog.get(log));
  }

  /** Answers another machine's query for a confirmed checkpoint. */
  Optional<byte[]> answerQuery(String query) {
    for (PeerEndpoints.Log log : PeerEndpoints.Log.values()) {
      if (query.equals(confirmedCheckpointQuery(log))) {
        return latestConfirmedCheckpoint(log).map(Note::bytes);
      }
    }
    return Optional.empty();
  }

  /** Returns the query with which another machine requests the confirmed checkpoint of a log. */
  static String confirmedCheckpointQuery(PeerEndpoints.Log log) {
    return CONFIRMED_CHECKPOINT_QUERY_PREFIX + log.name().toLowerCase(Locale.ROOT);
  }
}
