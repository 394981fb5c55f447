package hotline.node.record;

import hotline.line.disclosure.Document;
import hotline.line.disclosure.Promise;
import hotline.line.evidence.accusation.Violation;
import hotline.node.base.Warnings;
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
 * The host's promises to this node, kept on disk until the record reaches their place. A place that
 * holds another leaf then is proof against the host, which a stranger can check: both are signed by
 * the same log key. Thread-safe.
 */
final class PromiseStore implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(PromiseStore.class);

  /** The oldest make room: the sender hands a statement in again until it is recorded. */
  private static final int KEPT_MAX = 10_000;

  /** Broken ones that are kept as evidence, in one run: each convicts the host by itself. */
  private static final int ACCUSED_MAX = 16;

  private final FramedFile file;
  private final Warnings warnings;
  private final Evidence evidence;

  /** Not yet covered; guarded by this, as is the count. */
  private final List<Kept> kept;

  private int accused;

  private record Kept(Promise promise, Document signed) {}

  private PromiseStore(FramedFile file, List<Kept> kept, Warnings warnings, Evidence evidence) {
    this.file = file;
    this.kept = kept;
    this.warnings = warnings;
    this.evidence = evidence;
  }

  /** Opens the file, or a new one; promises below {@code size} were looked at before. */
  static PromiseStore open(Path path, long size, Warnings warnings, Evidence evidence)
      throws IOException {
    FramedFile.Opened opened = FramedFile.open(path);
    List<Kept> kept = new ArrayList<>();
    for (byte[] frame : opened.contents()) {
      if (Document.parse(frame) instanceof Decoded.Value<Document>(Document signed)
          && Promise.decode(signed.payload()) instanceof Decoded.Value<Promise>(Promise promise)
          && promise.index() >= size) {
        kept.add(new Kept(promise, signed));
      }
    }
    PromiseStore promises = new PromiseStore(opened.file(), kept, warnings, evidence);
    if (opened.contents().size() > kept.size()) {
      promises.rewrite();
    }
    return promises;
  }

  /** Drops from the file the promises that the record has reached. */
  private void rewrite() {
    file.rewrite(this, () -> kept.stream().map(each -> each.signed().bytes()).toList());
  }

  /** Keeps a promise that was checked to be the host's own. */
  void keep(Promise promise, Document signed) {
    try {
      FramedFile.Ticket ticket;
      synchronized (this) {
        kept.add(new Kept(promise, signed));
        if (kept.size() > KEPT_MAX) {
          kept.removeFirst();
        }
        ticket = file.enqueue(signed.bytes());
      }
      file.awaitDurable(ticket);
      if (file.isOvergrown()) {
        rewrite();
      }
    } catch (IOException failed) {
      LOG.atWarn().setCause(failed).log("a promise of the host is kept in memory alone");
    }
  }

  /**
   * Holds the host to its promises below this checkpoint, which this node has verified and whose
   * entries are {@code entries}.
   */
  synchronized void hold(String host, Checkpoint checkpoint, Note note, LogStore entries)
      throws IOException {
    for (Iterator<Kept> each = kept.iterator(); each.hasNext(); ) {
      Kept next = each.next();
      long index = next.promise().index();
      if (index < checkpoint.size()) {
        Hash leaf = entries.leafHash(index);
        if (!leaf.equals(next.promise().leaf()) && accused < ACCUSED_MAX) {
          accused++;
          accuse(host, next, checkpoint, note, entries);
        }
        each.remove();
      }
    }
  }

  private void accuse(String host, Kept broken, Checkpoint checkpoint, Note note, LogStore entries)
      throws IOException {
    long index = broken.promise().index();
    TlogProof proof =
        TlogProof.of(index, entries.inclusion(index, checkpoint.size()), note.byLog());
    byte[] promise = broken.signed().bytes();
    byte[] entry = entries.entry(index);
    String name = "entry-" + index;
    String where =
        evidence.keep(
            Violation.BROKEN_PROMISE,
            host,
            Map.of("promise", promise, "entry", entry, "proof", proof.bytes()),
            Map.of("promise", promise, name, entry, name + ".tlog-proof", proof.bytes()));
    warnings.raise("broken-promise", Sentence.of("warning.broken-promise", host, index, where));
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
