package hotline.node.outbox;

import hotline.node.base.Backoff;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.peer.StatementBatch;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Submits the outbox, oldest first, until each statement is recorded or refused. One thread. */
public final class Sender implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(Sender.class);
  private static final Duration FIRST_WAIT = Duration.ofMillis(100);
  private static final Duration WAIT_MAX = Duration.ofSeconds(5);

  /** A place that was promised but has not come into the record is asked for again after this. */
  private static final Duration PROMISED_MAX = Duration.ofSeconds(10);

  /** After a batch fails, statements go singly for this long: an older host takes no batches. */
  private static final Duration SINGLY_FOR = Duration.ofSeconds(5);

  private final Outbox outbox;
  private final Submitter submitter;
  private final Predicate<StatementId> isRecorded;
  private final BiConsumer<Statement, Submitter.Submission.Rejected> refused;
  private final Backoff backoff = new Backoff(FIRST_WAIT, WAIT_MAX);

  /** When a place was promised, by the pace; entries leave as the record grows. */
  private final Map<StatementId, Long> promisedNs = new ConcurrentHashMap<>();

  private final Threads threads;
  private final Loop loop;
  private volatile String trouble = "";

  /** When batches are tried again; used by the loop alone. */
  private long batchesFromNs;

  /**
   * Not started.
   *
   * @param isRecorded tests whether the verified record has a statement
   * @param refused told of every statement that was refused admission
   */
  public Sender(
      Outbox outbox,
      Submitter submitter,
      Predicate<StatementId> isRecorded,
      Threads threads,
      BiConsumer<Statement, Submitter.Submission.Rejected> refused) {
    this.outbox = outbox;
    this.submitter = submitter;
    this.isRecorded = isRecorded;
    this.refused = refused;
    this.threads = threads;
    this.batchesFromNs = threads.nanoTime();
    this.loop = threads.loop("sender", this::sendNext);
  }

  /** Begins to send. */
  public void start() {
    loop.start();
  }

  /** There is something new to send, or the way may be open again. */
  public void wake() {
    loop.wake();
  }

  /** The statement is in the verified record. */
  public void recorded(StatementId id) {
    promisedNs.remove(id);
    try {
      boolean _ = outbox.settle(id);
    } catch (IOException failed) {
      LOG.atError().addKeyValue("id", id).setCause(failed).log("the outbox cannot be written");
    }
  }

  /** Why the oldest statement still waits; empty if nothing is in the way. */
  public String trouble() {
    return trouble;
  }

  /** Whether the host has promised a place to this statement. */
  public boolean isPromised(StatementId id) {
    return promisedNs.containsKey(id);
  }

  /** Sends all that can be sent; how long to wait then. */
  private Duration sendNext() {
    outbox.tidy();
    while (!loop.isClosed()) {
      try {
        int most = threads.nanoTime() - batchesFromNs < 0 ? 1 : StatementBatch.STATEMENTS_MAX;
        List<Statement> next = StatementBatch.first(outbox.next(this::isFreshlyPromised, most));
        if (next.isEmpty()) {
          trouble = "";
          return WAIT_MAX;
        }
        if (next.size() == 1) {
          settle(next.getFirst(), submitter.submit(next.getFirst().bytes()));
        } else if (!sendBatch(next)) {
          continue;
        }
        backoff.succeeded();
        trouble = "";
      } catch (IOException unreached) {
        trouble = String.valueOf(unreached.getMessage());
        return backoff.failed();
      }
    }
    return Duration.ZERO;
  }

  /** Whether any statement got a place. */
  private boolean sendBatch(List<Statement> batch) {
    int placed = submitter.submitBatch(batch);
    batch.subList(0, placed).forEach(this::promised);
    if (placed == 0) {
      batchesFromNs = threads.nanoTime() + SINGLY_FOR.toNanos();
    }
    return placed > 0;
  }

  private void promised(Statement statement) {
    boolean again = promisedNs.put(statement.id(), threads.nanoTime()) != null;
    if (again && isRecorded.test(statement.id())) {
      // The record announces an entry only once, and the outbox can miss that: a withdrawal that
      // the disk loses puts the original back. After the first promise the announcement may still
      // be under way, and it must come first because it carries the outcome.
      recorded(statement.id());
    } else if (outbox.waiting(statement.id()).isEmpty()) {
      // The record was faster than the answer.
      promisedNs.remove(statement.id());
    }
  }

  private void settle(Statement statement, Submitter.Submission answer) throws IOException {
    switch (answer) {
      case Submitter.Submission.Placed _ -> promised(statement);
      case Submitter.Submission.Rejected no -> {
        LOG.atWarn()
            .addKeyValue("id", statement.id())
            .addKeyValue("code", no.code())
            .log("a statement was refused admission: {}", no.sentence());
        boolean _ = outbox.settle(statement.id());
        refused.accept(statement, no);
      }
    }
  }

  private boolean isFreshlyPromised(StatementId id) {
    Long since = promisedNs.get(id);
    return since != null && threads.nanoTime() - since < PROMISED_MAX.toNanos();
  }

  @Override
  public void close() {
    loop.close();
  }
}
