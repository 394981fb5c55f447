package hotline.node.outbox;

import hotline.node.outbox.OutboxQueue.WaitingStatement;
import hotline.node.store.FramedFile;
import hotline.node.store.StatementFrames;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A durable queue of the signed statements that are not yet in the record, in signing order. This
 * class is thread-safe.
 */
public final class Outbox implements Closeable {
  private static final byte FRAME_TYPE_ADDED = 1;
  private static final byte FRAME_TYPE_REMOVED = 2;
  private static final byte FRAME_TYPE_REPLACED = 3;

  /**
   * The maximum number of statements in the outbox. A party that cannot reach the host for long
   * enough to fill it must contact the other parties by other means.
   */
  private static final int WAITING_STATEMENTS_MAX = 10_000;

  private final FramedFile file;

  /** The statements that are waiting to be recorded. Guarded by this object's lock. */
  private final OutboxQueue waitingQueue;

  private final WaitingWatches watches;

  private Outbox(FramedFile file, OutboxQueue waitingQueue, WaitingWatches watches) {
    this.watches = watches;
    this.file = file;
    this.waitingQueue = waitingQueue;
  }

  /**
   * Opens or creates the outbox file. Statements that have already been recorded or refused are
   * removed from it.
   */
  public static Outbox open(Path path) throws IOException {
    return open(path, new WaitingWatches());
  }

  /** Works like {@link #open(Path)}, and keeps {@code watches} up to date. */
  public static Outbox open(Path path, WaitingWatches watches) throws IOException {
    FramedFile.OpenedFile opened = FramedFile.open(path);
    OutboxQueue waitingQueue = new OutboxQueue();
    for (byte[] frame : opened.contents()) {
      if (!replayFrame(waitingQueue, frame)) {
        opened.file().close();
        throw new IOException(
            path + " contains data that this version cannot read; use the version that wrote it");
      }
    }
    Outbox outbox = new Outbox(opened.file(), waitingQueue, watches);
    outbox.publishWatches();
    if (opened.contents().size() > waitingQueue.size()) {
      outbox.compactFile();
    }
    return outbox;
  }

  /** Returns a placeholder for an unusable outbox, which rejects all statements. */
  public static Outbox unavailable(Path path, WaitingWatches watches) throws IOException {
    return new Outbox(FramedFile.unavailable(path), new OutboxQueue(), watches);
  }

  /** Returns the waiting changes of the watch. A placeholder has those of the last open outbox. */
  public WaitingWatches watches() {
    return watches;
  }

  private synchronized void publishWatches() {
    watches.replaceWith(waitingQueue.stream().map(WaitingStatement::statement));
  }

  /**
   * Compacts the outbox file if most of it consists of statements that have already been recorded
   * or refused.
   */
  void compactIfNeeded() {
    if (file.needsRewrite()) {
      compactFile();
    }
  }

  private void compactFile() {
    file.rewrite(
        this,
        () -> {
          removeStatementsWithLostWrites();
          return waitingQueue.stream()
              .map(each -> StatementFrames.encode(FRAME_TYPE_ADDED, each.statement().bytes()))
              .toList();
        });
  }

  /**
   * Applies one frame (record) of the outbox file to the queue. Returns false if this release does
   * not know the frame's format.
   */
  private static boolean replayFrame(OutboxQueue waitingQueue, byte[] frame) {
    if (frame.length == 0) {
      return false;
    }
    ByteBuffer rest = ByteBuffer.wrap(frame, 1, frame.length - 1);
    return switch (frame[0]) {
      case FRAME_TYPE_ADDED -> {
        Optional<Statement> signed = StatementFrames.parseStatement(rest);
        signed.ifPresent(
            statement -> waitingQueue.add(new WaitingStatement(statement, null, null)));
        yield signed.isPresent();
      }
      case FRAME_TYPE_REMOVED -> {
        boolean wellFormed = rest.remaining() == StatementId.BYTES;
        if (wellFormed) {
          StatementId id = StatementId.of(StatementFrames.readBytes(rest, StatementId.BYTES));
          boolean _ = waitingQueue.remove(id);
        }
        yield wellFormed;
      }
      case FRAME_TYPE_REPLACED -> {
        if (rest.remaining() < StatementId.BYTES) {
          yield false;
        }
        StatementId id = StatementId.of(StatementFrames.readBytes(rest, StatementId.BYTES));
        Optional<Statement> replacement = StatementFrames.parseStatement(rest);
        replacement.ifPresent(
            statement -> waitingQueue.replace(id, new WaitingStatement(statement, null, null)));
        yield replacement.isPresent();
      }
      default -> false;
    };
  }

  /**
   * Appends a statement to the outbox and queues it for writing. The statement is durable once
   * {@link #awaitDurable} returns for the returned ticket.
   *
   * @param previousWriteTicket the write ticket of the previous statement of the chain, or null for
   *     the first
   * @return the write ticket, or empty if the statement was not added because the previous
   *     statement could not be written
   */
  synchronized Optional<FramedFile.WriteTicket> put(
      Statement statement, FramedFile.@Nullable WriteTicket previousWriteTicket)
      throws IOException {
    if (waitingQueue.size() >= WAITING_STATEMENTS_MAX) {
      throw new IOException(
          WAITING_STATEMENTS_MAX
              + " statements are waiting in the outbox. Restore the connection to the host first.");
    }
    Optional<FramedFile.WriteTicket> ticket =
        file.enqueue(
            StatementFrames.encode(FRAME_TYPE_ADDED, statement.bytes()), previousWriteTicket);
    ticket.ifPresent(queued -> waitingQueue.add(new WaitingStatement(statement, queued, null)));
    if (ticket.isPresent() && WaitingWatches.isWatchStatement(statement)) {
      publishWatches();
    }
    return ticket;
  }

  /**
   * Replaces a waiting statement with {@code replacement}, so that the original is no longer sent.
   * The change is durable once {@link #awaitDurable} returns for the ticket.
   *
   * @return the ticket, or empty if {@code id} is not waiting
   */
  synchronized Optional<FramedFile.WriteTicket> replace(StatementId id, Statement replacement)
      throws IOException {
    WaitingStatement original = waitingQueue.get(id).orElse(null);
    if (original == null) {
      return Optional.empty();
    }
    Optional<FramedFile.WriteTicket> ticket =
        file.enqueue(
            StatementFrames.encode(FRAME_TYPE_REPLACED, id.bytes(), replacement.bytes()),
            original.ticket());
    ticket.ifPresent(
        queued -> waitingQueue.replace(id, new WaitingStatement(replacement, queued, original)));
    publishWatches();
    return ticket;
  }

  /**
   * Waits until the write that the ticket identifies is on disk.
   *
   * @throws IOException if the write failed, in which case its statement is removed from the outbox
   */
  void awaitDurable(FramedFile.WriteTicket ticket) throws IOException {
    try {
      file.awaitDurable(ticket);
    } catch (IOException e) {
      removeStatementsWithLostWrites();
      throw e;
    }
  }

  private synchronized void removeStatementsWithLostWrites() {
    for (WaitingStatement lost : waitingQueue.stream().filter(this::isWriteLost).toList()) {
      WaitingStatement original = lost.original();
      if (original == null || isWriteLost(original)) {
        boolean _ = waitingQueue.remove(lost.statement().id());
      } else {
        waitingQueue.replace(lost.statement().id(), original);
      }
      publishWatches();
    }
  }

  /** Returns whether the write that the ticket identifies was lost because the disk failed. */
  boolean isWriteLost(FramedFile.WriteTicket ticket) {
    return file.isLost(ticket);
  }

  private boolean isWriteLost(WaitingStatement each) {
    return each.ticket() != null && file.isLost(each.ticket());
  }

  /**
   * Removes a statement that has been recorded or never will be, and returns whether it was in the
   * outbox. The removal is not synced to disk. After a crash the statement may be sent again, and
   * the host then recognises it as a duplicate.
   */
  public synchronized boolean removeFinishedStatement(StatementId id) throws IOException {
    boolean changesWatch = findWaiting(id).filter(WaitingWatches::isWatchStatement).isPresent();
    if (!waitingQueue.remove(id)) {
      return false;
    }
    if (changesWatch) {
      publishWatches();
    }
    FramedFile.WriteTicket _ = file.enqueue(StatementFrames.encode(FRAME_TYPE_REMOVED, id.bytes()));
    return true;
  }

  /** Returns the statements that are waiting to be recorded, oldest first. */
  public synchronized List<Statement> waitingStatements() {
    return waitingQueue.stream().map(WaitingStatement::statement).toList();
  }

  /** Returns the waiting statement with the given ID, if any. */
  public synchronized Optional<Statement> findWaiting(StatementId id) {
    return waitingQueue.get(id).map(WaitingStatement::statement);
  }

  /**
   * Returns up to {@code maxCount} of the oldest statements that pass the filter, once they are
   * durable. The filter is applied in the order of the outbox.
   */
  List<Statement> awaitOldestDurableStatements(Predicate<Statement> filter, int maxCount)
      throws IOException {
    List<WaitingStatement> next;
    synchronized (this) {
      next =
          waitingQueue.stream()
              .filter(each -> filter.test(each.statement()))
              .limit(maxCount)
              .toList();
    }
    for (WaitingStatement each : next) {
      if (each.ticket() != null) {
        awaitDurable(each.ticket());
      }
    }
    return next.stream().map(WaitingStatement::statement).toList();
  }

  /** Returns the number of statements that are waiting to be recorded. */
  public synchronized int size() {
    return waitingQueue.size();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
