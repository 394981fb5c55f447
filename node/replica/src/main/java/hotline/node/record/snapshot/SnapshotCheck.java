package hotline.node.record.snapshot;

import hotline.api.alarm.WarningKind;
import hotline.line.Outcome;
import hotline.line.snapshot.StateCodec;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.cache.CrashMarker;
import hotline.node.cache.Snapshots;
import hotline.node.record.ComputedState;
import hotline.node.record.LocalRecord;
import hotline.node.record.RecordReplayer;
import hotline.node.record.StateTrust;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the snapshot from which a node has started, by recomputing the state from the first
 * entry in the background. It also checks every signature, every outcome, the index of statement
 * IDs and each intermediate snapshot.
 */
public final class SnapshotCheck implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotCheck.class);
  private static final int ENTRIES_PER_BATCH = 512;
  private static final Duration RETRY_DELAY = Duration.ofMinutes(1);
  private static final Duration IDLE_POLL_INTERVAL = Duration.ofDays(1);

  private final LocalRecord record;
  private final StateTrust stateTrust;
  private final Warnings warnings;
  private final Loop loop;
  private final CrashMarker crashMarker;
  private ComputedState recomputedState;

  public SnapshotCheck(LocalRecord record, Warnings warnings, Threads threads) {
    this.record = record;
    this.stateTrust = record.trust();
    this.warnings = warnings;
    this.crashMarker = record.replayer().snapshots.verificationCrashMarker();
    recomputedState = new ComputedState(record.line());
    loop =
        threads.newDiskWriterLoop(
            "check the snapshot", Duration.ZERO, this::checkBatchAndUpdateWarning);
  }

  public void start() {
    if (stateTrust.unverifiedSnapshot().isPresent()) {
      crashMarker.set();
      loop.start();
    }
  }

  private Duration checkBatchAndUpdateWarning() {
    try {
      boolean more = checkNextBatch();
      warnings.clear(WarningKind.RECORD_DAMAGED);
      return more ? Duration.ZERO : IDLE_POLL_INTERVAL;
    } catch (IOException e) {
      if (!stateTrust.isUnusable()) {
        warnings.raise(
            WarningKind.RECORD_DAMAGED, Sentence.of("warning.record-unreadable", e.getMessage()));
      }
      return RETRY_DELAY;
    }
  }

  /**
   * Checks the next batch of entries. Returns false once the check has ended, successfully or not.
   */
  public synchronized boolean checkNextBatch() throws IOException {
    StateTrust.LoadedSnapshot loaded = stateTrust.unverifiedSnapshot().orElse(null);
    if (loaded == null || stateTrust.isUnusable()) {
      recomputedState = new ComputedState(record.line());
      return false;
    }
    RecordReplayer replayer = record.replayer();
    try {
      for (int i = 0; i < ENTRIES_PER_BATCH && recomputedState.size() < loaded.size(); i++) {
        checkNextEntry(replayer);
      }
      if (recomputedState.size() == loaded.size()) {
        requireMatch(
            recomputedState.computeStateDigest().equals(loaded.digest()), "the loaded state");
        crashMarker.clear();
        stateTrust.markVerified();
        LOG.atInfo().addKeyValue("entries", loaded.size()).log("the snapshot matches the record");
      }
    } catch (RuntimeException | OutOfMemoryError e) {
      // Release the recomputed state, because the heap has room for only one state while the record
      // is read again. Under the launcher, running out of memory ends the JVM instead, and the
      // crash marker then makes the next start read the whole record.
      recomputedState = new ComputedState(record.line());
      stateTrust.reportMismatch(e.toString());
    }
    return true;
  }

  private void checkNextEntry(RecordReplayer replayer) throws IOException {
    Outcome outcome = replayer.applyNextEntry(recomputedState, true);
    requireMatch(
        replayer.idIndex.candidateIndexes(new StatementId(outcome.id())).contains(outcome.index()),
        "the index of ids");
    if (replayer.snapshots.isExpired(recomputedState.size())) {
      // An expired snapshot is not verified, so delete it to prevent queries about the past from
      // using it.
      replayer.snapshots.delete(recomputedState.size());
    }
    Optional<byte[]> computed =
        replayer.snapshots.isRetained(recomputedState.size())
            ? StateCodec.encode(recomputedState, Snapshots.SNAPSHOT_BYTES_MAX)
            : Optional.empty();
    if (computed.isPresent()) {
      Optional<byte[]> stored =
          replayer.snapshots.read(recomputedState.size()).filter(each -> each.length > 0);
      if (stored.isPresent()) {
        requireMatch(Arrays.equals(stored.get(), computed.get()), "the snapshot");
      } else {
        writeMissingSnapshot(replayer, computed.get());
      }
    }
  }

  private void writeMissingSnapshot(RecordReplayer replayer, byte[] computed) {
    try {
      replayer.snapshots.write(recomputedState.size(), computed);
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("a missing snapshot cannot be written");
    }
  }

  private void requireMatch(boolean condition, String comparedItem) {
    if (!condition) {
      throw new IllegalStateException(
          comparedItem + " is wrong after " + recomputedState.size() + " entries");
    }
  }

  @Override
  public void close() {
    loop.close();
    crashMarker.clear();
    warnings.clear(WarningKind.RECORD_DAMAGED);
  }
}
