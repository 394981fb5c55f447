package hotline.node.record.follower;

import hotline.api.alarm.WarningKind;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.InclusionPromise;
import hotline.line.evidence.accusation.Violation;
import hotline.node.base.Warnings;
import hotline.node.record.EvidenceStore;
import hotline.node.store.FramedFile;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Hash;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.proof.TlogProof;
import hotline.record.tiles.LogStore;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores each of the host's promises to this node until this node's copy of the record has an entry
 * at the promised index. If that entry is a different statement, the host has broken its promise. A
 * third party can verify this, because the promise and the checkpoint are signed with the same log
 * key. This class is thread-safe.
 */
final class PromiseStore implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(PromiseStore.class);

  /**
   * The maximum number of promises that are waiting to be checked. When there are more, the oldest
   * are dropped. This loses no statement, because statements are resent until they are recorded.
   */
  private static final int PENDING_PROMISES_MAX = 10_000;

  /**
   * The maximum number of broken promises that are stored as evidence between two restarts. One is
   * sufficient proof against the host.
   */
  private static final int ACCUSATIONS_PER_PROCESS_MAX = 16;

  private final FramedFile file;
  private final Warnings warnings;
  private final EvidenceStore evidence;

  /**
   * The promises whose entries no verified checkpoint covers yet. This field and the count below
   * are guarded by this object's lock.
   */
  private final List<StoredPromise> pendingPromises;

  private int accusationCount;

  private record StoredPromise(InclusionPromise promise, Document signed) {}

  private PromiseStore(
      FramedFile file,
      List<StoredPromise> pendingPromises,
      Warnings warnings,
      EvidenceStore evidence) {
    this.file = file;
    this.pendingPromises = pendingPromises;
    this.warnings = warnings;
    this.evidence = evidence;
  }

  /**
   * Opens or creates the file of promises. Promises for an index below {@code checkedEntryCount}
   * are dropped, because they have already been checked against the record.
   */
  static PromiseStore open(
      Path path, long checkedEntryCount, Warnings warnings, EvidenceStore evidence)
      throws IOException {
    FramedFile.OpenedFile opened = FramedFile.open(path);
    List<StoredPromise> pendingPromises = new ArrayList<>();
    for (byte[] frame : opened.contents()) {
      if (Document.parse(frame) instanceof Decoded.Value<Document>(Document signedPromise)
          && InclusionPromise.decode(signedPromise.payload())
              instanceof Decoded.Value<InclusionPromise>(InclusionPromise promise)
          && promise.index() >= checkedEntryCount) {
        pendingPromises.add(new StoredPromise(promise, signedPromise));
      }
    }
    PromiseStore promises = new PromiseStore(opened.file(), pendingPromises, warnings, evidence);
    if (opened.contents().size() > pendingPromises.size()) {
      promises.rewritePendingPromises();
    }
    return promises;
  }

  /**
   * Rewrites the file so that it contains only the promises that have not yet been checked against
   * the record.
   */
  private void rewritePendingPromises() {
    file.rewrite(this, () -> pendingPromises.stream().map(each -> each.signed().bytes()).toList());
  }

  /** Stores a promise. The caller has verified that the host signed it. */
  void add(InclusionPromise promise, Document signedPromise) {
    try {
      FramedFile.WriteTicket ticket;
      synchronized (this) {
        pendingPromises.add(new StoredPromise(promise, signedPromise));
        if (pendingPromises.size() > PENDING_PROMISES_MAX) {
          pendingPromises.removeFirst();
        }
        ticket = file.enqueue(signedPromise.bytes());
      }
      file.awaitDurable(ticket);
      if (file.needsRewrite()) {
        rewritePendingPromises();
      }
    } catch (IOException e) {
      LOG.atWarn()
          .setCause(e)
          .log("cannot write a promise of the host to disk; it is held in memory only");
    }
  }

  /**
   * Checks and removes the promises that a verified checkpoint covers, and stores evidence of any
   * that the host has broken.
   */
  synchronized void checkPromisesAgainstCheckpoint(
      String host, Checkpoint checkpoint, Note signedCheckpoint, LogStore entries)
      throws IOException {
    for (Iterator<StoredPromise> each = pendingPromises.iterator(); each.hasNext(); ) {
      StoredPromise next = each.next();
      long index = next.promise().index();
      if (index < checkpoint.size()) {
        Hash leaf = entries.leafHash(index);
        if (!leaf.equals(next.promise().leaf()) && accusationCount < ACCUSATIONS_PER_PROCESS_MAX) {
          accusationCount++;
          storeAccusation(host, next, checkpoint, signedCheckpoint, entries);
        }
        each.remove();
      }
    }
  }

  private void storeAccusation(
      String host,
      StoredPromise brokenPromise,
      Checkpoint checkpoint,
      Note signedCheckpoint,
      LogStore entries)
      throws IOException {
    long index = brokenPromise.promise().index();
    TlogProof proof =
        TlogProof.of(index, entries.inclusion(index, checkpoint.size()), signedCheckpoint.byLog());
    byte[] promise = brokenPromise.signed().bytes();
    byte[] entry = entries.entry(index);
    String name = "entry-" + index;
    String location =
        evidence.storeAccusation(
            Violation.BROKEN_PROMISE,
            host,
            Map.of("promise", promise, "entry", entry, "proof", proof.bytes()),
            Map.of("promise", promise, name, entry, name + ".tlog-proof", proof.bytes()));
    warnings.raise(
        WarningKind.BROKEN_PROMISE, Sentence.of("warning.broken-promise", host, index, location));
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
