package hotline.node.record;

import hotline.line.Entry;
import hotline.line.LineState;
import hotline.line.Outcome;
import hotline.line.VerifiedSignature;
import hotline.line.base.UnsupportedRulesException;
import hotline.line.snapshot.StateCodec;
import hotline.node.cache.CacheFolder;
import hotline.node.cache.CrashMarker;
import hotline.node.cache.IdIndex;
import hotline.node.cache.Snapshots;
import hotline.record.statement.Basis;
import hotline.record.statement.Chain;
import hotline.record.statement.Parsed;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.record.tiles.LogStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes the line state by replaying the record and the outcome log, with the help of the cached
 * snapshots and the cached index of statement IDs. A new instance is created whenever the logs are
 * reopened.
 */
public final class RecordReplayer {
  private static final Logger LOG = LoggerFactory.getLogger(RecordReplayer.class);

  public final IdIndex idIndex;
  public final Snapshots snapshots;
  private final Path dataFolder;
  private final StateTrust trust;
  private final int snapshotIntervalEntries;
  private final LogStore entries;
  private final LogStore outcomes;

  RecordReplayer(
      Path dataFolder, CacheFolder cache, LogStore entries, LogStore outcomes, StateTrust trust) {
    this.dataFolder = dataFolder;
    this.trust = trust;
    this.snapshotIntervalEntries = cache.snapshotIntervalEntries();
    this.entries = entries;
    this.outcomes = outcomes;
    idIndex = new IdIndex(cache, entries, damage -> trust.markUnusable(damage.toString()));
    snapshots = new Snapshots(cache, entries, outcomes);
  }

  /** Returns the number of entries that have an outcome. */
  public long replayableEntryCount() {
    return Math.min(entries.size(), outcomes.size());
  }

  /**
   * Returns the latest snapshot of more than {@code minSizeExclusive} and at most {@code maxSize}
   * entries.
   */
  public Optional<ComputedState> latestSnapshotBetween(long minSizeExclusive, long maxSize)
      throws IOException {
    for (long entryCount = maxSize - maxSize % snapshotIntervalEntries;
        entryCount > minSizeExclusive;
        entryCount -= snapshotIntervalEntries) {
      Optional<byte[]> found = snapshots.read(entryCount);
      if (found.isPresent()) {
        // If this snapshot is too large, the heap is also too small to verify an older one.
        return found
            .filter(bytes -> bytes.length > 0 && bytes.length <= Snapshots.SNAPSHOT_BYTES_MAX)
            .flatMap(RecordReplayer::decodeSnapshot);
      }
    }
    return Optional.empty();
  }

  private static Optional<ComputedState> decodeSnapshot(byte[] bytes) {
    try {
      return Optional.of(StateCodec.decode(bytes, ComputedState.class));
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("a snapshot cannot be decoded, and is not used");
      return Optional.empty();
    }
  }

  /**
   * Loads the latest snapshot of at most {@code entryCount} entries at startup, if there is one.
   * The digest that is later verified is computed from the decoded state, not from the snapshot
   * file.
   */
  Optional<ComputedState> loadStartupSnapshot(long entryCount) throws IOException {
    CrashMarker check = snapshots.verificationCrashMarker();
    if (check.isSet()) {
      LOG.warn(
          "the node exited while it was checking a snapshot, so this start reads the whole record;"
              + " if it ran out of memory, increase the heap");
      check.clear();
      return Optional.empty();
    }
    Optional<ComputedState> state = latestSnapshotBetween(0, entryCount);
    state.ifPresent(each ->
        trust.onSnapshotLoaded(
            new StateTrust.LoadedSnapshot(each.size(), each.computeStateDigest())));
    if (state.isEmpty() && entryCount >= snapshotIntervalEntries) {
      LOG.atInfo()
          .addKeyValue("entries", entryCount)
          .addKeyValue("cacheVersion", RecordCache.currentCacheVersion())
          .log("cache/ has no snapshot that this program can use, so the whole record is replayed");
    }
    return state;
  }

  /**
   * Returns the snapshot from which a rollback to {@code entryCount} entries starts. While the
   * snapshot loaded at startup is still unverified, older snapshots are not used. They may have
   * been written by another version of the program, and a peer's confirmation of the loaded
   * snapshot does not cover them.
   */
  Optional<ComputedState> snapshotForRollback(long entryCount) throws IOException {
    return latestSnapshotBetween(
        trust.unverifiedSnapshot().map(loaded -> loaded.size() - 1).orElse(0L), entryCount);
  }

  /**
   * Applies stored entries to the node's live state until it has the given size, and updates the
   * snapshots and the ID index along the way.
   */
  void replayTo(ComputedState state, long entryCount, boolean checkSignatures) throws IOException {
    idIndex.load(state.size());
    while (state.size() < entryCount) {
      Outcome outcome;
      try {
        outcome = applyNextEntry(state, checkSignatures);
      } catch (UnsupportedRulesException needsUpgrade) {
        throw needsUpgrade;
      } catch (RuntimeException e) {
        // A snapshot written by another version of the program may violate an invariant of this
        // version. It must be discarded, or every start would fail here before the snapshot could
        // be verified.
        trust.reportMismatch(e.toString());
        throw e;
      }
      idIndex.add(new StatementId(outcome.id()), outcome.index());
      saveCacheIfDue(state);
    }
  }

  /**
   * Applies the next stored entry and compares its outcome with the stored one. A failed read
   * leaves the state unchanged.
   *
   * @param repeatAdmissionChecks whether to repeat the checks that were made when the entry was
   *     first received
   */
  public Outcome applyNextEntry(ComputedState state, boolean repeatAdmissionChecks)
      throws IOException {
    long index = state.size();
    byte[] bytes = entries.entry(index);
    byte[] stored = index < outcomes.size() ? outcomes.entry(index) : null;
    Parsed parsed = Statements.parse(bytes);
    Optional<VerifiedSignature> verified =
        repeatAdmissionChecks ? Optional.empty() : assumeSignatureVerified(state.state(), parsed);
    Entry entry =
        !repeatAdmissionChecks && stored != null && isAccepted(stored)
            ? new Entry(index, bytes, true, true, false, verified)
            : buildEntry(parsed, index, bytes, verified);
    Outcome outcome = state.apply(entry, parsed);
    if (stored == null) {
      // Entries are published before outcomes, so a crash in between leaves outcomes to be
      // recomputed.
      long _ = outcomes.append(outcome.bytes());
    } else if (!Arrays.equals(stored, outcome.bytes())) {
      trust.reportMismatch("entry " + index + " has a different outcome");
      throw new IOException(
          ("The outcome of entry %d in %s differs from the one that these rules compute. Use the"
                  + " program version that wrote it, or restore record and outcomes from one backup.")
              .formatted(index, dataFolder.resolve("outcomes")));
    }
    return outcome;
  }

  private static boolean isAccepted(byte[] outcome) {
    return Outcome.decodeLeaf(outcome)
        .toOptional()
        .filter(leaf -> leaf.code().equals(Outcome.OK))
        .isPresent();
  }

  private static Optional<VerifiedSignature> assumeSignatureVerified(
      LineState state, Parsed parsed) {
    if (!(parsed instanceof Statement statement)) {
      return Optional.empty();
    }
    Chain chain = statement.header().chain();
    return state
        .findValidKey(chain.party(), chain.node(), statement.keyId())
        .map(key -> new VerifiedSignature(statement.id(), key));
  }

  /**
   * Builds the {@link Entry} to which the rules are applied. It includes whether the statement's
   * basis and references match earlier entries, and whether the statement is a duplicate.
   */
  Entry buildEntry(Parsed parsed, long index, byte[] bytes, Optional<VerifiedSignature> verified)
      throws IOException {
    if (!(parsed instanceof Statement statement)) {
      return new Entry(index, bytes, true, true, false, verified);
    }
    Basis basis = statement.header().basis();
    boolean basisValid =
        basis == null
            || (basis.size() <= index && entries.rootAt(basis.size()).equals(basis.root()));
    boolean referencesValid = true;
    for (StatementId id : Entry.referencedStatementIds(statement)) {
      referencesValid = referencesValid && idIndex.find(id, index).isPresent();
    }
    return new Entry(
        index,
        bytes,
        basisValid,
        referencesValid,
        idIndex.find(statement.id(), index).isPresent(),
        verified);
  }

  /**
   * Writes the ID index and a snapshot if the number of entries is a multiple of the snapshot
   * interval. A failure is only logged, because it merely slows down the next start.
   */
  void saveCacheIfDue(ComputedState state) {
    if (state.size() % snapshotIntervalEntries != 0) {
      return;
    }
    try {
      // Delete any existing snapshot of this size first. It may have been written by another
      // version of the program and would never be verified, so it must not remain if the new
      // snapshot is skipped or cannot be written.
      snapshots.delete(state.size());
      snapshots.deleteExpired(state.size());
      idIndex.save();
      if (snapshots.isRetained(state.size())) {
        writeSnapshot(state);
      }
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      LOG.atError().setCause(e).log("cache/ cannot be written; the next start will take longer");
    }
  }

  private void writeSnapshot(ComputedState state) throws IOException {
    CrashMarker marker = snapshots.crashMarkerForWriting(state.size());
    if (marker.isSet()) {
      LOG.warn(
          "the node previously exited while it was writing the snapshot of {} entries, so it is"
              + " skipped; if it ran out of memory, increase the heap",
          state.size());
      return;
    }
    marker.set();
    try {
      Optional<byte[]> bytes = StateCodec.encode(state, Snapshots.SNAPSHOT_BYTES_MAX);
      snapshots.write(state.size(), bytes.orElse(new byte[0]));
      if (bytes.isEmpty()) {
        LOG.warn(
            "the state is too large for a snapshot, so starts will be slow; increase the heap");
      }
    } finally {
      marker.clear();
    }
  }
}
