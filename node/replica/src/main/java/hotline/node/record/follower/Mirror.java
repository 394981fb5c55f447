package hotline.node.record.follower;

import hotline.api.alarm.WarningKind;
import hotline.line.VerifiedSignature;
import hotline.line.base.UnsupportedRulesException;
import hotline.line.evidence.accusation.Violation;
import hotline.line.key.Revocation;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerLog;
import hotline.node.peer.PeerTransport;
import hotline.node.record.ApplyResult;
import hotline.node.record.CheckedEntry;
import hotline.node.record.EvidenceStore;
import hotline.node.record.LocalRecord;
import hotline.node.record.keys.Keyring;
import hotline.record.merkle.Hash;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.SignedCheckpoint;
import hotline.record.proof.TlogProof;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Chain;
import hotline.record.statement.RoutineHead;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.record.tiles.LogDamage;
import hotline.record.tiles.LogStore;
import hotline.record.tiles.TileSource;
import hotline.record.tiles.VerifiedLog;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Advances a follower's copy of the record to a checkpoint of the host, verifying every entry. Only
 * one thread at a time can advance the copy.
 *
 * <p>If the host has ordered an inadmissible entry, signed wrong outcomes or signed two histories,
 * the mirror stores the evidence and stops until an operator intervenes.
 */
final class Mirror {
  private static final int ENTRIES_PER_READ = 256;

  /**
   * How long the verification of a checkpoint of the outcome log waits for the corresponding
   * entries of the record to arrive.
   */
  private static final Duration ENTRY_ARRIVAL_TIMEOUT = Duration.ofSeconds(1);

  private final LocalRecord record;
  private final Keyring keys;
  private final PeerTransport transport;
  private final Warnings warnings;
  private final Threads threads;
  private final EvidenceStore evidenceStore;
  private final PromiseStore promises;
  private final ForkDetector forkDetector;
  private final CatchUpProgress catchUpProgress;
  private final Supplier<List<Statement>> waitingStatements;

  /** The monitor that is notified whenever new entries have been applied to the record. */
  private final Object recordGrowthMonitor = new Object();

  private volatile @Nullable String stopMessage;
  private volatile boolean closed;

  /**
   * Thrown when this node refuses to copy the host's record any further, because the host has
   * provably misbehaved or uses rules that this program does not support.
   */
  static final class FollowRefusedException extends IOException {
    private static final long serialVersionUID = 1;

    FollowRefusedException(String message) {
      super(message);
    }
  }

  Mirror(
      LocalRecord record,
      Keyring keys,
      PeerTransport transport,
      Warnings warnings,
      Threads threads,
      EvidenceStore evidenceStore,
      PromiseStore promises,
      CatchUpProgress catchUpProgress,
      Supplier<List<Statement>> waitingStatements) {
    this.waitingStatements = waitingStatements;
    this.catchUpProgress = catchUpProgress;
    this.promises = promises;
    this.forkDetector = new ForkDetector(evidenceStore);
    this.record = record;
    this.keys = keys;
    this.transport = transport;
    this.warnings = warnings;
    this.threads = threads;
    this.evidenceStore = evidenceStore;
  }

  /**
   * Returns the reason why this node has permanently stopped copying the host's record, or empty if
   * it has not stopped.
   */
  Optional<String> stopReason() {
    return Optional.ofNullable(stopMessage);
  }

  /**
   * {@linkplain NewEntries Obtains} and applies the entries that the checkpoint adds. When this
   * method returns, the entries are durable but not yet published.
   *
   * @throws FollowRefusedException if this node refuses to copy the host's record
   * @throws IOException if the host or the disk failed; the call can be retried
   */
  synchronized void advanceTo(Checkpoint checkpoint, Note signedCheckpoint) throws IOException {
    requireNotStopped();
    catchUpProgress.onCheckpoint(checkpoint.size());
    if (record.isEntryPartlyApplied()) {
      record.rollBack();
    }
    if (record.size() > checkpoint.size()) {
      // The entries were already applied for a larger checkpoint that this node did not cosign, so
      // only the root needs to be checked.
      requireMatchingRoot(checkpoint);
      return;
    }
    try {
      if (record.size() < checkpoint.size()) {
        VerifiedLog log =
            NewEntries.open(
                record.entries(),
                checkpoint,
                unrecordedOwnStatements(checkpoint.size() - record.size()),
                new PeerLog(transport, keys.host(), PeerEndpoints.Log.RECORD));
        while (record.size() < checkpoint.size()) {
          applyBatch(log.entries(record.size(), ENTRIES_PER_READ), signedCheckpoint, log);
        }
      }
      requireMatchingRoot(checkpoint);
    } catch (LogDamage e) {
      throw new IOException("the host's files do not match its checkpoint: " + e.getMessage(), e);
    } catch (UncheckedIOException e) {
      throw new IOException("cannot update this node's copy of the record: " + e.getMessage(), e);
    }
    long _ = record.entries().sync();
    long _ = record.outcomes().sync();
    record.flushReceiveTimes();
    promises.checkPromisesAgainstCheckpoint(
        keys.host(), checkpoint, signedCheckpoint, record.entries());
  }

  private List<Statement> unrecordedOwnStatements(long countMax) {
    return waitingStatements.get().stream()
        .filter(each -> record.indexOf(each.id()).isEmpty())
        .limit(countMax)
        .toList();
  }

  /**
   * Fetches from another follower and applies the entries of a checkpoint that the host has signed,
   * so that {@link #advanceTo} need not ask the host for them. No lock is held during a download,
   * so a slow follower cannot delay the host's checkpoints.
   *
   * @return whether this node has all of the entries; false if another thread is supplying them
   */
  boolean prefetch(SignedCheckpoint signed, TileSource source) throws IOException {
    VerifiedLog log = VerifiedLog.open(source, signed.checkpoint());
    for (long from = record.size(); from < log.size(); from = record.size()) {
      List<byte[]> batch = log.entries(from, ENTRIES_PER_READ);
      // An entry must only be judged against the history that its own checkpoint commits to.
      Hash precedingRoot = log.rootAt(from);
      synchronized (this) {
        if (record.size() != from
            || record.isEntryPartlyApplied()
            || !record.entries().rootAt(from).equals(precedingRoot)) {
          return false;
        }
        applyBatch(batch, signed.note(), log);
      }
    }
    return true;
  }

  private void applyBatch(List<byte[]> batch, Note signedCheckpoint, VerifiedLog log)
      throws IOException {
    requireNotStopped();
    if (closed) {
      throw new IOException("this node is shutting down");
    }
    try {
      verifyAndApplyBatch(batch, signedCheckpoint, log);
    } catch (UncheckedIOException e) {
      throw new IOException("cannot update this node's copy of the record: " + e.getMessage(), e);
    } catch (UnsupportedRulesException e) {
      throw stopFollowing(
          WarningKind.RULES_UNKNOWN, Sentence.of("warning.rules-unknown", e.getMessage()));
    }
    synchronized (recordGrowthMonitor) {
      recordGrowthMonitor.notifyAll();
    }
  }

  /** Verifies the signatures in parallel, then applies the entries in order. */
  private void verifyAndApplyBatch(List<byte[]> batch, Note signedCheckpoint, VerifiedLog log)
      throws IOException {
    List<Optional<CheckedEntry>> checkedEntries =
        IntStream.range(0, batch.size())
            .parallel()
            .mapToObj(i -> verifySignature(batch.get(i)))
            .toList();
    for (int i = 0; i < batch.size(); i++) {
      long index = record.size();
      ApplyResult applied = record.apply(batch.get(i), checkedEntries.get(i).orElse(null));
      switch (applied) {
        case ApplyResult.Recorded _ -> {}
        case ApplyResult.Duplicate(long first) ->
            throw stopForForgedEntry(
                index, log, signedCheckpoint, "it is already recorded as entry " + first);
        case ApplyResult.NotAdmitted(String code, String message) ->
            throw stopForForgedEntry(index, log, signedCheckpoint, code + ": " + message);
      }
    }
  }

  private Optional<CheckedEntry> verifySignature(byte[] entry) {
    if (!(Statements.parse(entry) instanceof Statement statement)) {
      return Optional.empty();
    }
    Optional<PublicKey> key = keys.key(statement).filter(statement::signedBy);
    return key.map(
        signer -> new CheckedEntry(statement, new VerifiedSignature(statement.id(), signer)));
  }

  private void requireMatchingRoot(Checkpoint checkpoint) throws IOException {
    if (!record.entries().rootAt(checkpoint.size()).equals(checkpoint.root())) {
      record.rollBack();
      throw new IOException(
          "the fetched entries do not match the checkpoint's root and will be fetched again");
    }
  }

  private FollowRefusedException stopForForgedEntry(
      long index, VerifiedLog log, Note signedCheckpoint, String reason) throws IOException {
    record.trust().requireVerified();
    byte[] entry = log.entry(index);
    byte[] proof = inclusionProof(index, log, signedCheckpoint);
    String name = "entry-" + index;
    Map<String, byte[]> parts = new TreeMap<>(Map.of("entry", entry, "proof", proof));
    OptionalLong contradicted = findContradictedEntryIndex(entry);
    if (!addRevocationProof(parts, entry, log, signedCheckpoint) && contradicted.isPresent()) {
      parts.put("before", log.entry(contradicted.getAsLong()));
      parts.put("before-proof", inclusionProof(contradicted.getAsLong(), log, signedCheckpoint));
    }
    byte[] text = (name + ": " + reason + "\n").getBytes(StandardCharsets.UTF_8);
    String location =
        evidenceStore.storeAccusation(
            Violation.FORGED_ENTRY,
            keys.host(),
            parts,
            Map.of(name, entry, name + ".tlog-proof", proof, "why.txt", text));
    FollowRefusedException refusal =
        stopFollowing(
            WarningKind.FORGED_ENTRY,
            Sentence.of("warning.forged-entry", keys.host(), index, reason, location));
    record.rollBack();
    return refusal;
  }

  /**
   * Adds to an accusation the host-signed proof that the entry's signing key had been revoked.
   * Returns false if there is no such proof.
   */
  private boolean addRevocationProof(
      Map<String, byte[]> parts, byte[] entry, VerifiedLog log, Note signedCheckpoint)
      throws IOException {
    Optional<Revocation> revocation =
        Statements.parse(entry) instanceof Statement statement
            ? record.read(state ->
                state.keys().findRevocation(statement.header().chain().party(), statement.keyId()))
            : Optional.empty();
    Optional<Note> outcomes = record.outcomes().published();
    long size = record.outcomes().publishedSize();
    if (revocation.isEmpty() || outcomes.isEmpty() || revocation.get().index() >= size) {
      return false;
    }
    long index = revocation.get().index();
    List<Hash> path = record.outcomes().inclusion(index, size);
    parts.put("revocation", log.entry(index));
    parts.put("revocation-proof", inclusionProof(index, log, signedCheckpoint));
    parts.put("outcome", record.outcomes().entry(index));
    parts.put("outcome-proof", TlogProof.of(index, path, outcomes.get().byLog()).bytes());
    return true;
  }

  private static byte[] inclusionProof(long index, VerifiedLog log, Note signedCheckpoint)
      throws IOException {
    return TlogProof.of(index, log.inclusion(index, log.size()), signedCheckpoint.byLog()).bytes();
  }

  /**
   * Returns the index of the recorded entry that an invalid entry contradicts. That is an earlier
   * copy of the same statement, or else the latest statement in the same chain.
   */
  private OptionalLong findContradictedEntryIndex(byte[] entry) {
    if (!(Statements.parse(entry) instanceof Statement statement)) {
      return OptionalLong.empty();
    }
    Chain chain = statement.header().chain();
    OptionalLong same = record.indexOf(statement.id());
    boolean signed = keys.key(statement).filter(statement::signedBy).isPresent();
    if (same.isPresent() || !signed) {
      return same;
    }
    return record
        .read(state -> state.heads().routine(chain).map(RoutineHead::id))
        .map(record::indexOf)
        .orElse(OptionalLong.empty());
  }

  /**
   * Checks that the outcomes computed by this node have the checkpoint's root.
   *
   * @throws FollowRefusedException if they do not
   * @throws IOException if the corresponding entries have not arrived yet
   */
  void verifyOutcomes(Checkpoint checkpoint, Note signedCheckpoint) throws IOException {
    requireNotStopped();
    awaitRecordSize(checkpoint.size());
    Hash computedRoot = record.outcomesRoot(checkpoint.size());
    if (!computedRoot.equals(checkpoint.root())) {
      record.trust().requireVerified();
      String text =
          "outcomes of " + checkpoint.size() + " entries: computed " + computedRoot.hex() + "\n";
      String location =
          evidenceStore.storeAccusation(
              Violation.WRONG_OUTCOMES,
              keys.host(),
              Map.of("shown", signedCheckpoint.byLog().bytes()),
              Map.of(
                  "checkpoint",
                  signedCheckpoint.bytes(),
                  "why.txt",
                  text.getBytes(StandardCharsets.UTF_8)));
      throw stopFollowing(
          WarningKind.WRONG_OUTCOMES,
          Sentence.of("warning.outcome-root", keys.host(), checkpoint.size(), location));
    }
    long _ = record.outcomes().sync();
  }

  private void awaitRecordSize(long size) throws IOException {
    long deadlineNs =
        threads.nanoTime() + threads.allowedBlockingTime(ENTRY_ARRIVAL_TIMEOUT).toNanos();
    synchronized (recordGrowthMonitor) {
      while (record.size() < size) {
        long remainingNs = deadlineNs - threads.nanoTime();
        if (remainingNs <= 0) {
          throw new IOException(
              "the entries of this checkpoint have not arrived yet; try again later");
        }
        try {
          TimeUnit.NANOSECONDS.timedWait(recordGrowthMonitor, remainingNs);
        } catch (InterruptedException interrupted) {
          Thread.currentThread().interrupt();
          throw new IOException("interrupted", interrupted);
        }
      }
    }
  }

  /** Makes a running {@link #advanceTo} stop after its current batch of entries. */
  void close() {
    closed = true;
  }

  private void requireNotStopped() throws FollowRefusedException {
    String reason = stopMessage;
    if (reason != null) {
      throw new FollowRefusedException(reason);
    }
  }

  /**
   * Permanently stops copying the host's record if the host has signed a history that differs from
   * this node's copy.
   *
   * @param localLog the local copy of the log to which the checkpoint belongs
   * @param source the untrusted source of the checkpoint's tiles
   */
  void stopIfForked(SignedCheckpoint checkpoint, LogStore localLog, TileSource source)
      throws IOException {
    requireNotStopped();
    String location =
        forkDetector.detectFork(checkpoint, localLog, source, keys.host()).orElse(null);
    if (location != null) {
      throw stopFollowing(
          WarningKind.TWO_HISTORIES,
          Sentence.of(
              "warning.two-histories", keys.host(), checkpoint.checkpoint().size(), location));
    }
  }

  /**
   * Stops copying the host's record because evidence of the host's misconduct was stored before
   * this node last started. Only an operator can make the node resume.
   */
  void stopForStoredEvidence(Path evidenceFolder) {
    FollowRefusedException _ =
        stopFollowing(
            WarningKind.EVIDENCE_STANDS,
            Sentence.of("warning.evidence-stands", keys.host(), evidenceFolder));
  }

  private FollowRefusedException stopFollowing(WarningKind kind, Sentence message) {
    stopMessage = message.toString();
    warnings.raise(kind, message);
    return new FollowRefusedException(message.toString());
  }
}
