package hotline.node.record.host;

import hotline.api.alarm.WarningKind;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.record.LocalRecord;
import hotline.node.record.host.RecordMachine.PendingPublication;
import hotline.record.merkle.Hash;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.NoteSigner;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the host's checkpoints. Whenever there are new entries, a single loop syncs the tiles
 * of both logs, signs their checkpoints and publishes them. Checkpoints cover only committed
 * entries.
 */
public final class CheckpointPublisher implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(CheckpointPublisher.class);

  /**
   * How long publication is delayed after a new entry, so that several entries can share one
   * checkpoint.
   */
  private static final Duration PUBLISH_BATCHING_DELAY = Duration.ofMillis(5);

  /**
   * The length of the pause after publishing a checkpoint, per entry that the checkpoint added. The
   * pause limits the disk load, because each checkpoint costs about 20 disk syncs.
   */
  private static final Duration PAUSE_PER_PUBLISHED_ENTRY = Duration.ofMillis(1);

  private static final long PAUSE_ENTRY_COUNT_MAX = 100;

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration IDLE_POLL_INTERVAL = Duration.ofMinutes(1);

  private final LocalRecord record;
  private final RecordMachine machine;
  private final NoteSigner recordSigner;
  private final NoteSigner outcomesSigner;
  private final Warnings warnings;
  private final BiConsumer<Note, Note> onPublished;
  private final Threads threads;
  private final Loop loop;

  private volatile boolean lastPublishFailed;

  /** The earliest time of the next publication. It is accessed only by the publishing loop. */
  private long nextPublishAtNs;

  /**
   * Creates a publisher for the entries that {@code machine} applies to {@code record}.
   *
   * @param onPublished receives each pair of signed checkpoints, that of the record first
   */
  public CheckpointPublisher(
      LocalRecord record,
      RecordMachine machine,
      NoteSigner recordSigner,
      NoteSigner outcomesSigner,
      Warnings warnings,
      Threads threads,
      BiConsumer<Note, Note> onPublished) {
    this.record = record;
    this.machine = machine;
    this.recordSigner = recordSigner;
    this.outcomesSigner = outcomesSigner;
    this.warnings = warnings;
    this.onPublished = onPublished;
    this.threads = threads;
    this.nextPublishAtNs = threads.nanoTime();
    this.loop = threads.newDiskWriterLoop("publisher", PUBLISH_BATCHING_DELAY, this::publishIfDue);
  }

  /** Starts the loop that publishes checkpoints. */
  public void start() {
    loop.start();
  }

  /** Signals that the record has new entries. */
  public void wake() {
    loop.wake();
  }

  /** Returns whether the latest attempt to publish failed. */
  boolean isFailing() {
    return lastPublishFailed;
  }

  private Duration publishIfDue() {
    long remainingMs = (nextPublishAtNs - threads.nanoTime()) / 1_000_000;
    if (remainingMs > 0) {
      return Duration.ofMillis(remainingMs);
    }
    try {
      PendingPublication pending = machine.pendingPublication().orElse(null);
      if (pending != null && pending.edge().size() > record.outcomes().publishedSize()) {
        long entries = pending.edge().size() - record.outcomes().publishedSize();
        publish(pending);
        nextPublishAtNs =
            threads.nanoTime()
                + Math.min(entries, PAUSE_ENTRY_COUNT_MAX) * PAUSE_PER_PUBLISHED_ENTRY.toNanos();
      }
      record.flushReceiveTimes();
      lastPublishFailed = false;
      warnings.clear(WarningKind.RECORD_NOT_WRITTEN);
      return IDLE_POLL_INTERVAL;
    } catch (IOException e) {
      if (!lastPublishFailed) {
        LOG.atError().setCause(e).log("the record cannot be written; trying again");
      }
      lastPublishFailed = true;
      warnings.raise(
          WarningKind.RECORD_NOT_WRITTEN, Sentence.of("warning.record-unwritten", e.getMessage()));
      nextPublishAtNs = threads.nanoTime() + RETRY_DELAY.toNanos();
      return RETRY_DELAY;
    }
  }

  private void publish(PendingPublication pending) throws IOException {
    LocalRecord.LogFrontiers frontiers = pending.edge();
    long _ = record.entries().sync();
    long _ = record.outcomes().sync();
    Note entriesNote = signCheckpoint(recordSigner, frontiers.size(), frontiers.entries().root());
    Note outcomesNote =
        signCheckpoint(outcomesSigner, frontiers.size(), frontiers.outcomes().root());
    if (frontiers.size() > record.entries().publishedSize()) {
      record.entries().publish(entriesNote.bytes());
    }
    record.outcomes().publish(outcomesNote.bytes());
    machine.onPublished(pending);
    onPublished.accept(entriesNote, outcomesNote);
  }

  private static Note signCheckpoint(NoteSigner signer, long size, Hash root) {
    return signer.sign(new Checkpoint(signer.verifierKey().name(), size, root));
  }

  @Override
  public void close() {
    loop.close();
  }
}
