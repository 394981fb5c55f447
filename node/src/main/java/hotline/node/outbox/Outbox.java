package hotline.node.outbox;

import hotline.node.outbox.OutboxQueue.Waiting;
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
 * Signed statements that are not yet in the record, in the order in which they were signed; on
 * disk. Thread-safe.
 */
public final class Outbox implements Closeable {
  private static final byte SIGNED = 1;
  private static final byte SETTLED = 2;
  private static final byte REPLACED = 3;

  /** More is refused: who hears nothing for so long must call. */
  private static final int WAITING_MAX = 10_000;

  private final FramedFile file;

  /** Guarded by this. */
  private final OutboxQueue waiting;

  private Outbox(FramedFile file, OutboxQueue waiting) {
    this.file = file;
    this.waiting = waiting;
  }

  /** Opens or creates the file, and drops settled statements. */
  public static Outbox open(Path path) throws IOException {
    FramedFile.Opened opened = FramedFile.open(path);
    OutboxQueue waiting = new OutboxQueue();
    for (byte[] frame : opened.contents()) {
      if (!apply(waiting, frame)) {
        opened.file().close();
        throw new IOException(
            path + " holds data that this version does not know; use the version before");
      }
    }
    Outbox outbox = new Outbox(opened.file(), waiting);
    if (opened.contents().size() > waiting.size()) {
      outbox.rewrite();
    }
    return outbox;
  }

  /** Stands in for an outbox that cannot be used: nothing can be put into it. */
  public static Outbox lost(Path path) throws IOException {
    return new Outbox(FramedFile.lost(path), new OutboxQueue());
  }

  /** Drops settled statements from the file, if they are most of it. */
  void tidy() {
    if (file.isOvergrown()) {
      rewrite();
    }
  }

  private void rewrite() {
    file.rewrite(
        this,
        () -> {
          forgetLost();
          return waiting.stream()
              .map(each -> StatementFrames.of(SIGNED, each.statement().bytes()))
              .toList();
        });
  }

  /** Whether the frame is one that this version writes. */
  private static boolean apply(OutboxQueue waiting, byte[] frame) {
    if (frame.length == 0) {
      return false;
    }
    ByteBuffer rest = ByteBuffer.wrap(frame, 1, frame.length - 1);
    return switch (frame[0]) {
      case SIGNED -> {
        Optional<Statement> signed = StatementFrames.statement(rest);
        signed.ifPresent(statement -> waiting.add(new Waiting(statement, null, null)));
        yield signed.isPresent();
      }
      case SETTLED -> {
        boolean whole = rest.remaining() == StatementId.BYTES;
        if (whole) {
          StatementId id = StatementId.of(StatementFrames.take(rest, StatementId.BYTES));
          boolean _ = waiting.remove(id);
        }
        yield whole;
      }
      case REPLACED -> {
        if (rest.remaining() < StatementId.BYTES) {
          yield false;
        }
        StatementId id = StatementId.of(StatementFrames.take(rest, StatementId.BYTES));
        Optional<Statement> with = StatementFrames.statement(rest);
        with.ifPresent(statement -> waiting.replace(id, new Waiting(statement, null, null)));
        yield with.isPresent();
      }
      default -> false;
    };
  }

  /**
   * Takes a statement in; it is on disk after {@link #awaitDurable} with the ticket.
   *
   * @param after the statement before it in its chain; null for a chain's first
   * @return empty if {@code after} was lost: then this was not taken
   */
  synchronized Optional<FramedFile.Ticket> put(
      Statement statement, FramedFile.@Nullable Ticket after) throws IOException {
    if (waiting.size() >= WAITING_MAX) {
      throw new IOException(
          WAITING_MAX + " statements wait in the outbox. Open the way to the host first.");
    }
    Optional<FramedFile.Ticket> ticket =
        file.enqueue(StatementFrames.of(SIGNED, statement.bytes()), after);
    ticket.ifPresent(kept -> waiting.add(new Waiting(statement, kept, null)));
    return ticket;
  }

  /**
   * Puts {@code with} in the place of one that waits, which is no longer sent; on disk after {@link
   * #awaitDurable}.
   *
   * @return empty if {@code id} does not wait
   */
  synchronized Optional<FramedFile.Ticket> replace(StatementId id, Statement with)
      throws IOException {
    Waiting original = waiting.get(id).orElse(null);
    if (original == null) {
      return Optional.empty();
    }
    Optional<FramedFile.Ticket> ticket =
        file.enqueue(StatementFrames.of(REPLACED, id.bytes(), with.bytes()), original.ticket());
    ticket.ifPresent(kept -> waiting.replace(id, new Waiting(with, kept, original)));
    return ticket;
  }

  /**
   * Returns once this ticket's statement is on disk.
   *
   * @throws IOException if it was lost: it no longer waits
   */
  void awaitDurable(FramedFile.Ticket ticket) throws IOException {
    try {
      file.awaitDurable(ticket);
    } catch (IOException failed) {
      forgetLost();
      throw failed;
    }
  }

  private synchronized void forgetLost() {
    for (Waiting lost : waiting.stream().filter(this::isLost).toList()) {
      Waiting original = lost.original();
      if (original == null || isLost(original)) {
        boolean _ = waiting.remove(lost.statement().id());
      } else {
        waiting.replace(lost.statement().id(), original);
      }
    }
  }

  /** Whether this ticket's statement was lost: the disk failed. */
  boolean isLost(FramedFile.Ticket ticket) {
    return file.isLost(ticket);
  }

  private boolean isLost(Waiting each) {
    return each.ticket() != null && file.isLost(each.ticket());
  }

  /**
   * The statement is in the record, or will never be; not forced to disk: after a crash it is sent
   * once more and found to be a duplicate.
   */
  public synchronized boolean settle(StatementId id) throws IOException {
    if (!waiting.remove(id)) {
      return false;
    }
    FramedFile.Ticket _ = file.enqueue(StatementFrames.of(SETTLED, id.bytes()));
    return true;
  }

  /** The waiting statements, oldest first. */
  public synchronized List<Statement> waiting() {
    return waiting.stream().map(Waiting::statement).toList();
  }

  /** The waiting statement with this id. */
  public synchronized Optional<Statement> waiting(StatementId id) {
    return waiting.get(id).map(Waiting::statement);
  }

  /** The oldest statements that {@code skip} does not name; on disk when this returns. */
  List<Statement> next(Predicate<StatementId> skip, int most) throws IOException {
    List<Waiting> next;
    synchronized (this) {
      next =
          waiting.stream().filter(each -> !skip.test(each.statement().id())).limit(most).toList();
    }
    for (Waiting each : next) {
      if (each.ticket() != null) {
        awaitDurable(each.ticket());
      }
    }
    return next.stream().map(Waiting::statement).toList();
  }

  /** How many wait. */
  public synchronized int size() {
    return waiting.size();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
